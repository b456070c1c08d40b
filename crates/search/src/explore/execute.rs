//! Executes an action on a search state.
//!
//! Normally the servers are stepped directly through the [`StepCache`]. If the state holds a full
//! simulation, the same events are applied to that instead.

use std::collections::VecDeque;
use std::rc::Rc;
use std::sync::Arc;

use cluster::{ClientAnswer, Envelope, Node, Violation, is_forced_election_heeded};
use raft::{
    self, AppendEntries, AppendEntriesReply, Candidate, ClientId, ClientSession, Effect, Input,
    Message, MessageKind, Micros, Progress, RequestVoteReply, Role, Server, ServerId, ServerSet,
    Term, Timer, Value,
};

use crate::explore::action::{SearchAct, newest_leader};
use crate::explore::cache::StepCache;
use crate::happening::Happening;
use crate::model::{Grain, Model};
use crate::state::{DigestedEnvelope, SearchState};

/// The result of an action.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ActResult {
    /// The schedule can continue from the new state.
    Continues,
    /// The action leads to no state worth exploring, such as an election lost beyond the bound.
    Skipped,
    /// The goal was reached.
    Reached,
    /// A property other than the goal was violated, which stops the cluster.
    Stopped,
}

/// Returns the request value with this index. If the goal names no values, the index is the number
/// of earlier requests.
fn value(nth: u8, cache: &StepCache) -> Value {
    if let Some(watch) = &cache.watch {
        return watch.value(nth);
    }
    let letter = char::from(cache.first_letter + nth);
    Value::new(letter.encode_utf8(&mut [0; 4])).expect("a letter is a fit value")
}

impl SearchAct {
    /// Executes the action and appends its events to `happened`, if given.
    pub(crate) fn carry_out(
        self,
        state: &mut SearchState,
        cache: &mut StepCache,
        happened: Option<&mut Vec<Happening>>,
    ) -> ActResult {
        cache.sent.clear();
        let mut ignored = Vec::new();
        let mut scene = Scene { state, cache, happened: happened.unwrap_or(&mut ignored) };
        let came = scene.play(self).unwrap_or_else(|end| end);
        if came == ActResult::Continues {
            scene.keep_notes();
            scene.clear_table();
        }
        came
    }
}

/// The context of an action while it executes.
struct Scene<'a> {
    state: &'a mut SearchState,
    cache: &'a mut StepCache,
    happened: &'a mut Vec<Happening>,
}

