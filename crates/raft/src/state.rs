//! The state of a server (Figure 2), in three parts that live differently long.

use std::sync::Arc;

use arrayvec::ArrayVec;

use super::breakable::{BreakableRule, BrokenRules};
use super::configuration::Configuration;
use super::log::Log;
use super::state_machine::StateMachine;
use super::types::{EntryId, Index, MAX_SERVERS, Micros, ServerId, ServerSet, Term, Value};

/// The state that is written down before any answer is sent; a crash leaves it as it is.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Persistent {
    /// The latest term the server has seen; it never goes back.
    pub current_term: Term,
    /// The candidate that got the server's vote in the current term.
    pub voted_for: Option<ServerId>,
    /// The log, from behind the snapshot on.
    pub log: Log,
    /// The snapshot that stands for the entries before the log's start (§7).
    pub snapshot: Option<Arc<Snapshot>>,
}

impl Persistent {
    /// The part of it that a crash leaves: everything, unless a rule is broken.
    #[must_use]
    pub fn after_crash(mut self, broken: BrokenRules) -> Self {
        if broken.contains(BreakableRule::PersistVote) {
            (self.current_term, self.voted_for) = (0, None);
        }
        if broken.contains(BreakableRule::PersistLog) {
            self.log = Log::behind(self.log.start(), []);
        }
        self
    }
}

/// How much of what a server holds is on its disk. What is not can't be counted yet, by the server
/// itself either.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Written {
    /// The latest term, with the vote in it.
    pub term: Term,
    /// Up to which index its log is. Only a leader goes by it, and whoever is elected has written all
    /// that it holds.
    pub index: Index,
}

impl Written {
    /// All of the server's state counts as written: writes take no time.
    pub const EVERYTHING: Self = Self { term: Term::MAX, index: Index::MAX };
}

/// The state after some prefix of the log, instead of that prefix (§7).
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Snapshot {
    /// The last entry that it stands for.
    pub last: EntryId,
    /// The members as of that entry.
    pub configuration: Configuration,
    /// The state machine after it.
    pub state: StateMachine,
}

/// The state that a crash wipes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Volatile {
    /// The highest index known to be committed; at most the last index of the log, unless a forged
    /// message, or a broken rule, made the server remove what was committed.
    pub commit_index: Index,
    /// The highest index given to the state machine; at most `commit_index`.
    pub last_applied: Index,
    /// The state machine after that entry.
    pub state_machine: StateMachine,
    /// When the server last heard from a leader of its term; `None` after its election timeout
    /// (§6).
    pub leader_contact_at: Option<Micros>,
    /// The part of a leader's snapshot that has arrived (§7).
    pub incoming: Option<Incoming>,
    /// The reads that it answers itself as soon as it can (dissertation §6.4); only a follower has any.
    pub reads: Vec<FollowerRead>,
    /// Follower, candidate or leader, each with what only that role needs.
    pub role: Role,
}

/// A role, with its data.
// A leader is larger than a follower, but boxing it would make every snapshot allocate.
#[allow(clippy::large_enum_variant)]
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Role {
    /// Answers candidates and leaders.
    Follower {
        /// The leader of the current term, if the server has heard from one.
        leader: Option<ServerId>,
        /// When it runs out, the server becomes a candidate.
        election_timer: Countdown,
    },
    /// Asks whether it would get votes in the next term; nothing is promised yet (§9.6 of the
    /// dissertation).
    PreCandidate(Candidate),
    /// Asks for votes in the current term.
    Candidate(Candidate),
    /// Leads the current term.
    Leader(Leader),
}

/// A snapshot of which some chunks have arrived.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Incoming {
    /// The last entry that the snapshot stands for.
    pub last: EntryId,
    /// The values so far.
    pub values: Vec<Value>,
}

/// A candidate's knowledge of its election, or a pre-candidate's.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Candidate {
    /// The servers that voted for it, itself included.
    pub votes: ServerSet,
    /// The servers that refused their vote.
    pub refusals: ServerSet,
    /// When it runs out, the candidate stands again in the next term.
    pub election_timer: Countdown,
    /// When those who haven't answered are asked again; none once all have.
    pub retry_at: Option<Micros>,
    /// Whether somebody made it stand: a leader that hands over, or a person (§6).
    pub forced: bool,
}

