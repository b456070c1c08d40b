//! Tests that the storage of earlier releases opens.

use app_state::{Record, Records};
use saved_work::{ExamRecord, PLAN_KEY, StorageArea, runs};
use serde_json::Value;

use super::browser::{Area, next_visit, plan};

const LESSONS_KEY: &str = "raft-workshop-progress";
const EXAM_KEY: &str = "raft-workshop-exam:topics=logs&questions=3&seed=7";

/// Returns the local storage that the release in this directory wrote, as a new visit finds it.
pub fn released_storage(release: &str) -> Area {
    let root = env!("CARGO_MANIFEST_DIR");
    let path = format!("{root}/../share/tests/fixtures/{release}/storage.json");
    let text = std::fs::read_to_string(path).expect("the fixture exists");
    let fixture: Value = serde_json::from_str(&text).expect("the fixture is JSON");
    let shared = Area::default();
    for (key, text) in fixture["localStorage"].as_object().expect("the fixture has items") {
        shared.set(key, text.as_str().expect("an item is a text"));
    }
    runs::retire_session(&shared, &Area::default());
    shared
}

#[test]
fn a_release_without_records_keeps_its_completed_lessons() {
    let records = next_visit(&released_storage("rules-5")).lessons();
    assert!(records.get("your-sheet").is_some_and(Record::is_completed), "{records:?}");
}

#[test]
fn a_release_with_records_and_a_list_keeps_its_pages_and_answers() {
    let shared = released_storage("rules-6");
    assert_eq!(Some(next_visit(&shared).lessons().to_text()), shared.get(LESSONS_KEY));
}

#[test]
fn a_lesson_that_only_the_list_calls_completed_stays_completed() {
    let shared = Area::with(&[
        ("raft-workshop-done", "terms,game-2"),
        (LESSONS_KEY, "game-2 3 false 1:2:false\n"),
    ]);
    for _ in 0..2 {
        next_visit(&shared).save_lessons(&Records::default());
        let merged = "terms 0 true\ngame-2 3 again 1:2:false\n";
        assert_eq!(shared.get(LESSONS_KEY).as_deref(), Some(merged));
    }
}

#[test]
fn the_exams_and_the_plan_of_0_1_15_open() {
    for (text, is_finished) in [("open 0,2 - 1", false), ("finished 0,2 - 1", true)] {
        let items = [(EXAM_KEY, text), ("raft-workshop-exam", "17 9 12 true"), (PLAN_KEY, "terms")];
        let work = next_visit(&Area::with(&items));
        let record = work.exam(&plan());
        assert_eq!(record.finished().is_some(), is_finished);
        let expected = [[0, 2].into(), [].into(), [1].into()].into_iter().collect();
        assert_eq!(record.finished().unwrap_or(record.open()), expected);
        assert_eq!((work.practice().number, work.practice().correct), (17, 9));
        assert_eq!(work.get(PLAN_KEY).as_deref(), Some("terms"));
    }
}

#[test]
fn the_storage_and_the_progress_file_of_0_2_0_open_with_the_same_work() {
    let file = include_str!("../../../share/tests/fixtures/rules-7-0.2.0/progress.json");
    let mut other_device = next_visit(&Area::default());
    other_device.open_file(file).expect("the file opens");
    for work in [other_device, next_visit(&released_storage("rules-7-0.2.0"))] {
        assert_eq!(work.lessons().to_text(), "terms 2 false 1:2:false\n");
        assert_eq!(work.to_file(), file);
    }
}

#[test]
fn the_format_of_a_second_attempt_is_stable() {
    let shared = Area::with(&[(EXAM_KEY, "finished 0,2 - 1")]);
    let mut work = next_visit(&shared);
    for choice in [0, 1] {
        work.update_exam(&plan(), &work.exam(&plan()), |record| record.answer(1, [choice].into()));
    }
    assert_eq!(shared.get(EXAM_KEY).as_deref(), Some("finished 0,2 - 1\nopen - 1@2"));
    work.update_exam(&plan(), &work.exam(&plan()), ExamRecord::finish);
    assert_eq!(shared.get(EXAM_KEY).as_deref(), Some("finished@2 - 1@2"));

    let line = "terms 2 again attempt=1 1:2:false earlier=1:1:false\n";
    assert_eq!(Records::from_text(line).to_text(), line);
}
