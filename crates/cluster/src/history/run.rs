//! The definition of a run (settings, seed and timed commands), and the player that replays it.
//!
//! A run is a sequence of simulation steps. Only the commands issued from outside the cluster are
//! stored, because all other steps, such as deliveries and timeouts, follow from them
//! deterministically. A *position* identifies a point in the run by the number of steps before it.

use std::fmt;
use std::rc::Rc;

use raft::Micros;

use crate::{
    Cluster, Command, Event, MAX_TIME_US, Mode, Rejection, Settings, SettingsError, StartError,
    StartingState,
};

/// The maximum number of steps in a run.
pub const MAX_STEPS: u64 = 2_000_000;

/// The maximum number of commands in a run.
pub const MAX_COMMANDS: usize = 10_000;

/// A command and the point in the run at which it was issued. Every step that is not caused by such
/// a command is one [`Command::Step`].
///
/// A [`Command::Boot`] before the first step is part of the initial state and does not count as a
/// step.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TimedCommand {
    /// The number of steps before the command.
    pub after: u64,
    /// The virtual time.
    pub at: Micros,
    /// The command. [`Command::Hold`] and [`Command::Flow`] are not steps: they set the mode in
    /// which the next step happens.
    pub command: Command,
}

impl TimedCommand {
    /// Returns whether the command counts as a step.
    #[must_use]
    pub fn is_step(&self) -> bool {
        !self.is_initial_boot() && !matches!(self.command, Command::Hold | Command::Flow)
    }

    /// Returns whether the command sets a server's initial state, before the first step.
    fn is_initial_boot(&self) -> bool {
        self.after == 0 && matches!(self.command, Command::Boot(..))
    }
}

/// The settings and commands that define a run. Replay is deterministic: it yields the same events,
/// bit for bit.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Run {
    /// The cluster's initial settings.
    pub settings: Settings,
    /// The initial state, captured in another run, or `None` for a fresh cluster.
    pub start: Option<Rc<StartingState>>,
    /// The commands, in order.
    pub commands: Vec<TimedCommand>,
    /// The number of steps.
    pub steps: u64,
}

/// The reason why a run cannot be replayed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RunError {
    /// The settings are invalid.
    Settings(SettingsError),
    /// The starting state is invalid.
    Start(StartError),
    /// The run has more than [`MAX_STEPS`] steps.
    TooLong,
    /// The run has more than [`MAX_COMMANDS`] commands.
    TooManyCommands,
    /// The command with this 1-based number is out of order or lies beyond the end of the run.
    OutOfOrder(usize),
    /// The cluster rejected the command with this 1-based number.
    Command(usize, Rejection),
    /// The step with this 1-based number should be a [`Command::Step`], but the cluster rejected
    /// the step.
    Step(u64, Rejection),
}

impl fmt::Display for RunError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Settings(error) => error.fmt(f),
            Self::Start(error) => write!(f, "invalid starting state: {error}"),
            Self::TooLong => write!(f, "a run can have at most {MAX_STEPS} events"),
            Self::TooManyCommands => write!(f, "a run can have at most {MAX_COMMANDS} commands"),
            Self::OutOfOrder(number) => write!(f, "command {number} is out of order"),
            Self::Command(number, rejection) => write!(f, "command {number}: {rejection}"),
            Self::Step(number, rejection) => write!(f, "event {number}: {rejection}"),
        }
    }
}

impl std::error::Error for RunError {}

impl Run {
    /// Replays the run and returns the final cluster. Calls `on_step` after each step with the
    /// cluster and that step's events.
    ///
    /// # Errors
    /// Returns the first command or step that cannot be replayed. `on_step` has been called for all
    /// earlier steps.
    pub fn play(&self, mut on_step: impl FnMut(&Cluster, &[Event])) -> Result<Cluster, RunError> {
        self.play_while(|cluster, events| {
            on_step(cluster, events);
            true
        })
    }

    /// Works like [`Run::play`], but stops early when `on_step` returns `false`.
    ///
    /// # Errors
    /// See [`Run::play`].
    pub fn play_while(
        &self,
        mut on_step: impl FnMut(&Cluster, &[Event]) -> bool,
    ) -> Result<Cluster, RunError> {
        self.check_limits()?;
        let mut player = Player::new(self.initial_conditions(), &self.commands, &mut Vec::new())?;
        let mut events = Vec::new();
        while player.position < self.steps {
            player.play(&self.commands, &mut events)?;
            if !on_step(&player.cluster, &events) {
                return Ok(player.cluster);
            }
            events.clear();
        }
        player.finish(&self.commands)
    }

