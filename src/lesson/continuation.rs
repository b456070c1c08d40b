//! Chooses what the Continue button at the top of the lesson list leads to.

use std::rc::Rc;

use app_state::{LessonAction, Reading};
use lesson::{Catalog, CompletedLessons, Lesson, Track};

use super::planning::Planning;
use super::records::is_done;

/// The place at which the learner continues.
pub(super) struct Continuation {
    pub(super) lesson: Rc<Lesson>,
    pub(super) page: usize,
    pub(super) action: LessonAction,
    /// The track of an earlier visit that continues there.
    pub(super) track: Option<Track>,
}

/// Returns where the learner continues, or `None` if they have not begun or have nothing left. It
/// never leads out of the active track or plan. `current` is the lesson that was opened last.
pub(super) fn continuation(
    catalog: &Catalog,
    planning: &Planning,
    done: &CompletedLessons,
    current: Option<&Reading>,
) -> Option<Continuation> {
    let records = &planning.records;
    let lessons_of = |track: Track| track.plan(catalog).lessons(catalog);
    let planned = planning.is_active.then(|| planning.plan.lessons(catalog));
    let active = planning.track.map(lessons_of).or(planned);
    let lessons = active.as_deref().unwrap_or(catalog.lessons());
    let last_track = planning.last_track.filter(|_| active.is_none());
    let at = |lesson: &Rc<Lesson>, page, action| {
        let track = last_track.filter(|track| track.slugs().contains(&lesson.slug.as_str()));
        Continuation { lesson: lesson.clone(), page, action, track }
    };
    let is_allowed = |reading: &Reading| {
        active.is_none() || lessons.iter().any(|lesson| lesson.slug == reading.lesson().slug)
    };
    if let Some(reading) = current.filter(|reading| !is_done(reading) && is_allowed(reading)) {
        return Some(at(reading.lesson(), reading.page(), LessonAction::Return));
    }
    let unread = || {
        let next_in = |lessons: &[Rc<Lesson>]| {
            let is_due = |lesson: &&Rc<Lesson>| !lesson.is_story && !done.contains(&lesson.slug);
            lessons.iter().find(is_due).cloned()
        };
        match &active {
            Some(lessons) => next_in(lessons),
            None => last_track
                .and_then(|track| next_in(&lessons_of(track)))
                .or_else(|| done.next(catalog).cloned()),
        }
    };
    let interrupted = records.interrupted(lessons).filter(|lesson| !lesson.is_story).cloned();
    let has_begun = *done != CompletedLessons::default();
    let lesson = interrupted.or_else(|| unread().filter(|_| has_begun))?;
    let page = records.page_in(&lesson);
    Some(at(&lesson, page, LessonAction::Open(lesson.clone(), page)))
}
