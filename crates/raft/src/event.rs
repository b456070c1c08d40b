//! The output of a step: its effects, the rule that caused each, and the reasons for rejections.
//!
//! The visualizer's narration and explanations, the transcripts and the tests all rely on these
//! events.

use crate::log::Payload;
use crate::message::{Message, MessageKind};
use crate::quorum::{Configuration, Tallies};
use crate::state_machine::ClientSession;
use crate::types::{EntryId, Index, Micros, ServerId, ServerSet, Term, Value};

/// One effect of a step, and the rule that caused it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StepEvent {
    /// The rule that fired.
    pub rule: Rule,
    /// The rule's effect.
    pub effect: Effect,
}

/// Something that a server did during a step.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Effect {
    /// The server moved to a newer term and cleared its vote.
    TermAdvanced {
        /// The previous term.
        from: Term,
        /// The new term.
        to: Term,
    },
    /// The server started a pre-vote, without changing its term.
    BecamePreCandidate {
        /// The term in which it would be a candidate.
        term: Term,
    },
    /// The server became a candidate.
    BecameCandidate {
        /// The term of the election.
        term: Term,
    },
    /// The server became leader.
    BecameLeader {
        /// The term in which it is leader.
        term: Term,
        /// The servers that voted for it.
        votes: ServerSet,
    },
    /// A pre-candidate, candidate or leader became a follower.
    SteppedDown {
        /// Its current term, which may be newer than the term that it had before stepping down.
        term: Term,
    },
    /// The server learned who the leader is in its current term.
    FoundLeader {
        /// The leader.
        leader: ServerId,
    },
    /// The server recorded its vote in `votedFor`.
    Voted {
        /// The candidate, which may be the server itself.
        candidate: ServerId,
    },
    /// A candidate counted a vote, or a pre-candidate counted a pre-vote.
    VoteCounted {
        /// The server that granted its vote.
        voter: ServerId,
        /// All votes received so far.
        votes: ServerSet,
        /// The vote count and quorum size for each set of voters. A joint configuration has two
        /// sets.
        tallies: Tallies,
    },
    /// A candidate or pre-candidate recorded that a server denied it a vote.
    RejectionCounted {
        /// The server that denied its vote.
        voter: ServerId,
    },
    /// The server reset its election timer.
    TimerStarted {
        /// The new, randomized timeout.
        timeout_us: Micros,
    },
    /// The server appended an entry to its log.
    Appended {
        /// The entry's index and term.
        id: EntryId,
        /// The entry's content.
        payload: Payload,
    },
    /// The server truncated entries that conflict with the leader's log.
    Truncated {
        /// The first entry removed.
        first: EntryId,
        /// The last entry removed.
        last: EntryId,
    },
    /// The server advanced its `commitIndex`.
    CommitAdvanced {
        /// The previous `commitIndex`.
        from: Index,
        /// The new `commitIndex`.
        to: Index,
    },
    /// An entry is stored on a majority, but the leader did not commit it because the entry is from
    /// an earlier term (§5.4.2).
    CommitHeldBack {
        /// The entry.
        id: EntryId,
        /// The leader's term.
        term: Term,
    },
    /// The server applied an entry to its state machine.
    Applied {
        /// The entry.
        id: EntryId,
        /// The entry's content.
        payload: Payload,
    },
    /// The server skipped an entry whose command was already applied (§8).
    SkippedDuplicate {
        /// The entry.
        id: EntryId,
        /// The command's client and serial number.
        session: ClientSession,
    },
    /// A client retried a command that was already applied, so the leader answered immediately
    /// (§8).
    AnsweredFromSession {
        /// The command's client and serial number.
        session: ClientSession,
        /// The command.
        value: Value,
    },
    /// The server's configuration changed (§6). This happens when it appends a configuration entry,
    /// truncates one, or installs a snapshot.
    MembersChanged {
        /// The previous configuration.
        from: Configuration,
        /// The new configuration.
        to: Configuration,
    },
    /// The leader started replicating to new servers that cannot vote yet (§6).
    CatchUpStarted {
        /// The new servers.
        learners: ServerSet,
    },
    /// The leader abandoned a membership change during catch-up.
    CatchUpEnded {
        /// The new servers.
        learners: ServerSet,
        /// Why the leader abandoned the change.
        cause: CatchUpEnd,
    },
    /// The server replaced a prefix of its log with a snapshot (§7).
    SnapshotTaken {
        /// The last entry that the snapshot covers.
        last: EntryId,
    },
    /// The server stored a chunk of the leader's snapshot.
    ChunkStored {
        /// The last entry that the snapshot covers.
        last: EntryId,
        /// The number of values received so far.
        received: u64,
    },
    /// The server installed the leader's snapshot (§7).
    SnapshotInstalled {
        /// The last entry that the snapshot covers.
        last: EntryId,
        /// Whether the log contained the entry `last`, in which case the later entries were
        /// retained.
        kept_log: bool,
    },
    /// The leader started a leadership transfer (dissertation §3.10).
    TransferStarted {
        /// The intended new leader.
        target: ServerId,
    },
    /// The leader aborted a leadership transfer that timed out.
    TransferEnded {
        /// The intended new leader.
        target: ServerId,
    },
    /// The server accepted a read, or learned the read index of a pending one (§8).
    ReadAccepted {
        /// The read's ID.
        id: u64,
        /// The read index. The server must apply its log up to this index before it answers. `None`
        /// until the leader has committed an entry of its term.
        index: Option<Index>,
    },
    /// The leader confirmed its leadership with a quorum and answered a read.
    ReadReady {
        /// The read's ID.
        id: u64,
        /// The read index.
        index: Index,
    },
    /// The server rejected a read because it is not the leader.
    ReadRedirected {
        /// The read's ID.
        id: u64,
        /// The leader, if known.
        leader: Option<ServerId>,
    },
    /// The leader updated a follower's `nextIndex` or `matchIndex`.
    Progressed {
        /// The follower.
        follower: ServerId,
        /// The index of the next entry to send to the follower.
        next_index: Index,
        /// The highest index known to be replicated on the follower.
        match_index: Index,
    },
    /// A follower asked the leader for a read index in order to serve a read (dissertation §6.4).
    ReadIndexRequested {
        /// The read's ID.
        id: u64,
        /// The leader.
        leader: ServerId,
    },
    /// The leader answered a read under its lease, without contacting a quorum (dissertation
    /// §6.4.1).
    ReadByLease {
        /// The read's ID.
        id: u64,
        /// The read index.
        index: Index,
        /// The time at which the lease expires.
        until: Micros,
    },
    /// The server answered a read from its state machine. Either it is a follower that has applied
    /// its log up to the read index (dissertation §6.4), or read confirmation is disabled.
    ReadFromApplied {
        /// The read's ID.
        id: u64,
        /// The read index.
        index: Index,
    },
    /// The server abandoned a follower read because it no longer has a leader to ask.
    ReadAborted {
        /// The read's ID.
        id: u64,
    },
    /// The server rejected a request.
    Rejected {
        /// The sender of the request.
        from: ServerId,
        /// The kind of request.
        kind: MessageKind,
        /// The reason for the rejection.
        reason: Reason,
    },
    /// The server ignored a message.
    Ignored {
        /// The sender of the message.
        from: ServerId,
        /// The kind of message.
        kind: MessageKind,
        /// The reason for ignoring it.
        reason: Reason,
    },
    /// The server rejected a client's command because it is not the leader, or is transferring
    /// leadership.
    Redirected {
        /// The command.
        value: Value,
        /// The leader, if known.
        leader: Option<ServerId>,
    },
    /// The server produced a message for the caller to send.
    ///
    /// The caller must first persist the state that the message depends on. See [the caller's
    /// duties](crate#the-callers-duties).
    Sent {
        /// The receiver.
        to: ServerId,
        /// The message.
        message: Message,
        /// The reason, if the message is a rejection. The reason is only for display and is not
        /// sent to the receiver. It is boxed because it is rarely set and would otherwise enlarge
        /// every event.
        reason: Option<Box<Reason>>,
    },
}

