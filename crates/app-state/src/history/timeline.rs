//! [`Timeline`]: the recorded history of the simulation, and the point in that history that is
//! currently on screen.
//!
//! The history is a tree of *branches*. Each branch is a sequence of simulation steps, which are
//! recorded together with their events. A *position* identifies a point in a branch by
//! counting the steps before it. *Scrubbing* means dragging the cursor along the timeline. The
//! cluster's *mode* determines whether messages are delivered automatically or held until the user
//! delivers them.

use std::collections::VecDeque;
use std::rc::Rc;

use cluster::history::{
    Branch, BranchId, History, Mark, MarkKind, RecordedStep, Run, RunError, TimedCommand,
};
use cluster::{Cluster, Command, Event, Mode, Rejection, Settings, SettingsError};
use raft::{Micros, ServerId};
use share::Saved;
use share::store::StoredBranch;

use super::cursor::Cursor;
use super::played::{PlayedScript, Programs};
use super::program::Program;
use super::time::{at_time, in_mode, skip_to_first_event, time_of};
use crate::notice::{Notice, RunLimit};

/// The number of recent steps that are cached together with their events.
pub const RECENT_STEPS: usize = 300;

/// The maximum length of the name of a branch or scene, in characters.
pub const MAX_NAME_CHARS: usize = 40;

/// The maximum number of stored steps that are replayed at startup, before the page appears.
/// Replaying that many steps takes a second or two. The current branch is always replayed. Any
/// other branch that exceeds this budget is replayed when the user selects it.
pub const MAX_RESTORED_STEPS: u64 = 500_000;

/// The number of steps that may be replayed for the other branches even if the current branch has
/// used up [`MAX_RESTORED_STEPS`]. This keeps one long run from crowding out short branches.
const MIN_OTHER_STEPS: u64 = 200_000;

/// The fastest scrubbing speed at which messages are still readable, in steps per seek. Any
/// faster, and no message stays on screen for two frames in a row.
const MAX_READABLE_SEEK: u64 = 8;

/// The number of steps that each seek adds to the cache during slow scrubbing.
const STEPS_PER_SEEK: usize = 24;

/// A kind of step to jump to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Goal {
    /// Any event that involves this server.
    EventOf(ServerId),
    /// A server starts or wins an election.
    Election,
    /// A leader commits an entry.
    Commit,
    /// A safety property is violated.
    Violation,
}

/// A reply that the user made a server send even though it violates the Raft protocol.
#[derive(Clone, Debug)]
pub struct DeviatingReply {
    /// The server that deviated.
    pub server: ServerId,
    /// The branch that contains the reply, and the position just after the reply.
    pub position: (BranchId, u64),
    /// The cluster just after the reply.
    pub after: Rc<Cluster>,
}

impl PartialEq for DeviatingReply {
    /// Ignores `after`, which changes with every tick of the clock.
    fn eq(&self, other: &Self) -> bool {
        (self.server, self.position) == (other.server, other.position)
    }
}

/// All branches of the history, and the position on screen within the current branch.
///
/// `cluster` is the state after `position` steps, except that its clock may have advanced and its
/// mode may differ. `past` holds the steps just before `position`. Between actions, both may
/// also include the aftermath of a violation, which is not part of the history.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Timeline {
    pub(super) history: Rc<History>,
    pub(super) cluster: Rc<Cluster>,
    pub(super) position: u64,
    pub(super) past: Rc<VecDeque<Rc<RecordedStep>>>,
    pub(super) programs: Programs,
    /// The commands of the latest actions that issued more than one.
    pub(super) batches: Rc<Vec<Rc<[TimedCommand]>>>,
    /// Where Back left a change of mode behind. The history records one only with the next step.
    pub(super) unrecorded_mode: Option<Cursor>,
    is_scrubbing: bool,
    /// The distance of the last seek, in steps. While the user is scrubbing, the value is
    /// smoothed: it drops by at most half from one seek to the next.
    seek_distance: u64,
}

// Queries.
impl Timeline {
    /// Returns the cluster on screen.
    pub(crate) fn cluster(&self) -> &Rc<Cluster> {
        &self.cluster
    }

    /// Returns all branches.
    pub(crate) fn history(&self) -> &Rc<History> {
        &self.history
    }

    /// Returns the current position: the number of steps that led to the cluster on screen.
    pub(crate) fn position(&self) -> u64 {
        self.position
    }

