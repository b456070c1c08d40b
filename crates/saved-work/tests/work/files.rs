//! Tests the progress file.

use saved_work::{EXAM_FORM_KEY, ExamRecord, StorageArea, is_progress_file};
use script::Sentence;
use text::key;

use super::browser::{Area, next_visit, plan};

const FILE: &str = r#"{
  "format": "raft-workshop-progress",
  "items": {
    "raft-workshop-exam-attempts:topics=logs&questions=3&seed=7": "@1 5 60 finished - 0:0,2@1;2:-@2\n",
    "raft-workshop-lesson-attempts": "@2 5 80 open 6/70 7:2:1 custom: A quiz\n@1 5 90 finished - 0:0:0;1:1:0 terms\n",
    "raft-workshop-plan": "terms",
    "raft-workshop-practice": "5: 3 1 2\n",
    "raft-workshop-traces": "double-vote",
    "raft-workshop-track": "45"
  },
  "version": 3
}
"#;

#[test]
fn a_file_has_the_homework_and_nothing_else() {
    let private = [(EXAM_FORM_KEY, "logs\n3\n42"), ("raft-workshop-room-presenter", "token")];
    let mut work = next_visit(&Area::with(&private));
    work.open_file(FILE).expect("the file opens");
    assert_eq!(work.to_file(), FILE);
}

#[test]
fn a_file_adds_to_the_work_on_the_device_and_writes_no_other_key() {
    let own = [
        ("raft-workshop-exam", "9 5 8"),
        ("raft-workshop-plan", "reads"),
        ("raft-workshop-lesson-attempts", "@1 9 50 open - 1:2:0 terms\n"),
        ("raft-workshop-traces", "stale-read"),
    ];
    let shared = Area::with(&own);
    let file = FILE.replace("\"items\": {", "\"items\": { \"another-project\": \"x\",");
    next_visit(&shared).open_file(&file).expect("the file opens");
    let text = |name: &str| shared.get(&format!("raft-workshop-{name}")).unwrap_or_default();
    assert_eq!(
        ["practice", "plan", "traces", "track"].map(text),
        ["5: 3 1 2\n5/8: 9 5 8\n", "reads", "stale-read,double-vote", "45"]
    );
    assert!(text("lesson-attempts").ends_with("0:0:0;1:1:0 terms\n@1 9 50 open - 1:2:0 terms\n"));
    assert_eq!(shared.get("another-project"), None);
}

#[test]
fn an_invalid_file_changes_nothing() {
    for (text, error) in [
        (r#"{"format": "raft-workshop-run"}"#.to_owned(), key!("progress-other-file")),
        (FILE[..FILE.len() - 20].to_owned(), key!("progress-damaged")),
        (FILE.replace("\"double-vote\"", "7"), key!("progress-damaged")),
        (FILE.replace("double-vote", &"x".repeat(2_000_000)), key!("progress-damaged")),
        (FILE.replace("\"version\": 3", "\"version\": 4"), key!("progress-newer-version")),
    ] {
        let shared = Area::default();
        assert_eq!(next_visit(&shared).open_file(&text), Err(Sentence::of(error)));
        assert_eq!(is_progress_file(&text), error != key!("progress-other-file"));
        assert_eq!(shared.keys(), [""; 0]);
    }
}

#[test]
fn work_stays_in_memory_if_neither_area_has_room() {
    let [shared, tab] = [(); 2].map(|()| Area::default());
    [&shared, &tab].iter().for_each(|area| area.leave_room(0));
    let mut work = saved_work::Homework::new(shared.clone(), tab, 1);
    work.open_file(FILE).expect("the file opens");
    assert!(work.has_unsaved());
    assert_eq!(work.to_file(), FILE);
    shared.leave_room(1_000);
    work.retry();
    assert!(!work.has_unsaved());
    assert_eq!(next_visit(&shared).to_file(), FILE);
}

#[test]
fn an_exam_that_another_device_abandoned_earlier_is_listed_but_not_continued() {
    let [mut abandoned, mut finished] = [(); 2].map(|()| next_visit(&Area::default()));
    abandoned
        .update_exam(&plan(), &abandoned.exam(&plan()), |record| record.answer(0, [1].into(), 1));
    finished.update_exam(&plan(), &finished.exam(&plan()), |record| record.finish(2));
    finished.open_file(&abandoned.to_file()).expect("the file opens");
    abandoned.open_file(&finished.to_file()).expect("the file opens");
    let answered =
        |record: ExamRecord| (record.open().answers.answered(), record.unfinished().len());
    assert_eq!(
        [answered(finished.exam(&plan())), answered(abandoned.exam(&plan()))],
        [(0, 1), (1, 1)]
    );
}

#[test]
fn every_practice_answer_counts_once_in_whatever_order_the_files_are_opened() {
    let earlier_release = Area::with(&[("raft-workshop-exam", "9 5 8")]);
    let earlier_file = r#"{"format": "raft-workshop-progress", "version": 2, "items": {"raft-workshop-exam": "9 5 8"}}"#;
    let mut devices =
        [earlier_release, Area::default(), Area::default()].map(|area| next_visit(&area));
    devices[2].open_file(earlier_file).expect("the file opens");
    let mut expected = (5, 8);
    for number in 10..40 {
        let (device, is_correct) = (number as usize % 3, number % 4 == 0);
        devices[device].save_practice(number, Some(is_correct));
        expected = (expected.0 + u64::from(is_correct), expected.1 + 1);
        let file = devices[number as usize / 2 % 3].to_file();
        devices[device].open_file(&file).expect("the file opens");
        assert_eq!(devices[device].practice().number, number);
    }
    let files = devices.each_ref().map(|device| device.to_file());
    for device in &mut devices {
        files.iter().for_each(|file| device.open_file(file).expect("the file opens"));
        assert_eq!((device.practice().correct, device.practice().answered), expected);
    }
}
