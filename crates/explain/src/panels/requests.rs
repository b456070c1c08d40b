//! Builds the list of client requests and their states from the simulator's events. The events
//! arrive one simulation step (a [`Moment`]) at a time.

use std::collections::VecDeque;
use std::rc::Rc;

use cluster::history::{Branch, Moment};
use cluster::{ClientEvent, EventKind, ReadEvent, ServerEvent};
use raft::{ClientSession, Effect, Index, Micros, Payload, ServerId, Value};
use text::{Texts, key};

use crate::values::Values;

/// The number of finished requests that are kept.
const MAX_FINISHED: usize = 30;

/// The maximum number of moments that are replayed to rebuild the list after a jump in the
/// timeline.
const MAX_REPLAYED: u64 = 5_000;

/// The number of moments to replay in one batch. Replaying in batches limits memory use.
const REPLAY_BATCH: u64 = 250;

/// A client's request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Request {
    /// The virtual time at which the client first sent the request.
    pub at: Micros,
    /// The server that the request was most recently sent to.
    pub server: ServerId,
    /// The command, or `None` for a read.
    pub value: Option<Value>,
    /// The request's state from the client's point of view.
    pub state: RequestState,
    /// The index at which a leader last appended the command.
    pub index: Option<Index>,
    read_id: Option<u64>,
    session: Option<ClientSession>,
}

/// The state of a client's request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RequestState {
    /// The client is waiting for a reply or waiting to retry.
    Pending,
    /// The command was committed.
    Committed,
    /// The read returned this result.
    Returned(Values),
    /// The read returned this result, which violates linearizability.
    Stale(Values),
    /// No server accepted the request.
    Rejected,
    /// The client will get no reply, and cannot know whether the command takes effect.
    Unanswered,
}

impl Request {
    /// Returns the label for the requested operation.
    #[must_use]
    pub fn operation_text(&self, texts: &Texts) -> String {
        match self.value {
            Some(value) => {
                texts.with(key!("step-client-write"), &[("value", value.as_str().into())])
            }
            None => texts.get(key!("step-client-read")),
        }
    }

    /// Returns the label for the request's state.
    #[must_use]
    pub fn state_text(&self, texts: &Texts) -> String {
        let none = &Values::default();
        let (key, result) = match &self.state {
            RequestState::Pending => (key!("step-client-pending"), none),
            RequestState::Committed => (key!("step-client-committed"), none),
            RequestState::Returned(result) => (key!("step-client-returned"), result),
            RequestState::Stale(result) => (key!("step-client-stale"), result),
            RequestState::Rejected => (key!("step-client-rejected"), none),
            RequestState::Unanswered => (key!("step-client-unanswered"), none),
        };
        let args = [
            ("index", self.index.unwrap_or_default().into()),
            ("holds", if result.is_empty() { "nothing" } else { "something" }.into()),
            result.arg(texts),
        ];
        texts.with(key, &args)
    }

    /// Returns whether the client is still waiting.
    #[must_use]
    pub fn is_pending(&self) -> bool {
        self.state == RequestState::Pending
    }
}

/// The recent requests of a run, kept up to date step by step.
#[derive(Default, Debug)]
pub struct RequestLog {
    /// The requests, oldest first.
    requests: Vec<Request>,
    /// The last moment that was recorded.
    last_seen: Option<Rc<Moment>>,
}

impl RequestLog {
    /// Returns the pending requests and then the finished ones, each newest first.
    pub fn requests(&self) -> impl Iterator<Item = &Request> {
        let filter_by_pending =
            |is_pending| self.requests.iter().rev().filter(move |it| it.is_pending() == is_pending);
        filter_by_pending(true).chain(filter_by_pending(false))
    }

    /// Brings the list up to date. `past` holds the recent moments of `branch`, ending with the
    /// current one. After a jump in the timeline, this rebuilds the list by replaying a limited
    /// number of moments, so very old requests may be missing.
    pub fn update(&mut self, branch: &Branch, past: &VecDeque<Rc<Moment>>) {
        let last_seen = self.last_seen.as_ref().and_then(|last_seen| {
            past.iter().rposition(|it| it.place == last_seen.place && it.events == last_seen.events)
        });
        if last_seen.is_none() {
            self.requests.clear();
            let end = past.front().map_or(0, |moment| moment.place);
            for from in (end.saturating_sub(MAX_REPLAYED)..end).step_by(REPLAY_BATCH as usize) {
                let moments = branch.moments(from..end.min(from + REPLAY_BATCH));
                moments.iter().for_each(|moment| self.record(moment));
            }
        }
        past.iter().skip(last_seen.map_or(0, |nth| nth + 1)).for_each(|moment| self.record(moment));
        self.last_seen = past.back().cloned();
    }

