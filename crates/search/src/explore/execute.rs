//! Executes one action of the model checker, such as an election or a crash, on a search state.
//!
//! Normally the servers are stepped directly through the [`StepCache`]. Some searches also have to
//! model other things, such as timers or disks. In those searches, each state holds a complete
//! simulated cluster (a *full simulation*), and the events are applied to that cluster instead.

use std::collections::VecDeque;
use std::rc::Rc;
use std::sync::Arc;

use cluster::{ClientAnswer, Envelope, Node, Violation, overrides_stickiness};
use raft::{
    self, AppendEntriesReply, Candidate, ClientId, ClientSession, Effect, Input, Message,
    MessageKind, Micros, Progress, RequestVoteReply, Role, Server, ServerId, ServerSet, Term,
    Timer, Value,
};

use crate::event::ScheduleEvent;
use crate::explore::action::{Action, newest_leader};
use crate::explore::cache::StepCache;
use crate::model::{Granularity, Model};
use crate::state::{DigestedEnvelope, SearchState};

/// Messages to deliver, each with its sender and receiver.
type MessageQueue = VecDeque<(ServerId, ServerId, Message)>;

/// The result of an action.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ActionResult {
    /// The schedule can continue from the new state.
    Continues,
    /// The action leads to no state worth exploring. For example, the candidate lost its election,
    /// but the schedule has already reached the bound on lost elections.
    Skipped,
    /// The goal was reached.
    Reached,
    /// A safety property was violated, but the goal was not reached. A violation stops the cluster,
    /// so the schedule cannot continue.
    Stopped,
}

/// Returns the `nth` value that clients may request. If the goal is any violation, the values are
/// consecutive letters and `nth` is the number of earlier requests.
fn value(nth: u8, cache: &StepCache) -> Value {
    if let Some(monitor) = &cache.monitor {
        return monitor.value(nth);
    }
    let letter = char::from(cache.first_letter + nth);
    Value::new(letter.encode_utf8(&mut [0; 4])).expect("a letter is a valid value")
}

impl Action {
    /// Executes the action. If `recorded` is given, appends the action's events to it.
    pub(crate) fn execute(
        self,
        state: &mut SearchState,
        cache: &mut StepCache,
        recorded: Option<&mut Vec<ScheduleEvent>>,
    ) -> ActionResult {
        cache.sent.clear();
        let mut ignored = Vec::new();
        let mut execution = Execution { state, cache, recorded: recorded.unwrap_or(&mut ignored) };
        let result = execution.play(self).unwrap_or_else(|end| end);
        if result == ActionResult::Continues {
            execution.retain_messages();
            execution.sync_simulation();
        }
        result
    }
}

/// The context of an action while it executes.
struct Execution<'a> {
    state: &'a mut SearchState,
    cache: &'a mut StepCache,
    recorded: &'a mut Vec<ScheduleEvent>,
}

