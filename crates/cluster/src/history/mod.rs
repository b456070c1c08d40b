//! The history of a session, which lets the user rewind a run and take it in a different direction.
//! The history consists of branches, each of which is a complete run.
//!
//! A run consists of its settings and its timed commands ([`Run`]). A [`Branch`] adds keyframes,
//! which are clones of the cluster that share their unchanged parts. Any point of the run can then
//! be reached by replaying from the preceding keyframe. If the user rewinds and then issues a
//! different command, that command starts a new branch and leaves the old one intact.
//!
//! A *step* is caused either by a recorded command ([`TimedCommand`]) or by the passage of time. A
//! *position* identifies a point in a run by the number of steps before it.
//!
//! Memory use is bounded. Once there are [`MAX_BRANCHES`] branches, a new one evicts an old one.
//! Each branch has at most [`MAX_STEPS`] steps and [`MAX_COMMANDS`] commands. Only the
//! [`MAX_CACHED_BRANCHES`] most recently used branches and the [copies](History::show_copy) keep their keyframes,
//! and each of them keeps at most [`MAX_KEYFRAMES`](branch::MAX_KEYFRAMES).

mod branch;
mod mark;
mod run;

use std::rc::Rc;

use super::{Cluster, Command, Event, Settings, StartingState};
pub use branch::{Branch, BranchId, Fork, RecordedStep};
pub use mark::{Mark, MarkKind, servers_involved};
use run::InitialConditions;
pub use run::{MAX_COMMANDS, MAX_STEPS, Run, RunError, TimedCommand};

/// The maximum number of branches. Adding another evicts the least recently used branch. Branches
/// that are [copies](History::show_copy) are evicted first, and those with a name last.
pub const MAX_BRANCHES: usize = 100;

/// The number of recently used branches that keep their keyframes.
pub const MAX_CACHED_BRANCHES: usize = 4;

/// All branches of a session, one of which is the current branch.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct History {
    /// Ordered by last use. The last one is the current branch.
    branches: Vec<Rc<Branch>>,
    /// The highest branch ID assigned so far.
    last_id: u32,
}

impl History {
    /// Creates a history with a single, empty run.
    ///
    /// # Errors
    /// Fails if the settings are invalid.
    pub fn new(settings: Settings) -> Result<Self, RunError> {
        let first = Branch::new(BranchId(1), InitialConditions::fresh(settings), &[])?;
        Ok(Self { branches: vec![Rc::new(first)], last_id: 1 })
    }

    /// Returns the current branch.
    #[must_use]
    pub fn branch(&self) -> &Rc<Branch> {
        self.branches.last().expect("there is always a branch")
    }

    /// Returns all branches in order of creation.
    #[must_use]
    pub fn branches(&self) -> Vec<&Rc<Branch>> {
        let mut branches: Vec<_> = self.branches.iter().collect();
        crate::sort_by_key(&mut branches, |branch| branch.id());
        branches
    }

    /// Returns the branch with this ID, or `None` if it no longer exists.
    #[must_use]
    pub fn get(&self, id: BranchId) -> Option<&Rc<Branch>> {
        self.branches.iter().find(|branch| branch.id() == id)
    }

    /// Returns whether the current branch is *detached*, which means that it was forked from
    /// another branch but has no steps or name of its own yet. A detached branch is
    /// discarded when another branch becomes current.
    #[must_use]
    pub fn is_detached(&self) -> bool {
        let branch = self.branch();
        !branch.is_pinned && branch.fork().is_some_and(|fork| fork.position == branch.len())
    }