/// A leader's knowledge of its followers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Leader {
    /// The servers that voted for it.
    pub votes: ServerSet,
    /// One item a server, by [`ServerId::slot`]; the leader's own is not used.
    pub progress: ArrayVec<Progress, MAX_SERVERS>,
    /// The entries sent ahead of the answers; none without a pipeline (dissertation §10.2.2).
    pub under_way: Vec<EntriesUnderWay>,
    /// When the next `AppendEntries` goes to everybody.
    pub heartbeat_at: Micros,
    /// The change of members that waits until new servers have caught up (§6).
    pub catch_up: Option<CatchUp>,
    /// The handing over of the leadership that is under way (dissertation §3.10).
    pub transfer: Option<Transfer>,
    /// The watch over whether a majority still answers; none if that is switched off.
    pub quorum_watch: Option<QuorumWatch>,
    /// Reads that are not answered yet, in the order in which they came (§8).
    pub reads: Vec<PendingRead>,
    /// The number of the latest round of `ReadIndex` messages.
    pub read_round: u64,
    /// Whether it may answer reads without asking anybody, where that is switched on.
    pub lease: Lease,
}

/// The right of a leader to answer reads without asking who leads (dissertation §6.4.1).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub enum Lease {
    /// Nothing: it has to ask.
    #[default]
    None,
    /// A majority has confirmed it in a round that began then: none of them votes for anybody else
    /// before the shortest election timeout is over.
    Since(Micros),
    /// Nothing more in this term: it has told another server to stand, and can't know when that does.
    GivenUp,
}

/// A change of members whose new servers get the log first, without a vote (§6).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct CatchUp {
    /// The members after the change.
    pub target: ServerSet,
    /// The servers of `target` that have no vote yet.
    pub learners: ServerSet,
}

/// A leadership that is being handed over.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Transfer {
    /// The server that is to become leader.
    pub target: ServerId,
    /// When the leader gives up trying.
    pub ends_at: Micros,
}

/// The time at which each server last answered the leader.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct QuorumWatch {
    /// By [`ServerId::slot`]: when the server answered last; at first when the watch began.
    pub answered_at: [Micros; MAX_SERVERS],
    /// When the leader looks again: it steps down then if a majority has been silent for an
    /// election timeout.
    pub looks_at: Micros,
}

/// A read that a follower is to answer itself (dissertation §6.4).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct FollowerRead {
    /// The number that the client's world gave it.
    pub id: u64,
    /// How much must be applied before it is answered; `None` until the leader has said so.
    pub index: Option<Index>,
    /// When the leader was asked last.
    pub asked_at: Micros,
}

/// A read that waits for the leader to be sure that it still leads (§8).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct PendingRead {
    /// The number that the client's world gave it.
    pub id: u64,
    /// The follower that answers it once it knows how much is committed; `None` if the leader does.
    pub follower: Option<ServerId>,
    /// How much must be applied before it is answered; `None` until an entry of the leader's term
    /// is committed, before which the leader can't know what is.
    pub index: Option<Index>,
    /// The round of `ReadIndex` messages whose answers count.
    pub round: u64,
    /// When that round began.
    pub asked_at: Micros,
    /// The servers that have confirmed the leadership, the leader included.
    pub confirmed_by: ServerSet,
}

/// An `AppendEntries` with entries that its receiver hasn't answered.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct EntriesUnderWay {
    /// The receiver.
    pub follower: ServerId,
    /// The index just before the entries.
    pub prev: Index,
    /// The index of the last of them.
    pub last: Index,
}

/// A leader's knowledge of one follower's log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Progress {
    /// The index of the next entry to send: always `match_index + 1` to the leader's last
    /// index + 1.
    pub next_index: Index,
    /// Up to where the follower's log is known to equal the leader's; it never goes back, unless the
    /// follower has lost its log.
    pub match_index: Index,
    /// When entries that were sent and not acknowledged are sent again.
    pub retry_at: Option<Micros>,
    /// The snapshot that is being sent, by the last entry it stands for; and how many of its
    /// values have arrived (§7).
    pub snapshot: Option<(EntryId, u64)>,
    /// Whether the follower has come back with less than it had promised: then it may be right where it
    /// refuses what is known to match.
    pub doubted: bool,
}

