//! Labels for the duration of lessons.

use std::rc::Rc;

use app_state::sync::duration::minutes;
use lesson::{Lesson, PlanProgress};
use text::{Texts, key};

/// Returns a label with the number of lessons and their total duration.
pub(crate) fn duration_summary(texts: &Texts, lessons: &[Rc<Lesson>]) -> String {
    plan_summary(texts, lessons, false)
}

/// Returns the same label for a plan, whose duration includes the games if `plays_games` is set.
pub(crate) fn plan_summary(texts: &Texts, lessons: &[Rc<Lesson>], plays_games: bool) -> String {
    let minutes = minutes(lessons, plays_games);
    texts.with(key!("lessons-sum"), &[("count", lessons.len().into()), ("minutes", minutes.into())])
}

/// Returns a label that says how far the user is through the lesson plan and how much time is left.
pub(crate) fn progress_text(texts: &Texts, progress: PlanProgress) -> String {
    let PlanProgress { lesson, count, minutes_left } = progress;
    let args =
        [("lesson", lesson.into()), ("count", count.into()), ("minutes", minutes_left.into())];
    texts.with(key!("plan-progress"), &args)
}