    /// Records a command issued at `position` in the current branch, and returns the position after
    /// it. `before` and `after` are the cluster before and after the command, and `events` are the
    /// events that it caused.
    ///
    /// If the branch already has the same step at `position`, nothing is added. If it has a
    /// different step there, the command starts a new branch.
    ///
    /// # Errors
    /// Fails, leaving the history unchanged, if the run would exceed a limit.
    pub fn record(
        &mut self,
        position: u64,
        before: &Rc<Cluster>,
        command: &Command,
        after: &Rc<Cluster>,
        events: &[Event],
    ) -> Result<u64, RunError> {
        if self.find_recorded(position, before, command) {
            return Ok(position + 1);
        }
        self.branch().check_limits(position, before, command)?;
        if position < self.branch().len() {
            self.fork(position);
        }
        self.current_mut().record(before, command, after.clone(), events);
        Ok(self.branch().len())
    }

    /// Checks that [`History::record`] can record this command without exceeding a limit.
    ///
    /// # Errors
    /// Returns the limit that the run would exceed.
    pub fn check_capacity(
        &self,
        position: u64,
        before: &Cluster,
        command: &Command,
    ) -> Result<(), RunError> {
        let branch = self.branch();
        match branch.check_limits(position, before, command) {
            Err(_) if branch.is_recorded(position, before, command) => Ok(()),
            result => result,
        }
    }

    /// Returns whether this command is already recorded at `position`, either in the current branch
    /// or in the parent that it just forked from. In the latter case, the parent becomes the
    /// current branch again.
    fn find_recorded(&mut self, position: u64, before: &Cluster, command: &Command) -> bool {
        if self.branch().is_recorded(position, before, command) {
            return true;
        }
        let fork_here =
            self.branch().fork().filter(|fork| fork.position == position && self.is_detached());
        let parent = fork_here.and_then(|fork| self.get(fork.branch));
        match parent
            .filter(|parent| parent.is_recorded(position, before, command))
            .map(|parent| parent.id)
        {
            Some(id) => self.switch_to(id),
            None => false,
        }
    }

    /// Starts a new branch with a fresh cluster. `boots` holds a [`Command::Boot`] for each server
    /// that starts with persistent state. Existing branches are kept.
    ///
    /// # Errors
    /// Fails if the settings or a server's initial state are invalid.
    pub fn start_over(&mut self, settings: Settings, boots: &[Command]) -> Result<(), RunError> {
        self.begin(InitialConditions::fresh(settings), boots)
    }

    /// Starts a new branch from a state captured in another run. Existing branches are kept.
    ///
    /// # Errors
    /// Fails if the state is inconsistent.
    pub fn continue_from(
        &mut self,
        settings: Settings,
        start: StartingState,
    ) -> Result<(), RunError> {
        self.begin(InitialConditions { settings, start: Some(Rc::new(start)) }, &[])
    }

    fn begin(
        &mut self,
        initial_conditions: InitialConditions,
        boots: &[Command],
    ) -> Result<(), RunError> {
        let branch = Branch::new(self.next_id(), initial_conditions, boots)?;
        self.add(branch);
        Ok(())
    }

    /// Imports a run as a new branch.
    ///
    /// # Errors
    /// Returns the first command or step that cannot be replayed. The history is unchanged.
    pub fn open(&mut self, run: &Run, name: Option<Rc<str>>) -> Result<(), RunError> {
        let branch = Branch::from_run(self.next_id(), run)?;
        self.add(branch.with_name(name));
        Ok(())
    }

    /// Switches to a branch that holds exactly `run`, which the caller keeps. If there is none that
    /// `is_usable`, adds one, and replays only the steps that no other branch has.
    ///
    /// # Errors
    /// Fails, leaving the history unchanged, if the run cannot be replayed.
    pub fn show_copy(
        &mut self,
        run: &Run,
        is_usable: &dyn Fn(BranchId) -> bool,
    ) -> Result<(), RunError> {
        let is_same = |branch: &&Rc<Branch>| {
            let is_own = branch.fork().is_none_or(|fork| fork.position < branch.len());
            let has_run = branch.len() == run.steps && branch.shared_steps(run) == Some(run.steps);
            has_run && is_own && is_usable(branch.id())
        };
        let existing = self.branches.iter().rfind(is_same).map(|branch| branch.id());
        if existing.is_some_and(|id| self.switch_to(id)) {
            return Ok(());
        }
        let replayed = self.branches.iter().filter(|branch| branch.is_replayed());
        let closest = replayed.max_by_key(|branch| branch.common_prefix_len(run));
        let closest = closest.unwrap_or(self.branch());
        let copy = closest.replaced_by(run, closest.common_prefix_len(run))?;
        let mut copy = copy.with_identity(self.next_id(), None).with_name(None);
        copy.is_copy = true;
        self.add(copy);
        Ok(())
    }