impl Scene<'_> {
    /// Checks the state after an event. Ends the action early if the goal is reached or the cluster
    /// stops.
    fn look(&mut self, event: Result<(), Violation>) -> Result<(), ActResult> {
        let fallen = event.err();
        match &self.cache.watch {
            None if fallen.is_none() => Ok(()),
            None => Err(ActResult::Reached),
            Some(watch) if watch.look(self.state, fallen) => Err(ActResult::Reached),
            Some(_) => fallen.map_or(Ok(()), |_| Err(ActResult::Stopped)),
        }
    }

    /// Applies an event to the full simulation if there is one, and calls `directly` otherwise.
    fn happen(
        &mut self,
        happening: Happening,
        without_table: impl FnOnce(&mut Self) -> Result<(), ActResult>,
    ) -> Result<(), ActResult> {
        if self.state.table.is_some() {
            return self.on_table(happening);
        }
        self.happened.push(happening);
        without_table(self)
    }

    fn step(&mut self, server: ServerId, input: Input<'_>) -> Result<(), ActResult> {
        let event = self.state.step(self.cache, server, input);
        self.look(event)
    }

    fn play(&mut self, act: SearchAct) -> Result<ActResult, ActResult> {
        match act {
            SearchAct::Elect { candidate, times, asked } => {
                return self.elect(candidate, times, asked);
            }
            SearchAct::Exchange { leader, follower } => return self.exchange(leader, follower),
            SearchAct::Tell { leader, follower } => self.tell(leader, follower)?,
            SearchAct::Request(leader, nth) => self.request(leader, nth)?,
            SearchAct::Repeat(leader) => self.repeat(leader)?,
            SearchAct::Crash(server) => self.crash(server)?,
            SearchAct::Restart(server) => self.restart(server)?,
            SearchAct::Wipe(server) => self.wipe(server)?,
            SearchAct::Members(target) => return self.change_members(target),
            SearchAct::Late(nth) => {
                self.state.used.late += 1;
                self.deliver_note(nth)?;
            }
            SearchAct::Deliver(nth) if self.cache.model.grain == Grain::SingleEvents => {
                self.deliver_note(nth)?;
            }
            SearchAct::Deliver(nth) => self.deliver_with_answer(nth)?,
            SearchAct::Duplicate(nth) => self.duplicate(nth)?,
            SearchAct::Timeout(server) => self.time_out(server)?,
            SearchAct::Heartbeat(leader) => {
                self.state.used.heartbeats += 1;
                self.beat(leader)?;
            }
            SearchAct::Read(server) if self.state.table.is_some() => {
                self.read_among(server, self.state.servers())?;
                return Ok(ActResult::Skipped);
            }
            SearchAct::Read(server) => return self.read(server),
            SearchAct::Confirm { leader, asked } => return self.confirm(leader, asked),
            SearchAct::Wait(server) => self.wait_for(server)?,
            SearchAct::Canvass { candidate, asked, answered } => {
                self.canvass(candidate, asked, answered)?;
            }
            SearchAct::ReadAmong { server, asked } => self.read_among(server, asked)?,
            SearchAct::Snapshot(server) => self.on_table(Happening::Snapshot(server))?,
            SearchAct::Transfer(from, to) => self.on_table(Happening::Transfer(from, to))?,
            SearchAct::Demote(server) => {
                self.state.used.changes += 1;
                self.on_table(Happening::Demote(server))?;
            }
            SearchAct::Stall(server) => {
                self.state.used.stalls += 1;
                self.on_table(Happening::Stall(server))?;
            }
            SearchAct::Write(server) => self.on_table(Happening::Write(server))?,
            SearchAct::PassTime => self.wait(self.cache.time_to_goal(self.state).unwrap_or(0))?,
            SearchAct::Arrange => self.look_at_table(false)?,
        }
        Ok(ActResult::Continues)
    }

    /// Probes for a stale read on copies of the servers. The state is left unchanged: a read that
    /// is not stale need not be part of the schedule.
    fn read(&mut self, server: ServerId) -> Result<ActResult, ActResult> {
        self.happened.push(Happening::Read(server));
        let known = self.state.history.safety.furthest_answer(0);
        let number = u64::from(self.state.used.requests) + 1;
        let mut nodes: Vec<Node> = self.state.servers.iter().map(|it| it.node.clone()).collect();
        let mut step_events = Vec::new();
        let now = self.state.now;
        step_node(&mut nodes[server.slot()], (now, Input::ReadHere(number)), &mut step_events);
        let mut notes = VecDeque::new();
        loop {
            for (from, event) in step_events.drain(..) {
                match event.effect {
                    Effect::ReadReady { .. }
                    | Effect::ReadByLease { .. }
                    | Effect::ReadFromApplied { .. } => {
                        let index =
                            nodes[server.slot()].up().map_or(0, |it| it.volatile().last_applied);
                        let answer = ClientAnswer { server, at: 0, to_read: true, index };
                        self.look(self.state.history.safety.check_read(answer, known))?;
                        return Ok(ActResult::Skipped);
                    }
                    Effect::Sent { to, message, .. } => notes.push_back((from, to, message)),
                    _ => {}
                }
            }
            let Some((from, to, message)) = notes.pop_front() else {
                return Ok(ActResult::Skipped);
            };
            if nodes[to.slot()].is_up() {
                let input = Input::Receive { from, message: &message };
                step_node(&mut nodes[to.slot()], (now, input), &mut step_events);
                self.happened.push(Happening::Deliver(from, to, message));
            }
        }
    }

    /// Has `asked` confirm the leader so that it acquires a lease. The result of the read is
    /// checked separately, by [`Action::Read`].
    fn confirm(&mut self, leader: ServerId, asked: ServerSet) -> Result<ActResult, ActResult> {
        self.happen(Happening::Read(leader), |it| it.step(leader, Input::Read(0)))?;
        for follower in asked.iter() {
            for (from, to) in [(leader, follower), (follower, leader)] {
                self.take_last(from, to).map_or(Ok(()), |note| self.deliver(&note))?;
            }
        }
        let lease = self.state.up(leader).and_then(|it| it.lease_ends_at(self.state.now));
        Ok(if lease.is_some() { ActResult::Continues } else { ActResult::Skipped })
    }

    fn wait_for(&mut self, server: ServerId) -> Result<(), ActResult> {
        let until = self.state.bound_until(server).ok_or(ActResult::Skipped)?;
        self.state.used.waits += 1;
        self.wait(until - self.state.now)
    }

    fn wait(&mut self, span: Micros) -> Result<(), ActResult> {
        self.happen(Happening::Wait(span), |it| {
            it.state.now += span;
            Ok(())
        })
    }

    /// Waits until none of `asked` has heard from a leader recently, since they would otherwise
    /// deny a pre-vote (dissertation §9.6). With leases, that wait is a separate action.
    fn wait_for_silence(&mut self, asked: ServerSet) -> Result<(), ActResult> {
        let silent_at = |id| {
            let server = self.state.up(id)?;
            Some(server.volatile().leader_contact_at? + server.config().election_timeout_min_us)
        };
        let span =
            asked.iter().filter_map(silent_at).max().unwrap_or(0).saturating_sub(self.state.now);
        if span > 0 && self.cache.model.leases.is_none() { self.wait(span) } else { Ok(()) }
    }

    /// Delivers the requests of this kind that were just sent to `asked`, and optionally their
    /// replies.
    fn call(
        &mut self,
        kind: MessageKind,
        asked: ServerSet,
        answered: bool,
    ) -> Result<(), ActResult> {
        let is_call =
            |it: &&Arc<DigestedEnvelope>| asked.contains(it.to) && it.message.kind() == kind;
        let calls: Vec<_> = self.cache.sent.iter().filter(is_call).cloned().collect();
        for call in calls {
            self.deliver(&call)?;
            if answered && let Some(reply) = self.take_last(call.to, call.from) {
                self.deliver(&reply)?;
            }
        }
        Ok(())
    }

    fn canvass(
        &mut self,
        candidate: ServerId,
        asked: ServerSet,
        answered: bool,
    ) -> Result<(), ActResult> {
        self.state.used.lost_elections += 1;
        self.time_out(candidate)?;
        let asks_first = self.cache.settings.raft.pre_vote;
        let kind = if asks_first { MessageKind::PreVote } else { MessageKind::RequestVote };
        self.call(kind, asked, answered)
    }

    /// Times the candidate out until its term has grown by `times`. A denied pre-vote can advance
    /// it by several terms at once.
    fn stand(&mut self, candidate: ServerId, times: u8, asked: ServerSet) -> Result<(), ActResult> {
        let term = |scene: &Self| scene.state.up(candidate).map_or(0, Server::current_term);
        let stands_in = term(self) + Term::from(times);
        let asks_first = self.cache.settings.raft.pre_vote;
        if asks_first {
            self.wait_for_silence(asked)?;
        }
        for _ in 0..times {
            self.cache.sent.clear();
            self.time_out(candidate)?;
            if asks_first {
                self.call(MessageKind::PreVote, asked, true)?;
                if term(self) >= stands_in {
                    break;
                }
            }
        }
        Ok(())
    }

    fn elect(
        &mut self,
        candidate: ServerId,
        times: u8,
        asked: ServerSet,
    ) -> Result<ActResult, ActResult> {
        self.stand(candidate, times, asked)?;
        self.call(MessageKind::RequestVote, asked, true)?;
        if self.leads(candidate) {
            return Ok(ActResult::Continues);
        }
        let used = &mut self.state.used.lost_elections;
        if *used == self.cache.model.bounds.lost_elections {
            return Ok(ActResult::Skipped);
        }
        *used += 1;
        Ok(ActResult::Continues)
    }

    fn tell(&mut self, leader: ServerId, follower: ServerId) -> Result<(), ActResult> {
        self.state.used.unanswered += 1;
        self.beat(leader)?;
        self.take_last(leader, follower).map_or(Ok(()), |call| self.deliver(&call))
    }

    fn leads(&self, server: ServerId) -> bool {
        self.state.up(server).is_some_and(Server::is_leader)
    }

    fn exchange(&mut self, leader: ServerId, follower: ServerId) -> Result<ActResult, ActResult> {
        self.beat(leader)?;
        // A follower with a stalled disk accepts the entries but does not reply yet.
        let is_stalled = self.state.table.as_ref().is_some_and(|it| it.is_stalled(follower));
        let mut came = if is_stalled { ActResult::Continues } else { ActResult::Skipped };
        // Every round trip moves nextIndex, so the loop terminates.
        while let Some(call) = self.take_last(leader, follower) {
            self.deliver(&call)?;
            let Some(reply) = self.take_last(follower, leader) else {
                break;
            };
            self.deliver(&reply)?;
            came = ActResult::Continues;
        }
        Ok(came)
    }

    fn request(&mut self, leader: ServerId, nth: u8) -> Result<(), ActResult> {
        self.state.used.requests += 1;
        if self.cache.model.has_sessions() {
            self.state.used.value = nth;
        }
        self.happen(Happening::Request(leader, value(nth, self.cache)), |it| it.ask(leader, nth))
    }

    fn repeat(&mut self, leader: ServerId) -> Result<(), ActResult> {
        self.state.used.repeats += 1;
        self.happen(Happening::Repeat(leader), |it| it.ask(leader, it.state.used.value))
    }

    /// Sends the most recent client's request to this leader.
    fn ask(&mut self, leader: ServerId, nth: u8) -> Result<(), ActResult> {
        let client = ClientId(self.state.used.requests.into());
        let session = ClientSession { client, serial: 1 };
        let value = value(nth, self.cache);
        let input = if self.cache.model.has_sessions() {
            Input::Command(session, value)
        } else {
            Input::Request(value)
        };
        self.step(leader, input)
    }

    fn crash(&mut self, server: ServerId) -> Result<(), ActResult> {
        // If only logs matter, every crash is followed by an election, so the term bound also
        // limits crashes.
        self.state.used.crashes += u8::from(!self.cache.only_logs_matter);
        self.happen(Happening::Crash(server), |it| it.change(server, Node::crashed))
    }

    fn restart(&mut self, server: ServerId) -> Result<(), ActResult> {
        let (config, now) = (self.cache.settings.config_of(server), self.state.now);
        let restarted = |node: Node| node.restarted(config, now);
        self.happen(Happening::Restart(server), |it| it.change(server, restarted))
    }

    fn wipe(&mut self, server: ServerId) -> Result<(), ActResult> {
        self.state.used.wipes += 1;
        let (config, now) = (self.cache.settings.config_of(server), self.state.now);
        let wiped = |node: Node| {
            if node.is_up() { node.wiped().restarted(config, now) } else { node.wiped() }
        };
        self.happen(Happening::Wipe(server), |it| it.change(server, wiped))
    }

    fn change(
        &mut self,
        server: ServerId,
        change: impl FnOnce(Node) -> Node,
    ) -> Result<(), ActResult> {
        let node = change(self.state.server_state(server).node.clone());
        self.state.put(self.cache, node);
        self.look(Ok(()))
    }

    fn change_members(&mut self, target: ServerSet) -> Result<ActResult, ActResult> {
        let Some(leader) = newest_leader(self.state) else {
            return Ok(ActResult::Skipped);
        };
        let refusal = self.state.up(leader).and_then(|it| it.reason_to_refuse_change(target));
        if refusal.is_some() {
            return Ok(ActResult::Skipped);
        }
        self.state.used.changes += 1;
        self.happen(Happening::Members(target), |it| {
            it.step(leader, Input::ChangeMembers(target))
        })?;
        Ok(ActResult::Continues)
    }

    fn deliver_note(&mut self, nth: u16) -> Result<(), ActResult> {
        let envelope = self.state.envelopes.remove(usize::from(nth));
        self.deliver(&envelope)
    }

    fn deliver_with_answer(&mut self, nth: u16) -> Result<(), ActResult> {
        let DigestedEnvelope { from, to, .. } = *self.state.envelopes[usize::from(nth)];
        self.deliver_note(nth)?;
        self.take_last(to, from).map_or(Ok(()), |answer| self.deliver(&answer))
    }

    fn duplicate(&mut self, nth: u16) -> Result<(), ActResult> {
        self.state.used.duplicates += 1;
        let envelope = self.state.envelopes[usize::from(nth)].clone();
        let copied = Happening::Duplicate(envelope.from, envelope.to, envelope.message.clone());
        self.cache.sent.push(envelope);
        self.happen(copied, |_| Ok(()))
    }

    fn time_out(&mut self, server: ServerId) -> Result<(), ActResult> {
        if self.cache.has_old_notes && self.state.used.waits > 0 {
            // As in the simulation, these messages are overdue and would arrive before any timer
            // fires, so they are dropped.
            self.state.envelopes.clear();
        }
        // As in the simulator, a forced election by a removed server is ignored.
        let nodes = self.state.servers.iter().map(|it| &it.node);
        let Model { leases, broken, .. } = self.cache.model;
        let forced = leases.is_none() && is_forced_election_heeded(nodes, server, broken);
        let input = if forced { Input::ForceElection } else { Input::Timer(Timer::Election) };
        self.happen(Happening::Timeout(server), |it| it.step(server, input))
    }

    fn beat(&mut self, leader: ServerId) -> Result<(), ActResult> {
        let due = Input::Timer(Timer::Heartbeat);
        self.happen(Happening::Heartbeat(leader), |it| it.step(leader, due))
    }

    fn deliver(&mut self, envelope: &DigestedEnvelope) -> Result<(), ActResult> {
        if self.state.table.is_some() {
            return self.deliver_on_table(envelope);
        }
        self.happened.push(Happening::Deliver(
            envelope.from,
            envelope.to,
            envelope.message.clone(),
        ));
        let event = self.state.receive(self.cache, envelope);
        self.look(event)
    }

    /// Removes and returns the newest message that this action sent on this link.
    fn take_last(&mut self, from: ServerId, to: ServerId) -> Option<Arc<DigestedEnvelope>> {
        let sent = &mut self.cache.sent;
        let position =
            sent.iter().rposition(|envelope| (envelope.from, envelope.to) == (from, to))?;
        Some(sent.remove(position))
    }

    /// Decides which undelivered messages stay in flight. The rest are lost.
    fn keep_notes(&mut self) {
        let Self { state, cache, .. } = self;
        match cache.model.grain {
            Grain::SingleEvents => state.envelopes.append(&mut cache.sent),
            Grain::Acts if state.used.late < cache.model.bounds.late => {
                for envelope in cache.sent.drain(..) {
                    if !state.envelopes.iter().any(|other| other.equals(&envelope)) {
                        state.envelopes.push(envelope);
                    }
                }
                let servers = &state.servers;
                state.envelopes.retain(|envelope| {
                    let receiver = servers[envelope.to.slot()].node.persistent();
                    // A request from an earlier term would only be rejected, and actions drop that
                    // reply.
                    carries_entries(envelope) && envelope.message.term() >= receiver.current_term
                });
            }
            Grain::Acts if cache.has_old_notes => {}
            Grain::Acts => state.envelopes.clear(),
        }
        // If a crash can lower a server's term, a stale reply can become current again.
        if !cache.model.forgets_terms() && state.table.is_none() {
            let (servers, model) = (&state.servers, &cache.model);
            state
                .envelopes
                .retain(|envelope| !is_inert(envelope, &servers[envelope.to.slot()].node, model));
        }
    }
}

