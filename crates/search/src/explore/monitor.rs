//! Checks whether a state of the model checker satisfies the search goal.
//!
//! A goal is a sequence of *stages*, written `A then B`, and each stage is a set of conditions that
//! must hold at the same time. Conditions on messages, timers and the like are checked on a *full
//! simulation*: a complete simulated cluster that is stored in the search state.

use std::rc::Rc;

use cluster::{Cluster, Envelope, Node, Safety, Settings, Violation};
use raft::{MAX_SERVERS, Micros, ServerId, ServerSet, Term, Value};
use script::{Condition, Conditions, Fact};

use crate::event::ScheduleEvent;
use crate::goal::SearchGoal;
use crate::goal::arrange::{
    arrangement, counts_message, needs_messages, server_to_pause, time_until_satisfied,
};
use crate::model::Model;
use crate::replay::Simulation;
use crate::state::SearchState;
use crate::state::fingerprint::mix;

/// The conditions of a goal, prepared for fast evaluation.
///
/// A condition on one server is evaluated once per distinct state of that server and cached as a
/// bit. Only cluster-wide conditions have to examine every server.
#[derive(Debug)]
pub(crate) struct GoalMonitor {
    stages: Vec<Stage>,
    /// The conditions that each depend on a single server. The `n`th condition is cached in bit
    /// `n`.
    server_conditions: Vec<(ServerId, Conditions)>,
    /// The servers that the goal names.
    named: ServerSet,
    /// The representative of each server that the goal names. Two servers are interchangeable if
    /// swapping them leaves the goal unchanged. In each group of interchangeable servers, the one
    /// with the lowest ID represents them all.
    representatives: [Option<ServerId>; MAX_SERVERS],
    /// The values that clients may request. Each is paired with the term that its entry must have,
    /// if the goal specifies a term.
    values: Vec<(Value, Option<Term>)>,
    settings: Settings,
    initial_nodes: Vec<Node>,
}

/// One stage of the goal: conditions that must hold at the same time.
#[derive(Debug)]
struct Stage {
    /// For each server, a bitmask of the `server_conditions` that it must satisfy.
    required_mask: [u32; MAX_SERVERS],
    /// The cluster-wide conditions.
    cluster_conditions: Conditions,
    /// All conditions of the stage, for evaluation on a full simulation.
    all_conditions: Conditions,
}

impl GoalMonitor {
    pub(crate) fn new(goal: &SearchGoal, model: &Model) -> Self {
        let settings = model.broken_settings();
        let cluster = Cluster::new(settings).expect("a valid model has valid settings");
        let mut monitor = Self {
            stages: Vec::new(),
            server_conditions: Vec::new(),
            named: goal.servers(),
            representatives: [None; MAX_SERVERS],
            values: values(goal, model),
            settings,
            initial_nodes: cluster.nodes().to_vec(),
        };
        for server in monitor.named.iter() {
            let is_interchangeable = |other: &ServerId| goal.is_symmetric_in(server, *other);
            monitor.representatives[server.slot()] = monitor.named.iter().find(is_interchangeable);
        }
        for conditions in goal.stages() {
            let stage = monitor.compile_stage(conditions);
            monitor.stages.push(stage);
        }
        monitor
    }

    fn compile_stage(&mut self, conditions: &Conditions) -> Stage {
        let mut stage = Stage {
            required_mask: [0; MAX_SERVERS],
            cluster_conditions: Conditions(Vec::new()),
            all_conditions: conditions.clone(),
        };
        for condition in &conditions.0 {
            match sole_server(condition) {
                Some(server) if self.server_conditions.len() < u32::BITS as usize => {
                    stage.required_mask[server.slot()] |= 1 << self.server_conditions.len();
                    self.server_conditions.push((server, condition.clone().into()));
                }
                _ => stage.cluster_conditions.0.push(condition.clone()),
            }
        }
        stage
    }

    /// Returns the server's equivalence class. Servers in the same class are interchangeable.
    pub(crate) fn symmetry_class(&self, server: ServerId) -> u64 {
        self.representatives[server.slot()].map_or(0, |first| first.number() as u64)
    }

    /// Returns a bitmask of the single-server conditions that this node satisfies.
    pub(crate) fn satisfied_mask(&self, node: &Node) -> u32 {
        if !self.named.contains(node.id()) {
            return 0;
        }
        let mut nodes = self.initial_nodes.clone();
        nodes[node.id().slot()] = node.clone();
        let cluster = Cluster::for_inspection(self.settings, nodes, Safety::default(), None);
        let satisfied = |(server, conditions): &(ServerId, Conditions)| {
            *server == node.id() && conditions.hold(&cluster)
        };
        self.server_conditions
            .iter()
            .rev()
            .fold(0, |mask, condition| mask << 1 | u32::from(satisfied(condition)))
    }

    /// Advances past the stages that now hold. Returns whether the whole goal has been reached.
    pub(crate) fn check(&self, state: &mut SearchState, violation: Option<Violation>) -> bool {
        while let Some(next) = self.stages.get(usize::from(state.used.stages_reached)) {
            if !self.holds(next, state, violation) {
                return false;
            }
            state.used.stages_reached += 1;
        }
        true
    }

    fn holds(&self, stage: &Stage, state: &SearchState, violation: Option<Violation>) -> bool {
        let servers_match = state
            .servers
            .iter()
            .zip(stage.required_mask)
            .all(|(it, mask)| it.satisfied & mask == mask);
        servers_match
            && (stage.cluster_conditions.0.is_empty()
                || stage.cluster_conditions.hold(&self.cluster_view(state, violation)))
    }

    fn cluster_view(&self, state: &SearchState, violation: Option<Violation>) -> Cluster {
        let nodes = state.servers.iter().map(|it| it.node.clone()).collect();
        Cluster::for_inspection(self.settings, nodes, state.history.safety.clone(), violation)
    }

