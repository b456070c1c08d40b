//! Divides the width of the log table among its columns. The sizes must match `logs.css`.

use cluster::Cluster;
use raft::{Entry, Index};

use super::row::Detail;
use crate::stage::entry::ends_in_digit;

/// The minimum number of entry columns if there is room, even if the logs are shorter. The spare
/// column for the next entry is not counted.
const MIN_COLUMNS: f64 = 5.0;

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
    /// The width of the widest entry, in em.
    entry: f64,
}

impl LogSize {
    /// Measures the logs. `first` is the index that the user has scrolled to.
    pub(super) fn new(cluster: &Cluster, first: Option<Index>) -> Self {
        let longest = layout::Logs::longest(cluster);
        Self { longest, entry: widest_entry(cluster, first, longest) }
    }

    /// Returns the width of a column at this font size, in rem.
    fn column_width(self, font: f64) -> f64 {
        // An index may be followed by the sign for a conflict.
        (self.entry * font).max((digits(self.longest + 1) + 0.9) * DIGIT_EM) + GAP_REM
    }
}

/// The columns of a table.
pub(super) struct Columns {
    /// The columns to the right of the entries.
    pub(super) detail: Detail,
    /// The number of entry columns.
    pub(super) count: usize,
    /// The largest font size at which every entry fits into its column, in rem.
    pub(super) font: f64,
}

impl Columns {
    /// Fits the columns into `width` rem. If space is tight, the table shows fewer entries. A lesson
    /// page about the followers' progress keeps the columns that fit its `opening` logs.
    pub(super) fn new(
        size: LogSize,
        opening: Option<LogSize>,
        width: f64,
        placement: Placement,
    ) -> Self {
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
        // On a projector, the larger labels take the width of the spare column, and not of the entries.
        let spare = if placement == Placement::ProjectedSide { 0.0 } else { 1.0 };
        let wanted = (MIN_COLUMNS.max(longest as f64) + spare).max(room / (entry * max_font));
        let count = wanted.min(room / narrowest).floor().clamp(2.0, MAX_COLUMNS as f64);
        Self { detail, count: count as usize, font: (room / count - GAP_REM) / entry }
    }
}

/// Returns the width of the widest entry that is near `first` or the end of the logs, in em.
fn widest_entry(cluster: &Cluster, first: Option<Index>, longest: Index) -> f64 {
    let starts = first.into_iter().chain([longest.saturating_sub(MAX_COLUMNS)]);
    let indexes = starts.flat_map(|start| start..=longest.min(start + MAX_COLUMNS));
    let logs = || cluster.nodes().iter().map(|node| &node.persistent().log);
    let entries = indexes.flat_map(|index| logs().filter_map(move |log| log.get(index)));
    let border = 0.24;
    entries.map(content_width).fold(1.0, f64::max) + border
}

fn content_width(entry: &Entry) -> f64 {
    let text = layout::cell_text(&layout::short_value(&entry.payload));
    let letter = |it: char| match it {
        'm' | 'w' | 'M' | 'W' | '@' | '%' | '∅' => 0.8,
        'A'..='Z' => 0.66,
        ' '..='±' => 0.56,
        _ => 1.0,
    };
    let size = if text.chars().count() > 1 { SMALL_EM } else { 1.0 };
    let has_badge = ends_in_digit(&text) || entry.payload.members().is_some();
    let badge = if has_badge { BADGE_EM } else { 0.0 };
    text.chars().map(letter).sum::<f64>() * size + badge + digits(entry.term) * DIGIT_EM * SMALL_EM
}

fn digits(number: u64) -> f64 {
    f64::from(number.max(1).ilog10() + 1)
}

#[cfg(test)]
mod tests {
    use super::{Columns, LogSize, Placement};

    #[test]
    fn a_page_keeps_its_progress_columns_while_the_logs_change() {
        let opening = LogSize { longest: 11, entry: 1.5 };
        for width in (20_u8..60).map(f64::from) {
            let detail = |size| Columns::new(size, Some(opening), width, Placement::Side).detail;
            for longest in 0..20 {
                assert_eq!(detail(LogSize { longest, entry: 1.2 }), detail(opening), "{width} rem");
            }
        }
    }
}
