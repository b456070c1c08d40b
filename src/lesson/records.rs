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
        let mut stored = load(&read_storage);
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

/// A function that returns the text stored under a key.
type Read<'a> = &'a dyn Fn(&str) -> Option<String>;

fn load(read: Read<'_>) -> Records {
    let completed = read(COMPLETED_KEY).unwrap_or_default();
    let mut records = read(STORAGE_KEY)
        .map_or_else(|| from_session(read, &completed), |text| Records::from_text(&text));
    completed.split_terminator(',').for_each(|slug| records.mark_completed(slug));
    records
}

/// Derives a record from the last session, for a release that saved no records.
fn from_session(read: Read<'_>, completed: &str) -> Records {
    let mut records = Records::default();
    let session = read(PREVIOUS_KEY).and_then(|text| share::store::open(&text).ok());
    let reading = session.and_then(|it| it.stored.lesson);
    if let Some(reading) = reading.filter(|it| *it.slug != *lesson::FROM_A_FILE) {
        let is_completed = completed.split(',').any(|slug| *slug == *reading.slug);
        records.insert(Record {
            slug: reading.slug.to_string(),
            page: reading.checkpoints.last().map_or(0, |it| it.page),
            completion: if is_completed { Completion::Completed } else { Completion::Started },
            answers: reading.answers.up_to(usize::MAX),
        });
    }
    records
}

fn read_storage(key: &str) -> Option<String> {
    local_storage()?.get_item(key).ok()?
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn load_from(storage: &Value) -> Records {
        load(&|key| storage[key].as_str().map(str::to_owned))
    }

    /// Returns the local storage that the release with these rules wrote.
    fn released_storage(rules: u8) -> Value {
        let root = env!("CARGO_MANIFEST_DIR");
        let path = format!("{root}/crates/share/tests/fixtures/rules-{rules}/storage.json");
        let text = std::fs::read_to_string(path).expect("the fixture exists");
        serde_json::from_str::<Value>(&text).expect("the fixture is JSON")["localStorage"].take()
    }

    #[test]
    fn a_release_without_records_keeps_its_completed_lessons() {
        let records = load_from(&released_storage(5));
        assert!(records.get("your-sheet").is_some_and(Record::is_completed), "{records:?}");
    }

    #[test]
    fn a_release_with_records_and_a_list_keeps_its_pages_and_answers() {
        let storage = released_storage(6);
        assert_eq!(load_from(&storage).to_text(), storage[STORAGE_KEY]);
    }

    #[test]
    fn a_lesson_that_only_the_list_calls_completed_stays_completed() {
        let mut storage =
            json!({ COMPLETED_KEY: "terms,game-2", STORAGE_KEY: "game-2 3 false 1:2:false\n" });
        let merged = load_from(&storage).to_text();
        assert_eq!(merged, "terms 0 true\ngame-2 3 again 1:2:false\n");
        storage[STORAGE_KEY] = merged.clone().into();
        assert_eq!(load_from(&storage).to_text(), merged);
    }
}
