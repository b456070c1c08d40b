//! One branch of the history: a recorded run that supports fast seeking.
//!
//! A run is a sequence of simulation steps. Each step is caused either by a recorded command or by
//! the passage of time. A *position* identifies a point in the run by the number of steps before
//! it. At regular intervals, the branch stores a copy of the cluster called a *keyframe*, so that
//! seeking only has to replay from the preceding keyframe. The branch also collects *marks*, the
//! notable events that the timeline shows.

use std::ops::Range;
use std::rc::Rc;

use raft::{Micros, ServerId, ServerSet, Term};

use super::mark::{Mark, highest_term, is_heartbeat, marks, servers_involved, stepped_down};
use super::run::{
    InitialConditions, MAX_COMMANDS, MAX_STEPS, Player, Run, RunError, TimedCommand,
    actions_before, mode_at, mode_change, steps_in_common,
};
use crate::{Cluster, Command, Event, Mode};

/// The maximum number of keyframes in a branch. When a branch reaches the limit, it drops every
/// second keyframe.
pub const MAX_KEYFRAMES: usize = 512;

/// The initial number of steps between two keyframes.
const INITIAL_SPACING: u64 = 128;

/// The ID of a branch.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct BranchId(pub u32);

/// One step of a run: its events and the cluster just before them.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RecordedStep {
    /// The step's position: the number of steps before it.
    pub position: u64,
    /// The cluster just before this step.
    pub before: Rc<Cluster>,
    /// The events of this step.
    pub events: Rc<[Event]>,
}

/// The point where a branch forked from its parent.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Fork {
    /// The parent branch.
    pub branch: BranchId,
    /// The position of the fork: the number of steps that the two branches share.
    pub position: u64,
    /// The virtual time.
    pub at: Micros,
}

/// A keyframe and a summary of the steps up to the next one.
#[derive(Clone, PartialEq, Eq, Debug)]
struct Segment {
    /// The position of the keyframe.
    first: u64,
    /// The keyframe.
    cluster: Rc<Cluster>,
    marks: Vec<Mark>,
    /// The position, time and server of each step-down and crash.
    step_downs: Vec<(u64, Micros, ServerId)>,
    /// The servers involved in the segment's events.
    involved: ServerSet,
    /// The number of heartbeats before the segment.
    heartbeats: u64,
}

/// A complete run, with its keyframes and marks.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Branch {
    pub(super) id: BranchId,
    len: u64,
    pub(super) name: Option<Rc<str>>,
    pub(super) fork: Option<Fork>,
    pub(super) is_copy: bool,
    /// Whether the user has ever named the branch.
    pub(super) is_pinned: bool,
    initial_conditions: InitialConditions,
    actions: Rc<Vec<TimedCommand>>,
    segments: Vec<Rc<Segment>>,
    spacing: u64,
    /// The highest term so far.
    term: Term,
    /// The number of heartbeats so far.
    heartbeats: u64,
    /// The cluster just after the last step.
    tip: Rc<Cluster>,
    is_replayed: bool,
}

impl Branch {
    /// Creates an empty branch. `boots` holds a [`Command::Boot`] for each server that starts with
    /// persistent state.
    pub(super) fn new(
        id: BranchId,
        initial_conditions: InitialConditions,
        boots: &[Command],
    ) -> Result<Self, RunError> {
        let boot = |command: &Command| TimedCommand { after: 0, at: 0, command: command.clone() };
        let boots: Vec<TimedCommand> = boots.iter().map(boot).collect();
        let start =
            Rc::new(Player::new(initial_conditions.clone(), &boots, &mut Vec::new())?.cluster);
        let first = Segment {
            first: 0,
            cluster: start.clone(),
            marks: Vec::new(),
            step_downs: Vec::new(),
            involved: ServerSet::default(),
            heartbeats: 0,
        };
        Ok(Self {
            id,
            name: None,
            fork: None,
            is_copy: false,
            is_pinned: false,
            initial_conditions,
            actions: Rc::new(boots),
            segments: vec![Rc::new(first)],
            spacing: INITIAL_SPACING,
            len: 0,
            term: highest_term(&start),
            heartbeats: 0,
            tip: start,
            is_replayed: true,
        })
    }

    /// Creates a branch by replaying a run.
    ///
    /// # Errors
    /// Returns the first command or step that cannot be replayed.
    pub(super) fn from_run(id: BranchId, run: &Run) -> Result<Self, RunError> {
        run.check_limits()?;
        let boots: Vec<Command> = run.boots().cloned().collect();
        let mut branch = Self::new(id, run.initial_conditions(), &boots)?;
        branch.extend_to(run)?;
        Ok(branch)
    }

