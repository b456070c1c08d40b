//! Tracks one line of a script or lesson while that line is running. One line can expand to many
//! cluster commands. If a command reaches a server whose role the user is playing, the line is
//! suspended and a *prompt* asks the user what that server does. The line resumes once the user has
//! answered.

mod progress;
mod staging;

use std::rc::Rc;

use raft::ServerSet;
use script::{AppliedChange, Instruction, Runner};

pub(crate) use self::progress::PageProgress;
pub(crate) use self::staging::{Staging, count_steps, is_step};
use crate::history::{Cursor, Program};

/// The commands of a line, and how many of them have been executed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct LineReplay {
    played: Rc<[AppliedChange]>,
    done: usize,
    /// One entry for each answered prompt, holding the value of `done` and the cursor at that
    /// prompt.
    stops: Vec<(usize, Cursor)>,
    start: Cursor,
    source: LineSource,
}

/// The script or lesson that a line belongs to, in the state that it will have once the line is
/// complete.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum LineSource {
    /// A script, and the error that cut the line short, if any.
    Script(Box<Program>, Result<(), script::Error>),
    Lesson(Rc<CompletedLine>),
}

/// The state of a lesson after a line has run.
#[derive(Clone, Debug)]
pub(crate) struct CompletedLine {
    pub(crate) progress: PageProgress,
    pub(crate) runner: Rc<Runner>,
    pub(crate) seats: ServerSet,
    /// Whether the line counts as a lesson step. Setup lines do not, because they run together with
    /// a step.
    pub(crate) is_step: bool,
    /// Whether the line is replayed with the clock running rather than event by event.
    pub(crate) uses_clock: bool,
    pub(crate) result: Result<(), script::Error>,
}

impl PartialEq for CompletedLine {
    fn eq(&self, other: &Self) -> bool {
        let key = |it: &Self| (it.progress.clone(), it.seats, it.is_step, it.uses_clock);
        key(self) == key(other) && self.result == other.result
    }
}

impl Eq for CompletedLine {}

impl LineReplay {
    pub(crate) fn new(played: Vec<AppliedChange>, start: Cursor, source: LineSource) -> Self {
        let played = since_last_reset(&played).into();
        Self { played, done: 0, stops: Vec::new(), start, source }
    }

    /// Returns the cursor from before the line.
    pub(crate) fn start(&self) -> &Cursor {
        &self.start
    }

    pub(crate) fn source(&self) -> &LineSource {
        &self.source
    }

    /// Returns the next command to execute.
    pub(crate) fn peek(&self) -> Option<&AppliedChange> {
        self.played.get(self.done)
    }

    pub(crate) fn is_over(&self) -> bool {
        self.peek().is_none()
    }

    pub(crate) fn belongs_to_lesson(&self) -> bool {
        matches!(self.source, LineSource::Lesson(_))
    }

    pub(crate) fn has_prompted(&self) -> bool {
        !self.stops.is_empty()
    }

    pub(crate) fn starts_new_run(&self) -> bool {
        matches!(self.played.first(), Some(AppliedChange::Fresh(..)))
    }

    pub(crate) fn advance(&mut self) {
        self.done += 1;
    }

    /// Advances past a command that opened a prompt. `cursor` is where the user answered it.
    pub(crate) fn advance_past_prompt(&mut self, cursor: Cursor) {
        self.stops.push((self.done, cursor));
        self.done += 1;
    }

    /// Rewinds to the last answered prompt and returns its cursor.
    pub(crate) fn rewind_to_prompt(&mut self) -> Option<Cursor> {
        let (done, cursor) = self.stops.pop()?;
        self.done = done;
        Some(cursor)
    }
}

/// Returns the tail of `played`, starting at the last command that creates a new cluster. Earlier
/// commands can be dropped, because the new cluster discards their effects.
pub(crate) fn since_last_reset(played: &[AppliedChange]) -> &[AppliedChange] {
    let last = played.iter().rposition(|played| matches!(played, AppliedChange::Fresh(..)));
    &played[last.unwrap_or(0)..]
}

/// Returns whether an instruction lets the clock run.
pub(crate) fn takes_time(command: &Instruction) -> bool {
    match command {
        Instruction::You(task) => takes_time(task),
        _ => command.only_waits() || *command == Instruction::SplitVote,
    }
}