/// Why a leader abandoned a membership change during catch-up.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum CatchUpEnd {
    /// An operator canceled the change.
    Canceled,
    /// A new server stopped replying or did not catch up.
    Stalled,
    /// The leader stepped down.
    SteppedDown,
}

/// A rule of the Raft paper.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Rule {
    /// A server starts as a follower with only its persistent state.
    Start,
    /// A server that sees a newer term adopts it and becomes a follower.
    NewerTerm,
    /// A request from an older term is rejected, and a reply from an older term is ignored.
    StaleTerm,
    /// A server that hears from no leader within its election timeout becomes a candidate, votes
    /// for itself and requests votes.
    ElectionTimeout,
    /// In each term, a server votes for the first candidate whose log is at least as up-to-date as
    /// its own.
    GrantVote,
    /// A server denies its vote if it has already voted, or if the candidate's log is less
    /// up-to-date.
    DenyVote,
    /// A candidate that receives votes from a majority becomes leader.
    CountVotes,
    /// A new leader sends heartbeats immediately to prevent further elections.
    BecomeLeader,
    /// A candidate that hears from the leader of its term becomes a follower.
    RecognizeLeader,
    /// A leader sends `AppendEntries` periodically to maintain its authority.
    Heartbeat,
    /// A leader appends a client's command to its log and replicates it.
    ClientRequest,
    /// A server that is not the leader redirects the client to the leader.
    RedirectClient,
    /// A follower accepts entries only if its log contains the entry that precedes them.
    ConsistencyCheck,
    /// A follower deletes a conflicting entry and all entries after it.
    TruncateConflict,
    /// A follower appends the leader's entries to its log.
    AppendEntries,
    /// After a successful `AppendEntries`, the leader advances `nextIndex` and `matchIndex`.
    CountReplica,
    /// After a rejected `AppendEntries`, the leader lowers `nextIndex` and retries.
    BackUp,
    /// The leader commits an entry of its own term once a majority has stored it.
    AdvanceCommitIndex,
    /// An entry from an earlier term is never committed by counting replicas.
    CurrentTermOnly,
    /// A follower adopts the leader's `commitIndex`, but only up to the last entry that is known to
    /// match the leader's log.
    FollowCommitIndex,
    /// Committed entries are applied to the state machine, in log order.
    Apply,
    /// A request that gets no reply in time is resent.
    Retry,
    /// An obsolete reply is ignored.
    LateReply,
    /// Before starting an election, a server checks that it could win.
    PreVote,
    /// A server grants a pre-vote if it has not recently heard from a leader and if the candidate's
    /// log is at least as up-to-date as its own.
    GrantPreVote,
    /// A server denies a pre-vote if it has recently heard from a leader, or if the candidate's log
    /// is less up-to-date than its own.
    DenyPreVote,
    /// A pre-candidate that receives pre-votes from a majority becomes a candidate.
    CountPreVotes,
    /// A leader steps down when a majority stops replying.
    CheckQuorum,
    /// A server that recently heard from a leader ignores candidates.
    StickToLeader,
    /// The leader starts a membership change, during which decisions need both the old and the new
    /// majority.
    ChangeMembers,
    /// The leader adds or removes one server with a single entry, because any old majority overlaps
    /// any new one.
    ChangeOneServer,
    /// New servers catch up on the log before they become voters.
    CatchUp,
    /// Once C-old,new is committed, the leader appends C-new.
    LeaveJoint,
    /// A leader that is not in C-new steps down once C-new is committed.
    LeaveCluster,
    /// A server reverts to the previous configuration when a configuration entry is truncated.
    RollBackMembers,
    /// A server replaces its applied entries with a snapshot.
    TakeSnapshot,
    /// A follower receives the leader's snapshot if it needs entries that the leader has compacted.
    InstallSnapshot,
    /// A leader transfers leadership to a follower that has its entire log.
    TransferLeadership,
    /// A server that receives `TimeoutNow` starts an election immediately.
    TimeoutNow,
    /// A retried command is applied only once.
    Deduplicate,
    /// A read is answered after the leader confirms that it was still leader when the read arrived.
    ReadIndex,
}

