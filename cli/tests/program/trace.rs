//! `raft-workshop trace` and `play --trace`.

use std::fs;
use std::path::Path;

use expect_test::expect;
use serde_json::Value;

use super::call::{call, call_with, file};

const SCRIPT: &[u8] = b"cluster 3\nset max-entries 1\ntimeout S1\n";

#[test]
fn a_trace_is_json_lines() {
    let done = call_with(&["trace", "-"], SCRIPT);
    assert_eq!((done.code, done.err.as_str()), (Some(0), ""));
    let lines: Vec<Value> =
        done.out.lines().map(|line| serde_json::from_str(line).expect("it is JSON")).collect();
    assert_eq!(
        lines.iter().map(|line| &line["e"]).collect::<Vec<_>>(),
        ["Timeout", "Send", "Send"]
    );
}

#[test]
fn play_and_trace_write_the_same_trace() {
    let (script, played, traced) =
        (file("both.raft", SCRIPT), file("played.jsonl", b""), file("traced.jsonl", b""));
    let done = call(&["play", "--trace", &played, &script]);
    assert_eq!(done.code, Some(0), "{}", done.err);
    assert_eq!(done.out, call(&["play", &script]).out);
    let done = call(&["trace", &script, "--out", &traced]);
    assert_eq!((done.code, done.out.as_str()), (Some(0), ""), "{}", done.err);
    let read = |path: &str| fs::read_to_string(path).expect("it has been written");
    assert_eq!(read(&played), read(&traced));
    assert_eq!(read(&played), call(&["trace", &script]).out);
}

#[test]
fn a_partial_trace_file_is_removed() {
    let out = file("half.jsonl", b"");
    let script = file("half.raft", &[SCRIPT, b"expect leader\n"].concat());
    for arguments in [["play", &script, "--trace", &out], ["trace", &script, "--out", &out]] {
        let done = call(&arguments);
        assert_eq!(done.code, Some(1));
        assert!(done.err.starts_with(&format!("{script}:4: ")), "{}", done.err);
        assert!(!Path::new(&out).exists());
    }
}

#[test]
fn untraceable_input_is_reported() {
    let done = call_with(&["trace", "-"], b"set max-entries 2\n");
    assert_eq!((done.code, done.out.as_str()), (Some(1), ""));
    expect![[r#"
        -:1: cannot trace this run: raft.tla sends one entry at a time, but max-entries is 2; set it to 1 at the start of the script
          |
        1 | set max-entries 2
          | ^^^^^^^^^^^^^^^^^
    "#]].assert_eq(&done.err);
    let done = call_with(&["trace", "-"], b"{}");
    expect![[r#"
        error: cannot trace a saved run: only scripts and lessons can be traced
    "#]]
    .assert_eq(&done.err);
    let script = file("itself.raft", SCRIPT);
    let done = call(&["trace", &script, "--out", &script]);
    assert_eq!(done.code, Some(2));
    expect![[r#"
        error: cannot write the trace to SCRIPT: that would overwrite the script
    "#]]
    .assert_eq(&done.err.replace(&script, "SCRIPT"));
    assert_eq!(fs::read(&script).ok().as_deref(), Some(SCRIPT));
}
