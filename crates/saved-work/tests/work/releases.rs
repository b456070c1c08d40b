//! Tests that the storage of earlier releases opens.

use app_state::Records;
use saved_work::{PLAN_KEY, StorageArea, runs};
use serde_json::Value;

use super::browser::{Area, next_visit, plan, quiz};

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

/// Checks that the records have the state, the page and the answers of each line that release 0.2 stored.
fn assert_has_lines(records: &Records, stored: &str) {
    let text = records.to_text();
    for line in stored.lines() {
        let words: Vec<_> = line.split(' ').collect();
        let attempt = text.lines().find(|attempt| attempt.ends_with(&format!(" {}", words[0])));
        let attempt = attempt.expect("the lesson has an attempt").replace(';', " ");
        assert_eq!(attempt.contains("finished"), words[2] == "true", "{attempt}");
        assert!(words[2] == "true" || attempt.contains(&format!(" {}:", words[1])), "{attempt}");
        for answer in &words[3..] {
            let answer = answer.replace("true", "1").replace("false", "0");
            let (start, is_shown) = answer.rsplit_once(':').expect("it has three parts");
            let flags = attempt
                .split(' ')
                .find_map(|word| word.strip_prefix(&format!("{start}:"))?.parse::<u8>().ok());
            assert_eq!(
                flags.map(|flags| (flags & 1).to_string()).as_deref(),
                Some(is_shown),
                "{answer} in {attempt}"
            );
        }
    }
}

#[test]
fn a_release_without_records_keeps_its_completed_lessons() {
    let records = next_visit(&released_storage("rules-5")).lessons();
    assert!(records.completed().contains("your-sheet"), "{records:?}");
}

#[test]
fn a_release_with_records_and_a_list_keeps_its_pages_and_answers() {
    let shared = released_storage("rules-6");
    assert_has_lines(
        &next_visit(&shared).lessons(),
        &shared.get(LESSONS_KEY).expect("it has records"),
    );
}

#[test]
fn a_lesson_that_only_the_list_calls_completed_stays_completed() {
    let shared = Area::with(&[
        ("raft-workshop-done", "terms,game-2"),
        (LESSONS_KEY, "game-2 3 false 1:2:false\n"),
    ]);
    for _ in 0..2 {
        next_visit(&shared).save_lessons(&Records::default());
        let records = next_visit(&shared).lessons();
        assert!(["terms", "game-2"].iter().all(|slug| records.completed().contains(slug)));
        assert_eq!(records.page_in(&quiz("game-2")), 2, "the first question without an answer");
        assert_eq!(records.to_text().lines().count(), 3);
    }
}

#[test]
fn the_exams_and_the_plan_of_0_1_15_open() {
    for (text, is_finished) in [("open 0,2 - 1", false), ("finished 0,2 - 1", true)] {
        let items = [(EXAM_KEY, text), ("raft-workshop-exam", "17 9 12 true"), (PLAN_KEY, "terms")];
        let work = next_visit(&Area::with(&items));
        let record = work.exam(&plan());
        assert_eq!(record.finished().len(), usize::from(is_finished));
        let expected = [[0, 2].into(), [].into(), [1].into()].into_iter().collect();
        assert_eq!(
            record.finished().pop().map_or(record.open().answers, |attempt| attempt.answers),
            expected
        );
        assert_eq!((work.practice().number, work.practice().correct), (17, 9));
        assert_eq!(work.get(PLAN_KEY).as_deref(), Some("terms"));
    }
}

#[test]
fn the_storage_and_the_progress_file_of_0_2_0_open_with_the_same_work() {
    let file = include_str!("../../../share/tests/fixtures/rules-7-0.2.0/progress.json");
    let mut other_device = next_visit(&Area::default());
    other_device.open_file(file).expect("the file opens");
    let mut same_device = next_visit(&released_storage("rules-7-0.2.0"));
    assert_has_lines(&same_device.lessons(), "terms 2 false 1:2:false\n");
    assert_eq!(same_device.to_file(), other_device.to_file());
    same_device.open_file(file).expect("the file opens");
    assert_eq!(same_device.to_file(), other_device.to_file());
    let items = |file: &str| {
        serde_json::from_str::<Value>(file).expect("it is JSON")["items"]
            .as_object()
            .map(|items| items.len())
    };
    assert_eq!(items(&same_device.to_file()), items(file));
}

#[test]
fn the_storage_and_the_progress_file_of_0_3_0_open_with_the_same_work() {
    let file = include_str!("../../../share/tests/fixtures/rules-7-0.3.0/progress.json");
    let source = include_str!("../../../share/tests/fixtures/rules-7-0.3.0/lesson.md");
    let lesson = lesson::read(lesson::FROM_A_FILE, source).expect("the lesson is valid").into();
    let exam = exam::ExamPlan::parse(["clients", "6", "3"]).expect("the plan is valid");
    let mut other_device = next_visit(&Area::default());
    other_device.open_file(file).expect("the file opens");
    let same_device = next_visit(&released_storage("rules-7-0.3.0"));
    assert_eq!(same_device.to_file(), other_device.to_file());
    let results = same_device.lessons().results(&lesson);
    let scores: Vec<_> = results.iter().map(|result| (result.correct, result.to_retry)).collect();
    assert_eq!(scores, [(0, 1)], "the first try was wrong");
    assert_eq!(same_device.exam(&exam).open().answers.answered(), 1);
}

#[test]
fn a_second_attempt_of_0_2_0_opens_beside_the_first_and_continues() {
    let lessons =
        "one 2 again attempt=1 1:2:true earlier=1:1:false earlier=2:1:false earlier=3:2:true\n";
    let shared =
        Area::with(&[(EXAM_KEY, "finished@2 0,2 - 1\nopen - 1@2"), (LESSONS_KEY, lessons)]);
    let mut work = next_visit(&shared);
    let results = work.lessons().results(&quiz("one"));
    let scores: Vec<_> =
        results.iter().map(|result| (result.correct, result.is_finished)).collect();
    assert_eq!(
        (&scores[..], work.lessons().page_in(&quiz("one"))),
        (&[(2, true), (0, false)][..], 2)
    );

    work.update_exam(&plan(), &work.exam(&plan()), |record| record.answer(0, [1].into(), 5));
    work.update_exam(&plan(), &work.exam(&plan()), |record| record.finish(6));
    let record = next_visit(&shared).exam(&plan());
    let answered: Vec<_> =
        record.finished().iter().map(|attempt| attempt.answers.answer(0).cloned()).collect();
    assert_eq!(answered, [Some([1].into()), Some([0, 2].into())]);
    assert_eq!((record.finished()[0].answers.answered(), record.unfinished()), (2, Vec::new()));
}
