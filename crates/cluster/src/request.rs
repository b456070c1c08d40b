//! The record of a client request: what its client knows, and what became of it.

use std::fmt;

use raft::{EntryId, Index, Micros, ServerId, StateMachine, Value};

/// The ID of a client request. Writes and reads are numbered together, from 1.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct RequestId(pub u64);

impl fmt::Display for RequestId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// A client's request, with all of its attempts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Request {
    /// The request's ID.
    pub id: RequestId,
    /// The virtual time at which the client first sent the request.
    pub at: Micros,
    /// The time from the first attempt to the answer, if the request has succeeded and no message
    /// was delivered early in between.
    pub duration_us: Option<Micros>,
    /// The server that holds the request, has answered it or has failed to answer it. While the
    /// request awaits a retry, this is the last server that had it.
    pub server: ServerId,
    /// The command, or `None` for a read.
    pub value: Option<Value>,
    /// The request's state from the client's point of view.
    pub state: RequestState,
}

impl Request {
    /// Returns whether the client is still waiting.
    #[must_use]
    pub fn is_pending(&self) -> bool {
        matches!(self.state, RequestState::Pending(_) | RequestState::AwaitsRetry)
    }
}

/// The state of a client's request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RequestState {
    /// The client is waiting for a reply from the server, which has appended a write at this index.
    Pending(Option<Index>),
    /// No server holds the request, and the client will send it again.
    AwaitsRetry,
    /// The server acknowledged that the command is committed.
    Committed,
    /// The read returned this state.
    Returned(StateMachine),
    /// The read returned this state, which violates linearizability.
    Stale(StateMachine),
    /// The last attempt was rejected, and the request can have no effect.
    Rejected,
    /// The client will get no reply, and cannot know whether a command takes effect. Leaders have
    /// appended these entries for it.
    Unanswered(Vec<EntryId>),
}

/// What has become of a write whose client got no reply.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WriteFate {
    /// It is committed at this index.
    Committed(Index),
    /// No leader appended it, so it has no effect.
    NeverAppended,
    /// It was appended, but can never be committed.
    Lost,
    /// It conflicts with a committed entry. The run has left Raft's fault model, so that does not
    /// prove that it is lost.
    Superseded,
    /// It is not committed so far.
    Undecided,
}
