//! The search itself: breadth first, so that the first schedule found is a shortest one.

use std::collections::{HashSet, VecDeque};
use std::hash::{BuildHasherDefault, Hasher};
use std::rc::Rc;

use cluster::{Cluster, Violation};
use raft::ServerSet;
use script::{Runner, lines};

use super::act::{SearchAct, possible};
use super::goal::SearchGoal;
use super::happening::Happening;
use super::model::{LeaseClocks, Model, ModelError};
use super::scene::ActResult;
use super::shrink::{perform, play_from, shrink};
use super::stage::ScheduleStage;
use super::state::SearchState;
use super::steps::StepCache;

/// A search for a schedule that breaks a property, or reaches another goal. It is a value that goes
/// on when it is told to: who wants to stop it drops it, and it takes the same course however it is
/// sliced.
#[derive(Debug)]
pub struct Search {
    goal: SearchGoal,
    cache: StepCache,
    /// Where schedules begin, to the search and on a real cluster.
    start: SearchState,
    stage: ScheduleStage,
    /// All states found, in the order in which they were.
    nodes: Vec<SearchNode>,
    /// Their fingerprints.
    seen: HashSet<u64, BuildHasherDefault<AsItIs>>,
    waiting: VecDeque<Waiting>,
    generated: u64,
    depth: u32,
    /// The memory of the states that those waiting come from.
    parents_bytes: usize,
    unplayable: u64,
    end: Option<Outcome>,
    acts: Vec<SearchAct>,
    /// Whether acts are left out that could have come before the last one. They can't where several
    /// things are to happen one after the other, nor on whole tables.
    leaves_out_orders: bool,
}

/// How a state was found. The start, which is number 0, is its own parent.
#[derive(Clone, Copy, Debug)]
struct SearchNode {
    parent: u32,
    act: SearchAct,
}

/// A state that has been found and not gone on from. It is made anew from the one before it when
/// its turn comes: that one is shared by all that come from it, which takes a tenth of the memory.
#[derive(Debug)]
struct Waiting {
    node: u32,
    depth: u32,
    /// The state before and the act that led on; none for the start.
    from: Option<(Rc<SearchState>, SearchAct)>,
}

/// How far a search is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SearchProgress {
    /// How many different states were found, up to the names of the servers.
    pub states: usize,
    /// How many states were made, equal ones included.
    pub generated: u64,
    /// How long the longest schedule is, in acts.
    pub depth: u32,
    /// From how many states the search has yet to go on.
    pub waiting: usize,
    /// About how much memory the search takes, in bytes.
    pub bytes: usize,
    /// How many schedules reached the goal in the search and could not be played on a cluster: a
    /// client did not ask whom it was to ask. They are not counted as found.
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

/// How a search ended.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Outcome {
    /// The goal can be reached: by default, a property can be broken.
    Found(Box<FoundSchedule>),
    /// All schedules of the model were looked through, and none reaches the goal.
    Nothing(SearchProgress),
    /// The search was given up at a limit. No schedule that is shorter than the depth reaches the
    /// goal.
    GaveUp(Limit, SearchProgress),
}

impl Outcome {
    /// Combines this outcome with that of the next search from the same cluster: a found schedule,
    /// or else the outcome of the search that was given up at the least depth.
    #[must_use]
    pub fn together_with(self, next: Self) -> Self {
        match (&self, &next) {
            (Self::Found(_), _) | (Self::GaveUp(..), Self::Nothing(_)) => self,
            (Self::GaveUp(_, one), Self::GaveUp(_, other)) if one.depth < other.depth => self,
            _ => next,
        }
    }
}

/// A schedule that reaches the goal, as a script.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FoundSchedule {
    /// Commands with comments that say what happens; the last line expects what was looked for.
    pub script: String,
    /// The acts of the schedule as it was found, in words. There is none with fewer.
    pub acts: Vec<String>,
    /// The events that are left of it.
    pub events: Vec<Happening>,
    /// Whether the goal is known to be missed without any one of them. With hundreds not all are tried.
    pub needs_every_event: bool,
    /// Which property falls, and how; none where something else was looked for.
    pub violation: Option<Violation>,
    /// How far the search was.
    pub progress: SearchProgress,
}

/// A fingerprint is as good a hash as any.
#[derive(Clone, Copy, Default, Debug)]
struct AsItIs(u64);

impl Hasher for AsItIs {
    fn finish(&self) -> u64 {
        self.0
    }

    fn write(&mut self, _: &[u8]) {
        unreachable!("only fingerprints are hashed so");
    }

