//! `raft-workshop check`.

use std::path::Path;
use std::process::Command;

use expect_test::expect;

use super::call::{call, call_with, file};

const TWO_LEADERS: &str = r#"{"server":"S1","event":"leader","term":1}
{"server":"S2","event":"leader","term":1}
{"server":"S3","event":"leader","term":1}
"#;

#[test]
fn violations_are_reported_with_their_lines() {
    for flag in ["--limit", "--most"] {
        let done = call_with(&["check", "-", flag, "1"], TWO_LEADERS.as_bytes());
        assert_eq!(done.code, Some(1));
        expect![].assert_eq(&(done.out + &done.err));
    }
    let done = call_with(&["check", "-", "--format", "json"], TWO_LEADERS.as_bytes());
    expect![].assert_eq(&done.out);
}

#[test]
fn the_output_of_trace_has_no_violations() {
    let script = b"cluster 3\nset max-entries 1\nuntil leader\nrequest \"a\"\nrun 1s\ncrash leader\nrun 2s\n";
    let traced = call_with(&["trace", "-"], script);
    let done = call_with(&["check", "-"], traced.out.as_bytes());
    assert_eq!((done.code, done.out.as_str()), (Some(0), ""), "{}", done.err);
}

#[test]
fn unreadable_input_is_an_error() {
    let inputs: [&[u8]; 2] = [b"{\"server\":1,\"event\":\"state\"}\n{\"server\":1}\n", b""];
    let [invalid, empty] = inputs.map(|input| call_with(&["check", "-"], input));
    let missing = call(&["check", "none.jsonl"]);
    assert!([&invalid, &empty, &missing].iter().all(|it| it.code == Some(2) && it.out.is_empty()));
    assert!(missing.err.contains("none.jsonl"), "{}", missing.err);
    expect![].assert_eq(&(invalid.err + &empty.err));
}

/// Runs each example whose toolchain is installed. Rust always is.
#[test]
fn the_examples_write_valid_traces() {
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
        assert_eq!(done.code, Some(0), "{call:?}: {}", done.err);
        expect![].assert_eq(&done.err);
        count += 1;
    }
    assert!(count > 0);
}

#[test]
fn a_difference_is_reported_with_both_lines() {
    let vote = |other: &str| {
        format!(
            "{{\"server\":1,\"event\":\"state\",\"term\":1,\"votedFor\":null}}\n\
             {{\"server\":1,\"event\":\"state\",\"term\":1,\"votedFor\":{other}}}\n"
        )
    };
    let (one, other) =
        (file("vote-2.jsonl", vote("2").as_bytes()), file("vote-3.jsonl", vote("3").as_bytes()));
    let done = call(&["check", &one, "--compare", &other]);
    expect![].assert_eq(&done.out.replace(&one, "ONE").replace(&other, "OTHER"));
    assert_eq!(done.code, Some(1));
    let done = call(&["check", &one, "--compare", &one]);
    assert_eq!((done.code, done.out.as_str()), (Some(0), ""));
    expect![].assert_eq(&done.err);
}

#[test]
fn a_log_with_vector_clocks_is_read_but_not_checked() {
    let done = call_with(&["check", "-"], b"a {\"a\":1}\nstarts\na {\"a\":2}\nends\n");
    assert_eq!(done.code, Some(0));
    expect![].assert_eq(&done.err);
}

#[test]
fn command_line_options_override_the_header() {
    let trace =
        file("options.jsonl", br#"{"options":[],"server":1,"event":"state","logFrom":3,"log":[]}"#);
    assert_eq!(call(&["check", &trace]).code, Some(1));
    assert_eq!(call(&["check", &trace, "--options", "no-op,snapshots"]).code, Some(0));
    assert_eq!(call(&["check", &trace, "--options", "noop"]).code, Some(2));
}
