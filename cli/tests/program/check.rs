//! `raft-workshop check`.

use std::path::Path;
use std::process::Command;

use serde_json::{Value, json};

use super::call::{call, call_with, file};

const TWO_LEADERS: &str = r#"{"server":"S1","event":"leader","term":1}
{"server":"S2","event":"leader","term":1}
{"server":"S3","event":"leader","term":1}
"#;

#[test]
fn the_first_wrong_steps_are_named_with_their_lines() {
    let trace = file("leaders.jsonl", TWO_LEADERS.as_bytes());
    let done = call(&["check", &trace, "--most", "1"]);
    let leads = "server S2 leads term 1, which S1 leads already (§5.2; lesson election-safety)";
    assert_eq!((done.code, done.out), (Some(1), format!("{trace}:2: {leads}\n")));
    assert_eq!(done.err, "1 more; --most 2 tells them\n");
    let done = call(&["check", &trace, "--format", "json"]);
    let first: Value =
        serde_json::from_str(done.out.lines().next().expect("there is one")).expect("it is JSON");
    assert_eq!(
        first,
        json!({
            "line": 2, "server": "S2", "rule": "election-safety", "section": "§5.2",
            "lesson": "election-safety", "reason": "server S2 leads term 1, which S1 leads already",
        })
    );
}

#[test]
fn what_the_program_traces_it_allows() {
    let script = b"cluster 3\nset max-entries 1\nuntil leader\nrequest \"a\"\nrun 1s\ncrash leader\nrun 2s\n";
    let traced = call_with(&["trace", "-"], script);
    let done = call_with(&["check", "-"], traced.out.as_bytes());
    assert_eq!((done.code, done.out.as_str()), (Some(0), ""), "{}", done.err);
    assert!(done.err.ends_with("lines, and Raft allows every step\n"), "{}", done.err);
}

#[test]
fn what_is_no_trace_is_told() {
    let trace = file("no-trace.jsonl", b"{\"server\":1,\"event\":\"state\"}\n{hello\n");
    let done = call(&["check", &trace]);
    assert_eq!((done.code, done.out.as_str()), (Some(2), ""));
    assert_eq!(done.err, format!("error: {trace}:2: this is no JSON from column 2 on\n"));
    assert_eq!(call_with(&["check", "-"], b"").err, "error: -:1: there is nothing in this file\n");
    assert_eq!(call(&["check", "none.jsonl"]).err, "error: there is no file none.jsonl\n");
}

/// Those whose language is on this machine; Rust always is.
#[test]
fn what_the_examples_write_is_allowed() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../examples/trace");
    let example = |name: &str| folder.join(name).display().to_string();
    let compiled = |compiler: &str, source: &str| {
        let program = file(&format!("{source}-program"), b"");
        let done = Command::new(compiler).args([&example(source), "-o", &program]).status().ok()?;
        assert!(done.success(), "{source} is compiled");
        Some(vec![program])
    };
    let rust = compiled("rustc", "trace.rs").expect("there is a compiler for Rust");
    let cpp = compiled("g++", "trace.cpp").unwrap_or_default();
    let mut count = 0;
    for call in [
        rust,
        cpp,
        vec!["python3".into(), example("trace.py")],
        vec!["java".into(), example("trace.java")],
        vec!["go".into(), "run".into(), example("trace.go")],
    ] {
        let Some((program, arguments)) = call.split_first() else { continue };
        let Ok(written) = Command::new(program).args(arguments).output() else { continue };
        let done = call_with(&["check", "-"], &written.stdout);
        assert_eq!(
            (done.code, done.err.as_str()),
            (Some(0), "4 lines, and Raft allows every step\n"),
            "{call:?}"
        );
        count += 1;
    }
    assert!(count > 0);
}

#[test]
fn the_first_difference_of_two_traces_is_told_with_both_lines() {
    let vote = |other: &str| {
        format!(
            "{{\"server\":1,\"event\":\"state\",\"term\":1,\"votedFor\":null}}\n\
             {{\"server\":1,\"event\":\"state\",\"term\":1,\"votedFor\":{other}}}\n"
        )
    };
    let (one, other) =
        (file("vote-2.jsonl", vote("2").as_bytes()), file("vote-3.jsonl", vote("3").as_bytes()));
    let done = call(&["check", &one, "--compare", &other]);
    let says = "Server 1 tells where it stands";
    assert_eq!(done.out, format!("{one}:2: {says}: voted 2\n{other}:2: {says}: voted 3\n"));
    assert_eq!(done.code, Some(1));
    let done = call(&["check", &one, "--compare", &one]);
    assert_eq!((done.code, done.out.as_str()), (Some(0), ""));
    assert_eq!(done.err, "each server does the same in both\n");
}

#[test]
fn a_log_with_vector_clocks_is_read_and_not_called_right() {
    let done = call_with(&["check", "-"], b"a {\"a\":1}\nstarts\na {\"a\":2}\nends\n");
    assert_eq!(done.code, Some(0));
    assert!(
        done.err.ends_with("no step is judged.\n2 events; the page draws them\n"),
        "{}",
        done.err
    );
}

#[test]
fn the_options_of_the_call_count_instead_of_those_of_the_trace() {
    let trace =
        file("options.jsonl", br#"{"options":[],"server":1,"event":"state","logFrom":3,"log":[]}"#);
    assert!(call(&["check", &trace]).out.contains("the option snapshots"));
    assert_eq!(call(&["check", &trace, "--options", "no-op,snapshots"]).code, Some(0));
    assert!(call(&["check", &trace, "--options", "noop"]).err.contains("is no option"));
}
