//! Queries about the latest simulation step, and about what the clock and the Step button will do
//! next.

use std::rc::Rc;

use cluster::{Command, Envelope, EnvelopeId, EventKind, NetworkEvent, Node};
use diagnosis::{Durability, Report, is_last_heartbeat, is_routine, is_routine_step};
use raft::Index;

use crate::lesson::{Forward, Reading};
use crate::playback::{Pace, PendingStep, StepDelivery, message_of};
use crate::reading_timer::ReadingTimer;
use crate::room::Uncaptioned;
use crate::state::AppState;
use crate::undo_label::UndoLabel;

impl AppState {
    /// Returns the speed at which the clock runs until the next event.
    #[must_use]
    pub fn pace(&self) -> Pace {
        if self.lessons.is_telling_story() && self.playback.is_auto() {
            return crate::lesson::story_pace(self.cluster());
        }
        if self.playback.is_auto() {
            return Pace::auto(self.cluster(), self.spotlight.may_fast_forward());
        }
        Pace { slowdown: self.playback.slowdown(), is_fast_forward: false }
    }

    /// Returns the virtual time that passes in a frame that starts at the virtual time `now` and
    /// takes `elapsed_ms` of real time.
    ///
    /// If the Auto speed would have to wait for a caption to be read (see
    /// [`Self::readable_until`]), it spreads the wait over the time before, so that messages fly
    /// more slowly instead of stopping at their receivers.
    pub fn frame_span_us(&self, timer: &mut ReadingTimer, now: f64, elapsed_ms: f64) -> f64 {
        let pace = self.pace();
        let speed = 1_000.0 / f64::from(pace.slowdown);
        let find_deadline = |horizon| Some(self.readable_until(horizon)).filter(|at| *at < horizon);
        let limit =
            (self.playback.is_auto()).then(|| timer.speed_limit(self, now, speed, find_deadline));
        let span = limit.flatten().map_or(speed, |limit| limit.min(speed)) * elapsed_ms;
        // Do not fast-forward past the next event, which may be worth watching.
        let due = self.timeline.due().filter(|_| pace.is_fast_forward);
        due.map_or(span, |at| span.min((at as f64 - now).max(1.0)))
    }

    /// Returns the event that the narration and the highlight describe, or `None` if the narration
    /// summarizes the cluster.
    #[must_use]
    pub fn report(&self) -> Option<Rc<Report>> {
        self.spotlight.report().filter(|report| !self.is_playing() || report.is_notable()).cloned()
    }

    /// Returns the step that the inspector shows. It differs from [`Self::report`] after a routine step.
    #[must_use]
    pub fn inspected(&self) -> Option<Rc<Report>> {
        self.spotlight.inspected().cloned()
    }

    /// Returns the messages that the narration is about: those that its server has just sent.
    #[must_use]
    pub fn narrated_messages(&self) -> Vec<EnvelopeId> {
        let Some(report) = self.report().filter(|report| report.steps.len() == 1) else {
            return Vec::new();
        };
        let (cluster, step) = (self.cluster(), &report.step);
        let answers_routine = is_routine_step(step, &report.after)
            && diagnosis::message_of(step)
                .is_some_and(|request| !is_last_heartbeat(&step.before, request));
        let sent = step.events.iter().filter_map(|event| match &event.kind {
            EventKind::Network(NetworkEvent::Sent(message)) => {
                cluster.network().envelope(message.id)
            }
            _ => None,
        });
        let subjects: Vec<_> =
            sent.filter(|message| answers_routine || !is_routine(cluster, message)).collect();
        let has_one_sender = subjects.iter().all(|message| message.from == subjects[0].from);
        subjects.iter().filter(|_| has_one_sender).map(|message| message.id).collect()
    }

    /// Returns whether a click on a log entry is answered. It is not while that could give away the
    /// answer to an open question, or in a story, which has only one voice.
    #[must_use]
    pub fn explains_entries(&self) -> bool {
        self.playback.prompt().is_none()
            && !self.lessons.is_telling_story()
            && !self.lessons.open_reading().is_some_and(Reading::has_open_question)
    }

    /// Returns how far the cluster has committed, whether or not any server knows that. Returns `None`
    /// if that could show a player more than their server knows. An open question hides any commit
    /// since the previous page that no server's `commitIndex` shows.
    #[must_use]
    pub fn committed_index(&self) -> Option<Index> {
        if let Some(reading) = self.lessons.open_reading()
            && reading.has_open_question()
            && self.seats.taken().is_empty()
            && !self.has_diverged()
        {
            let servers = self.cluster().nodes().iter().filter_map(Node::server);
            let known = servers.map(|server| server.volatile().commit_index).max();
            return reading.committed_on_previous_page().max(known);
        }
        if let Some(lost) = self.timeline.overwritten_entry() {
            return Some(lost.index - 1);
        }
        let may_show = self.explains_entries() && self.seats.taken().is_empty();
        let safety = self.cluster().safety().filter(|_| may_show)?;
        Some(safety.committed_len() as Index)
    }

    /// Returns whether the selected log entry is safe. This takes the place of [`Self::report`].
    #[must_use]
    pub fn durability(&self) -> Option<Durability> {
        Durability::of(
            self.cluster(),
            self.ui.selected_entry().filter(|_| self.explains_entries())?,
        )
    }