/// A timer that is running.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Countdown {
    /// When it started.
    pub started_at: Micros,
    /// When it runs out.
    pub ends_at: Micros,
}

impl QuorumWatch {
    /// The servers that have answered after this time.
    #[must_use]
    pub fn answered_after(&self, time: Micros) -> ServerSet {
        let answered = |server: &ServerId| self.answered_at[server.slot()] > time;
        ServerSet::first(MAX_SERVERS).iter().filter(answered).collect()
    }
}

impl Candidate {
    /// Those of its peers who haven't answered.
    #[must_use]
    pub fn silent(&self, peers: ServerSet) -> ServerSet {
        let answered = |peer| self.votes.contains(peer) || self.refusals.contains(peer);
        peers.iter().filter(|&peer| !answered(peer)).collect()
    }
}

/// A [`Role`] without its data.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum RoleKind {
    /// Answers candidates and the leader.
    Follower,
    /// Asks whether it would win an election (dissertation §9.6).
    PreCandidate,
    /// Asks for votes.
    Candidate,
    /// Appends entries, and sends them to the others.
    Leader,
}

impl RoleKind {
    /// All roles, in the order in which a server goes through them.
    pub const ALL: [Self; 4] = [Self::Follower, Self::PreCandidate, Self::Candidate, Self::Leader];

    /// The name, in the paper's word: in transcripts, and where the page names a role to programs.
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
    /// Which role it is.
    #[must_use]
    pub fn kind(&self) -> RoleKind {
        match self {
            Self::Follower { .. } => RoleKind::Follower,
            Self::PreCandidate(_) => RoleKind::PreCandidate,
            Self::Candidate(_) => RoleKind::Candidate,
            Self::Leader(_) => RoleKind::Leader,
        }
    }

    /// The election timer; a leader has none.
    #[must_use]
    pub fn election_timer(&self) -> Option<Countdown> {
        match self {
            Self::Follower { election_timer, .. }
            | Self::PreCandidate(Candidate { election_timer, .. })
            | Self::Candidate(Candidate { election_timer, .. }) => Some(*election_timer),
            Self::Leader(_) => None,
        }
    }

    /// The election timer, to be changed; a leader has none.
    pub(super) fn election_timer_mut(&mut self) -> Option<&mut Countdown> {
        match self {
            Self::Follower { election_timer, .. }
            | Self::PreCandidate(Candidate { election_timer, .. })
            | Self::Candidate(Candidate { election_timer, .. }) => Some(election_timer),
            Self::Leader(_) => None,
        }
    }

    /// The leader's data, if this is one.
    #[must_use]
    pub fn as_leader(&self) -> Option<&Leader> {
        match self {
            Self::Leader(leader) => Some(leader),
            _ => None,
        }
    }

    /// The leader's data, to be changed, if this is one.
    pub(super) fn as_leader_mut(&mut self) -> Option<&mut Leader> {
        match self {
            Self::Leader(leader) => Some(leader),
            _ => None,
        }
    }

    /// The leader of the term, if this is a follower that has heard from one.
    #[must_use]
    pub fn known_leader(&self) -> Option<ServerId> {
        match self {
            Self::Follower { leader, .. } => *leader,
            _ => None,
        }
    }

    /// The data of who asks for votes, or asks whether it would get them.
    #[must_use]
    pub fn as_campaigning(&self) -> Option<&Candidate> {
        match self {
            Self::PreCandidate(candidate) | Self::Candidate(candidate) => Some(candidate),
            _ => None,
        }
    }

    /// The candidate's data, if this is one.
    #[must_use]
    pub fn as_candidate(&self) -> Option<&Candidate> {
        match self {
            Self::Candidate(candidate) => Some(candidate),
            _ => None,
        }
    }
}
