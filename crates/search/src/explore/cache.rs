//! Runs server steps and safety checks for the model checker, and caches their results.
//!
//! Search states share as much data as possible: a step allocates only the parts that it changes.
//! The *history* of a state is what the safety checker remembers about the past, such as the leader
//! of each term. A *full simulation* is a complete simulated cluster. A state holds a full
//! simulation only if the search has to model something besides the servers, such as timers or
//! disks.

use std::collections::HashMap;
use std::rc::Rc;
use std::sync::Arc;

use cluster::{Cluster, Node, Safety, Settings, Violation};
use foldhash::fast::FixedState;
use raft::{
    self, DurablePoint, Effect, Input, Micros, Persistent, Server, ServerId, ServerSet, Term,
};
use rand_pcg::Pcg32;

use crate::explore::log_pruning::RequiredLogs;
use crate::explore::monitor::GoalMonitor;
use crate::goal::SearchGoal;
use crate::model::Model;
use crate::model::extras::Extra;
use crate::replay::Simulation;
use crate::state::fingerprint::{self, ServerDigests, TrackedFields, hash_of};
use crate::state::{CheckerHistory, DigestedEnvelope, SearchState, ServerState, Usage};

/// The approximate size limit of the cache, in bytes. When the cache outgrows this limit, we clear
/// it, which slows the search for a while.
const MAX_CACHE_BYTES: usize = 64 << 20;

/// The result of a server's step.
#[derive(Debug)]
struct StepResult {
    server_state: Arc<ServerState>,
    sent: Box<[Arc<DigestedEnvelope>]>,
    /// The events that the step produced, other than sending messages. Empty if the step cannot
    /// affect the safety checker.
    step_events: Box<[raft::StepEvent]>,
    id: u32,
}

/// The result of checking a step: the safety checker's new history, and the violation, if any.
type CheckResult = (Arc<CheckerHistory>, Option<Violation>);

/// The configuration of a search, and a cache of step results. Caching works because servers are
/// deterministic, and it pays off because most steps recur in many search states.
#[derive(Debug)]
pub(crate) struct StepCache {
    pub(crate) model: Model,
    /// The monitor for the goal's conditions, or `None` if the goal is any safety violation.
    pub(crate) monitor: Option<GoalMonitor>,
    /// The cluster settings.
    pub(crate) settings: Settings,
    /// The highest term in which an election may start.
    pub(crate) max_term: Term,
    /// The value of the first client request, as an ASCII letter. Later requests use the letters
    /// that follow it.
    pub(crate) first_letter: u8,
    /// Whether the search can deliver messages that were already in flight when it started.
    pub(crate) has_initial_messages: bool,
    /// Whether ReadIndex messages and their replies are the only ones that can be delayed.
    pub(crate) delays_only_reads: bool,
    /// Whether each state holds a full simulation.
    has_simulations: bool,
    /// The optional parts of a server's state that the fingerprint includes.
    tracked: TrackedFields,
    /// Whether the goal depends only on the logs and no rule is disabled. If so, we can skip the
    /// safety checker, and we only need to try the elections that a minimal quorum decides.
    pub(crate) only_logs_matter: bool,
    pub(crate) required_logs: RequiredLogs,
    /// The messages sent by the current action.
    pub(crate) sent: Vec<Arc<DigestedEnvelope>>,
    step_events: Vec<raft::StepEvent>,
    /// Interned server states, by digest.
    servers: Cache<u64, Arc<ServerState>>,
    /// Interned checker histories, by digest.
    histories: Cache<u64, Arc<CheckerHistory>>,
    /// Step results, by server state, time and input.
    steps: Cache<(u32, Micros, u64), Arc<StepResult>>,
    /// Checker results, by history and step.
    checks: Cache<(u32, u32), CheckResult>,
    next_id: u32,
    cached_bytes: usize,
}

type Cache<K, V> = HashMap<K, V, FixedState>;

impl StepCache {
    /// Creates the cache that is used to search for `goal`. The model must be valid.
    pub(crate) fn new(model: Model, goal: &SearchGoal) -> Self {
        Self {
            model,
            monitor: (!goal.is_any_violation()).then(|| GoalMonitor::new(goal, &model)),
            settings: model.broken_settings(),
            max_term: Term::from(model.bounds.terms),
            first_letter: b'a',
            has_initial_messages: false,
            delays_only_reads: false,
            has_simulations: goal.needs_simulation() || model.needs_simulation(),
            tracked: TrackedFields {
                known_leaders: model.depends_on_known_leaders() || goal.depends_on_known_leaders(),
                leader_contact: model.bounds.membership_changes > 0
                    || model.leases.is_some()
                    || model.extras.has(Extra::PreVote),
                clocks: model.leases.map(|_| model.settings().clocks),
                initial_members: model.bounds.wipes > 0 && model.bounds.membership_changes > 0,
            },
            only_logs_matter: goal.depends_only_on_logs() && model.is_plain(),
            required_logs: RequiredLogs::new(goal),
            sent: Vec::new(),
            step_events: Vec::new(),
            servers: Cache::default(),
            histories: Cache::default(),
            steps: Cache::default(),
            checks: Cache::default(),
            next_id: 0,
            cached_bytes: 0,
        }
    }