    fn write_u64(&mut self, fingerprint: u64) {
        self.0 = fingerprint;
    }
}

impl Search {
    /// A search for a schedule that breaks a property. It has not begun.
    ///
    /// # Errors
    /// If the model is not valid.
    pub fn new(model: Model) -> Result<Self, ModelError> {
        Self::until(SearchGoal::default(), model)
    }

    /// A search for a schedule that reaches this goal. It has not begun.
    ///
    /// # Errors
    /// If the model is not valid.
    pub fn until(goal: SearchGoal, model: Model) -> Result<Self, ModelError> {
        model.validate()?;
        let mut cache = StepCache::new(model, &goal);
        let start = SearchState::start(&mut cache);
        Ok(Self::begin(goal, cache, start, ScheduleStage::new(&model)))
    }

    /// Searches for any fall that can come of this table, to be made one after the other: in the first
    /// one only what lies there already goes on. None of them has begun. `None` where a property has
    /// fallen.
    #[must_use]
    pub fn from_table(cluster: &Cluster) -> Option<Vec<Self>> {
        if cluster.violation().is_some() {
            return None;
        }
        let search = |model| {
            let stage = ScheduleStage::on_table(cluster, &model);
            let mut cache = StepCache::from_table(model, stage.cluster());
            let start = SearchState::of_table(stage.cluster(), &mut cache);
            Self::begin(SearchGoal::default(), cache, start, stage)
        };
        let [near, far] = Model::from_table(cluster);
        // Leases have a search of their own, in which no election is forced: that would break any lease.
        let by_clocks = LeaseClocks::of(cluster).map(|clocks| far.with_leases(clocks));
        Some([near, far].into_iter().chain(by_clocks).map(search).collect())
    }

    fn begin(goal: SearchGoal, cache: StepCache, start: SearchState, stage: ScheduleStage) -> Self {
        let leaves_out_orders = goal.course().len() < 2 && start.table.is_none();
        let mut search = Self {
            goal,
            cache,
            start,
            stage,
            nodes: Vec::new(),
            seen: HashSet::default(),
            waiting: VecDeque::new(),
            generated: 0,
            depth: 0,
            parents_bytes: 0,
            unplayable: 0,
            end: None,
            acts: Vec::new(),
            leaves_out_orders,
        };
        search.seen.insert(search.start.fingerprint());
        search.nodes.push(SearchNode { parent: 0, act: SearchAct::Members(ServerSet::default()) });
        search.waiting.push_back(Waiting { node: 0, depth: 0, from: None });
        let steps = search.goal.course().len();
        if steps > 0 && usize::from(search.start.used.reached) == steps {
            search.end = search.found(0, None).map(|it| Outcome::Found(Box::new(it)));
        }
        search
    }

    /// This search without its shortcut: acts that don't get in each other's way are tried in every
    /// order.
    #[cfg(test)]
    pub(super) fn in_all_orders(mut self) -> Self {
        self.leaves_out_orders = false;
        self
    }

    /// This search without its shortcut where only logs matter.
    #[cfg(test)]
    pub(super) fn with_all_elections(mut self) -> Self {
        self.cache.only_logs_matter = false;
        self
    }

    /// The goal of the search.
    #[must_use]
    pub fn goal(&self) -> &SearchGoal {
        &self.goal
    }

    /// The model that is searched.
    #[must_use]
    pub fn model(&self) -> &Model {
        &self.cache.model
    }

    /// How far the search is.
    #[must_use]
    pub fn progress(&self) -> SearchProgress {
        SearchProgress {
            states: self.nodes.len(),
            generated: self.generated,
            depth: self.depth,
            waiting: self.waiting.len(),
            bytes: self.bytes(),
            unplayable: self.unplayable,
        }
    }

    /// How the search ended, if it has.
    #[must_use]
    pub fn outcome(&self) -> Option<&Outcome> {
        self.end.as_ref()
    }

    fn bytes(&self) -> usize {
        // A hash set keeps a byte of its own for each place and is at most seven eighths full.
        self.nodes.capacity() * size_of::<SearchNode>()
            + self.seen.capacity() * (size_of::<u64>() + 1) * 8 / 7
            + self.waiting.capacity() * size_of::<Waiting>()
            + self.parents_bytes
            + self.cache.bytes()
    }