/// Methods for states that hold a full simulation.
impl Scene<'_> {
    /// Applies an event and checks the result. Skips the action if the simulator rejects the event.
    fn on_table(&mut self, happening: Happening) -> Result<(), ActResult> {
        if self.perform(happening) { self.look_at_table(true) } else { Err(ActResult::Skipped) }
    }

    fn perform(&mut self, happening: Happening) -> bool {
        let Some(table) = self.state.table.as_mut().map(Rc::make_mut) else { return false };
        let is_done = table.perform(&happening);
        self.cache.sent.extend(table.take_sent().map(|note| DigestedEnvelope::of(&note)));
        self.state.now = table.cluster().now();
        self.happened.extend(is_done.then_some(happening));
        is_done
    }

    fn look_at_table(&mut self, is_within_act: bool) -> Result<(), ActResult> {
        let SearchState { table: Some(table), used, .. } = &mut *self.state else { return Ok(()) };
        let has_fallen = table.violation().is_some();
        let is_reached = self.cache.watch.as_ref().map_or(has_fallen, |watch| {
            watch.look_at_table(table, &mut used.reached, is_within_act, self.happened)
        });
        match (is_reached, has_fallen) {
            (true, _) => Err(ActResult::Reached),
            (false, true) => Err(ActResult::Stopped),
            (false, false) => Ok(()),
        }
    }

    fn notes(&self) -> &[Rc<Envelope>] {
        self.state.table.as_ref().map_or(&[], |table| table.cluster().network().envelopes())
    }

    fn use_of(&self, note: &Envelope) -> Option<u64> {
        self.cache.watch.as_ref()?.use_of(note, self.state.used.reached)
    }

    /// Delivers a message, keeping a copy in flight if the goal may need it.
    fn deliver_on_table(&mut self, envelope: &DigestedEnvelope) -> Result<(), ActResult> {
        let note = self.notes().iter().find(|note| envelope.is(note)).ok_or(ActResult::Skipped)?;
        let DigestedEnvelope { from, to, ref message, .. } = *envelope;
        if self.use_of(note).is_some() {
            self.perform(Happening::Duplicate(from, to, message.clone()));
        }
        self.on_table(Happening::Deliver(from, to, message.clone()))
    }

    fn read_among(&mut self, server: ServerId, asked: ServerSet) -> Result<(), ActResult> {
        self.state.used.reads += 1;
        self.on_table(Happening::Read(server))?;
        let among = asked.with(server);
        while let Some(nth) = self.cache.sent.iter().position(|note| among.contains(note.to)) {
            let note = self.cache.sent.remove(nth);
            self.deliver(&note)?;
        }
        Ok(())
    }

    /// Finishes an action. Drops every message except those that may still be delivered and one for
    /// each use that the goal has for messages, then updates the state from the simulation.
    fn clear_table(&mut self) {
        if self.state.table.is_none() {
            return;
        }
        let (mut uses, mut lost) = (Vec::new(), Vec::new());
        for note in self.notes() {
            if let Some(new) = self.use_of(note).filter(|it| !uses.contains(it)) {
                uses.push(new);
            } else if !self.state.envelopes.iter().any(|kept| kept.is(note)) {
                lost.push(Happening::Drop(note.from, note.to, note.message.clone()));
            }
        }
        for loss in lost {
            self.perform(loss);
        }
        uses.sort_unstable();
        self.state.follow_table(self.cache, &uses);
    }
}

