//! The model checker's main loop. The search is breadth-first, so the first schedule that it finds
//! is as short as possible.
//!
//! A *schedule* is a sequence of events, such as timeouts and message deliveries. Each step of the
//! search is an *action*. An action is either one event or a few related events, such as an
//! election and its votes.

use std::collections::{HashSet, VecDeque};
use std::hash::{BuildHasherDefault, Hasher};
use std::rc::Rc;

use cluster::{Cluster, Violation};
use raft::ServerSet;
use script::{Runner, lines};

use crate::event::ScheduleEvent;
use crate::explore::action::{Action, enabled_actions};
use crate::explore::cache::StepCache;
use crate::explore::execute::ActionResult;
use crate::goal::SearchGoal;
use crate::model::{Bounds, LeaseClocks, Model, ModelError};
use crate::replay::Simulation;
use crate::replay::shrink::{perform, play_from, shrink};
use crate::state::SearchState;

/// A search for a schedule that violates a safety property or reaches another goal.
///
/// The search only runs during calls to [`Search::advance`], and its result does not depend on how
/// the work is divided between those calls. To cancel a search, drop it.
#[derive(Debug)]
pub struct Search {
    goal: SearchGoal,
    cache: StepCache,
    /// The initial state of the search.
    start: SearchState,
    /// The initial state again, in the form of a simulated cluster. When we find a schedule, we
    /// replay it on this cluster.
    simulation: Simulation,
    /// Every state found so far, in order of discovery.
    nodes: Vec<SearchNode>,
    /// The fingerprints of those states.
    seen: HashSet<u64, BuildHasherDefault<IdentityHasher>>,
    queue: VecDeque<QueuedState>,
    generated: u64,
    depth: u32,
    /// The memory used by the parents of the queued states, in bytes.
    parents_bytes: usize,
    unplayable: u64,
    outcome: Option<Outcome>,
    /// A reusable buffer for the actions that are enabled in the state being expanded.
    actions: Vec<Action>,
    /// Whether partial-order reduction is on. The reduction is unsound if the goal is a sequence
    /// (`A then B`), or if each state holds a complete simulated cluster.
    partial_order_reduction: bool,
    /// The searches that run before the main search. Each explores a restricted version of the
    /// model. See [`Model::delays_reads`].
    preliminary_passes: VecDeque<Self>,
}

/// The edge by which a state was reached. The initial state, number 0, is its own parent.
#[derive(Clone, Copy, Debug)]
struct SearchNode {
    parent: u32,
    action: Action,
}

/// A state that has been found but not yet expanded. It is recomputed from its parent when it is
/// dequeued. Siblings share one copy of their parent, so this takes about a tenth of the memory
/// that storing each state would.
#[derive(Debug)]
struct QueuedState {
    node: u32,
    depth: u32,
    /// The parent state and the action taken from it; `None` for the initial state.
    from: Option<(Rc<SearchState>, Action)>,
}

/// The progress of a search.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SearchProgress {
    /// The number of distinct states found. States that differ only in the names of the servers
    /// count as one.
    pub states: usize,
    /// The number of states generated, including duplicates.
    pub generated: u64,
    /// The length of the longest schedule explored so far, in actions.
    pub depth: u32,
    /// The number of states that are still to be expanded.
    pub waiting: usize,
    /// The approximate memory use, in bytes.
    pub bytes: usize,
    /// The number of schedules that reached the goal but could not be replayed in the simulator,
    /// because a client sent its retry to a different server than the schedule intended. The search
    /// skips these schedules and continues.
    pub unplayable: u64,
}

/// The limit that ended a search.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Limit {
    /// [`Model::max_states`].
    States(usize),
    /// [`Model::max_bytes`].
    Bytes(usize),
}

/// The result of a search.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Outcome {
    /// A schedule reaches the goal. With the default goal, it violates a safety property.
    Found(Box<FoundSchedule>),
    /// The model was searched exhaustively and no schedule reaches the goal. [`Model::omissions`]
    /// lists the behavior that the model does not cover.
    Exhausted(SearchProgress),
    /// The search stopped at a limit. It has only ruled out the schedules that have fewer actions
    /// than [`SearchProgress::depth`].
    GaveUp(Limit, SearchProgress),
}

