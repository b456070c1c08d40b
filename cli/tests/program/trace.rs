//! Tests `raft-workshop trace` and `play --trace`.

use std::fs;
use std::path::Path;

use expect_test::expect;
use serde_json::Value;

use super::binary::{file, program, run_cli, run_cli_with_input, temp_dir};

const SCRIPT: &[u8] = b"cluster 3\nset max-entries 1\ntimeout S1\n";

#[test]
fn a_trace_is_json_lines() {
    let output = run_cli_with_input(&["trace", "-"], SCRIPT);
    assert_eq!((output.code, output.err.as_str()), (Some(0), ""));
    let lines: Vec<Value> = output
        .out
        .lines()
        .map(|line| serde_json::from_str(line).expect("each line is JSON"))
        .collect();
    assert_eq!(
        lines.iter().map(|line| &line["e"]).collect::<Vec<_>>(),
        ["Timeout", "Send", "Send"]
    );
}

#[test]
fn play_and_trace_write_the_same_trace() {
    let (script, played, traced) =
        (file("both.raft", SCRIPT), file("played.jsonl", b""), file("traced.jsonl", b""));
    let output = run_cli(&["play", "--trace", &played, &script]);
    assert_eq!(output.code, Some(0), "{}", output.err);
    assert_eq!(output.out, run_cli(&["play", &script]).out);
    let output = run_cli(&["trace", &script, "--out", &traced]);
    assert_eq!((output.code, output.out.as_str()), (Some(0), ""), "{}", output.err);
    let read = |path: &str| fs::read_to_string(path).expect("the trace file exists");
    assert_eq!(read(&played), read(&traced));
    assert_eq!(read(&played), run_cli(&["trace", &script]).out);
}

#[test]
fn a_partial_trace_file_is_removed() {
    let out = file("half.jsonl", b"");
    let script = file("half.raft", &[SCRIPT, b"expect leader\n"].concat());
    for arguments in [["play", &script, "--trace", &out], ["trace", &script, "--out", &out]] {
        let output = run_cli(&arguments);
        assert_eq!(output.code, Some(1));
        assert!(output.err.starts_with(&format!("{script}:4: ")), "{}", output.err);
        assert!(!Path::new(&out).exists());
    }
}

#[test]
fn untraceable_input_is_reported() {
    let output = run_cli_with_input(&["trace", "-"], b"set max-entries 2\n");
    assert_eq!((output.code, output.out.as_str()), (Some(1), ""));
    expect![[r#"
        -:1: cannot trace this run: raft.tla sends one entry at a time, but max-entries is 2; set it to 1 at the start of the script
          |
        1 | set max-entries 2
          | ^^^^^^^^^^^^^^^^^
    "#]].assert_eq(&output.err);
    let output = run_cli_with_input(&["trace", "-"], b"{}");
    expect![[r#"
        error: cannot trace a saved run: only scripts and lessons can be traced
    "#]]
    .assert_eq(&output.err);
    let script = file("itself.raft", SCRIPT);
    let output = run_cli(&["trace", &script, "--out", &script]);
    assert_eq!(output.code, Some(2));
    expect![[r#"
        error: cannot write the trace to SCRIPT: that would overwrite the script
    "#]]
    .assert_eq(&output.err.replace(&script, "SCRIPT"));
    assert_eq!(fs::read(&script).ok().as_deref(), Some(SCRIPT));
}

#[test]
fn a_trace_that_would_overwrite_its_script_is_named_as_it_was_typed() {
    let script = file("typed.raft", SCRIPT);
    for (command, flag) in [("trace", "--out"), ("play", "--trace")] {
        for typed in ["typed.raft", "./typed.raft", &script] {
            let output =
                program(&[command, "typed.raft", flag, typed]).current_dir(temp_dir()).output();
            let output = output.expect("the program starts");
            assert_eq!(output.status.code(), Some(2), "{command} {typed}");
            assert_eq!(
                String::from_utf8_lossy(&output.stderr),
                format!(
                    "error: cannot write the trace to {typed}: that would overwrite the script\n"
                )
            );
        }
    }
    assert_eq!(fs::read(&script).ok().as_deref(), Some(SCRIPT));
}