    /// Returns the setup events. These are emitted before the first step, while the servers boot
    /// from their initial states.
    ///
    /// # Errors
    /// Fails if the settings or a server's initial state are invalid.
    pub fn setup_events(&self) -> Result<Vec<Event>, RunError> {
        let mut events = Vec::new();
        Player::new(self.initial_conditions(), &self.commands, &mut events).map(|_| events)
    }

    /// Returns an empty run with the same settings and starting state.
    #[must_use]
    pub fn emptied(&self) -> Self {
        Self { settings: self.settings, start: self.start.clone(), commands: Vec::new(), steps: 0 }
    }

    /// Returns the first `steps` steps of the run.
    #[must_use]
    pub fn truncated(&self, steps: u64) -> Self {
        let commands = self.commands[..actions_before(&self.commands, steps)].to_vec();
        Self { commands, steps: steps.min(self.steps), ..self.emptied() }
    }

    /// Returns the number of leading steps that two runs have in common, or `None` if they start from
    /// different clusters.
    #[must_use]
    pub fn shared_steps(&self, other: &Self) -> Option<u64> {
        let has_same_start = self.initial_conditions() == other.initial_conditions();
        let len = self.steps.min(other.steps);
        has_same_start.then(|| steps_in_common(&self.commands, &other.commands, len))?
    }

    /// Returns whether `other` begins with this whole run.
    #[must_use]
    pub fn is_prefix_of(&self, other: &Self) -> bool {
        self.shared_steps(other) == Some(self.steps)
    }

    /// Returns the clock mode in which the run reaches `position`.
    #[must_use]
    pub fn mode_at(&self, position: u64) -> Mode {
        mode_at(self.start.as_deref(), &self.commands, position)
    }

    pub(super) fn initial_conditions(&self) -> InitialConditions {
        InitialConditions { settings: self.settings, start: self.start.clone() }
    }

    /// Returns the commands that give servers their initial states.
    pub(super) fn boots(&self) -> impl Iterator<Item = &Command> {
        self.commands
            .iter()
            .take_while(|action| action.is_initial_boot())
            .map(|action| &action.command)
    }

    /// Checks the number of steps and commands against their limits.
    pub(super) fn check_limits(&self) -> Result<(), RunError> {
        if self.steps > MAX_STEPS {
            return Err(RunError::TooLong);
        }
        if self.commands.len() > MAX_COMMANDS { Err(RunError::TooManyCommands) } else { Ok(()) }
    }
}

/// Returns the number of commands before `position`. Boot commands precede every position.
pub(super) fn actions_before(actions: &[TimedCommand], position: u64) -> usize {
    actions.partition_point(|action| action.after < position || action.is_initial_boot())
}

/// Returns how many of their first `len` steps two runs with the same initial conditions have in
/// common, or `None` if their servers boot differently.
pub(super) fn steps_in_common(
    ours: &[TimedCommand],
    theirs: &[TimedCommand],
    len: u64,
) -> Option<u64> {
    let same = ours.iter().zip(theirs).take_while(|(ours, theirs)| ours == theirs).count();
    let mut first_differences = [ours.get(same), theirs.get(same)].into_iter().flatten();
    first_differences.try_fold(len, |shared, command| {
        (!command.is_initial_boot()).then_some(shared.min(command.after))
    })
}

pub(super) fn mode_at(
    start: Option<&StartingState>,
    commands: &[TimedCommand],
    position: u64,
) -> Mode {
    let earlier = &commands[..commands.partition_point(|timed| timed.after < position)];
    let recorded = earlier.iter().rev().find_map(|timed| match timed.command {
        Command::Hold => Some(Mode::Hold),
        Command::Flow => Some(Mode::Flow),
        _ => None,
    });
    recorded.or(start.map(|start| start.mode)).unwrap_or_default()
}

/// The initial conditions of a run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct InitialConditions {
    pub(super) settings: Settings,
    pub(super) start: Option<Rc<StartingState>>,
}

impl InitialConditions {
    pub(super) fn fresh(settings: Settings) -> Self {
        Self { settings, start: None }
    }

    /// Creates the initial cluster. Fails if the settings or the starting state are invalid.
    fn cluster(&self) -> Result<Cluster, RunError> {
        match &self.start {
            None => Cluster::new(self.settings).map_err(RunError::Settings),
            Some(start) => Cluster::starting_from(self.settings, start).map_err(RunError::Start),
        }
    }
}

/// A cursor that replays a run one step at a time.
#[derive(Clone, Debug)]
pub(super) struct Player {
    pub(super) cluster: Cluster,
    /// The number of steps replayed so far.
    pub(super) position: u64,
    pub(super) actions_done: usize,
}

