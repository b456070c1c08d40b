//! The interpreter that executes script lines on a simulated cluster.
//!
//! Scripts are untrusted, so every line is charged against a *work* limit, measured in events.
//! `boot` lines give servers their initial persistent state. In *hold mode*, the clock is paused
//! and messages stay in flight until a line delivers them.

use std::ops::ControlFlow;
use std::rc::Rc;

use cluster::{
    self, ClientEvent, ClockMove, Cluster, Envelope, EnvelopeId, Event, EventKind, FaultInjector,
    MAX_TIME_US, Mode, NetworkEvent, Node, ReadEvent, Rejection, Settings, SettingsError,
};
use raft::{
    AppendEntries, InstallSnapshot, LearnerChange, Message, Micros, Persistent, ServerId, ServerSet,
};
use text::key;

use crate::language::condition::{Conditions, no_such_server};
use crate::language::instruction::{Instruction, MessageOp, Selector, Setting};
use crate::language::notation::MessageFilter;
use crate::limits::{MAX_EVENTS_PER_SCRIPT, MAX_RUN_US, MAX_STEPS_PER_LINE, MAX_UNTIL_US};
use crate::runner::sink::{EarlyExit, EventSink, Listener};
use crate::runner::statement::{Error, Statement};
use crate::sentence::{Sentence, SentencePart};

/// Examining this many entries or messages costs as much as one event.
const ITEMS_PER_EVENT: usize = 64;

/// Carrying this many entries in a message costs as much as one event.
const ENTRIES_PER_EVENT: usize = 4;

/// Returning this many bytes from a read costs as much as one event.
const BYTES_PER_EVENT: usize = 256;

/// An interpreter for scripts. It owns a cluster, which initially has five servers.
#[derive(Clone, Debug)]
pub struct Runner {
    cluster: Cluster,
    /// The initial states from `boot` lines. If a setting changes before the first event, we
    /// rebuild the cluster and apply these states again.
    boots: Vec<(ServerId, Persistent)>,
    /// Whether a `boot!` line has disabled the check that Raft can reach the initial state.
    skips_reachability_check: bool,
    /// Whether a `run` line has started the clock. Even `run 0ms` counts.
    started: bool,
    faults: FaultInjector,
    /// The work done so far, measured in events.
    work_done: usize,
    /// The work limit, measured in events.
    limit: usize,
    /// The changes made to the cluster since [`Runner::record`] was called.
    record: Option<Vec<AppliedChange>>,
}

/// A change that a script line made to the cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum AppliedChange {
    /// The cluster was recreated with these settings. The commands restore the servers' initial
    /// states and the clock mode.
    Fresh(Box<Settings>, Vec<cluster::Command>),
    /// A command was applied.
    Command(cluster::Command),
}

impl Default for Runner {
    fn default() -> Self {
        Self::new()
    }
}

impl Runner {
    /// Creates a runner with the default cluster and a work limit of [`MAX_EVENTS_PER_SCRIPT`].
    #[must_use]
    pub fn new() -> Self {
        Self::with_limit(MAX_EVENTS_PER_SCRIPT)
    }

    /// Creates a runner with the default cluster and the given work limit, which is measured in
    /// events.
    #[must_use]
    pub fn with_limit(limit: usize) -> Self {
        let cluster = Cluster::new(Settings::default()).expect("the default settings are valid");
        Self {
            cluster,
            boots: Vec::new(),
            skips_reachability_check: false,
            started: false,
            faults: FaultInjector::default(),
            work_done: 0,
            limit,
            record: None,
        }
    }

    /// Returns the current cluster.
    #[must_use]
    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    /// Replaces the runner's cluster, so that later lines continue from `cluster`.
    pub fn adopt(&mut self, cluster: Cluster) {
        self.cluster = cluster;
    }

    /// Starts recording the changes made to the cluster.
    pub fn record(&mut self) {
        self.record = Some(Vec::new());
    }

    /// Returns the changes made to the cluster since [`Runner::record`] was called, and stops
    /// recording.
    pub fn take_record(&mut self) -> Vec<AppliedChange> {
        self.record.take().unwrap_or_default()
    }

    /// Consumes the runner and returns its cluster.
    #[must_use]
    pub fn into_cluster(self) -> Cluster {
        self.cluster
    }

