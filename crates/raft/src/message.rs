//! The remote procedure calls and their replies: the two of the basic algorithm (Figure 2),
//! InstallSnapshot (§7), and what the dissertation adds.
//!
//! Sender and receiver stand on the envelope, so that Figure 2's `candidateId` and
//! `leaderId` are not repeated inside.

use std::sync::Arc;

use super::back_up::BackUpHint;
use super::configuration::Configuration;
use super::entry::Entries;
use super::state_machine::StateMachine;
use super::types::{EntryId, Index, Term};

/// A message from one server to another.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Message {
    /// A candidate gathers votes (§5.2).
    RequestVote(RequestVote),
    /// The answer to a `RequestVote`.
    RequestVoteReply(RequestVoteReply),
    /// A leader replicates entries; without any it is a heartbeat (§5.2, §5.3).
    AppendEntries(AppendEntries),
    /// The answer to an `AppendEntries`.
    AppendEntriesReply(AppendEntriesReply),
    /// A server asks whether it would get the vote in `term`, without raising its own term
    /// (dissertation §9.6).
    PreVote(PreVote),
    /// The answer to a `PreVote`.
    PreVoteReply(PreVoteReply),
    /// A leader sends a part of its snapshot to a follower that is too far behind (§7).
    InstallSnapshot(InstallSnapshot),
    /// The answer to an `InstallSnapshot`.
    InstallSnapshotReply(InstallSnapshotReply),
    /// A leader asks the receiver to stand for election at once (dissertation §3.10).
    TimeoutNow(TimeoutNow),
    /// A leader makes sure that it still leads before it answers a read (§8).
    ReadIndex(ReadIndex),
    /// The answer to a `ReadIndex`.
    ReadIndexReply(ReadIndexReply),
}

/// A candidate gathers votes (§5.2).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct RequestVote {
    /// The candidate's term.
    pub term: Term,
    /// The last entry of the candidate's log (§5.4.1).
    pub last: EntryId,
    /// Whether a leader told the candidate to stand, or somebody made its timer run out by hand:
    /// then it is heard even by who hears a leader (§6; dissertation §4.2.3).
    pub forced: bool,
}

/// The answer to a `RequestVote`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct RequestVoteReply {
    /// The voter's term, for the candidate to update itself.
    pub term: Term,
    /// Whether the candidate has the vote.
    pub granted: bool,
}

/// A leader replicates entries; without any it is a heartbeat (§5.2, §5.3).
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct AppendEntries {
    /// The leader's term.
    pub term: Term,
    /// The place just before the entries, for the consistency check.
    pub prev: EntryId,
    /// The entries to store, empty for a heartbeat.
    pub entries: Entries,
    /// The leader's commit index.
    pub commit: Index,
}

/// The answer to an `AppendEntries`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct AppendEntriesReply {
    /// The follower's term, for the leader to update itself.
    pub term: Term,
    /// Whether the follower's log held the place just before the entries.
    pub accepted: bool,
    /// Up to where the follower's log is known to equal the leader's; in a refusal the place
    /// before the entries, where it does not, or 0 if the request was from an earlier term.
    ///
    /// Figure 2 lets the leader infer it from its request; on a network that reorders and
    /// doubles messages the reply has to say it.
    pub match_index: Index,
    /// In a refusal, if logs are backed up by terms: what the follower has at that place (§5.3).
    pub hint: Option<BackUpHint>,
}

/// A server asks whether it would get the vote in `term`, without raising its own term
/// (dissertation §9.6).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct PreVote {
    /// The term in which it would stand.
    pub term: Term,
    /// The last entry of its log.
    pub last: EntryId,
}

/// The answer to a `PreVote`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct PreVoteReply {
    /// In a yes the term asked about; in a no the voter's own.
    pub term: Term,
    /// Whether it would get the vote.
    pub granted: bool,
}

/// A leader sends a part of its snapshot to a follower that is too far behind (§7).
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct InstallSnapshot {
    /// The leader's term.
    pub term: Term,
    /// The last entry that the snapshot stands for.
    pub last: EntryId,
    /// The members as of that entry.
    pub configuration: Configuration,
    /// How many values came before those in this chunk.
    pub offset: u64,
    /// The values of this chunk; with the last one, the sessions as well.
    pub chunk: Arc<StateMachine>,
    /// Whether this is the last chunk.
    pub done: bool,
}

/// The answer to an `InstallSnapshot`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct InstallSnapshotReply {
    /// The follower's term, for the leader to update itself.
    pub term: Term,
    /// The snapshot that this reply is about; `0@0` if the request was from an earlier term.
    pub last: EntryId,
    /// How many of its values the follower has.
    pub received: u64,
    /// Whether it has all that the snapshot holds.
    ///
    /// Figure 13 lets the leader infer this; on a network that reorders and doubles messages the
    /// reply has to say it.
    pub done: bool,
}

/// A leader asks the receiver to stand for election at once (dissertation §3.10).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct TimeoutNow {
    /// The leader's term.
    pub term: Term,
}

/// A leader makes sure that it still leads before it answers a read (§8); or a follower that is to
/// answer one itself asks its leader how much is committed (dissertation §6.4).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ReadIndex {
    /// The sender's term.
    pub term: Term,
    /// The number of the round; of the read, where a follower asks.
    pub round: u64,
    /// Whether a follower asks.
    pub follower: bool,
}