    /// Returns up to [`RECENT_STEPS`] steps before the current position, oldest first.
    pub(crate) fn past(&self) -> &Rc<VecDeque<Rc<RecordedStep>>> {
        &self.past
    }

    /// Returns the step just before the current position.
    #[must_use]
    pub fn latest(&self) -> Option<&Rc<RecordedStep>> {
        self.past.back()
    }

    /// Returns whether the current position is the end of its branch.
    #[must_use]
    pub fn is_at_end(&self) -> bool {
        self.position >= self.history.branch().len()
    }

    /// Returns whether messages are held until the user delivers them.
    #[must_use]
    pub fn is_holding(&self) -> bool {
        self.cluster.mode() == Mode::Hold
    }

    /// Returns whether the user is dragging along the timeline. The text next to the cluster view
    /// is frozen during the drag.
    #[must_use]
    pub fn is_scrubbing(&self) -> bool {
        self.is_scrubbing
    }

    /// Returns the script that is being run.
    #[must_use]
    pub fn program(&self) -> Option<&Program> {
        self.programs.at(self.branch_id(), self.position).map(|line| &*line.program)
    }

    /// Returns the virtual time at which the running clock next changes the state: that of the next
    /// event, or the time at which the script continues.
    #[must_use]
    pub fn due(&self) -> Option<Micros> {
        let waits_for_script =
            || self.line_idles_until().is_some() || self.recorded_next().is_none();
        self.script_continues_at().filter(|_| waits_for_script()).or_else(|| self.next_event_at())
    }

    /// Returns the earliest time at which the script can continue, or `None` if it has ended.
    pub(crate) fn script_continues_at(&self) -> Option<Micros> {
        let next_line = || self.program()?.next_line().map(|_| self.cluster.now() + 1);
        self.line_idles_until().or_else(next_line)
    }

    /// Returns the end time of a script line whose last step is on screen, if the clock has not
    /// reached it yet and nothing else happens first.
    pub(crate) fn line_idles_until(&self) -> Option<Micros> {
        let line = self.programs.at(self.branch_id(), self.position)?;
        let is_idle = line.to == self.position
            && self.cluster.now() < line.at
            && at_time(&self.cluster, line.at).now() == line.at
            && !self.has_command_before(line.at);
        is_idle.then_some(line.at)
    }

    /// Returns whether a command is recorded at the current position, earlier than `at`.
    pub(super) fn has_command_before(&self, at: Micros) -> bool {
        let commands = self.history.branch().commands();
        let here = &commands[commands.partition_point(|timed| timed.after < self.position)..];
        let next = here.iter().find(|timed| timed.is_step());
        next.is_some_and(|timed| timed.after == self.position && timed.at < at)
    }

    /// Returns the virtual time of the next event, if there is one.
    pub(crate) fn next_event_at(&self) -> Option<Micros> {
        match self.recorded_next() {
            Some((before_step, command)) => time_of(&before_step, &command),
            None => self.cluster.next().map(|(at, _)| at),
        }
    }

    /// Checks that there is a next step.
    ///
    /// If there is none, the error says why the run cannot continue.
    pub fn check_step(&self) -> Result<(), Rejection> {
        match self.recorded_next() {
            Some(_) => Ok(()),
            None if self.script_outlasts_violation() => Ok(()),
            None => self.cluster.check(&Command::Step),
        }
    }

    /// Returns the position of the next or previous step that matches `goal`.
    #[must_use]
    pub fn goal(&self, goal: Goal, forward: bool) -> Option<u64> {
        goal_from(self.history.branch(), self.position, goal, forward)
    }

    /// Returns the reason why the run cannot continue, if there is one.
    #[must_use]
    pub fn stop_reason(&self) -> Option<Rejection> {
        self.cluster.violation().map(|violation| Rejection::Stopped(violation.property()))
    }

    /// Returns the most recent reply that deviated from Raft. Only the cached steps are searched.
    /// Returns `None` after a safety violation, because the violation already shows what the
    /// deviation led to.
    #[must_use]
    pub fn latest_deviation(&self) -> Option<DeviatingReply> {
        if self.cluster.deviators().is_empty() || self.cluster.violation().is_some() {
            return None;
        }
        (0..self.past.len()).rev().find_map(|nth| {
            let step = &self.past[nth];
            let after = self.past.get(nth + 1).map_or(&self.cluster, |next| &next.before);
            let (pending, still_pending) =
                (step.before.about_to_deviate(), after.about_to_deviate());
            let server = pending.difference(still_pending).iter().next()?;
            let position = (self.history.branch().id(), step.position + 1);
            Some(DeviatingReply { server, position, after: after.clone() })
        })
    }