impl Rule {
    /// All rules.
    pub const ALL: [Self; 41] = [
        Self::Start,
        Self::NewerTerm,
        Self::StaleTerm,
        Self::ElectionTimeout,
        Self::GrantVote,
        Self::DenyVote,
        Self::CountVotes,
        Self::BecomeLeader,
        Self::RecognizeLeader,
        Self::Heartbeat,
        Self::ClientRequest,
        Self::RedirectClient,
        Self::ConsistencyCheck,
        Self::TruncateConflict,
        Self::AppendEntries,
        Self::CountReplica,
        Self::BackUp,
        Self::AdvanceCommitIndex,
        Self::CurrentTermOnly,
        Self::FollowCommitIndex,
        Self::Apply,
        Self::Retry,
        Self::LateReply,
        Self::PreVote,
        Self::GrantPreVote,
        Self::DenyPreVote,
        Self::CountPreVotes,
        Self::CheckQuorum,
        Self::StickToLeader,
        Self::ChangeMembers,
        Self::ChangeOneServer,
        Self::CatchUp,
        Self::LeaveJoint,
        Self::LeaveCluster,
        Self::RollBackMembers,
        Self::TakeSnapshot,
        Self::InstallSnapshot,
        Self::TransferLeadership,
        Self::TimeoutNow,
        Self::Deduplicate,
        Self::ReadIndex,
    ];

