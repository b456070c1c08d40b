//! The log table: all logs aligned by index, with their conflicts. Cells are built only for the
//! visible columns.

use std::ops::RangeInclusive;
use std::rc::Rc;

use cluster::{Cluster, Event, Node};
use raft::{Index, Log, Server, Term};

use crate::stage::sheet::{Cell, Sheet};

/// The visible range of log indexes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LogWindow {
    /// The first visible index.
    pub first: Index,
    /// The number of columns, one per index.
    pub columns: Index,
    /// The last index of the longest log.
    pub longest: Index,
}

impl LogWindow {
    /// Creates a window that starts at `requested`, or follows the end of the logs if that is
    /// `None`. It extends at most one index past the longest log, where the next entry will go.
    #[must_use]
    pub fn new(requested: Option<Index>, columns: usize, longest: Index) -> Self {
        let window = Self { first: 1, columns: columns.max(1) as Index, longest };
        let first = requested.map_or(Index::MAX, |requested| requested.max(1));
        Self { first: first.min(window.latest()), ..window }
    }

    /// Returns the first index of the window when it shows the end of the logs.
    #[must_use]
    pub fn latest(self) -> Index {
        (self.longest + 2).saturating_sub(self.columns).max(1)
    }

    /// Returns whether the window shows the end of the logs.
    #[must_use]
    pub fn is_at_end(self) -> bool {
        self.first == self.latest()
    }

    /// Returns the visible indexes.
    #[must_use]
    pub fn indexes(self) -> RangeInclusive<Index> {
        self.first..=self.first + (self.columns - 1)
    }

    /// Returns the number of indexes before the window.
    #[must_use]
    pub fn earlier(self) -> Index {
        self.first - 1
    }

    /// Returns the number of entries of the longest log after the window.
    #[must_use]
    pub fn later(self) -> Index {
        self.longest.saturating_sub(*self.indexes().end())
    }

    /// Returns the first index after scrolling by `by` columns, or `None` if the window then
    /// follows the end.
    #[must_use]
    pub fn moved(self, by: i64) -> Option<Index> {
        let first = self.first.saturating_add_signed(by).max(1);
        (first < self.latest()).then_some(first)
    }

    /// Returns the first index that centers `index`, or `None` if the window then follows the end.
    #[must_use]
    pub fn around(self, index: Index) -> Option<Index> {
        let first = index.saturating_sub(self.columns / 2).max(1);
        (first < self.latest()).then_some(first)
    }

    /// Returns the number of columns in a page scroll. One column stays visible for orientation.
    #[must_use]
    pub fn page(self) -> i64 {
        i64::try_from(self.columns - 1).unwrap_or(i64::MAX).max(1)
    }
}

/// The visible part of every server's log.
#[derive(Clone, PartialEq, Debug)]
pub struct Logs {
    /// The visible range.
    pub window: LogWindow,
    /// The column headers, one per index.
    pub columns: Vec<Column>,
    /// One row per server, ordered by ID.
    pub rows: Vec<Rc<LogRow>>,
    /// The first and last index at which any two logs conflict, whether visible or not.
    pub conflicts: Option<(Index, Index)>,
}

/// A column header.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Column {
    /// The index in the log.
    pub index: Index,
    /// Whether two servers have entries with different terms at this index.
    pub conflict: bool,
}

/// The visible part of one server's log.
#[derive(Clone, PartialEq, Debug)]
pub struct LogRow {
    /// The contents of the server's card.
    pub sheet: Sheet,
    /// The server's `lastApplied`, or `None` if it has crashed.
    pub applied: Option<Index>,
    /// The first visible index.
    pub first: Index,
    /// The contents of each visible index.
    pub places: Vec<CellStatus>,
}

/// The contents of one index of a server's log.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum CellStatus {
    /// The log ends before this index.
    Empty,
    /// The entry was compacted into the snapshot. Only the term of the snapshot's last entry is
    /// known.
    Snapshot(Option<Term>),
    /// An entry.
    Entry(LogEntry),
}

/// An entry in the log table.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct LogEntry {
    /// The entry as a server card shows it.
    pub cell: Cell,
    /// Whether the entry has been applied to the state machine.
    pub applied: bool,
    /// Whether the latest step appended the entry.
    pub changed: bool,
    /// The entry's fate if another server has an entry with a different term at this index.
    pub fate: Option<ConflictFate>,
}