    pub(crate) fn is_scrubbing_fast(&self) -> bool {
        self.is_scrubbing && self.seek_distance > MAX_READABLE_SEEK
    }

    pub(crate) fn branch_id(&self) -> BranchId {
        self.history.branch().id()
    }

    /// Returns whether `cluster` is the cluster on screen, comparing by pointer.
    pub(crate) fn is_showing(&self, cluster: &Rc<Cluster>) -> bool {
        Rc::ptr_eq(&self.cluster, cluster)
    }

    /// Returns the current cursor. If the current branch is a fork with no steps of its own, the
    /// cursor refers to the parent branch.
    pub(crate) fn cursor(&self) -> Cursor {
        let branch = self.history.branch();
        let parent = branch.fork().filter(|_| self.history.is_detached());
        Cursor {
            branch: parent.map_or(branch.id(), |fork| fork.branch),
            position: self.position,
            at: self.cluster.now(),
            mode: self.cluster.mode(),
        }
    }

    /// Returns the recorded command that follows the current position, and the cluster to apply it
    /// to.
    pub(crate) fn recorded_next(&self) -> Option<(Cluster, Command)> {
        self.history.branch().follow(self.position, &self.cluster)
    }

    /// Returns whether a script line produced the next recorded step.
    pub(crate) fn is_within_line(&self) -> bool {
        self.is_scripted(self.position)
    }

    /// Returns whether a script line produced the step at `position`.
    pub(crate) fn is_scripted(&self, position: u64) -> bool {
        self.programs.covers(self.branch_id(), position)
    }

    /// Checks that the cluster accepts `command` and that recording it would not exceed the run's
    /// size limits.
    pub(crate) fn check(&self, command: &Command) -> Result<(), Notice> {
        self.cluster.check(command).map_err(Notice::Rejected)?;
        self.history.check_capacity(self.position, &self.cluster, command).map_err(limit_notice)
    }

    /// Checks that another step in `mode` would not exceed the run's size limits. A change of mode
    /// counts as a command. Replaying a recorded step adds nothing to the run, so it is always
    /// allowed.
    pub(crate) fn check_capacity(&self, mode: Mode) -> Result<(), Notice> {
        if !self.is_at_end() {
            return Ok(());
        }
        let cluster = in_mode(&self.cluster, mode);
        self.history.check_capacity(self.position, &cluster, &Command::Step).map_err(limit_notice)
    }

    /// Returns a copy for the narration that lacks the cached steps at these positions. If they
    /// are the latest ones, the copy is at the position before them.
    pub(crate) fn without_steps(&self, positions: &[u64]) -> Self {
        let mut copy = self.clone();
        let past = Rc::make_mut(&mut copy.past);
        for step in past.iter().rev().take_while(|step| positions.contains(&step.position)) {
            (copy.position, copy.cluster) = (step.position, step.before.clone());
        }
        past.retain(|step| !positions.contains(&step.position));
        copy
    }

    fn recent_steps(&self) -> Rc<VecDeque<Rc<RecordedStep>>> {
        let first = self.position.saturating_sub(RECENT_STEPS as u64);
        Rc::new(self.history.branch().steps(first..self.position).into())
    }
}

// Executing commands and moving the cursor.
impl Timeline {
    /// Applies a command and records it if it had any effect. If the current position is not the
    /// end of the branch, this may create a fork.
    pub(crate) fn execute(&mut self, command: &Command) -> Result<(), Notice> {
        let mut after = Cluster::clone(&self.cluster);
        let mut events = Vec::new();
        after.apply(command, &mut events).map_err(Notice::Rejected)?;
        let after = Rc::new(after);
        if after.steps() > self.cluster.steps() || !events.is_empty() {
            self.record(command, &after, events)?;
        }
        self.cluster = after;
        Ok(())
    }

    fn record(
        &mut self,
        command: &Command,
        after: &Rc<Cluster>,
        events: Vec<Event>,
    ) -> Result<(), Notice> {
        let before = self.cluster.clone();
        let recorded = self.change_history(|history, position| {
            history.record(position, &before, command, after, &events)
        });
        let position = recorded.map_err(limit_notice)?;
        if position > self.position {
            let past = Rc::make_mut(&mut self.past);
            if past.len() == RECENT_STEPS {
                past.pop_front();
            }
            past.push_back(Rc::new(RecordedStep {
                position: self.position,
                before,
                events: events.into(),
            }));
        }
        self.unrecorded_mode.take_if(|left| left.position < position);
        self.position = position;
        Ok(())
    }

