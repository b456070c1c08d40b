//! The definition of a run (settings, seed and timed commands), and the player that replays it.

use std::fmt;
use std::rc::Rc;

use raft::Micros;

use crate::{
    Cluster, Command, Event, MAX_TIME_US, Mode, Refusal, Settings, SettingsError, StartError,
    StartingState,
};

/// The maximum number of moments in a run.
pub const MAX_MOMENTS: u64 = 2_000_000;

/// The maximum number of acts in a run.
pub const MAX_ACTS: usize = 10_000;

/// A command and the point in the run at which it was issued. Every moment that is not caused by an
/// act is one [`Command::Step`].
///
/// A [`Command::Boot`] before the first moment is part of the initial state and does not count as a
/// moment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Act {
    /// The number of moments before the act.
    pub after: u64,
    /// The virtual time.
    pub at: Micros,
    /// The command. [`Command::Hold`] and [`Command::Flow`] are not moments: they set the mode in
    /// which the next moment happens.
    pub command: Command,
}

impl Act {
    /// Returns whether the act counts as a moment.
    #[must_use]
    pub fn is_moment(&self) -> bool {
        let is_initial_boot = self.after == 0 && matches!(self.command, Command::Boot(..));
        !is_initial_boot && !matches!(self.command, Command::Hold | Command::Flow)
    }
}

/// The settings and acts that define a run. Replay is deterministic: it yields the same events, bit
/// for bit.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Run {
    /// The cluster's initial settings.
    pub settings: Settings,
    /// The initial state, captured in another run, or `None` for a fresh cluster.
    pub start: Option<Rc<StartingState>>,
    /// The acts, in order.
    pub acts: Vec<Act>,
    /// The number of moments.
    pub moments: u64,
}

/// The reason why a run cannot be replayed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RunError {
    /// The settings are invalid.
    Settings(SettingsError),
    /// The starting state is invalid.
    Start(StartError),
    /// The run has more than [`MAX_MOMENTS`] moments.
    TooLong,
    /// The run has more than [`MAX_ACTS`] acts.
    TooManyActs,
    /// This act, counted from 1, is out of order or lies beyond the end of the run.
    OutOfOrder(usize),
    /// The cluster rejected this act, counted from 1.
    Act(usize, Refusal),
    /// This moment, counted from 1, is not an act, and the cluster cannot take a step.
    Moment(u64, Refusal),
}

impl fmt::Display for RunError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Settings(error) => error.fmt(f),
            Self::Start(error) => write!(f, "invalid starting state: {error}"),
            Self::TooLong => write!(f, "a run can have at most {MAX_MOMENTS} events"),
            Self::TooManyActs => write!(f, "a run can have at most {MAX_ACTS} commands"),
            Self::OutOfOrder(number) => write!(f, "command {number} is out of order"),
            Self::Act(number, refusal) => write!(f, "command {number}: {refusal}"),
            Self::Moment(number, refusal) => write!(f, "event {number}: {refusal}"),
        }
    }
}

impl std::error::Error for RunError {}

impl Run {
    /// Replays the run and returns the final cluster. Calls `show` after each moment with the
    /// cluster and that moment's events.
    ///
    /// # Errors
    /// Returns the first act or moment that cannot be replayed. `show` has seen everything before
    /// it.
    pub fn play(&self, mut show: impl FnMut(&Cluster, &[Event])) -> Result<Cluster, RunError> {
        self.play_while(|cluster, events| {
            show(cluster, events);
            true
        })
    }

    /// Works like [`Run::play`], but stops early when `show` returns `false`.
    ///
    /// # Errors
    /// See [`Run::play`].
    pub fn play_while(
        &self,
        mut show: impl FnMut(&Cluster, &[Event]) -> bool,
    ) -> Result<Cluster, RunError> {
        self.check_limits()?;
        let mut player = Player::new(self.beginning(), &self.acts, &mut Vec::new())?;
        let mut events = Vec::new();
        while player.place < self.moments {
            player.play(&self.acts, &mut events)?;
            if !show(&player.cluster, &events) {
                return Ok(player.cluster);
            }
            events.clear();
        }
        match self.acts.len() {
            acts if acts > player.acts_done => Err(RunError::OutOfOrder(player.acts_done + 1)),
            _ => Ok(player.cluster),
        }
    }

    /// Returns the events before the first moment, in which servers boot from their initial states.
    ///
    /// # Errors
    /// Fails if the settings or a server's initial state are invalid.
    pub fn stage(&self) -> Result<Vec<Event>, RunError> {
        let mut events = Vec::new();
        Player::new(self.beginning(), &self.acts, &mut events).map(|_| events)
    }

    /// Returns an empty run with the same settings and starting state.
    #[must_use]
    pub fn unplayed(&self) -> Self {
        Self { settings: self.settings, start: self.start.clone(), acts: Vec::new(), moments: 0 }
    }

    pub(super) fn beginning(&self) -> Beginning {
        Beginning { settings: self.settings, start: self.start.clone() }
    }

    /// Returns the commands that give servers their initial states.
    pub(super) fn boots(&self) -> impl Iterator<Item = &Command> {
        let is_boot = |act: &&Act| act.after == 0 && matches!(act.command, Command::Boot(..));
        self.acts.iter().take_while(is_boot).map(|act| &act.command)
    }

