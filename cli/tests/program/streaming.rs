//! Tests that a long run streams its output, and needs no more memory than a short one.

use std::io::{BufRead, BufReader, Read};
use std::process::{Child, Stdio};

use super::binary::{file, program, run_cli};

/// A script that would run far longer than any test.
const LONG: &[u8] = b"cluster 9\nset heartbeat 1ms\nrun 3600s\nrun 3600s\n";

/// Starts playing the long script.
fn start(name: &str) -> Child {
    let script = file(name, LONG);
    let mut command = program(&["play", &script]);
    command.stdout(Stdio::piped()).stderr(Stdio::piped());
    command.spawn().expect("the program starts")
}

#[test]
fn output_starts_before_the_run_ends() {
    let mut child = start("first-lines.raft");
    let mut out = BufReader::new(child.stdout.take().expect("standard output is a pipe"));
    assert_eq!(out.by_ref().lines().take(50).map_while(Result::ok).count(), 50);
    assert!(child.try_wait().is_ok_and(|ended| ended.is_none()), "the run should still be going");
    child.kill().and_then(|()| child.wait()).expect("the process can be killed");
}

#[test]
fn a_closed_pipe_does_not_change_the_result() {
    for (condition, code) in [("leader", 0), ("S1 term 99", 1)] {
        let script = format!("cluster 3\nset max-entries 1\nrun 20s\nexpect {condition}\n");
        let script = file("unread.raft", script.as_bytes());
        for command in [&["trace"][..], &["play"], &["play", "--format", "json"]] {
            let arguments = [command, &[&script]].concat();
            let (reader, writer) = std::io::pipe().expect("a pipe can be created");
            drop(reader);
            let unread = program(&arguments).stdout(writer).output().expect("the program runs");
            let read = run_cli(&arguments);
            assert_eq!((unread.status.code(), read.code), (Some(code), Some(code)), "{command:?}");
            assert_eq!(String::from_utf8_lossy(&unread.stderr), read.err);
        }
    }
}

#[cfg(unix)]
#[test]
fn an_interrupted_check_reports_what_it_has_read() {
    use std::io::Write;

    for (second_term, verdict, writer_exits) in
        [(1, "1 violation", false), (2, "no violations", true)]
    {
        let mut command = program(&["check", "-"]);
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn().expect("the program starts");
        let mut input = child.stdin.take().expect("standard input is a pipe");
        let leader =
            |id, term| format!("{{\"server\":{id},\"event\":\"leader\",\"term\":{term}}}\n");
        // This is more than a pipe holds, so the program is reading by the time the write returns.
        let noise = ("waiting ".repeat(100) + "\n").repeat(2_000);
        write!(input, "{}{}{noise}{{\"server\":1,\"ev", leader(1, 1), leader(2, second_term))
            .expect("the program reads");
        let kill = format!("kill -INT {}", child.id());
        std::process::Command::new("sh").args(["-c", &kill]).status().expect("the shell runs");
        if writer_exits {
            drop(input);
        }
        let output = child.wait_with_output().expect("the program exits");
        let stderr = String::from_utf8_lossy(&output.stderr);
        assert_eq!(output.status.code(), Some(130), "{stderr}");
        assert!(stderr.contains(verdict) && stderr.contains("interrupted"), "{stderr}");
    }
}

#[cfg(target_os = "linux")]
#[test]
fn memory_does_not_grow_over_a_million_events() {
    let mut child = start("memory.raft");
    let out = BufReader::new(child.stdout.take().expect("standard output is a pipe"));
    let mut lines = out.lines();
    let mut peak_after = |count: usize| {
        assert_eq!(lines.by_ref().take(count).filter(Result::is_ok).count(), count);
        peak_kb(child.id())
    };
    let (early, late) = (peak_after(10_000), peak_after(1_000_000));
    child.kill().and_then(|()| child.wait()).expect("the process can be killed");
    assert!(late < early + 2_000, "{early} kB at first, then {late} kB");
}

/// Returns the peak resident memory of a process, in kB.
#[cfg(target_os = "linux")]
fn peak_kb(id: u32) -> u64 {
    let status =
        std::fs::read_to_string(format!("/proc/{id}/status")).expect("the process is alive");
    let peak = status.lines().find_map(|line| line.strip_prefix("VmHWM:"));
    let peak = peak.and_then(|peak| peak.trim().strip_suffix(" kB")?.parse().ok());
    peak.expect("Linux reports VmHWM")
}