    /// Applies `change` to the history at the current position. If that creates a fork, the new
    /// branch inherits the script.
    fn change_history<T>(&mut self, change: impl FnOnce(&mut History, u64) -> T) -> T {
        let (from, fork) = (self.branch_id(), self.history.branch().fork());
        let result = change(Rc::make_mut(&mut self.history), self.position);
        if self.history.branch().fork() != fork {
            self.programs.fork(from, self.branch_id(), self.position);
        }
        result
    }

    /// Forks at the current position, so that the later recorded steps are no longer replayed.
    pub(crate) fn fork(&mut self) {
        self.change_history(|history, position| history.fork(position));
    }

    /// Advances the clock to `now`. Fails if that would skip an event.
    pub(crate) fn run_to(&mut self, now: Micros) -> Result<(), Notice> {
        let mut cluster = Cluster::clone(&self.cluster);
        cluster.apply(&Command::Run(now), &mut Vec::new()).map_err(Notice::Rejected)?;
        self.cluster = Rc::new(cluster);
        Ok(())
    }

    /// Advances the clock to `at`, even while messages are held. Does nothing if that would skip an
    /// event.
    pub(crate) fn idle_until(&mut self, at: Micros) {
        self.cluster = at_time(&self.cluster, at);
    }

    pub(crate) fn set_mode(&mut self, mode: Mode) {
        self.cluster = in_mode(&self.cluster, mode);
    }

    /// Replaces the cluster on screen. The new cluster must belong to the same position, and may
    /// differ only in its clock and mode.
    pub(crate) fn show_cluster(&mut self, cluster: Rc<Cluster>) {
        self.cluster = cluster;
    }

    /// Goes back one step, to the clock and the mode in which it happened. Returns `false` at the
    /// start of the run.
    pub(crate) fn step_back(&mut self) -> bool {
        if self.past.is_empty() {
            self.past = self.recent_steps();
        }
        let Some(step) = Rc::make_mut(&mut self.past).pop_back() else {
            return false;
        };
        self.cluster = step.before.clone();
        self.position = step.position;
        if self.past.len() * 2 < RECENT_STEPS && self.past.len() < self.position as usize {
            self.past = self.recent_steps();
        }
        true
    }

    /// Drops the cached steps, so that the next seek replays all of them.
    pub(crate) fn clear_cache(&mut self) {
        self.past = Rc::default();
    }

    /// Moves to `position`, clamped to the end of the branch. Cached steps are reused, because
    /// scrubbing seeks many times a second. Reusing them also lets the page keep anything that it
    /// has computed from them.
    pub(crate) fn seek(&mut self, position: u64) {
        self.unrecorded_mode = None;
        let branch = self.history.branch();
        let position = position.min(branch.len());
        // The speed of a drag is uneven, so smooth the distance. Otherwise a single short move in a
        // fast drag would make the messages flash on screen.
        let momentum = if self.is_scrubbing { self.seek_distance / 2 } else { 0 };
        (self.seek_distance, self.position) =
            (self.position.abs_diff(position).max(momentum), position);
        let first = self.position.saturating_sub(self.cache_size() as u64);
        let first_cached = self.past.front().map_or(u64::MAX, |step| step.position);
        let cached =
            |position: u64| self.past.get(position.checked_sub(first_cached)? as usize).cloned();
        let (past, cluster) = branch.replay(first..self.position, cached);
        self.past = Rc::new(past.into());
        self.cluster = cluster;
    }

    /// Returns the number of steps that a seek caches. Each cached step costs a copy of the
    /// cluster, so fast scrubbing caches only one. The cache refills gradually as the user slows
    /// down.
    fn cache_size(&self) -> usize {
        if self.is_scrubbing_fast() {
            1
        } else if self.is_scrubbing {
            (self.past.len() + STEPS_PER_SEEK).min(RECENT_STEPS)
        } else {
            RECENT_STEPS
        }
    }

    /// Starts or stops scrubbing. Stopping refills the cache.
    pub(crate) fn set_scrubbing(&mut self, is_scrubbing: bool) {
        if self.is_scrubbing && !is_scrubbing {
            self.past = self.recent_steps();
        }
        self.is_scrubbing = is_scrubbing;
    }

