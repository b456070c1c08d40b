//! The conditions that a server checks when it handles an input, and the names that the step
//! inspector shows for them.

use raft::{MessageKind, Reason};
use text::{Key, key};

/// A condition that is checked during a step. The conditions come from Figure 2 of the paper, from
/// Ongaro's dissertation, and from the simulated network and disks.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Condition {
    /// The network delivers the message.
    Delivered,
    /// The server chooses its reply by Raft's rules. The user has not overridden it.
    FollowsRaft,
    /// The message's term is at least `currentTerm`.
    TermIsCurrent,
    /// The pre-vote request is for a term greater than `currentTerm`.
    TermIsFuture,
    /// `votedFor` is null or already names this candidate.
    NotVoted,
    /// The candidate's log is at least as up-to-date as the voter's.
    UpToDate,
    /// The server has not heard from a leader recently.
    NoActiveLeader,
    /// The server is still collecting votes.
    IsCandidate,
    /// The reply grants the vote.
    Granted,
    /// The candidate has votes from a majority.
    Elected,
    /// The server that received a leader's request is not a leader itself.
    NotLeader,
    /// The log has an entry at `prevLogIndex` whose term is `prevLogTerm`.
    LogMatches,
    /// No existing entry conflicts with a new one.
    NoConflict,
    /// The request has entries that are not in the log yet.
    NewEntries,
    /// The request's `leaderCommit` lets the follower advance its `commitIndex`.
    LeaderCommit,
    /// The server is the leader.
    IsLeader,
    /// The reply answers a request that is still outstanding.
    Relevant,
    /// The follower accepted the request.
    Success,
    /// A majority stores an uncommitted entry.
    Replicated,
    /// The entry to commit is from the current term.
    OwnTerm,
    /// The snapshot chunk starts where the previous one ended.
    ChunkInOrder,
    /// The follower has the whole snapshot.
    SnapshotComplete,
    /// The server is a voting member, so it is allowed to start an election.
    IsVoter,
    /// The election timer has expired.
    TimerExpired,
    /// Every peer has answered the last request that this server sent to it.
    AllReplied,
    /// A majority or a lease confirms that the server is still the leader.
    Confirmed,
    /// No leadership transfer is in progress.
    NoTransfer,
    /// The target of a leadership transfer took over in time.
    Transferred,
    /// The server is available to handle the client's request.
    Available,
    /// The command has not been applied before.
    NewCommand,
    /// The follower knows who the leader is, so it can ask for the read index.
    KnowsLeader,
    /// The leader has committed an entry from its own term.
    CommittedInTerm,
    /// The follower has applied its log up to the read index.
    ReadIndexApplied,
    /// A disk write has completed.
    Durable,
}

impl Condition {
    /// Returns the key of the text that states the condition if it `holds`, or else its opposite.
    pub(super) fn key(self, holds: bool) -> Key {
        let [met, unmet] = match self {
            Self::Delivered => [key!("step-check-delivered"), key!("step-check-lost")],
            Self::FollowsRaft => [key!("step-check-follows-raft"), key!("step-check-deviates")],
            Self::TermIsCurrent => [key!("step-check-term"), key!("step-check-stale-term")],
            Self::TermIsFuture => [key!("step-check-future-term"), key!("step-check-begun-term")],
            Self::NotVoted => [key!("step-check-not-voted"), key!("step-check-voted")],
            Self::UpToDate => [key!("step-check-up-to-date"), key!("step-check-behind")],
            Self::NoActiveLeader => {
                [key!("step-check-no-leader"), key!("step-check-active-leader")]
            }
            Self::IsCandidate => [key!("step-check-candidate"), key!("step-check-election-over")],
            Self::Granted => [key!("step-check-granted"), key!("step-check-denied")],
            Self::Elected => [key!("step-check-elected"), key!("step-check-too-few-votes")],
            Self::NotLeader => [key!("step-check-not-leader"), key!("step-check-leads-itself")],
            Self::LogMatches => [key!("step-check-log-matches"), key!("step-check-log-differs")],
            Self::NoConflict => [key!("step-check-no-conflict"), key!("step-check-conflict")],
            Self::NewEntries => [key!("step-check-new-entries"), key!("step-check-no-new-entries")],
            Self::LeaderCommit => {
                [key!("step-check-leader-commit"), key!("step-check-nothing-to-apply")]
            }
            Self::IsLeader => [key!("step-check-leader"), key!("step-check-does-not-lead")],
            Self::Relevant => [key!("step-check-relevant"), key!("step-check-outdated")],
            Self::Success => [key!("step-check-success"), key!("step-check-rejected")],
            Self::Replicated => {
                [key!("step-check-replicated"), key!("step-check-too-few-replicas")]
            }
            Self::OwnTerm => [key!("step-check-current-term"), key!("step-check-earlier-term")],
            Self::ChunkInOrder => [key!("step-check-chunk"), key!("step-check-chunk-missing")],
            Self::SnapshotComplete => {
                [key!("step-check-snapshot"), key!("step-check-partial-snapshot")]
            }
            Self::IsVoter => [key!("step-check-voter"), key!("step-check-non-voter")],
            Self::TimerExpired => [key!("step-check-timer"); 2],
            Self::AllReplied => [key!("step-check-replied"), key!("step-check-replies-missing")],
            Self::Confirmed => [key!("step-check-confirmed"), key!("step-check-unconfirmed")],
            Self::NoTransfer => [key!("step-check-no-transfer"), key!("step-check-transferring")],
            Self::Transferred => {
                [key!("step-check-transferred"), key!("step-check-not-transferred")]
            }
            Self::Available => [key!("step-check-available"), key!("step-check-unavailable")],
            Self::NewCommand => [key!("step-check-new-command"), key!("step-check-duplicate")],
            Self::KnowsLeader => {
                [key!("step-check-knows-leader"), key!("step-check-knows-no-leader")]
            }
            Self::CommittedInTerm => {
                [key!("step-check-term-committed"), key!("step-check-term-uncommitted")]
            }
            Self::ReadIndexApplied => [key!("step-check-applied"), key!("step-check-not-applied")],
            Self::Durable => [key!("step-check-durable"), key!("step-check-not-durable")],
        };
        if holds { met } else { unmet }
    }

    /// Returns the condition that failed when a server rejected or ignored a message of this `kind`
    /// for this `reason`.
    pub(super) fn from_reason(reason: Reason, kind: MessageKind) -> Self {
        match reason {
            Reason::StaleTerm { theirs, ours }
                if kind == MessageKind::PreVote || theirs == ours =>
            {
                Self::TermIsFuture
            }
            Reason::StaleTerm { .. } => Self::TermIsCurrent,
            Reason::AlreadyVoted(_) => Self::NotVoted,
            Reason::LogBehind { .. } => Self::UpToDate,
            Reason::PrevEntryMissing { .. } | Reason::PrevEntryConflicts { .. } => Self::LogMatches,
            Reason::NotCandidate => Self::IsCandidate,
            Reason::NotLeader => Self::IsLeader,
            Reason::ReceiverIsLeader if !kind.is_reply() => Self::NotLeader,
            Reason::LeaderAlive(_) | Reason::LeaseMayHold => Self::NoActiveLeader,
            Reason::NotAVoter => Self::IsVoter,
            Reason::ChunkMissing { .. } => Self::ChunkInOrder,
            Reason::ReceiverIsLeader
            | Reason::AlreadyMatched(_)
            | Reason::AlreadyBackedUp(_)
            | Reason::NoSuchRead(_)
            | Reason::OtherSnapshot(_)
            | Reason::StaleRequest => Self::Relevant,
        }
    }
}
