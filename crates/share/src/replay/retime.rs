//! Best-effort replay of a saved run that no longer replays exactly, usually because the
//! simulator's rules have changed.
//!
//! A run records each command with its time and its *position*. The position is the number of
//! simulation steps that came before the command. Under different rules,
//! the time and the position may no longer agree.
//!
//! While the clock is running, each command is issued at its recorded time, no matter how many
//! events precede it. While the clock is paused, each command is issued after its recorded number
//! of steps. If the cluster rejects a command, the replay waits briefly for the command to become
//! valid (for example, until a leader is elected). All later commands are then delayed by the
//! length of that wait. If waiting does not help, the command is skipped.
//!
//! Message ids shift when the events change. A command that refers to a message is therefore
//! applied to the in-flight message whose id is closest to the one we expect.

use cluster::history::{Run, RunError, TimedCommand};
use cluster::{Cluster, Command, Mode, Rejection};
use raft::Micros;
use script::work_cost;

use super::trial::{ReplayError, Waypoint, is_idle_until, play};
use super::warning::SkippedCommand;
use crate::codec::script_line;

/// How long we wait for a rejected command to become valid, as a multiple of the maximum election
/// timeout.
const MAX_WAIT_TIMEOUTS: u64 = 4;

/// Builds a new run that issues the same commands under the current rules. Returns that run and a
/// list of the commands that had to be skipped. Also updates `waypoints` (bookmarks and other saved
/// positions) to refer to the new run. The waypoints must be sorted by position.
pub(super) fn retime(
    run: &Run,
    waypoints: &mut [Waypoint<'_>],
    max_work: usize,
) -> Result<(Run, Vec<SkippedCommand>), ReplayError> {
    let is_boot =
        |action: &&TimedCommand| action.after == 0 && matches!(action.command, Command::Boot(..));
    let boots = run.commands.iter().take_while(is_boot).count();
    let mut retimed = Run { commands: run.commands[..boots].to_vec(), ..run.emptied() };
    let cluster = retimed.play(|_, _| {}).map_err(ReplayError::Run)?;
    let mut replayer = Replayer {
        cluster,
        position: 0,
        recorded_position: 0,
        delay: 0,
        id_shift: 0,
        work_left: max_work,
    };
    let (mut skipped, mut positions) = (Vec::new(), Vec::new());
    let mut previous_at = 0;
    for index in boots..=run.commands.len() {
        let action = run.commands.get(index);
        let (after, at) =
            action.map_or((run.steps, Micros::MAX), |action| (action.after, action.at));
        if after < replayer.recorded_position || after > run.steps || at < previous_at {
            return Err(ReplayError::Run(RunError::OutOfOrder(
                (index + 1).min(run.commands.len()),
            )));
        }
        previous_at = at;
        while let Some(next) = waypoints.get(positions.len()).filter(|next| *next.position <= after)
        {
            replayer.advance(*next.position, Some(at.min(*next.at)).filter(|at| *at > 0))?;
            positions.push((replayer.position, replayer.cluster.now()));
        }
        replayer.advance(after, action.map(|action| action.at))?;
        let Some(TimedCommand { command, .. }) = action else { break };
        match replayer.issue(command, at)? {
            Ok(action) => retimed.commands.push(action),
            Err(rejection) => {
                let lines = script_line::to_lines(command, replayer.cluster.settings());
                let line = lines.and_then(|lines| Some(lines.first()?.to_string()));
                let line = line.unwrap_or_default();
                skipped.push(SkippedCommand { number: index + 1, line, rejection });
            }
        }
    }
    // Pausing or resuming the clock is recorded as part of the next step, so a run cannot end
    // with such a command. Add one more step if possible, and otherwise drop the command.
    let is_dangling =
        |action: &TimedCommand, end| action.after == end && is_mode_change(&action.command);
    if retimed.commands.last().is_some_and(|action| is_dangling(action, replayer.position)) {
        replayer.step()?;
    }
    while retimed.commands.pop_if(|action| is_dangling(action, replayer.position)).is_some() {}
    retimed.steps = replayer.position;
    // The new run may exceed a limit even though the recording stayed within it.
    play(&retimed, max_work)?;
    for (waypoint, position) in waypoints.iter_mut().zip(positions) {
        (*waypoint.position, *waypoint.at) = position;
    }
    Ok((retimed, skipped))
}

fn is_mode_change(command: &Command) -> bool {
    matches!(command, Command::Hold | Command::Flow)
}

/// The state of the replay: the cluster, its position in the new run, and the corresponding
/// position in the recording.
#[derive(Clone)]
struct Replayer {
    cluster: Cluster,
    /// The number of steps in the new run.
    position: u64,
    /// The number of steps in the recording that the replay has covered so far.
    recorded_position: u64,
    /// The time by which the new run lags behind the recording.
    delay: Micros,
    /// The offset from a message's id in the recording to its id in the new run, in wrapping
    /// arithmetic.
    id_shift: u64,
    work_left: usize,
}

impl Replayer {
    /// Advances the replay to a position in the recording. `at` is the time of that position, if
    /// known. If the clock is running and we know the time, we run until that time. Otherwise, we
    /// take the recorded number of steps.
    fn advance(&mut self, recorded_position: u64, at: Option<Micros>) -> Result<(), ReplayError> {
        let target_position =
            self.position + recorded_position.saturating_sub(self.recorded_position);
        self.recorded_position = self.recorded_position.max(recorded_position);
        let at = at.map(|at| at.saturating_add(self.delay));
        loop {
            let is_behind = self.position < target_position;
            let is_due = match at.filter(|_| self.cluster.mode() == Mode::Flow) {
                // If an event is due at exactly the command's time, the recorded number of steps
                // decides which of the two comes first.
                Some(at) => {
                    !is_idle_until(&self.cluster, at) && (is_behind || self.cluster.now() < at)
                }
                None => is_behind,
            };
            if !is_due || !self.step()? {
                break;
            }
        }
        if let Some(at) = at.filter(|_| self.cluster.mode() == Mode::Flow) {
            self.idle_until(at);
        }
        Ok(())
    }

    /// Moves the clock to `at`, unless an event is due first.
    fn idle_until(&mut self, at: Micros) {
        if is_idle_until(&self.cluster, at) {
            // If that time has passed or the run has stopped, the cluster rejects the command,
            // which is harmless.
            let _ = self.cluster.apply(&Command::Run(at), &mut Vec::new());
        }
    }

    /// Issues a recorded command. Returns the action to record in the new run, or the reason why
    /// the command has to be skipped.
    fn issue(
        &mut self,
        command: &Command,
        at: Micros,
    ) -> Result<Result<TimedCommand, Rejection>, ReplayError> {
        if is_mode_change(command) {
            self.idle_until(at.saturating_add(self.delay));
        } else {
            self.recorded_position += 1;
        }
        self.delay = self.delay.max(self.cluster.now().saturating_sub(at));
        let command = &self.with_nearest_message(command);
        let rejection = match self.apply(command)? {
            Ok(action) => return Ok(Ok(action)),
            Err(rejection) => rejection,
        };
        // There are two cases in which we must not wait. If the clock is paused, waiting would
        // deliver messages that the user was holding back. If the command refers to a message that
        // does not exist, an unrelated message could be given that id while we wait.
        if self.cluster.mode() == Mode::Hold || matches!(rejection, Rejection::NoSuchEnvelope(_)) {
            return Ok(Err(rejection));
        }
        let (before, since) = (self.clone(), self.cluster.now());
        let deadline =
            since + MAX_WAIT_TIMEOUTS * self.cluster.settings().raft.election_timeout_max_us;
        while !is_idle_until(&self.cluster, deadline) && self.step()? {
            if let Ok(action) = self.apply(command)? {
                self.delay += action.at - since;
                return Ok(Ok(action));
            }
        }
        *self = Self { work_left: self.work_left, ..before };
        Ok(Err(rejection))
    }

    /// If the command refers to a message, redirects the command to the in-flight message with the
    /// nearest id. The search allows for the shift that we found last time. For example, if
    /// recorded id 10 turned out to be 12, then for recorded id 15 we look near 17.
    fn with_nearest_message(&mut self, command: &Command) -> Command {
        let mut command = command.clone();
        if let Command::Deliver(id) | Command::Drop(id) | Command::Duplicate(id) = &mut command {
            let expected = id.0.wrapping_add(self.id_shift);
            let in_flight = self.cluster.network().envelopes().iter().map(|envelope| envelope.id);
            if let Some(nearest) = in_flight.min_by_key(|other| other.0.abs_diff(expected)) {
                self.id_shift = nearest.0.wrapping_sub(id.0);
                *id = nearest;
            }
        }
        command
    }

    /// Takes one step. Returns `false` if nothing more can happen.
    fn step(&mut self) -> Result<bool, ReplayError> {
        Ok(self.apply(&Command::Step)?.is_ok())
    }

    fn apply(&mut self, command: &Command) -> Result<Result<TimedCommand, Rejection>, ReplayError> {
        let action =
            TimedCommand { after: self.position, at: self.cluster.now(), command: command.clone() };
        let mut events = Vec::new();
        let applied = self.cluster.apply(command, &mut events);
        let work_left = self.work_left.checked_sub(work_cost(&self.cluster, &events).max(1));
        self.work_left = work_left.ok_or(ReplayError::TooMuchWork)?;
        if applied.is_ok() && !is_mode_change(command) {
            self.position += 1;
        }
        Ok(applied.map(|()| action))
    }
}
