//! Queries about what the page says and highlights after the latest step.

use std::rc::Rc;

use cluster::{EnvelopeId, EventKind, NetworkEvent, Node};
use diagnosis::{Durability, Report, is_last_heartbeat, is_routine, is_routine_step, message_of};
use raft::Index;

use crate::lesson::Reading;
use crate::room::Uncaptioned;
use crate::state::AppState;

impl AppState {
    /// Returns the event that the narration and the highlight describe, or `None` if the narration
    /// summarizes the cluster.
    #[must_use]
    pub fn report(&self) -> Option<Rc<Report>> {
        let report = self.spotlight.report()?;
        if self.is_playing() && !report.is_notable() {
            return None;
        }
        Some(report.clone())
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
        let cluster = self.cluster();
        let includes_routine = is_about_routine_replies(&report);
        let still_in_flight = report.step.events.iter().filter_map(|event| match &event.kind {
            EventKind::Network(NetworkEvent::Sent(sent)) => cluster.network().envelope(sent.id),
            _ => None,
        });
        let messages: Vec<_> = still_in_flight
            .filter(|message| includes_routine || !is_routine(cluster, message))
            .collect();
        let has_several_senders = messages.iter().any(|message| message.from != messages[0].from);
        if has_several_senders {
            return Vec::new();
        }
        messages.iter().map(|message| message.id).collect()
    }

    /// Returns the number of latest steps whose changes are marked while the clock is stopped: those
    /// of a batch, or else one, and those after them that a lesson does not narrate.
    #[must_use]
    pub fn marked_steps(&self) -> usize {
        let narrated_end =
            self.narrated_timeline().map_or(self.position(), |narrated| narrated.position());
        let unnarrated = (self.position() - narrated_end) as usize;
        self.inspected_steps_reaching(narrated_end).unwrap_or(1) + unnarrated
    }

    /// Returns the number of steps in the inspector, or `None` if they end before `position`.
    fn inspected_steps_reaching(&self, position: u64) -> Option<usize> {
        let steps = &self.spotlight.inspected()?.steps;
        let end = steps.first()?.position + steps.len() as u64;
        (end >= position).then_some(steps.len())
    }

    /// Returns whether a click on a log entry is answered. It is not while that could give away the
    /// answer to an open question, or in a story, which has only one voice.
    #[must_use]
    pub fn explains_entries(&self) -> bool {
        if self.playback.prompt().is_some() || self.lessons.is_telling_story() {
            return false;
        }
        !self.lessons.open_reading().is_some_and(Reading::has_open_question)
    }

    /// Returns whether the selected log entry is safe. This is shown instead of [`Self::report`].
    #[must_use]
    pub fn durability(&self) -> Option<Durability> {
        if !self.explains_entries() {
            return None;
        }
        Durability::of(self.cluster(), self.ui.selected_entry()?)
    }

    /// Returns how far the cluster has committed, whether or not any server knows that. Returns `None`
    /// if that could show a player more than their server knows. An open question hides any commit
    /// since the previous page that no server's `commitIndex` shows.
    #[must_use]
    pub fn committed_index(&self) -> Option<Index> {
        let plays_server = !self.seats.taken().is_empty();
        if !plays_server && let Some(reading) = self.reading_at_open_question() {
            return reading.committed_on_previous_page().max(self.highest_commit_index());
        }
        if let Some(overwritten) = self.timeline.overwritten_entry() {
            return Some(overwritten.index - 1);
        }
        if plays_server || !self.explains_entries() {
            return None;
        }
        Some(self.cluster().safety()?.committed_len() as Index)
    }

    /// Returns the lesson's progress if its page asks a question about the run on screen.
    fn reading_at_open_question(&self) -> Option<&Reading> {
        let reading = self.lessons.open_reading()?;
        (reading.has_open_question() && !self.has_diverged()).then_some(reading)
    }

    /// Returns the highest `commitIndex` of any server.
    fn highest_commit_index(&self) -> Option<Index> {
        let servers = self.cluster().nodes().iter().filter_map(Node::server);
        servers.map(|server| server.volatile().commit_index).max()
    }

    /// Returns whether the narration line stays empty. A participant's does whenever the presenter's
    /// lesson shows none.
    #[must_use]
    pub fn withholds_caption(&self) -> bool {
        if self.ui.selected_entry().is_some() {
            return false;
        }
        let mirrors_story =
            self.room.mirrors_lesson() && self.room.uncaptioned == Uncaptioned::Story;
        mirrors_story || self.is_at_lesson_setup()
    }

    /// Returns whether the latest step did nothing but set up a lesson page. Such a step is not
    /// narrated, because that would distract from the lesson.
    #[must_use]
    pub fn is_at_lesson_setup(&self) -> bool {
        if self.is_playing() || self.ui.selected_entry().is_some() {
            return false;
        }
        if self.cluster().violation().is_some() || self.seats.verdict().is_some() {
            return false;
        }
        self.is_at_own_lesson_setup() || self.is_at_presenter_lesson_setup()
    }

    fn is_at_own_lesson_setup(&self) -> bool {
        let Some(reading) = self.lessons.reading() else { return false };
        if !self.is_following_lesson() || reading.is_replaying() {
            return false;
        }
        let (steps_taken, _) = reading.steps();
        if steps_taken == 0 {
            return true;
        }
        // Holding or releasing the messages is a step without an event.
        reading.opening_position() == Some(self.position()) && self.prompted_server().is_none()
    }

    fn is_at_presenter_lesson_setup(&self) -> bool {
        let Uncaptioned::Setup(end) = self.room.uncaptioned else { return false };
        self.room.mirrors_lesson() && self.position() <= end
    }
}

/// Returns whether the routine messages that a step sends are its subject. They are if the step is
/// a routine one about a message. After a lost leader's last heartbeat, the timers are the subject.
fn is_about_routine_replies(report: &Report) -> bool {
    let step = &report.step;
    let Some(request) = message_of(step) else { return false };
    is_routine_step(step, &report.after) && !is_last_heartbeat(&step.before, request)
}
