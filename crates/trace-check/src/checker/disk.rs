//! Tracks what a trace proves about a server's disk.
//!
//! With the `etcd` option, a server may append and even commit an entry while it is still writing
//! it (dissertation §10.2.1). Only a restart or an acknowledgment shows that the write has ended.

use std::rc::Rc;

use crate::model::observation::{ObservedEntryId, ObservedLog, ObservedState};

/// The entries that a server is known to have persisted.
#[derive(Clone, Debug, Default)]
pub(crate) struct KnownDisk {
    /// The log that the server last loaded, or the end of the log that it has acknowledged since.
    pub(super) log: Option<Rc<ObservedLog>>,
    /// The highest committed index that has been on the disk. No leader can truncate it.
    pub(super) committed: u64,
}

impl KnownDisk {
    /// Records that the disk holds the log of the leader of `term` up to `index`.
    pub(super) fn acknowledge(&mut self, term: u64, index: u64) {
        if self.log.as_ref().and_then(|log| log.last()) < Some(ObservedEntryId { term, index }) {
            self.log = ObservedLog::ending_at(index, Some(term)).map(Rc::new);
        }
    }

    /// Returns the last persisted index, or 0 if a leader up to `term` may have replaced entries.
    pub(super) fn last_index_in(&self, term: Option<u64>) -> u64 {
        let Some((log, term)) = self.log.as_ref().zip(term) else { return 0 };
        let last_term = log.last().map_or(1, |last| last.term);
        if last_term >= term { log.last_index() } else { 0 }
    }
}

/// A server's commits as the checker would know them without the `etcd` option, which forgets those
/// that may not have been written. The indexes mean the same as in `KnownServer`.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct LoggedCommits {
    pub(super) committed: u64,
    pub(super) committed_in_log: u64,
    pub(super) compared_up_to: u64,
    /// Whether no line has shown the log since the latest restart.
    pub(super) awaits_log: bool,
}

impl LoggedCommits {
    /// Records a line's state. The entries from `lost` on are forgotten, so a loss counts once.
    pub(super) fn learn(&mut self, state: &ObservedState, lost: Option<u64>) {
        let (kept, commit) =
            (lost.map_or(u64::MAX, |lost| lost - 1), state.commit.unwrap_or_default());
        self.committed = self.committed.min(kept).max(commit);
        self.committed_in_log = self.committed_in_log.max(commit);
        if let Some(log) = &state.log {
            self.committed_in_log = self.committed.min(log.last_index());
            self.compared_up_to = self.compared_up_to.min(kept).max(self.committed_in_log);
            self.awaits_log = false;
        }
    }
}