impl Outcome {
    /// Combines this outcome with the outcome of the next search that starts from the same cluster.
    /// If either search found a schedule, that outcome wins. Otherwise, if either search gave up,
    /// so does the combined search. If both gave up, the outcome with the smaller depth is
    /// returned.
    #[must_use]
    pub fn combine(self, next: Self) -> Self {
        match (&self, &next) {
            (Self::Found(_), _) | (Self::GaveUp(..), Self::Exhausted(_)) => self,
            (Self::GaveUp(_, one), Self::GaveUp(_, other)) if one.depth < other.depth => self,
            _ => next,
        }
    }
}

/// A schedule that reaches the goal, as a script.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FoundSchedule {
    /// The commands, with comments that describe their effects. The last line is an `expect` that
    /// checks the goal.
    pub script: String,
    /// Descriptions of the actions, before the schedule was shrunk by removing unnecessary events.
    /// No schedule reaches the goal in fewer actions, unless [`Model::delays_reads`] is true.
    pub actions: Vec<String>,
    /// The events that remain after shrinking.
    pub events: Vec<ScheduleEvent>,
    /// Whether every event is known to be necessary. Shrinking stops early on schedules with
    /// hundreds of events.
    pub needs_every_event: bool,
    /// The safety violation, if the schedule ends in one.
    pub violation: Option<Violation>,
    /// The progress of the search when it found the schedule.
    pub progress: SearchProgress,
}

/// A hasher that passes fingerprints through, since they are already hashes.
#[derive(Clone, Copy, Default, Debug)]
struct IdentityHasher(u64);

impl Hasher for IdentityHasher {
    fn finish(&self) -> u64 {
        self.0
    }

    fn write(&mut self, _: &[u8]) {
        unreachable!("this hasher only accepts u64 fingerprints");
    }

    fn write_u64(&mut self, fingerprint: u64) {
        self.0 = fingerprint;
    }
}

impl Search {
    /// Creates a search for a schedule that violates a safety property.
    ///
    /// # Errors
    /// Fails if the model is invalid.
    pub fn new(model: Model) -> Result<Self, ModelError> {
        Self::until(SearchGoal::default(), model)
    }

    /// Creates a search for a schedule that reaches `goal`.
    ///
    /// # Errors
    /// Fails if the model is invalid.
    pub fn until(goal: SearchGoal, model: Model) -> Result<Self, ModelError> {
        model.validate()?;
        let mut cache = StepCache::new(model, &goal);
        let start = SearchState::start(&mut cache);
        let mut search = Self::from_parts(goal, cache, start, Simulation::new(&model));
        if search.goal.is_any_violation() && model.delays_reads() {
            search.preliminary_passes = (1..=model.bounds.terms)
                .map(|terms| Self::for_delayed_reads(model, terms))
                .collect();
        }
        Ok(search)
    }

    /// Creates a search of a restricted version of `model`. That version has at most `terms` terms,
    /// and only ReadIndex messages and their replies can be delayed in it. We need it because a
    /// schedule in which a reply to an old ReadIndex confirms a new read is more than a dozen
    /// actions long, and the full search cannot go that deep.
    fn for_delayed_reads(mut model: Model, terms: u8) -> Self {
        // Leave out disk stalls: they need a complete simulated cluster in every state.
        model.bounds = Bounds { terms, stalls: 0, ..model.bounds };
        let mut cache = StepCache::for_delayed_reads(model);
        let start = SearchState::start(&mut cache);
        Self::from_parts(SearchGoal::default(), cache, start, Simulation::new(&model))
    }

    /// Creates searches that start from this cluster's current state and look for any safety
    /// violation. Run them in order: the first is the cheapest, because it starts no election and
    /// sends no client request. Returns `None` if a property is already violated.
    #[must_use]
    pub fn from_cluster(cluster: &Cluster) -> Option<Vec<Self>> {
        if cluster.violation().is_some() {
            return None;
        }
        let search = |model| {
            let simulation = Simulation::from_cluster(cluster, &model);
            let mut cache = StepCache::from_cluster(model, simulation.cluster());
            let start = SearchState::from_cluster(simulation.cluster(), &mut cache);
            Self::from_parts(SearchGoal::default(), cache, start, simulation)
        };
        let [small, large] = Model::from_cluster(cluster);
        // A forced election would invalidate any lease, so lease reads get a separate search that
        // does not force elections.
        let lease_model = LeaseClocks::of(cluster).map(|clocks| large.with_leases(clocks));
        Some([small, large].into_iter().chain(lease_model).map(search).collect())
    }

