//! Pins every name that a room uses on the wire and on disk. Serde derives these names from the
//! Rust names, so a rename needs a `#[serde(rename)]` that keeps the old one.

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::record::StoredEntry;
use super::stored_room::StoredRoom;
use crate::model::cue::Cue;
use crate::protocol::FullSnapshot;
use crate::{FromHost, HostError, RoomAction, RoomRejection, ToHost};

const TOKEN: &str = "000102030405060708090a0b0c0d0e0f";

/// Checks that each element of the array is read as a `T`, and written back unchanged.
#[track_caller]
fn assert_round_trips<T: Serialize + DeserializeOwned>(samples: &Value) {
    for sample in samples.as_array().expect("the samples are an array") {
        let parsed: T = serde_json::from_str(&sample.to_string())
            .unwrap_or_else(|error| panic!("{sample}: {error}"));
        assert_eq!(&json!(parsed), sample);
    }
}

fn group_view() -> Value {
    json!({
        "table": 1, "place": 7, "at_us": 8, "slowness": 20, "holds": true, "resumes": true,
        "edit": {"beginning": "r4", "keep": 1, "acts": ["0 0 crash S1"], "moments": 7},
        "lesson": {
            "name": "terms", "page": 2, "line": 3, "place": 4, "at_us": 5, "holds": true,
            "is_answered": true, "is_left": true,
        },
        "waits": "S1 deliver #3", "checksum": "ab", "dealt_with": 9,
    })
}

fn room() -> Value {
    let seat = json!({"table": 0, "server": 2});
    json!({
        "number": 9, "acts": 8, "locked": true, "over": true, "came": 2, "leading": [2],
        "conductor": 2, "stage": 1,
        "participants": {"1": {
            "name": "Anna", "seat": seat, "right": 1, "answered": 2, "acts": 3,
            "has_differed": true,
        }},
        "answering": {"happens": true, "together": "first", "limit_s": 30, "hides_scores": true},
        "tables": [{
            "run": {"beginning": "r4", "acts": ["0 0 crash S1"], "moments": 7},
            "shown": group_view(),
            "number": 5,
            "wishes": [{"number": 6, "by": 1, "seat": seat, "act": {"hand": {"note": 3}}}],
        }],
        "poll": {"question": {"exam": 4}, "choices": 3, "several": true},
        "votes": {"1": [0, 2]}, "revealed": true, "right": [2],
    })
}

fn journal() -> Value {
    json!({
        "posts": [{"by": 1, "text": "move"}],
        "scored": [
            {"question": {"exam": 4}, "right": [2], "answers": [[1, [2], true]]},
            {"question": null, "lesson_version": 0, "right": [], "answers": []},
        ],
        "unscored": [{"question": {"exam": 5}, "lesson_version": 0, "votes": {"1": [0]}}],
        "bytes": 28, "lesson_version": 0, "partial": true,
    })
}

fn entry() -> Value {
    json!({"number": 3, "at_ms": 40, "by": 1, "act": "leave"})
}

#[test]
fn actions_keep_their_names() {
    assert_round_trips::<RoomAction>(&json!([
        {"come": {"name": "Anna"}},
        "come-to-lead",
        {"rename": {"name": "Ann"}},
        "leave",
        {"sit": {"table": 0, "server": 2}},
        "differ",
        {"answer": {"place": 7, "answers": "grant"}},
        {"answer": {"place": u32::MAX, "answers": "a post"}},
        {"hand": {"note": 3}},
        {"vote": {"question": {"page": {"lesson": "terms", "page": 2}}, "chosen": [1]}},
        "conduct",
        {"invite": TOKEN},
        {"show": group_view()},
        {"stage": 1},
        {"lock": true},
        {"remove": 1},
        {"seat": [[1, null]]},
        {"answering": {"happens": true, "together": "majority", "limit_s": 0, "hides_scores": false}},
        {"score": [[1, true]]},
        {"ask": {"question": {"exam": 4}, "choices": 3, "several": true}},
        {"reveal": {"right": [2]}},
        "put-away",
        "end",
    ]));
}

