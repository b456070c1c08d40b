//! Tests the saved runs.

use saved_work::StorageArea;
use saved_work::runs::{
    PREVIOUS_KEY, SESSION_KEY, SessionWriter, previous_session, retire_session, set_displacing,
};

use super::browser::Area;

#[test]
fn a_new_visit_keeps_the_previous_run_however_little_room_there_is() {
    for room in 0..60 {
        let (shared, tab) = (Area::with(&[(SESSION_KEY, "the last run")]), Area::default());
        shared.leave_room(room);
        retire_session(&shared, &tab);
        let mut writer = SessionWriter::default();
        writer.record_work();
        writer.save(&shared, "new");
        assert_eq!(previous_session(&shared, &tab).as_deref(), Some("the last run"), "{room}");
    }
}

#[test]
fn only_the_runs_that_are_in_the_way_are_displaced() {
    let (small, large) = ("s".repeat(10), "l".repeat(100));
    for (bytes, kept) in [(20, vec![SESSION_KEY]), (100, vec![PREVIOUS_KEY]), (150, vec![])] {
        let shared = Area::with(&[(PREVIOUS_KEY, &small), (SESSION_KEY, &large)]);
        shared.leave_room(0);
        assert!(set_displacing(&shared, "work", &"w".repeat(bytes)));
        assert_eq!(shared.keys(), [kept, vec!["work"]].concat());
    }
    let shared = Area::with(&[(PREVIOUS_KEY, &small), (SESSION_KEY, &large)]);
    shared.leave_room(0);
    assert!(!set_displacing(&shared, "work", &"w".repeat(200)));
    assert_eq!(shared.keys(), [SESSION_KEY, PREVIOUS_KEY]);
}

#[test]
fn a_tab_that_only_keeps_playing_does_not_overwrite_a_newer_run() {
    let (shared, [mut playing, mut working]) = (Area::default(), <[SessionWriter; 2]>::default());
    let save = |writer: &mut SessionWriter, session: &str| {
        assert!(writer.save(&shared, session));
        shared.get(SESSION_KEY)
    };
    assert_eq!(save(&mut playing, "only watched"), None);
    playing.record_work();
    assert_eq!(save(&mut playing, "old").as_deref(), Some("old"));
    assert_eq!(save(&mut playing, "played on").as_deref(), Some("played on"));
    working.record_work();
    save(&mut working, "new");
    assert_eq!(save(&mut playing, "played further").as_deref(), Some("new"));
}