    /// Shows a new cluster with these settings, with its clock set to just before the first event.
    /// The recorded history is kept.
    pub(crate) fn reset(&mut self, settings: Settings) -> Result<(), SettingsError> {
        let fresh = Self::new(settings)?;
        let Self { history, programs, batches, .. } = self.clone();
        *self = Self { history, programs, batches, ..fresh };
        Ok(())
    }

    /// Shows the initial state of a run that has just started, without skipping the idle time.
    pub(crate) fn show_initial_state(&mut self) {
        self.cluster = self.history.branch().tip().clone();
    }
}

// Branches and scripts. After switching branches, the caller must `seek` or `reset`.
impl Timeline {
    pub(crate) fn new(settings: Settings) -> Result<Self, SettingsError> {
        settings.validate()?;
        let history =
            History::new(settings).unwrap_or_else(|_| unreachable!("the settings are valid"));
        let mut cluster = Cluster::clone(history.branch().tip());
        skip_to_first_event(&mut cluster);
        Ok(Self {
            history: Rc::new(history),
            cluster: Rc::new(cluster),
            position: 0,
            past: Rc::default(),
            programs: Programs::default(),
            batches: Rc::default(),
            unrecorded_mode: None,
            is_scrubbing: false,
            seek_distance: 0,
        })
    }

    fn history_mut(&mut self) -> &mut History {
        Rc::make_mut(&mut self.history)
    }

    /// Adds a branch with a new cluster and switches to it.
    pub(crate) fn start_run(&mut self, settings: Settings) -> Result<(), Notice> {
        settings.validate().map_err(|error| Notice::Rejected(error.into()))?;
        self.history_mut().start_over(settings, &[]).map(drop).map_err(Notice::Run)
    }

    /// Adds a branch that starts from the cluster on screen, and returns that cluster's settings.
    pub(crate) fn start_run_from_here(&mut self) -> Result<Settings, Notice> {
        let (settings, start) = self.cluster.starting_state().map_err(Notice::Rejected)?;
        self.history_mut().continue_from(settings, start).map_err(Notice::Run)?;
        Ok(settings)
    }

    /// Replays a run from a link or a file into a new branch and switches to it.
    pub(crate) fn open(&mut self, saved: &Saved) -> Result<(), RunError> {
        self.history_mut().open(&saved.run, saved.name.clone())
    }

    /// Replays runs into new, named branches without leaving the current one. Returns the current branch,
    /// followed by the new ones up to the first run that fails.
    pub(crate) fn add_runs(&mut self, runs: &[(&Run, Option<Rc<str>>)]) -> Vec<BranchId> {
        let current = self.branch_id();
        let mut ids = vec![current];
        for (run, name) in runs {
            if self.history_mut().open(run, name.clone()).is_err() {
                break;
            }
            ids.push(self.branch_id());
            // Using the current branch keeps it from being evicted.
            self.switch_to(current);
        }
        ids
    }

    /// Replays the `current` branch, and as many of the others as the budget allows, newest
    /// first. Also returns the number of branches that were left out because they are invalid.
    pub(crate) fn restored(
        current: &StoredBranch,
        branches: &[StoredBranch],
    ) -> Result<(Self, usize), RunError> {
        let fresh = Self::new(current.run.settings).map_err(RunError::Settings)?;
        let mut history = replay(current)?;
        let budget = MAX_RESTORED_STEPS.saturating_sub(current.run.steps);
        let (mut budget, mut skipped) = (budget.max(MIN_OTHER_STEPS), 0);
        for branch in branches.iter().rev().filter(|branch| branch.id != current.id) {
            let StoredBranch { id, fork, run, name, .. } = branch;
            let added = if let Some(remaining) = budget.checked_sub(run.steps) {
                budget = remaining;
                replay(branch).map(|other| history.merge(&other))
            } else {
                history.add_unreplayed((*id, *fork), run, name.clone())
            };
            skipped += usize::from(added.is_err());
        }
        Ok((Self { history: Rc::new(history), ..fresh }, skipped))
    }

    /// Returns the branches to store. The copy of a take is left out unless it is on screen, because the
    /// talk has it.
    pub(crate) fn stored_branches(&self) -> Vec<StoredBranch> {
        let stored = |branch: &Rc<Branch>| StoredBranch {
            id: branch.id(),
            name: branch.name().map(Rc::from),
            fork: branch.fork(),
            run: branch.run(),
        };
        let is_shown = |id| id == self.branch_id() || id == self.cursor().branch;
        let mut branches = self.history.branches();
        branches.retain(|branch| !branch.is_copy() || is_shown(branch.id()));
        branches.into_iter().map(stored).collect()
    }