    /// Checks the number of moments and acts against their limits.
    pub(super) fn check_limits(&self) -> Result<(), RunError> {
        if self.moments > MAX_MOMENTS {
            return Err(RunError::TooLong);
        }
        if self.acts.len() > MAX_ACTS { Err(RunError::TooManyActs) } else { Ok(()) }
    }
}

/// Returns the number of acts before `place`. Boot commands precede every place.
pub(super) fn acts_before(acts: &[Act], place: u64) -> usize {
    let is_boot = |act: &Act| act.after == 0 && matches!(act.command, Command::Boot(..));
    acts.partition_point(|act| act.after < place || is_boot(act))
}

/// The initial conditions of a run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Beginning {
    pub(super) settings: Settings,
    pub(super) start: Option<Rc<StartingState>>,
}

impl Beginning {
    pub(super) fn fresh(settings: Settings) -> Self {
        Self { settings, start: None }
    }

    /// Creates the initial cluster, which fails if the settings or the starting state are invalid.
    fn cluster(&self) -> Result<Cluster, RunError> {
        match &self.start {
            None => Cluster::new(self.settings).map_err(RunError::Settings),
            Some(start) => Cluster::starting_from(self.settings, start).map_err(RunError::Start),
        }
    }
}

/// A cursor that replays a run one moment at a time.
#[derive(Clone, Debug)]
pub(super) struct Player {
    pub(super) cluster: Cluster,
    /// The number of moments replayed so far.
    pub(super) place: u64,
    pub(super) acts_done: usize,
}

impl Player {
    /// Creates a player at the start of a run.
    pub(super) fn new(
        beginning: Beginning,
        acts: &[Act],
        events: &mut Vec<Event>,
    ) -> Result<Self, RunError> {
        let mut cluster = beginning.cluster()?;
        let is_boot = |act: &&Act| act.after == 0 && matches!(act.command, Command::Boot(..));
        let boots = acts.iter().take_while(is_boot);
        let mut acts_done = 0;
        for act in boots {
            acts_done += 1;
            let applied = cluster.apply(&act.command, events);
            applied.map_err(|refusal| RunError::Act(acts_done, refusal))?;
        }
        Ok(Self { cluster, place: 0, acts_done })
    }

    /// Creates a player at `place`, given the cluster at that place.
    pub(super) fn at(cluster: Cluster, place: u64, acts: &[Act]) -> Self {
        Self { cluster, place, acts_done: acts_before(acts, place) }
    }

    /// Replays the next moment.
    pub(super) fn play(&mut self, acts: &[Act], events: &mut Vec<Event>) -> Result<(), RunError> {
        let command = self.prepare(acts)?;
        self.execute(&command, events)
    }

    /// Executes the command returned by [`Player::prepare`].
    pub(super) fn execute(
        &mut self,
        command: &Command,
        events: &mut Vec<Event>,
    ) -> Result<(), RunError> {
        let applied = self.cluster.apply(command, events);
        applied.map_err(|refusal| match command {
            Command::Step => RunError::Moment(self.place + 1, refusal),
            _ => RunError::Act(self.acts_done, refusal),
        })?;
        self.place += 1;
        Ok(())
    }

    /// Applies any change of mode before the next moment and, if that moment is an act, advances
    /// the clock to its time. Returns the command that causes the moment, without executing it.
    pub(super) fn prepare(&mut self, acts: &[Act]) -> Result<Command, RunError> {
        while let Some(act) = acts.get(self.acts_done).filter(|act| act.after <= self.place) {
            self.acts_done += 1;
            if act.after < self.place {
                return Err(RunError::OutOfOrder(self.acts_done));
            }
            self.wait_for(act.at).map_err(|refusal| RunError::Act(self.acts_done, refusal))?;
            match &act.command {
                // Steps are implied by the event counts and are never recorded as acts.
                Command::Run(_) | Command::Step => {
                    return Err(RunError::OutOfOrder(self.acts_done));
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
    fn wait_for(&mut self, at: Micros) -> Result<(), Refusal> {
        let now = self.cluster.now();
        if at == now {
            return Ok(());
        }
        if at < now || self.cluster.next_in_time().is_some_and(|(next, _)| next <= at) {
            return Err(Refusal::TimeGoesOnlyForward);
        }
        if at > MAX_TIME_US {
            return Err(Refusal::TimeTooLong);
        }
        self.cluster.now = at;
        Ok(())
    }
}

/// Returns the act that records a change of mode between the previous moment (`left`) and the next
/// one (`before`), if one is needed.
pub(super) fn mode_act(after: u64, left: &Cluster, before: &Cluster) -> Option<Act> {
    let command = match before.mode() {
        Mode::Hold => Command::Hold,
        Mode::Flow => Command::Flow,
    };
    // In hold mode a step happens at the current time, so that time must be recorded too.
    let waited = before.mode() == Mode::Hold && before.now() > left.now();
    let differs = before.mode() != left.mode() || waited;
    differs.then(|| Act { after, at: before.now(), command })
}
