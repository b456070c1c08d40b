//! Handles [`ProgressAction`].

use super::base::Outcome;
use super::lesson::{self, open_lesson};
use super::navigation::handle_lesson;
use crate::action::{Action, Deferred, LessonAction, ProgressAction};
use crate::state::AppState;

impl From<ProgressAction> for Action {
    fn from(action: ProgressAction) -> Self {
        Self::Progress(Deferred { action, handler: handle })
    }
}

fn handle(state: &mut AppState, action: ProgressAction) -> Outcome {
    match action {
        ProgressAction::OpenFile(lesson, name) => {
            let edited =
                state.lessons.reading().filter(|reading| reading.is_edited_by(&lesson, &name));
            let page = edited.map(|reading| reading.page().min(lesson.pages.len() - 1));
            let page = page.unwrap_or_else(|| state.lessons.own_records().page_in(&lesson));
            let outcome = handle_lesson(state, LessonAction::Open(lesson, page));
            if let Some(reading) = state.lessons.reading_mut() {
                reading.set_file_name(name);
            }
            return outcome;
        }
        ProgressAction::Resume(found) => return lesson::resume_after_reload(state, found.as_ref()),
        ProgressAction::ResumeAt(lesson, page) => {
            if state.lessons.take_progress_to_resume().is_some_and(|stored| !stored.is_closed) {
                return open_lesson(state, &lesson, page);
            }
        }
        ProgressAction::Review(missed) => return lesson::review(state, &missed),
        ProgressAction::LoadRecords(records, device) => {
            state.lessons.load_records(&records, device)
        }
        ProgressAction::Visit(Some(page)) => return lesson::visit_page(state, page),
        ProgressAction::Visit(None) => lesson::visit_free_play(state),
    }
    Ok(())
}
