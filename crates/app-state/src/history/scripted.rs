//! The operations on a [`Timeline`] that playing, saving and restoring a script need.

use std::collections::VecDeque;
use std::fmt::Write;
use std::mem;
use std::rc::Rc;

use cluster::history::{BranchId, RecordedStep};
use cluster::{Cluster, Command, Mode};
use script::{Error, Instruction, MAX_RUN_US};
use share::AttachedScript;

use super::played::PlayedLine;
use super::program::Program;
use super::time::{at_time, in_mode};
use super::timeline::Timeline;

/// What the timeline shows, without the history.
pub(crate) struct SavedPosition(Rc<Cluster>, u64, Rc<VecDeque<Rc<RecordedStep>>>);

impl Timeline {
    /// Returns the script lines that continue from the last step of the current branch. The text
    /// is empty if no script is loaded or if it has ended.
    #[must_use]
    pub fn remaining_script(&self) -> String {
        let (branch, mut text) = (self.history.branch(), String::new());
        let Some(line) = self.programs.at(branch.id(), branch.len()) else { return text };
        if line.program.next_line().is_none() {
            return text;
        }
        // Writing to a string cannot fail.
        if line.to == branch.len() {
            let last = branch.seek(line.to);
            if line.at > last.now() {
                let _ =
                    writeln!(text, "{}", Instruction::Run((line.at - last.now()).min(MAX_RUN_US)));
            }
            if line.mode != last.mode() {
                text.push_str(if line.mode == Mode::Hold { "hold\n" } else { "flow\n" });
            }
        }
        for command in line.program.remaining() {
            let _ = writeln!(text, "{command}");
        }
        text
    }

    /// Records that a script line ran from `start` to the current position. `program` is the state
    /// of the script afterwards.
    pub(crate) fn record_line(&mut self, start: u64, program: Program) {
        let (at, mode, program) = (self.cluster.now(), self.cluster.mode(), Rc::new(program));
        let line = PlayedLine { from: start, to: self.position, at, mode, program, error: None };
        if self.is_at_end() {
            // Repeating an undone line rejoins its branch, where later lines may have run.
            self.programs.forget_after(self.branch_id(), &line);
        }
        self.programs.record(self.branch_id(), line);
    }

    /// Returns whether a script line ends at the current position.
    pub(crate) fn is_between_lines(&self) -> bool {
        self.line_ending_here().is_some()
    }

    fn line_ending_here(&self) -> Option<&PlayedLine> {
        self.programs.at(self.branch_id(), self.position).filter(|line| line.to == self.position)
    }

    /// Gives the cluster the clock and the mode that it had after the script line that ends at the
    /// current position. The history records neither until the next step.
    pub(crate) fn show_line_end(&mut self) {
        let Some(&PlayedLine { at, mode, .. }) = self.line_ending_here() else { return };
        if self.cluster.now() > at {
            self.cluster = self.history.branch().seek(self.position);
        }
        if self.cluster.now() < at && !self.has_command_before(at) {
            self.cluster = at_time(&self.cluster, at);
        }
        self.cluster = in_mode(&self.cluster, mode);
    }

    /// Replaces the unreported error of the script line that ends at the current position, and
    /// returns the old one.
    pub(crate) fn swap_line_error(&mut self, error: Option<Error>) -> Option<Error> {
        self.line_ending_here().filter(|line| line.error.is_some() || error.is_some())?;
        let line = self.programs.at_mut(self.branch_id(), self.position)?;
        mem::replace(&mut line.error, error.map(Rc::new)).map(Rc::unwrap_or_clone)
    }

    /// Works like [`recorded_next`](Self::recorded_next), but ignores the clock and the mode on
    /// screen, which a script changes between steps.
    pub(crate) fn scripted_next(&self) -> Option<(Cluster, Command)> {
        let branch = self.history.branch();
        let from_last_step = || branch.follow(self.position, &branch.seek(self.position));
        (!self.is_at_end()).then(|| self.recorded_next().or_else(from_last_step))?
    }

    /// Returns whether the recording can be followed by letting the clock run from here.
    pub(crate) fn is_recorded_in_flow(&self) -> bool {
        self.history.branch().follow(self.position, &in_mode(&self.cluster, Mode::Flow)).is_some()
    }

    pub(crate) fn save_position(&self) -> SavedPosition {
        SavedPosition(self.cluster.clone(), self.position, self.past.clone())
    }

    /// Shows an earlier point of the current branch again.
    pub(crate) fn restore_position(
        &mut self,
        SavedPosition(cluster, position, past): SavedPosition,
    ) {
        (self.cluster, self.position, self.past) = (cluster, position, past);
    }

    /// Returns the scripts of these branches. Each pair holds a branch and the ID to save it under.
    pub(crate) fn attached_scripts(
        &self,
        branches: &[(BranchId, BranchId)],
    ) -> Vec<AttachedScript> {
        self.programs.attached(branches)
    }

    /// Adds a saved script. `branch_of` translates the saved branch IDs.
    pub(crate) fn attach_script(
        &mut self,
        script: &AttachedScript,
        branch_of: &dyn Fn(BranchId) -> Option<BranchId>,
    ) -> Result<(), Error> {
        self.programs.attach(script, &self.history, branch_of)
    }
}
