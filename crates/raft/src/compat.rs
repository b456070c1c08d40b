//! The former names of renamed items. They keep existing programs compiling.

use crate::{BackUpHint, Candidate, Entry, EntryId, Index, Log, Server, ServerId, ServerSet};

#[doc(hidden)]
#[deprecated(note = "use `InvariantViolation`")]
pub use crate::InvariantViolation as Unsound;

#[doc(hidden)]
#[deprecated(note = "use `Inflight`")]
pub type EntriesUnderWay = crate::Inflight;

#[doc(hidden)]
#[deprecated(note = "use `PartialSnapshot`")]
pub type Incoming = crate::PartialSnapshot;

#[doc(hidden)]
#[deprecated(note = "use `DurablePoint`")]
pub type Written = crate::DurablePoint;

impl BackUpHint {
    #[doc(hidden)]
    #[deprecated(note = "use `next_index_to_try`")]
    #[must_use]
    pub fn pass_over(self, log: &Log, rejected_index: Index) -> Index {
        self.next_index_to_try(log, rejected_index)
    }
}

impl Candidate {
    #[doc(hidden)]
    #[deprecated(note = "use `pending_voters`")]
    #[must_use]
    pub fn silent(&self, peers: ServerSet) -> ServerSet {
        self.pending_voters(peers)
    }
}

impl Log {
    #[doc(hidden)]
    #[deprecated(note = "use `after`")]
    #[must_use]
    pub fn behind(start: EntryId, entries: impl IntoIterator<Item = Entry>) -> Self {
        Self::after(start, entries)
    }
}

impl Server {
    #[doc(hidden)]
    #[deprecated(note = "use `mark_log_lost`")]
    pub fn doubt(&mut self, follower: ServerId) {
        self.mark_log_lost(follower)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `never_campaigns`")]
    #[must_use]
    pub fn never_stands(&self) -> bool {
        self.never_campaigns()
    }
}
