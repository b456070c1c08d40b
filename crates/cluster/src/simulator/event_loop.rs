//! The event loop: advances virtual time, delivers messages, fires timers and steps servers.
//!
//! We force the compiler to inline the functions that every message passes through, because copying
//! a message from call to call costs more than processing it. WebAssembly builds are the exception,
//! because code size matters more there.

use std::rc::Rc;

use raft::{Effect, Input, Message, Micros, Reason, ServerId, Timer};

use super::{Cluster, Mode, Next};
use crate::check::Safety;
use crate::client::CheckContext;
use crate::command::{MAX_EVENTS_PER_RUN, MAX_TIME_US};
use crate::event::{Event, EventKind, Loss, NetworkEvent, Queue, ServerEvent};
use crate::network::{Envelope, EnvelopeId, Fate, MAX_BACKLOG, MAX_ENVELOPES, Origin};
use crate::rejection::Rejection;

impl Cluster {
    pub(crate) fn run(&mut self, until: Micros, events: &mut Vec<Event>) -> Result<(), Rejection> {
        self.ensure_not_stopped()?;
        if until < self.now {
            return Err(Rejection::TimeInPast);
        }
        if until > MAX_TIME_US {
            return Err(Rejection::TimeTooLong);
        }
        // The clock runs even in hold mode, and the mode decides which event counts as the next.
        let mode = std::mem::replace(&mut self.mode, Mode::Flow);
        let result = self.process_until(until, events);
        self.mode = mode;
        result
    }

    fn process_until(&mut self, until: Micros, events: &mut Vec<Event>) -> Result<(), Rejection> {
        let mut remaining = MAX_EVENTS_PER_RUN;
        while let Some((at, next)) = self.earliest_event()
            && at <= until
        {
            remaining = remaining.checked_sub(1).ok_or(Rejection::TooManyEvents)?;
            self.process(at, next, events);
            if self.violation.is_some() {
                return Ok(());
            }
        }
        self.now = until;
        Ok(())
    }

    pub(crate) fn step(&mut self, events: &mut Vec<Event>) -> Result<(), Rejection> {
        self.ensure_not_stopped()?;
        let (at, next) = self.next().ok_or(Rejection::NothingCanHappen)?;
        if at > MAX_TIME_US {
            return Err(Rejection::TimeTooLong);
        }
        self.process(at, next, events);
        Ok(())
    }

    pub(crate) fn process(&mut self, at: Micros, next: Next, events: &mut Vec<Event>) {
        self.now = at;
        self.steps += 1;
        match next {
            Next::Envelope(envelope) => self.deliver_or_lose(envelope, events),
            Next::Timer(server, timer) => self.fire(server, timer, events),
            Next::Client(request) => self.retry_request(request, events),
            Next::Write(server) => self.finish_write(server, events),
        }
        if self.split_vote.is_some() {
            self.end_split_vote(events);
        }
    }

    /// Removes a message from the network and either delivers it or reports it lost.
    fn deliver_or_lose(&mut self, envelope: EnvelopeId, events: &mut Vec<Event>) {
        let Some(envelope) = self.network.take(envelope) else {
            return;
        };
        let loss = match envelope.fate {
            Fate::LostToPartition => Some(Loss::Partition),
            Fate::LostAtRandom => Some(Loss::Random),
            Fate::Arrives => {
                self.nodes[envelope.to.slot()].is_crashed().then_some(Loss::ReceiverCrashed)
            }
        };
        if let Some(loss) = loss {
            return self.lose(envelope, loss, events);
        }
        self.deliveries += 1;
        self.missed_heartbeats[envelope.to.slot()].remove(envelope.from);
        if self.now < envelope.arrives_at {
            // A delivery by hand takes no time, so a duration that includes it would mean nothing.
            self.leader_lost_at = None;
            self.clients.stop_timing();
        }
        self.log_with(events, || EventKind::Network(NetworkEvent::Delivered(envelope.clone())));
        if self.apply_deviation(&envelope, events) {
            return;
        }
        let input = Input::Receive { from: envelope.from, message: &envelope.message };
        self.step_server(envelope.to, input, events);
    }

