//! Simulated clients: their requests, retries and responses (§8).
//!
//! By default a client sends its request once, and every request is a distinct command. With
//! [`Settings::client_retry_us`](crate::Settings::client_retry_us), clients retry and use sessions,
//! so a command is applied only once even if it is appended to the log twice.

use list::List;
use raft::{
    ClientId, ClientSession, Effect, EntryId, Index, Input, Micros, Server, ServerId, ServerSet,
    Value,
};

use crate::check::{ClientAnswer, Safety, Violation};
use crate::event::{ClientEvent, EventKind, ReadEvent, Retry, RetryCause};
use crate::request::{Request, RequestId, RequestState};

/// The maximum number of pending client requests. A request that stays with one server, because its
/// client does not retry, counts only against later requests to that server.
pub const MAX_CLIENTS: usize = 1_000;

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
pub(crate) struct PendingRequest {
    id: RequestId,
    /// The time of the first attempt.
    at: Micros,
    /// Whether every message since then has taken its full time to arrive.
    is_timed: bool,
    pub(crate) operation: Operation,
    /// The server that the client last sent the request to, not counting redirects. A retry goes to
    /// the next server after this one. If redirects updated this field, servers with stale
    /// information could trap the client in a loop.
    pub(crate) sent_to: ServerId,
    /// The server that the request last reached, or that last abandoned it.
    last_server: ServerId,
    /// Whether the last attempt was rejected.
    was_rejected: bool,
    /// The servers that accepted the request, each with the entry it appended, if any.
    pub(crate) accepted_by: Vec<(ServerId, Option<EntryId>)>,
    /// The servers that have abandoned the request, with their entries, which may still be committed.
    abandoned: Vec<(ServerId, EntryId)>,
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
    /// The requests whose clients no longer wait, sorted by ID.
    pub(crate) finished: List<Request>,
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

    /// Iterates over every request of the run: first the pending ones and then the finished ones,
    /// each newest first.
    pub fn requests(&self) -> impl Iterator<Item = Request> {
        let pending = self.pending.iter().rev().map(PendingRequest::to_request);
        pending.chain(self.finished.iter().rev().cloned())
    }

    /// Returns a request if its client no longer waits.
    #[must_use]
    pub fn finished(&self, id: RequestId) -> Option<&Request> {
        let nth = self.finished.partition_point(|request| request.id < id);
        self.finished.get(nth).filter(|request| request.id == id)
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

    pub(crate) fn register(
        &mut self,
        operation: Operation,
        sent_to: ServerId,
        at: Micros,
    ) -> RequestId {
        self.requests += 1;
        let id = RequestId(self.requests);
        let prior_answer = self.furthest_answer;
        self.pending.push(PendingRequest {
            id,
            at,
            is_timed: true,
            operation,
            sent_to,
            last_server: sent_to,
            was_rejected: false,
            accepted_by: Vec::new(),
            abandoned: Vec::new(),
            retry_at: None,
            prior_answer,
        });
        id
    }

    /// Leaves the pending requests without a duration.
    pub(crate) fn stop_timing(&mut self) {
        self.pending.iter_mut().for_each(|request| request.is_timed = false);
    }

    pub(crate) fn request_mut(&mut self, id: RequestId) -> Option<&mut PendingRequest> {
        self.pending.iter_mut().find(|request| request.id == id)
    }

    /// Records that a request has reached a server, and whether the server has rejected it.
    pub(crate) fn record_attempt(&mut self, id: RequestId, server: ServerId, was_rejected: bool) {
        if let Some(request) = self.request_mut(id) {
            (request.last_server, request.was_rejected) = (server, was_rejected);
        }
    }

    /// Finishes a request with a server's answer.
    pub(crate) fn answer(
        &mut self,
        id: RequestId,
        server: ServerId,
        state: RequestState,
        now: Micros,
    ) {
        self.finish(id, |request| Request {
            server,
            state,
            duration_us: request.is_timed.then(|| now - request.at),
            ..request.to_request()
        });
    }

    /// Finishes a request that has no answer and will not be retried.
    pub(crate) fn give_up(&mut self, id: RequestId) {
        self.finish(id, PendingRequest::given_up);
    }

    fn finish(&mut self, id: RequestId, record: impl FnOnce(&PendingRequest) -> Request) {
        let Some(nth) = self.pending.iter().position(|request| request.id == id) else { return };
        let request = record(&self.pending.remove(nth));
        let place = self.finished.partition_point(|other| other.id < id);
        let later: Vec<Request> = self.finished.iter_from(place).cloned().collect();
        self.finished.truncate(place);
        self.finished.push(request);
        self.finished.extend(later);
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
        self.answer(id, server, RequestState::Committed, context.now);
        self.record_write(server, session, Some(entry.index), context);
        Some(EventKind::Client(ClientEvent::Answered(id, server, value)))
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
        let state = server.volatile().state_machine.clone();
        let contents = state.text();
        self.last_read = Some(contents.clone());
        let (server, index) = (server.id(), server.volatile().last_applied);
        let answer = ClientAnswer { server, at: now, is_read: true, index };
        self.record_answer(answer);
        let verdict = safety.map_or(Ok(()), |safety| safety.check_read(answer, prior_answer));
        let (outcome, state) = match verdict {
            Ok(()) => (ReadEvent::Answered(contents), RequestState::Returned(state)),
            Err(_) => (ReadEvent::Stale(contents), RequestState::Stale(state)),
        };
        self.answer(RequestId(read), server, state, now);
        Some((EventKind::Client(ClientEvent::Read(read, server, outcome)), verdict))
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
            request.abandoned.extend(dropped.filter_map(|(_, entry)| Some((server, entry?))));
            if request.accepted_by.len() == before {
                continue;
            }
            request.last_server = server;
            if request.retry_at.is_none() {
                request.was_rejected = false;
                client_events.push(request.unanswered_event(server));
            }
        }
        let is_over = |request: &&PendingRequest| {
            request.accepted_by.is_empty() && request.retry_at.is_none()
        };
        let over: Vec<RequestId> =
            self.pending.iter().filter(is_over).map(|request| request.id).collect();
        over.into_iter().for_each(|id| self.give_up(id));
        client_events
    }
}

