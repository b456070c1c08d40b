//! The log table, which shows all servers' logs aligned by index and marks where they conflict.
//! Cells are built only for the visible columns.

use std::collections::VecDeque;
use std::ops::RangeInclusive;
use std::rc::Rc;

use cluster::history::RecordedStep;
use cluster::{Cluster, Node, Violation};
use explain::Values;
use raft::{EntryId, Index, Log, Micros, Payload, Server, ServerId, Term};

use crate::stage::server::ServerView;

/// While the clock runs, a change to a log stays highlighted for at most this much virtual time.
const RECENT_US: Micros = 25_000;
/// While the clock runs, a change to a log stays highlighted for at most this many simulation
/// steps.
const RECENT_STEPS: usize = 16;

/// The visible range of log indexes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LogWindow {
    /// The first visible index.
    pub first: Index,
    /// The number of columns, one per index.
    pub columns: Index,
    /// The last index of the longest log.
    pub longest: Index,
    /// The index at which the window starts when it is scrolled to the end of the logs.
    pub latest: Index,
    /// The index at which it then ends.
    pub end: Index,
}

impl LogWindow {
    /// The number of columns from which a window that shows the end of the logs has an empty one.
    pub const SPARE_FROM_COLUMNS: Index = 6;

    /// Creates a window that starts at `requested`. If `requested` is `None`, the window shows the
    /// end of the logs. It cannot scroll further than one index past the longest log, which is
    /// where the next entry will go. A narrow window uses all of its columns for entries.
    #[must_use]
    pub fn new(requested: Option<Index>, columns: usize, longest: Index) -> Self {
        let columns = columns.max(1) as Index;
        let spare = Index::from(columns >= Self::SPARE_FROM_COLUMNS);
        let latest = (longest + spare + 1).saturating_sub(columns).max(1);
        let first = requested.map_or(Index::MAX, |requested| requested.max(1));
        Self { first: first.min(latest), columns, longest, latest, end: latest + columns - 1 }
    }

    /// Returns whether the window shows the end of the logs.
    #[must_use]
    pub fn is_at_end(self) -> bool {
        self.first == self.latest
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

    /// Returns how many entries the longest log has past the end of the window.
    #[must_use]
    pub fn later(self) -> Index {
        self.longest.saturating_sub(*self.indexes().end())
    }

    /// Returns the first visible index after scrolling by `by` columns. Returns `None` if the
    /// window reaches the end of the logs and should follow it from then on.
    #[must_use]
    pub fn moved(self, by: i64) -> Option<Index> {
        let first = self.first.saturating_add_signed(by).max(1);
        (first < self.latest).then_some(first)
    }

    /// Returns the number of columns to scroll per page. Consecutive pages overlap by one column.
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
    /// The server.
    pub server: ServerView,
    /// Its `lastApplied`, or `None` if it has crashed.
    pub applied: Option<Index>,
    /// A summary of its state machine.
    pub machine: Values,
    /// The leader's `matchIndex` and `nextIndex` for this server. See [`Logs::progress`].
    pub progress: Option<(Index, Index)>,
    /// Whether its `commitIndex` has just advanced.
    pub has_committed: bool,
    /// The visible indexes with their contents.
    pub cells: Vec<(Index, CellStatus)>,
}

/// The contents of one index of a server's log.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum CellStatus {
    /// The log ends before this index.
    Empty,
    /// The log has just been truncated. The fields are the term and payload of the entry that used
    /// to be here.
    Truncated(Term, Payload),
    /// The entry was compacted into the snapshot. The field holds its term if it is the snapshot's
    /// last entry. The terms of earlier entries are unknown.
    Snapshot(Option<Term>),
    /// An entry.
    Entry(LogEntry),
}

/// An entry in the log table.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct LogEntry {
    /// The term in which it was created.
    pub term: Term,
    /// Its contents.
    pub payload: Payload,
    /// Whether this server knows it to be committed.
    pub is_committed: bool,
    /// Whether this server has committed it without applying it, because it repeats an earlier command.
    pub is_skipped: bool,
    /// Whether it has just been appended.
    pub is_new: bool,
    /// Whether a different entry is committed at its index, and this one is not.
    pub is_doomed: bool,
    /// The term and payload of the entry that this one has just overwritten, if any.
    pub replaced: Option<(Term, Payload)>,
}