    /// Reports the loss of a message that has left the network.
    pub(crate) fn lose(&mut self, envelope: Rc<Envelope>, loss: Loss, events: &mut Vec<Event>) {
        let is_from_leader =
            matches!(envelope.message, Message::AppendEntries(_) | Message::InstallSnapshot(_));
        if is_from_leader && loss != Loss::ReceiverCrashed {
            self.missed_heartbeats[envelope.to.slot()].insert(envelope.from);
        }
        self.log(events, EventKind::Network(NetworkEvent::Lost(envelope, loss)));
    }

    pub(crate) fn fire(&mut self, server: ServerId, timer: Timer, events: &mut Vec<Event>) {
        self.fire_with_input(server, timer, Input::Timer(timer), events);
    }

    /// Like `fire`, but steps the server with `input` instead of `Input::Timer`.
    pub(crate) fn fire_with_input(
        &mut self,
        server: ServerId,
        timer: Timer,
        input: Input<'_>,
        events: &mut Vec<Event>,
    ) {
        self.log_with(events, || EventKind::Server(ServerEvent::TimedOut(server, timer)));
        self.step_server(server, input, events);
    }

    /// Steps a server and processes the resulting events.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(crate) fn step_server(
        &mut self,
        server: ServerId,
        input: Input<'_>,
        events: &mut Vec<Event>,
    ) {
        self.take_step(server, input);
        // Fast path: a heartbeat reply usually produces no events.
        if !self.step_events.is_empty() || self.disks.is_some() || self.violation.is_some() {
            self.finish_step(server, events);
        }
    }

    /// Steps a server and checks the safety properties. The resulting events stay in `step_events`
    /// until [`Self::finish_step`] processes them.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(crate) fn take_step(&mut self, server: ServerId, input: Input<'_>) {
        let Some(running) = self.nodes[server.slot()].up_mut() else {
            return;
        };
        self.corrections.observe_input(self.now, running, input);
        let was_leader = running.is_leader();
        running.step(self.now, input, &mut self.step_events);
        if was_leader && !running.is_leader() {
            self.leader_lost_at = Some(self.now);
        }
        self.corrections.observe_step(self.now, running, input, &self.step_events);
        if let Some(safety) = &mut self.safety
            && Safety::is_affected_by(running, &self.step_events)
            && let Err(violation) = safety.observe(running, &self.step_events)
        {
            self.violation.get_or_insert(violation);
        }
    }

    /// Logs the events of a server's step, sends its messages and starts its disk write.
    pub(crate) fn finish_step(&mut self, server: ServerId, events: &mut Vec<Event>) {
        if !self.wiped.is_empty() {
            self.update_wiped_servers();
        }
        let mut step_events = std::mem::take(&mut self.step_events);
        let has_clients = self.clients.waiting() > 0;
        let answers =
            if has_clients { self.client_responses(server, &step_events) } else { Vec::new() };
        let has_disks = self.disks.is_some();
        if has_disks {
            self.write_if_instant(server);
        }
        for event in step_events.drain(..) {
            let Effect::Sent { to, message, reason } = event.effect else {
                self.log_with(events, || EventKind::Server(ServerEvent::Effect(server, event)));
                continue;
            };
            let content = (message, reason);
            if has_disks {
                self.send_if_written(server, to, content, event.rule, events);
            } else {
                self.send((server, to), content, Origin::Sent(event.rule), events);
            }
        }
        self.step_events = step_events;
        for answer in answers {
            self.log(events, answer);
        }
        if let Some(violation) = self.violation {
            self.log(events, EventKind::Violated(violation));
        }
        if has_disks {
            self.start_write(server, events);
        }
    }

    /// Returns the responses to clients that a step produced, and checks them for linearizability.
    fn client_responses(
        &mut self,
        server: ServerId,
        step_events: &[raft::StepEvent],
    ) -> Vec<EventKind> {
        let Some(server) = self.nodes[server.slot()].server() else {
            return Vec::new();
        };
        let context = CheckContext { now: self.now, safety: self.safety.as_ref() };
        let (answers, verdict) = self.clients.observe(server, step_events, context);
        if let Err(violation) = verdict {
            self.violation.get_or_insert(violation);
        }
        answers
    }

    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(crate) fn send(
        &mut self,
        (from, to): (ServerId, ServerId),
        content: (Message, Option<Box<Reason>>),
        origin: Origin,
        events: &mut Vec<Event>,
    ) {
        let is_duplicated = self.network.with_probability(self.settings.duplication_percent);
        if let Some(queue) = self.full_queue(to, origin) {
            return self.discard_message(from, queue, events);
        }
        let envelope =
            self.network.enqueue(self.now, &self.settings, (from, to), content, origin).clone();
        let id = envelope.id;
        self.log_with(events, || EventKind::Network(NetworkEvent::Sent(envelope)));
        if is_duplicated {
            self.duplicate_envelope(id, events);
        }
    }

    pub(crate) fn duplicate_envelope(&mut self, id: EnvelopeId, events: &mut Vec<Event>) {
        let Some(original) = self.network.envelope(id).cloned() else {
            return;
        };
        let Envelope { from, to, message, reason, .. } = Rc::unwrap_or_clone(original);
        let origin = Origin::CopyOf(id);
        if let Some(queue) = self.full_queue(to, origin) {
            return self.discard_message(from, queue, events);
        }
        let copy =
            self.network.enqueue(self.now, &self.settings, (from, to), (message, reason), origin);
        let kind = EventKind::Network(NetworkEvent::Duplicated(id, copy.id));
        self.log(events, kind);
    }

    /// Returns the queue that has no room for another message to this receiver, if any. Duplicated
    /// and forged messages may exceed a paused receiver's backlog, because an operator can ask for
    /// them.
    #[inline]
    fn full_queue(&self, receiver: ServerId, origin: Origin) -> Option<Queue> {
        let in_flight = self.network.envelopes().len();
        if in_flight >= MAX_ENVELOPES {
            return Some(Queue::Network);
        }
        let has_backlog = in_flight >= MAX_BACKLOG
            && matches!(origin, Origin::Sent(_))
            && self.nodes[receiver.slot()].is_paused()
            && self.network.count_to(receiver) >= MAX_BACKLOG;
        has_backlog.then_some(Queue::Receiver)
    }

    /// Reports that `queue` had no room for a server's message.
    #[cold]
    pub(crate) fn discard_message(
        &mut self,
        from: ServerId,
        queue: Queue,
        events: &mut Vec<Event>,
    ) {
        // Earlier versions of the rules discarded a message only if the network was full.
        self.corrections.record_if(self.network.envelopes().len() < MAX_ENVELOPES);
        self.log(events, EventKind::Network(NetworkEvent::Overflow(from, queue)));
    }

    pub(crate) fn log(&self, events: &mut Vec<Event>, kind: EventKind) {
        events.push(Event { at: self.now, step: self.steps, kind });
    }

    /// Like `log`, but builds the event in place, which saves a copy each time a message is sent or
    /// delivered.
    #[inline]
    fn log_with(&self, events: &mut Vec<Event>, kind: impl FnOnce() -> EventKind) {
        events.extend(std::iter::once_with(|| Event {
            at: self.now,
            step: self.steps,
            kind: kind(),
        }));
    }

    /// Starts a new step and logs its first event.
    pub(crate) fn log_step(&mut self, events: &mut Vec<Event>, kind: EventKind) {
        self.steps += 1;
        self.log(events, kind);
    }
}
