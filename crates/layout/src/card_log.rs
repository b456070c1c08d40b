//! The end of each server's log, as its card shows it. All cards show the same indexes.

use cluster::{Cluster, Node};
use raft::{Entry, EntryId, Index};

use crate::cell::{CellText, value_width};
use crate::geometry::{Point, Rect};
use crate::logs::{CellStatus, LogWindow, Logs, cells};
use crate::stage::ring::Layout;
use crate::stage::server::ServerView;

/// The space that a card's padding and the mark for earlier entries take from its width, in em.
const MARGINS_EM: f64 = 1.0;
/// The height of the log on a full-size card, in em. It must match `card.css`.
const HEIGHT_EM: f64 = 1.7;
/// The font size of a term and of a value with several characters, in em. It must match `card.css`.
const SMALL_FONT_EM: f64 = 0.85;

/// The number of indexes that a card keeps by cutting their values, as far as that helps.
const FEW_COLUMNS: usize = 2;

/// The length to which a value may be cut, which leaves its first and last character.
const MIN_LENGTH: usize = 4;

/// The indexes that the cards show.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CardColumns {
    /// The indexes.
    pub window: LogWindow,
    /// The length to which values are cut.
    pub max_length: usize,
    /// The index up to which every log should reach: the end of the leader's, or else of the longest.
    expected_end: Index,
}

/// The end of one server's log.
#[derive(Clone, PartialEq, Debug)]
pub struct CardLog {
    /// The indexes.
    pub columns: CardColumns,
    /// Their contents.
    pub cells: Vec<(Index, CellStatus)>,
    /// The entries that the server has just given up for a leader's, at any index.
    pub overwritten: Vec<Entry>,
}

impl CardColumns {
    /// Returns the label of an empty place: its index, if an entry is missing there and the number has
    /// room. No value contains `#`.
    #[must_use]
    pub fn gap_label(self, index: Index) -> Option<String> {
        (index <= self.expected_end.min(99)).then(|| format!("#{index}"))
    }

    /// Shows as many of the latest indexes as have room for their values. Returns `None` if the cards
    /// have no room for logs.
    #[must_use]
    pub fn new(cluster: &Cluster, layout: &Layout) -> Option<Self> {
        let width =
            layout.cards.first().filter(|_| layout.has_logs())?.width / layout.em - MARGINS_EM;
        let most = if layout.is_compact { 4 } else { 5 };
        let (longest, font) =
            (Logs::longest(cluster), layout.small_font(SMALL_FONT_EM) / layout.em);
        let leader = cluster.leaders().next();
        let expected_end = leader.map_or(longest, |leader| leader.persistent().log.last_index());
        let columns = |count: usize, max_length: usize| Self {
            window: LogWindow::new(None, count, longest),
            max_length,
            expected_end,
        };
        let fits = |Self { window, max_length, .. }: &Self| {
            let fits_cell = |entry: &Entry| {
                cell_width(entry, *max_length, font) <= width / window.columns as f64
            };
            let mut logs = cluster.nodes().iter().map(|node| &node.persistent().log);
            logs.all(|log| window.indexes().filter_map(|index| log.get(index)).all(fits_cell))
        };
        let whole = (FEW_COLUMNS..=most).rev().map(|count| columns(count, usize::MAX));
        let cut = |count| {
            (MIN_LENGTH..raft::MAX_VALUE_BYTES).rev().map(move |length| columns(count, length))
        };
        let mut options = whole.chain(cut(FEW_COLUMNS)).chain(cut(1));
        Some(options.find(fits).unwrap_or_else(|| columns(1, MIN_LENGTH)))
    }

    /// Returns the log of a server. Its changes since the cluster `before` are marked.
    #[must_use]
    pub fn log(self, cluster: &Cluster, before: &Cluster, server: &ServerView) -> CardLog {
        let earlier = before.node(server.id).map(Node::persistent);
        let earlier = earlier.map_or(&server.log, |persistent| &persistent.log);
        let is_gone = |(id, entry): &(EntryId, &Entry)| {
            id.index > server.log.start().index && server.log.get(id.index) != Some(entry)
        };
        let gone: Vec<_> = earlier.iter().rev().take_while(is_gone).collect();
        // Without a successor, the entries were lost in some other way, such as with a disk.
        let is_replaced =
            gone.last().is_some_and(|(first, _)| first.index <= server.log.last_index());
        let overwritten = gone.iter().filter(|_| is_replaced).map(|(_, entry)| **entry).collect();
        CardLog { columns: self, cells: cells(cluster, server, earlier, self.window), overwritten }
    }

    /// Returns the area of an index on a full-size card.
    #[must_use]
    pub fn cell_area(self, card: &Rect, em: f64, index: Index) -> Rect {
        let width = (card.width - MARGINS_EM * em) / self.window.columns as f64;
        let places_after = (self.window.end - index) as f64 + 0.5;
        let right =
            card.width / 2.0 - MARGINS_EM * em / if self.window.first > 1 { 5.0 } else { 2.0 };
        let Point { x, y } = card.center;
        let center = Point {
            x: x + right - places_after * width,
            y: y + (card.height - HEIGHT_EM * em) / 2.0,
        };
        Rect { center, width, height: HEIGHT_EM * em }
    }
}

/// Estimates the width of an entry with its term and its border, in em.
fn cell_width(entry: &Entry, max_length: usize, font: f64) -> f64 {
    let cell = CellText::new(&entry.payload, max_length);
    let value = value_width(&cell.text) * if cell.is_long() { font } else { 1.0 };
    let digits = f64::from(entry.term.checked_ilog10().unwrap_or(0) + 1);
    value + digits * 0.5 * font + if cell.has_term_badge { 0.55 } else { 0.35 }
}
