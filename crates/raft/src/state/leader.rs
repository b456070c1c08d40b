//! The volatile state of a leader (Figure 2), which is created at its election.

use arrayvec::ArrayVec;

use super::pinned::PinnedSnapshots;
use crate::types::{EntryId, Index, MAX_SERVERS, Micros, ServerId, ServerSet};

/// The number of election timeouts for which a leader waits for a silent server that is catching
/// up, either as a new member or from a snapshot.
pub(crate) const PATIENCE: Micros = 10;

/// The state of a leader.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Leader {
    /// The servers that voted for the leader.
    pub votes: ServerSet,
    /// Each server's replication progress, indexed by [`ServerId::slot`]. The leader's own slot is
    /// unused.
    pub progress: ArrayVec<Progress, MAX_SERVERS>,
    /// The pipelined requests in flight (dissertation §10.2.2). Empty without pipelining.
    pub inflights: Vec<Inflight>,
    /// The time of the next heartbeat.
    pub heartbeat_at: Micros,
    /// When each server last replied, or the time of the election if that is later. Check quorum
    /// keeps its own times, which start over when the feature is turned on.
    pub replied_at: [Micros; MAX_SERVERS],
    /// The older snapshots and compacted entries that followers are catching up from (§7).
    pub pinned: PinnedSnapshots,
    /// For each server, the entry that had removed it as of the last snapshot (§6).
    pub removals: Vec<Option<EntryId>>,
    /// The membership change that is waiting for new servers to catch up (§6).
    pub catch_up: Option<CatchUp>,
    /// The leadership transfer in progress (dissertation §3.10).
    pub transfer: Option<Transfer>,
    /// The state of the check-quorum feature, or `None` if that feature is off.
    pub quorum_watch: Option<QuorumWatch>,
    /// The unanswered reads, in order of arrival (§8).
    pub reads: Vec<PendingRead>,
    /// The number of the latest round of `ReadIndex` messages.
    pub read_round: u64,
    /// The read lease, used only if [`Config::lease`](crate::Config::lease) is set.
    pub lease: Lease,
    /// The last `ReadIndex` round that began before the lease settings changed. Only later rounds
    /// can give the leader a lease.
    pub last_outdated_round: u64,
}

/// A leader's right to answer reads without contacting a quorum (dissertation §6.4.1).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub enum Lease {
    /// The leader has no lease.
    #[default]
    None,
    /// A majority confirmed a `ReadIndex` round that started at this time. No server in that
    /// majority will vote for another candidate until the minimum election timeout has passed.
    Since(Micros),
    /// The leader has given up its lease for the rest of its term, because it has sent `TimeoutNow`
    /// and cannot know when the recipient will start an election.
    Released,
}

/// A membership change that is waiting for the new servers to catch up before it makes them voters
/// (§6).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CatchUp {
    /// The voters after the change.
    pub target: ServerSet,
    /// The servers in `target` that are not voters yet.
    pub learners: ServerSet,
    /// The current round of replication.
    pub round: CatchUpRound,
}

/// A round of replication in a [`CatchUp`] (dissertation §4.2.1).
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct CatchUpRound {
    /// The round's number, counted from 1.
    pub number: u8,
    /// The time at which the round began.
    pub started_at: Micros,
    /// The time at which the round has taken so long that the servers are evidently falling behind.
    pub abandon_at: Micros,
    /// The leader's last index when the round began.
    pub last_index: Index,
    /// The servers that have not acknowledged `last_index` since the round began.
    pub waiting_for: ServerSet,
}

/// A leadership transfer in progress.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Transfer {
    /// The intended new leader.
    pub target: ServerId,
    /// The time at which the leader aborts the transfer if it has not finished.
    pub ends_at: Micros,
}

/// The state that a leader uses to check that a majority is still replying (check quorum).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct QuorumWatch {
    /// The time of each server's last reply, indexed by [`ServerId::slot`]. For a server that has
    /// not replied yet, this is the time at which tracking started.
    pub replied_at: [Micros; MAX_SERVERS],
    /// The time of the next check. At that time, the leader steps down unless a majority has
    /// replied within the maximum election timeout.
    pub check_at: Micros,
}

/// A read that is waiting for the leader to confirm its leadership (§8).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct PendingRead {
    /// The ID assigned by the caller.
    pub id: u64,
    /// The follower that is serving the read, or `None` if the leader is serving it.
    pub follower: Option<ServerId>,
    /// The read index. The log must be applied up to this index before the read is answered. `None`
    /// until the leader has committed an entry from its own term.
    pub index: Option<Index>,
    /// The earliest `ReadIndex` round that can confirm this read, or 0 if none has started.
    pub round: u64,
    /// The time at which `round` started.
    pub started_at: Micros,
    /// The servers that have confirmed that this server is still the leader, including the leader
    /// itself.
    pub confirmed_by: ServerSet,
}

/// A pipelined `AppendEntries` request that has not been acknowledged.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Inflight {
    /// The receiver.
    pub follower: ServerId,
    /// The request's `prevLogIndex`.
    pub prev: Index,
    /// The index of the request's last entry.
    pub last: Index,
}

/// A leader's view of one follower's log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Progress {
    /// The index of the next entry to send, between `match_index + 1` and the leader's last index
    /// plus one.
    pub next_index: Index,
    /// The highest index known to be replicated on the follower. It decreases only if the follower
    /// loses its log or rejoins the cluster.
    pub match_index: Index,
    /// The time at which unacknowledged entries will be resent.
    pub retry_at: Option<Micros>,
    /// The snapshot transfer in progress (§7): the snapshot's last entry, and how many of its
    /// values the follower has acknowledged.
    pub snapshot: Option<(EntryId, u64)>,
    /// Whether the follower is known to have lost entries that it had acknowledged. If so, a
    /// rejection at `match_index` may be genuine rather than a delayed reply.
    pub log_lost: bool,
}

impl Leader {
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

impl CatchUpRound {
    /// Returns a first round that begins now. Acknowledgments from before do not count, because
    /// their senders may have failed since.
    pub(crate) fn first(now: Micros, last_index: Index, learners: ServerSet) -> Self {
        Self {
            number: 1,
            started_at: now,
            abandon_at: Micros::MAX,
            last_index,
            waiting_for: learners,
        }
    }
}

impl QuorumWatch {
    /// Returns the servers that have replied after `time`.
    #[must_use]
    pub fn replied_after(&self, time: Micros) -> ServerSet {
        let answered = |server: &ServerId| self.replied_at[server.slot()] > time;
        ServerSet::first(MAX_SERVERS).iter().filter(answered).collect()
    }
}