    /// Creates the cache for a search that looks for stale reads and delays only ReadIndex messages
    /// and their replies. This search steps the servers directly, which is much cheaper than
    /// keeping a full simulation in each state.
    pub(crate) fn for_delayed_reads(model: Model) -> Self {
        Self {
            delays_only_reads: true,
            has_simulations: false,
            ..Self::new(model, &SearchGoal::default())
        }
    }

    /// Creates the cache for a search that starts from an existing cluster. The model must come
    /// from [`Model::from_cluster`].
    pub(crate) fn from_cluster(model: Model, cluster: &Cluster) -> Self {
        let persistent_states = || cluster.nodes().iter().map(Node::persistent);
        let latest =
            persistent_states().map(|persistent| persistent.current_term).max().unwrap_or(0);
        let values = persistent_states()
            .flat_map(|persistent| persistent.log.entries())
            .filter_map(|entry| entry.payload.value());
        let letters = values.filter_map(|value| match value.as_str().as_bytes() {
            [letter @ b'a'..=b'y'] => Some(letter + 1),
            _ => None,
        });
        Self {
            settings: *cluster.settings(),
            max_term: latest + Term::from(model.bounds.terms),
            first_letter: letters.max().unwrap_or(b'a'),
            has_initial_messages: true,
            tracked: TrackedFields {
                known_leaders: true,
                leader_contact: true,
                clocks: model.leases.map(|_| cluster.settings().clocks),
                initial_members: true,
            },
            ..Self::new(model, &SearchGoal::default())
        }
    }

    /// Returns the approximate size of the cache in bytes.
    pub(crate) fn bytes(&self) -> usize {
        self.cached_bytes
    }

    /// Returns false if the goal is known to be unreachable from this state.
    pub(crate) fn may_reach_goal(&self, state: &SearchState) -> bool {
        !self.only_logs_matter || self.required_logs.are_reachable(state, &self.model)
    }

    /// Returns how much time must pass before the next stage of the goal can hold, or `None` if it
    /// is already too late.
    pub(crate) fn time_to_next_stage(&self, state: &SearchState) -> Option<Micros> {
        self.monitor.as_ref().map_or(Some(0), |monitor| monitor.time_to_next_stage(state))
    }

    fn new_id(&mut self) -> u32 {
        self.next_id =
            self.next_id.checked_add(1).expect("a search ends before four billion steps");
        self.next_id
    }

    fn add_cached_bytes(&mut self, bytes: usize) {
        self.cached_bytes += bytes;
        if self.cached_bytes > MAX_CACHE_BYTES {
            self.servers = Cache::default();
            self.histories = Cache::default();
            self.steps = Cache::default();
            self.checks = Cache::default();
            self.cached_bytes = 0;
        }
    }

    fn server_state(&mut self, node: &Node) -> Arc<ServerState> {
        let mut digests = fingerprint::of_node(node, self.tracked);
        if self.delays_only_reads {
            fingerprint::add_in_progress(&mut digests, node, None);
        }
        self.intern_server_state(node, digests)
    }

    fn intern_server_state(
        &mut self,
        node: &Node,
        (mut local, mut about): (u64, ServerDigests),
    ) -> Arc<ServerState> {
        let key = fingerprint::of_named_server(node.id(), local, &about);
        if let Some(server_state) = self.servers.get(&key) {
            return server_state.clone();
        }
        if self.only_logs_matter {
            (local, about) = fingerprint::of_logs(node);
        }
        if let Some(monitor) = &self.monitor {
            local = fingerprint::mix(local, monitor.symmetry_class(node.id()));
        }
        self.add_cached_bytes(size_of::<ServerState>() + MAP_ENTRY_BYTES);
        let satisfied = self.monitor.as_ref().map_or(0, |monitor| monitor.satisfied_mask(node));
        let id = self.new_id();
        let server_state =
            Arc::new(ServerState { id, satisfied, node: node.clone(), local, about });
        self.servers.insert(key, server_state.clone());
        server_state
    }

