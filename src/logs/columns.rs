//! Divides the width of the log table among its columns. The sizes must match `logs.css`.

use std::rc::Rc;

use cluster::Cluster;
use layout::{LogWindow, USUAL_LENGTH};
use raft::{Index, MAX_VALUE_BYTES};

use super::detail::{Detail, STATE_MACHINE_REM};
use super::measure::{GAP_REM, LogSize, MAX_COLUMNS, SMALL_EM, ValueSize};

/// The lengths to which values can be cut. A value of the usual length stays whole for as long as
/// [`MIN_SHOWN`] entries fit.
const LENGTHS: [usize; 3] = [MAX_VALUE_BYTES, 12, USUAL_LENGTH];

/// The length to which values are cut if none of [`LENGTHS`] fits.
const MIN_LENGTH: usize = 5;

/// The number of latest entries for which longer values are cut.
const RECENT: usize = 3;

/// The minimum number of entry columns if there is room, even if the logs are shorter. The spare
/// column for the next entry is not counted.
const MIN_COLUMNS: usize = 5;

/// The minimum number of entry columns in any case.
const MIN_SHOWN: usize = 2;

/// The width at which a letter has room for an overwritten one beside it, in rem.
const ROOMY_LETTER_REM: f64 = 2.6;

/// The width from which the Logs view shows all of a server's state, in rem.
const FULL_DETAIL_REM: f64 = 60.0;

/// The width below which the Logs view puts a server's role and term under its name, in rem.
const STACKED_NAME_REM: f64 = 31.2;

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

/// The columns of a table.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Columns {
    /// The columns to the right of the entries.
    pub(super) detail: Detail,
    /// The index of the first entry column.
    first: Index,
    /// The width of each entry column, in rem.
    pub(super) widths: Vec<f64>,
    /// The number of entry columns that would fit at the smallest font size.
    capacity: usize,
    /// The largest font size at which every entry fits into its column, in rem.
    pub(super) font: f64,
    /// The length to which values are cut.
    pub(super) max_length: usize,
    /// The width of the state machine column, in rem.
    pub(super) state_width: f64,
    /// Whether some value is not a letter. The state machine column then has smaller type.
    pub(super) has_words: bool,
}

/// A cluster's logs and the room for them.
pub(super) struct Table {
    pub(super) cluster: Rc<Cluster>,
    /// The cluster before the changes that the table marks.
    pub(super) before: Rc<Cluster>,
    /// The logs with which a lesson page about the followers' progress has opened. The table keeps the
    /// columns that fit them.
    pub(super) opening: Option<LogSize>,
    /// The width in rem.
    pub(super) width: f64,
    pub(super) placement: Placement,
}

impl Table {
    /// Returns the visible indexes and their columns. `first` is the index that the user has scrolled to.
    pub(super) fn view(&self, first: Option<Index>) -> (LogWindow, Columns) {
        let at_end = self.fit(None);
        let (latest, longest) = (at_end.first, layout::Logs::longest(&self.cluster));
        let end = latest + at_end.widths.len() as Index - 1;
        let shown =
            if first.is_some_and(|first| first < latest) { self.fit(first) } else { at_end };
        let columns = shown.widths.len() as Index;
        (LogWindow { first: shown.first, columns, longest, latest, end }, shown)
    }

    /// Returns the start of the page before the one that starts at `first`. The two overlap.
    pub(super) fn page_before(&self, first: Index) -> Option<Index> {
        let overlaps = |start: &Index| start + self.fit(Some(*start)).widths.len() as Index > first;
        (1..first).rev().take_while(overlaps).last()
    }

    /// Returns the start of the page that is centered on `index`, or `None` if that is the last page.
    pub(super) fn page_around(&self, index: Index) -> Option<Index> {
        let reaches =
            |start: &Index| index - start <= self.fit(Some(*start)).widths.len() as Index / 2;
        let start = (1..=index).rev().take_while(reaches).last();
        start.filter(|start| *start < self.fit(None).first)
    }

