//! The course of time: messages arrive or break, timers run out, servers act.
//!
//! The functions that every message passes through are inlined, as copying it from call to call
//! costs more than the work; but not for the page, where code size counts.

use std::rc::Rc;

use raft::{Effect, Input, Message, Micros, Reason, ServerId, Timer};

use super::client::Witness;
use super::event::{NetworkEvent, ServerEvent};
use super::{
    Cluster, Envelope, EnvelopeId, Event, EventKind, Fate, Loss, MAX_EVENTS_PER_RUN, MAX_TIME_US,
    Next, Origin, Refusal, Safety,
};

impl Cluster {
    pub(super) fn run(&mut self, until: Micros, events: &mut Vec<Event>) -> Result<(), Refusal> {
        self.refuse_if_stopped()?;
        if until < self.now {
            return Err(Refusal::TimeGoesOnlyForward);
        }
        if until > MAX_TIME_US {
            return Err(Refusal::TimeTooLong);
        }
        let mut left = MAX_EVENTS_PER_RUN;
        while let Some((at, next)) = self.next_in_time()
            && at <= until
        {
            left = left.checked_sub(1).ok_or(Refusal::TooManyEvents)?;
            self.happen(at, next, events);
            if self.violation.is_some() {
                return Ok(());
            }
        }
        self.now = until;
        Ok(())
    }

    pub(super) fn step(&mut self, events: &mut Vec<Event>) -> Result<(), Refusal> {
        self.refuse_if_stopped()?;
        let (at, next) = self.next().ok_or(Refusal::NothingCanHappen)?;
        if at > MAX_TIME_US {
            return Err(Refusal::TimeTooLong);
        }
        self.happen(at, next, events);
        Ok(())
    }

    pub(super) fn happen(&mut self, at: Micros, next: Next, events: &mut Vec<Event>) {
        self.now = at;
        self.steps += 1;
        match next {
            Next::Envelope(envelope) => self.arrive(envelope, events),
            Next::Timer(server, timer) => self.fire(server, timer, events),
            Next::Client(request) => self.ask_again(request, events),
            Next::Write(server) => self.finish_write(server, events),
        }
        if self.split_vote.is_some() {
            self.end_split_vote(events);
        }
    }

    /// Leads a message to its receiver, or to its end.
    fn arrive(&mut self, envelope: EnvelopeId, events: &mut Vec<Event>) {
        let Some(envelope) = self.network.take(envelope) else {
            return;
        };
        let loss = match envelope.fate {
            Fate::LostAtWall => Some(Loss::AtWall),
            Fate::LostByChance => Some(Loss::ByChance),
            Fate::Arrives => {
                self.nodes[envelope.to.slot()].is_crashed().then_some(Loss::ReceiverCrashed)
            }
        };
        if let Some(loss) = loss {
            return self.log(events, EventKind::Network(NetworkEvent::Lost(envelope, loss)));
        }
        self.deliveries += 1;
        self.log_with(events, || EventKind::Network(NetworkEvent::Delivered(envelope.clone())));
        if self.deviates(&envelope, events) {
            return;
        }
        let input = Input::Receive { from: envelope.from, message: &envelope.message };
        self.act(envelope.to, input, events);
    }

    pub(super) fn fire(&mut self, server: ServerId, timer: Timer, events: &mut Vec<Event>) {
        self.fire_as(server, timer, Input::Timer(timer), events);
    }

    /// Like `fire`, but gives the server this input instead of the plain timeout.
    pub(super) fn fire_as(
        &mut self,
        server: ServerId,
        timer: Timer,
        input: Input<'_>,
        events: &mut Vec<Event>,
    ) {
        self.log_with(events, || EventKind::Server(ServerEvent::TimedOut(server, timer)));
        self.act(server, input, events);
    }

