//! Simulated clients: their pending requests, retries and responses (§8).
//!
//! By default a client sends its request once, and every request is a distinct command. With
//! [`Settings::client_retry_us`](crate::Settings::client_retry_us), clients retry and use sessions,
//! so a command is applied only once even if it is appended to the log twice.

use raft::{
    ClientId, ClientSession, Effect, EntryId, Index, Input, Micros, Server, ServerId, ServerSet,
    Value,
};

use crate::check::{ClientAnswer, Safety, Violation};
use crate::event::{ClientEvent, EventKind, ReadEvent};

/// The maximum number of pending client requests. A request that stays with one server, because its
/// client does not retry, counts only against later requests to that server.
pub const MAX_CLIENTS: usize = 1_000;

/// The ID of a client request. IDs increase over time.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct RequestId(pub u64);

/// An operation that a client requests.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Operation {
    /// Appends a value to the state machine.
    Write(Option<ClientSession>, Value),
    /// Reads the state machine on the leader.
    Read,
    /// Like `Read`, but a follower serves the read instead of redirecting it.
    FollowerRead,
}

/// A request that has not been answered yet.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PendingRequest {
    pub(crate) id: RequestId,
    pub(crate) operation: Operation,
    /// The server that the client last sent the request to, not counting redirects. A retry goes to
    /// the next server after this one. If redirects updated this field, servers with stale
    /// information could trap the client in a loop.
    pub(crate) sent_to: ServerId,
    /// The servers that accepted the request, each with the entry it appended, if any.
    pub(crate) accepted_by: Vec<(ServerId, Option<EntryId>)>,
    /// The entries of the servers that have abandoned the request. They may still be committed.
    abandoned: Vec<EntryId>,
    /// The time at which the client tries another server.
    pub(crate) retry_at: Option<Micros>,
    /// The response with the highest log index that any client had received when this request
    /// started.
    pub(crate) prior_answer: Option<ClientAnswer>,
}

/// The state of all clients.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Clients {
    pub(crate) pending: Vec<PendingRequest>,
    pub(crate) requests: u64,
    /// Each client's latest serial number. The first element belongs to client `C1`.
    pub(crate) serials: Vec<u32>,
    /// The result of the last read.
    pub(crate) last_read: Option<String>,
    /// The response with the highest log index that any client has received.
    pub(crate) furthest_answer: Option<ClientAnswer>,
}

/// The context needed to check a response for linearizability.
#[derive(Clone, Copy)]
pub(crate) struct CheckContext<'a> {
    pub(crate) now: Micros,
    /// The safety checker, or `None` if checks are off.
    pub(crate) safety: Option<&'a Safety>,
}

impl Clients {
    /// Returns the number of pending requests.
    #[must_use]
    pub fn waiting(&self) -> usize {
        self.pending.len()
    }

    /// Returns the pending requests, oldest first. Each item is a pair: the server that is handling
    /// the request, and the value to write (`None` for a read).
    pub fn pending(&self) -> impl Iterator<Item = (ServerId, Option<Value>)> {
        let server =
            |request: &PendingRequest| request.holder().map_or(request.sent_to, |(id, _)| id);
        self.pending.iter().map(move |request| (server(request), request.value()))
    }

    /// Like [`Self::pending`], but the server is `None` if no server holds the request, so that it
    /// waits for the client's next retry.
    pub fn pending_with_holders(&self) -> impl Iterator<Item = (Option<ServerId>, Option<Value>)> {
        self.pending.iter().map(|request| (request.holder().map(|(id, _)| id), request.value()))
    }

    /// Returns the pending requests in the order of their IDs.
    #[must_use]
    pub fn requests(&self) -> &[PendingRequest] {
        &self.pending
    }

    /// Returns a request if it is pending.
    #[must_use]
    pub fn request(&self, id: RequestId) -> Option<&PendingRequest> {
        self.pending.get(self.pending.binary_search_by_key(&id, PendingRequest::id).ok()?)
    }

    /// Returns the request that the next step sends, given that step's first client event.
    #[must_use]
    pub fn sent_by(&self, event: &ClientEvent) -> Option<RequestId> {
        match event {
            ClientEvent::Requested(..) => Some(RequestId(self.requests + 1)),
            ClientEvent::Retried(..) => self.next_retry().map(|(_, id)| id),
            ClientEvent::Read(id, _, ReadEvent::Requested) => Some(RequestId(*id)),
            _ => None,
        }
    }

    /// Returns the result of the last read, as the concatenation of its values.
    #[must_use]
    pub fn last_read(&self) -> Option<&str> {
        self.last_read.as_deref()
    }