    /// Executes a line and appends its events to `events`.
    ///
    /// # Errors
    /// Fails if the line cannot be executed or an expectation does not hold. The events before the
    /// failure are still appended.
    pub fn run_line(&mut self, line: &Statement, events: &mut Vec<Event>) -> Result<(), Error> {
        let result = self.run(&line.command, events);
        result.map_err(|sentence| line.error(sentence))
    }

    /// Executes a line and streams its events to `listener` in batches, so that memory use does not
    /// grow with the length of the run. Returns `Break` if the listener asked to stop.
    ///
    /// # Errors
    /// Fails if the line cannot be executed or an expectation does not hold. The events before the
    /// failure are still passed to the listener.
    pub fn run_line_to(
        &mut self,
        line: &Statement,
        listener: &mut Listener<'_>,
    ) -> Result<ControlFlow<()>, Error> {
        let mut sink = EventSink { events: &mut Vec::new(), listener: Some(listener) };
        let result = self.execute(&line.command, &mut sink);
        let flushed = sink.flush(&self.cluster);
        EarlyExit::into_flow(result.and(flushed)).map_err(|sentence| line.error(sentence))
    }

    /// Executes an instruction and appends its events to `events`.
    ///
    /// # Errors
    /// Fails if the instruction cannot be executed or an expectation does not hold.
    pub fn run(&mut self, command: &Instruction, events: &mut Vec<Event>) -> Result<(), Sentence> {
        let mut sink = EventSink { events, listener: None };
        EarlyExit::into_flow(self.execute(command, &mut sink)).map(|_| ())
    }

    fn execute(
        &mut self,
        command: &Instruction,
        events: &mut EventSink<'_>,
    ) -> Result<(), EarlyExit> {
        self.charge(1)?;
        if command.starts_simulation() {
            self.check_reachable()?;
        }
        match command {
            Instruction::Cluster(servers) => {
                let settings = Settings { servers: *servers, ..*self.cluster.settings() };
                self.boots.clear();
                self.faults = FaultInjector::default();
                self.skips_reachability_check = false;
                self.started = false;
                Ok(self.rebuild(settings)?)
            }
            Instruction::Seed(seed) => Ok(self.seed(*seed)?),
            Instruction::Set(setting) => self.set(*setting, events),
            Instruction::Run(time) => self.run_for(*time, events),
            Instruction::Step(count) => self.step(*count, events),
            Instruction::Until(condition) => self.until(condition, events),
            Instruction::Apply { commands } => self.apply_all(commands, events),
            Instruction::BootUnchecked(server, persistent) => {
                self.skips_reachability_check = true;
                self.apply_all(&[cluster::Command::Boot(*server, persistent.clone())], events)
            }
            Instruction::Messages(MessageOp::Deliver, selector) => self.deliver(selector, events),
            Instruction::Messages(action, selector) => {
                let envelopes = self.select(selector)?;
                envelopes
                    .into_iter()
                    .try_for_each(|envelope| self.apply(&action.to(envelope), events))
            }
            Instruction::Settle => self.settle(events),
            Instruction::InjectFaults(percent) => self.set_fault_rate(*percent, events),
            Instruction::SplitVote => {
                self.apply(&cluster::Command::SplitVote, events)?;
                self.finish_split_vote(events)
            }
            Instruction::FinishSplitVote => self.finish_split_vote(events),
            Instruction::AtLeader(line) => {
                let leader = self.cluster.leader().ok_or(Rejection::NoLeader)?;
                self.execute(line.for_leader(leader), events)
            }
            Instruction::Add(servers) => {
                let target = self.current_members().union(*servers);
                self.apply(&cluster::Command::ChangeMembers(target), events)
            }
            Instruction::Remove(servers) => {
                let target = self.current_members().difference(*servers);
                let change = match self.only_learner(*servers) {
                    Some(learner) => {
                        cluster::Command::ChangeLearner(LearnerChange::Remove, learner)
                    }
                    None => cluster::Command::ChangeMembers(target),
                };
                self.apply(&change, events)
            }
            Instruction::Expect(condition) => Ok(self.expect(condition)?),
            Instruction::Goal(goal) => Ok(self.check_servers(goal.servers())?),
            Instruction::Talk(_) | Instruction::Limit(_) => Ok(()),
            Instruction::Ask(servers) => Ok(self.check_servers(*servers)?),
            Instruction::You(action) => self.execute(action, events),
        }
    }