    /// Fits the columns, and cuts values only if the recent entries would not fit otherwise.
    fn fit(&self, first: Option<Index>) -> Columns {
        let cut_to =
            |length| self.divide(&LogSize::new(&self.cluster, &self.before, first, length), first);
        let recent = (layout::Logs::longest(&self.cluster) as usize).clamp(MIN_SHOWN, RECENT);
        let mut best = cut_to(LENGTHS[0]);
        for length in LENGTHS.into_iter().skip(1) {
            let shorter = (best.capacity < recent).then(|| cut_to(length));
            best = shorter.filter(|shorter| shorter.capacity > best.capacity).unwrap_or(best);
        }
        if best.capacity < MIN_SHOWN { cut_to(MIN_LENGTH) } else { best }
    }

    /// Returns the smallest and the largest font size of the entries, in rem.
    fn fonts(&self) -> (f64, f64) {
        match self.placement {
            Placement::LogsView if self.width > FULL_DETAIL_REM * 0.75 => (1.3, 4.0),
            Placement::LogsView => (1.3, f64::INFINITY),
            Placement::Side | Placement::ProjectedSide => (1.05, f64::INFINITY),
        }
    }

    /// Returns the columns to the right of the entries, and the width that they leave for the entries.
    fn detail(&self) -> (Detail, f64) {
        let is_large = self.placement == Placement::LogsView;
        let padding_and_names = match is_large {
            true if self.width < STACKED_NAME_REM => 5.8,
            true => 8.8,
            false => 3.6,
        };
        let room = |detail: Detail| self.width - padding_and_names - detail.width();
        let needed = |logs: &LogSize| logs.width(&logs.ending_at(logs.longest), self.fonts().0);
        let detail = match &self.opening {
            _ if is_large && self.width > FULL_DETAIL_REM => Detail::Full,
            None => Detail::StateMachine,
            Some(logs) if room(Detail::Progress) >= needed(logs) => Detail::Progress,
            Some(_) => Detail::Next,
        };
        (detail, room(detail))
    }

    /// Returns how many of these columns fit. The state machine's last word may take the room that
    /// the narrower ones save, compared with the widest.
    fn capacity(&self, size: &LogSize, values: &[ValueSize]) -> usize {
        let ((detail, room), (font, _)) = (self.detail(), self.fonts());
        let fits = |count: &usize| {
            let shown = &values[..*count];
            let widest = shown.iter().copied().fold(size.last_applied, ValueSize::max);
            let word = if detail.has_state_machine() { widest.state } else { 0.0 };
            let with_word = size.width(shown, font) + (word - STATE_MACHINE_REM).max(0.0);
            with_word.min(*count as f64 * size.column_width(widest, font)) <= room
        };
        (1..=values.len()).take_while(fits).count()
    }

    /// Returns the first index and the capacity of a table that is scrolled to `first`, or else shows
    /// the end of the logs. If all entries fit, no spare column displaces one.
    fn window(&self, size: &LogSize, first: Option<Index>) -> (Index, usize) {
        let start = first.unwrap_or(1);
        let capacity = self.capacity(size, &size.starting_at(start));
        if first.is_some() || capacity.max(MIN_SHOWN) as Index >= size.longest {
            return (start, capacity);
        }
        let up_to = |last: Index| self.capacity(size, &size.ending_at(last));
        let has_spare = up_to(size.longest + 1) as Index >= LogWindow::SPARE_FROM_COLUMNS;
        let last = size.longest + Index::from(has_spare);
        let capacity = up_to(last);
        (last + 1 - capacity.max(MIN_SHOWN) as Index, capacity)
    }

    /// Divides the width among the columns. Each step gets the room that the previous ones leave: first
    /// the entries at their narrowest, then the state machine, and then the empty columns. The rest
    /// widens all entry columns.
    fn divide(&self, size: &LogSize, first: Option<Index>) -> Columns {
        let (detail, room) = self.detail();
        let (start, capacity) = self.window(size, first);
        let candidates = self.candidates(size, start);
        let log_length = self.log_length(size);
        let required = &candidates[..log_length.min(capacity).max(MIN_SHOWN)];

        let state_width = self.state_width(size, required);
        let entry_room = room - (state_width - STATE_MACHINE_REM);

        let wanted = self.wanted_columns(&candidates, log_length, entry_room).min(capacity);
        let legible = fitting(&candidates, entry_room, legible_width(required));
        let shown = &candidates[..wanted.min(legible).max(required.len())];

        let widths = stretch(shown, entry_room);
        Columns {
            detail,
            first: start,
            font: largest_font(shown, &widths),
            widths,
            capacity,
            max_length: size.max_length,
            has_words: !size.words.is_empty() || widest_value(size, required).is_word(),
            state_width,
        }
    }