    /// Returns the number of pending requests that one of these servers has accepted or may receive
    /// later.
    pub(crate) fn competing_for(&self, servers: ServerSet) -> usize {
        let competes = |request: &&PendingRequest| {
            request.retry_at.is_some()
                || matches!(request.operation, Operation::Write(Some(_), _))
                || request.accepted_by.iter().any(|(server, _)| servers.contains(*server))
        };
        self.pending.iter().filter(competes).count()
    }

    /// Returns the time of the next retry and the request to retry.
    pub(crate) fn next_retry(&self) -> Option<(Micros, RequestId)> {
        self.pending.iter().filter_map(|request| Some((request.retry_at?, request.id))).min()
    }

    /// Assigns a new command to the first idle client, and returns that client's ID and next serial
    /// number. A client has at most one command outstanding, because its commands must be applied
    /// in order (§8).
    pub(crate) fn new_session(&mut self) -> ClientSession {
        let is_busy = |client: &usize| {
            self.pending.iter().any(|request| match request.operation {
                Operation::Write(Some(session), _) => usize::from(session.client.0) == *client,
                _ => false,
            })
        };
        let client = (1..).find(|client| !is_busy(client)).unwrap_or(1);
        self.serials.resize(self.serials.len().max(client), 0);
        self.serials[client - 1] += 1;
        ClientSession { client: ClientId(client as u16), serial: self.serials[client - 1] }
    }

    pub(crate) fn register(&mut self, operation: Operation, sent_to: ServerId) -> RequestId {
        self.requests += 1;
        let id = RequestId(self.requests);
        let prior_answer = self.furthest_answer;
        self.pending.push(PendingRequest {
            id,
            operation,
            sent_to,
            accepted_by: Vec::new(),
            abandoned: Vec::new(),
            retry_at: None,
            prior_answer,
        });
        id
    }

    pub(crate) fn request_mut(&mut self, id: RequestId) -> Option<&mut PendingRequest> {
        self.pending.iter_mut().find(|request| request.id == id)
    }

    pub(crate) fn remove(&mut self, id: RequestId) {
        self.pending.retain(|request| request.id != id);
    }

    /// Completes the requests that a server answered or abandoned during one step. Returns the
    /// resulting client events, along with a violation if a read was stale.
    pub(crate) fn observe(
        &mut self,
        server: &Server,
        events: &[raft::StepEvent],
        context: CheckContext<'_>,
    ) -> (Vec<EventKind>, Result<(), Violation>) {
        let (mut client_events, mut result) = (Vec::new(), Ok(()));
        for event in events {
            match event.effect {
                Effect::Applied { id, .. } | Effect::SkippedDuplicate { id, .. } => {
                    client_events.extend(self.answer_write(server.id(), id, context));
                }
                Effect::ReadReady { id, .. }
                | Effect::ReadByLease { id, .. }
                | Effect::ReadFromApplied { id, .. } => {
                    let reply = self.answer_read(server, id, context);
                    if let Some((answered, verdict)) = reply {
                        client_events.push(answered);
                        result = result.and(verdict);
                    }
                }
                Effect::SteppedDown { .. } => client_events.extend(self.abandon_all(server.id())),
                Effect::ReadAborted { id } => {
                    client_events
                        .extend(self.abandon(server.id(), |request| request.id == RequestId(id)));
                }
                _ => {}
            }
        }
        (client_events, result)
    }

    fn answer_write(
        &mut self,
        server: ServerId,
        entry: EntryId,
        context: CheckContext<'_>,
    ) -> Option<EventKind> {
        let is_match =
            |request: &&PendingRequest| request.accepted_by.contains(&(server, Some(entry)));
        let &PendingRequest { id, operation: Operation::Write(session, value), .. } =
            self.pending.iter().find(is_match)?
        else {
            return None;
        };
        self.remove(id);
        self.record_write(server, session, Some(entry.index), context);
        Some(EventKind::Client(ClientEvent::Answered(server, value)))
    }

    /// Records that a write was acknowledged. If the command is in the log more than once, the
    /// response is recorded with the index at which the command was first applied.
    pub(crate) fn record_write(
        &mut self,
        server: ServerId,
        session: Option<ClientSession>,
        entry: Option<Index>,
        CheckContext { now, safety }: CheckContext<'_>,
    ) {
        let first = session.and_then(|session| safety?.applied_index(session));
        if let Some(index) = first.or(entry) {
            self.record_answer(ClientAnswer { server, at: now, is_read: false, index });
        }
    }

    fn record_answer(&mut self, answer: ClientAnswer) {
        if self.furthest_answer.is_none_or(|furthest| furthest.index < answer.index) {
            self.furthest_answer = Some(answer);
        }
    }

