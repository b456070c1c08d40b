//! Where a press of Step or Back ends, and what the narration says there. Both depend only on the
//! run, and not on how the user reached the position.

use std::rc::Rc;

use cluster::history::RecordedStep;
use cluster::{Cluster, Mode};
use diagnosis::{
    OutcomeKind, Report, Summary, features_heartbeat, is_routine_step, message_of,
    starts_idle_round,
};

use super::timeline::Timeline;

impl Timeline {
    /// Returns whether the current position is a *stop*: Step and Back end here even while they skip
    /// routine messages.
    ///
    /// There is a stop after every step that is not routine or that features a heartbeat, and on both
    /// sides of a command, a series of deliveries, a held message and a script's line.
    #[must_use]
    pub fn is_at_stop(&self) -> bool {
        let Some(step) = self.latest() else { return true };
        let branch = self.history.branch();
        // A saved run has no batches, so Deliver all becomes a series of single deliveries.
        let is_in_series =
            self.is_single_delivery(step.position) && self.is_single_delivery(self.position);
        let is_manual = |position: u64| {
            (branch.is_command(position) && !is_in_series)
                || branch.mode_at(position + 1) == Mode::Hold
                || self.is_scripted(position)
        };
        is_manual(step.position)
            || is_manual(self.position)
            || self.has_unrecorded_mode()
            || self.program().is_some_and(|program| program.next_line().is_some())
            || !is_routine_step(step, &self.cluster)
            || features_heartbeat(step)
    }

    /// Returns what the narration says after `step`, the latest step or batch.
    pub(crate) fn narrated(&self, step: &Rc<Report>, is_in_lesson: bool) -> Rc<Report> {
        if starts_idle_round(&step.step) {
            // Each round of heartbeats is an opportunity to say what is stuck.
            let summarize = if is_in_lesson { Summary::in_lesson } else { Summary::of };
            let outlook = summarize(&self.cluster).outlook;
            let consequence = (!outlook.is_healthy()).then_some(outlook);
            let mut report = Report { consequence, ..Report::clone(step) };
            // A lesson that lets time pass is about what is stuck, and not about its last heartbeat.
            if is_in_lesson && report.consequence.is_some() {
                report.outcomes.clear();
            }
            return Rc::new(report);
        }
        self.kept_report(step, is_in_lesson).map_or_else(|| step.clone(), Rc::new)
    }

    /// Returns the earlier report that stays on screen, if `step` has nothing to say. That is a
    /// conclusion, or any report if a lesson's step ends with a routine reply.
    fn kept_report(&self, step: &Report, is_in_lesson: bool) -> Option<Report> {
        let is_reply =
            message_of(&step.step).is_some_and(|message| message.message.kind().is_reply());
        if is_in_lesson && is_reply {
            return self.report_before(step, |earlier, after| self.is_news(earlier, after));
        }
        let is_picked =
            step.steps.len() == 1 && self.history.branch().is_command(step.step.position);
        if is_picked && !is_reply {
            return None;
        }
        let has_sentence = |earlier: &RecordedStep, after: &Cluster| {
            self.is_news(earlier, after) || self.is_subject(earlier, is_in_lesson)
        };
        self.report_before(step, has_sentence).filter(Report::is_conclusion)
    }

    /// Reports on the latest recorded step that `matches`, unless it is part of `step`.
    fn report_before(
        &self,
        step: &Report,
        matches: impl Fn(&RecordedStep, &Cluster) -> bool,
    ) -> Option<Report> {
        let mut after = &self.cluster;
        for recorded in self.past.iter().rev() {
            if matches(recorded, after) {
                return (recorded.position < step.steps[0].position)
                    .then(|| Report::new(recorded, after));
            }
            after = &recorded.before;
        }
        None
    }

    fn is_news(&self, step: &RecordedStep, after: &Cluster) -> bool {
        let is_action =
            self.history.branch().is_command(step.position) && message_of(step).is_none();
        is_action || !is_routine_step(step, after)
    }

    /// Returns whether a routine step is narrated. One line of a lesson or a script may run many
    /// steps, and its result matters more than the messages that happen to come last.
    fn is_subject(&self, step: &RecordedStep, is_in_lesson: bool) -> bool {
        if is_in_lesson || self.is_scripted(step.position) {
            return starts_idle_round(step);
        }
        features_heartbeat(step) || OutcomeKind::of(step) == OutcomeKind::Followed
    }
}