    /// Lets a server take a step, with all that comes of it.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(super) fn act(&mut self, server: ServerId, input: Input<'_>, events: &mut Vec<Event>) {
        self.take_step(server, input);
        // Nothing comes of the answer to a heartbeat.
        if !self.step_events.is_empty() || self.disks.is_some() || self.violation.is_some() {
            self.finish_step(server, events);
        }
    }

    /// Lets a server take a step and holds the properties against what it did, which stays in `step_events`
    /// for [`Self::finish_step`].
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(super) fn take_step(&mut self, server: ServerId, input: Input<'_>) {
        let Some(actor) = self.nodes[server.slot()].up_mut() else {
            return;
        };
        actor.step(self.now, input, &mut self.step_events);
        self.corrections.observe_step(self.now, actor, input, &self.step_events);
        if let Some(safety) = &mut self.safety
            && Safety::is_moved_by(actor, &self.step_events)
            && let Err(violation) = safety.observe(actor, &self.step_events)
        {
            self.violation.get_or_insert(violation);
        }
    }

    /// Tells what a server did, and sends its messages.
    pub(super) fn finish_step(&mut self, server: ServerId, events: &mut Vec<Event>) {
        let mut step_events = std::mem::take(&mut self.step_events);
        let has_clients = self.clients.waiting() > 0;
        let answers =
            if has_clients { self.answers_to_clients(server, &step_events) } else { Vec::new() };
        let has_disks = self.disks.is_some();
        if has_disks {
            self.write_at_once(server);
        }
        for event in step_events.drain(..) {
            let Effect::Sent { to, message, reason } = event.effect else {
                self.log_with(events, || EventKind::Server(ServerEvent::Acted(server, event)));
                continue;
            };
            let content = (message, reason);
            if has_disks {
                self.send_if_written(server, (to, content, event.rule), events);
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
            self.begin_to_write(server, events);
        }
    }

    /// The answers that clients get from this, held against what other clients were told.
    fn answers_to_clients(
        &mut self,
        server: ServerId,
        step_events: &[raft::StepEvent],
    ) -> Vec<EventKind> {
        let Some(server) = self.nodes[server.slot()].server() else {
            return Vec::new();
        };
        let witness = Witness { now: self.now, safety: self.safety.as_ref() };
        let (answers, judgment) = self.clients.follow(server, step_events, witness);
        if let Err(violation) = judgment {
            self.violation.get_or_insert(violation);
        }
        answers
    }

    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(super) fn send(
        &mut self,
        (from, to): (ServerId, ServerId),
        content: (Message, Option<Box<Reason>>),
        origin: Origin,
        events: &mut Vec<Event>,
    ) {
        let copied = self.network.chance(self.settings.duplication_percent);
        let envelope =
            self.network.put(self.now, &self.settings, (from, to), content, origin).cloned();
        let Some(envelope) = envelope else {
            return self.log(events, EventKind::Network(NetworkEvent::NoRoom(from)));
        };
        let id = envelope.id;
        self.log_with(events, || EventKind::Network(NetworkEvent::Sent(envelope)));
        if copied {
            self.copy(id, events);
        }
    }

    pub(super) fn copy(&mut self, id: EnvelopeId, events: &mut Vec<Event>) {
        let Some(original) = self.network.envelope(id).cloned() else {
            return;
        };
        let Envelope { from, to, message, reason, .. } = Rc::unwrap_or_clone(original);
        let origin = Origin::CopyOf(id);
        let copy =
            self.network.put(self.now, &self.settings, (from, to), (message, reason), origin);
        let kind = copy.map_or(EventKind::Network(NetworkEvent::NoRoom(from)), |copy| {
            EventKind::Network(NetworkEvent::Duplicated(id, copy.id))
        });
        self.log(events, kind);
    }

    pub(super) fn log(&self, events: &mut Vec<Event>, kind: EventKind) {
        events.push(Event { at: self.now, step: self.steps, kind });
    }

    /// Like `log`, for events of every message: builds the event in place to avoid a copy.
    #[inline]
    fn log_with(&self, events: &mut Vec<Event>, kind: impl FnOnce() -> EventKind) {
        events.extend(std::iter::once_with(|| Event {
            at: self.now,
            step: self.steps,
            kind: kind(),
        }));
    }

    /// A command that changes something is a step of its own.
    pub(super) fn log_step(&mut self, events: &mut Vec<Event>, kind: EventKind) {
        self.steps += 1;
        self.log(events, kind);
    }
}