#[test]
fn messages_keep_their_names() {
    assert_round_trips::<ToHost>(&json!([
        {"open": {"version": 1, "token": TOKEN}},
        {"enter": {
            "version": 1, "room": "ABCD", "token": TOKEN, "name": "Anna", "seen": 2,
            "invitation": TOKEN,
        }},
        {"do": {"id": 1, "act": "leave"}},
    ]));
    assert_round_trips::<FromHost>(&json!([
        {"welcome": {
            "room": "ABCD", "you": 1, "last_id": 2, "number": 3, "address": "http://localhost/",
            "kept_hours": 24,
        }},
        {"news": [entry()]},
        {"short": room()},
        {"accepted": {"id": 1, "number": 3}},
        {"refused": {"id": 1, "why": "locked"}},
        {"here": [null, 1]},
        {"trouble": "version"},
    ]));
    assert_round_trips::<FullSnapshot>(&json!([{"journal": journal(), "short": room()}]));
}

#[test]
fn errors_keep_their_names() {
    assert_round_trips::<HostError>(&json!([
        "version", "no-room", "elsewhere", {"refused": "full"}, "too-many-rooms", "too-many-tries",
        "unreadable",
    ]));
    assert_round_trips::<RoomRejection>(&json!([
        "only-presenter",
        "not-conducting",
        "not-invited",
        "only-participant",
        "no-seat",
        "seat-taken",
        "locked",
        "sent-out",
        "over",
        "nobody",
        "name",
        "too-late",
        "no-such-choice",
        "revealed",
        "full",
        "too-long",
        "too-fast",
        "too-much",
    ]));
}

#[test]
fn stored_records_keep_their_names() {
    assert_round_trips::<StoredEntry>(&json!([{"entry": entry(), "id": 2, "token": TOKEN}]));
    assert_round_trips::<StoredRoom>(&json!([{
        "opened_ms": 1, "last_ms": 2, "room": room(), "journal": journal(), "invitation": TOKEN,
        "inviter": 2, "kept_votes": {"is_enabled": true},
        "presenter": {"token": TOKEN, "last_id": 2, "outcome": {"Ok": 9}},
        "badges": {"1": {"token": TOKEN, "last_id": 3, "outcome": {"Err": "too-late"}}},
    }]));
}

#[test]
fn cues_keep_their_names() {
    assert_round_trips::<Cue>(&json!([
        "keep-votes",
        {"lesson": {"offset": 0, "total": 1, "text": "a"}},
        {"lesson": {"offset": 0, "total": 1, "text": "a", "version": 3}},
        {"disclose": 2},
        {"ranks": {"of": 2, "places": [[1, 2]]}},
    ]));
}

#[test]
fn the_kept_votes_of_an_earlier_release_move_to_the_journal() {
    let question = json!({"page": {"lesson": "from-a-file", "page": 0}});
    let lesson =
        json!({"by": null, "text": r#"{"cue":{"lesson":{"offset":0,"total":1,"text":"a"}}}"#});
    let scored = json!({"question": question, "right": [2], "answers": [[1, [2], true]]});
    let earlier = json!({
        "opened_ms": 1, "last_ms": 2, "room": room(), "badges": {},
        "journal": {"posts": [lesson, lesson], "scored": [scored, scored], "bytes": 0},
        "kept_votes": {
            "is_enabled": true, "unscored": [[question, {"1": [0]}]], "scored_before_lesson": 1,
        },
        "presenter": {"token": TOKEN, "last_id": 2, "outcome": {"Ok": 9}},
    });
    let migrated = json!(StoredRoom::parse(&earlier.to_string()).expect("the room opens"));
    let journal = &migrated["journal"];
    let versions = [0, 1].map(|nth| journal["scored"][nth]["lesson_version"].as_u64());
    assert_eq!(versions, [None, Some(1)]);
    let unscored = json!([{"question": question, "lesson_version": 1, "votes": {"1": [0]}}]);
    assert_eq!(journal["unscored"], unscored);
    let reopened = StoredRoom::parse(&migrated.to_string()).expect("the room opens");
    assert_eq!(json!(reopened), migrated);
}