    fn from_parts(
        goal: SearchGoal,
        cache: StepCache,
        start: SearchState,
        simulation: Simulation,
    ) -> Self {
        let partial_order_reduction = goal.stages().len() < 2 && start.simulation.is_none();
        let mut search = Self {
            goal,
            cache,
            start,
            simulation,
            nodes: Vec::new(),
            seen: HashSet::default(),
            queue: VecDeque::new(),
            generated: 0,
            depth: 0,
            parents_bytes: 0,
            unplayable: 0,
            outcome: None,
            actions: Vec::new(),
            partial_order_reduction,
            preliminary_passes: VecDeque::new(),
        };
        search.seen.insert(search.start.fingerprint());
        search.nodes.push(SearchNode { parent: 0, action: Action::Members(ServerSet::default()) });
        search.queue.push_back(QueuedState { node: 0, depth: 0, from: None });
        let stages = search.goal.stages().len();
        if stages > 0 && usize::from(search.start.used.stages_reached) == stages {
            search.outcome = search.build_schedule(0, None).map(|it| Outcome::Found(Box::new(it)));
        }
        search
    }

    /// Disables partial-order reduction.
    #[cfg(test)]
    pub(crate) fn without_partial_order_reduction(mut self) -> Self {
        self.partial_order_reduction = false;
        self
    }

    /// Disables the optimizations that apply when the goal depends only on the logs.
    #[cfg(test)]
    pub(crate) fn without_log_reductions(mut self) -> Self {
        self.cache.only_logs_matter = false;
        self
    }

    /// Returns the progress of the current pass. A search has several passes only if its model
    /// [delays reads](Model::delays_reads).
    #[must_use]
    pub fn progress(&self) -> SearchProgress {
        if let Some(pass) = self.preliminary_passes.front() {
            return pass.progress();
        }
        SearchProgress {
            states: self.nodes.len(),
            generated: self.generated,
            depth: self.depth,
            waiting: self.queue.len(),
            bytes: self.bytes(),
            unplayable: self.unplayable,
        }
    }

    /// Returns the outcome, or `None` if the search has not ended.
    #[must_use]
    pub fn outcome(&self) -> Option<&Outcome> {
        self.outcome.as_ref()
    }

    fn bytes(&self) -> usize {
        // A hash set has one control byte per slot and is at most seven eighths full.
        self.nodes.capacity() * size_of::<SearchNode>()
            + self.seen.capacity() * (size_of::<u64>() + 1) * 8 / 7
            + self.queue.capacity() * size_of::<QueuedState>()
            + self.parents_bytes
            + self.cache.bytes()
    }

    /// Generates about `budget` more states. Returns the outcome once the search has ended.
    pub fn advance(&mut self, budget: u64) -> Option<&Outcome> {
        while self.outcome.is_none()
            && let Some(pass) = self.preliminary_passes.front_mut()
        {
            match pass.advance(budget)? {
                found @ Outcome::Found(_) => self.outcome = Some(found.clone()),
                Outcome::Exhausted(_) => _ = self.preliminary_passes.pop_front(),
                // The remaining passes are larger and would hit the same limit.
                Outcome::GaveUp(..) => self.preliminary_passes.clear(),
            }
        }
        let target = self.generated.saturating_add(budget);
        while self.outcome.is_none() && self.generated < target {
            match self.queue.pop_front() {
                Some(next) => self.expand(next),
                None => self.outcome = Some(Outcome::Exhausted(self.progress())),
            }
        }
        self.outcome.as_ref()
    }

