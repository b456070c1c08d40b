//! Tests the CLI's error messages and their exit codes.

use expect_test::{expect, expect_file};

#[cfg(target_os = "linux")]
use super::binary::program;
use super::binary::{file, run_cli, run_cli_with_input, temp_dir};

/// Runs each command, checks that it exits with 2 and prints nothing to standard output, and
/// returns the commands with their errors. The temporary directory appears as `TMP`.
fn collect_errors(commands: &[&[&str]]) -> String {
    let report = |arguments: &&[&str]| {
        let output = run_cli(arguments);
        assert_eq!(
            (output.code, output.out.as_str()),
            (Some(2), ""),
            "{arguments:?}: {}",
            output.err
        );
        format!("$ {}\n{}", arguments.join(" "), output.err)
    };
    let errors: String = commands.iter().map(report).collect();
    errors.replace(&*temp_dir().to_string_lossy(), "TMP").replace(r"TMP\", "TMP/")
}

/// Strips the operating system's text, which varies, from a one-line error.
#[cfg(target_os = "linux")]
fn without_os_error(error: &str) -> &str {
    assert_eq!(error.lines().count(), 1, "{error}");
    error.rsplit_once(": ").map_or(error, |(context, _)| context)
}

#[test]
fn usage_errors_name_the_argument_and_the_valid_values() {
    expect_file!["snapshots/usage_errors.txt"].assert_eq(&collect_errors(&[
        &["play", "a.raft", "--fast"],
        &["play", "a.raft", "--formt", "json"],
        &["play", "a.raft", "--format", "xml"],
        &["paly", "a.raft"],
        &["play"],
        &["search", "--break", "gravity"],
        &["search", "--servers", "three"],
        &["search", "--servers", "9"],
        &["search", "--terms", "0"],
        &["search", "--terms", "27"],
        &["search", "--terms", "300"],
        &["search", "--late-messages", "-1"],
        &["search", "--lease", "--drift", "101"],
        &["search", "--max-states", "0"],
        &["search", "--until", "S1 leads"],
        &["search", "--until", "S7 leader"],
    ]));
}

#[test]
fn unreadable_files_are_reported() {
    let dir = temp_dir().into_os_string().into_string().expect("the path is UTF-8");
    let errors = |command| collect_errors(&[&[command, "missing.raft"], &[command, &dir]]);
    expect![[r#"
        $ play missing.raft
        error: cannot read missing.raft: no such file
        $ play TMP
        error: cannot read TMP: it is a directory
        $ trace missing.raft
        error: cannot read missing.raft: no such file
        $ trace TMP
        error: cannot read TMP: it is a directory
        $ check missing.raft
        error: cannot read missing.raft: no such file
        $ check TMP
        error: cannot read TMP: it is a directory
    "#]]
    .assert_eq(&["play", "trace", "check"].map(errors).concat());
}

#[test]
fn serve_reports_missing_and_invalid_files() {
    let with_tls = |file| ["serve", "--port", "0", "--cert", file, "--key", file];
    let invalid = file("invalid.pem", b"hello");
    let errors = collect_errors(&[
        &["serve", "--dir", "missing"],
        &with_tls("missing.pem"),
        &with_tls(&invalid),
    ]);
    expect![[r#"
        $ serve --dir missing
        error: cannot serve missing: no such directory
        $ serve --port 0 --cert missing.pem --key missing.pem
        error: cannot read missing.pem: no such file
        $ serve --port 0 --cert TMP/invalid.pem --key TMP/invalid.pem
        error: no PEM certificate in TMP/invalid.pem
    "#]]
    .assert_eq(&errors);
}

#[cfg(target_os = "linux")]
#[test]
fn failed_reads_and_writes_are_reported() {
    use std::process::Stdio;

    // This file can be opened, but reading fails because address 0 is not mapped.
    let output = run_cli(&["play", "/proc/self/mem"]);
    assert_eq!(output.code, Some(2));
    expect!["error: cannot read /proc/self/mem"].assert_eq(without_os_error(&output.err));
    let full = std::fs::OpenOptions::new().write(true).open("/dev/full").expect("/dev/full exists");
    let script = file("full.raft", b"run 1s\n");
    let mut command = program(&["play", &script]);
    let output = command.stdout(full).stderr(Stdio::piped()).output().expect("the program starts");
    assert_eq!(output.status.code(), Some(2));
    expect!["error: cannot write the transcript"]
        .assert_eq(without_os_error(&String::from_utf8_lossy(&output.stderr)));
}

/// macOS does not allow such file names.
#[cfg(target_os = "linux")]
#[test]
fn arguments_need_not_be_utf8() {
    use std::ffi::OsStr;
    use std::os::unix::ffi::OsStrExt;

    let path = temp_dir().join(OsStr::from_bytes(b"not-utf8-\xff.raft"));
    std::fs::write(&path, "expect leader\n").expect("the temporary directory is writable");
    let output = program(&["play"]).arg(&path).output().expect("the program starts");
    assert_eq!(output.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&output.stderr).contains(".raft:1: "));
    let output = program(&["search", "--break"]).arg(OsStr::from_bytes(b"\xff")).output();
    let output = output.expect("the program starts");
    assert_eq!(output.status.code(), Some(2));
    assert!(output.stderr.starts_with(b"error: "));
}

#[test]
fn a_script_error_starts_with_its_file_and_line() {
    let script = file("wrong.raft", b"crash S2\nexpect S2 up\n");
    let output = run_cli(&["play", &script]);
    assert_eq!((output.code, output.out.as_str()), (Some(1), "     0.000ms  S2 crashes\n"));
    assert!(output.err.starts_with(&format!("{script}:2: ")), "{}", output.err);
    let output = run_cli_with_input(&["play", "-"], b"{\"format\": 1}");
    assert_eq!((output.code, output.out.as_str()), (Some(1), ""));
    assert!(output.err.starts_with("-: ") && output.err.lines().count() == 1, "{}", output.err);
}

#[test]
fn script_and_lesson_errors_show_the_source_line() {
    let front = "---\ntitle: T\nsummary: S\nminutes: 1\norder: 1\n---\n\n";
    let error = |(command, source): (&str, &str)| {
        let output = run_cli_with_input(&[command, "-"], source.as_bytes());
        assert_eq!(output.code, Some(1), "{}", output.err);
        output.err
    };
    let errors = [
        ("play", "cluster 3\nset hartbeat 50ms # a typo\n"),
        ("play", "\u{feff}trouble 101%\r\n"),
        ("play", "transfer S1\n"),
        ("play", "\trequest \"世界\" now\n"),
        ("play", "crash \u{1b}[31m\n"),
        ("play", "crash S2\nexpect S2 up # it is not\n"),
        ("play", &format!("hold{}x\n", " ".repeat(5_000))),
        ("play", &format!("{front}Text.\n\n```raft\ncrash S0\n```\n")),
        ("play", &format!("{}Text.\n", front.replace("minutes: 1", "minutes: soon"))),
        ("trace", "cluster 3\nset max-entries 2\n"),
    ];
    expect_file!["snapshots/script_errors.txt"].assert_eq(&errors.map(error).concat());
}

#[test]
fn empty_and_binary_files_are_rejected() {
    let empty = file("empty.raft", b" \n");
    let pdf = file("slides.pdf", b"%PDF-1.7\n%\xe2\xe3\xcf\xd3\n1 0 obj\n");
    let errors = |command| collect_errors(&[&[command, &empty], &[command, &pdf], &[command, "-"]]);
    expect![[r#"
        $ play TMP/empty.raft
        error: TMP/empty.raft: the file is empty; expected a script, a lesson or a saved run
        $ play TMP/slides.pdf
        error: TMP/slides.pdf: the file is not UTF-8 text; if it is text, save it as UTF-8
        $ play -
        error: -: the file is empty; expected a script, a lesson or a saved run
        $ trace TMP/empty.raft
        error: TMP/empty.raft: the file is empty; expected a script, a lesson or a saved run
        $ trace TMP/slides.pdf
        error: TMP/slides.pdf: the file is not UTF-8 text; if it is text, save it as UTF-8
        $ trace -
        error: -: the file is empty; expected a script, a lesson or a saved run
    "#]]
    .assert_eq(&["play", "trace"].map(errors).concat());
}

#[cfg(unix)]
#[test]
fn an_endless_file_is_rejected_at_the_size_limit() {
    expect![[r#"
        $ play /dev/zero
        error: cannot read /dev/zero: the file exceeds the limit of 4 MB
    "#]]
    .assert_eq(&collect_errors(&[&["play", "/dev/zero"]]));
}

/// Without its own copy, the binary would read the texts from the checkout that it was built in.
#[test]
fn the_binary_contains_the_english_texts() {
    let binary = std::fs::read(env!("CARGO_BIN_EXE_raft-workshop")).expect("it can be read");
    assert!(String::from_utf8_lossy(&binary).contains("\nbutton-crash-leader = Crash leader\n"));
}