impl Player {
    /// Creates a player at the start of a run.
    pub(super) fn new(
        initial_conditions: InitialConditions,
        actions: &[TimedCommand],
        events: &mut Vec<Event>,
    ) -> Result<Self, RunError> {
        let mut cluster = initial_conditions.cluster()?;
        let boots = actions.iter().take_while(|action| action.is_initial_boot());
        let mut actions_done = 0;
        for action in boots {
            actions_done += 1;
            let result = cluster.apply(&action.command, events);
            result.map_err(|rejection| RunError::Command(actions_done, rejection))?;
        }
        Ok(Self { cluster, position: 0, actions_done })
    }

    /// Creates a player at `position`, given the cluster at that position.
    pub(super) fn at(cluster: Cluster, position: u64, actions: &[TimedCommand]) -> Self {
        Self { cluster, position, actions_done: actions_before(actions, position) }
    }

    /// Replays the next step.
    pub(super) fn play(
        &mut self,
        actions: &[TimedCommand],
        events: &mut Vec<Event>,
    ) -> Result<(), RunError> {
        let command = self.prepare(actions)?;
        self.execute(&command, events)
    }

    /// Returns the final cluster. Fails if a command lies beyond the end of the run.
    pub(super) fn finish(self, actions: &[TimedCommand]) -> Result<Cluster, RunError> {
        if self.actions_done < actions.len() {
            return Err(RunError::OutOfOrder(self.actions_done + 1));
        }
        Ok(self.cluster)
    }

    /// Executes the command returned by [`Player::prepare`].
    pub(super) fn execute(
        &mut self,
        command: &Command,
        events: &mut Vec<Event>,
    ) -> Result<(), RunError> {
        let result = self.cluster.apply(command, events);
        result.map_err(|rejection| match command {
            Command::Step => RunError::Step(self.position + 1, rejection),
            _ => RunError::Command(self.actions_done, rejection),
        })?;
        self.position += 1;
        Ok(())
    }

    /// Prepares the cluster for the next step. First, it applies any change of clock mode that
    /// precedes the step. Then, if the step is a command, it advances the clock to the time of that
    /// command. Returns the command that causes the step, without executing it.
    pub(super) fn prepare(&mut self, actions: &[TimedCommand]) -> Result<Command, RunError> {
        while let Some(action) =
            actions.get(self.actions_done).filter(|action| action.after <= self.position)
        {
            self.actions_done += 1;
            if action.after < self.position {
                return Err(RunError::OutOfOrder(self.actions_done));
            }
            self.advance_to(action.at)
                .map_err(|rejection| RunError::Command(self.actions_done, rejection))?;
            match &action.command {
                // A valid run never stores these commands. Each command records how many steps
                // precede it, so the steps between commands need not be stored.
                Command::Run(_) | Command::Step => {
                    return Err(RunError::OutOfOrder(self.actions_done));
                }
                command @ (Command::Hold | Command::Flow) => {
                    // A change of mode is never rejected.
                    let _ = self.cluster.apply(command, &mut Vec::new());
                }
                command => return Ok(command.clone()),
            }
        }
        Ok(Command::Step)
    }

    /// Advances the clock to `at`, provided that no event is due by then.
    fn advance_to(&mut self, at: Micros) -> Result<(), Rejection> {
        let now = self.cluster.now();
        if at == now {
            return Ok(());
        }
        if at < now || self.cluster.earliest_event().is_some_and(|(next, _)| next <= at) {
            return Err(Rejection::TimeInPast);
        }
        if at > MAX_TIME_US {
            return Err(Rejection::TimeTooLong);
        }
        self.cluster.now = at;
        Ok(())
    }
}

/// Returns the command that records a change of clock mode between two steps, if one is needed.
/// `after` is the position between them, `previous` is the cluster just after the first step, and
/// `before` is the cluster just before the second.
pub(super) fn mode_change(
    after: u64,
    previous: &Cluster,
    before: &Cluster,
) -> Option<TimedCommand> {
    let command = match before.mode() {
        Mode::Hold => Command::Hold,
        Mode::Flow => Command::Flow,
    };
    // While the clock is paused, a step happens at the current time rather than at its scheduled
    // time. If the clock has advanced since the previous step, the new time must be recorded too.
    let has_clock_advanced = before.mode() == Mode::Hold && before.now() > previous.now();
    let differs = before.mode() != previous.mode() || has_clock_advanced;
    differs.then(|| TimedCommand { after, at: before.now(), command })
}