    fn apply(
        &mut self,
        command: &cluster::Command,
        events: &mut EventSink<'_>,
    ) -> Result<(), EarlyExit> {
        let before = events.events.len();
        let applied = self.apply_and_record(command, events);
        self.charge(work_cost(&self.cluster, &events.events[before..]))?;
        applied?;
        events.flush_if_full(&self.cluster)
    }

    fn apply_and_record(
        &mut self,
        command: &cluster::Command,
        events: &mut EventSink<'_>,
    ) -> Result<(), Rejection> {
        self.cluster.apply(command, events.events)?;
        if let Some(record) = &mut self.record {
            record.push(AppliedChange::Command(command.clone()));
        }
        Ok(())
    }

    /// Returns the learner if `servers` consists of a single learner and nothing else.
    fn only_learner(&self, servers: ServerSet) -> Option<ServerId> {
        let learners = self.cluster.configuration().learners();
        servers.iter().next().filter(|&it| servers.len() == 1 && learners.contains(it))
    }

    /// Returns the membership that `add` and `remove` modify. During a membership change, that is
    /// the new configuration.
    fn current_members(&self) -> ServerSet {
        let configuration = self.cluster.configuration();
        configuration.new_members().unwrap_or(configuration.old())
    }

    /// Adds to the work done, and fails if the total exceeds the limit.
    fn charge(&mut self, work: usize) -> Result<(), Sentence> {
        self.work_done = self.work_done.saturating_add(work);
        if self.work_done <= self.limit {
            return Ok(());
        }
        Err(Sentence::with(key!("error-too-much-work"), [("most", self.limit.into())]))
    }

    /// Checks that Raft can reach the initial state given by the `boot` lines. The first line that
    /// starts the simulation runs this check automatically, so you only need to call it for a
    /// script that may end right after its `boot` lines.
    ///
    /// # Errors
    /// Fails if that state is unreachable. The error names the Raft invariant that it violates.
    pub fn check_reachable(&self) -> Result<(), Sentence> {
        if self.skips_reachability_check
            || self.boots.is_empty()
            || self.has_started()
            || self.is_stopped()
        {
            return Ok(());
        }
        self.cluster.reason_unreachable().map_or(Ok(()), |reason| {
            let reason = SentencePart::from(Sentence::from(reason));
            Err(Sentence::with(key!("error-unreachable"), [("why", reason)]))
        })
    }

    fn ensure_not_stopped(&self) -> Result<(), Sentence> {
        match self.cluster.violation() {
            Some(violation) => Err(Rejection::Stopped(violation.property()).into()),
            None => Ok(()),
        }
    }

    fn is_stopped(&self) -> bool {
        self.cluster.violation().is_some()
    }

    /// Returns whether the run has started.
    fn has_started(&self) -> bool {
        self.started || self.cluster.steps() > 0 || self.cluster.now() > 0
    }

    /// Recreates the cluster with these settings, keeping the clock mode and the states from `boot`
    /// lines.
    fn rebuild(&mut self, settings: Settings) -> Result<(), Sentence> {
        let mut cluster = Cluster::new(settings)?;
        let mode = mode_command(self.cluster.mode());
        let boots = self
            .boots
            .iter()
            .map(|(id, persistent)| cluster::Command::Boot(*id, persistent.clone()));
        let setup: Vec<_> = boots.chain([mode]).collect();
        // These events were already reported when the original lines ran.
        let mut discarded = Vec::new();
        for command in &setup {
            cluster.apply(command, &mut discarded)?;
        }
        self.cluster = cluster;
        if let Some(record) = &mut self.record {
            record.push(AppliedChange::Fresh(Box::new(settings), setup));
        }
        Ok(())
    }

    fn seed(&mut self, seed: u64) -> Result<(), Sentence> {
        if self.has_started() {
            return Err(Sentence::of(key!("error-seed-too-late")));
        }
        self.rebuild(Settings { seed, ..*self.cluster.settings() })
    }