    /// Creates a branch that holds a run without replaying it.
    pub(super) fn unreplayed(id: BranchId, run: &Run) -> Result<Self, RunError> {
        run.check_limits()?;
        let boots: Vec<Command> = run.boots().cloned().collect();
        let empty = Self::new(id, run.initial_conditions(), &boots)?;
        Ok(Self {
            actions: Rc::new(run.commands.clone()),
            len: run.steps,
            is_replayed: false,
            ..empty
        })
    }

    /// Returns this branch with everything that replaying its run yields.
    pub(super) fn replayed(&self) -> Result<Self, RunError> {
        let Self { name, fork, is_pinned, .. } = self.clone();
        Ok(Self { name, fork, is_pinned, ..Self::from_run(self.id, &self.run())? })
    }

    /// Returns a branch that has the same ID as this one but holds `run`. The two must have their
    /// first `shared` steps in common, and those steps are not replayed.
    ///
    /// # Errors
    /// Fails if the run cannot be replayed.
    pub(super) fn replaced_by(&self, run: &Run, shared: u64) -> Result<Self, RunError> {
        run.check_limits()?;
        if shared == 0 {
            return Self::from_run(self.id, run);
        }
        if shared == self.len && shared == run.steps {
            return Ok(self.clone());
        }
        let mut branch = self.fork_at(self.id, shared, self.seek(shared));
        branch.fork = self.fork;
        branch.extend_to(run)?;
        Ok(branch)
    }

    /// Returns the number of leading steps that this branch and `run` have in common.
    pub(super) fn common_prefix_len(&self, run: &Run) -> u64 {
        self.shared_steps(run).unwrap_or(0)
    }

    /// Returns whether `run` contains all of this branch.
    pub(super) fn is_prefix_of(&self, run: &Run) -> bool {
        self.initial_conditions == run.initial_conditions()
            && self.common_prefix_len(run) == self.len
    }

    /// Replays the part of `run` that lies beyond the end of this branch.
    fn extend_to(&mut self, run: &Run) -> Result<(), RunError> {
        self.actions = Rc::new(run.commands.clone());
        let mut player = Player::at(Cluster::clone(&self.tip), self.len, &run.commands);
        let mut events = Vec::new();
        while player.position < run.steps {
            player.play(&run.commands, &mut events)?;
            self.index_step(&player.cluster, &events);
            if self.is_segment_full() {
                self.begin_segment(Rc::new(player.cluster.clone()));
            }
            events.clear();
        }
        self.tip = Rc::new(player.finish(&run.commands)?);
        Ok(())
    }

    /// Returns a child branch that shares the first `position` steps. `at` is the cluster at that
    /// position.
    pub(super) fn fork_at(&self, id: BranchId, position: u64, at: Rc<Cluster>) -> Self {
        let position = position.min(self.len);
        let mut branch = Self { heartbeats: self.heartbeats_before(position), ..self.clone() };
        let mut actions = Vec::clone(&self.actions);
        actions.truncate(actions_before(&self.actions, position));
        branch.actions = Rc::new(actions);
        branch.segments.truncate(self.segment_of(position) + 1);
        if let Some(last) = branch.segments.last_mut() {
            let marks = last.marks.partition_point(|mark| mark.position <= position);
            let last = Rc::make_mut(last);
            last.marks.truncate(marks);
            last.step_downs.retain(|(step, ..)| *step <= position);
        }
        let fork = Fork { branch: self.id, position, at: at.now() };
        let term = highest_term(&at);
        (branch.name, branch.is_copy, branch.is_pinned) = (None, false, false);
        Self { id, fork: Some(fork), len: position, term, tip: at, ..branch }
    }

    pub(super) fn with_identity(self, id: BranchId, fork: Option<Fork>) -> Self {
        Self { id, fork, ..self }
    }

    pub(super) fn with_name(self, name: Option<Rc<str>>) -> Self {
        Self { is_pinned: name.is_some(), name, ..self }
    }

