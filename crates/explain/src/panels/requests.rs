//! Builds the list of client requests, one simulation step (a [`RecordedStep`]) at a time. The simulator
//! knows which requests are pending and where, and a request's last step gives its outcome.

use std::collections::VecDeque;
use std::rc::Rc;

use cluster::history::{Branch, RecordedStep};
use cluster::{ClientEvent, Cluster, EventKind, PendingRequest, ReadEvent, RequestId, ServerEvent};
use raft::{Effect, EntryId, Index, Micros, ServerId, Value};
use text::{Texts, key};

use crate::values::Values;

/// The number of finished requests that are kept.
const MAX_FINISHED: usize = 30;

/// The maximum number of steps that are replayed to rebuild the list after a jump in the timeline.
const MAX_REPLAYED: u64 = 5_000;

/// The number of steps to replay in one batch. Replaying in batches limits memory use.
const REPLAY_BATCH: u64 = 250;

/// A client's request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Request {
    /// The virtual time at which the client first sent the request.
    pub at: Micros,
    /// The server that holds the request, has answered it or has failed to answer it. While the
    /// request awaits a retry, this is the last server that had it.
    pub server: ServerId,
    /// The command, or `None` for a read.
    pub value: Option<Value>,
    /// The request's state from the client's point of view.
    pub state: RequestState,
    id: RequestId,
    /// The last server that appended the write, if any.
    appended_by: Option<ServerId>,
}

/// The state of a client's request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RequestState {
    /// The client is waiting for a reply from the server, which has appended a write at this index.
    Pending(Option<Index>),
    /// No server holds the request, and the client will send it again.
    AwaitsRetry,
    /// The command was committed.
    Committed,
    /// The read returned this result.
    Returned(Values),
    /// The read returned this result, which violates linearizability.
    Stale(Values),
    /// The last attempt was rejected, and the request can have no effect.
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
            RequestState::Pending(index) => {
                let index = index.unwrap_or_default();
                return texts.with(key!("step-client-pending"), &[("index", index.into())]);
            }
            RequestState::AwaitsRetry => (key!("step-client-will-retry"), none),
            RequestState::Committed => (key!("step-client-committed"), none),
            RequestState::Returned(result) => (key!("step-client-returned"), result),
            RequestState::Stale(result) => (key!("step-client-stale"), result),
            RequestState::Rejected => (key!("step-client-rejected"), none),
            RequestState::Unanswered => (key!("step-client-unanswered"), none),
        };
        let args = [
            ("holds", if result.is_empty() { "nothing" } else { "something" }.into()),
            result.arg(texts),
        ];
        texts.with(key, &args)
    }

    /// Returns whether the client is still waiting.
    #[must_use]
    pub fn is_pending(&self) -> bool {
        matches!(self.state, RequestState::Pending(_) | RequestState::AwaitsRetry)
    }

    /// Sets the outcome of a request whose client stopped waiting in `step`. `was_sent` says
    /// whether that step sent the request.
    fn finish(&mut self, step: &RecordedStep, was_sent: bool) {
        let request = step.before.clients().request(self.id);
        let entries: Vec<EntryId> = request.into_iter().flat_map(PendingRequest::entries).collect();
        // Several writes can have the same value, so an answer counts only after the write's entry.
        let mut is_answer_due = was_sent;
        self.state = RequestState::Unanswered;
        for event in step.events.iter() {
            match &event.kind {
                EventKind::Server(ServerEvent::Effect(_, effect)) => {
                    if let Effect::Applied { id, .. } | Effect::SkippedDuplicate { id, .. } =
                        effect.effect
                    {
                        is_answer_due |= entries.contains(&id);
                    }
                }
                EventKind::Client(ClientEvent::Answered(server, value))
                    if is_answer_due && self.value == Some(*value) =>
                {
                    (self.server, self.state) = (*server, RequestState::Committed);
                    return;
                }
                EventKind::Client(ClientEvent::Redirected(..) | ClientEvent::NoLeaderKnown(..))
                    if was_sent =>
                {
                    // If an earlier attempt was appended, that is the one that got no reply.
                    self.server = self.appended_by.unwrap_or(self.server);
                    if entries.is_empty() {
                        self.state = RequestState::Rejected;
                    }
                }
                EventKind::Client(ClientEvent::Unanswered(server, _)) if was_sent => {
                    (self.server, self.state) = (*server, RequestState::Unanswered);
                }
                EventKind::Client(ClientEvent::Read(id, server, read)) if *id == self.id.0 => {
                    let result = |text| Values::of_read(step, *server, text);
                    self.server = *server;
                    self.state = match read {
                        ReadEvent::Answered(text) => RequestState::Returned(result(text)),
                        ReadEvent::Stale(text) => RequestState::Stale(result(text)),
                        ReadEvent::Redirected(_) | ReadEvent::NoLeaderKnown => {
                            RequestState::Rejected
                        }
                        ReadEvent::Requested | ReadEvent::Unanswered => RequestState::Unanswered,
                    };
                }
                _ => {}
            }
        }
    }
}