    /// Changes a setting. Before the first event, this rebuilds the cluster with new random
    /// timeouts, so that the order of setup lines does not matter.
    fn set(&mut self, setting: Setting, events: &mut EventSink<'_>) -> Result<(), EarlyExit> {
        let settings = setting.applied_to(*self.cluster.settings());
        if self.has_started() {
            return self.apply(&cluster::Command::set(settings), events);
        }
        Ok(self.rebuild(settings)?)
    }

    /// Disables or restores a rule. Before the first event, this rebuilds the cluster just as
    /// [`Self::set`] does, because one of the rules controls whether timeouts are randomized.
    fn toggle_rule(
        &mut self,
        command: &cluster::Command,
        events: &mut EventSink<'_>,
    ) -> Result<(), EarlyExit> {
        self.apply(command, events)?;
        if !self.has_started() {
            self.rebuild(*self.cluster.settings())?;
        }
        Ok(())
    }

    /// Applies the commands in order, stopping at a safety violation.
    fn apply_all(
        &mut self,
        commands: &[cluster::Command],
        events: &mut EventSink<'_>,
    ) -> Result<(), EarlyExit> {
        for command in commands {
            match command {
                cluster::Command::Break(_) | cluster::Command::Restore(_) => {
                    self.toggle_rule(command, events)?;
                }
                cluster::Command::Boot(server, persistent) => {
                    self.apply(command, events)?;
                    self.boots.push((*server, persistent.clone()));
                }
                _ => self.apply(command, events)?,
            }
            if self.is_stopped() {
                break;
            }
        }
        Ok(())
    }

    fn step(&mut self, count: u64, events: &mut EventSink<'_>) -> Result<(), EarlyExit> {
        if count > MAX_STEPS_PER_LINE {
            let parts = [("most", MAX_STEPS_PER_LINE.into())];
            return Err(Sentence::with(key!("error-too-many-steps"), parts).into());
        }
        for _ in 0..count {
            self.apply(&cluster::Command::Step, events)?;
            if self.is_stopped() {
                break;
            }
        }
        Ok(())
    }

    fn run_for(&mut self, time: Micros, events: &mut EventSink<'_>) -> Result<(), EarlyExit> {
        if time > MAX_RUN_US {
            let hours = MAX_RUN_US / 3_600_000_000;
            return Err(Sentence::with(key!("error-run-too-long"), [("most", hours.into())]).into());
        }
        self.ensure_not_stopped()?;
        self.started = true;
        self.run_clock(time, None, events)
    }

    fn until(
        &mut self,
        conditions: &Conditions,
        events: &mut EventSink<'_>,
    ) -> Result<(), EarlyExit> {
        self.check_servers(conditions.servers())?;
        self.run_clock(MAX_UNTIL_US, Some(conditions), events)?;
        if conditions.hold(&self.cluster) {
            return Ok(());
        }
        self.ensure_not_stopped()?;
        let parts = [
            ("condition", conditions.to_string().into()),
            ("seconds", (MAX_UNTIL_US / 1_000_000).into()),
            ("actual", conditions.actual(&self.cluster).into()),
        ];
        Err(Sentence::with(key!("error-not-within"), parts).into())
    }

    /// Runs the clock for `time`, or until `goal` is met. The clock runs even in hold mode.
    fn run_clock(
        &mut self,
        time: Micros,
        goal: Option<&Conditions>,
        events: &mut EventSink<'_>,
    ) -> Result<(), EarlyExit> {
        let end = self.cluster.now() + time;
        if end > MAX_TIME_US {
            return Err(Rejection::TimeTooLong.into());
        }
        let mode = mode_command(self.cluster.mode());
        self.apply(&cluster::Command::Flow, events)?;
        let result = self.advance_to(end, goal, events);
        self.apply_and_record(&mode, events)?;
        result
    }

    fn advance_to(
        &mut self,
        end: Micros,
        goal: Option<&Conditions>,
        events: &mut EventSink<'_>,
    ) -> Result<(), EarlyExit> {
        while !self.is_stopped() && !self.is_reached(goal)? {
            let next = self.cluster.next().map(|(at, _)| at);
            let goal_at = goal.and_then(|goal| goal.next_deadline(&self.cluster));
            let stop_at = goal_at.filter(|goal_at| *goal_at <= end).unwrap_or(end);
            let now = self.cluster.now();
            match self.faults.next_move(now, next, stop_at) {
                ClockMove::Step => self.apply(&cluster::Command::Step, events)?,
                ClockMove::Tick(at) => self.inject_fault(at, events)?,
                ClockMove::Finish if now >= stop_at => break,
                ClockMove::Finish => self.apply(&cluster::Command::Run(stop_at), events)?,
            }
        }
        Ok(())
    }

