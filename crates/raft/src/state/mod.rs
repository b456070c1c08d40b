//! A server's persistent, volatile and role-specific state (Figure 2).

use std::sync::Arc;

use arrayvec::ArrayVec;

use crate::breakable::{BreakableRule, BrokenRules};
use crate::log::Log;
use crate::quorum::Configuration;
use crate::state_machine::StateMachine;
use crate::types::{EntryId, Index, MAX_SERVERS, Micros, ServerId, ServerSet, Term, Value};

/// The state that survives a crash. It must be persisted before the server responds to an RPC.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Persistent {
    /// The latest term that the server has seen. It never decreases.
    pub current_term: Term,
    /// The candidate that received the server's vote in the current term.
    pub voted_for: Option<ServerId>,
    /// The entries after the snapshot.
    pub log: Log,
    /// The snapshot that covers the compacted entries (§7).
    pub snapshot: Option<Arc<Snapshot>>,
}

impl Persistent {
    /// Returns the state that survives a crash: all of it, unless a persistence rule is disabled.
    #[must_use]
    pub fn after_crash(mut self, broken: BrokenRules) -> Self {
        if broken.contains(BreakableRule::PersistVote) {
            (self.current_term, self.voted_for) = (0, None);
        }
        if broken.contains(BreakableRule::PersistLog) {
            self.log = Log::after(self.log.start(), []);
        }
        self
    }
}

/// The term and log index up to which a server's state is durable. A server does not count its own
/// vote or entries toward a quorum until they are durable.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct DurablePoint {
    /// The latest term for which `currentTerm` and `votedFor` are durable.
    pub term: Term,
    /// The last durable log index. Only a leader uses it. When a server is elected, its entire log
    /// is already durable.
    pub index: Index,
}

impl DurablePoint {
    /// Marks all state as durable, for callers that persist synchronously. This is the default.
    pub const EVERYTHING: Self = Self { term: Term::MAX, index: Index::MAX };
}

/// A snapshot of the state machine, which replaces a prefix of the log (§7).
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Snapshot {
    /// The last entry that the snapshot covers.
    pub last: EntryId,
    /// The configuration as of that entry.
    pub configuration: Configuration,
    /// The state machine after applying that entry.
    pub state: StateMachine,
}

/// The state that is lost in a crash.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Volatile {
    /// The highest index known to be committed. It exceeds the log's last index only if a forged
    /// message or a disabled rule made the server truncate committed entries.
    pub commit_index: Index,
    /// The highest index applied to the state machine, at most `commit_index`.
    pub last_applied: Index,
    /// The state machine as of `last_applied`.
    pub state_machine: StateMachine,
    /// The time at which the server last heard from a leader. An election timeout resets this to
    /// `None`, unless the server still has to honor a lease (§6).
    pub leader_contact_at: Option<Micros>,
    /// The partially received snapshot (§7).
    pub incoming: Option<PartialSnapshot>,
    /// The pending reads that this server is serving as a follower (dissertation §6.4). Empty in
    /// other roles.
    pub reads: Vec<FollowerRead>,
    /// The role, with the state specific to it.
    pub role: Role,
}

/// A server's role, with the state specific to it.
// The leader variant is large, but boxing it would add an allocation to every clone of a cluster.
#[allow(clippy::large_enum_variant)]
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Role {
    /// Responds to candidates and leaders.
    Follower {
        /// The leader of the current term, if the server has heard from one.
        leader: Option<ServerId>,
        /// The timer that starts an election when it expires.
        election_timer: Countdown,
    },
    /// Requests pre-votes for the next term (dissertation §9.6).
    PreCandidate(Candidate),
    /// Requests votes in the current term.
    Candidate(Candidate),
    /// Leads the current term.
    Leader(Leader),
}

/// A partially received snapshot.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct PartialSnapshot {
    /// The last entry that the snapshot covers.
    pub last: EntryId,
    /// The values received so far.
    pub values: Vec<Value>,
}

/// The state of a candidate or pre-candidate.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Candidate {
    /// The servers that voted for the candidate, including the candidate itself.
    pub votes: ServerSet,
    /// The servers that refused to vote for the candidate.
    pub rejections: ServerSet,
    /// The timer that starts a new election when it expires.
    pub election_timer: Countdown,
    /// The time at which unanswered requests will be resent, or `None` once every voter has
    /// replied.
    pub retry_at: Option<Micros>,
    /// Whether a leadership transfer or an operator triggered the election (§6).
    pub forced: bool,
}

