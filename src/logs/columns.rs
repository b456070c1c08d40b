//! Divides the width of the log table among its columns. The sizes must match `logs.css`.

use cluster::Cluster;
use layout::{CellText, USUAL_LENGTH, value_width};
use raft::{Entry, Index, MAX_VALUE_BYTES};

use super::detail::{Detail, STATE_MACHINE_REM};

/// The lengths to which values can be cut. A value of the usual length stays whole for as long as
/// [`MIN_SHOWN`] entries fit.
const LENGTHS: [usize; 3] = [MAX_VALUE_BYTES, 12, USUAL_LENGTH];

/// The length to which values are cut if none of [`LENGTHS`] fits.
const MIN_LENGTH: usize = 5;

/// The number of latest entries for which longer values are cut.
const RECENT: Index = 3;

/// The minimum number of entry columns if there is room, even if the logs are shorter. The spare
/// column for the next entry is not counted.
const MIN_COLUMNS: f64 = 5.0;

/// The minimum number of entry columns in any case.
const MIN_SHOWN: Index = 2;

/// The maximum number of entry columns.
const MAX_COLUMNS: Index = 40;

/// The width from which the Logs view shows all of a server's state, in rem.
const FULL_DETAIL_REM: f64 = 60.0;

/// The space between two entries, in rem.
const GAP_REM: f64 = 0.14;

/// The width of a digit, in em.
const DIGIT_EM: f64 = 0.53;

/// The font size of a term, and of a value with several characters, in em.
const SMALL_EM: f64 = 0.8;

/// The width that a badge around a term or a configuration adds to an entry, in em.
const BADGE_EM: f64 = 0.35;

/// The font size of the state machine column if it has words, in rem.
const WORD_STATE_REM: f64 = 0.86;

/// The width of an entry's two borders, in em.
const BORDER_EM: f64 = 0.24;

/// Where a table is shown.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Placement {
    /// Next to the stage.
    Side,
    /// Next to the stage in the projector view.
    ProjectedSide,
    /// Instead of the stage.
    LogsView,
}

/// The room that a cluster's logs need.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct LogSize {
    /// The last index of the longest log.
    longest: Index,
    /// The length to which values are cut.
    max_length: usize,
    /// The width of the widest entry, in em.
    entry: f64,
    /// The width that the widest value needs in the state machine column, in rem. It is `None` if
    /// all values are letters.
    word: Option<f64>,
}

impl LogSize {
    /// Measures the entries near the end of the logs, and near the index `first` that the user has
    /// scrolled to.
    pub(super) fn new(cluster: &Cluster, first: Option<Index>, max_length: usize) -> Self {
        let longest = layout::Logs::longest(cluster);
        let starts = first.into_iter().chain([longest.saturating_sub(MAX_COLUMNS)]);
        let indexes = starts.flat_map(|start| start..=longest.min(start + MAX_COLUMNS));
        let logs = || cluster.nodes().iter().map(|node| &node.persistent().log);
        let (mut widest, mut word) = (1.0, None);
        for entry in indexes.flat_map(|index| logs().filter_map(move |log| log.get(index))) {
            let cell = CellText::new(&entry.payload, max_length);
            widest = content_width(entry, &cell).max(widest);
            if cell.has_term_badge {
                word = Some(state_width(&format!("…{}", cell.text), true).max(word.unwrap_or(0.0)));
            }
        }
        Self { longest, max_length, entry: widest + BORDER_EM, word }
    }

    /// Returns the width of a column at this font size, in rem.
    fn column_width(self, font: f64) -> f64 {
        // An index may be followed by the sign for a conflict.
        (self.entry * font).max((digits(self.longest + 1) + 0.9) * DIGIT_EM) + GAP_REM
    }
}

/// The columns of a table.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) struct Columns {
    /// The columns to the right of the entries.
    pub(super) detail: Detail,
    /// The number of entry columns.
    pub(super) count: usize,
    /// The number of entry columns that would fit at the smallest font size.
    capacity: Index,
    /// The largest font size at which every entry fits into its column, in rem.
    pub(super) font: f64,
    /// The length to which values are cut.
    pub(super) max_length: usize,
    /// The width of the state machine column, in rem.
    pub(super) state_width: f64,
    /// Whether some value is not a letter. The state machine column then has smaller type.
    pub(super) has_words: bool,
}

impl Columns {
    /// Fits a cluster's logs into `width` rem, and cuts values only if the recent entries would not
    /// fit otherwise. `first` is the index that the user has scrolled to.
    pub(super) fn fit(
        cluster: &Cluster,
        first: Option<Index>,
        opening: Option<LogSize>,
        width: f64,
        placement: Placement,
    ) -> Self {
        let cut_to =
            |length| Self::new(LogSize::new(cluster, first, length), opening, width, placement);
        let recent = layout::Logs::longest(cluster).clamp(MIN_SHOWN, RECENT);
        let mut best = cut_to(LENGTHS[0]);
        for length in LENGTHS.into_iter().skip(1) {
            let shorter = (best.capacity < recent).then(|| cut_to(length));
            best = shorter.filter(|shorter| shorter.capacity > best.capacity).unwrap_or(best);
        }
        if best.capacity < MIN_SHOWN { cut_to(MIN_LENGTH) } else { best }
    }