/// The recent requests of a run, kept up to date step by step.
#[derive(Default, Debug)]
pub struct RequestLog {
    /// The requests, oldest first.
    requests: Vec<Request>,
    /// The last step that was recorded.
    last_seen: Option<Rc<RecordedStep>>,
}

impl RequestLog {
    /// Returns the pending requests and then the finished ones, each newest first.
    pub fn requests(&self) -> impl Iterator<Item = &Request> {
        let filter_by_pending =
            |is_pending| self.requests.iter().rev().filter(move |it| it.is_pending() == is_pending);
        filter_by_pending(true).chain(filter_by_pending(false))
    }

    /// Brings the list up to date. `past` holds the recent steps of `branch`, which led to
    /// `cluster`. After a jump in the timeline, this rebuilds the list by replaying a limited
    /// number of steps, so very old requests may be missing.
    pub fn update(
        &mut self,
        branch: &Branch,
        past: &VecDeque<Rc<RecordedStep>>,
        cluster: &Cluster,
    ) {
        let last_seen = self.last_seen.as_ref().and_then(|last_seen| {
            past.iter()
                .rposition(|it| it.position == last_seen.position && it.events == last_seen.events)
        });
        if last_seen.is_none() {
            self.requests.clear();
            let end = past.front().map_or(0, |step| step.position);
            for from in (end.saturating_sub(MAX_REPLAYED)..end).step_by(REPLAY_BATCH as usize) {
                let (steps, after) = branch.replay(from..end.min(from + REPLAY_BATCH), |_| None);
                self.record_all(steps.iter(), &after);
            }
        }
        self.record_all(past.iter().skip(last_seen.map_or(0, |nth| nth + 1)), cluster);
        self.last_seen = past.back().cloned();
    }

    /// Records consecutive steps, which led to `end`.
    fn record_all<'a>(&mut self, steps: impl Iterator<Item = &'a Rc<RecordedStep>>, end: &Cluster) {
        let mut steps = steps.peekable();
        while let Some(step) = steps.next() {
            self.record(step, steps.peek().map_or(end, |next| &next.before));
        }
    }

    /// Records the run's next step, which led to `after`.
    pub fn record(&mut self, step: &RecordedStep, after: &Cluster) {
        let sent = self.record_submission(step);
        for request in self.requests.iter_mut().filter(|request| request.is_pending()) {
            match after.clients().request(request.id).map(PendingRequest::holder) {
                Some(Some((server, entry))) => {
                    request.server = server;
                    request.state = RequestState::Pending(entry.map(|entry| entry.index));
                }
                Some(None) => request.state = RequestState::AwaitsRetry,
                None => request.finish(step, sent == Some(request.id)),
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

    /// If a client sent a request in this step, lists it with the last server that it reached, and
    /// returns its ID.
    fn record_submission(&mut self, step: &RecordedStep) -> Option<RequestId> {
        let mut attempts = step.events.iter().filter_map(|event| match &event.kind {
            EventKind::Client(
                client @ (ClientEvent::Requested(server, value)
                | ClientEvent::Retried(server, _, value)),
            ) => Some((client, *server, Some(*value))),
            EventKind::Client(client @ ClientEvent::Read(_, server, ReadEvent::Requested)) => {
                Some((client, *server, None))
            }
            _ => None,
        });
        let (first, server, value) = attempts.next()?;
        let id = step.before.clients().sent_by(first)?;
        let server = attempts.next_back().map_or(server, |(_, server, _)| server);
        let appended_by = step.events.iter().find_map(|event| match &event.kind {
            EventKind::Server(ServerEvent::Effect(leader, effect)) => {
                matches!(effect.effect, Effect::Appended { .. }).then_some(*leader)
            }
            _ => None,
        });
        match self.requests.iter_mut().find(|request| request.id == id) {
            Some(request) => {
                request.server = server;
                request.appended_by = appended_by.or(request.appended_by);
            }
            None => {
                let (at, state) = (step.events[0].at, RequestState::Pending(None));
                self.requests.push(Request { at, server, value, state, id, appended_by });
            }
        }
        Some(id)
    }
}