    /// Returns the most columns that the table can have from the index `start` on.
    fn candidates(&self, size: &LogSize, start: Index) -> Vec<Candidate> {
        let (min_font, _) = self.fonts();
        let measure = |value| Candidate {
            value,
            narrow: size.column_width(value, min_font),
            roomy: size.column_width(value, min_font / SMALL_EM).max(ROOMY_LETTER_REM),
        };
        size.starting_at(start).into_iter().map(measure).collect()
    }

    /// Returns the number of columns that the logs need. That includes words that are struck out, and
    /// the logs with which a lesson page has opened.
    fn log_length(&self, size: &LogSize) -> usize {
        let last_word = size.words.last().map_or(0, |(index, _)| *index);
        let at_opening = self.opening.as_ref().unwrap_or(size).longest;
        size.longest.max(last_word).max(at_opening).min(MAX_COLUMNS) as usize
    }

    /// Returns the width of the state machine column. Its last word may narrow the required columns
    /// as far as possible, but its other words must leave them legible.
    fn state_width(&self, size: &LogSize, required: &[Candidate]) -> f64 {
        let (detail, room) = self.detail();
        let word =
            if detail.has_state_machine() { widest_value(size, required).state } else { 0.0 };
        let word_count = required.iter().filter(|column| column.value.is_word()).count();
        let beside_narrow = STATE_MACHINE_REM + room - total(required, |column| column.narrow);
        let beside_legible = STATE_MACHINE_REM + room - total(required, legible_width(required));
        let last_word = word.min(beside_narrow);
        let all_words = (word * word_count as f64).min(beside_legible);
        last_word.max(all_words).max(STATE_MACHINE_REM)
    }

    /// Returns the number of columns that the table should have, including the empty ones.
    fn wanted_columns(&self, candidates: &[Candidate], log_length: usize, room: f64) -> usize {
        // On a projector, the larger labels take the width of the spare column, and not of the entries.
        let spare = usize::from(self.placement != Placement::ProjectedSide);
        let (_, max_font) = self.fonts();
        let at_max_font = fitting(candidates, room, |column| column.value.entry * max_font);
        (MIN_COLUMNS.max(log_length) + spare).max(at_max_font)
    }
}

/// An entry column that the table may show.
struct Candidate {
    value: ValueSize,
    /// Its width at the smallest font size, in rem.
    narrow: f64,
    /// The width at which a word is as large as a letter, and a letter is roomy, in rem.
    roomy: f64,
}

/// Returns the widest value that these columns or the state machines show.
fn widest_value(size: &LogSize, columns: &[Candidate]) -> ValueSize {
    columns.iter().map(|column| column.value).fold(size.last_applied, ValueSize::max)
}

/// Returns the function for a column's least legible width. Among words, that is the roomy one.
fn legible_width(required: &[Candidate]) -> impl Fn(&Candidate) -> f64 {
    let has_words = required.iter().any(|column| column.value.is_word());
    move |column| if has_words { column.roomy } else { column.narrow }
}

fn total(columns: &[Candidate], width: impl Fn(&Candidate) -> f64) -> f64 {
    columns.iter().map(width).sum()
}

/// Returns how many of the first columns fit into `room`.
fn fitting(columns: &[Candidate], mut room: f64, width: impl Fn(&Candidate) -> f64) -> usize {
    let overflows = |column: &Candidate| {
        room -= width(column);
        room < 0.0
    };
    columns.iter().position(overflows).unwrap_or(columns.len())
}

/// Returns the widths that fill `room`. Each column grows by the same fraction of the way from its
/// narrow width to its roomy one.
fn stretch(columns: &[Candidate], room: f64) -> Vec<f64> {
    let growth = |column: &Candidate| (column.roomy - column.narrow).max(f64::EPSILON);
    let fraction = (room - total(columns, |column| column.narrow)) / total(columns, growth);
    columns.iter().map(|column| column.narrow + fraction * growth(column)).collect()
}