    /// Returns the number of latest steps whose changes are marked while the clock is stopped: those
    /// of a batch, or else one, and those after them that a lesson does not narrate.
    #[must_use]
    pub fn marked_steps(&self) -> usize {
        let steps = self.spotlight.inspected().map_or(&[][..], |it| &it.steps);
        let end = self.narrated_timeline().map_or(self.position(), |seen| seen.position());
        let is_latest =
            steps.first().is_some_and(|first| first.position + steps.len() as u64 >= end);
        (self.position() - end) as usize + if is_latest { steps.len() } else { 1 }
    }

    /// Adds the real time of one frame to `timer`. Returns whether the caller should now dispatch
    /// [`ClockAction::FinishReading`](crate::ClockAction::FinishReading).
    pub fn finishes_reading(&self, timer: &mut ReadingTimer, elapsed_ms: f64) -> bool {
        timer.add(self, elapsed_ms)
    }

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
        let selected = self.deliverable_selection();
        let is_free = selected.is_none()
            && !self.is_playing()
            && !self.playback.is_busy()
            && !self.step_advances_lesson();
        match is_free.then(|| self.leap_ahead()).flatten() {
            Some(leap) => leap.message,
            None => self.next_delivery(selected),
        }
    }

    /// Returns the messages in flight in the order of their delivery, whichever one is selected.
    /// Those that cannot be delivered yet come last.
    #[must_use]
    pub fn in_flight(&self) -> Vec<Rc<Envelope>> {
        let cluster = self.cluster();
        let next = self.next_delivery(None);
        let mut messages = cluster.network().envelopes().to_vec();
        diagnosis::sort_by_key(&mut messages, |it| {
            let due = if self.timeline.is_holding() { 0 } else { it.ends_at() };
            (Some(it.id) != next, cluster.is_blocked(it), due, it.id)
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
        let steps = match step {
            PendingStep::Deliveries(messages) => {
                return StepDelivery::manual(self.cluster(), messages);
            }
            PendingStep::Command(Command::Step) => 1,
            PendingStep::Leap { end, .. } => end + 1 - self.position(),
            PendingStep::Recorded | PendingStep::Beat => match self.timeline.next_commands() {
                Some((0, batch)) => batch.len() as u64,
                _ => u64::from(self.timeline.recorded_next().is_some()),
            },
            PendingStep::Command(_) | PendingStep::Line | PendingStep::Lesson => 0,
        };
        let upcoming = StepDelivery::upcoming(&self.timeline, steps);
        if upcoming.is_empty() {
            StepDelivery::manual(self.cluster(), &[message])
        } else {
            upcoming
        }
    }

    fn next_delivery(&self, selected: Option<EnvelopeId>) -> Option<EnvelopeId> {
        if self.is_playing() || self.playback.prompt().is_some() {
            return None;
        }
        if self.step_advances_lesson() {
            let reading = self.lessons.reading().filter(|_| self.forward() == Some(Forward::Step));
            // If the lesson page has a goal for the user to reach, highlighting the message to
            // deliver next would give away the solution.
            return reading.filter(|it| it.goal().is_none())?.next_delivery(self.cluster());
        }
        let program = self.timeline.program().filter(|it| it.next_line().is_some());
        selected.or_else(|| match (self.timeline.recorded_next(), program) {
            (Some((before, command)), _) => message_of(&before, &command),
            (None, Some(program)) => program.next_delivery(self.cluster()),
            (None, None) => message_of(self.cluster(), &Command::Step)
                .filter(|_| self.timeline.check_step().is_ok()),
        })
    }

    /// Returns whether the narration line stays empty. A participant's does whenever the presenter's
    /// lesson shows none.
    #[must_use]
    pub fn withholds_caption(&self) -> bool {
        let mirrors_story =
            self.room.mirrors_lesson() && self.room.uncaptioned == Uncaptioned::Story;
        self.is_at_lesson_setup() || (mirrors_story && self.ui.selected_entry().is_none())
    }

    /// Returns whether the latest step did nothing but set up a lesson page. Such a step is not
    /// narrated, because that would distract from the lesson.
    #[must_use]
    pub fn is_at_lesson_setup(&self) -> bool {
        let is_waiting = self.ui.selected_entry().is_none()
            && !self.is_playing()
            && self.cluster().violation().is_none()
            && self.seats.verdict().is_none();
        let is_opening = |reading: &Reading| {
            // Holding or releasing the messages is a step without an event.
            let has_no_event = reading.opening_position() == Some(self.position())
                && self.prompted_server().is_none();
            (reading.steps().0 == 0 || has_no_event) && !reading.is_replaying()
        };
        let is_own = self.is_following_lesson() && self.lessons.reading().is_some_and(is_opening);
        let is_mirrored = self.room.mirrors_lesson()
            && matches!(self.room.uncaptioned, Uncaptioned::Setup(end) if self.position() <= end);
        is_waiting && (is_own || is_mirrored)
    }

    /// Returns the selected message if it can be delivered now.
    pub(crate) fn deliverable_selection(&self) -> Option<EnvelopeId> {
        let is_deliverable = |it: &EnvelopeId| self.cluster().check(&Command::Deliver(*it)).is_ok();
        self.ui.selected_message().filter(is_deliverable).filter(|_| !self.timeline.is_read_only())
    }
}