/// Steps a copy of a server that is not part of any search state.
fn step_node(
    node: &mut Node,
    (now, input): (Micros, Input<'_>),
    step_events: &mut Vec<(ServerId, raft::StepEvent)>,
) {
    let id = node.id();
    let mut events = Vec::new();
    if let Some(server) = node.up_mut() {
        server.step(now, input, &mut events);
    }
    step_events.extend(events.into_iter().map(|event| (id, event)));
}

/// Returns whether the message can change a log.
fn carries_entries(envelope: &DigestedEnvelope) -> bool {
    matches!(&envelope.message, Message::AppendEntries(AppendEntries { entries, .. }) if !entries.is_empty())
}

/// Returns whether the message is a reply that can never have an effect, so that it is safe to
/// drop. This relies on terms never decreasing, and on a follower never becoming candidate or
/// leader again in the same term.
fn is_inert(envelope: &DigestedEnvelope, receiver: &Node, model: &Model) -> bool {
    let ours = receiver.persistent().current_term;
    let role = receiver.server().map(Server::role);
    match envelope.message {
        Message::RequestVoteReply(RequestVoteReply { term, granted }) => {
            let lacks = |candidate: &Candidate| !candidate.votes.contains(envelope.from);
            let counts = granted && role.and_then(Role::as_candidate).is_some_and(lacks);
            term < ours || (term == ours && !counts)
        }
        Message::AppendEntriesReply(AppendEntriesReply { term, accepted, match_index, .. }) => {
            let counts = match role {
                // It may become leader before the reply arrives.
                Some(Role::Candidate(_) | Role::PreCandidate(_)) => true,
                Some(Role::Leader(leader)) => {
                    let Progress { next_index, match_index: known, .. } =
                        leader.progress[envelope.from.slot()];
                    // Any reply may unblock a membership change.
                    let waits = model.bounds.changes > 0;
                    // Once nextIndex has come down to matchIndex + 1 it goes no lower, and it never
                    // again follows an index that it has backed up from.
                    let is_refused = || match_index + 1 == next_index;
                    waits
                        || if accepted {
                            match_index > known
                        } else {
                            next_index > known + 1 && is_refused()
                        }
                }
                Some(Role::Follower { .. }) | None => false,
            };
            term < ours || (term == ours && !counts)
        }
        _ => false,
    }
}
