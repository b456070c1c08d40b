//! Replays a schedule (a sequence of events from the model checker) in the simulator, and records
//! it as a script.
//!
//! The cluster runs in hold mode, in which messages stay in flight until a command delivers them. A
//! search goal is a sequence of *stages*, written `A then B`, and the script gets an `expect` line
//! for each stage.

pub(crate) mod shrink;

use std::rc::Rc;

use cluster::{
    Cluster, Command, Envelope, EnvelopeId, Event, EventKind, MAX_TIME_US, NetworkEvent, Node,
    ServerEvent, Settings, Violation,
};
use raft::{Effect, LearnerChange, Message, Micros, ServerId, ServerSet, Value};
use script::{MAX_RUN_US, MessageFilter, MessageOp, Selector, Setting};

use crate::event::ScheduleEvent;
use crate::goal::SearchGoal;
use crate::model::{CLIENT_RETRY_US, Model};

/// The maximum total time that we let pass while waiting for a client to retry. It is so short that
/// no server timer fires and no message arrives in the meantime.
const MAX_WAIT_US: Micros = 40_000;

/// If a wait ends after this time, we pause the servers for the whole wait, so that their
/// heartbeats do not fill the network.
const MAX_UNPAUSED_US: Micros = 1_000_000;

/// Completes all pending disk writes in a copy of the cluster. Returns the copy and the script
/// lines that complete the writes.
///
/// Call this before converting a cluster to a starting state. Otherwise the conversion would lose
/// the replies that are waiting for those writes.
#[must_use]
pub fn flush_disks(cluster: &Cluster) -> (Cluster, String) {
    let mut simulation = Simulation::with_cluster(cluster.clone());
    simulation.prepare(cluster.writing().map(Command::Resume));
    let lines = simulation.setup.iter().map(|line| line.to_string() + "\n").collect();
    (simulation.cluster, lines)
}

/// A line of the recorded script.
#[derive(Clone, Debug)]
pub(crate) struct Line {
    pub(crate) command: script::Instruction,
    /// The events that the line caused.
    pub(crate) events: Vec<Event>,
}

/// A simulated cluster and the script that has been run on it.
#[derive(Clone, Debug)]
pub(crate) struct Simulation {
    cluster: Cluster,
    /// The setup instructions at the start of the script.
    setup: Vec<script::Instruction>,
    lines: Vec<Line>,
    /// The number of goal stages reached.
    stages_reached: usize,
    /// Whether the model has lease reads. If it does, we never force an election, because a forced
    /// election would invalidate any lease.
    respects_leases: bool,
    /// Whether the script creates its own cluster.
    creates_cluster: bool,
    /// Whether we have advanced the clock while all servers were paused. If so, messages may still
    /// be in flight after their arrival time.
    has_waited_paused: bool,
    /// The time at which the last wait ended.
    waited_until: Micros,
    /// The servers with stalled disks. All other disks complete each write before the next event.
    stalled: ServerSet,
}

impl Simulation {
    /// Creates a fresh cluster for the model, in hold mode. The rules listed in `model.broken` are
    /// disabled.
    ///
    /// # Panics
    /// Panics if the model is invalid.
    pub(crate) fn new(model: &Model) -> Self {
        let settings = model.settings();
        let cluster = Cluster::new(settings).expect("a valid model has valid settings");
        let mut simulation = Self {
            respects_leases: model.leases.is_some(),
            creates_cluster: true,
            ..Self::with_cluster(cluster)
        };
        simulation.setup.push(script::Instruction::Cluster(model.servers));
        let settings = Setting::changes(&Settings::default(), &settings);
        simulation.setup.extend(settings.into_iter().map(script::Instruction::Set));
        let broken = model.broken.iter().map(Command::Break);
        simulation.prepare(broken.chain([Command::Hold]));
        simulation
    }

    /// Works like [`Self::new`], but discards the setup instructions. The simulations stored in
    /// search states do not need a script.
    pub(crate) fn unscripted(model: &Model) -> Self {
        Self { setup: Vec::new(), ..Self::new(model) }
    }

