//! Queries about a *walkthrough*: a script that is stepped through by paragraphs, like slides.
//!
//! A walkthrough may have a second part that starts a new cluster. Each part has its own branch.

use cluster::history::BranchId;
use cluster::{Command, Rejection};
use script::Instruction;

use super::cursor::Cursor;
use super::played::PlayedLine;
use super::program::Program;
use super::timeline::Timeline;

impl Timeline {
    /// Returns the walkthrough that the current branch belongs to, wherever the position is.
    #[must_use]
    pub fn walkthrough(&self) -> Option<&Program> {
        self.program()
            .or_else(|| self.first_program(self.branch_id()))
            .filter(|program| program.is_walkthrough())
    }

    /// Returns whether the screen shows a step of a walkthrough, or a position between two steps. It
    /// does not once the user has gone on past the end.
    #[must_use]
    pub fn follows_walkthrough(&self) -> bool {
        if self.walkthrough().is_none() {
            return false;
        }
        let lines = self.programs.lines(self.branch_id());
        let unbroken = lines.chunk_by(|line, next| next.from <= line.to).next().unwrap_or_default();
        let ends = unbroken.first().zip(unbroken.last());
        ends.is_some_and(|(first, last)| (first.from..=last.to).contains(&self.position))
    }

    /// Returns whether a walkthrough alone decides what happens in the run. One with a single part
    /// leads to a state that the user has asked for, and gives the user control at its end.
    #[must_use]
    pub fn is_read_only(&self) -> bool {
        let keeps_control =
            |program: &Program| program.next_line().is_some() || program.has_several_clusters();
        self.follows_walkthrough() && self.walkthrough().is_some_and(keeps_control)
    }

    /// Returns whether the run is read-only and has no more steps.
    #[must_use]
    pub fn is_replay_over(&self) -> bool {
        self.is_read_only() && self.program().is_some_and(|program| program.next_line().is_none())
    }

    /// Returns the command that the restored rule rejects in the step on screen, and the reason. A
    /// rejected command causes no event, so there is no report on it.
    #[must_use]
    pub fn rejected_command(&self) -> Option<(Command, Rejection)> {
        let is_at_step = self.follows_walkthrough() && self.is_between_lines();
        let line = self.program().filter(|_| is_at_step)?.rejected_line()?;
        let Instruction::Apply { commands, .. } = line else { return None };
        commands
            .iter()
            .find_map(|command| Some((command.clone(), self.cluster.check(command).err()?)))
    }

    /// Returns whether the first step of a part of a walkthrough is on screen.
    pub(crate) fn is_at_start_of_part(&self) -> bool {
        let first_line = self.programs.lines(self.branch_id()).first();
        self.follows_walkthrough()
            && first_line.is_some_and(|line| (line.from, line.to) == (0, self.position))
    }

    /// Returns the end of the walkthrough's step, if a seek or a pause has stopped in the middle of it.
    pub(crate) fn end_of_unfinished_step(&self) -> Option<Cursor> {
        let branch = self.branch_id();
        let is_unfinished = self.is_read_only() && !self.is_between_lines();
        let line = self.programs.lines(branch).iter().find(|line| line.to > self.position);
        let &PlayedLine { to, at, mode, .. } = line.filter(|_| is_unfinished)?;
        Some(Cursor { branch, position: to, at, mode })
    }

    /// Returns the end of the part that the current part of a walkthrough follows.
    pub(crate) fn end_of_previous_part(&self) -> Option<Cursor> {
        let current = self.program()?;
        let precedes = |line: &&PlayedLine| {
            line.program.source() == current.source()
                && line.program.progress() < current.progress()
                && outlasts_violation(&line.program)
        };
        self.history.branches().into_iter().rev().find_map(|branch| {
            let &PlayedLine { to, at, mode, .. } =
                self.programs.lines(branch.id()).iter().find(precedes)?;
            Some(Cursor { branch: branch.id(), position: to, at, mode })
        })
    }

    /// Returns the end of the newest branch that is not a walkthrough.
    pub(crate) fn end_of_own_run(&self) -> Option<Cursor> {
        let mut newest_first = self.history.branches().into_iter().rev();
        let branch = newest_first
            .find(|branch| !self.first_program(branch.id()).is_some_and(Program::is_walkthrough))?;
        let (at, mode) = (branch.tip().now(), branch.tip().mode());
        Some(Cursor { branch: branch.id(), position: branch.len(), at, mode })
    }

    /// Returns whether a recorded command only clears away a message for the rest of its step.
    pub(crate) fn is_cleanup(&self, command: &Command) -> bool {
        matches!(command, Command::Drop(_)) && self.follows_walkthrough()
    }

    /// Returns whether the script has a next step that even a violation allows.
    pub(super) fn script_outlasts_violation(&self) -> bool {
        self.program().is_some_and(outlasts_violation)
    }

    fn first_program(&self, branch: BranchId) -> Option<&Program> {
        self.programs.lines(branch).first().map(|line| &*line.program)
    }
}

/// Returns whether a script's next step starts a new cluster or shows the aftermath of a violation.
fn outlasts_violation(program: &Program) -> bool {
    program.is_before_aftermath()
        || program.next_line().is_some_and(|line| matches!(line.command, Instruction::Cluster(_)))
}
