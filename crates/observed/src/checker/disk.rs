//! Tracks what a trace proves about a server's disk.
//!
//! With the `etcd` option, a server may append and even commit an entry while it is still writing
//! it (dissertation §10.2.1). Only a restart or an acknowledgment shows that the write has ended.

use std::rc::Rc;

use crate::model::observation::{ObservedEntryId, ObservedLog};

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