    /// Creates a simulation from an existing cluster. The simulation switches to hold mode, resumes
    /// all servers and turns off random duplication. Partitions are left in place, because a
    /// command can deliver a message across a partition.
    pub(crate) fn from_cluster(cluster: &Cluster, model: &Model) -> Self {
        let mut simulation =
            Self { respects_leases: model.leases.is_some(), ..Self::with_cluster(cluster.clone()) };
        let resumed = cluster.servers().iter().map(Command::Resume);
        simulation.prepare([Command::Hold].into_iter().chain(resumed));
        let settings = cluster.settings();
        // With leases, leave duplication on, because changing the settings would end every lease.
        if settings.duplication_percent > 0 && !simulation.respects_leases {
            let no_duplication = Settings { duplication_percent: 0, ..*settings };
            simulation.prepare([Command::set(no_duplication)].into_iter());
        }
        simulation
    }

    fn with_cluster(cluster: Cluster) -> Self {
        Self {
            cluster,
            setup: Vec::new(),
            lines: Vec::new(),
            stages_reached: 0,
            respects_leases: false,
            creates_cluster: false,
            has_waited_paused: false,
            waited_until: 0,
            stalled: ServerSet::default(),
        }
    }

    /// Applies the commands and adds them to the script's setup. Skips any command that the cluster
    /// rejects.
    fn prepare(&mut self, commands: impl Iterator<Item = Command>) {
        for command in commands {
            self.try_command(command);
        }
        self.finish_writes();
        let lines = std::mem::take(&mut self.lines);
        self.setup.extend(lines.into_iter().map(|line| line.command));
    }

    pub(crate) fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    /// Returns whether the script creates its own cluster rather than continuing an existing one.
    pub(crate) fn creates_cluster(&self) -> bool {
        self.creates_cluster
    }

    pub(crate) fn is_stalled(&self, server: ServerId) -> bool {
        self.stalled.contains(server)
    }

    /// Clears the recorded script lines and returns the messages that were sent while they ran.
    pub(crate) fn take_sent(&mut self) -> impl Iterator<Item = Rc<Envelope>> {
        self.lines.drain(..).flat_map(|line| line.events).filter_map(|event| match event.kind {
            EventKind::Network(NetworkEvent::Sent(envelope)) => Some(envelope),
            _ => None,
        })
    }

    /// Returns the setup instructions at the start of the script.
    pub(crate) fn setup(&self) -> &[script::Instruction] {
        &self.setup
    }

    pub(crate) fn violation(&self) -> Option<Violation> {
        self.cluster.violation().copied()
    }

    pub(crate) fn lines(&self) -> &[Line] {
        &self.lines
    }

    /// Records an `expect` line for each newly reached stage of the goal. Stages must be reached in
    /// order.
    pub(crate) fn record_stages(&mut self, goal: &SearchGoal) {
        while let Some(next) = goal.stages().get(self.stages_reached)
            && next.hold(&self.cluster)
        {
            let command = script::Instruction::Expect(next.clone());
            self.lines.push(Line { command, events: Vec::new() });
            self.stages_reached += 1;
        }
    }

    /// Returns whether every stage of the goal has been reached.
    pub(crate) fn is_reached(&self, goal: &SearchGoal) -> bool {
        if goal.is_any_violation() {
            return self.violation().is_some();
        }
        self.stages_reached == goal.stages().len()
    }

    /// Applies an event and returns whether it was possible. An impossible event changes nothing,
    /// except that time may have passed while a client waited.
    pub(crate) fn perform(&mut self, event: &ScheduleEvent) -> bool {
        let is_applied = self.apply_event(event);
        self.finish_writes();
        is_applied
    }

    fn finish_writes(&mut self) {
        for server in self.cluster.writing().collect::<ServerSet>().difference(self.stalled).iter()
        {
            while self.try_command(Command::FinishWrite(server)) {}
        }
    }

    /// Replaces the set of servers with stalled disks, and returns whether it changed.
    fn set_stalled(&mut self, stalled: ServerSet) -> bool {
        std::mem::replace(&mut self.stalled, stalled) != stalled
    }