/// The state of a leader.
#[derive(Clone, PartialEq, Eq, Debug)]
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
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct CatchUp {
    /// The voters after the change.
    pub target: ServerSet,
    /// The servers in `target` that are not voters yet.
    pub learners: ServerSet,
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

/// A read that a follower is serving (dissertation §6.4).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct FollowerRead {
    /// The ID assigned by the caller.
    pub id: u64,
    /// The read index. The follower must apply the log up to this index before it answers. `None`
    /// until the leader has replied.
    pub index: Option<Index>,
    /// The time at which the follower last asked the leader for the read index.
    pub requested_at: Micros,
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

/// A running timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Countdown {
    /// The start time.
    pub started_at: Micros,
    /// The expiry time.
    pub ends_at: Micros,
}

impl QuorumWatch {
    /// Returns the servers that have replied after `time`.
    #[must_use]
    pub fn replied_after(&self, time: Micros) -> ServerSet {
        let answered = |server: &ServerId| self.replied_at[server.slot()] > time;
        ServerSet::first(MAX_SERVERS).iter().filter(answered).collect()
    }
}

impl Candidate {
    /// Returns the peers that have not replied.
    #[must_use]
    pub fn pending_voters(&self, peers: ServerSet) -> ServerSet {
        let answered = |peer| self.votes.contains(peer) || self.rejections.contains(peer);
        peers.iter().filter(|&peer| !answered(peer)).collect()
    }
}

/// A [`Role`] without its state.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum RoleKind {
    /// Responds to candidates and leaders.
    Follower,
    /// Requests pre-votes (dissertation §9.6).
    PreCandidate,
    /// Requests votes.
    Candidate,
    /// Appends and replicates entries.
    Leader,
}

impl RoleKind {
    /// All roles, in the order of a successful election.
    pub const ALL: [Self; 4] = [Self::Follower, Self::PreCandidate, Self::Candidate, Self::Leader];

    /// Returns the role's name as it appears in transcripts and in the web page's `data-role`
    /// attribute.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Follower => "follower",
            Self::PreCandidate => "pre-candidate",
            Self::Candidate => "candidate",
            Self::Leader => "leader",
        }
    }
}

impl Role {
    /// Returns the role without its state.
    #[must_use]
    pub fn kind(&self) -> RoleKind {
        match self {
            Self::Follower { .. } => RoleKind::Follower,
            Self::PreCandidate(_) => RoleKind::PreCandidate,
            Self::Candidate(_) => RoleKind::Candidate,
            Self::Leader(_) => RoleKind::Leader,
        }
    }

    /// Returns the election timer, or `None` for a leader.
    #[must_use]
    pub fn election_timer(&self) -> Option<Countdown> {
        match self {
            Self::Follower { election_timer, .. }
            | Self::PreCandidate(Candidate { election_timer, .. })
            | Self::Candidate(Candidate { election_timer, .. }) => Some(*election_timer),
            Self::Leader(_) => None,
        }
    }

    pub(crate) fn election_timer_mut(&mut self) -> Option<&mut Countdown> {
        match self {
            Self::Follower { election_timer, .. }
            | Self::PreCandidate(Candidate { election_timer, .. })
            | Self::Candidate(Candidate { election_timer, .. }) => Some(election_timer),
            Self::Leader(_) => None,
        }
    }

    /// Returns the leader state if this is a leader.
    #[must_use]
    pub fn as_leader(&self) -> Option<&Leader> {
        match self {
            Self::Leader(leader) => Some(leader),
            _ => None,
        }
    }

    pub(crate) fn as_leader_mut(&mut self) -> Option<&mut Leader> {
        match self {
            Self::Leader(leader) => Some(leader),
            _ => None,
        }
    }

    /// Returns the current leader if this is a follower that has heard from one.
    #[must_use]
    pub fn known_leader(&self) -> Option<ServerId> {
        match self {
            Self::Follower { leader, .. } => *leader,
            _ => None,
        }
    }

    /// Returns the election state if this is a candidate or pre-candidate.
    #[must_use]
    pub fn as_campaigning(&self) -> Option<&Candidate> {
        match self {
            Self::PreCandidate(candidate) | Self::Candidate(candidate) => Some(candidate),
            _ => None,
        }
    }

    /// Returns the election state if this is a candidate.
    #[must_use]
    pub fn as_candidate(&self) -> Option<&Candidate> {
        match self {
            Self::Candidate(candidate) => Some(candidate),
            _ => None,
        }
    }
}