    /// Returns the rule's name in transcripts.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Start => "Start",
            Self::NewerTerm => "NewerTerm",
            Self::StaleTerm => "StaleTerm",
            Self::ElectionTimeout => "ElectionTimeout",
            Self::GrantVote => "GrantVote",
            Self::DenyVote => "RefuseVote",
            Self::CountVotes => "CountVotes",
            Self::BecomeLeader => "BecomeLeader",
            Self::RecognizeLeader => "RecognizeLeader",
            Self::Heartbeat => "Heartbeat",
            Self::ClientRequest => "ClientRequest",
            Self::RedirectClient => "RedirectClient",
            Self::ConsistencyCheck => "ConsistencyCheck",
            Self::TruncateConflict => "TruncateConflict",
            Self::AppendEntries => "AppendEntries",
            Self::CountReplica => "CountReplica",
            Self::BackUp => "BackUp",
            Self::AdvanceCommitIndex => "AdvanceCommitIndex",
            Self::CurrentTermOnly => "CurrentTermOnly",
            Self::FollowCommitIndex => "FollowCommitIndex",
            Self::Apply => "Apply",
            Self::Retry => "Retry",
            Self::LateReply => "LateReply",
            Self::PreVote => "PreVote",
            Self::GrantPreVote => "GrantPreVote",
            Self::DenyPreVote => "RefusePreVote",
            Self::CountPreVotes => "CountPreVotes",
            Self::CheckQuorum => "CheckQuorum",
            Self::StickToLeader => "StickToLeader",
            Self::ChangeMembers => "ChangeMembers",
            Self::ChangeOneServer => "ChangeOneServer",
            Self::CatchUp => "CatchUp",
            Self::LeaveJoint => "LeaveJoint",
            Self::LeaveCluster => "LeaveCluster",
            Self::RollBackMembers => "RollBackMembers",
            Self::TakeSnapshot => "TakeSnapshot",
            Self::InstallSnapshot => "InstallSnapshot",
            Self::TransferLeadership => "TransferLeadership",
            Self::TimeoutNow => "TimeoutNow",
            Self::Deduplicate => "Deduplicate",
            Self::ReadIndex => "ReadIndex",
        }
    }

    /// Returns the section of the extended Raft paper that states the rule. The prefix `diss.`
    /// means that the section is in Ongaro's dissertation.
    #[must_use]
    pub fn section(self) -> &'static str {
        match self {
            Self::Start | Self::ElectionTimeout => "§5.2",
            Self::NewerTerm | Self::StaleTerm | Self::LateReply => "§5.1",
            Self::GrantVote | Self::DenyVote => "§5.2, §5.4.1",
            Self::CountVotes | Self::BecomeLeader | Self::RecognizeLeader | Self::Heartbeat => {
                "§5.2"
            }
            Self::ClientRequest
            | Self::ConsistencyCheck
            | Self::TruncateConflict
            | Self::AppendEntries
            | Self::CountReplica
            | Self::BackUp
            | Self::FollowCommitIndex
            | Self::Apply => "§5.3",
            Self::AdvanceCommitIndex => "§5.3, §5.4.2",
            Self::CurrentTermOnly => "§5.4.2",
            Self::Retry => "§5.1, §5.5",
            Self::RedirectClient | Self::Deduplicate | Self::ReadIndex => "§8",
            Self::PreVote | Self::GrantPreVote | Self::DenyPreVote | Self::CountPreVotes => {
                "diss. §9.6"
            }
            Self::CheckQuorum => "diss. §6.2",
            Self::StickToLeader
            | Self::ChangeMembers
            | Self::CatchUp
            | Self::LeaveJoint
            | Self::LeaveCluster
            | Self::RollBackMembers => "§6",
            Self::ChangeOneServer => "diss. §4.1",
            Self::TakeSnapshot | Self::InstallSnapshot => "§7",
            Self::TransferLeadership | Self::TimeoutNow => "diss. §3.10",
        }
    }
}

