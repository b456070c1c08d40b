//! How far Back and Step move through the recorded history.
//!
//! A *stride* is one script line, one *batch* (the commands of a single click, such as Deliver all),
//! or else one recorded step. Both buttons move by strides and neither changes the history, so each
//! reverses the other. From inside a batch, they go to its ends.

use std::ops::Range;
use std::rc::Rc;

use cluster::history::TimedCommand;
use cluster::{Command, EnvelopeId};
use diagnosis::Report;

use super::cursor::Cursor;
use super::timeline::Timeline;

/// The number of batches that are remembered. Older batches are stepped through command by command.
const MAX_BATCHES: usize = 200;

impl Timeline {
    /// Returns the position before the most recent command, or `None` if there has been no command.
    /// Deliveries and drops do not count, because they only play out an earlier command.
    #[must_use]
    pub fn last_command(&self) -> Option<u64> {
        let mut commands = self.commands_in(0..self.position);
        let last = commands
            .rfind(|it| !matches!(it.command, Command::Deliver(_) | Command::Drop(_)))?
            .after;
        Some(self.batch_at(last).map_or(last, |batch| batch.start))
    }

    /// Returns the number of steps until the next recorded command, and that command together
    /// with the rest of its batch.
    pub(crate) fn next_commands(&self) -> Option<(u64, Vec<Command>)> {
        let first = self.commands_in(self.position..u64::MAX).next()?.after;
        let end = self.batch_at(first).map_or(first + 1, |batch| batch.end);
        let commands = self.commands_in(first..end).map(|it| it.command.clone());
        Some((first - self.position, commands.collect()))
    }

    /// Reports on the latest stride as a whole, if it delivered or dropped several messages. The
    /// messages that a walkthrough clears away first are left out.
    pub(crate) fn batch_report(&self) -> Option<Report> {
        if let Some(report) = self.overwrite_report() {
            return Some(report);
        }
        // A seek into a batch asks for one of its events.
        let is_inside =
            self.batch_at(self.position).is_some_and(|batch| batch.start < self.position);
        let start = self.stride_start().filter(|_| !is_inside)?;
        let commands = self.commands_in(start..self.position);
        let start =
            start + commands.take_while(|timed| self.is_cleanup(&timed.command)).count() as u64;
        let len = (self.position - start) as usize;
        let is_message =
            |it: &&TimedCommand| matches!(it.command, Command::Deliver(_) | Command::Drop(_));
        if len < 2 || self.commands_in(start..self.position).filter(is_message).count() < len {
            return None;
        }
        let steps: Vec<_> = match self.past.len().checked_sub(len) {
            Some(first) => self.past.range(first..).cloned().collect(),
            None => self.history.branch().steps(start..self.position),
        };
        Report::of_batch(&steps, &self.cluster)
    }

    /// Iterates over the messages that the commands at these positions deliver.
    pub(crate) fn deliveries_in(&self, positions: Range<u64>) -> impl Iterator<Item = EnvelopeId> {
        self.commands_in(positions).filter_map(|timed| match timed.command {
            Command::Deliver(message) => Some(message),
            _ => None,
        })
    }

    /// Returns whether the step at `position` is a command that delivers a message outside a batch.
    pub(super) fn is_single_delivery(&self, position: u64) -> bool {
        self.deliveries_in(position..position + 1).next().is_some()
            && self.batch_at(position).is_none()
    }

    /// Returns the position that the Step button goes to when it replays recorded history.
    pub(crate) fn stride_end(&self) -> u64 {
        let next = self.position + 1;
        let batch = || self.batch_at(self.position);
        let line_end = self.programs.line_end(self.branch_id(), self.position);
        line_end.unwrap_or_else(|| batch().map_or(next, |it| it.end))
    }

    /// Returns the position before the script line that ends at the current position.
    #[must_use]
    pub fn line_start(&self) -> Option<u64> {
        self.programs.line_start(self.branch_id(), self.position)
    }

    fn stride_start(&self) -> Option<u64> {
        let previous = self.position.checked_sub(1)?;
        let batch = || self.batch_at(previous);
        Some(self.line_start().unwrap_or_else(|| batch().map_or(previous, |it| it.start)))
    }

    /// Goes back one stride. Returns `false` at the start of the run.
    pub(crate) fn stride_back(&mut self) -> bool {
        let Some(start) = self.stride_start() else { return false };
        let recorded_mode = self.history.branch().mode_at(self.position);
        if self.cluster.mode() != recorded_mode && self.recorded_next().is_none() {
            self.unrecorded_mode = Some(self.cursor());
        }
        while self.position > start && self.step_back() {}
        self.show_line_end();
        true
    }

    /// Returns whether Back left a change of mode behind at the current position.
    pub(super) fn has_unrecorded_mode(&self) -> bool {
        self.unrecorded_mode.as_ref().is_some_and(|left| {
            left.position == self.position && left.branch == self.cursor().branch
        })
    }

    /// Removes and returns the change of mode that Back left behind at the current position.
    pub(crate) fn take_unrecorded_mode(&mut self) -> Option<Cursor> {
        if self.has_unrecorded_mode() { self.unrecorded_mode.take() } else { None }
    }

    /// Restores the change of mode that Back left behind at the current position, if there is one.
    pub(crate) fn restore_mode(&mut self) {
        if let Some(left) = self.take_unrecorded_mode() {
            self.idle_until(left.at);
            self.set_mode(left.mode);
        }
    }

    /// Records that one action issued the commands between `start` and the current position.
    pub(crate) fn mark_batch(&mut self, start: u64) {
        let commands: Rc<[_]> = self.commands_in(start..self.position).cloned().collect();
        let batches = Rc::make_mut(&mut self.batches);
        batches.retain(|batch| !batch.iter().any(|it| commands.contains(it)));
        if commands.len() > 1 {
            batches.drain(..batches.len().saturating_sub(MAX_BATCHES - 1));
            batches.push(commands);
        }
    }

    /// Returns the positions of the batch that includes the step at `position`. A batch belongs to
    /// every branch that has all of its commands.
    fn batch_at(&self, position: u64) -> Option<Range<u64>> {
        self.batches.iter().find_map(|batch| {
            let range = batch.first()?.after..batch.last()?.after + 1;
            (range.contains(&position) && self.commands_in(range.clone()).eq(batch.iter()))
                .then_some(range)
        })
    }

    /// Returns the commands that led to the current position.
    pub(crate) fn commands_so_far(&self) -> &[TimedCommand] {
        let all = self.history.branch().commands();
        &all[..all.partition_point(|timed| timed.after < self.position)]
    }

    pub(crate) fn commands_in(
        &self,
        positions: Range<u64>,
    ) -> impl DoubleEndedIterator<Item = &TimedCommand> {
        let all = self.history.branch().commands();
        let until_end = &all[..all.partition_point(|it| it.after < positions.end)];
        let first = until_end.partition_point(|it| it.after < positions.start);
        until_end[first..].iter().filter(|it| it.is_step())
    }
}