    /// Appends a step.
    pub(super) fn record(
        &mut self,
        before: &Rc<Cluster>,
        command: &Command,
        after: Rc<Cluster>,
        events: &[Event],
    ) {
        debug_assert!(!matches!(command, Command::Run(_)), "moments are recorded one at a time");
        self.is_copy = false;
        if self.len == 0 && matches!(command, Command::Boot(..)) {
            return self.record_boot(command, after);
        }
        let action = (*command != Command::Step).then(|| TimedCommand {
            after: self.len,
            at: before.now(),
            command: command.clone(),
        });
        let mode = mode_change(self.len, &self.tip, before);
        if action.is_some() || mode.is_some() {
            Rc::make_mut(&mut self.actions).extend(mode.into_iter().chain(action));
        }
        self.index_step(&after, events);
        self.tip = after;
        if self.is_segment_full() {
            self.begin_segment(self.tip.clone());
        }
    }

    /// Records a server's initial state, before the first step.
    fn record_boot(&mut self, boot: &Command, mut after: Rc<Cluster>) {
        // A replay boots in the initial mode, so a change of mode belongs to the first step.
        Rc::make_mut(&mut after).mode = self.tip.mode();
        Rc::make_mut(&mut self.actions).push(TimedCommand {
            after: 0,
            at: 0,
            command: boot.clone(),
        });
        if let Some(first) = self.segments.first_mut() {
            Rc::make_mut(first).cluster = after.clone();
        }
        self.term = highest_term(&after);
        self.tip = after;
    }

    /// Updates the branch's length, heartbeat count and marks to account for a new step.
    fn index_step(&mut self, after: &Cluster, events: &[Event]) {
        self.len += 1;
        self.heartbeats += events.iter().filter(|event| is_heartbeat(event)).count() as u64;
        let Some(segment) = self.segments.last_mut() else {
            return;
        };
        let involved = events.iter().map(servers_involved).fold(segment.involved, ServerSet::union);
        let marks = marks(self.len, &mut self.term, after, events);
        for event in events {
            if let Some(server) = stepped_down(event) {
                Rc::make_mut(segment).step_downs.push((self.len, event.at, server));
            }
        }
        if !marks.is_empty() || involved != segment.involved {
            let segment = Rc::make_mut(segment);
            segment.marks.extend(marks);
            segment.involved = involved;
        }
    }

    fn is_segment_full(&self) -> bool {
        self.segments.last().is_some_and(|last| self.len - last.first >= self.spacing)
    }

    fn begin_segment(&mut self, cluster: Rc<Cluster>) {
        if self.segments.len() == MAX_KEYFRAMES {
            self.segments = self.segments.chunks(2).map(merge_segments).collect();
            self.spacing *= 2;
        }
        let (first, involved, heartbeats) = (self.len, ServerSet::default(), self.heartbeats);
        let (marks, step_downs) = (Vec::new(), Vec::new());
        self.segments.push(Rc::new(Segment {
            first,
            cluster,
            marks,
            step_downs,
            involved,
            heartbeats,
        }));
    }

    /// Drops all keyframes but the first, which saves memory and makes seeking slower.
    pub(super) fn drop_keyframes(&mut self) {
        let segments = std::mem::take(&mut self.segments);
        let all = segments.chunks(segments.len().max(1)).map(merge_segments);
        self.segments = all.collect();
    }

    /// Returns whether the branch has any keyframe besides its initial state.
    #[must_use]
    pub fn has_keyframes(&self) -> bool {
        self.segments.len() > 1
    }

    /// Returns whether the branch has dropped its keyframes and is long enough to need them.
    pub(super) fn needs_keyframes(&self) -> bool {
        !self.has_keyframes() && self.len > self.spacing
    }

    pub(super) fn rebuild_keyframes(&mut self) {
        // Replaying cannot fail, because this branch recorded the run.
        if let Ok(rebuilt) = Self::from_run(self.id, &self.run()) {
            let Self { segments, spacing, .. } = rebuilt;
            *self = Self { segments, spacing, ..self.clone() };
        }
    }

    /// Returns the index of the segment that contains `position`.
    fn segment_of(&self, position: u64) -> usize {
        self.segments.partition_point(|segment| segment.first <= position).saturating_sub(1)
    }

    fn player_at_keyframe(&self, position: u64) -> Player {
        let segment = &self.segments[self.segment_of(position)];
        Player::at(Cluster::clone(&segment.cluster), segment.first, &self.actions)
    }

    /// Returns a player that has replayed the first `position` steps.
    fn player_at(&self, position: u64) -> Player {
        let mut player = self.player_at_keyframe(position);
        let mut discarded = Vec::new();
        while player.position < position && player.play(&self.actions, &mut discarded).is_ok() {
            discarded.clear();
        }
        player
    }
}