/// The answer to a `ReadIndex`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ReadIndexReply {
    /// The follower's term.
    pub term: Term,
    /// The round that this reply answers; 0 if the request was from an earlier term.
    pub round: u64,
    /// How much is committed, where a follower asked and the sender led.
    pub commit: Option<Index>,
}

/// A call or a reply is a message as it stands.
macro_rules! into_message {
    ($($kind:ident)*) => {$(
        impl From<$kind> for Message {
            fn from(it: $kind) -> Self {
                Self::$kind(it)
            }
        }
    )*};
}

into_message! {
    RequestVote RequestVoteReply AppendEntries AppendEntriesReply PreVote PreVoteReply
    InstallSnapshot InstallSnapshotReply TimeoutNow ReadIndex ReadIndexReply
}

/// The kind of a [`Message`], by the name of its RPC.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum MessageKind {
    /// A candidate asks for a vote.
    RequestVote,
    /// The answer to it.
    RequestVoteReply,
    /// A leader sends entries or a heartbeat.
    AppendEntries,
    /// The answer to it.
    AppendEntriesReply,
    /// A server asks whether it would get a vote.
    PreVote,
    /// The answer to it.
    PreVoteReply,
    /// A leader sends a part of its snapshot.
    InstallSnapshot,
    /// The answer to it.
    InstallSnapshotReply,
    /// A leader hands its leadership over.
    TimeoutNow,
    /// A leader makes sure that it leads.
    ReadIndex,
    /// The answer to it.
    ReadIndexReply,
}

impl MessageKind {
    /// All kinds.
    pub const ALL: [Self; 11] = [
        Self::RequestVote,
        Self::RequestVoteReply,
        Self::AppendEntries,
        Self::AppendEntriesReply,
        Self::PreVote,
        Self::PreVoteReply,
        Self::InstallSnapshot,
        Self::InstallSnapshotReply,
        Self::TimeoutNow,
        Self::ReadIndex,
        Self::ReadIndexReply,
    ];

    /// The name as the paper writes it.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::RequestVote => "RequestVote",
            Self::RequestVoteReply => "RequestVoteReply",
            Self::AppendEntries => "AppendEntries",
            Self::AppendEntriesReply => "AppendEntriesReply",
            Self::PreVote => "PreVote",
            Self::PreVoteReply => "PreVoteReply",
            Self::InstallSnapshot => "InstallSnapshot",
            Self::InstallSnapshotReply => "InstallSnapshotReply",
            Self::TimeoutNow => "TimeoutNow",
            Self::ReadIndex => "ReadIndex",
            Self::ReadIndexReply => "ReadIndexReply",
        }
    }

    /// Whether this is an answer.
    #[must_use]
    pub fn is_reply(self) -> bool {
        matches!(
            self,
            Self::RequestVoteReply
                | Self::AppendEntriesReply
                | Self::PreVoteReply
                | Self::InstallSnapshotReply
                | Self::ReadIndexReply
        )
    }
}

impl Message {
    /// The sender's term; in a `PreVote` and a yes to it the term in which it would stand.
    #[must_use]
    pub fn term(&self) -> Term {
        match *self {
            Self::RequestVote(RequestVote { term, .. })
            | Self::RequestVoteReply(RequestVoteReply { term, .. })
            | Self::AppendEntries(AppendEntries { term, .. })
            | Self::AppendEntriesReply(AppendEntriesReply { term, .. })
            | Self::PreVote(PreVote { term, .. })
            | Self::PreVoteReply(PreVoteReply { term, .. })
            | Self::InstallSnapshot(InstallSnapshot { term, .. })
            | Self::InstallSnapshotReply(InstallSnapshotReply { term, .. })
            | Self::TimeoutNow(TimeoutNow { term })
            | Self::ReadIndex(ReadIndex { term, .. })
            | Self::ReadIndexReply(ReadIndexReply { term, .. }) => term,
        }
    }

    /// Whether its term is one that somebody is in, and not only asks about.
    #[must_use]
    pub fn has_real_term(&self) -> bool {
        !matches!(self, Self::PreVote(_) | Self::PreVoteReply(PreVoteReply { granted: true, .. }))
    }

    /// Which RPC, and whether it is the request or the reply.
    #[must_use]
    pub fn kind(&self) -> MessageKind {
        match self {
            Self::RequestVote(_) => MessageKind::RequestVote,
            Self::RequestVoteReply(_) => MessageKind::RequestVoteReply,
            Self::AppendEntries(_) => MessageKind::AppendEntries,
            Self::AppendEntriesReply(_) => MessageKind::AppendEntriesReply,
            Self::PreVote(_) => MessageKind::PreVote,
            Self::PreVoteReply(_) => MessageKind::PreVoteReply,
            Self::InstallSnapshot(_) => MessageKind::InstallSnapshot,
            Self::InstallSnapshotReply(_) => MessageKind::InstallSnapshotReply,
            Self::TimeoutNow(_) => MessageKind::TimeoutNow,
            Self::ReadIndex(_) => MessageKind::ReadIndex,
            Self::ReadIndexReply(_) => MessageKind::ReadIndexReply,
        }
    }
}