    /// Returns a copy of this history whose current branch ends at `position`.
    #[must_use]
    pub fn until(&self, position: u64) -> Self {
        let (branch, mut history) = (self.branch(), self.clone());
        let truncated = branch.fork_at(branch.id(), position, branch.seek(position));
        let fork = branch.fork().filter(|fork| fork.position <= position);
        *history.current_mut() = truncated.with_identity(branch.id(), fork);
        history
    }

    /// Creates a history from a single stored branch.
    ///
    /// # Errors
    /// Returns the first command or step that cannot be replayed.
    pub fn from_stored(
        (id, fork): (BranchId, Option<Fork>),
        run: &Run,
        name: Option<Rc<str>>,
    ) -> Result<Self, RunError> {
        let branch = Branch::from_run(id, run)?.with_identity(id, fork).with_name(name);
        Ok(Self { branches: vec![Rc::new(branch)], last_id: id.0 })
    }

    /// Adds a stored branch, unless its ID is in use. It is replayed only when it becomes current.
    ///
    /// # Errors
    /// Fails if the run exceeds a limit, or if its initial state is invalid.
    pub fn add_unreplayed(
        &mut self,
        (id, fork): (BranchId, Option<Fork>),
        run: &Run,
        name: Option<Rc<str>>,
    ) -> Result<(), RunError> {
        let branch = Branch::unreplayed(id, run)?.with_identity(id, fork);
        self.last_id = self.last_id.max(id.0);
        self.restore(Rc::new(branch.with_name(name)));
        Ok(())
    }

    /// Replaces the contents of the current branch with `run`. Use this to track a run that someone
    /// else is recording. Only the part that differs is replayed. Returns the number of steps that
    /// were reused.
    ///
    /// # Errors
    /// Fails, leaving the history unchanged, if the run cannot be replayed.
    pub fn follow(&mut self, run: &Run) -> Result<u64, RunError> {
        let shared = self.branch().common_prefix_len(run);
        *self.current_mut() = self.branch().replaced_by(run, shared)?;
        Ok(shared)
    }

    /// Works like [`History::follow`], but discards nothing. If the current branch is not a prefix
    /// of `run`, this first switches to a branch that is a prefix. If there is no such branch, it
    /// adds a new one.
    ///
    /// # Errors
    /// See [`History::follow`].
    pub fn follow_on_new_branch(&mut self, run: &Run) -> Result<u64, RunError> {
        let reused = self.branch().common_prefix_len(run);
        if !self.branch().is_prefix_of(run) {
            let prefixes = self.branches.iter().filter(|branch| branch.is_prefix_of(run));
            match prefixes.max_by_key(|branch| branch.len()).map(|branch| branch.id()) {
                Some(id) => drop(self.switch_to(id)),
                None if reused == 0 => return self.open(run, None).map(|()| 0),
                None => self.fork(reused),
            }
        }
        self.follow(run)?;
        Ok(reused)
    }

    /// Adds the branches from `other`, skipping any whose ID is already in this history.
    pub fn merge(&mut self, other: &Self) {
        for branch in other.branches() {
            self.last_id = self.last_id.max(branch.id().0);
            self.restore(branch.clone());
        }
    }

