//! Tests the saved rooms. The seeded test of votes in `app-state` checks their scores.

use app_state::sync::{Session, SessionEvent};
use room::{Client, RoomToken};
use saved_work::rooms::{self, RoomWriter, SavedRoom};
use serde_json::{Value, json};

use super::browser::Area;

const TOKEN: &str = "0123456789abcdef0123456789abcdef";

/// Returns a presenter's session in which Anna has voted, and which has then received these actions.
fn session(later: &[Value]) -> Session {
    let token = RoomToken::try_from(TOKEN.to_owned()).expect("the token is valid");
    let mut session = Session::new(Client::presenter(token), Some(0));
    let first = [
        (Some(1), json!({"come": {"name": "Anna"}})),
        (None, json!({"lesson": {"offset": 0, "total": 6, "text": "Secret"}})),
        (None, json!({"ask": {"question": {"exam": 1}, "choices": 2}})),
        (Some(1), json!({"vote": {"question": {"exam": 1}, "chosen": [0]}})),
    ];
    let actions = first.into_iter().chain(later.iter().map(|action| (None, action.clone())));
    let entry = |(number, (by, act)): (u64, (Option<u32>, Value))| json!({"number": number, "at_ms": 0, "by": by, "act": act});
    let welcome =
        json!({"room": "KFRM4T", "last_id": 0, "number": 0, "at_ms": 0, "kept_hours": 24});
    for message in [
        json!({"welcome": welcome}),
        json!({"news": Vec::from_iter((1..).zip(actions).map(entry))}),
    ] {
        session.receive(SessionEvent::Message(&message.to_string()), 0);
    }
    session
}

fn reveal() -> Value {
    json!({"reveal": {"question": {"exam": 1}, "right": [0]}})
}

/// Returns Anna's saved points, and whether the storage has the key to the room.
fn saved(area: &Area) -> (u32, bool) {
    let results = rooms::list(area)[0].results().expect("the results are intact");
    assert_eq!(results.lesson.get(), None);
    let has_key = area.items.borrow().values().any(|text| text.contains(TOKEN));
    (results.participants.values().map(|anna| anna.correct).sum(), has_key)
}

#[test]
fn a_tab_that_is_behind_does_not_overwrite_later_results() {
    let area = Area::default();
    for (later, expected) in [
        (vec![reveal()], (1, true)),
        (vec![], (1, true)),
        (vec![reveal(), json!("end")], (1, false)),
        (vec![reveal()], (1, false)),
    ] {
        RoomWriter::default().save(&area, &session(&later), 1);
        assert_eq!(saved(&area), expected);
    }
}

#[test]
fn full_storage_is_reported_until_there_is_space_and_keeps_no_key_to_an_ended_room() {
    let (area, mut writer) = (Area::default(), RoomWriter::default());
    writer.update(&area, &session(&[]), 1_000);
    area.leave_room(0);
    let places = Vec::from_iter((1..=40).zip(1..));
    let ended = session(&[reveal(), json!({"ranks": {"of": 40, "places": places}}), json!("end")]);
    writer.update(&area, &ended, 2_000);
    assert_eq!((writer.is_unsaved(), saved(&area)), (true, (0, false)));
    area.leave_room(10_000);
    writer.update(&area, &ended, 3_000);
    assert_eq!((writer.is_unsaved(), saved(&area)), (false, (1, false)));
}

#[test]
fn a_host_that_is_restored_from_a_backup_overwrites_no_results() {
    let ask = |exam: u8| json!({"ask": {"question": {"exam": exam}, "choices": 2}});
    let row = |room: &SavedRoom| {
        let results = room.results().expect("the results are intact");
        let points: u32 = results.participants.values().map(|anna| anna.correct).sum();
        (room.code.clone(), points, room.presenter().is_some())
    };
    // The restored log lacks the reveal, and is then longer than the lost one, or ends.
    for (later, has_key) in [(vec![ask(2), ask(3)], true), (vec![json!("end")], false)] {
        let (area, mut writer) = (Area::default(), RoomWriter::default());
        writer.save(&area, &session(&[reveal()]), 2);
        area.leave_room(0);
        writer.save(&area, &session(&later), 3);
        assert_eq!((writer.is_unsaved(), saved(&area).0), (true, 1));
        area.leave_room(10_000);
        writer.save(&area, &session(&later), 4);
        let rows = Vec::from_iter(rooms::list(&area).iter().map(row));
        assert_eq!(rows, [("KFRM4T".into(), 0, has_key), ("KFRM4T-5".into(), 1, false)]);
    }
}

#[test]
fn removing_a_participant_leaves_no_copy_of_their_answers() {
    let area = Area::default();
    RoomWriter::default().save(&area, &session(&[reveal()]), 1);
    RoomWriter::default().save(&area, &session(&[reveal(), json!({"remove": 1})]), 2);
    assert_eq!((rooms::list(&area).len(), saved(&area).0), (1, 0));
}
