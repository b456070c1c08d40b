//! Finds the point where a follower's log diverges from the leader's (§5.3).
//!
//! In Figure 2 the leader decrements `nextIndex` by one after each rejection. The end of §5.3
//! describes an optimization: the follower reports the conflicting term and the first index that it
//! stores for that term, and the leader skips that whole term.

use crate::log::Log;
use crate::types::{EntryId, Index};

/// A hint that a follower sends when it rejects an `AppendEntries`. It lets the leader back up by
/// more than one entry.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum BackUpHint {
    /// The follower has a conflicting entry at `prevLogIndex`. The value is the follower's first
    /// entry of the conflicting term.
    Conflict(EntryId),
    /// The follower's log ends before `prevLogIndex`. The value is the follower's last index.
    End(Index),
}

impl BackUpHint {
    /// Returns the hint for a follower whose consistency check failed at index `rejected_index`.
    #[must_use]
    pub fn of(log: &Log, rejected_index: Index) -> Self {
        let Some(term) = log.term_at(rejected_index) else {
            return Self::End(log.last_index());
        };
        let has_term = |index: &Index| log.term_at(*index) == Some(term);
        let first = (log.start().index..=rejected_index).rev().take_while(has_term).last();
        Self::Conflict(EntryId { index: first.unwrap_or(rejected_index), term })
    }

    /// Returns the `nextIndex` that the leader should try next.
    ///
    /// If the follower's log is too short, this is the index just past the end of that log. On a
    /// conflict, it is the index after the leader's last entry of the conflicting term. If the
    /// leader has no entry of that term, it is the index at which the term begins in the follower's
    /// log.
    pub(crate) fn next_index_to_try(self, log: &Log, rejected_index: Index) -> Index {
        match self {
            Self::End(last) => last.saturating_add(1),
            Self::Conflict(first) => {
                let is_shared = |index: &Index| log.term_at(*index) == Some(first.term);
                let last = (first.index..rejected_index).rev().find(is_shared);
                last.map_or(first.index, |last| last + 1)
            }
        }
    }
}