/// The fate of an entry that conflicts with others at its index.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ConflictFate {
    /// This entry is committed.
    Stays,
    /// A conflicting entry is committed, so this one will be overwritten.
    Overwritten,
    /// None of the entries is committed. Even the newest leader's entry may still be overwritten
    /// (Figure 8).
    Open,
}

impl LogRow {
    /// Returns the visible cells with their indexes.
    pub fn numbered(&self) -> impl Iterator<Item = (Index, CellStatus)> {
        (self.first..).zip(self.places.iter().copied())
    }
}

impl Logs {
    /// Builds the table starting at index `requested`, or at the end of the logs if that is `None`.
    /// `latest` holds the events of the latest step.
    #[must_use]
    pub fn new(
        cluster: &Cluster,
        requested: Option<Index>,
        columns: usize,
        latest: &[Event],
    ) -> Self {
        let window = LogWindow::new(requested, columns, longest(cluster));
        let all_logs = AllLogs { nodes: cluster.nodes() };
        let columns: Vec<Column> = window
            .indexes()
            .map(|index| Column { index, conflict: all_logs.is_conflict(index) })
            .collect();
        let row = |node: &Node| {
            let sheet = Sheet::new(cluster, node, latest);
            let applied = node.server().map(|server| server.volatile().last_applied);
            let place =
                |column: &Column| cell_status(&all_logs, &sheet, applied.unwrap_or(0), *column);
            let places = columns.iter().map(place).collect();
            Rc::new(LogRow { sheet, applied, first: window.first, places })
        };
        let rows = cluster.nodes().iter().map(row).collect();
        Self { window, conflicts: all_logs.conflicts(window.longest), columns, rows }
    }
}

fn longest(cluster: &Cluster) -> Index {
    let last = cluster.nodes().iter().map(|node| node.persistent().log.last_index());
    last.max().unwrap_or(0)
}

fn cell_status(
    all_logs: &AllLogs<'_>,
    sheet: &Sheet,
    applied: Index,
    column: Column,
) -> CellStatus {
    let Column { index, conflict } = column;
    let start = sheet.log.start();
    if index <= start.index {
        return CellStatus::Snapshot((index == start.index).then_some(start.term));
    }
    let Some(entry) = sheet.log.get(index) else {
        return CellStatus::Empty;
    };
    CellStatus::Entry(LogEntry {
        cell: Cell {
            index,
            term: entry.term,
            payload: entry.payload,
            committed: sheet.commit.is_some_and(|commit| index <= commit),
        },
        applied: index <= applied,
        changed: sheet.changed.log_from.is_some_and(|from| index >= from),
        fate: conflict.then(|| all_logs.fate(index, entry.term)),
    })
}

/// A view of all servers' logs, for finding and resolving conflicts.
struct AllLogs<'a> {
    nodes: &'a [Node],
}

impl AllLogs<'_> {
    fn logs(&self) -> impl Iterator<Item = &Log> {
        self.nodes.iter().map(|node| &node.persistent().log)
    }

    /// Returns whether two logs have entries with different terms at this index.
    fn is_conflict(&self, index: Index) -> bool {
        let mut terms = self.logs().filter_map(|log| log.term_at(index));
        let first = terms.next();
        terms.any(|term| Some(term) != first)
    }

    fn conflicts(&self, longest: Index) -> Option<(Index, Index)> {
        let first = (1..=longest).find(|&index| self.is_conflict(index))?;
        let last = (first..=longest).rfind(|&index| self.is_conflict(index))?;
        Some((first, last))
    }

    fn fate(&self, index: Index, term: Term) -> ConflictFate {
        match self.committed_term(index) {
            Some(committed) if committed == term => ConflictFate::Stays,
            Some(_) => ConflictFate::Overwritten,
            None => ConflictFate::Open,
        }
    }

    /// Returns the term of the entry at this index if any server knows it to be committed.
    fn committed_term(&self, index: Index) -> Option<Term> {
        let servers = self.nodes.iter().filter_map(Node::server);
        let knows = |server: &&Server| server.volatile().commit_index >= index;
        servers.filter(knows).find_map(|server| server.persistent().log.term_at(index))
    }
}