    fn history(&mut self, safety: Safety) -> Arc<CheckerHistory> {
        let (local, about) = fingerprint::of_history(&safety, &self.model);
        let key = fingerprint::of_named_history(&safety, local, &about);
        if let Some(history) = self.histories.get(&key) {
            return history.clone();
        }
        self.add_cached_bytes(size_of::<CheckerHistory>() + HISTORY_HEAP_BYTES + MAP_ENTRY_BYTES);
        let history = Arc::new(CheckerHistory { id: self.new_id(), safety, local, about });
        self.histories.insert(key, history.clone());
        history
    }

    /// Returns the result of stepping this server, or `None` if it is not up. `digest` identifies
    /// the input in the cache.
    fn step(
        &mut self,
        from: &ServerState,
        now: Micros,
        input: Input<'_>,
        digest: u64,
    ) -> Option<Arc<StepResult>> {
        let key = (from.id, now, digest);
        if let Some(stepped) = self.steps.get(&key) {
            return Some(stepped.clone());
        }
        let mut node = from.node.clone();
        let server = node.up_mut()?;
        let mut step_events = std::mem::take(&mut self.step_events);
        server.step(now, input, &mut step_events);
        let concerns_checker =
            !self.only_logs_matter && Safety::is_affected_by(server, &step_events);
        let id = server.id();
        let envelope = |event: &raft::StepEvent| {
            let Effect::Sent { to, message, .. } = &event.effect else {
                return None;
            };
            Some(Arc::new(DigestedEnvelope::new(id, *to, message.clone())))
        };
        let sent: Box<[Arc<DigestedEnvelope>]> = step_events.iter().filter_map(envelope).collect();
        let is_local = |event: &&raft::StepEvent| !matches!(event.effect, Effect::Sent { .. });
        let local_events =
            step_events.iter().filter(is_local).filter(|_| concerns_checker).cloned().collect();
        step_events.clear();
        self.step_events = step_events;
        let server_state = self.server_state(&node);
        let stepped = Arc::new(StepResult {
            server_state,
            sent,
            step_events: local_events,
            id: self.new_id(),
        });
        let envelopes = stepped.sent.len() * size_of::<DigestedEnvelope>();
        let events = stepped.step_events.len() * size_of::<raft::StepEvent>();
        self.add_cached_bytes(size_of::<StepResult>() + envelopes + events + MAP_ENTRY_BYTES);
        self.steps.insert(key, stepped.clone());
        Some(stepped)
    }

    /// Runs the safety checker on a step, or returns the cached result.
    fn check(&mut self, history: &CheckerHistory, stepped: &StepResult) -> CheckResult {
        let key = (history.id, stepped.id);
        if let Some(result) = self.checks.get(&key) {
            return result.clone();
        }
        let mut safety = history.safety.clone();
        let server = stepped.server_state.node.up();
        let violation =
            server.and_then(|server| safety.observe(server, &stepped.step_events).err());
        let result = (self.history(safety), violation);
        self.add_cached_bytes(size_of::<CheckResult>() + MAP_ENTRY_BYTES);
        self.checks.insert(key, result.clone());
        result
    }
}

/// The approximate overhead of a map entry, in bytes.
const MAP_ENTRY_BYTES: usize = 48;

/// The approximate heap memory that a checker history owns, in bytes.
const HISTORY_HEAP_BYTES: usize = 768;

impl SearchState {
    /// Returns the initial state of a new cluster.
    pub(crate) fn start(cache: &mut StepCache) -> Self {
        let members = ServerSet::first(cache.model.servers);
        let mut start = |id: ServerId| {
            // The search decides when timers fire, so the seed is irrelevant.
            let random = Pcg32::new(0, id.number() as u64);
            let (config, persistent) = (cache.settings.config_of(id), Persistent::default());
            let server = Server::start(id, members, config, persistent, random, 0);
            cache.server_state(&Node::Up(server))
        };
        let mut state = Self {
            servers: members.iter().map(&mut start).collect(),
            envelopes: Vec::new(),
            history: cache.history(Safety::default()),
            used: Usage::default(),
            now: 0,
            simulation: cache
                .has_simulations
                .then(|| Rc::new(Simulation::unscripted(&cache.model))),
            simulation_digest: 0,
        };
        state.update_from_simulation(cache, &[]);
        match (&cache.monitor, &state.simulation) {
            (Some(monitor), Some(simulation)) => {
                state.used.stages_reached = monitor.stages_satisfied_by(simulation.cluster())
            }
            (Some(monitor), None) => _ = monitor.check(&mut state, None),
            (None, _) => {}
        }
        state
    }

