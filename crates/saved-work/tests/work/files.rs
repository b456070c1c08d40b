//! Tests the progress file.

use saved_work::{EXAM_FORM_KEY, StorageArea, is_progress_file};
use script::Sentence;
use text::key;

use super::browser::{Area, next_visit};

const FILE: &str = r#"{
  "format": "raft-workshop-progress",
  "items": {
    "raft-workshop-exam": "3 1 2",
    "raft-workshop-plan": "terms",
    "raft-workshop-progress": "terms 4 true 1:1:false\n",
    "raft-workshop-traces": "double-vote"
  },
  "version": 1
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
        ("raft-workshop-progress", "reads 2 false\nterms 1 false 1:2:false\n"),
        ("raft-workshop-traces", "stale-read"),
    ];
    let shared = Area::with(&own);
    let file = FILE.replace("\"items\": {", "\"items\": { \"another-project\": \"x\",");
    next_visit(&shared).open_file(&file).expect("the file opens");
    let texts: Vec<_> = shared.keys().iter().filter_map(|key| shared.get(key)).collect();
    let lessons = "reads 2 false\nterms 4 true 1:1:false\n";
    assert_eq!(texts, ["9 5 8", "reads", lessons, "stale-read,double-vote"]);
}

#[test]
fn an_invalid_file_changes_nothing() {
    for (text, error) in [
        (r#"{"format": "raft-workshop-run"}"#.to_owned(), key!("progress-other-file")),
        (FILE[..FILE.len() - 20].to_owned(), key!("progress-damaged")),
        (FILE.replace("\"double-vote\"", "7"), key!("progress-damaged")),
        (FILE.replace("double-vote", &"x".repeat(200_000)), key!("progress-damaged")),
        (FILE.replace("\"version\": 1", "\"version\": 2"), key!("progress-newer-version")),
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
    let mut work = saved_work::Homework::new(shared.clone(), tab);
    work.open_file(FILE).expect("the file opens");
    assert!(work.has_unsaved());
    assert_eq!(work.to_file(), FILE);
    shared.leave_room(1_000);
    work.retry();
    assert!(!work.has_unsaved());
    assert_eq!(next_visit(&shared).to_file(), FILE);
}