    /// Goes on until about this many more states have been made; gives the outcome once there is
    /// one.
    pub fn advance(&mut self, budget: u64) -> Option<&Outcome> {
        let until = self.generated.saturating_add(budget);
        while self.end.is_none() && self.generated < until {
            match self.waiting.pop_front() {
                Some(next) => self.go_on_from(next),
                None => self.end = Some(Outcome::Nothing(self.progress())),
            }
        }
        self.end.as_ref()
    }

    /// Makes all states that can come next.
    fn go_on_from(&mut self, next: Waiting) {
        let now = self.remade(&next);
        let mut acts = std::mem::take(&mut self.acts);
        acts.clear();
        possible(&now, &self.cache, &mut acts);
        let now = Rc::new(now);
        let mut has_children = false;
        for &act in &acts {
            if let Some((before, last)) = &next.from
                && self.leaves_out_orders
                && act.could_have_come_before(*last, before, &self.cache.model)
            {
                continue;
            }
            let mut state = SearchState::clone(&now);
            match act.carry_out(&mut state, &mut self.cache, None) {
                ActResult::Skipped | ActResult::Stopped => continue,
                ActResult::Reached => {
                    self.generated += 1;
                    self.end =
                        self.found(next.node, Some(act)).map(|it| Outcome::Found(Box::new(it)));
                    self.unplayable += u64::from(self.end.is_none());
                }
                ActResult::Continues => {
                    self.generated += 1;
                    if self.seen.insert(state.fingerprint()) && self.cache.is_within_reach(&state) {
                        has_children = true;
                        self.add(next.node, act, next.depth + 1, &now);
                    }
                }
            }
            if self.end.is_some() {
                break;
            }
        }
        if has_children {
            self.parents_bytes += now.bytes();
        }
        if let Some((before, _)) = next.from
            && let Some(before) = Rc::into_inner(before)
        {
            self.parents_bytes -= before.bytes();
        }
        self.acts = acts;
        self.check_limits();
    }

    fn remade(&mut self, next: &Waiting) -> SearchState {
        match &next.from {
            None => self.start.clone(),
            Some((before, act)) => {
                let mut state = SearchState::clone(before);
                act.carry_out(&mut state, &mut self.cache, None);
                state
            }
        }
    }

    fn add(&mut self, parent: u32, act: SearchAct, depth: u32, before: &Rc<SearchState>) {
        let node = self.nodes.len() as u32;
        self.nodes.push(SearchNode { parent, act });
        self.depth = depth;
        self.waiting.push_back(Waiting { node, depth, from: Some((before.clone(), act)) });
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
        if self.end.is_none() {
            let progress = self.progress();
            self.waiting = VecDeque::new();
            self.end = Some(Outcome::GaveUp(limit, progress));
        }
    }

    /// The acts that led to a state.
    fn path_to(&self, mut node: u32) -> Vec<SearchAct> {
        let mut path = Vec::new();
        while node != 0 {
            let SearchNode { parent, act } = self.nodes[node as usize];
            path.push(act);
            node = parent;
        }
        path.reverse();
        path
    }

    /// The schedule that ends with this act; `None` if no cluster can play it.
    fn found(&mut self, node: u32, last: Option<SearchAct>) -> Option<FoundSchedule> {
        let model = self.cache.model;
        let mut acts = self.path_to(node);
        acts.extend(last);
        let mut state = self.start.clone();
        let (mut schedule, mut descriptions) = (Vec::new(), Vec::new());
        for act in acts {
            descriptions.push(act.in_words(&state));
            act.carry_out(&mut state, &mut self.cache, Some(&mut schedule));
        }
        let goal = if self.goal.is_any_fall() {
            // What is left of the schedule is to break the same property.
            SearchGoal::fall_of(play_from(&self.stage, &self.goal, &schedule).violation?.property())
        } else {
            self.goal.clone()
        };
        let (events, needs_every_event) = shrink(&self.stage, &goal, schedule)?;
        let (stage, events) = perform(&self.stage, &goal, &events);
        let violation = stage.violation();
        let script = stage.script(&model, &goal);
        can_be_run(&script, &self.stage).then(|| FoundSchedule {
            script,
            acts: descriptions,
            events,
            needs_every_event,
            violation,
            progress: self.progress(),
        })
    }
}

/// Whether the script runs through, up to its last line, which expects what was looked for.
fn can_be_run(script: &str, start: &ScheduleStage) -> bool {
    let mut runner = Runner::new();
    if !start.begins_anew() {
        runner.adopt(start.cluster().clone());
    }
    let mut events = Vec::new();
    lines(script).all(|line| line.is_ok_and(|line| runner.run_line(&line, &mut events).is_ok()))
}