    /// Records the client events of the run's next moment.
    pub fn record(&mut self, moment: &Moment) {
        // The index in `self.requests` of the request that the client is submitting in this step.
        // If the client is redirected, the same request reaches several servers.
        let mut current = None;
        for event in moment.events.iter() {
            match &event.kind {
                EventKind::Client(client) => {
                    current = self.record_submission(client, current, event.at).or(current);
                    if let Some((nth, state)) = self.reply(client, current, moment) {
                        self.requests[nth].state = state;
                    }
                }
                EventKind::Server(ServerEvent::Acted(_, acted)) => {
                    if let (Some(nth), Effect::Appended { id, payload }) = (current, &acted.effect)
                        && payload.value().is_some()
                    {
                        self.requests[nth].index = Some(id.index);
                        if let Payload::Command(session, _) = payload {
                            self.requests[nth].session = Some(*session);
                        }
                    }
                }
                _ => {}
            }
        }
        let finished = self.requests.iter().filter(|it| !it.is_pending()).count();
        let mut excess = finished.saturating_sub(MAX_FINISHED);
        self.requests.retain(|request| {
            let is_dropped = excess > 0 && !request.is_pending();
            excess -= usize::from(is_dropped);
            !is_dropped
        });
    }

    /// If the event says that a client sent a request, records the request and returns its position
    /// in the list.
    fn record_submission(
        &mut self,
        event: &ClientEvent,
        current: Option<usize>,
        at: Micros,
    ) -> Option<usize> {
        let (server, value, read_id, session) = match *event {
            ClientEvent::Asked(server, value) => (server, Some(value), None, None),
            ClientEvent::AskedAgain(server, id, value) => (server, Some(value), None, Some(id)),
            ClientEvent::Read(id, server, ReadEvent::Asked) => (server, None, Some(id), None),
            _ => return None,
        };
        let existing = current.or_else(|| match session {
            Some(_) => (self.find_pending(|it| it.session == session))
                .or_else(|| self.find_pending(|it| it.value == value && it.session.is_none())),
            None => self.find_pending(|it| read_id.is_some() && it.read_id == read_id),
        });
        let state = RequestState::Pending;
        let Some(nth) = existing else {
            self.requests.push(Request { at, server, value, state, index: None, read_id, session });
            return Some(self.requests.len() - 1);
        };
        let request = &mut self.requests[nth];
        (request.server, request.state) = (server, state);
        request.session = request.session.or(session);
        Some(nth)
    }

    /// If the event is a reply to a request, returns the request's position in the list and its new
    /// state.
    fn reply(
        &self,
        event: &ClientEvent,
        current: Option<usize>,
        moment: &Moment,
    ) -> Option<(usize, RequestState)> {
        // A client that retries keeps waiting after a server rejects its request.
        let after_rejection = match moment.before.settings().client_retry_us {
            Some(_) => RequestState::Pending,
            None => RequestState::Rejected,
        };
        let find_write = |server: &ServerId, value: &Value| {
            (current.filter(|&nth| self.requests[nth].value == Some(*value)))
                .or_else(|| {
                    self.find_pending(|it| it.value == Some(*value) && it.server == *server)
                })
                .or_else(|| self.find_pending(|it| it.value == Some(*value)))
        };
        match event {
            ClientEvent::Asked(..) | ClientEvent::AskedAgain(..) => None,
            ClientEvent::SentOn(..) | ClientEvent::NoLeaderKnown(..) => {
                Some((current?, after_rejection))
            }
            ClientEvent::Answered(server, value) => {
                Some((find_write(server, value)?, RequestState::Committed))
            }
            ClientEvent::Unanswered(server, value) => {
                Some((find_write(server, value)?, RequestState::Unanswered))
            }
            ClientEvent::Read(id, server, read_event) => {
                let result = |text| Values::of_read(moment, *server, text);
                let state = match read_event {
                    ReadEvent::Asked => return None,
                    ReadEvent::SentOn(_) | ReadEvent::NoLeaderKnown => after_rejection,
                    ReadEvent::Answered(text) => RequestState::Returned(result(text)),
                    ReadEvent::Stale(text) => RequestState::Stale(result(text)),
                    ReadEvent::Unanswered => RequestState::Unanswered,
                };
                Some((self.requests.iter().position(|it| it.read_id == Some(*id))?, state))
            }
        }
    }

    /// Returns the position of the oldest pending request that matches.
    fn find_pending(&self, matches: impl Fn(&Request) -> bool) -> Option<usize> {
        self.requests.iter().position(|request| request.is_pending() && matches(request))
    }
}
