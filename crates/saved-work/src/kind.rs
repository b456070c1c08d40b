//! The keys that hold homework, and the rule by which two copies of each are merged.

use app_state::Records;
use exam::ExamPlan;
use lesson::CompletedLessons;

use crate::exam_record::ExamRecord;
use crate::practice::PracticeScores;

/// The key of the progress in all lessons.
pub(crate) const LESSONS_KEY: &str = "raft-workshop-lesson-attempts";

/// The key of the score in the exam's practice questions.
pub(crate) const PRACTICE_KEY: &str = "raft-workshop-practice";

/// The start of each exam's key, which continues with the exam's plan.
const EXAM_PREFIX: &str = "raft-workshop-exam-attempts:";

/// The keys of earlier releases, each with today's. One that ends with a colon is the start of several. They are
/// not written, because a tab that still runs such a release would delete what it cannot parse.
const RENAMED: [(&str, &str); 3] = [
    ("raft-workshop-progress", LESSONS_KEY),
    ("raft-workshop-exam", PRACTICE_KEY),
    ("raft-workshop-exam:", EXAM_PREFIX),
];

/// The key of the solved debugging exercises.
pub(crate) const EXERCISES_KEY: &str = "raft-workshop-traces";

/// The key of a teacher's own list of lessons.
pub const PLAN_KEY: &str = "raft-workshop-plan";

/// The key of the track that the learner has followed last and has not left.
pub const TRACK_KEY: &str = "raft-workshop-track";

/// The key of the values in the form that sets up an exam.
pub const EXAM_FORM_KEY: &str = "raft-workshop-exam-form";

/// A kind of homework.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    Lessons,
    Exam,
    Practice,
    Exercises,
    Order,
    ExamForm,
}

impl Kind {
    pub(crate) fn of(key: &str) -> Option<Self> {
        match key {
            LESSONS_KEY => Some(Self::Lessons),
            PRACTICE_KEY => Some(Self::Practice),
            EXERCISES_KEY => Some(Self::Exercises),
            PLAN_KEY | TRACK_KEY => Some(Self::Order),
            EXAM_FORM_KEY => Some(Self::ExamForm),
            _ => key.starts_with(EXAM_PREFIX).then_some(Self::Exam),
        }
    }

    /// Returns whether a progress file holds this kind. The form's seed yields an answer key, so
    /// it stays on its device.
    pub(crate) fn is_portable(self) -> bool {
        self != Self::ExamForm
    }

    /// Combines two copies. Where neither is newer, `ours` wins.
    pub(crate) fn merge(self, ours: &str, theirs: &str) -> String {
        match self {
            Self::Lessons => Records::from_text(ours).merged(&Records::from_text(theirs)).to_text(),
            Self::Exam => ExamRecord::from_texts(&[ours, theirs], 0).to_text(),
            Self::Practice => PracticeScores::from_texts(&[ours, theirs]).to_text(),
            Self::Exercises => {
                let [ours, theirs] = [ours, theirs].map(CompletedLessons::from_text);
                ours.merged(&theirs).to_text()
            }
            Self::Order | Self::ExamForm => {
                (if ours.is_empty() { theirs } else { ours }).to_owned()
            }
        }
    }
}

/// Returns whether a storage key holds homework.
#[must_use]
pub fn is_homework(key: &str) -> bool {
    Kind::of(&current_key(key)).is_some()
}

/// Returns the key under which this release writes what is stored under `key`.
pub(crate) fn current_key(key: &str) -> String {
    RENAMED.iter().find_map(|(old, new)| renamed(key, old, new)).unwrap_or_else(|| key.to_owned())
}

/// Returns the key that an earlier release used instead of `key`, if it differs.
pub(crate) fn earlier_key(key: &str) -> Option<String> {
    RENAMED.iter().find_map(|(old, new)| renamed(key, new, old))
}

fn renamed(key: &str, from: &str, to: &str) -> Option<String> {
    let rest = key.strip_prefix(from).filter(|rest| rest.is_empty() || from.ends_with(':'))?;
    Some([to, rest].concat())
}

pub(crate) fn exam_key(plan: &ExamPlan) -> String {
    format!("{EXAM_PREFIX}{plan}")
}
