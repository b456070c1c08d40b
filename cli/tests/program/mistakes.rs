//! Errors are reported in one line, and never by a panic.

use std::process::Stdio;

use super::call::{call, call_with, file, folder, program};

/// Checks that the call ends with this code, prints nothing and says just this.
fn refused(arguments: &[&str], code: i32, sentence: &str) {
    let done = call(arguments);
    assert_eq!((done.code, done.out.as_str()), (Some(code), ""), "{arguments:?}: {}", done.err);
    assert_eq!(done.err, format!("{sentence}\n"), "{arguments:?}");
}

#[test]
fn a_wrong_call_is_told_in_a_line() {
    refused(
        &["play", "a.raft", "--fast"],
        2,
        "error: unexpected argument found: --fast (--help tells more)",
    );
    refused(
        &["paly", "a.raft"],
        2,
        "error: unrecognized subcommand: paly; did you mean play? (--help tells more)",
    );
    refused(
        &["play"],
        2,
        "error: one or more required arguments were not provided: <FILE> (--help tells more)",
    );
    refused(
        &["search", "--servers", "9"],
        2,
        "error: a search has 2 to 5 servers: with more there are too many schedules",
    );
    refused(
        &["search", "--terms", "27"],
        2,
        "error: invalid value for one of the arguments: 27 for --terms <N>: 27 is not in 0..=26 \
         (--help tells more)",
    );
    let done = call(&["search", "--break", "gravity"]);
    assert_eq!((done.code, done.err.lines().count()), (Some(2), 1));
    assert!(done.err.contains("gravity") && done.err.contains("vote-once"), "{}", done.err);
}

#[test]
fn what_can_not_be_read_is_told_in_a_line() {
    let folder = folder().into_os_string().into_string().expect("its name is text");
    for command in ["play", "trace", "check"] {
        refused(&[command, "missing.raft"], 2, "error: there is no file missing.raft");
        refused(&[command, &folder], 2, &format!("error: {folder} is a folder, not a file"));
    }
}

#[test]
fn what_a_host_misses_is_told_in_a_line() {
    refused(&["serve", "--dir", "missing"], 2, "error: there is no folder missing");
    let secure = |file| ["serve", "--port", "0", "--cert", file, "--key", file];
    refused(&secure("missing.pem"), 2, "error: there is no file missing.pem");
    let words = file("words.pem", b"hello");
    refused(&secure(&words), 2, &format!("error: there is no certificate in PEM form in {words}"));
}

#[cfg(target_os = "linux")]
#[test]
fn what_the_system_refuses_is_told_in_a_line() {
    // There and open to everybody's own process, but there is nothing at its first address.
    let done = call(&["play", "/proc/self/mem"]);
    assert_eq!((done.code, done.err.lines().count()), (Some(2), 1));
    assert!(done.err.starts_with("error: /proc/self/mem cannot be read: "), "{}", done.err);
    let full = std::fs::OpenOptions::new().write(true).open("/dev/full").expect("Linux has it");
    let script = file("full.raft", b"run 1s\n");
    let mut command = program(&["play", &script]);
    let output = command.stdout(full).stderr(Stdio::piped()).output().expect("it starts");
    assert_eq!(output.status.code(), Some(2));
    let complaint = String::from_utf8_lossy(&output.stderr);
    assert!(complaint.starts_with("error: the transcript could not be written: "), "{complaint}");
    assert_eq!(complaint.lines().count(), 1);
}

#[cfg(unix)]
#[test]
fn a_file_may_have_a_name_that_is_no_text() {
    use std::ffi::OsStr;
    use std::os::unix::ffi::OsStrExt;

    let path = folder().join(OsStr::from_bytes(b"no-text-\xff.raft"));
    std::fs::write(&path, "expect leader\n").expect("the folder can be written to");
    let output = program(&["play"]).arg(&path).output().expect("it starts");
    assert_eq!(output.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&output.stderr).contains(".raft:1: expected leader"));
    let output = program(&["search", "--break"]).arg(OsStr::from_bytes(b"\xff")).output();
    let output = output.expect("it starts");
    assert_eq!(output.status.code(), Some(2));
    assert_eq!(String::from_utf8_lossy(&output.stderr).lines().count(), 1);
}

#[test]
fn what_is_wrong_with_a_script_is_told_with_its_place() {
    let script = file("wrong.raft", b"crash S2\nexpect S2 up\n");
    let done = call(&["play", &script]);
    assert_eq!((done.code, done.out.as_str()), (Some(1), "     0.000ms  S2 crashes\n"));
    assert_eq!(done.err, format!("{script}:2: expected S2 up, but S2 is crashed\n"));
    let done = call_with(&["play", "-"], b"{\"format\": 1}");
    assert_eq!((done.code, done.out.as_str()), (Some(1), ""));
    assert!(done.err.starts_with("-: ") && done.err.lines().count() == 1, "{}", done.err);
}

#[test]
fn what_can_not_be_played_is_told_in_a_line() {
    let can = "a script, a lesson or a saved run can be opened";
    let (empty, pdf) =
        (file("empty.raft", b" \n"), file("slides.pdf", b"%PDF-1.7\n%\xe2\xe3\xcf\xd3\n1 0 obj\n"));
    for command in ["play", "trace"] {
        refused(&[command, &empty], 2, &format!("error: {empty}: the file is empty: {can}"));
        refused(&[command, &pdf], 2, &format!("error: {pdf}: this is no text in UTF-8: {can}"));
        refused(&[command, "-"], 2, &format!("error: -: the file is empty: {can}"));
    }
}

#[cfg(unix)]
#[test]
fn a_file_that_is_far_too_long_is_not_read_to_its_end() {
    refused(&["play", "/dev/zero"], 2, "error: /dev/zero has more than 4 MB");
}
