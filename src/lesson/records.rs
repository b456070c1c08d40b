//! Keeps the learner's progress in every lesson in browser storage.

use std::rc::Rc;

use app_state::{Completion, LessonAction, Reading, Record, Records};
use yew::prelude::*;

use crate::ui::browser::local_storage;
use crate::ui::shared::Shared;

/// The storage key for the records.
const STORAGE_KEY: &str = "raft-workshop-progress";

/// The storage key under which earlier releases listed the completed lessons. It is only read.
const COMPLETED_KEY: &str = "raft-workshop-done";

/// The storage key for the previous visit's state.
pub(crate) const PREVIOUS_KEY: &str = "raft-workshop-session-before";

/// Loads the records of earlier visits, and saves those that change. An embedded page does neither.
#[hook]
pub(super) fn use_records(shared: &Shared, records: &Rc<Records>, embedded: bool) {
    let known = use_mut_ref(|| None::<Rc<Records>>);
    let shared = shared.clone();
    use_effect_with(records.clone(), move |records| {
        if embedded {
            return;
        }
        // Read the records every time, because another browser tab may have added to them.
        let mut stored = load();
        if let Some(before) = known.replace(Some(records.clone())) {
            let changed = records.iter().filter(|it| before.get(&it.slug) != Some(it));
            changed.for_each(|it| stored.insert(it.clone()));
        } else {
            shared.dispatch(LessonAction::LoadRecords(stored.clone().into()));
        }
        if let Some(storage) = local_storage().filter(|_| stored != Records::default()) {
            // If storage is full, the autosave reports it.
            let _ = storage.set_item(STORAGE_KEY, &stored.to_text());
        }
    });
}

/// Returns whether there is nothing to resume in a lesson: it is over, or it is a story (a lesson
/// that advances automatically) and the user has closed it.
pub(super) fn is_done(reading: &Reading) -> bool {
    reading.is_over() || (reading.lesson().is_story && reading.is_closed())
}

fn load() -> Records {
    let completed = read(COMPLETED_KEY).unwrap_or_default();
    let mut records = read(STORAGE_KEY)
        .map_or_else(|| from_session(&completed), |text| Records::from_text(&text));
    completed.split_terminator(',').for_each(|slug| records.mark_completed(slug));
    records
}

/// Derives a record from the last session, for a release that saved no records.
fn from_session(completed: &str) -> Records {
    let mut records = Records::default();
    let session = read(PREVIOUS_KEY).and_then(|text| share::store::open(&text).ok());
    let reading = session.and_then(|it| it.stored.reading);
    if let Some(reading) = reading.filter(|it| *it.slug != *lesson::FROM_A_FILE) {
        let is_completed = completed.split(',').any(|slug| *slug == *reading.slug);
        records.insert(Record {
            slug: reading.slug.to_string(),
            page: reading.turns.last().map_or(0, |it| it.page),
            completion: if is_completed { Completion::Completed } else { Completion::Started },
            answers: reading.answers.up_to(usize::MAX),
        });
    }
    records
}

fn read(key: &str) -> Option<String> {
    local_storage()?.get_item(key).ok()?
}