/// Returns the largest font size at which every value fits into its width, in rem.
fn largest_font(columns: &[Candidate], widths: &[f64]) -> f64 {
    let fonts =
        columns.iter().zip(widths).map(|(column, width)| (width - GAP_REM) / column.value.entry);
    fonts.fold(f64::INFINITY, f64::min)
}

#[cfg(test)]
mod tests {
    use cluster::Command;
    use raft::Value;
    use test_support::cases::seeds;
    use test_support::harness::TestCluster;
    use test_support::{typed_value, value};

    use super::*;
    use crate::ui::number::tests::random;

    /// The table's width in the projector view at 1920×1080.
    const PROJECTED_REM: f64 = 26.25;

    /// Returns a cluster whose leader has appended these values.
    fn with_log(values: &[Value]) -> Rc<Cluster> {
        let mut sim = TestCluster::in_hold_mode(1);
        sim.elect_manually(1);
        for value in values {
            sim.apply(Command::Request(None, *value));
        }
        Rc::new(sim.cluster)
    }

    fn table_of(values: &[Value], width: f64) -> Table {
        let cluster = with_log(values);
        let placement = match width {
            ..27.0 => Placement::ProjectedSide,
            ..40.0 => Placement::Side,
            _ => Placement::LogsView,
        };
        Table { before: cluster.clone(), cluster, opening: None, width, placement }
    }

    /// Returns a log with any share of typed values, and the width of a table for it.
    fn random_log(seed: u64) -> (Vec<Value>, f64) {
        let pick = |nth: u8| match random((seed, nth), 9) {
            number if number % 6 <= seed % 6 => typed_value(random((seed, 100 + nth), 9) as usize),
            _ => value("a"),
        };
        let length = if seed.is_multiple_of(7) { seed % 61 } else { seed % 13 };
        let rem_per_step = if seed.is_multiple_of(5) { 1.0 } else { 0.25 };
        ((0..=length as u8).map(pick).collect(), 23.5 + (seed % 53) as f64 * rem_per_step)
    }

    #[test]
    fn typed_values_are_whole_and_legible_and_no_empty_column_displaces_them() {
        let (mut was_cut, mut was_scrolled) = (false, false);
        for seed in seeds(0..600_u64) {
            let (log, width) = random_log(seed);
            let table = table_of(&log, width);
            let (window, columns) = table.view(None);
            let context = format!("seed {seed}: {log:?} in {width} rem: {columns:?}");
            assert!(columns.max_length >= USUAL_LENGTH && columns.font >= 1.049, "{context}");
            let measure = |length| LogSize::new(&table.cluster, &table.before, None, length);
            let size = measure(columns.max_length);
            for (index, width) in window.indexes().zip(&columns.widths) {
                assert!(size.at(index).entry * columns.font + GAP_REM <= width + 1e-6, "{context}");
            }
            let others = 3.6 + columns.detail.width() - STATE_MACHINE_REM + columns.state_width;
            assert!(others + columns.widths.iter().sum::<f64>() <= width + 1e-6, "{context}");
            assert!(window.indexes().contains(&window.longest), "{context}");
            // Columns that are all as wide as the widest would show no more entries, and leave no
            // more room for the state machine's last word.
            let widest = |first| {
                (first..=window.longest)
                    .map(|index| size.at(index))
                    .reduce(ValueSize::max)
                    .expect("the log has an entry")
            };
            let equal_width = size.column_width(widest(1), table.fonts().0);
            let equal_count = ((table.detail().1 / equal_width) as Index).min(window.longest);
            assert!(window.columns >= equal_count.min(MAX_COLUMNS), "{context}");
            let own_width = size.column_width(widest(window.first), table.fonts().0);
            let is_full = (window.columns + 1) as f64 * own_width > table.detail().1;
            let has_gained = window.columns as f64 * own_width > table.detail().1;
            let shows_word = columns.state_width >= widest(window.first).state - 1e-6;
            assert!(shows_word || (is_full && !has_gained), "{context}");
            if columns.max_length < MAX_VALUE_BYTES {
                let uncut = table.divide(&measure(MAX_VALUE_BYTES), None);
                assert!(uncut.capacity < log.len().clamp(2, 3).min(columns.capacity), "{context}");
                was_cut = true;
            }
            was_scrolled |= window.earlier() > 0;
        }
        assert!(was_cut && was_scrolled);
    }