impl Execution<'_> {
    /// Checks the state after an event. Ends the action early if the goal is reached or the cluster
    /// stops.
    fn check(&mut self, verdict: Result<(), Violation>) -> Result<(), ActionResult> {
        let violation = verdict.err();
        match &self.cache.monitor {
            None if violation.is_none() => Ok(()),
            None => Err(ActionResult::Reached),
            Some(monitor) if monitor.check(self.state, violation) => Err(ActionResult::Reached),
            Some(_) => violation.map_or(Ok(()), |_| Err(ActionResult::Stopped)),
        }
    }

    /// Applies an event to the full simulation. If the state has no full simulation, calls
    /// `step_directly` instead.
    fn apply_event(
        &mut self,
        event: ScheduleEvent,
        step_directly: impl FnOnce(&mut Self) -> Result<(), ActionResult>,
    ) -> Result<(), ActionResult> {
        if self.state.simulation.is_some() {
            return self.simulate(event);
        }
        self.recorded.push(event);
        step_directly(self)
    }

    fn step(&mut self, server: ServerId, input: Input<'_>) -> Result<(), ActionResult> {
        let verdict = self.state.step(self.cache, server, input);
        self.check(verdict)
    }

    fn play(&mut self, action: Action) -> Result<ActionResult, ActionResult> {
        match action {
            Action::Elect { candidate, times, asked } => {
                return self.elect(candidate, times, asked);
            }
            Action::Exchange { leader, follower } => return self.exchange(leader, follower),
            Action::UnansweredHeartbeat { leader, follower } => {
                self.unanswered_heartbeat(leader, follower)?
            }
            Action::Request(leader, nth) => self.request(leader, nth)?,
            Action::Repeat(leader) => self.repeat(leader)?,
            Action::Crash(server) => self.crash(server)?,
            Action::Restart(server) => self.restart(server)?,
            Action::Wipe(server) => self.wipe(server)?,
            Action::Members(target) => return self.change_members(target),
            Action::DeliverLate(nth) => {
                self.state.used.late += 1;
                self.deliver_at(nth)?;
            }
            Action::Deliver(nth) if self.cache.model.granularity == Granularity::SingleEvents => {
                self.deliver_at(nth)?;
            }
            Action::Deliver(nth) => self.deliver_with_reply(nth)?,
            Action::Duplicate(nth) => self.duplicate(nth)?,
            Action::Timeout(server) => self.time_out(server)?,
            Action::Heartbeat(leader) => {
                self.state.used.heartbeats += 1;
                self.heartbeat(leader)?;
            }
            Action::Read(server) if self.state.simulation.is_some() => {
                self.read_among(server, self.state.servers())?;
                return Ok(ActionResult::Skipped);
            }
            Action::Read(server) => return self.probe_read(server, None),
            Action::DelayedRead(leader) => return self.delay_read(leader),
            Action::ReadWithLateReplies(leader) => {
                return self.probe_read(leader, Some(self.late_replies_to(leader)));
            }
            Action::Confirm { leader, asked } => return self.confirm(leader, asked),
            Action::Wait(server) => self.wait_for_lease_expiry(server)?,
            Action::PartialElection { candidate, asked, answered } => {
                self.partial_election(candidate, asked, answered)?;
            }
            Action::ReadAmong { server, asked } => self.read_among(server, asked)?,
            Action::Snapshot(server) => self.simulate(ScheduleEvent::Snapshot(server))?,
            Action::Transfer(from, to) => self.simulate(ScheduleEvent::Transfer(from, to))?,
            Action::Demote(server) => {
                self.state.used.changes += 1;
                self.simulate(ScheduleEvent::Demote(server))?;
            }
            Action::Stall(server) => {
                self.state.used.stalls += 1;
                self.simulate(ScheduleEvent::Stall(server))?;
            }
            Action::Write(server) => self.simulate(ScheduleEvent::Write(server))?,
            Action::PassTime => {
                self.wait(self.cache.time_to_next_stage(self.state).unwrap_or(0))?
            }
            Action::Arrange => self.check_simulation(false)?,
        }
        Ok(ActionResult::Continues)
    }

    /// Tries a read on copies of the servers, to see whether it returns stale data. The search
    /// state is left unchanged, because a read that returns fresh data does not bring the search
    /// closer to a violation.
    ///
    /// If `late` is given, we deliver the messages in that queue instead of the ones that the read
    /// generates.
    fn probe_read(
        &mut self,
        server: ServerId,
        late: Option<MessageQueue>,
    ) -> Result<ActionResult, ActionResult> {
        self.recorded.push(ScheduleEvent::Read(server));
        let known = self.state.history.safety.furthest_answer(0);
        let number = u64::from(self.state.used.requests) + 1;
        let mut nodes: Vec<Node> = self.state.servers.iter().map(|it| it.node.clone()).collect();
        let mut step_events = Vec::new();
        let now = self.state.now;
        step_node(&mut nodes[server.slot()], now, Input::FollowerRead(number), &mut step_events);
        let delivers_new_messages = late.is_none();
        let mut queue = late.unwrap_or_default();
        loop {
            for (from, event) in step_events.drain(..) {
                match event.effect {
                    Effect::ReadReady { id, .. }
                    | Effect::ReadByLease { id, .. }
                    | Effect::ReadFromApplied { id, .. }
                        if id == number =>
                    {
                        let index =
                            nodes[server.slot()].up().map_or(0, |it| it.volatile().last_applied);
                        let answer = ClientAnswer { server, at: 0, is_read: true, index };
                        self.check(self.state.history.safety.check_read(answer, known))?;
                        return Ok(ActionResult::Skipped);
                    }
                    Effect::Sent { to, message, .. } if delivers_new_messages => {
                        queue.push_back((from, to, message))
                    }
                    _ => {}
                }
            }
            let Some((from, to, message)) = queue.pop_front() else {
                return Ok(ActionResult::Skipped);
            };
            if nodes[to.slot()].is_up() {
                let input = Input::Receive { from, message: &message };
                step_node(&mut nodes[to.slot()], now, input, &mut step_events);
                self.recorded.push(ScheduleEvent::Deliver(from, to, message));
            }
        }
    }

    /// Starts a read and leaves its ReadIndex messages in flight. If the leader has not yet
    /// committed an entry in its term, it sends no such messages, and the action is skipped.
    fn delay_read(&mut self, leader: ServerId) -> Result<ActionResult, ActionResult> {
        // Count down from `u64::MAX`, so that the ID never collides with one from `probe_read`.
        let id = u64::MAX - u64::from(self.state.used.reads);
        self.state.used.reads += 1;
        self.apply_event(ScheduleEvent::Read(leader), |it| it.step(leader, Input::Read(id)))?;
        Ok(if self.cache.sent.is_empty() { ActionResult::Skipped } else { ActionResult::Continues })
    }

    /// Returns the in-flight replies addressed to `leader`, up to the number of late deliveries
    /// that the bounds still allow.
    fn late_replies_to(&self, leader: ServerId) -> MessageQueue {
        let allowed = self.cache.model.bounds.late_messages - self.state.used.late;
        let in_flight = self.state.envelopes.iter();
        let replies = in_flight.filter(|it| it.to == leader && it.message.kind().is_reply());
        replies.take(allowed.into()).map(|it| (it.from, it.to, it.message.clone())).collect()
    }

    /// Runs a confirmation round with the servers in `asked`, so that the leader acquires a lease.
    /// The result of the read is checked separately, by [`Action::Read`].
    fn confirm(
        &mut self,
        leader: ServerId,
        asked: ServerSet,
    ) -> Result<ActionResult, ActionResult> {
        self.apply_event(ScheduleEvent::Read(leader), |it| it.step(leader, Input::Read(0)))?;
        // A newer term changes how the leader treats later replies, so names must not set the order.
        let mut followers: Vec<ServerId> = asked.iter().collect();
        followers.sort_by_key(|id| self.state.server_state(*id).node.persistent().current_term);
        for follower in followers {
            for (from, to) in [(leader, follower), (follower, leader)] {
                self.take_last(from, to).map_or(Ok(()), |envelope| self.deliver(&envelope))?;
            }
        }
        let lease = self.state.up(leader).and_then(|it| it.lease_ends_at(self.state.now));
        Ok(if lease.is_some() { ActionResult::Continues } else { ActionResult::Skipped })
    }

    /// Waits until every lease that this server has confirmed has expired.
    fn wait_for_lease_expiry(&mut self, server: ServerId) -> Result<(), ActionResult> {
        let until = self.state.honors_lease_until(server).ok_or(ActionResult::Skipped)?;
        self.state.used.waits += 1;
        self.wait(until - self.state.now)
    }

    fn wait(&mut self, span: Micros) -> Result<(), ActionResult> {
        self.apply_event(ScheduleEvent::Wait(span), |it| {
            it.state.now += span;
            Ok(())
        })
    }

    /// Waits until no server in `asked` has heard from a leader recently, since such a server would
    /// deny a pre-vote (dissertation §9.6). Does nothing in a model with leases, where waiting is a
    /// separate action.
    fn wait_for_leader_contact_expiry(&mut self, asked: ServerSet) -> Result<(), ActionResult> {
        let contact_expires_at = |id| {
            let server = self.state.up(id)?;
            Some(server.volatile().leader_contact_at? + server.config().election_timeout_min_us)
        };
        let span = asked
            .iter()
            .filter_map(contact_expires_at)
            .max()
            .unwrap_or(0)
            .saturating_sub(self.state.now);
        if span > 0 && self.cache.model.leases.is_none() { self.wait(span) } else { Ok(()) }
    }

    /// Delivers the current action's requests of this kind, but only to the servers in `asked`. If
    /// `answered` is set, delivers their replies too.
    fn deliver_requests(
        &mut self,
        kind: MessageKind,
        asked: ServerSet,
        answered: bool,
    ) -> Result<(), ActionResult> {
        let is_request =
            |it: &&Arc<DigestedEnvelope>| asked.contains(it.to) && it.message.kind() == kind;
        let requests: Vec<_> = self.cache.sent.iter().filter(is_request).cloned().collect();
        for request in requests {
            self.deliver(&request)?;
            if answered && let Some(reply) = self.take_last(request.to, request.from) {
                self.deliver(&reply)?;
            }
        }
        Ok(())
    }

    fn partial_election(
        &mut self,
        candidate: ServerId,
        asked: ServerSet,
        answered: bool,
    ) -> Result<(), ActionResult> {
        self.state.used.lost_elections += 1;
        self.time_out(candidate)?;
        let uses_pre_vote = self.cache.settings.raft.pre_vote;
        let kind = if uses_pre_vote { MessageKind::PreVote } else { MessageKind::RequestVote };
        self.deliver_requests(kind, asked, answered)
    }

    /// Fires the candidate's election timer `times` times. With pre-vote, we stop as soon as the
    /// candidate's term has increased by `times`. That can take fewer timeouts, because a server
    /// that denies a pre-vote may reply with a higher term.
    fn campaign(
        &mut self,
        candidate: ServerId,
        times: u8,
        asked: ServerSet,
    ) -> Result<(), ActionResult> {
        let term = |execution: &Self| execution.state.up(candidate).map_or(0, Server::current_term);
        let election_term = term(self) + Term::from(times);
        let uses_pre_vote = self.cache.settings.raft.pre_vote;
        if uses_pre_vote {
            self.wait_for_leader_contact_expiry(asked)?;
        }
        for _ in 0..times {
            self.cache.sent.clear();
            self.time_out(candidate)?;
            if uses_pre_vote {
                self.deliver_requests(MessageKind::PreVote, asked, true)?;
                if term(self) >= election_term {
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
    ) -> Result<ActionResult, ActionResult> {
        self.campaign(candidate, times, asked)?;
        self.deliver_requests(MessageKind::RequestVote, asked, true)?;
        if self.leads(candidate) {
            return Ok(ActionResult::Continues);
        }
        let used = &mut self.state.used.lost_elections;
        if *used == self.cache.model.bounds.lost_elections {
            return Ok(ActionResult::Skipped);
        }
        *used += 1;
        Ok(ActionResult::Continues)
    }

    fn unanswered_heartbeat(
        &mut self,
        leader: ServerId,
        follower: ServerId,
    ) -> Result<(), ActionResult> {
        self.state.used.unanswered += 1;
        self.heartbeat(leader)?;
        self.take_last(leader, follower).map_or(Ok(()), |request| self.deliver(&request))
    }

    fn leads(&self, server: ServerId) -> bool {
        self.state.up(server).is_some_and(Server::is_leader)
    }

    fn exchange(
        &mut self,
        leader: ServerId,
        follower: ServerId,
    ) -> Result<ActionResult, ActionResult> {
        self.heartbeat(leader)?;
        // A follower with a stalled disk accepts the entries but does not reply yet.
        let is_stalled = self.state.simulation.as_ref().is_some_and(|it| it.is_stalled(follower));
        let mut result = if is_stalled { ActionResult::Continues } else { ActionResult::Skipped };
        // Every round trip moves nextIndex, so the loop terminates.
        while let Some(request) = self.take_last(leader, follower) {
            self.deliver(&request)?;
            let Some(reply) = self.take_last(follower, leader) else {
                break;
            };
            self.deliver(&reply)?;
            result = ActionResult::Continues;
        }
        Ok(result)
    }

    fn request(&mut self, leader: ServerId, nth: u8) -> Result<(), ActionResult> {
        self.state.used.requests += 1;
        if self.cache.model.has_sessions() {
            self.state.used.last_value_index = nth;
        }
        self.apply_event(ScheduleEvent::Request(leader, value(nth, self.cache)), |it| {
            it.submit(leader, nth)
        })
    }

    fn repeat(&mut self, leader: ServerId) -> Result<(), ActionResult> {
        self.state.used.repeats += 1;
        self.apply_event(ScheduleEvent::Retry(leader), |it| {
            it.submit(leader, it.state.used.last_value_index)
        })
    }

    /// Sends the `nth` value to this leader, on behalf of the client that made the most recent
    /// request.
    fn submit(&mut self, leader: ServerId, nth: u8) -> Result<(), ActionResult> {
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

    fn crash(&mut self, server: ServerId) -> Result<(), ActionResult> {
        // If the goal depends only on the logs, we do not count crashes. Such a search crashes only
        // leaders, so the bound on terms already limits the number of crashes.
        self.state.used.crashes += u8::from(!self.cache.only_logs_matter);
        self.apply_event(ScheduleEvent::Crash(server), |it| it.change_node(server, Node::crashed))
    }

    fn restart(&mut self, server: ServerId) -> Result<(), ActionResult> {
        let (config, now) = (self.cache.settings.config_of(server), self.state.now);
        let restarted = |node: Node| node.restarted(config, now);
        self.apply_event(ScheduleEvent::Restart(server), |it| it.change_node(server, restarted))
    }

    fn wipe(&mut self, server: ServerId) -> Result<(), ActionResult> {
        self.state.used.wipes += 1;
        let (config, now) = (self.cache.settings.config_of(server), self.state.now);
        self.apply_event(ScheduleEvent::Wipe(server), |it| {
            let nodes = it.state.servers.iter().map(|it| &it.node);
            let wiped = it.state.server_state(server).node.wiped_among(nodes);
            it.change_node(
                server,
                |node| if node.is_up() { wiped.restarted(config, now) } else { wiped },
            )
        })
    }

    fn change_node(
        &mut self,
        server: ServerId,
        change: impl FnOnce(Node) -> Node,
    ) -> Result<(), ActionResult> {
        let node = change(self.state.server_state(server).node.clone());
        self.state.replace_node(self.cache, node);
        self.check(Ok(()))
    }

    fn change_members(&mut self, target: ServerSet) -> Result<ActionResult, ActionResult> {
        let Some(leader) = newest_leader(self.state) else {
            return Ok(ActionResult::Skipped);
        };
        let rejection = self.state.up(leader).and_then(|it| it.reason_to_reject_change(target));
        if rejection.is_some() {
            return Ok(ActionResult::Skipped);
        }
        self.state.used.changes += 1;
        self.apply_event(ScheduleEvent::Members(target), |it| {
            it.step(leader, Input::ChangeMembers(target))
        })?;
        Ok(ActionResult::Continues)
    }

    fn deliver_at(&mut self, nth: u16) -> Result<(), ActionResult> {
        let envelope = self.state.envelopes.remove(usize::from(nth));
        self.deliver(&envelope)
    }

    fn deliver_with_reply(&mut self, nth: u16) -> Result<(), ActionResult> {
        let DigestedEnvelope { from, to, .. } = *self.state.envelopes[usize::from(nth)];
        self.deliver_at(nth)?;
        self.take_last(to, from).map_or(Ok(()), |reply| self.deliver(&reply))
    }

    fn duplicate(&mut self, nth: u16) -> Result<(), ActionResult> {
        self.state.used.duplicates += 1;
        let envelope = self.state.envelopes[usize::from(nth)].clone();
        let duplication =
            ScheduleEvent::Duplicate(envelope.from, envelope.to, envelope.message.clone());
        self.cache.sent.push(envelope);
        self.apply_event(duplication, |_| Ok(()))
    }

    fn time_out(&mut self, server: ServerId) -> Result<(), ActionResult> {
        if self.cache.has_initial_messages && self.state.used.waits > 0 {
            // After a wait, the messages in flight are overdue, and the simulator would deliver
            // them before firing any timer. Drop them, just as we do when we replay the schedule.
            self.state.envelopes.clear();
        }
        // As in the simulator, a removed server cannot force an election. It gets an ordinary
        // timeout instead.
        let nodes = self.state.servers.iter().map(|it| &it.node);
        let Model { leases, broken, .. } = self.cache.model;
        let forced = leases.is_none() && overrides_stickiness(nodes, server, broken);
        let input = if forced { Input::ForceElection } else { Input::Timer(Timer::Election) };
        self.apply_event(ScheduleEvent::Timeout(server), |it| it.step(server, input))
    }

    fn heartbeat(&mut self, leader: ServerId) -> Result<(), ActionResult> {
        let due = Input::Timer(Timer::Heartbeat);
        self.apply_event(ScheduleEvent::Heartbeat(leader), |it| it.step(leader, due))
    }

    fn deliver(&mut self, envelope: &DigestedEnvelope) -> Result<(), ActionResult> {
        if self.state.simulation.is_some() {
            return self.deliver_simulated(envelope);
        }
        self.recorded.push(ScheduleEvent::Deliver(
            envelope.from,
            envelope.to,
            envelope.message.clone(),
        ));
        let verdict = self.state.receive(self.cache, envelope);
        self.check(verdict)
    }

    /// Removes and returns the newest undelivered message that `from` has sent to `to` during the
    /// current action.
    fn take_last(&mut self, from: ServerId, to: ServerId) -> Option<Arc<DigestedEnvelope>> {
        let sent = &mut self.cache.sent;
        let position =
            sent.iter().rposition(|envelope| (envelope.from, envelope.to) == (from, to))?;
        Some(sent.remove(position))
    }

    /// Decides which undelivered messages stay in flight. The rest are lost.
    fn retain_messages(&mut self) {
        let Self { state, cache, .. } = self;
        match cache.model.granularity {
            Granularity::SingleEvents => state.envelopes.append(&mut cache.sent),
            Granularity::Actions if state.used.late < cache.model.bounds.late_messages => {
                for envelope in cache.sent.drain(..) {
                    if !state.envelopes.iter().any(|other| other.equals(&envelope)) {
                        state.envelopes.push(envelope);
                    }
                }
                let servers = &state.servers;
                state.envelopes.retain(|envelope| {
                    if is_read_index_message(envelope) {
                        // Keep a ReadIndex even if it is from an earlier term, because the reply
                        // that rejects it may be delivered late.
                        return cache.model.delays_reads();
                    }
                    let receiver = servers[envelope.to.slot()].node.persistent();
                    // Drop requests from an earlier term. They would only be rejected, and no
                    // action delivers that rejection.
                    !cache.delays_only_reads
                        && carries_entries(envelope)
                        && envelope.message.term() >= receiver.current_term
                });
            }
            Granularity::Actions if cache.has_initial_messages => {}
            Granularity::Actions => state.envelopes.clear(),
        }
        // Drop the replies that can no longer have an effect. This is unsound if a crash can lower
        // a server's term, because a stale reply could then become current again.
        if !cache.model.forgets_terms() && state.simulation.is_none() {
            let (servers, model) = (&state.servers, &cache.model);
            state
                .envelopes
                .retain(|envelope| !is_inert(envelope, &servers[envelope.to.slot()].node, model));
        }
    }
}

/// Methods for states that hold a full simulation.
impl Execution<'_> {
    /// Applies an event and checks the result. Skips the action if the simulator rejects the event.
    fn simulate(&mut self, event: ScheduleEvent) -> Result<(), ActionResult> {
        if self.perform(event) { self.check_simulation(true) } else { Err(ActionResult::Skipped) }
    }

    /// Applies an event to the full simulation, and returns whether the simulator accepted it.
    fn perform(&mut self, event: ScheduleEvent) -> bool {
        let Some(simulation) = self.state.simulation.as_mut().map(Rc::make_mut) else {
            return false;
        };
        let is_applied = simulation.perform(&event);
        self.cache
            .sent
            .extend(simulation.take_sent().map(|envelope| DigestedEnvelope::of(&envelope)));
        self.state.now = simulation.cluster().now();
        self.recorded.extend(is_applied.then_some(event));
        is_applied
    }

    fn check_simulation(&mut self, is_mid_action: bool) -> Result<(), ActionResult> {
        let SearchState { simulation: Some(simulation), used, .. } = &mut *self.state else {
            return Ok(());
        };
        let is_violated = simulation.violation().is_some();
        let is_reached = self.cache.monitor.as_ref().map_or(is_violated, |monitor| {
            monitor.check_simulation(
                simulation,
                &mut used.stages_reached,
                is_mid_action,
                self.recorded,
            )
        });
        match (is_reached, is_violated) {
            (true, _) => Err(ActionResult::Reached),
            (false, true) => Err(ActionResult::Stopped),
            (false, false) => Ok(()),
        }
    }

    fn envelopes(&self) -> &[Rc<Envelope>] {
        self.state
            .simulation
            .as_ref()
            .map_or(&[], |simulation| simulation.cluster().network().envelopes())
    }

    fn message_class(&self, envelope: &Envelope) -> Option<u64> {
        self.cache.monitor.as_ref()?.message_class(envelope, self.state.used.stages_reached)
    }

    /// Delivers a message, keeping a copy in flight if the goal may need it.
    fn deliver_simulated(&mut self, envelope: &DigestedEnvelope) -> Result<(), ActionResult> {
        let in_flight =
            self.envelopes().iter().find(|it| envelope.matches(it)).ok_or(ActionResult::Skipped)?;
        let DigestedEnvelope { from, to, ref message, .. } = *envelope;
        if self.message_class(in_flight).is_some() {
            self.perform(ScheduleEvent::Duplicate(from, to, message.clone()));
        }
        self.simulate(ScheduleEvent::Deliver(from, to, message.clone()))
    }

    fn read_among(&mut self, server: ServerId, asked: ServerSet) -> Result<(), ActionResult> {
        self.state.used.reads += 1;
        self.simulate(ScheduleEvent::Read(server))?;
        let receivers = asked.with(server);
        while let Some(nth) =
            self.cache.sent.iter().position(|envelope| receivers.contains(envelope.to))
        {
            let envelope = self.cache.sent.remove(nth);
            self.deliver(&envelope)?;
        }
        Ok(())
    }

    /// Finishes an action on a full simulation. Drops every in-flight message except those that a
    /// later action may deliver and those that the goal needs. If the goal cannot tell several
    /// messages apart, we keep only one of them. Finally, we update the search state from the
    /// simulation.
    fn sync_simulation(&mut self) {
        if self.state.simulation.is_none() {
            return;
        }
        let (mut message_classes, mut lost) = (Vec::new(), Vec::new());
        for envelope in self.envelopes() {
            if let Some(new) =
                self.message_class(envelope).filter(|it| !message_classes.contains(it))
            {
                message_classes.push(new);
            } else if !self.state.envelopes.iter().any(|retained| retained.matches(envelope)) {
                lost.push(ScheduleEvent::Drop(
                    envelope.from,
                    envelope.to,
                    envelope.message.clone(),
                ));
            }
        }
        for drop_event in lost {
            self.perform(drop_event);
        }
        message_classes.sort_unstable();
        self.state.update_from_simulation(self.cache, &message_classes);
    }
}

/// Steps a temporary copy of a server, without affecting any search state.
fn step_node(
    node: &mut Node,
    now: Micros,
    input: Input<'_>,
    step_events: &mut Vec<(ServerId, raft::StepEvent)>,
) {
    let id = node.id();
    let mut events = Vec::new();
    if let Some(server) = node.up_mut() {
        server.step(now, input, &mut events);
    }
    step_events.extend(events.into_iter().map(|event| (id, event)));
}

fn is_read_index_message(envelope: &DigestedEnvelope) -> bool {
    matches!(envelope.message, Message::ReadIndex(_) | Message::ReadIndexReply(_))
}

/// Returns whether the message can change a log.
fn carries_entries(envelope: &DigestedEnvelope) -> bool {
    matches!(&envelope.message, Message::AppendEntries(request) if !request.entries.is_empty())
}

/// Returns whether the message is a reply that can never have an effect and is therefore safe to
/// drop. We assume that terms never decrease, and that a follower never becomes a candidate or a
/// leader without moving to a new term.
fn is_inert(envelope: &DigestedEnvelope, receiver: &Node, model: &Model) -> bool {
    let receiver_term = receiver.persistent().current_term;
    let role = receiver.server().map(Server::role);
    match envelope.message {
        Message::RequestVoteReply(RequestVoteReply { term, granted }) => {
            let is_new_vote = |candidate: &Candidate| !candidate.votes.contains(envelope.from);
            let has_effect = granted && role.and_then(Role::as_candidate).is_some_and(is_new_vote);
            term < receiver_term || (term == receiver_term && !has_effect)
        }
        Message::AppendEntriesReply(AppendEntriesReply { term, accepted, match_index, .. }) => {
            let has_effect = match role {
                // The receiver may become leader before the reply arrives.
                Some(Role::Candidate(_) | Role::PreCandidate(_)) => true,
                Some(Role::Leader(leader)) => {
                    let Progress { next_index, match_index: known, .. } =
                        leader.progress[envelope.from.slot()];
                    // Any reply may unblock a membership change.
                    let may_unblock = model.bounds.membership_changes > 0;
                    // A rejection has an effect only if it is for index nextIndex - 1 and nextIndex
                    // can still decrease. Once either condition is false, it stays false.
                    let is_current_rejection = || match_index + 1 == next_index;
                    may_unblock
                        || if accepted {
                            match_index > known
                        } else {
                            next_index > known + 1 && is_current_rejection()
                        }
                }
                Some(Role::Follower { .. }) | None => false,
            };
            term < receiver_term || (term == receiver_term && !has_effect)
        }
        _ => false,
    }
}
