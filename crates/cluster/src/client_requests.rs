//! Clients ask servers, and ask again (§8).

use raft::{self, Effect, EntryId, Input, ServerId, ServerSet, Value};

use super::client::{Ask, MAX_CLIENTS, OpenRequest, RequestId, Witness};
use super::event::{ClientEvent, EventKind};
use super::{Cluster, Event, MAX_LOG_ENTRIES, Node, Refusal};

/// A server's reply to a request.
enum Response {
    /// It took it, and made this entry of it.
    Taken(Option<EntryId>),
    /// It has done it before.
    Done(Value),
    /// It names the leader, if it knows one.
    Redirected(Option<ServerId>),
    /// It doesn't say anything: it is crashed, asleep or unable to.
    Silence,
}

impl Cluster {
    pub(super) fn request(
        &mut self,
        id: Option<ServerId>,
        value: Value,
        events: &mut Vec<Event>,
    ) -> Result<(), Refusal> {
        let first = self.whom_to_ask(id)?;
        if let Some(server) = self.full_log() {
            return Err(Refusal::LogFull(server));
        }
        let session = self.settings.client_retry_us.map(|_| self.clients.new_session());
        self.begin_request(Ask::Write(session, value), first, events);
        Ok(())
    }

    pub(super) fn read(
        &mut self,
        id: Option<ServerId>,
        ask: Ask,
        events: &mut Vec<Event>,
    ) -> Result<(), Refusal> {
        let first = self.whom_to_ask(id)?;
        self.begin_request(ask, first, events);
        Ok(())
    }

    /// A client that tries again may begin with anybody.
    fn whom_to_ask(&self, id: Option<ServerId>) -> Result<ServerId, Refusal> {
        self.refuse_if_stopped()?;
        if self.clients.waiting() >= MAX_CLIENTS {
            return Err(Refusal::TooManyClients);
        }
        let tries_again = self.settings.client_retry_us.is_some();
        let anybody = || self.nodes.iter().find(|node| node.is_up()).map(Node::id);
        let id = id.or_else(|| self.leader());
        let id = id.or_else(|| anybody().filter(|_| tries_again)).ok_or(Refusal::NoLeader)?;
        if tries_again {
            self.existing(id)?;
        } else {
            self.running(id)?;
        }
        Ok(id)
    }

    fn full_log(&self) -> Option<ServerId> {
        let is_full = |node: &&Node| node.persistent().log.entries().len() >= MAX_LOG_ENTRIES;
        self.nodes.iter().find(is_full).map(Node::id)
    }

    fn begin_request(&mut self, ask: Ask, first: ServerId, events: &mut Vec<Event>) {
        self.steps += 1;
        let id = self.clients.open(ask, first);
        self.ask(id, first, OpenRequest::asks, events);
    }

    /// §8: a client that got no answer in time tries the next server.
    pub(super) fn ask_again(&mut self, id: RequestId, events: &mut Vec<Event>) {
        let count = self.nodes.len();
        let Some(open) = self.clients.request(id) else {
            return;
        };
        let next = ServerId::new(open.asked.number() % count + 1).unwrap_or(open.asked);
        self.ask(id, next, OpenRequest::asks_again, events);
    }

    /// §8: a client that doesn't reach the leader is sent on to it, and asks there. Everybody is
    /// asked once at most: who is sent in a circle gives up, or waits to try again.
    fn ask(
        &mut self,
        id: RequestId,
        first: ServerId,
        begins: fn(&OpenRequest, ServerId) -> EventKind,
        events: &mut Vec<Event>,
    ) {
        let retry_at = self.settings.client_retry_us.map(|retry| self.now + retry);
        let mut asked = ServerSet::default();
        let mut next = Some(first);
        let mut says = begins;
        if let Some(open) = self.clients.request(id) {
            open.asked = first;
        }
        while let Some(server) = next.take() {
            asked.insert(server);
            let Some(open) = self.clients.request(id) else {
                return;
            };
            open.retry_at = retry_at;
            let (open, input) = (open.clone(), open.input());
            self.log(events, std::mem::replace(&mut says, OpenRequest::asks)(&open, server));
            match self.respond(id, server, input, events) {
                Response::Taken(_) => return,
                Response::Done(value) => {
                    self.clients.close(id);
                    if let Ask::Write(session, _) = open.ask {
                        let witness = Witness { now: self.now, safety: self.safety.as_ref() };
                        self.clients.record_write(server, session, None, witness);
                    }
                    return self
                        .log(events, EventKind::Client(ClientEvent::Answered(server, value)));
                }
                Response::Silence if retry_at.is_none() => {
                    self.log(events, open.unanswered(server));
                }
                Response::Silence => {}
                Response::Redirected(None) => self.log(events, open.no_leader_known(server)),
                Response::Redirected(Some(leader)) => {
                    self.log(events, open.sent_on(server, leader));
                    if self.nodes[leader.slot()].is_up() {
                        next = (!asked.contains(leader)).then_some(leader);
                    } else if retry_at.is_none() {
                        self.log(events, open.unanswered(leader));
                    }
                }
            }
        }
        if retry_at.is_none() {
            self.clients.close(id);
        }
    }

    /// Lets a server take a request, and tells what it did.
    fn respond(
        &mut self,
        id: RequestId,
        server: ServerId,
        input: Input<'_>,
        events: &mut Vec<Event>,
    ) -> Response {
        // A read writes nothing into a log.
        let is_full =
            !matches!(input, Input::Read(_) | Input::ReadHere(_)) && self.full_log().is_some();
        if !self.nodes[server.slot()].is_up() || is_full {
            return Response::Silence;
        }
        self.take_step(server, input);
        let response = self.step_events.iter().find_map(response).unwrap_or(Response::Silence);
        if let (Response::Taken(entry), Some(open)) = (&response, self.clients.request(id)) {
            open.taken.push((server, *entry));
        }
        self.finish_step(server, events);
        response
    }
}

/// The reply, in this effect, to the client whose request it is about.
fn response(event: &raft::StepEvent) -> Option<Response> {
    Some(match event.effect {
        Effect::Appended { id, .. } => Response::Taken(Some(id)),
        Effect::ReadTaken { .. } | Effect::IndexAsked { .. } => Response::Taken(None),
        Effect::Redirected { leader, .. } | Effect::ReadRedirected { leader, .. } => {
            Response::Redirected(leader)
        }
        Effect::KnowsAnswer { value, .. } => Response::Done(value),
        _ => return None,
    })
}