/// The reason a server rejected or ignored a message.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Reason {
    /// The message is from an earlier term (§5.1). A `PreVote` or a granted `PreVoteReply` carries
    /// a proposed term, and becomes stale as soon as that term begins. For these two messages,
    /// `theirs` can therefore equal `ours`.
    StaleTerm {
        /// The term in the message.
        theirs: Term,
        /// The server's own term.
        ours: Term,
    },
    /// The server has already voted for another candidate in this term (§5.2).
    AlreadyVoted(ServerId),
    /// The candidate's log is less up-to-date than the voter's (§5.4.1).
    LogBehind {
        /// The last entry of the candidate's log.
        theirs: EntryId,
        /// The last entry of the voter's log.
        ours: EntryId,
    },
    /// The follower's log ends before `prevLogIndex` (§5.3).
    PrevEntryMissing {
        /// The request's `prevLogIndex` and `prevLogTerm`.
        prev: EntryId,
        /// The last entry of the follower's log.
        ours: EntryId,
    },
    /// The follower's entry at `prevLogIndex` has a different term (§5.3).
    PrevEntryConflicts {
        /// The request's `prevLogIndex` and `prevLogTerm`.
        prev: EntryId,
        /// The follower's entry at that index.
        ours: EntryId,
    },
    /// The receiver is no longer a candidate, because the election has been decided.
    NotCandidate,
    /// The receiver is no longer the leader.
    NotLeader,
    /// The rejection is obsolete: the follower's log is now known to match up to this index.
    AlreadyMatched(Index),
    /// The rejection is obsolete: the leader has already backed up past this index.
    AlreadyBackedUp(Index),
    /// The leader received a message that it should never get: either a request from a second
    /// leader in the same term, or a reply from itself. With all rules enabled, this can only
    /// happen if the message is forged.
    ReceiverIsLeader,
    /// The receiver believes that the given server is still the leader (§6). Either the receiver is
    /// that leader, or it has heard from that leader within the minimum election timeout.
    LeaderAlive(ServerId),
    /// The receiver is not a voter and must not start an election.
    NotAVoter,
    /// An earlier chunk of the snapshot is missing (§7).
    ChunkMissing {
        /// The number of values that the follower has received.
        received: u64,
    },
    /// The reply is for a read that was already answered or abandoned. The value is the read's ID
    /// or the number of the `ReadIndex` round.
    NoSuchRead(u64),
    /// The reply is about a snapshot or chunk that the leader is no longer sending.
    OtherSnapshot(EntryId),
    /// The receiver recently acknowledged a leader whose lease may still be valid (dissertation
    /// §6.4.1). The receiver no longer knows which server that was.
    LeaseMayHold,
    /// The reply carries the current term, but it rejects a request that was sent in an earlier
    /// term (§5.1).
    StaleRequest,
}