impl Logs {
    /// Builds the table for a window. `past` holds the most recent simulation steps, oldest first,
    /// and is used to highlight changes. While the clock is stopped, `stopped` has the number of steps
    /// whose changes are highlighted.
    #[must_use]
    pub fn new(
        cluster: &Cluster,
        window: LogWindow,
        past: &VecDeque<Rc<RecordedStep>>,
        stopped: Option<usize>,
    ) -> Self {
        let before = Self::before_changes(cluster, past, stopped).map_or(cluster, Rc::as_ref);
        let all_logs = AllLogs { cluster };
        let column = |index| Column { index, conflict: all_logs.is_conflict(index) };
        let columns: Vec<Column> = window.indexes().map(column).collect();
        let row = |node: &Node| {
            let server = ServerView::new(cluster, node);
            let earlier = before.node(node.id()).unwrap_or(node);
            let commit_of = |node: &Node| node.server().map(|it| it.volatile().commit_index);
            Rc::new(LogRow {
                applied: node.server().map(|server| server.volatile().last_applied),
                machine: Self::machine(node),
                progress: Self::progress(cluster, node),
                has_committed: commit_of(node).unwrap_or(0) > commit_of(earlier).unwrap_or(0),
                cells: cells(cluster, &server, &earlier.persistent().log, window),
                server,
            })
        };
        let rows = cluster.nodes().iter().map(row).collect();
        Self { window, columns, rows }
    }

    /// Returns the cluster before the changes that [`Self::new`] highlights, if there are any.
    #[must_use]
    pub fn before_changes<'a>(
        cluster: &Cluster,
        past: &'a VecDeque<Rc<RecordedStep>>,
        stopped: Option<usize>,
    ) -> Option<&'a Rc<Cluster>> {
        let is_recent = |step: &&Rc<RecordedStep>| {
            let age = |at| cluster.now().saturating_sub(at);
            stopped.is_some() || step.events.first().is_some_and(|event| age(event.at) < RECENT_US)
        };
        let recent = past.iter().rev().take(stopped.unwrap_or(RECENT_STEPS));
        recent.take_while(is_recent).last().map(|step| &step.before)
    }

    /// Returns the visible entry that comes before `entry`, or the last one if `entry` is `None`. Entries
    /// at the same index are ordered by term.
    #[must_use]
    pub fn entry_before(&self, entry: Option<EntryId>) -> Option<EntryId> {
        let ids = self.rows.iter().flat_map(|row| &row.cells).filter_map(|cell| match cell {
            (index, CellStatus::Entry(it)) => Some((*index, it.term)),
            _ => None,
        });
        let (index, term) =
            ids.filter(|id| entry.is_none_or(|it| *id < (it.index, it.term))).max()?;
        Some(EntryId { index, term })
    }

    /// Returns the last index of the longest log.
    #[must_use]
    pub fn longest(cluster: &Cluster) -> Index {
        cluster.nodes().iter().map(|node| node.persistent().log.last_index()).max().unwrap_or(0)
    }

    /// Returns the first and last index at which any two logs conflict.
    #[must_use]
    pub fn conflicts(cluster: &Cluster) -> Option<(Index, Index)> {
        let (all_logs, longest) = (AllLogs { cluster }, Self::longest(cluster));
        let first = (1..=longest).find(|&index| all_logs.is_conflict(index))?;
        let last = (first..=longest).rfind(|&index| all_logs.is_conflict(index))?;
        Some((first, last))
    }

    /// Summarizes a server's state machine, which is empty after a crash.
    #[must_use]
    pub fn machine(node: &Node) -> Values {
        let state = node.server().map(|server| &server.volatile().state_machine);
        state.map_or_default(Values::of_state)
    }

    /// Returns the `matchIndex` and `nextIndex` that the leader has recorded for `node`. We use the
    /// newest leader on the same side of any network partition. Returns `None` if there is no such
    /// leader, if that leader does not replicate to `node`, or if `node` is itself a leader.
    #[must_use]
    pub fn progress(cluster: &Cluster, node: &Node) -> Option<(Index, Index)> {
        let sides = cluster.network().sides();
        let is_on_same_side = |leader: &&Server| {
            sides.iter().all(|side| side.contains(leader.id()) == side.contains(node.id()))
        };
        let leader = cluster.leaders().find(is_on_same_side).filter(|_| !node.is_leader());
        let leader = leader.filter(|leader| leader.receivers().contains(node.id()))?;
        let progress = leader.role().as_leader()?.progress.get(node.id().slot())?;
        Some((progress.match_index, progress.next_index))
    }
}