    /// Sets the fault injection rate. Turning injection off repairs all faults.
    fn set_fault_rate(
        &mut self,
        percent: Option<u8>,
        events: &mut EventSink<'_>,
    ) -> Result<(), EarlyExit> {
        // The parser rejects this too, but an instruction can also be built directly.
        if percent.is_some_and(|percent| percent > 100) {
            return Err(Sentence::from(SettingsError::Percent).into());
        }
        let was_on = self.faults.set_percent(percent).is_some();
        while was_on
            && percent.is_none()
            && !self.is_stopped()
            && let Some(repair) = self.cluster.next_repair()
        {
            self.apply(&repair, events)?;
        }
        Ok(())
    }

    fn inject_fault(&mut self, at: Micros, events: &mut EventSink<'_>) -> Result<(), EarlyExit> {
        self.apply(&cluster::Command::Run(at), events)?;
        let command = self.faults.fault(&self.cluster);
        command.map_or(Ok(()), |command| self.apply(&command, events))
    }

    fn is_reached(&mut self, goal: Option<&Conditions>) -> Result<bool, Sentence> {
        let Some(goal) = goal else {
            return Ok(false);
        };
        self.charge(goal.weight(&self.cluster) / ITEMS_PER_EVENT)?;
        Ok(goal.hold(&self.cluster))
    }

    fn expect(&mut self, conditions: &Conditions) -> Result<(), Sentence> {
        self.check_servers(conditions.servers())?;
        self.charge(conditions.weight(&self.cluster) / ITEMS_PER_EVENT)?;
        if conditions.hold(&self.cluster) {
            return Ok(());
        }
        let parts = [
            ("condition", conditions.to_string().into()),
            ("actual", conditions.actual(&self.cluster).into()),
        ];
        Err(Sentence::with(key!("error-not-so"), parts))
    }

    fn check_servers(&self, servers: ServerSet) -> Result<(), Sentence> {
        match servers.iter().find(|server| self.cluster.node(*server).is_none()) {
            Some(server) => Err(no_such_server(server)),
            None => Ok(()),
        }
    }

    /// Returns the IDs of the in-flight messages that a selector matches.
    ///
    /// # Errors
    /// Fails if the selector names an unknown server or its filter matches no message.
    pub fn select(&self, selector: &Selector) -> Result<Vec<EnvelopeId>, Sentence> {
        let filter = match selector {
            Selector::Number(envelope) => return Ok(vec![*envelope]),
            Selector::Matching(filter) | Selector::Newest(filter) => *filter,
        };
        self.check_servers(filter.servers())?;
        let envelopes = || self.envelopes(filter);
        // When picking a single message, we only pick a blocked one if there is no other.
        let is_ready = |envelope: &&Envelope| !self.cluster.is_blocked(envelope);
        let selected: Vec<EnvelopeId> = match selector {
            Selector::Newest(_) => {
                let newest = envelopes().rev().find(is_ready).or_else(|| envelopes().next_back());
                newest.map(|envelope| envelope.id).into_iter().collect()
            }
            _ if filter.names_one_link() => {
                let oldest = envelopes().find(is_ready).or_else(|| envelopes().next());
                oldest.map(|envelope| envelope.id).into_iter().collect()
            }
            _ => envelopes().map(|envelope| envelope.id).collect(),
        };
        if selected.is_empty() {
            return Err(no_matching_message(filter));
        }
        Ok(selected)
    }

    fn envelopes(&self, filter: MessageFilter) -> impl DoubleEndedIterator<Item = &Envelope> {
        let envelopes = self.cluster.network().envelopes().iter().map(Rc::as_ref);
        envelopes.filter(move |envelope| filter.matches(envelope))
    }

    /// Delivers the selected messages, skipping any that cannot be delivered yet. Fails if none of
    /// them can be delivered.
    fn deliver(
        &mut self,
        selector: &Selector,
        events: &mut EventSink<'_>,
    ) -> Result<(), EarlyExit> {
        self.ensure_not_stopped()?;
        let selected = self.select(selector)?;
        let all_blocked = selected.iter().all(|envelope| self.is_blocked(*envelope));
        for envelope in selected {
            if self.is_stopped() {
                break;
            }
            if all_blocked || !self.is_blocked(envelope) {
                self.apply(&cluster::Command::Deliver(envelope), events)?;
            }
        }
        Ok(())
    }

