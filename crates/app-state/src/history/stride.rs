//! How far Back and Step move through the recorded history.
//!
//! A *stride* is one script line, one *batch* (the commands of a single click, such as Deliver all),
//! or else one moment. Both buttons move by strides and neither changes the history, so each
//! reverses the other.

use std::ops::Range;
use std::rc::Rc;

use cluster::history::{Branch, TimedCommand};
use cluster::{Cluster, Command};
use diagnosis::{Refusals, Report};

use super::timeline::Timeline;

/// The number of batches, and of leaps, that are remembered. Older batches are stepped through command by command.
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

    /// Returns the number of moments until the next recorded command, and that command together
    /// with the batch that it starts.
    pub(crate) fn next_commands(&self) -> Option<(u64, Vec<Command>)> {
        let first = self.commands_in(self.position..u64::MAX).next()?.after;
        let end = self
            .batch_at(first)
            .filter(|it| it.start == first)
            .map_or(first + 1, |batch| batch.end);
        let commands = self.commands_in(first..end).map(|it| it.command.clone());
        Some((first - self.position, commands.collect()))
    }

    /// Reports on the latest stride as a whole, if it delivered or dropped several messages. The
    /// messages that a walkthrough clears away first are left out.
    pub(crate) fn batch_report(&self) -> Option<Report> {
        let start = self.stride_start()?;
        let commands = self.commands_in(start..self.position);
        let start =
            start + commands.take_while(|timed| self.is_cleanup(&timed.command)).count() as u64;
        let len = (self.position - start) as usize;
        let is_message =
            |it: &&TimedCommand| matches!(it.command, Command::Deliver(_) | Command::Drop(_));
        if len < 2 || self.commands_in(start..self.position).filter(is_message).count() < len {
            return None;
        }
        let moments: Vec<_> = match self.past.len().checked_sub(len) {
            Some(first) => self.past.range(first..).cloned().collect(),
            None => self.history.branch().moments(start..self.position),
        };
        Report::of_batch(&moments, &self.cluster)
    }

    /// Reports on the latest press of Step as a whole, if it ended with a series of like refusals.
    pub(crate) fn refusals_report(&self) -> Option<Report> {
        let (start, _) = self.leaps.iter().find(|(_, end)| end + 1 == self.position)?;
        let series = Refusals::of(self.past.back()?, &self.cluster)?;
        let moments: Vec<_> =
            self.past.iter().filter(|moment| moment.place >= *start).cloned().collect();
        let first = moments.windows(2).position(|pair| {
            Refusals::of(&pair[0], &pair[1].before).is_some_and(|earlier| earlier.is_like(&series))
        })?;
        Report::of_batch(&moments[first..], &self.cluster)
    }

    /// Returns the position that the Step button goes to when it replays recorded history.
    pub(crate) fn stride_end(&self) -> u64 {
        let next = self.position + 1;
        let batch = || self.batch_at(self.position).filter(|it| it.start == self.position);
        let line_end = self.programs.line_end(self.branch_id(), self.position);
        let end = line_end.unwrap_or_else(|| batch().map_or(next, |it| it.end));
        // Back may have come from the middle of this stride.
        let left = self.departures.iter().map(|it| it.position).rfind(|it| *it > self.position);
        left.map_or(end, |left| left.min(end))
    }

    /// Returns the position before the script line that ends at the current position.
    #[must_use]
    pub fn line_start(&self) -> Option<u64> {
        self.programs.line_start(self.branch_id(), self.position)
    }

    fn stride_start(&self) -> Option<u64> {
        let previous = self.position.checked_sub(1)?;
        // Step may have come from the middle of a batch.
        let is_whole = self.leaps.iter().all(|(_, end)| *end != previous);
        let batch = || self.batch_at(previous).filter(|it| it.end == self.position && is_whole);
        Some(self.line_start().unwrap_or_else(|| batch().map_or(previous, |it| it.start)))
    }

    /// Returns whether only a part of a batch has been executed, which is possible after a seek.
    #[must_use]
    pub fn is_inside_batch(&self) -> bool {
        self.batch_at(self.position).is_some_and(|it| it.start < self.position)
    }

    /// Goes back one stride. Returns `false` at the start of the run.
    pub(crate) fn stride_back(&mut self) -> bool {
        let Some(start) = self.stride_start() else { return false };
        let here = self.cursor();
        let departures = Rc::make_mut(&mut self.departures);
        departures.retain(|it| it.position > here.position);
        departures.push(here);
        while self.position > start && self.step_back() {}
        self.show_line_end();
        true
    }

    /// Returns the parent branch, if a step from `cluster` at `position` leads back into it.
    pub(crate) fn rejoined_at(&self, position: u64, cluster: &Cluster) -> Option<&Rc<Branch>> {
        let fork = self.history.branch().fork().filter(|fork| fork.place == position)?;
        let parent = self.history.get(fork.branch).filter(|_| self.history.is_detached())?;
        let (before, command) = parent.follow(position, cluster)?;
        (command == Command::Step && before.mode() == cluster.mode()).then_some(parent)
    }

    /// Records a leap, and forgets the earlier ones that overlap it.
    pub(crate) fn mark_leap(&mut self, start: u64, end: u64) {
        let leaps = Rc::make_mut(&mut self.leaps);
        leaps.retain(|(first, last)| *last < start || *first > end);
        leaps.drain(..leaps.len().saturating_sub(MAX_BATCHES - 1));
        leaps.push((start, end));
    }

    pub(crate) fn forget_leaps(&mut self) {
        self.leaps = Rc::default();
    }

    /// Returns the end of the recorded leap that starts at the current position.
    pub(crate) fn leap_end(&self) -> Option<u64> {
        let is_recorded = |end: u64| end < self.history.branch().len();
        self.leaps.iter().find(|it| it.0 == self.position && is_recorded(it.1)).map(|it| it.1)
    }

    /// Returns the start of the recorded leap that includes the current position.
    pub(crate) fn leap_start(&self) -> Option<u64> {
        self.leaps.iter().find(|it| (it.0..=it.1).contains(&self.position)).map(|it| it.0)
    }

    /// Restores the clock and the mode, if Back has left the current position.
    pub(crate) fn restore_departure(&mut self) {
        if let Some(nth) = self.departures.iter().rposition(|it| it.position == self.position) {
            let left = Rc::make_mut(&mut self.departures).remove(nth);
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

    /// Returns the positions of the batch that includes the moment at `position`. A batch belongs to
    /// every branch that has all of its commands.
    fn batch_at(&self, position: u64) -> Option<Range<u64>> {
        self.batches.iter().find_map(|batch| {
            let range = batch.first()?.after..batch.last()?.after + 1;
            (range.contains(&position) && self.commands_in(range.clone()).eq(batch.iter()))
                .then_some(range)
        })
    }

    fn commands_in(&self, positions: Range<u64>) -> impl DoubleEndedIterator<Item = &TimedCommand> {
        let all = self.history.branch().commands();
        let until_end = &all[..all.partition_point(|it| it.after < positions.end)];
        let first = until_end.partition_point(|it| it.after < positions.start);
        until_end[first..].iter().filter(|it| it.is_moment())
    }
}