/// Returns the cells of a server's log. Recent changes are found by comparing the log with its
/// `earlier` version.
pub(crate) fn cells(
    cluster: &Cluster,
    server: &ServerView,
    earlier: &Log,
    window: LogWindow,
) -> Vec<(Index, CellStatus)> {
    let all_logs = AllLogs { cluster };
    window.indexes().map(|index| (index, cell(&all_logs, server, earlier, index))).collect()
}

fn cell(all_logs: &AllLogs<'_>, server: &ServerView, earlier: &Log, index: Index) -> CellStatus {
    let start = server.log.start();
    if index <= start.index {
        return CellStatus::Snapshot((index == start.index).then_some(start.term));
    }
    let old = earlier.get(index).map(|entry| (entry.term, entry.payload));
    let Some(entry) = server.log.get(index) else {
        return old
            .map_or(CellStatus::Empty, |(term, payload)| CellStatus::Truncated(term, payload));
    };
    let is_new = old != Some((entry.term, entry.payload));
    let is_committed = server.commit.is_some_and(|commit| index <= commit);
    CellStatus::Entry(LogEntry {
        term: entry.term,
        payload: entry.payload,
        is_committed,
        is_skipped: is_committed && all_logs.has_skipped(server.id, index, entry.payload),
        is_new,
        is_doomed: all_logs.is_conflict(index) && all_logs.is_doomed(index, entry.term),
        replaced: old.filter(|_| is_new),
    })
}

/// A view of all servers' logs. It finds conflicts and works out which of the conflicting entries
/// is committed.
struct AllLogs<'a> {
    cluster: &'a Cluster,
}

impl AllLogs<'_> {
    fn logs(&self) -> impl Iterator<Item = &Log> {
        self.cluster.nodes().iter().map(|node| &node.persistent().log)
    }

    /// Returns whether a server that has committed this index skipped its command as a duplicate (§8).
    fn has_skipped(&self, id: ServerId, index: Index, payload: Payload) -> bool {
        let (Payload::Command(session, _), Some(safety)) = (payload, self.cluster.safety()) else {
            return false;
        };
        // The step that applies a duplicate ends the run, so all earlier ones were skipped.
        let was_applied = matches!(
            self.cluster.violation(),
            Some(&Violation::AppliedTwice { server, second, .. }) if server == id && second <= index
        );
        !was_applied
            && safety.command_indexes().any(|(applied, at)| applied == session && at < index)
    }

    /// Returns whether two logs have entries with different terms at this index.
    fn is_conflict(&self, index: Index) -> bool {
        let mut terms = self.logs().filter_map(|log| log.term_at(index));
        let first = terms.next();
        terms.any(|term| Some(term) != first)
    }

    /// Returns whether some server has committed this index, but none with an entry from `term`. With
    /// a rule disabled, two different entries can both be committed.
    fn is_doomed(&self, index: Index, term: Term) -> bool {
        let mut has_committed_rival = false;
        for server in self.cluster.nodes().iter().filter_map(Node::server) {
            match server.persistent().log.term_at(index) {
                _ if server.volatile().commit_index < index => {}
                Some(committed) if committed == term => return false,
                other => has_committed_rival |= other.is_some(),
            }
        }
        // A commit outlasts the servers that knew of it.
        let committed = diagnosis::committed_term(self.cluster, index);
        committed.map_or(has_committed_rival, |committed| committed != term)
    }
}