    /// Starts a new branch at `position` in the current one.
    pub fn fork(&mut self, position: u64) {
        let id = self.next_id();
        let at = self.branch().seek(position);
        let branch = self.branch().fork_at(id, position, at);
        if !self.is_detached() {
            return self.add(branch);
        }
        // The current branch has no steps of its own, so move its fork point back instead of adding
        // another branch.
        let (id, fork) = (self.branch().id(), self.branch().fork());
        let fork = fork.map(|fork| Fork { position, at: branch.tip().now(), ..fork });
        *self.current_mut() = branch.with_identity(id, fork);
    }

    /// Makes another branch current, and discards the previous one if it is
    /// [detached](History::is_detached). Returns `false` if there is no such branch, or if it
    /// cannot be replayed.
    pub fn switch_to(&mut self, id: BranchId) -> bool {
        let Some(branch) = self.branches.iter_mut().find(|branch| branch.id() == id) else {
            return false;
        };
        if !branch.is_replayed() {
            let Ok(replayed) = branch.replayed() else { return false };
            *branch = Rc::new(replayed);
        }
        if self.is_detached() && self.branch().id() != id {
            self.branches.pop();
        }
        if let Some(at) = self.branches.iter().position(|branch| branch.id() == id) {
            let branch = self.branches.remove(at);
            self.branches.push(branch);
        }
        if self.branch().needs_keyframes() {
            self.current_mut().rebuild_keyframes();
        }
        self.drop_unused_keyframes();
        true
    }

    /// Sets or clears the name of a branch. Returns the previous name, or `None` if there is no
    /// such branch.
    pub fn rename(&mut self, id: BranchId, name: Option<Rc<str>>) -> Option<Option<Rc<str>>> {
        let branch = Rc::make_mut(self.branches.iter_mut().find(|branch| branch.id() == id)?);
        branch.is_pinned = true;
        Some(std::mem::replace(&mut branch.name, name))
    }

    /// Removes a branch and returns it without its keyframes. Returns `None` if there is no such
    /// branch or if it is the current one.
    pub fn delete(&mut self, id: BranchId) -> Option<Rc<Branch>> {
        let others = &self.branches[..self.branches.len() - 1];
        let at = others.iter().position(|branch| branch.id() == id)?;
        let mut branch = self.branches.remove(at);
        Rc::make_mut(&mut branch).drop_keyframes();
        Some(branch)
    }

    /// Puts a deleted branch back. This never evicts another branch, so the history can exceed
    /// [`MAX_BRANCHES`].
    pub fn restore(&mut self, branch: Rc<Branch>) {
        if self.get(branch.id()).is_none() {
            self.branches.insert(0, branch);
            self.drop_unused_keyframes();
        }
    }

    /// Returns a copy of this history without keyframes.
    #[must_use]
    pub fn without_keyframes(&self) -> Self {
        let mut history = self.clone();
        history.branches.iter_mut().for_each(|branch| Rc::make_mut(branch).drop_keyframes());
        history
    }

    fn current_mut(&mut self) -> &mut Branch {
        Rc::make_mut(self.branches.last_mut().expect("there is always a branch"))
    }

    fn next_id(&mut self) -> BranchId {
        self.last_id += 1;
        BranchId(self.last_id)
    }

    fn add(&mut self, branch: Branch) {
        if self.is_detached() {
            self.branches.pop();
        }
        self.branches.push(Rc::new(branch));
        if self.branches.len() > MAX_BRANCHES {
            // Never evict the branch that was just added.
            let others = || self.branches[..MAX_BRANCHES].iter();
            let copy = others().position(|other| other.is_copy());
            let unnamed = others().position(|other| other.name.is_none());
            self.branches.remove(copy.or(unnamed).unwrap_or(0));
        }
        self.drop_unused_keyframes();
    }

    fn drop_unused_keyframes(&mut self) {
        let recent_from = self.branches.len().saturating_sub(MAX_CACHED_BRANCHES);
        let others = self.branches[..recent_from].iter_mut();
        others
            .filter(|branch| branch.has_keyframes() && !branch.is_copy())
            .for_each(|branch| Rc::make_mut(branch).drop_keyframes());
    }
}