    fn is_blocked(&self, envelope: EnvelopeId) -> bool {
        self.cluster
            .network()
            .envelope(envelope)
            .is_some_and(|envelope| self.cluster.is_blocked(envelope))
    }

    fn settle(&mut self, events: &mut EventSink<'_>) -> Result<(), EarlyExit> {
        self.ensure_not_stopped()?;
        for _ in 0..MAX_STEPS_PER_LINE {
            let is_ready = |envelope: &&Envelope| !self.cluster.is_blocked(envelope);
            let oldest =
                self.envelopes(MessageFilter::default()).find(is_ready).map(|envelope| envelope.id);
            // Once no message is left, complete a pending disk write, which may release a reply.
            let is_up = |server: &ServerId| self.cluster.node(*server).is_some_and(Node::is_up);
            let pending_write =
                || self.cluster.writing().find(is_up).map(cluster::Command::FinishWrite);
            let next = oldest.map(cluster::Command::Deliver).or_else(pending_write);
            let Some(next) = next.filter(|_| !self.is_stopped()) else {
                return Ok(());
            };
            self.apply(&next, events)?;
        }
        Err(Sentence::with(key!("error-not-settled"), [("count", MAX_STEPS_PER_LINE.into())])
            .into())
    }

    fn finish_split_vote(&mut self, events: &mut EventSink<'_>) -> Result<(), EarlyExit> {
        for _ in 0..MAX_STEPS_PER_LINE {
            let forced = self.cluster.split_vote();
            if forced.is_none_or(|split| self.cluster.is_leaderless(split.term))
                || self.is_stopped()
            {
                return Ok(());
            }
            self.apply(&cluster::Command::Step, events)?;
        }
        Err(Sentence::with(key!("error-vote-not-over"), [("count", MAX_STEPS_PER_LINE.into())])
            .into())
    }
}

fn mode_command(mode: Mode) -> cluster::Command {
    match mode {
        Mode::Flow => cluster::Command::Flow,
        Mode::Hold => cluster::Command::Hold,
    }
}

fn no_matching_message(filter: MessageFilter) -> Sentence {
    if filter == MessageFilter::default() {
        Sentence::of(key!("error-no-messages"))
    } else {
        Sentence::with(key!("error-no-such-messages"), [("messages", filter.to_string().into())])
    }
}

/// Returns how much these events count toward the work limit. The cost is higher while many
/// messages are in flight.
pub fn work_cost(cluster: &Cluster, events: &[Event]) -> usize {
    let total: usize = events.iter().map(event_cost).sum();
    total + cluster.network().envelopes().len() / ITEMS_PER_EVENT
}

/// Returns the cost of one event. Events that hold a lot of memory cost more.
fn event_cost(event: &Event) -> usize {
    match &event.kind {
        EventKind::Network(NetworkEvent::Sent(envelope))
        | EventKind::Network(NetworkEvent::Delivered(envelope))
        | EventKind::Network(NetworkEvent::Lost(envelope, _)) => match &envelope.message {
            Message::AppendEntries(AppendEntries { entries, .. }) => {
                1 + entries.len() / ENTRIES_PER_EVENT
            }
            Message::InstallSnapshot(InstallSnapshot { chunk, .. }) => {
                1 + chunk.values().len() / ENTRIES_PER_EVENT
            }
            _ => 1,
        },
        EventKind::Client(ClientEvent::Read(
            _,
            _,
            ReadEvent::Answered(text) | ReadEvent::Stale(text),
        )) => 1 + text.len() / BYTES_PER_EVENT,
        _ => 1,
    }
}

impl Statement {
    /// Checks that Raft can reach the state given by the `boot` lines so far. See
    /// [`Runner::check_reachable`].
    ///
    /// # Errors
    /// Fails if that state is unreachable. The error names the Raft invariant that it violates.
    pub fn check_reachable(&self, runner: &Runner) -> Result<(), Error> {
        runner.check_reachable().map_err(|message| Error { line: self.number, message })
    }
}
