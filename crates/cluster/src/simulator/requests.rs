//! Sends client requests to servers, follows redirects, and retries requests that time out (§8).

use raft::{Effect, EntryId, Input, Rule, ServerId, ServerSet, Value};

use super::Cluster;
use crate::client::{CheckContext, MAX_CLIENTS, Operation, PendingRequest};
use crate::command::MAX_LOG_ENTRIES;
use crate::event::{ClientEvent, Event, EventKind};
use crate::node::Node;
use crate::rejection::Rejection;
use crate::request::{RequestId, RequestState};

/// A server's immediate response to a client request.
enum Response {
    /// The server accepted the request. For a write, the field is the entry that the server
    /// appended.
    Accepted(Option<EntryId>),
    /// The command had already been applied.
    AlreadyApplied(Value),
    /// The server redirected the client, naming the leader if it knows one.
    Redirected(Option<ServerId>),
    /// The leader rejected the command because it is transferring leadership.
    Transferring(Value),
    /// The server did not respond, because it is crashed or paused, or because its log is full.
    Unavailable,
}

impl Cluster {
    pub(crate) fn request(
        &mut self,
        id: Option<ServerId>,
        value: Value,
        events: &mut Vec<Event>,
    ) -> Result<(), Rejection> {
        let first = self.first_server(id)?;
        if let Some(server) = self.route(first).iter().find(|&it| self.is_leader_with_full_log(it))
        {
            return Err(Rejection::LogFull(server));
        }
        let session = self.settings.client_retry_us.map(|_| self.clients.new_session());
        self.begin_request(Operation::Write(session, value), first, events);
        Ok(())
    }

    pub(crate) fn read(
        &mut self,
        id: Option<ServerId>,
        operation: Operation,
        events: &mut Vec<Event>,
    ) -> Result<(), Rejection> {
        let first = self.first_server(id)?;
        self.begin_request(operation, first, events);
        Ok(())
    }

    /// Chooses the server to contact first. We use `id` if it is given, and the leader otherwise.
    /// If there is no leader and client retries are on, any running server will do.
    fn first_server(&self, id: Option<ServerId>) -> Result<ServerId, Rejection> {
        self.ensure_not_stopped()?;
        let has_retries = self.settings.client_retry_us.is_some();
        let any_server = || self.nodes.iter().find(|node| node.is_up()).map(Node::id);
        let id = id.or_else(|| self.leader());
        let id = id.or_else(|| any_server().filter(|_| has_retries)).ok_or(Rejection::NoLeader)?;
        if has_retries {
            self.existing_node(id)?;
        } else {
            self.running_server(id)?;
        }
        if self.clients.waiting() >= MAX_CLIENTS
            && self.clients.competing_for(self.route(id)) >= MAX_CLIENTS
        {
            return Err(Rejection::TooManyClients);
        }
        Ok(id)
    }

    /// Returns the servers that a request to `first` can reach through redirects. Only their limits
    /// apply to it, so that a deposed leader's backlog does not block the rest of the cluster.
    fn route(&self, first: ServerId) -> ServerSet {
        let redirect = |id: &ServerId| self.node(*id)?.up()?.role().known_leader();
        std::iter::successors(Some(first), redirect).take(self.nodes.len()).collect()
    }

    fn is_leader_with_full_log(&self, id: ServerId) -> bool {
        let leader = self.node(id).and_then(Node::up).filter(|server| server.is_leader());
        leader.is_some_and(|it| it.persistent().log.entries().len() >= MAX_LOG_ENTRIES)
    }

    fn begin_request(&mut self, operation: Operation, first: ServerId, events: &mut Vec<Event>) {
        self.steps += 1;
        let id = self.clients.register(operation, first, self.now);
        self.submit(id, first, PendingRequest::request_event, events);
    }

    /// Retries a request that has no answer in time. The client sends it to the next server in ID order
    /// (§8).
    pub(crate) fn retry_request(&mut self, id: RequestId, events: &mut Vec<Event>) {
        let count = self.nodes.len();
        let Some(request) = self.clients.request_mut(id) else {
            return;
        };
        let next = ServerId::new(request.sent_to.number() % count + 1).unwrap_or(request.sent_to);
        self.submit(id, next, PendingRequest::retry_event, events);
    }