    /// Makes the current branch match `run`, which a room's presenter published. Returns the number
    /// of steps that stayed the same. If `keep_old` is set, the replaced run remains as a
    /// separate branch, so that a lesson can return to it.
    pub(crate) fn mirror(&mut self, run: &Run, keep_old: bool) -> Result<u64, RunError> {
        let (branch, len) = (self.branch_id(), self.history.branch().len());
        let history = self.history_mut();
        let kept = if keep_old { history.follow_on_new_branch(run) } else { history.follow(run) }?;
        // Another tab has changed the run, so this tab's script no longer describes it.
        if self.branch_id() == branch && (kept, run.steps) != (len, len) {
            self.programs.swap(branch, None);
        }
        Ok(kept)
    }

    /// Adds the branches of `other`.
    pub(crate) fn merge_branches(&mut self, other: &Self) {
        self.history_mut().merge(&other.history);
    }

    /// Switches to a branch. Returns `false` if it no longer exists.
    pub(crate) fn switch_to(&mut self, branch: BranchId) -> bool {
        self.history_mut().switch_to(branch)
    }

    /// Renames a branch and returns its old name, or `None` if the branch does not exist.
    pub(crate) fn rename(
        &mut self,
        branch: BranchId,
        name: Option<Rc<str>>,
    ) -> Option<Option<Rc<str>>> {
        self.history_mut().rename(branch, name)
    }

    /// Deletes a branch, unless it is the current one.
    pub(crate) fn delete(&mut self, branch: BranchId) -> Option<Rc<Branch>> {
        self.history_mut().delete(branch)
    }

    /// Deletes a branch, or restores it if it has already been deleted.
    pub(crate) fn toggle_deleted(&mut self, branch: Rc<Branch>) -> Rc<Branch> {
        self.delete(branch.id()).unwrap_or_else(|| {
            self.history_mut().restore(branch.clone());
            branch
        })
    }

    /// Sets or removes a branch's script and returns the old one.
    pub(crate) fn swap_script(
        &mut self,
        branch: BranchId,
        script: Option<PlayedScript>,
    ) -> Option<PlayedScript> {
        self.programs.swap(branch, script)
    }

    /// Frees the cached steps and the history's cluster snapshots (keyframes), so that the
    /// timeline is small enough for the undo stack.
    pub(crate) fn suspend(&mut self) {
        self.clear_cache();
        self.history = Rc::new(self.history.without_keyframes());
    }

    /// Rebuilds what [`suspend`](Self::suspend) freed.
    pub(crate) fn wake(&mut self, is_scrubbing: bool) {
        self.switch_to(self.branch_id());
        self.past = self.recent_steps();
        self.is_scrubbing = is_scrubbing;
    }
}

fn replay(branch: &StoredBranch) -> Result<History, RunError> {
    let StoredBranch { id, fork, run, name, .. } = branch;
    History::from_stored((*id, *fork), run, name.clone())
}

/// Trims a name and truncates it to [`MAX_NAME_CHARS`].
pub(crate) fn clean_name(name: &str) -> Rc<str> {
    name.trim().chars().take(MAX_NAME_CHARS).collect::<String>().trim_end().into()
}

fn limit_notice(error: RunError) -> Notice {
    match error {
        RunError::TooLong => Notice::LimitReached(RunLimit::Steps),
        RunError::TooManyCommands => Notice::LimitReached(RunLimit::Commands),
        error => Notice::Run(error),
    }
}

/// Returns the position of the first step after `position` that matches `goal`, or of the last
/// such step before it if `forward` is false.
#[must_use]
pub fn goal_from(branch: &Branch, position: u64, goal: Goal, forward: bool) -> Option<u64> {
    let found = match goal {
        Goal::EventOf(server) => return branch.event_of(server, position, forward),
        _ if forward => branch.marks_after(position).find(|mark| matches_goal(goal, mark)),
        _ => branch.marks_before(position).rfind(|mark| matches_goal(goal, mark)),
    };
    found.map(|mark| mark.position)
}

fn matches_goal(goal: Goal, mark: &Mark) -> bool {
    match mark.kind {
        MarkKind::Campaigned(..) | MarkKind::Elected(..) | MarkKind::SplittingVote(_) => {
            goal == Goal::Election
        }
        MarkKind::Committed(..) => goal == Goal::Commit,
        MarkKind::Violated(_) => goal == Goal::Violation,
        _ => false,
    }
}