    /// Fits the columns into `width` rem. If space is tight, the table shows fewer entries. A lesson
    /// page about the followers' progress keeps the columns that fit its `opening` logs.
    fn new(size: LogSize, opening: Option<LogSize>, width: f64, placement: Placement) -> Self {
        let longest = size.longest.max(opening.unwrap_or(size).longest);
        let is_large = placement == Placement::LogsView;
        let is_roomy = is_large && width > FULL_DETAIL_REM * 0.75;
        let (min_font, max_font) = if is_roomy { (1.3, 4.0) } else { (1.05, f64::INFINITY) };
        let (entry, narrowest) = (size.entry, size.column_width(min_font));
        let padding_and_names = if is_large { 8.8 } else { 3.6 };
        let room = |detail: Detail| width - padding_and_names - detail.width();
        let needed = |logs: LogSize| logs.longest as f64 * logs.column_width(min_font);
        let detail = match opening {
            _ if is_large && width > FULL_DETAIL_REM => Detail::Full,
            None => Detail::StateMachine,
            Some(logs) if room(Detail::Progress) >= needed(logs) => Detail::Progress,
            Some(_) => Detail::Next,
        };
        let room = room(detail);
        let capacity = (room / narrowest) as Index;
        let shown = longest.min(capacity).max(MIN_SHOWN) as f64;
        // The empty columns yield their room: first for the state machine's last word, then for
        // words that are as large as letters, and then for the rest of the state machine.
        let legible = size.word.map_or(narrowest, |_| size.column_width(min_font / SMALL_EM));
        let word = size.word.filter(|_| detail.has_state_machine()).unwrap_or(0.0);
        let beside = |column: f64| STATE_MACHINE_REM + room - shown * column;
        let (last_word, all_words) =
            (word.min(beside(narrowest)), (word * shown).min(beside(legible)));
        let state_width = last_word.max(all_words).max(STATE_MACHINE_REM);
        let room = room - (state_width - STATE_MACHINE_REM);
        // On a projector, the larger labels take the width of the spare column, and not of the entries.
        let spare = if placement == Placement::ProjectedSide { 0.0 } else { 1.0 };
        let wanted = (MIN_COLUMNS.max(longest as f64) + spare).max(room / (entry * max_font));
        let count = wanted.min(room / legible).floor().max(shown).min(MAX_COLUMNS as f64);
        let font = (room / count - GAP_REM) / entry;
        Self {
            detail,
            count: count as usize,
            capacity,
            font,
            max_length: size.max_length,
            has_words: size.word.is_some(),
            state_width,
        }
    }
}

/// Returns the width that the state machine column needs for a summary, in rem.
pub(super) fn state_width(summary: &str, has_words: bool) -> f64 {
    let font = if has_words { WORD_STATE_REM } else { 1.0 };
    // The summary is not bold.
    value_width(summary) * 0.93 * font + 0.1
}

fn content_width(entry: &Entry, cell: &CellText) -> f64 {
    let size = if cell.is_long() { SMALL_EM } else { 1.0 };
    let has_badge = cell.has_term_badge || entry.payload.members().is_some();
    let badge = if has_badge { BADGE_EM } else { 0.0 };
    value_width(&cell.text) * size + badge + digits(entry.term) * DIGIT_EM * SMALL_EM
}

fn digits(number: u64) -> f64 {
    f64::from(number.max(1).ilog10() + 1)
}

#[cfg(test)]
mod tests {
    use test_support::cases::seeds;
    use test_support::harness::TestCluster;
    use test_support::{TYPED_VALUES, typed_value};

    use super::*;

    /// Returns a cluster with up to 12 typed values, and a laptop's or a projector's table for it.
    fn random_table(seed: u64) -> (Cluster, f64, Columns) {
        let mut sim = TestCluster::in_hold_mode(1);
        sim.elect_manually(1);
        let stride = 1 + seed / 12 % 7;
        for nth in 0..=seed % 12 {
            let nth = (seed / 5 + nth * stride) % TYPED_VALUES.len() as u64;
            sim.apply(cluster::Command::Request(None, typed_value(nth as usize)));
        }
        let width = 23.5 + (seed % 53) as f64 / 4.0;
        let placement = if width < 27.0 { Placement::ProjectedSide } else { Placement::Side };
        let columns = Columns::fit(&sim.cluster, None, None, width, placement);
        (sim.cluster, width, columns)
    }

    #[test]
    fn typed_values_are_whole_and_legible_and_no_empty_column_displaces_them() {
        let (mut was_cut, mut was_scrolled) = (false, false);
        for seed in seeds(0..600_u64) {
            let (cluster, width, columns) = random_table(seed);
            let longest = layout::Logs::longest(&cluster);
            let count = columns.count as Index;
            let context = format!("seed {seed}: {longest} entries in {width} rem: {columns:?}");
            assert!(columns.max_length >= USUAL_LENGTH && columns.font >= 1.049, "{context}");
            let size = LogSize::new(&cluster, None, columns.max_length);
            let others = 3.6 + columns.detail.width() - STATE_MACHINE_REM + columns.state_width;
            let entries = count as f64 * (size.entry * columns.font + GAP_REM);
            assert!(others + entries <= width + 1e-6, "{context}");
            assert!(count >= longest.min(columns.capacity), "{context}");
            if columns.max_length < MAX_VALUE_BYTES {
                let whole = LogSize::new(&cluster, None, MAX_VALUE_BYTES);
                let uncut = Columns::new(whole, None, width, Placement::Side);
                assert!(uncut.capacity < longest.clamp(2, 3).min(columns.capacity), "{context}");
                was_cut = true;
            }
            was_scrolled |= count < longest;
        }
        assert!(was_cut && was_scrolled);
    }

    #[test]
    fn a_page_keeps_its_progress_columns_while_the_logs_change() {
        let opening = LogSize { longest: 11, max_length: 8, entry: 1.5, word: None };
        for width in (20_u8..60).map(f64::from) {
            let detail = |size| Columns::new(size, Some(opening), width, Placement::Side).detail;
            for longest in 0..20 {
                assert_eq!(
                    detail(LogSize { longest, entry: 1.2, ..opening }),
                    detail(opening),
                    "{width} rem"
                );
            }
        }
    }
}