    /// Creates a search state from a cluster: its nodes, in-flight messages and checker history.
    pub(crate) fn from_cluster(cluster: &Cluster, cache: &mut StepCache) -> Self {
        let intern = |node: &Node| {
            // Complete any pending writes, because writes complete immediately when a schedule is
            // replayed.
            let mut node = node.clone();
            node.up_mut()
                .into_iter()
                .for_each(|server| server.set_written(DurablePoint::EVERYTHING));
            cache.server_state(&node)
        };
        let envelopes = cluster.network().envelopes();
        Self {
            servers: cluster.nodes().iter().map(intern).collect(),
            envelopes: envelopes.iter().map(|envelope| DigestedEnvelope::of(envelope)).collect(),
            history: cache.history(cluster.safety().cloned().unwrap_or_default()),
            used: Usage::default(),
            now: cluster.now(),
            simulation: None,
            simulation_digest: 0,
        }
    }

    /// Updates this state from its full simulation, if it has one. `message_classes` identifies the
    /// in-flight messages that the goal needs, and becomes part of the fingerprint.
    pub(crate) fn update_from_simulation(
        &mut self,
        cache: &mut StepCache,
        message_classes: &[u64],
    ) {
        let Some(simulation) = &self.simulation else { return };
        let cluster = simulation.cluster();
        for (slot, node) in self.servers.iter_mut().zip(cluster.nodes()) {
            let mut digests = fingerprint::of_node(node, cache.tracked);
            let stalled = cluster.disk(node.id()).filter(|_| simulation.is_stalled(node.id()));
            fingerprint::add_in_progress(&mut digests, node, stalled);
            *slot = cache.intern_server_state(node, digests);
        }
        if let Some(safety) = cluster.safety().filter(|_| !cache.only_logs_matter) {
            self.history = cache.history(safety.clone());
        }
        self.envelopes
            .retain(|retained| cluster.network().envelopes().iter().any(|it| retained.matches(it)));
        self.simulation_digest = hash_of(&(message_classes, cluster.clients().last_read()));
    }

    /// Steps a server and checks the safety properties, as the simulator does. Outgoing messages
    /// are added to [`StepCache::sent`].
    pub(crate) fn step(
        &mut self,
        cache: &mut StepCache,
        id: ServerId,
        input: Input<'_>,
    ) -> Result<(), Violation> {
        self.step_with(cache, id, input, fingerprint::of_input(input))
    }

    fn step_with(
        &mut self,
        cache: &mut StepCache,
        id: ServerId,
        input: Input<'_>,
        digest: u64,
    ) -> Result<(), Violation> {
        let Some(stepped) = cache.step(self.server_state(id), self.now, input, digest) else {
            return Ok(());
        };
        cache.sent.extend(stepped.sent.iter().cloned());
        self.servers[id.slot()] = stepped.server_state.clone();
        if stepped.step_events.is_empty() {
            return Ok(());
        }
        let (history, violation) = cache.check(&self.history, &stepped);
        self.history = history;
        violation.map_or(Ok(()), Err)
    }

    /// Delivers a message.
    pub(crate) fn receive(
        &mut self,
        cache: &mut StepCache,
        envelope: &DigestedEnvelope,
    ) -> Result<(), Violation> {
        let input = Input::Receive { from: envelope.from, message: &envelope.message };
        self.step_with(cache, envelope.to, input, envelope.input)
    }

    /// Replaces a server's state after a crash, restart or wipe. If the server has lost log
    /// entries, notifies the safety checker.
    pub(crate) fn replace_node(&mut self, cache: &mut StepCache, node: Node) {
        let slot = node.id().slot();
        let log = &node.persistent().log;
        if *log != self.servers[slot].node.persistent().log {
            let mut safety = self.history.safety.clone();
            // A prefix of a log cannot violate Log Matching if the whole log did not.
            let _ = safety.observe_crash(node.id(), log);
            self.history = cache.history(safety);
            self.report_log_loss(cache, node.id());
        }
        self.servers[slot] = cache.server_state(&node);
    }

    /// Notifies the leaders that this server has lost log entries, as the simulator does.
    fn report_log_loss(&mut self, cache: &mut StepCache, id: ServerId) {
        let leaders: Vec<Node> = self.leaders().map(|leader| Node::Up(leader.clone())).collect();
        for mut leader in leaders {
            if let Some(server) = leader.up_mut() {
                server.mark_log_lost(id);
            }
            let slot = leader.id().slot();
            self.servers[slot] = cache.server_state(&leader);
        }
    }
}