    /// Completes a read. Returns its client event and the result of the linearizability check.
    fn answer_read(
        &mut self,
        server: &Server,
        read: u64,
        CheckContext { now, safety }: CheckContext<'_>,
    ) -> Option<(EventKind, Result<(), Violation>)> {
        let prior_answer = self.request_mut(RequestId(read))?.prior_answer;
        self.remove(RequestId(read));
        let contents = server.volatile().state_machine.text();
        self.last_read = Some(contents.clone());
        let (server, index) = (server.id(), server.volatile().last_applied);
        let answer = ClientAnswer { server, at: now, is_read: true, index };
        self.record_answer(answer);
        let verdict = safety.map_or(Ok(()), |safety| safety.check_read(answer, prior_answer));
        let outcome = if verdict.is_ok() { ReadEvent::Answered } else { ReadEvent::Stale };
        Some((EventKind::Client(ClientEvent::Read(read, server, outcome(contents))), verdict))
    }

    /// Abandons all requests pending on a server that crashed or stepped down. If clients retry,
    /// the requests stay pending and are resent when they time out.
    pub(crate) fn abandon_all(&mut self, server: ServerId) -> Vec<EventKind> {
        self.abandon(server, |_| true)
    }

    /// Abandons the matching requests that are pending on `server`.
    fn abandon(
        &mut self,
        server: ServerId,
        matches: impl Fn(&PendingRequest) -> bool,
    ) -> Vec<EventKind> {
        let mut client_events = Vec::new();
        for request in self.pending.iter_mut().filter(|request| matches(request)) {
            let before = request.accepted_by.len();
            let dropped = request.accepted_by.extract_if(.., |(acceptor, _)| *acceptor == server);
            request.abandoned.extend(dropped.filter_map(|(_, entry)| entry));
            if request.accepted_by.len() < before && request.retry_at.is_none() {
                client_events.push(request.unanswered_event(server));
            }
        }
        self.pending
            .retain(|request| !request.accepted_by.is_empty() || request.retry_at.is_some());
        client_events
    }
}

impl PendingRequest {
    /// Returns the request's ID.
    #[must_use]
    pub fn id(&self) -> RequestId {
        self.id
    }

    /// Returns the value to write, or `None` for a read.
    #[must_use]
    pub fn value(&self) -> Option<Value> {
        match self.operation {
            Operation::Write(_, value) => Some(value),
            Operation::Read | Operation::FollowerRead => None,
        }
    }

    /// Returns the latest server that accepted the request and may still answer it, with its entry.
    #[must_use]
    pub fn holder(&self) -> Option<(ServerId, Option<EntryId>)> {
        self.accepted_by.last().copied()
    }

    /// Returns every entry that a leader has appended for the request.
    pub fn entries(&self) -> impl Iterator<Item = EntryId> {
        let held = self.accepted_by.iter().filter_map(|(_, entry)| *entry);
        held.chain(self.abandoned.iter().copied())
    }

    pub(crate) fn unanswered_event(&self, server: ServerId) -> EventKind {
        match self.operation {
            Operation::Write(_, value) => EventKind::Client(ClientEvent::Unanswered(server, value)),
            Operation::Read | Operation::FollowerRead => {
                EventKind::Client(ClientEvent::Read(self.id.0, server, ReadEvent::Unanswered))
            }
        }
    }

    pub(crate) fn redirect_event(&self, server: ServerId, leader: ServerId) -> EventKind {
        match self.operation {
            Operation::Write(_, value) => {
                EventKind::Client(ClientEvent::Redirected(server, leader, value))
            }
            Operation::Read | Operation::FollowerRead => EventKind::Client(ClientEvent::Read(
                self.id.0,
                server,
                ReadEvent::Redirected(leader),
            )),
        }
    }

    pub(crate) fn no_leader_event(&self, server: ServerId) -> EventKind {
        match self.operation {
            Operation::Write(_, value) => {
                EventKind::Client(ClientEvent::NoLeaderKnown(server, value))
            }
            Operation::Read | Operation::FollowerRead => {
                EventKind::Client(ClientEvent::Read(self.id.0, server, ReadEvent::NoLeaderKnown))
            }
        }
    }

    pub(crate) fn request_event(&self, server: ServerId) -> EventKind {
        match self.operation {
            Operation::Write(_, value) => EventKind::Client(ClientEvent::Requested(server, value)),
            Operation::Read | Operation::FollowerRead => {
                EventKind::Client(ClientEvent::Read(self.id.0, server, ReadEvent::Requested))
            }
        }
    }

    pub(crate) fn retry_event(&self, server: ServerId) -> EventKind {
        match self.operation {
            Operation::Write(Some(session), value) => {
                EventKind::Client(ClientEvent::Retried(server, session, value))
            }
            _ => self.request_event(server),
        }
    }

    pub(crate) fn input(&self) -> Input<'static> {
        match self.operation {
            Operation::Write(None, value) => Input::Request(value),
            Operation::Write(Some(session), value) => Input::Command(session, value),
            Operation::Read => Input::Read(self.id.0),
            Operation::FollowerRead => Input::FollowerRead(self.id.0),
        }
    }
}
