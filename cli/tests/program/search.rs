//! `raft-workshop search`.

use serde_json::Value;

use super::call::{call, call_with, file};

#[test]
fn what_is_found_is_a_script_that_plays() {
    let done = call(&["search", "--break", "vote-once"]);
    assert_eq!(done.code, Some(0), "{}", done.err);
    assert!(done.err.contains("election-safety violated"), "{}", done.err);
    let played = call_with(&["play", "-"], done.out.as_bytes());
    assert_eq!((played.code, played.err.as_str()), (Some(0), ""));
}

#[test]
fn in_json_the_end_of_a_search_is_an_object() {
    let done = call(&["search", "--break", "vote-once", "--format", "json"]);
    let found: Value = serde_json::from_str(&done.out).expect("it is JSON");
    assert_eq!((done.code, &found["outcome"]), (Some(0), &"found".into()));
    assert_eq!(found["property"], "election-safety");
    assert_eq!(found["model"]["broken"], serde_json::json!(["vote-once"]));
    let script = found["script"].as_str().expect("there is a script");
    assert_eq!(call_with(&["play", "-"], script.as_bytes()).code, Some(0));

    let done = call(&["search", "--terms", "1", "--requests", "0", "--format", "json"]);
    let nothing: Value = serde_json::from_str(&done.out).expect("it is JSON");
    assert_eq!((done.code, &nothing["outcome"]), (Some(1), &"nothing".into()));
    assert!(nothing["searched"]["states"].as_u64() > Some(1), "{nothing}");

    let done = call(&["search", "--max-states", "10", "--format", "json"]);
    let gave_up: Value = serde_json::from_str(&done.out).expect("it is JSON");
    assert_eq!((done.code, &gave_up["outcome"]), (Some(1), &"gave-up".into()));
    assert_eq!(gave_up["limit"], "states");
}

#[test]
fn any_condition_can_be_looked_for() {
    let conditions = "S1 log a@1 b@3 and S2 log a@1 c@2";
    let done = call(&["search", "--until", conditions]);
    assert_eq!(done.code, Some(0), "{}", done.err);
    assert!(done.out.ends_with(&format!("\nexpect {conditions}\n")), "{}", done.out);
    assert_eq!(call_with(&["play", "-"], done.out.as_bytes()).code, Some(0));

    let done = call(&["search", "--until", "two-leaders", "--format", "json"]);
    let found: Value = serde_json::from_str(&done.out).expect("it is JSON");
    assert_eq!((done.code, &found["until"]), (Some(0), &"leaders 2".into()));
    assert_eq!(found.get("property"), None);
}

#[test]
fn what_can_not_be_is_said_with_how_far_the_search_went() {
    let done = call(&["search", "--until", "S1 log a@2 b@1"]);
    assert_eq!((done.code, done.out.as_str()), (Some(1), ""));
    assert!(done.err.contains("\nNot within "), "{}", done.err);
    assert!(done.err.ends_with(": S1 log a@2 b@1.\n"), "{}", done.err);
}

#[test]
fn what_is_wrong_with_a_condition_is_one_line() {
    for (conditions, line) in [
        ("S1 leads", "error: --until: there is no condition of a server `leads`"),
        ("S7 leader", "error: --until: there is no server S7"),
    ] {
        let done = call(&["search", "--until", conditions]);
        assert_eq!((done.code, done.out.as_str()), (Some(2), ""));
        assert!(done.err.starts_with(line) && done.err.lines().count() == 1, "{}", done.err);
    }
}

#[test]
fn without_a_counterexample_nothing_is_printed_and_the_code_is_1() {
    let done = call(&["search", "--terms", "1", "--requests", "0"]);
    assert_eq!((done.code, done.out.as_str()), (Some(1), ""));
    assert!(done.err.contains("No property falls"), "{}", done.err);
}

#[test]
fn the_script_can_go_to_a_file() {
    let path = file("found.raft", b"");
    let done = call(&["search", "--break", "vote-once", "--out", &path]);
    assert_eq!((done.code, done.out.as_str()), (Some(0), ""));
    assert_eq!(call(&["play", &path]).code, Some(0));
}

#[test]
fn a_script_that_can_not_go_to_its_file_is_printed() {
    let call = |format| {
        let out = ["--out", "no/such/folder/a.raft"];
        let done =
            call(&[&["search", "--break", "vote-once", "--format", format], &out[..]].concat());
        assert_eq!(done.code, Some(2));
        assert!(done.err.ends_with("error: there is no folder for no/such/folder/a.raft\n"));
        done.out
    };
    let script = call("text");
    assert_eq!(call_with(&["play", "-"], script.as_bytes()).code, Some(0));
    let found: Value = serde_json::from_str(&call("json")).expect("it is JSON");
    assert_eq!(found["script"], script);
}