    #[test]
    fn words_outside_the_window_take_no_room_in_it() {
        for seed in seeds(0..150_u64) {
            let (mut log, width) = random_log(seed);
            let width = width.min(39.0);
            log.extend([value("a"); 20]);
            let (window, columns) = table_of(&log, width).view(None);
            let is_word = |value: &Value| value.as_str().chars().count() > 1;
            log.iter_mut().filter(|typed| is_word(typed)).for_each(|typed| *typed = value("a"));
            let (plain_window, plain) = table_of(&log, width).view(None);
            assert_eq!((window, &columns.widths), (plain_window, &plain.widths), "seed {seed}");
            assert!(plain.widths.iter().all(|width| *width == plain.widths[0]), "seed {seed}");
            assert_eq!(window, LogWindow::new(None, plain.widths.len(), window.longest));
        }
    }

    #[test]
    fn a_word_and_four_letters_fit_on_a_projector() {
        for word in ["SET_x_5", "withdraw", "WITHDRAW", "你好世界"] {
            for position in 0..5 {
                let mut log = ["a", "b", "c", "d"].map(value).to_vec();
                log.insert(position, value(word));
                let (window, columns) = table_of(&log, PROJECTED_REM).view(None);
                assert_eq!(window.indexes(), 1..=5, "{log:?}");
                let needed = crate::logs::measure::state_width(&format!("…{word}"), true);
                assert!(columns.state_width >= needed, "{log:?}");
            }
        }
    }

    #[test]
    fn a_struck_out_word_keeps_its_room() {
        for position in 0..3 {
            let mut log = [value("a"); 3];
            log[position] = value("withdraw");
            let table =
                Table { before: with_log(&log), ..table_of(&[value("b"); 2], PROJECTED_REM) };
            let widths = table.view(None).1.widths;
            assert!(widths[position] > 3.0 + widths[(position + 1) % 3], "{widths:?}");
        }
    }

    #[test]
    fn paging_skips_no_index_and_scrolling_keeps_the_range() {
        for seed in seeds(0..150_u64) {
            let (log, width) = random_log(seed);
            let table = table_of(&log, width);
            let latest = table.view(None).0.first;
            for first in 1..=latest {
                let (window, columns) = table.view(Some(first));
                let context = format!("seed {seed}: {window:?}");
                assert!(window.latest == latest && columns.font >= 1.049, "{context}");
                let next = table.view(window.moved(window.page())).0;
                assert!(window.indexes().contains(&next.first), "{context}");
                assert!(next.first > first || first == latest, "{context}");
                if first > 1 {
                    let previous = table.view(table.page_before(first)).0;
                    assert!(
                        previous.first < first && previous.indexes().contains(&first),
                        "{context}"
                    );
                }
            }
        }
    }

    #[test]
    fn the_page_around_an_index_shows_it() {
        let words_then_letters = [vec![value("withdraw"); 14], vec![value("a"); 24]].concat();
        let logs = seeds(0..150_u64).map(random_log).chain([(words_then_letters, 75.0)]);
        for (log, width) in logs {
            let table = table_of(&log, width);
            for index in 1..=table.view(None).0.longest {
                let window = table.view(table.page_around(index)).0;
                assert!(window.indexes().contains(&index), "{log:?} in {width} rem: {window:?}");
            }
        }
    }

    #[test]
    fn the_page_around_an_index_is_centered_or_follows_the_end() {
        let table = table_of(&[value("a"); 100], 75.0);
        let window = table.view(table.page_around(50)).0;
        assert_eq!(window.first + window.columns / 2, 50);
        assert_eq!((table.page_around(1), table.page_around(100)), (Some(1), None));
    }

    #[test]
    fn a_page_keeps_its_progress_columns_while_the_logs_change() {
        let opening = Some(LogSize::at_opening(&with_log(&[value("w"); 11])));
        for width in (20_u8..60).map(f64::from) {
            let detail = |length| {
                let table = table_of(&vec![value("a"); length], width);
                Table { opening: opening.clone(), ..table }.view(None).1.detail
            };
            assert!((0..20).all(|length| detail(length) == detail(11)), "{width} rem");
        }
    }
}
