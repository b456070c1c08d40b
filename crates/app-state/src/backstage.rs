//! Queries about what a lesson has arranged: the steps that the narration leaves out, and the
//! settings that end with the lesson.

use std::rc::Rc;

use cluster::history::RecordedStep;
use cluster::{Cluster, Node, Settings};
use diagnosis::{OutcomeKind, Outlook, Report, is_routine_step, message_of, starts_idle_round};
use script::{Instruction, Selector};

use crate::history::Timeline;
use crate::lesson::Reading;
use crate::script_line::Staging;
use crate::state::AppState;

impl AppState {
    /// Returns the settings that a new cluster inherits. They are those that closing the lesson
    /// would leave.
    #[must_use]
    pub fn inherited_settings(&self) -> Settings {
        let current = self.cluster().settings();
        self.lessons.open_reading().map_or(*current, |reading| reading.settings_afterward(current))
    }

    /// Returns the lesson's settings that differ from the defaults, once the user explores.
    #[must_use]
    pub fn listed_lesson_settings(&self) -> Vec<Instruction> {
        let explores = self.lessons.is_exploring() || self.has_diverged();
        let reading = self.lessons.open_reading().filter(|_| explores);
        reading.map_or_default(|reading| reading.settings_in_effect(self.cluster()))
    }

    /// Returns whether the narration describes a step of a lesson. A message that a task singles out
    /// is narrated as if the user had picked it.
    pub(crate) fn narrates_lesson_step(&self) -> bool {
        let step = self.lessons.open_reading().and_then(Reading::last_step);
        let is_picked = matches!(step, Some(Instruction::You(task)) if matches!(task.with_any_leader(), Instruction::Messages(..)));
        !is_picked && (self.is_following_lesson() || self.room.mirrors_lesson())
    }

    /// Returns the timeline without a lesson's staging, and without the traffic that follows the
    /// result of its latest step. Returns `None` if there is neither.
    pub(crate) fn narrated_timeline(&self) -> Option<Timeline> {
        let recent = self.past().front()?.position..self.end_of_lesson_steps()?;
        let narrated = self.lessons.reading().and_then(Reading::narrated_staging);
        let mut positions: Vec<u64> = Vec::new();
        for timed in self.timeline.commands_in(recent.clone()) {
            if Staging::of_command(&timed.command).is_some_and(|kind| Some(kind) != narrated) {
                positions.push(timed.after);
            }
        }
        if let Some(picked) = self.picked_message(&positions) {
            // No earlier result may pass for that of this message.
            positions.extend(recent.start..picked);
        } else if let Some(result) = self.latest_result(&positions) {
            positions.extend(result + 1..self.position());
        }
        (!positions.is_empty()).then(|| self.timeline.without_steps(&positions))
    }

    /// Returns the position of the message that the lesson's latest step singles out. `staging` has
    /// the positions to ignore.
    fn picked_message(&self, staging: &[u64]) -> Option<u64> {
        let reading = self.lessons.reading().filter(|_| self.is_following_lesson())?;
        let is_picked = match reading.last_step()?.with_any_leader() {
            Instruction::Messages(_, Selector::Matching(filter)) => filter.names_one_link(),
            Instruction::Messages(..) => true,
            _ => !self.narrates_lesson_step(),
        };
        let mut steps = reading.opening_position()?..reading.cursor().position;
        steps.rfind(|position| !staging.contains(position)).filter(|_| is_picked)
    }

    /// Returns the position of the page's latest step that is worth a caption, if that caption is
    /// still true. `staging` has the positions to ignore.
    fn latest_result(&self, staging: &[u64]) -> Option<u64> {
        let is_waiting =
            self.is_following_lesson() && !self.is_playing() && self.prompted_server().is_none();
        let reading = self.lessons.reading().filter(|_| is_waiting)?;
        // A request that the script delivers by name is the subject of its step.
        let skips_requests = match reading.last_step()?.with_any_leader() {
            Instruction::Settle | Instruction::Run(_) | Instruction::Until(_) => true,
            Instruction::You(task) if task.only_waits() => true,
            Instruction::Messages(..) => false,
            _ => return None,
        };
        let (opening, mut after) = (reading.opening_position()?, self.cluster());
        for step in self.past().iter().rev().take_while(|step| step.position >= opening) {
            let is_reply = message_of(step).is_some_and(|sent| sent.message.kind().is_reply());
            let is_skipped = staging.contains(&step.position)
                || ((skips_requests || is_reply) && adds_nothing(step, after));
            if !is_skipped {
                // Replies that the script delivers together yield only to another reply.
                let is_result =
                    (skips_requests || is_reply) && Report::new(step, after).holds(self.cluster());
                return is_result.then_some(step.position);
            }
            after = &step.before;
        }
        None
    }

    /// Returns the position up to which a lesson has produced the run on screen. A user who rewinds
    /// that run on the timeline sees every command.
    fn end_of_lesson_steps(&self) -> Option<u64> {
        if self.is_following_lesson() || self.room.mirrors_lesson() {
            return Some(self.position());
        }
        let (end, shown) = (self.lessons.reading()?.cursor(), self.timeline.cursor());
        (end.branch == shown.branch && end.position <= shown.position).then_some(end.position)
    }
}

/// Returns whether a step is routine, or only follows up on an election or a commit.
fn adds_nothing(step: &Rc<RecordedStep>, after: &Rc<Cluster>) -> bool {
    if starts_idle_round(step) {
        // Its caption says what is stuck.
        return Outlook::of(after).is_healthy();
    }
    let follows_up = match OutcomeKind::of(step) {
        OutcomeKind::Routine | OutcomeKind::Heard | OutcomeKind::Followed => true,
        OutcomeKind::Replicated(index) => {
            let leader = message_of(step).and_then(|reply| step.before.node(reply.to));
            leader.and_then(Node::up).is_some_and(|leader| index <= leader.volatile().commit_index)
        }
        _ => false,
    };
    is_routine_step(step, after) || (follows_up && !Report::new(step, after).needs_reading())
}
