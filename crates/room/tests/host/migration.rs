//! Tests the migration of protocol 1's records. `cli/tests/rooms/file_store.rs` opens real stores.

use room::{HostConfig, ParticipantId, Room, RoomHost, upgrade_room};
use serde_json::{Value, json};

const TOKEN: &str = "000102030405060708090a0b0c0d0e0f";

fn question(page: usize) -> Value {
    json!({"page": {"lesson": "from-a-file", "page": page}})
}

fn lesson(source: &str) -> Value {
    let cue = json!({"cue": {"lesson": {"offset": 0, "total": source.len(), "text": source}}});
    json!({"by": null, "text": cue.to_string()})
}

/// Reads a lesson in which each byte is a page.
fn read_page(source: &str, index: usize, is_answered: bool) -> Option<(String, u64, String)> {
    let page = source.get(index..=index)?;
    Some(("custom: T".to_owned(), page.as_bytes()[0].into(), format!("{page} {is_answered}")))
}

/// Returns a room in which two participants have one name, and the first has two scored answers.
fn room() -> Value {
    let anna = |answered: u32| json!({"name": "Anna", "seat": null, "right": answered, "answered": answered});
    json!({
        "number": 9, "acts": 8, "locked": false, "over": false, "came": 2, "participants": {"1": anna(2), "2": anna(0)},
        "answering": {"happens": false, "together": "first", "limit_s": 0}, "tables": [],
        "poll": null, "votes": {}, "revealed": false, "right": null,
    })
}

/// Returns each vote as its page's content, its participant, its choice and its score.
fn rows(room: &Room) -> Vec<String> {
    let mut rows = Vec::new();
    for asked in &room.journal.questions {
        let id = asked.poll.question.page().expect("the question is from a lesson");
        let page = room
            .page(id)
            .and_then(|page| page.content.get())
            .map_or(id.lesson.clone(), |text| text.to_string());
        for voter in asked.voters() {
            let votes = room.graded_votes(asked, voter).into_iter();
            rows.extend(votes.map(|vote| {
                format!("{page}: {} {:?} {:?}", voter.0, vote.chosen, vote.is_correct)
            }));
        }
    }
    rows
}

#[test]
fn old_scores_are_settled_and_new_entries_may_follow_old_ones() {
    let scored = json!({"question": question(0), "right": [1], "answers": [[1, [1], true]]});
    let snapshot = json!({
        "opened_ms": 1, "last_ms": 2, "room": room(),
        "journal": {"posts": [lesson("a"), lesson("bc")], "scored": [scored, scored], "bytes": 0},
        "kept_votes": {"is_enabled": true, "unscored": [[question(1), {"2": [0]}]], "scored_before_lesson": 1},
        "presenter": {"token": TOKEN, "last_id": 2, "outcome": {"Err": "revealed"}}, "badges": {},
    });
    let vote = |choice: u8| json!({"vote": {"question": question(0), "chosen": [choice]}});
    let ask = json!({"ask": {"question": question(0), "choices": 2}});
    let old = [
        (None, ask),
        (Some(2), vote(0)),
        (None, json!({"reveal": {"right": [1]}})),
        (Some(1), vote(0)),
    ];
    let record = |(number, (by, act)): (u64, (Option<u32>, Value))| json!({"entry": {"number": number, "at_ms": 5, "by": by, "act": act}, "id": 0});
    let mut records: Vec<_> = (10..).zip(old).map(record).collect();
    records.push(
        json!({"format": 3, "entry": {"number": 14, "at_ms": 6, "act": {"lock": true}}, "id": 3}),
    );
    let records: Vec<_> = records.iter().map(Value::to_string).collect();
    let mut host =
        RoomHost::new(HostConfig { read_page: Some(read_page), ..HostConfig::default() });
    host.restore(0, "ROOM", &snapshot.to_string(), records.iter().map(String::as_str))
        .expect("the room opens");
    let room = host.room("ROOM").expect("the room is open");
    let expected = [
        "from-a-file: 1 {1} Some(true)",
        "b true: 1 {1} Some(true)",
        "b true: 1 {0} None",
        "b true: 2 {0} Some(false)",
        "c false: 2 {0} None",
    ];
    assert_eq!(rows(room), expected);
    let scores: Vec<_> =
        room.participants.values().map(|one| (&*one.name, one.correct, one.answered)).collect();
    assert_eq!(scores, [("Anna", 2, 2), ("Anna (2)", 0, 1)]);
    assert_eq!((room.number, room.locked, room.is_revealed()), (14, true, true));
    assert_eq!(room.lesson.get().map(|source| &**source), Some("bc"));
}

#[test]
fn the_results_that_a_phone_has_stored_keep_their_questions_and_missed_votes() {
    let scored = json!({"question": question(1), "right": [1], "answers": [[1, [1], true]]});
    let snapshot = json!({"journal": {"posts": [lesson("ab")], "scored": [scored], "bytes": 0}, "short": room()});
    let missed = serde_json::from_value(json!([[question(0), [1]], [question(1), [1]]]))
        .expect("the votes parse");
    let room = upgrade_room(snapshot, Some((ParticipantId(1), missed)), &read_page)
        .expect("the results open");
    assert!(
        room.has_seen_answer(&room.journal.questions[0], ParticipantId(2)),
        "even without a vote"
    );
    assert_eq!(rows(&room), ["b true: 1 {1} Some(true)", "a true: 1 {} Some(false)"]);
}