    /// Applies an event, but does not complete the disk writes that it causes.
    fn apply_event(&mut self, event: &ScheduleEvent) -> bool {
        match *event {
            ScheduleEvent::Timeout(server) if self.respects_leases => {
                self.expire_election_timer(server)
            }
            ScheduleEvent::Timeout(server) => self.try_command(Command::Timeout(server)),
            ScheduleEvent::Heartbeat(leader) => self.try_command(Command::Heartbeat(leader)),
            ScheduleEvent::Deliver(from, to, ref message) => {
                self.with_message(from, to, message, MessageOp::Deliver)
            }
            ScheduleEvent::Duplicate(from, to, ref message) => {
                self.with_message(from, to, message, MessageOp::Duplicate)
            }
            ScheduleEvent::Request(leader, value) => self.request(leader, value),
            ScheduleEvent::Retry(leader) => self.repeat(leader),
            ScheduleEvent::Crash(server) => {
                self.stalled = self.stalled.without(server);
                self.try_command(Command::Crash(server))
            }
            ScheduleEvent::Restart(server) => self.try_command(Command::Restart(server)),
            ScheduleEvent::Read(server) if self.leads(server) => {
                self.try_command(Command::Read(Some(server)))
            }
            ScheduleEvent::Read(server) => self.try_command(Command::FollowerRead(server)),
            ScheduleEvent::Wipe(server) => self.try_command(Command::Wipe(server)),
            ScheduleEvent::Members(target) => self.try_command(Command::ChangeMembers(target)),
            ScheduleEvent::Wait(span) => self.wait(span),
            ScheduleEvent::Drop(from, to, ref message) => {
                self.with_message(from, to, message, MessageOp::Drop)
            }
            ScheduleEvent::SetTimer(server, left) => {
                self.try_command(Command::SetTimer(server, left))
            }
            ScheduleEvent::Pause(server) => self.try_command(Command::Pause(server)),
            ScheduleEvent::Resume(server) => self.try_command(Command::Resume(server)),
            ScheduleEvent::Snapshot(server) => self.try_command(Command::TakeSnapshot(server)),
            ScheduleEvent::Transfer(from, to) => self.try_command(Command::Transfer(from, to)),
            ScheduleEvent::Demote(server) => {
                self.try_command(Command::ChangeLearner(LearnerChange::Demote, server))
            }
            ScheduleEvent::Stall(server) => self.set_stalled(self.stalled.with(server)),
            ScheduleEvent::Write(server) => self.set_stalled(self.stalled.without(server)),
        }
    }

    /// Lets the election timer fire without forcing the election. Fails if the server has heard
    /// from a leader too recently.
    fn expire_election_timer(&mut self, id: ServerId) -> bool {
        let server = self.cluster.node(id).and_then(Node::up);
        let may_campaign =
            server.is_some_and(|it| it.owes_lease_until(self.cluster.now()).is_none());
        if !may_campaign || !self.try_command(Command::SetTimer(id, 0)) {
            return false;
        }
        if self.has_waited_paused {
            self.drop_all();
        }
        self.run(0)
    }

    fn drop_all(&mut self) {
        let mut events = Vec::new();
        while let Some(id) = self.cluster.network().envelopes().first().map(|envelope| envelope.id)
            && self.cluster.apply(&Command::Drop(id), &mut events).is_ok()
        {}
        let all = Selector::Matching(MessageFilter::default());
        let command = script::Instruction::Messages(MessageOp::Drop, all);
        self.lines.extend((!events.is_empty()).then_some(Line { command, events }));
    }

    /// Advances the clock with all servers paused, so that no message arrives and no write
    /// completes.
    fn wait_paused(&mut self, until: Micros) {
        let servers = self.cluster.servers();
        let paused: ServerSet =
            servers.iter().filter(|&id| self.try_command(Command::Pause(id))).collect();
        while self.cluster.now() < until && self.run(MAX_RUN_US.min(until - self.cluster.now())) {}
        for id in paused.iter() {
            self.try_command(Command::Resume(id));
            if self.respects_leases || self.has_sessions() {
                self.try_command(Command::SetTimer(id, MAX_WAIT_US));
            }
        }
        self.has_waited_paused = true;
    }

    /// Advances the clock, postponing election timers that would fire in the meantime.
    fn wait(&mut self, span: Micros) -> bool {
        let until = self.cluster.now().saturating_add(span);
        // A client cannot be paused, so during a long wait its retries would fill the logs.
        let has_pending_requests = self.has_sessions() && self.cluster.clients().waiting() > 0;
        if until > MAX_TIME_US || (has_pending_requests && span > MAX_UNPAUSED_US) {
            return false;
        }
        self.waited_until = until;
        if has_pending_requests
            || !self.creates_cluster
            || until > MAX_UNPAUSED_US
            || !self.stalled.is_empty()
        {
            self.wait_paused(until);
            return true;
        }
        for id in self.cluster.servers().iter() {
            let timer = self.cluster.node(id).and_then(|it| it.up()?.role().election_timer());
            if timer.is_some_and(|timer| timer.ends_at <= until) {
                self.try_command(Command::SetTimer(id, span + MAX_WAIT_US));
            }
        }
        self.run(span)
    }

