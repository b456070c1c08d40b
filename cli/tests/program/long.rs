//! A long run streams its output, and needs no more memory than a short one.

use std::io::{BufRead, BufReader, Read};
use std::process::{Child, Stdio};

use super::call::{file, program};

/// A run of hours, which takes this test longer than it has.
const LONG: &[u8] = b"cluster 9\nset heartbeat 1ms\nrun 3600s\nrun 3600s\n";

/// Starts to play a script that takes long.
fn start(name: &str, arguments: &[&str]) -> Child {
    let script = file(name, LONG);
    let mut command = program(&["play", &script]);
    command.args(arguments).stdout(Stdio::piped()).stderr(Stdio::piped());
    command.spawn().expect("the program starts")
}

#[test]
fn the_first_lines_come_long_before_the_end() {
    let mut child = start("first-lines.raft", &[]);
    let out = BufReader::new(child.stdout.take().expect("standard output is a pipe"));
    let lines: Vec<String> = out.lines().take(50).map_while(Result::ok).collect();
    assert_eq!(lines.len(), 50);
    assert!(child.try_wait().is_ok_and(|ended| ended.is_none()), "it goes on");
    child.kill().and_then(|()| child.wait()).expect("it can be stopped");
}

#[test]
fn who_stops_reading_ends_it_without_a_word() {
    for arguments in [&[][..], &["--format", "json"]] {
        let mut child = start("unread.raft", arguments);
        let mut out = BufReader::new(child.stdout.take().expect("standard output is a pipe"));
        let mut line = String::new();
        out.read_line(&mut line).expect("there is a line");
        drop(out);
        // It would take hours to the end: that it ends at all says that it has noticed.
        let status = child.wait().expect("it ends");
        let mut complaint = String::new();
        let mut err = child.stderr.take().expect("standard error is a pipe");
        err.read_to_string(&mut complaint).expect("it is text");
        assert_eq!((status.code(), complaint.as_str()), (Some(0), ""));
    }
}

/// Half a transcript says what it says; half a trace would be checked as if it were whole.
#[test]
fn half_a_trace_is_no_success() {
    let script = file("half-read.raft", &[b"set max-entries 1\n", LONG].concat());
    let mut command = program(&["trace", &script]);
    let mut child =
        command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("it starts");
    let mut out = BufReader::new(child.stdout.take().expect("standard output is a pipe"));
    out.read_line(&mut String::new()).expect("there is a line");
    drop(out);
    let done = child.wait_with_output().expect("it ends");
    let complaint = String::from_utf8_lossy(&done.stderr);
    assert_eq!(done.status.code(), Some(2), "{complaint}");
    assert!(complaint.starts_with("error: the trace could not be written: "), "{complaint}");
    assert_eq!(complaint.lines().count(), 1, "{complaint}");
}

#[cfg(target_os = "linux")]
#[test]
fn after_a_million_events_it_takes_no_more_memory_than_before() {
    let mut child = start("memory.raft", &[]);
    let out = BufReader::new(child.stdout.take().expect("standard output is a pipe"));
    let mut lines = out.lines();
    let mut peak_after = |count: usize| {
        assert_eq!(lines.by_ref().take(count).filter(Result::is_ok).count(), count);
        peak_kb(child.id())
    };
    let (early, late) = (peak_after(10_000), peak_after(1_000_000));
    child.kill().and_then(|()| child.wait()).expect("it can be stopped");
    assert!(late < early + 2_000, "{early} kB at first, then {late} kB");
}

/// The most memory that a process has had, in kB.
#[cfg(target_os = "linux")]
fn peak_kb(id: u32) -> u64 {
    let status = std::fs::read_to_string(format!("/proc/{id}/status")).expect("it is running");
    let peak = status.lines().find_map(|line| line.strip_prefix("VmHWM:"));
    let peak = peak.and_then(|peak| peak.trim().strip_suffix(" kB")?.parse().ok());
    peak.expect("Linux tells it")
}
