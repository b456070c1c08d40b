//! The *aftermath* of a violation of Leader Completeness: the new leader overwrites the committed
//! entry that it lacks.
//!
//! A violation stops the run, so the history never contains these steps. A walkthrough (a script that
//! is shown one paragraph at a time) presents them as one more paragraph at the same position. They
//! are removed before every action and recomputed after it.

use std::rc::Rc;

use cluster::history::RecordedStep;
use cluster::{Cluster, Command, EventKind, ServerEvent, Violation};
use diagnosis::{Report, message_of};
use raft::{Effect, EntryId};

use super::overwrite::overwriting_commands;
use super::timeline::Timeline;

impl Timeline {
    /// Returns the committed entry that has been overwritten, if the screen shows an aftermath.
    #[must_use]
    pub fn overwritten_entry(&self) -> Option<EntryId> {
        let &Violation::LeaderLacks { id, .. } = self.cluster.violation()? else { return None };
        self.program()?.has_reached_aftermath().then_some(id)
    }

    /// Adds the aftermath to the cluster and the cached steps, if the walkthrough has reached it.
    pub(crate) fn show_aftermath(&mut self) {
        let Some(entry) = self.overwritten_entry() else { return };
        let Some(commands) = overwriting_commands(&self.cluster, entry) else { return };
        for (position, command) in (self.position..).zip(commands) {
            self.show_unrecorded_step(position, &command);
        }
    }

    /// Applies a command to the cluster on screen and caches its step, but leaves the history and
    /// the current position unchanged.
    fn show_unrecorded_step(&mut self, position: u64, command: &Command) {
        let mut after = Cluster::clone(&self.cluster);
        let mut events = Vec::new();
        // `overwriting_commands` has just applied the same command to a copy.
        let _ = after.apply_unchecked(command, &mut events);
        let before = std::mem::replace(&mut self.cluster, Rc::new(after));
        let step = RecordedStep { position, before, events: events.into() };
        Rc::make_mut(&mut self.past).push_back(Rc::new(step));
    }

    /// Reverses [`Self::show_aftermath`], so that an action sees only the recorded run.
    pub(crate) fn hide_aftermath(&mut self) {
        while let Some(step) = self.latest()
            && step.position >= self.position
        {
            self.cluster = step.before.clone();
            Rc::make_mut(&mut self.past).pop_back();
        }
    }

    /// Returns the cluster at the current position of the run, without an aftermath.
    pub(crate) fn recorded_cluster(&self) -> &Rc<Cluster> {
        self.cached_steps_from(self.position).next().map_or(&self.cluster, |first| &first.before)
    }

    /// Takes back the walkthrough's paragraph with the aftermath, if it lies at or after `position`.
    /// It has no position of its own, so it would otherwise replace the one with the violation.
    pub(crate) fn forget_aftermath_from(&mut self, position: u64) {
        let branch = self.branch_id();
        let [.., previous, last] = self.programs.lines(branch) else { return };
        if last.to < position || !last.program.has_reached_aftermath() {
            return;
        }
        let previous = previous.clone();
        self.programs.forget_after(branch, &previous);
    }

    /// Reports on a walkthrough's paragraph from the delivery that first truncates a log, if it has
    /// one. The rejections before that would read as if they came afterward.
    pub(super) fn overwrite_report(&self) -> Option<Report> {
        let paragraph = self.cached_steps_from(self.paragraph_start()?);
        let steps: Vec<_> = paragraph.skip_while(|step| !truncates_log(step)).cloned().collect();
        let are_deliveries = steps.iter().all(|step| message_of(step).is_some());
        if !are_deliveries {
            return None;
        }
        Report::of_batch(&steps, &self.cluster)
    }

    /// Returns the position of the first step of the walkthrough's paragraph that ends on screen.
    fn paragraph_start(&self) -> Option<u64> {
        if self.overwritten_entry().is_some() {
            return Some(self.position);
        }
        let start = self.line_start()?;
        self.follows_walkthrough().then_some(start)
    }

    fn cached_steps_from(&self, position: u64) -> impl Iterator<Item = &Rc<RecordedStep>> {
        let first = self.past.partition_point(|step| step.position < position);
        self.past.range(first..)
    }
}

/// Returns whether a server truncated its log in this step.
fn truncates_log(step: &RecordedStep) -> bool {
    step.events.iter().any(|event| match &event.kind {
        EventKind::Server(ServerEvent::Effect(_, recorded)) => {
            matches!(recorded.effect, Effect::Truncated { .. })
        }
        _ => false,
    })
}
