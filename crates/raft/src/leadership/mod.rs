//! The private part of a leader's state.

mod pinned;

use crate::types::{EntryId, Index, MAX_SERVERS, Micros, ServerSet};
use pinned::PinnedSnapshots;

/// The number of election timeouts for which a leader waits for a silent server that is catching
/// up, either as a new member or from a snapshot.
pub(crate) const PATIENCE: Micros = 10;

/// What a leader tracks besides the public [`Leader`](crate::Leader). Figure 2 needs none of it.
/// It is created at the election and cleared when the leader steps down.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Leadership {
    /// When each server last replied, or the time of the election if that is later. Check quorum
    /// keeps its own times, which start over when the feature is turned on.
    pub(crate) replied_at: [Micros; MAX_SERVERS],
    /// The older snapshots and compacted entries that followers are catching up from.
    pub(crate) pinned: PinnedSnapshots,
    /// For each server, the entry that had removed it as of the last snapshot.
    pub(crate) removals: Vec<Option<EntryId>>,
    /// The current round, while new servers are catching up.
    pub(crate) round: CatchUpRound,
    /// The last `ReadIndex` round that began before the lease settings changed. Only later rounds
    /// can give the leader a lease.
    pub(crate) last_outdated_round: u64,
}

impl Leadership {
    pub(crate) fn new(elected_at: Micros) -> Self {
        Self { replied_at: [elected_at; MAX_SERVERS], ..Self::default() }
    }

    /// Releases the pins of followers that have been idle or silent for an election timeout. A
    /// transfer in progress gets longer, or a follower with a slow disk could never finish one.
    #[inline]
    pub(crate) fn expire_pins(&mut self, now: Micros, election_timeout: Micros) {
        self.pinned.release_idle(now, election_timeout);
        self.pinned.release_if(|follower, is_transfer_over| {
            let timeouts = if is_transfer_over { 1 } else { PATIENCE };
            now >= self.replied_at[follower.slot()] + timeouts * election_timeout
        });
    }
}

/// A round of replication in a [`CatchUp`](crate::CatchUp) (dissertation §4.2.1).
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct CatchUpRound {
    /// The round's number, counted from 1.
    pub(crate) number: u8,
    pub(crate) started_at: Micros,
    /// The time at which the round has taken so long that the servers are evidently falling behind.
    pub(crate) abandon_at: Micros,
    /// The leader's last index when the round began.
    pub(crate) last_index: Index,
    /// The servers that have not acknowledged `last_index` since the round began.
    pub(crate) waiting_for: ServerSet,
}