    fn run(&mut self, span: Micros) -> bool {
        self.try_command_as(
            script::Instruction::Run(span),
            &Command::Run(self.cluster.now() + span),
        )
    }

    fn try_command(&mut self, command: Command) -> bool {
        self.try_command_as(script::Instruction::apply(command.clone()), &command)
    }

    /// Applies `command` and records it as `instruction`. Returns whether the cluster accepted it.
    fn try_command_as(&mut self, instruction: script::Instruction, command: &Command) -> bool {
        let mut events = Vec::new();
        let is_accepted = self.cluster.apply(command, &mut events).is_ok();
        if is_accepted {
            self.lines.push(Line { command: instruction, events });
        }
        is_accepted
    }

    /// Applies `action` to the oldest matching message.
    fn with_message(
        &mut self,
        from: ServerId,
        to: ServerId,
        message: &Message,
        action: MessageOp,
    ) -> bool {
        let is_match = |envelope: &&Rc<Envelope>| {
            (envelope.from, envelope.to) == (from, to) && envelope.message == *message
        };
        let Some(id) =
            self.cluster.network().envelopes().iter().find(is_match).map(|envelope| envelope.id)
        else {
            return false;
        };
        let kind = Some(message.kind());
        let filter = MessageFilter { from: Some(from), to: Some(to), kind };
        self.try_command_as(
            script::Instruction::Messages(action, self.selector(id, filter)),
            &action.to(id),
        )
    }

    /// Returns a script selector for this message. If it is the oldest or the newest message that
    /// matches `filter`, the selector uses the filter. Otherwise it uses the message's number.
    fn selector(&self, id: EnvelopeId, filter: MessageFilter) -> Selector {
        let mut matching =
            self.cluster.network().envelopes().iter().filter(|envelope| filter.matches(envelope));
        let oldest = matching.next().map(|envelope| envelope.id);
        let newest = matching.next_back().map(|envelope| envelope.id).or(oldest);
        if oldest == Some(id) {
            Selector::Matching(filter)
        } else if newest == Some(id) {
            Selector::Newest(filter)
        } else {
            Selector::Number(id)
        }
    }

    fn has_sessions(&self) -> bool {
        self.cluster.settings().client_retry_us.is_some()
    }

    fn leads(&self, server: ServerId) -> bool {
        self.cluster.leaders().any(|leader| leader.id() == server)
    }

    fn request(&mut self, leader: ServerId, value: Value) -> bool {
        self.leads(leader) && self.try_command(Command::Request(Some(leader), value))
    }

    /// Lets the client resend its command to one server after another until `leader` accepts it.
    /// Fails if another server accepts the command first.
    fn repeat(&mut self, leader: ServerId) -> bool {
        if !self.leads(leader) || self.cluster.clients().waiting() == 0 {
            return false;
        }
        let before = self.clone();
        let mut events = Vec::new();
        let mut waited = 0;
        while self.cluster.now() + CLIENT_RETRY_US <= self.waited_until + MAX_WAIT_US {
            waited += CLIENT_RETRY_US;
            let until = self.cluster.now() + CLIENT_RETRY_US;
            let from = events.len();
            if self.cluster.apply(&Command::Run(until), &mut events).is_err() {
                break;
            }
            let appender = events[from..].iter().find_map(appending_server);
            if appender == Some(leader) {
                self.lines.push(Line { command: script::Instruction::Run(waited), events });
                return true;
            }
            if appender.is_some() {
                break;
            }
        }
        *self = before;
        false
    }
}

/// Returns the server that appended an entry in this event, if any.
fn appending_server(event: &Event) -> Option<ServerId> {
    match &event.kind {
        EventKind::Server(ServerEvent::Effect(server, effect))
            if matches!(effect.effect, Effect::Appended { .. }) =>
        {
            Some(*server)
        }
        _ => None,
    }
}
