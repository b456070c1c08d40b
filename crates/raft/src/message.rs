//! The RPC requests and replies: the two RPCs of Figure 2, `InstallSnapshot` (§7), and the
//! dissertation's extensions.
//!
//! The transport identifies the sender, so Figure 2's `candidateId` and `leaderId` are omitted.

use std::sync::Arc;

use crate::log::{BackUpHint, Entries};
use crate::quorum::Configuration;
use crate::state_machine::StateMachine;
use crate::types::{EntryId, Index, Term};

/// A message from one server to another.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Message {
    /// A candidate's request for a vote (§5.2).
    RequestVote(RequestVote),
    /// The reply to a `RequestVote`.
    RequestVoteReply(RequestVoteReply),
    /// A leader's request to append entries. Without entries it is a heartbeat (§5.2, §5.3).
    AppendEntries(AppendEntries),
    /// The reply to an `AppendEntries`.
    AppendEntriesReply(AppendEntriesReply),
    /// A request for a pre-vote (dissertation §9.6).
    PreVote(PreVote),
    /// The reply to a `PreVote`.
    PreVoteReply(PreVoteReply),
    /// A chunk of the leader's snapshot (§7).
    InstallSnapshot(InstallSnapshot),
    /// The reply to an `InstallSnapshot`.
    InstallSnapshotReply(InstallSnapshotReply),
    /// A leader's request that the receiver start an election immediately (dissertation §3.10).
    TimeoutNow(TimeoutNow),
    /// A request to confirm leadership for a read, or to obtain a read index (§8).
    ReadIndex(ReadIndex),
    /// The reply to a `ReadIndex`.
    ReadIndexReply(ReadIndexReply),
}

/// A candidate's request for a vote (§5.2).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct RequestVote {
    /// The candidate's term.
    pub term: Term,
    /// The candidate's `lastLogIndex` and `lastLogTerm` (§5.4.1).
    pub last: EntryId,
    /// Whether the election overrides leader stickiness (§6; dissertation §4.2.3). This is set in a
    /// leadership transfer. It is also set when an operator triggers the election, unless voters
    /// have to honor leases.
    pub forced: bool,
}

/// The reply to a `RequestVote`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct RequestVoteReply {
    /// The voter's term, for the candidate to update itself.
    pub term: Term,
    /// Whether the vote was granted.
    pub granted: bool,
}

/// A leader's request to append entries. Without entries it is a heartbeat (§5.2, §5.3).
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct AppendEntries {
    /// The leader's term.
    pub term: Term,
    /// `prevLogIndex` and `prevLogTerm`, for the consistency check.
    pub prev: EntryId,
    /// The entries to store, empty for a heartbeat.
    pub entries: Entries,
    /// The leader's commit index.
    pub commit: Index,
}

/// The reply to an `AppendEntries`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct AppendEntriesReply {
    /// The follower's term, for the leader to update itself.
    pub term: Term,
    /// Whether the consistency check passed (`success` in Figure 2).
    pub accepted: bool,
    /// On success, the highest index known to match the leader's log. On rejection, the request's
    /// `prevLogIndex`, or 0 if the request was from an earlier term.
    ///
    /// Figure 2 has no such field, because the leader is assumed to know which request a reply
    /// answers. Here messages can be reordered and duplicated, so the reply has to carry the index.
    pub match_index: Index,
    /// On rejection, a hint about the follower's log, if backing up by terms is enabled (§5.3).
    pub hint: Option<BackUpHint>,
}

/// A request that asks whether the sender would get a vote in `term`. Neither side changes its term
/// (dissertation §9.6).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct PreVote {
    /// The term in which the sender would be a candidate.
    pub term: Term,
    /// The last entry of the sender's log.
    pub last: EntryId,
}

/// The reply to a `PreVote`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct PreVoteReply {
    /// The requested term if the pre-vote was granted, and the voter's current term otherwise.
    pub term: Term,
    /// Whether the pre-vote was granted.
    pub granted: bool,
}

/// A chunk of the leader's snapshot, for a follower that needs entries that the leader has
/// compacted (§7).
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct InstallSnapshot {
    /// The leader's term.
    pub term: Term,
    /// The last entry that the snapshot covers.
    pub last: EntryId,
    /// The configuration as of that entry.
    pub configuration: Configuration,
    /// The position of this chunk in the snapshot, counted in state machine values instead of
    /// bytes.
    pub offset: u64,
    /// The values in this chunk. The last chunk also carries the client sessions.
    pub chunk: Arc<StateMachine>,
    /// Whether this is the last chunk.
    pub done: bool,
}

/// The reply to an `InstallSnapshot`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct InstallSnapshotReply {
    /// The follower's term, for the leader to update itself.
    pub term: Term,
    /// The last entry of the snapshot that this reply refers to, or `0@0` if the request was from
    /// an earlier term.
    pub last: EntryId,
    /// The number of values that the follower has received.
    pub received: u64,
    /// Whether the follower has everything that the snapshot covers.
    ///
    /// Figure 13 has no such field, because the leader is assumed to know which request a reply
    /// answers. Here messages can be reordered and duplicated, so the reply has to carry this flag.
    pub done: bool,
}

/// A leader's request that the receiver start an election immediately (dissertation §3.10).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct TimeoutNow {
    /// The leader's term.
    pub term: Term,
}

/// A leader's request to confirm its leadership before it answers a read (§8), or a follower's
/// request for a read index (dissertation §6.4).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ReadIndex {
    /// The sender's term.
    pub term: Term,
    /// The number of the leader's confirmation round. If a follower sent the request, this is the
    /// read's ID instead.
    pub round: u64,
    /// Whether a follower sent the request.
    pub follower: bool,
}

/// The reply to a `ReadIndex`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ReadIndexReply {
    /// The sender's term.
    pub term: Term,
    /// The round that this reply answers; 0 if the request was from an earlier term.
    pub round: u64,
    /// The read index. It is set only when a leader replies to a follower.
    pub commit: Option<Index>,
}

/// Implements `From` for each request and reply type.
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

/// The kind of a [`Message`], without its fields.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum MessageKind {
    /// A [`RequestVote`].
    RequestVote,
    /// A [`RequestVoteReply`].
    RequestVoteReply,
    /// An [`AppendEntries`].
    AppendEntries,
    /// An [`AppendEntriesReply`].
    AppendEntriesReply,
    /// A [`PreVote`].
    PreVote,
    /// A [`PreVoteReply`].
    PreVoteReply,
    /// An [`InstallSnapshot`].
    InstallSnapshot,
    /// An [`InstallSnapshotReply`].
    InstallSnapshotReply,
    /// A [`TimeoutNow`].
    TimeoutNow,
    /// A [`ReadIndex`].
    ReadIndex,
    /// A [`ReadIndexReply`].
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

    /// Returns the name of the message type, such as `AppendEntries`.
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

    /// Returns whether this is a reply.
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
    /// Returns the sender's term. For a `PreVote` or a granted `PreVoteReply`, returns the proposed
    /// term instead.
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

    /// Returns whether [`Message::term`] is the sender's actual term rather than a proposed one.
    #[must_use]
    pub fn has_real_term(&self) -> bool {
        !matches!(self, Self::PreVote(_) | Self::PreVoteReply(PreVoteReply { granted: true, .. }))
    }

    /// Returns the kind of this message.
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