    /// Sends a request to `first` and follows redirects (§8). Each server is contacted at most
    /// once, so a client caught in a redirect loop either gives up or waits until it is time to
    /// retry.
    fn submit(
        &mut self,
        id: RequestId,
        first: ServerId,
        first_event: fn(&PendingRequest, ServerId) -> EventKind,
        events: &mut Vec<Event>,
    ) {
        let retry_at = self.settings.client_retry_us.map(|retry| self.now + retry);
        let mut contacted = ServerSet::default();
        let mut next = Some(first);
        let mut next_event = first_event;
        if let Some(request) = self.clients.request_mut(id) {
            request.sent_to = first;
        }
        while let Some(server) = next.take() {
            contacted.insert(server);
            let Some(request) = self.clients.request_mut(id) else {
                return;
            };
            request.retry_at = retry_at;
            let (request, input) = (request.clone(), request.input());
            self.log(
                events,
                std::mem::replace(&mut next_event, PendingRequest::request_event)(&request, server),
            );
            self.clients.record_attempt(id, server, false);
            match self.respond(id, server, input, events) {
                Response::Accepted(_) => return,
                Response::AlreadyApplied(value) => {
                    self.clients.answer(id, server, RequestState::Committed, self.now);
                    if let Operation::Write(session, _) = request.operation {
                        let context = CheckContext { now: self.now, safety: self.safety.as_ref() };
                        self.clients.record_write(server, session, None, context);
                    }
                    return self
                        .log(events, EventKind::Client(ClientEvent::Answered(id, server, value)));
                }
                Response::Unavailable if retry_at.is_none() => {
                    self.log(events, request.unanswered_event(server));
                }
                Response::Unavailable => {}
                Response::Transferring(value) => {
                    self.clients.record_attempt(id, server, true);
                    self.log(
                        events,
                        EventKind::Client(ClientEvent::Transferring(id, server, value)),
                    );
                }
                Response::Redirected(None) => {
                    self.clients.record_attempt(id, server, true);
                    self.log(events, request.no_leader_event(server));
                }
                Response::Redirected(Some(leader)) => {
                    self.log(events, request.redirect_event(server, leader));
                    if self.nodes[leader.slot()].is_up() {
                        self.clients.record_attempt(id, server, true);
                        next = (!contacted.contains(leader)).then_some(leader);
                    } else if retry_at.is_none() {
                        self.clients.record_attempt(id, leader, false);
                        self.log(events, request.unanswered_event(leader));
                    }
                }
            }
        }
        if retry_at.is_none() {
            self.clients.give_up(id);
        }
    }

    /// Passes a request to a server and returns the server's immediate response.
    fn respond(
        &mut self,
        id: RequestId,
        server: ServerId,
        input: Input<'_>,
        events: &mut Vec<Event>,
    ) -> Response {
        // Reads do not append to the log, so a full log does not block them.
        let is_full = !matches!(input, Input::Read(_) | Input::FollowerRead(_))
            && self.is_leader_with_full_log(server);
        if !self.nodes[server.slot()].is_up() || is_full {
            return Response::Unavailable;
        }
        self.take_step(server, input);
        let response =
            self.step_events.iter().find_map(to_response).unwrap_or(Response::Unavailable);
        if let (Response::Accepted(entry), Some(request)) =
            (&response, self.clients.request_mut(id))
        {
            request.accepted_by.push((server, *entry));
        }
        self.finish_step(server, events);
        response
    }
}

/// Converts a server's event to a [`Response`], or returns `None` if the event is not a response to
/// a client.
fn to_response(event: &raft::StepEvent) -> Option<Response> {
    Some(match event.effect {
        Effect::Appended { id, .. } => Response::Accepted(Some(id)),
        Effect::ReadAccepted { .. } | Effect::ReadIndexRequested { .. } => Response::Accepted(None),
        Effect::Redirected { value, .. } if event.rule == Rule::TransferLeadership => {
            Response::Transferring(value)
        }
        Effect::Redirected { leader, .. } | Effect::ReadRedirected { leader, .. } => {
            Response::Redirected(leader)
        }
        Effect::AnsweredFromSession { value, .. } => Response::AlreadyApplied(value),
        _ => return None,
    })
}
