//! Pins every name that a room uses on the wire and on disk. Serde derives these names from the
//! Rust names, so a rename needs a `#[serde(rename)]` that keeps the old one.

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::record::StoredEntry;
use super::stored_room::StoredRoom;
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

fn page() -> Value {
    json!({"lesson": "terms", "page": 2})
}

fn group_view() -> Value {
    json!({
        "table": 1, "place": 7, "at_us": 8, "slowness": 20, "holds": true, "resumes": true,
        "edit": {"beginning": "r4", "keep": 1, "acts": ["0 0 crash S1"], "moments": 7},
        "lesson": {
            "name": "terms", "page": 2, "line": 3, "place": 4, "at_us": 5, "holds": true,
            "is_answered": true, "is_left": true, "id": page(), "has_task": true, "is_explained": true,
            "is_story": true, "is_at_setup": true,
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
            "has_differed": true, "joined_ms": 4, "joined_entry": 2, "is_player": true,
        }},
        "answering": {"happens": true, "together": "first", "limit_s": 30, "hides_scores": true},
        "tables": [{
            "run": {"beginning": "r4", "acts": ["0 0 crash S1"], "moments": 7},
            "shown": group_view(),
            "number": 5,
            "wishes": [{"number": 6, "by": 1, "seat": seat, "act": {"hand": {"note": 3}}}],
        }],
        "poll": {"question": {"exam": 4}, "choices": 3, "several": true},
        "journal": journal(), "screen": ["summary", 1], "order": "track=15", "left": page(),
        "ranks": {"of": 2, "places": [[1, 2]]}, "lesson": {"total": 1, "text": "a"},
        "pages": [{"id": page(), "index": 1, "is_answered": true, "hidden_ms": 3, "content": {"total": 1, "text": "a"}}],
    })
}

fn journal() -> Value {
    json!({
        "moves": [[1, "join"]],
        "questions": [{
            "poll": {"question": {"exam": 4}, "choices": 3, "several": true}, "right": [2],
            "shown": [[[5, 6], true]],
            "votes": {"1": [{"chosen": [2], "tapped": [3, 4], "received_ms": 4, "settled": true}]},
        }],
        "seat_answers": [[[1, true]]], "answer_count": 2,
    })
}

fn entry() -> Value {
    json!({"number": 3, "at_ms": 40, "by": 1, "act": "leave", "names": [[1, "Anna"]]})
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
        {"hand": {"note": 3}},
        {"vote": {"question": {"page": {"lesson": "terms", "page": 2}}, "chosen": [1], "tapped_ms": 5}},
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
        {"reveal": {"question": {"exam": 4}, "right": [2], "tapped_ms": 5, "concealed_ms": 6}},
        {"conceal": {"question": {"reply": {"page": page(), "server": 1, "kind": "RequestVote", "message": 2, "position": 3, "id": 4}}}},
        {"move": {"start": {"game": "election", "seed": 1, "players": [1], "uncorrected": true, "rules": "v6"}}},
        {"move": {"play": {"round": 0, "task": 7, "answers": [0, 2]}}},
        {"screen": {"screen": "discussion", "rounds": 2}},
        {"order": "track=15"},
        {"left": page()},
        {"ranks": {"of": 2, "places": [[1, 2]]}},
        {"lesson": {"offset": 0, "total": 1, "text": "a"}},
        {"page": {"id": page(), "index": 1, "is_answered": true, "content": {"offset": 0, "total": 1, "text": "a"}}},
        "put-away",
        "end",
    ]));
}

#[test]
fn messages_keep_their_names() {
    assert_round_trips::<ToHost>(&json!([
        {"open": {"version": 2, "token": TOKEN}},
        {"enter": {
            "version": 2, "room": "ABCD", "token": TOKEN, "name": "Anna", "seen": 2,
            "invitation": TOKEN,
        }},
        {"do": {"id": 1, "act": "leave"}},
    ]));
    assert_round_trips::<FromHost>(&json!([
        {"welcome": {
            "room": "ABCD", "you": 1, "last_id": 2, "number": 3, "address": "http://localhost/",
            "kept_hours": 24, "at_ms": 5, "page_key": TOKEN,
        }},
        {"news": [entry()]},
        {"short": room()},
        {"accepted": {"id": 1, "number": 3}},
        {"refused": {"id": 1, "why": "locked"}},
        {"here": [null, 1]},
        {"trouble": "version"},
    ]));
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
        "full",
        "too-long",
        "too-fast",
        "too-much",
    ]));
}

#[test]
fn stored_records_keep_their_names() {
    assert_round_trips::<StoredEntry>(
        &json!([{"format": 3, "entry": entry(), "id": 2, "token": TOKEN}]),
    );
    assert_round_trips::<StoredRoom>(&json!([{
        "opened_ms": 1, "last_ms": 2, "room": room(), "invitation": TOKEN, "inviter": 2, "format": 3,
        "presenter": {"token": TOKEN, "last_id": 2, "outcome": {"Ok": 9}},
        "badges": {"1": {"token": TOKEN, "last_id": 3, "outcome": {"Err": "too-late"}}},
    }]));
}
