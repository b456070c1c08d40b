//! Queries about what the Step button will do next.
//!
//! Step advances the lesson if the user is following one. Otherwise, it does the first of these that
//! is possible:
//!
//! 1. It delivers the selected message.
//! 2. It replays the next recorded step.
//! 3. It runs the script's next line.
//! 4. It runs the simulator's next event.
//!
//! Unless it delivers the selected message, Step may first *leap*: it runs through the routine steps,
//! such as heartbeats, that precede the next one worth showing.

use std::rc::Rc;

use cluster::{Command, Envelope, EnvelopeId};

use crate::lesson::Forward;
use crate::playback::{PendingStep, StepDelivery, message_of};
use crate::state::AppState;
use crate::undo_label::UndoLabel;

impl AppState {
    /// Returns the message that the Step button would deliver, or `None` if the clock is running or
    /// the next step is not a delivery. Routine messages that Step passes over do not count.
    #[must_use]
    pub fn next_message(&self) -> Option<EnvelopeId> {
        if let Some(animation) = self.playback.animation()
            && matches!(animation.step, PendingStep::Leap { .. })
        {
            return animation.message;
        }
        if self.timeline.is_replay_over() {
            return None;
        }
        if let Some(selected) = self.deliverable_selection() {
            return self.next_delivery(Some(selected));
        }
        if self.may_leap()
            && let Some(leap) = self.leap_ahead()
        {
            return leap.message;
        }
        self.next_delivery(None)
    }

    /// Returns the selected message if it can be delivered now.
    pub(crate) fn deliverable_selection(&self) -> Option<EnvelopeId> {
        let selected = self.ui.selected_message()?;
        if self.timeline.is_read_only() {
            return None;
        }
        self.cluster().check(&Command::Deliver(selected)).ok()?;
        Some(selected)
    }

    /// Returns whether playback is idle and no lesson decides the next step.
    fn may_leap(&self) -> bool {
        let is_idle = !self.is_playing() && !self.playback.is_busy();
        is_idle && !self.step_advances_lesson()
    }

    /// Returns the message that the very next step delivers, even if it is routine.
    fn next_delivery(&self, selected: Option<EnvelopeId>) -> Option<EnvelopeId> {
        if self.is_playing() || self.playback.prompt().is_some() {
            return None;
        }
        if self.step_advances_lesson() {
            return self.next_lesson_delivery();
        }
        if selected.is_some() {
            return selected;
        }
        if let Some((before, command)) = self.timeline.recorded_next() {
            return message_of(&before, &command);
        }
        if let Some(program) = self.timeline.program()
            && program.next_line().is_some()
        {
            return program.next_delivery(self.cluster());
        }
        let message = message_of(self.cluster(), &Command::Step)?;
        self.timeline.check_step().ok()?;
        Some(message)
    }

    /// Returns the message that the lesson's next step delivers.
    fn next_lesson_delivery(&self) -> Option<EnvelopeId> {
        if self.forward() != Some(Forward::Step) {
            return None;
        }
        let reading = self.lessons.reading()?;
        // If the lesson page has a goal for the user to reach, highlighting the message to deliver
        // next would give away the solution.
        if reading.goal().is_some() {
            return None;
        }
        reading.next_delivery(self.cluster())
    }

    /// Returns the messages in flight in the order of their delivery, whichever one is selected.
    /// Those that cannot be delivered yet come last.
    #[must_use]
    pub fn in_flight(&self) -> Vec<Rc<Envelope>> {
        let cluster = self.cluster();
        let next = self.next_delivery(None);
        let mut messages = cluster.network().envelopes().to_vec();
        cluster::sort_by_key(&mut messages, |message| {
            let is_after_next = Some(message.id) != next;
            let due = if self.timeline.is_holding() { 0 } else { message.ends_at() };
            (is_after_next, cluster.is_blocked(message), due, message.id)
        });
        messages
    }

    /// Returns the recorded command that Step and Play will reach next, and the number of steps
    /// before it. A lesson or a script announces its next command itself.
    #[must_use]
    pub fn upcoming_command(&self) -> Option<(u64, UndoLabel)> {
        let is_guided = self.is_following_lesson() || self.timeline.is_within_line();
        if is_guided || self.timeline.recorded_next().is_none() {
            return None;
        }
        let (steps, commands) = self.timeline.next_commands()?;
        Some((steps, UndoLabel::of_commands(&commands)?))
    }

    /// Returns the messages that move during a step that is about `message`.
    pub(crate) fn deliveries_of(
        &self,
        step: &PendingStep,
        message: EnvelopeId,
    ) -> Vec<StepDelivery> {
        if let PendingStep::Deliveries(messages) = step {
            return StepDelivery::manual(self.cluster(), messages);
        }
        let upcoming = StepDelivery::upcoming(&self.timeline, self.steps_to_preview(step));
        if upcoming.is_empty() {
            return StepDelivery::manual(self.cluster(), &[message]);
        }
        upcoming
    }

    /// Returns how many of the timeline's next steps a pending step runs, or 0 if it issues commands
    /// of its own.
    fn steps_to_preview(&self, step: &PendingStep) -> u64 {
        match step {
            PendingStep::Command(Command::Step) => 1,
            // The routine steps, and the one after them.
            PendingStep::Leap { end, .. } => end + 1 - self.position(),
            // A *beat* is the pause that Play makes before a command of a script or a recording.
            PendingStep::Recorded | PendingStep::Beat => self.steps_to_replay(),
            PendingStep::Command(_)
            | PendingStep::Deliveries(_)
            | PendingStep::Line
            | PendingStep::Lesson => 0,
        }
    }

    /// Returns how many recorded steps are replayed together next: all commands of one click, or
    /// else a single step if there is one.
    fn steps_to_replay(&self) -> u64 {
        if let Some((0, commands)) = self.timeline.next_commands() {
            return commands.len() as u64;
        }
        u64::from(self.timeline.recorded_next().is_some())
    }
}
