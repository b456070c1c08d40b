//! Keeps the learner's progress in every lesson in browser storage.

use std::rc::Rc;

use app_state::{ProgressAction, Reading, Records};
use saved_work::Homework;
use yew::prelude::*;

use crate::ui::shared::Shared;
use crate::ui::storage::homework;

/// Saves the records as they change, and loads those of earlier visits and other tabs. An embedded
/// page does neither.
#[hook]
pub(super) fn use_records(shared: &Shared, records: &Rc<Records>, embedded: bool) {
    use_effect_with(records.clone(), move |records| {
        if !embedded && **records != Records::default() {
            homework::change(|work| work.save_lessons(records));
        }
    });
    homework::use_unsaved_exchange(!embedded);
    let (shared, revision) = (shared.clone(), homework::use_revision());
    use_effect_with(revision, move |_| {
        if !embedded {
            let stored = homework::read(Homework::lessons);
            shared.dispatch(ProgressAction::LoadRecords(stored.into(), homework::device()));
        }
    });
}

/// Returns whether there is nothing to resume in a lesson: it is over, or it is a story (a lesson
/// that advances automatically) and the user has closed it.
pub(super) fn is_done(reading: &Reading) -> bool {
    reading.is_over() || (reading.lesson().is_story && reading.is_closed())
}
