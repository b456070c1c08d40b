//! A server's persistent, volatile and role-specific state (Figure 2).

mod leader;
mod persistent;
mod pinned;

pub(crate) use leader::PATIENCE;
pub use leader::{
    CatchUp, CatchUpRound, Inflight, Leader, Lease, PendingRead, Progress, QuorumWatch, Transfer,
};
pub use persistent::{DurablePoint, Persistent, Snapshot};
pub use pinned::PinnedSnapshots;

use crate::state_machine::StateMachine;
use crate::types::{EntryId, Index, Micros, ServerId, ServerSet, Value};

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
    /// The servers that denied the candidate their vote.
    pub rejections: ServerSet,
    /// The timer that starts a new election when it expires.
    pub election_timer: Countdown,
    /// The time at which unanswered requests will be resent, or `None` once every voter has
    /// replied.
    pub retry_at: Option<Micros>,
    /// Whether a leadership transfer or an operator triggered the election (§6).
    pub forced: bool,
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

/// A running timer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Countdown {
    /// The start time.
    pub started_at: Micros,
    /// The expiry time.
    pub ends_at: Micros,
}

impl Candidate {
    /// Returns the peers that have not replied.
    pub(crate) fn pending_voters(&self, peers: ServerSet) -> ServerSet {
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