/// Methods that query a branch without changing it.
impl Branch {
    /// Returns the branch's ID.
    #[must_use]
    pub fn id(&self) -> BranchId {
        self.id
    }

    /// Returns `false` for a branch from [`History::add_unreplayed`](super::History::add_unreplayed)
    /// that has not been current yet. Such a branch has no marks, and its tip is its initial state.
    #[must_use]
    pub fn is_replayed(&self) -> bool {
        self.is_replayed
    }

    /// Returns the name given by the user.
    #[must_use]
    pub fn name(&self) -> Option<&str> {
        self.name.as_deref()
    }

    /// Returns the point where this branch forked from its parent, or `None` if it has no parent.
    #[must_use]
    pub fn fork(&self) -> Option<Fork> {
        self.fork
    }

    /// Returns whether the branch is an unchanged [copy](super::History::show_copy) of a run that is
    /// kept elsewhere.
    #[must_use]
    pub fn is_copy(&self) -> bool {
        self.is_copy && !self.is_pinned
    }

    /// Works like [`Run::shared_steps`].
    #[must_use]
    pub fn shared_steps(&self, run: &Run) -> Option<u64> {
        let has_same_start = self.initial_conditions == run.initial_conditions();
        let len = self.len.min(run.steps);
        has_same_start.then(|| steps_in_common(&self.actions, &run.commands, len))?
    }

    /// Returns the number of steps.
    #[must_use]
    pub fn len(&self) -> u64 {
        self.len
    }

    /// Returns whether the branch has no steps.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Returns the cluster before the first step. A branch ID can be reused for a different run, so
    /// code that caches data about a branch should compare this `Rc`'s address as well.
    #[must_use]
    pub fn start(&self) -> &Rc<Cluster> {
        &self.segments[0].cluster
    }

    /// Returns the cluster just after the last step.
    #[must_use]
    pub fn tip(&self) -> &Rc<Cluster> {
        &self.tip
    }

    /// Returns whether the run starts from a state captured in another run.
    #[must_use]
    pub fn is_continuation(&self) -> bool {
        self.initial_conditions.start.is_some()
    }

    /// Returns the commands, in order.
    #[must_use]
    pub fn commands(&self) -> &[TimedCommand] {
        &self.actions
    }

    /// Returns the clock mode (running or paused) that was in effect when the run reached
    /// `position`.
    #[must_use]
    pub fn mode_at(&self, position: u64) -> Mode {
        mode_at(self.initial_conditions.start.as_deref(), &self.actions, position)
    }

    /// Returns whether the step at `position` was caused by a command rather than by the passage of
    /// time.
    #[must_use]
    pub fn is_command(&self, position: u64) -> bool {
        let first = self.actions.partition_point(|action| action.after < position);
        let at_position =
            self.actions[first..].iter().take_while(|action| action.after == position);
        let mut steps = at_position.filter(|action| action.is_step());
        steps.next().is_some()
    }

    /// Returns the run that this branch holds.
    #[must_use]
    pub fn run(&self) -> Run {
        let InitialConditions { settings, start } = self.initial_conditions.clone();
        Run { settings, start, commands: Vec::clone(&self.actions), steps: self.len }
    }

    /// Returns an empty run with the same settings and starting state.
    #[must_use]
    pub fn empty_run(&self) -> Run {
        let InitialConditions { settings, start } = self.initial_conditions.clone();
        Run { settings, start, commands: Vec::new(), steps: 0 }
    }

    /// Returns the marks, in order.
    pub fn marks(&self) -> impl DoubleEndedIterator<Item = &Mark> {
        self.segments.iter().flat_map(|segment| &segment.marks)
    }

    /// Returns the marks from time `from` to time `to` inclusive, in order.
    pub fn marks_between(
        &self,
        from: Micros,
        to: Micros,
    ) -> impl DoubleEndedIterator<Item = &Mark> {
        self.segments.iter().flat_map(move |segment| {
            let from = segment.marks.partition_point(|mark| mark.at < from);
            let to = segment.marks.partition_point(|mark| mark.at <= to).max(from);
            &segment.marks[from..to]
        })
    }

    /// Returns the marks before `position`, in order.
    pub fn marks_before(&self, position: u64) -> impl DoubleEndedIterator<Item = &Mark> {
        self.segments.iter().flat_map(move |segment| {
            &segment.marks[..segment.marks.partition_point(|mark| mark.position < position)]
        })
    }