impl PendingRequest {
    /// Returns the value to write, or `None` for a read.
    fn value(&self) -> Option<Value> {
        match self.operation {
            Operation::Write(_, value) => Some(value),
            Operation::Read | Operation::FollowerRead => None,
        }
    }

    /// Returns the latest server that accepted the request and may still answer it, with its entry.
    fn holder(&self) -> Option<(ServerId, Option<EntryId>)> {
        self.accepted_by.last().copied()
    }

    fn to_request(&self) -> Request {
        let (server, state) = match self.holder() {
            Some((server, entry)) => (server, RequestState::Pending(entry.map(|id| id.index))),
            None => (self.last_server, RequestState::AwaitsRetry),
        };
        Request { id: self.id, at: self.at, duration_us: None, server, value: self.value(), state }
    }

    /// Iterates over every entry that has been appended for the request, with the leader that did so.
    fn entries(&self) -> impl Iterator<Item = (ServerId, EntryId)> {
        let held = self.accepted_by.iter().filter_map(|&(server, entry)| Some((server, entry?)));
        self.abandoned.iter().copied().chain(held)
    }

    /// Returns the record of a request whose client gives up.
    fn given_up(&self) -> Request {
        let unanswered = RequestState::Unanswered(self.entries().map(|(_, id)| id).collect());
        let (server, state) = match self.entries().max_by_key(|(_, id)| id.term) {
            _ if !self.was_rejected => (self.last_server, unanswered),
            // An earlier attempt was appended, so that is the one that got no reply.
            Some((leader, _)) => (leader, unanswered),
            None => (self.last_server, RequestState::Rejected),
        };
        Request { server, state, ..self.to_request() }
    }

    /// Returns the event that `of_write` creates for a write, or else `of_read`.
    fn event(
        &self,
        server: ServerId,
        of_write: impl FnOnce(RequestId, ServerId, Value) -> ClientEvent,
        of_read: ReadEvent,
    ) -> EventKind {
        EventKind::Client(match self.value() {
            Some(value) => of_write(self.id, server, value),
            None => ClientEvent::Read(self.id.0, server, of_read),
        })
    }

    pub(crate) fn unanswered_event(&self, server: ServerId) -> EventKind {
        self.event(server, ClientEvent::Unanswered, ReadEvent::Unanswered)
    }

    pub(crate) fn redirect_event(&self, server: ServerId, leader: ServerId) -> EventKind {
        let of_write = |id, server, value| ClientEvent::Redirected(id, server, leader, value);
        self.event(server, of_write, ReadEvent::Redirected(leader))
    }

    pub(crate) fn no_leader_event(&self, server: ServerId) -> EventKind {
        self.event(server, ClientEvent::NoLeaderKnown, ReadEvent::NoLeaderKnown)
    }

    pub(crate) fn request_event(&self, server: ServerId) -> EventKind {
        self.event(server, ClientEvent::Requested, ReadEvent::Requested(None))
    }

    pub(crate) fn retry_event(&self, server: ServerId) -> EventKind {
        let cause = if self.was_rejected { RetryCause::Rejection } else { RetryCause::Timeout };
        match self.operation {
            Operation::Write(Some(session), value) => EventKind::Client(ClientEvent::Retried(
                self.id,
                server,
                value,
                Retry { session, cause },
            )),
            _ => self.event(server, ClientEvent::Requested, ReadEvent::Requested(Some(cause))),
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