    pub(crate) fn value(&self, nth: u8) -> Value {
        self.values[usize::from(nth)].0
    }

    /// Returns the indexes of the values that clients may request in this term. Values that the
    /// goal cannot distinguish count as one.
    pub(crate) fn value_indexes_for_term(&self, term: Term) -> impl Iterator<Item = u8> {
        let allows_term =
            move |required: &Option<Term>| required.is_none_or(|required| required == term);
        let numbered = (0..=u8::MAX).zip(&self.values);
        numbered.filter(move |(_, (_, required))| allows_term(required)).map(|(nth, _)| nth)
    }
}

/// Methods for states that hold a full simulation.
impl GoalMonitor {
    /// Returns how many consecutive stages hold in this cluster, starting from the first.
    pub(crate) fn stages_satisfied_by(&self, cluster: &Cluster) -> u16 {
        self.stages.iter().take_while(|next| next.all_conditions.hold(cluster)).count() as u16
    }

    /// Advances past each stage that holds, or that can be made to hold by
    /// [arranging](crate::goal::arrange) messages, timers and pauses. Any events needed to arrange
    /// a stage are applied to `simulation`. Returns whether the whole goal has been reached.
    ///
    /// In the middle of an action, no message is dropped, because the rest of the action may still
    /// deliver it. We make an exception for the goal's last stage, because the action ends as soon
    /// as that stage holds.
    pub(crate) fn check_simulation(
        &self,
        simulation: &mut Rc<Simulation>,
        stages_reached: &mut u16,
        is_mid_action: bool,
        recorded: &mut Vec<ScheduleEvent>,
    ) -> bool {
        while let Some(Stage { all_conditions, .. }) = self.stages.get(usize::from(*stages_reached))
        {
            let is_needed_later =
                |envelope: &Envelope| self.message_class(envelope, *stages_reached + 1).is_some();
            let Some(mut events) =
                arrangement(all_conditions, simulation.cluster(), is_needed_later)
            else {
                return false;
            };
            let has_later_stage =
                is_mid_action && usize::from(*stages_reached) + 1 < self.stages.len();
            if has_later_stage && events.iter().any(|it| matches!(it, ScheduleEvent::Drop(..))) {
                return false;
            }
            let mut arranged = Simulation::clone(simulation);
            events.retain(|event| arranged.perform(event));
            if !all_conditions.hold(arranged.cluster()) {
                return false;
            }
            // Resume the servers that were paused for this stage. This rules out no schedule,
            // because a running server can do everything that a paused one can.
            let resumed =
                all_conditions.0.iter().filter_map(server_to_pause).map(ScheduleEvent::Resume);
            recorded.extend(events.into_iter().chain(resumed.filter(|it| arranged.perform(it))));
            *simulation = Rc::new(arranged);
            *stages_reached += 1;
        }
        true
    }

    /// Returns how much time must pass before the next stage can hold, or `None` if it is too late.
    pub(crate) fn time_to_next_stage(&self, state: &SearchState) -> Option<Micros> {
        time_until_satisfied(
            &self.stages.get(usize::from(state.used.stages_reached))?.all_conditions,
            state.now,
        )
    }

    /// Returns the message's equivalence class: two messages are in the same class if the remaining
    /// stages cannot distinguish them. Returns `None` if those stages do not need the message.
    pub(crate) fn message_class(&self, envelope: &Envelope, stages_reached: u16) -> Option<u64> {
        let rest =
            self.stages.iter().skip(stages_reached.into()).flat_map(|next| &next.all_conditions.0);
        let matching = (0..).zip(rest).filter(|(_, condition)| counts_message(condition, envelope));
        let is_needed = matching.clone().any(|(_, condition)| needs_messages(condition));
        is_needed.then(|| matching.map(|(nth, _)| nth).fold(0, mix))
    }
}

/// Returns the server that the condition depends on, if it depends on only one server.
fn sole_server(condition: &Condition) -> Option<ServerId> {
    match condition.fact {
        Fact::Leader(server) => server,
        Fact::Role(server, _)
        | Fact::State(server, _)
        | Fact::Term(server, _)
        | Fact::Voted(server, _)
        | Fact::LogText(server, _)
        | Fact::Log(server, _)
        | Fact::Terms(server, _)
        | Fact::Commit(server, _)
        | Fact::Applied(server, _)
        | Fact::Match(server, ..)
        | Fact::Next(server, ..)
        | Fact::MembersOf(server, _) => Some(server),
        _ => None,
    }
}

/// Returns the values that clients may request, each with its required term, if any. These are the
/// values that the goal names, plus one other value if the bounds allow more requests than the
/// named values need.
fn values(goal: &SearchGoal, model: &Model) -> Vec<(Value, Option<Term>)> {
    let entries = goal.entries();
    let mut named: Vec<(Value, Option<Term>)> =
        entries.iter().filter_map(|entry| Some((entry.value?, entry.term))).collect();
    let needs_extra_value = usize::from(model.bounds.requests) > named.len();
    // If a value may be requested in any term, there is no need to list it for specific terms.
    let in_any_term: Vec<Value> = named.iter().filter(|it| it.1.is_none()).map(|it| it.0).collect();
    named.retain(|(value, term)| term.is_none() || !in_any_term.contains(value));
    named.sort_unstable();
    named.dedup();
    if needs_extra_value {
        let letters = ('a'..='z').chain('A'..='Z').chain('0'..='9');
        let value = |letter: char| Value::new(letter.encode_utf8(&mut [0; 4])).ok();
        let other = letters.filter_map(value).find(|&value| !goal.mentions_value(value));
        named.extend(other.map(|value| (value, None)));
    }
    named
}