    /// Returns the marks after `position`, in order.
    pub fn marks_after(&self, position: u64) -> impl DoubleEndedIterator<Item = &Mark> {
        self.segments.iter().flat_map(move |segment| {
            &segment.marks[segment.marks.partition_point(|mark| mark.position <= position)..]
        })
    }

    /// Returns the position and the time at which a server first stepped down or crashed, at or
    /// after `position`. If the server was elected at `position`, that is the end of its leadership.
    #[must_use]
    pub fn step_down_from(&self, position: u64, server: ServerId) -> Option<(u64, Micros)> {
        let first = self.segment_of(position.saturating_sub(1));
        let mut all = self.segments[first..].iter().flat_map(|segment| {
            &segment.step_downs[segment.step_downs.partition_point(|it| it.0 < position)..]
        });
        all.find(|it| it.2 == server).map(|&(position, at, _)| (position, at))
    }

    /// Returns the number of heartbeats in the first `position` steps.
    #[must_use]
    pub fn heartbeats_before(&self, position: u64) -> u64 {
        if position >= self.len {
            return self.heartbeats;
        }
        let mut player = self.player_at_keyframe(position);
        let mut heartbeats = self.segments[self.segment_of(position)].heartbeats;
        let mut events = Vec::new();
        while player.position < position && player.play(&self.actions, &mut events).is_ok() {
            heartbeats += events.drain(..).filter(is_heartbeat).count() as u64;
        }
        heartbeats
    }

    /// Returns the cluster after `position` steps, or after the last one if there are fewer.
    #[must_use]
    pub fn seek(&self, position: u64) -> Rc<Cluster> {
        if position >= self.len && self.is_replayed {
            return self.tip.clone();
        }
        Rc::new(self.player_at(position.min(self.len)).cluster)
    }

    /// Returns the steps in a range of positions.
    #[must_use]
    pub fn steps(&self, range: Range<u64>) -> Vec<Rc<RecordedStep>> {
        self.replay(range, |_| None).0
    }

    /// Returns the steps in a range of positions and the cluster just after them, using a single
    /// replay.
    ///
    /// `cached` looks up a cached step by position. Creating a step clones the cluster, so a cached
    /// step is reused if its time and clock mode still match.
    #[must_use]
    pub fn replay(
        &self,
        range: Range<u64>,
        cached: impl Fn(u64) -> Option<Rc<RecordedStep>>,
    ) -> (Vec<Rc<RecordedStep>>, Rc<Cluster>) {
        let end = range.end.min(self.len);
        let mut player = self.player_at(range.start.min(end));
        let mut steps = Vec::new();
        while player.position < end {
            let mut events = Vec::new();
            let Ok(command) = player.prepare(&self.actions) else {
                break;
            };
            let position = player.position;
            let clock = |cluster: &Cluster| (cluster.now(), cluster.mode());
            let is_same = |it: &Rc<RecordedStep>| clock(&it.before) == clock(&player.cluster);
            let cached = cached(position).filter(is_same);
            let before = cached.is_none().then(|| Rc::new(player.cluster.clone()));
            if player.execute(&command, &mut events).is_err() {
                break;
            }
            let created =
                before.map(|it| RecordedStep { position, before: it, events: events.into() });
            steps.extend(cached.or(created.map(Rc::new)));
        }
        let after = if end == self.len { self.tip.clone() } else { Rc::new(player.cluster) };
        (steps, after)
    }

    /// Returns the number of steps that have happened by a given virtual time.
    #[must_use]
    pub fn position_at(&self, time: Micros) -> u64 {
        if self.tip.now() <= time {
            return self.len;
        }
        let started = self.segments.partition_point(|segment| segment.cluster.now() <= time);
        let Some(segment) = started.checked_sub(1).map(|at| &self.segments[at]) else {
            return 0;
        };
        let mut player = self.player_at_keyframe(segment.first);
        let mut discarded = Vec::new();
        loop {
            let position = player.position;
            if player.play(&self.actions, &mut discarded).is_err() || player.cluster.now() > time {
                return position;
            }
            discarded.clear();
        }
    }