    /// Generates the successors of a queued state.
    fn expand(&mut self, next: QueuedState) {
        let current = self.recompute(&next);
        let mut actions = std::mem::take(&mut self.actions);
        actions.clear();
        enabled_actions(&current, &self.cache, &mut actions);
        let current = Rc::new(current);
        let mut has_children = false;
        for &action in &actions {
            if let Some((before, last)) = &next.from
                && self.partial_order_reduction
                && action.commutes_with(*last, before, &self.cache.model)
            {
                continue;
            }
            let mut state = SearchState::clone(&current);
            match action.execute(&mut state, &mut self.cache, None) {
                ActionResult::Skipped | ActionResult::Stopped => continue,
                ActionResult::Reached => {
                    self.generated += 1;
                    self.outcome = self
                        .build_schedule(next.node, Some(action))
                        .map(|it| Outcome::Found(Box::new(it)));
                    self.unplayable += u64::from(self.outcome.is_none());
                }
                ActionResult::Continues => {
                    self.generated += 1;
                    if self.seen.insert(state.fingerprint()) && self.cache.may_reach_goal(&state) {
                        has_children = true;
                        self.enqueue(next.node, action, next.depth + 1, &current);
                    }
                }
            }
            if self.outcome.is_some() {
                break;
            }
        }
        if has_children {
            self.parents_bytes += current.bytes();
        }
        if let Some((before, _)) = next.from
            && let Some(before) = Rc::into_inner(before)
        {
            self.parents_bytes -= before.bytes();
        }
        self.actions = actions;
        self.check_limits();
    }

    /// Rebuilds a queued state by executing its action on a copy of its parent.
    fn recompute(&mut self, next: &QueuedState) -> SearchState {
        match &next.from {
            None => self.start.clone(),
            Some((before, action)) => {
                let mut state = SearchState::clone(before);
                action.execute(&mut state, &mut self.cache, None);
                state
            }
        }
    }

    fn enqueue(&mut self, parent: u32, action: Action, depth: u32, before: &Rc<SearchState>) {
        let node = self.nodes.len() as u32;
        self.nodes.push(SearchNode { parent, action });
        self.depth = depth;
        self.queue.push_back(QueuedState { node, depth, from: Some((before.clone(), action)) });
    }

    fn check_limits(&mut self) {
        let Model { max_states, max_bytes, .. } = self.cache.model;
        let limit = if self.nodes.len() > max_states.min(u32::MAX as usize) {
            Limit::States(max_states)
        } else if self.bytes() > max_bytes {
            Limit::Bytes(max_bytes)
        } else {
            return;
        };
        if self.outcome.is_none() {
            let progress = self.progress();
            self.queue = VecDeque::new();
            self.outcome = Some(Outcome::GaveUp(limit, progress));
        }
    }

    /// Returns the actions that lead to a state.
    fn path_to(&self, mut node: u32) -> Vec<Action> {
        let mut path = Vec::new();
        while node != 0 {
            let SearchNode { parent, action } = self.nodes[node as usize];
            path.push(action);
            node = parent;
        }
        path.reverse();
        path
    }

    /// Builds the schedule that leads to `node` and ends with `last`. Returns `None` if it cannot
    /// be replayed in the simulator.
    fn build_schedule(&mut self, node: u32, last: Option<Action>) -> Option<FoundSchedule> {
        let model = self.cache.model;
        let mut actions = self.path_to(node);
        actions.extend(last);
        let mut state = self.start.clone();
        let (mut schedule, mut descriptions) = (Vec::new(), Vec::new());
        for action in actions {
            descriptions.push(action.describe(&state));
            action.execute(&mut state, &mut self.cache, Some(&mut schedule));
        }
        let goal = if self.goal.is_any_violation() {
            // The shrunk schedule must violate the same property.
            SearchGoal::violation_of(
                play_from(&self.simulation, &self.goal, &schedule).violation?.property(),
            )
        } else {
            self.goal.clone()
        };
        let (events, needs_every_event) = shrink(&self.simulation, &goal, schedule)?;
        let (simulation, events) = perform(&self.simulation, &goal, &events);
        let violation = simulation.violation();
        let script = simulation.script(&model, &goal);
        script_passes(&script, &self.simulation).then(|| FoundSchedule {
            script,
            actions: descriptions,
            events,
            needs_every_event,
            violation,
            progress: self.progress(),
        })
    }
}

/// Returns whether the script runs to its end, including the final `expect`.
fn script_passes(script: &str, start: &Simulation) -> bool {
    let mut runner = Runner::new();
    if !start.creates_cluster() {
        runner.adopt(start.cluster().clone());
    }
    let mut events = Vec::new();
    lines(script).all(|line| line.is_ok_and(|line| runner.run_line(&line, &mut events).is_ok()))
}