    /// Returns the step that was recorded at `position`, in the form of a cluster and a command to
    /// apply to that cluster. If the next step is a command, the cluster's clock is advanced to the
    /// time of that command. Otherwise the command is [`Command::Step`].
    ///
    /// Returns `None` at the end of the branch, or if `cluster` has diverged from the recording. If
    /// the clock is running both in `cluster` and in the recording, time that has passed since the
    /// previous step does not count as diverging. Otherwise, `cluster` must have the time and mode
    /// that the recording had either just after the previous step or just before the next one.
    #[must_use]
    pub fn follow(&self, position: u64, cluster: &Cluster) -> Option<(Cluster, Command)> {
        if position >= self.len {
            return None;
        }
        let is_running = cluster.mode() == Mode::Flow;
        if is_running && self.mode_at(position) == Mode::Flow {
            return self.prepare_step(position, cluster);
        }
        let previous = self.seek(position);
        let (prepared, command) = self.prepare_step(position, &previous)?;
        let matches_clock =
            |other: &Cluster| (other.mode(), other.now()) == (cluster.mode(), cluster.now());
        (matches_clock(&previous) || matches_clock(&prepared)).then_some((prepared, command))
    }

    fn prepare_step(&self, position: u64, cluster: &Cluster) -> Option<(Cluster, Command)> {
        if position >= self.len {
            return None;
        }
        let mut player = Player::at(cluster.clone(), position, &self.actions);
        let command = player.prepare(&self.actions).ok()?;
        Some((player.cluster, command))
    }

    /// Returns whether applying `command` to `before` yields the step recorded at `position`.
    pub(super) fn is_recorded(&self, position: u64, before: &Cluster, command: &Command) -> bool {
        let next = self.prepare_step(position, &self.seek(position));
        next.is_some_and(|(prepared, recorded)| {
            let same_time = prepared.now() == before.now();
            let is_timed_step = recorded == Command::Step && prepared.mode() == Mode::Flow;
            recorded == *command && prepared.mode() == before.mode() && (same_time || is_timed_step)
        })
    }

    /// Checks that recording `command` at `position` would not exceed a limit. [`Command::Step`]
    /// does not count as a command. Commands after `position` do not count either, because the new
    /// branch would not include them.
    ///
    /// # Errors
    /// Returns the limit that the run would exceed.
    pub(super) fn check_limits(
        &self,
        position: u64,
        before: &Cluster,
        command: &Command,
    ) -> Result<(), RunError> {
        if position >= MAX_STEPS {
            return Err(RunError::TooLong);
        }
        let actions = actions_before(&self.actions, position);
        // Recording adds up to two commands to the run: this one and a change of clock mode. If
        // there is room for both, skip the seek that the exact count requires.
        if actions + 2 <= MAX_COMMANDS {
            return Ok(());
        }
        let changes_mode = mode_change(position, &self.seek(position), before).is_some();
        let needed = usize::from(changes_mode) + usize::from(*command != Command::Step);
        if actions + needed > MAX_COMMANDS { Err(RunError::TooManyCommands) } else { Ok(()) }
    }

    /// Finds the next step that involves `server`, or the previous one if `forward` is false, and
    /// returns the position just after that step. The result is never `position` itself.
    #[must_use]
    pub fn event_of(&self, server: ServerId, position: u64, forward: bool) -> Option<u64> {
        let is_relevant = |step: &Rc<RecordedStep>| {
            step.events.iter().any(|event| servers_involved(event).contains(server))
        };
        let involves_server = |segment: &usize| self.segments[*segment].involved.contains(server);
        let steps = |segment: usize| {
            let end = self.segments.get(segment + 1).map_or(self.len, |next| next.first);
            self.steps(self.segments[segment].first..end)
        };
        if forward {
            let segments = (self.segment_of(position)..self.segments.len()).filter(involves_server);
            segments
                .flat_map(steps)
                .filter(is_relevant)
                .map(|step| step.position + 1)
                .find(|&found| found > position)
        } else {
            let segments = (0..=self.segment_of(position)).rev().filter(involves_server);
            segments
                .flat_map(|segment| steps(segment).into_iter().rev())
                .filter(is_relevant)
                .map(|step| step.position + 1)
                .find(|&found| found < position)
        }
    }
}

fn merge_segments(segments: &[Rc<Segment>]) -> Rc<Segment> {
    let [first, others @ ..] = segments else {
        unreachable!("chunks are never empty");
    };
    let mut merged = Segment::clone(first);
    for other in others {
        merged.marks.extend_from_slice(&other.marks);
        merged.step_downs.extend_from_slice(&other.step_downs);
        merged.involved = merged.involved.union(other.involved);
    }
    Rc::new(merged)
}
