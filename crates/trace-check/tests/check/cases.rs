//! Tests the checker on the files in `tests/cases`, which resemble the logs that real users have.

use std::fmt::Write;
use std::fs;

use expect_test::expect;
use text::Texts;
use trace_check::{
    ObservedRun, PatternSet, TraceFile, TraceOptions, TraceOutcome, TraceReader, check_files,
};

/// Checks named files. Returns the outcome, and a line for each violation and warning.
pub fn check(reader: TraceReader, files: &[(&str, &[u8])]) -> (TraceOutcome, String) {
    let (mut out, texts) = (String::new(), Texts::english());
    let sources = files.iter().map(|(name, bytes)| TraceFile::new(*name, *bytes)).collect();
    let outcome = check_files(reader, sources, |it, run| {
        let (file, violation) = (files[it.file].0, &it.violation);
        let run = run.name(&texts).map_or_default(|name| format!(" [{name}]"));
        let _ = writeln!(
            out,
            "{file}:{} {}: {}{run}",
            violation.line,
            violation.rule.name,
            violation.sentence(&texts)
        );
    });
    for warning in &outcome.report.warnings {
        let at = warning.location.map(|at| format!("{}:{} ", files[at.file].0, at.line));
        let _ = writeln!(
            out,
            "{}{}: {}",
            at.unwrap_or_default(),
            warning.kind,
            warning.sentence(&texts)
        );
    }
    if let Some(error) = &outcome.error {
        let _ = writeln!(out, "{}:{}", files[error.file].0, error.sentence(&texts));
    }
    (outcome, out)
}

pub fn case(name: &str) -> Vec<u8> {
    fs::read(format!("tests/cases/{name}")).expect("the case exists")
}

fn case_text(name: &str) -> String {
    decode::decode_text(&case(name)).expect("the encoding is valid")
}

fn check_cases(reader: TraceReader, names: &[&str]) -> (TraceOutcome, String) {
    let contents: Vec<Vec<u8>> = names.iter().map(|name| case(name)).collect();
    let files: Vec<(&str, &[u8])> =
        names.iter().copied().zip(contents.iter().map(Vec::as_slice)).collect();
    check(reader, &files)
}

/// Checks each case by itself, and returns all findings.
fn findings(names: &[&str]) -> String {
    names.iter().map(|name| check_cases(TraceReader::default(), &[name]).1).collect()
}

#[test]
fn classic_bugs_are_reported_at_the_right_line_and_server() {
    expect![[r#"
        01-minority-commit.jsonl:27 majority-commits: server 2 commits entry 1, which only 2 of 5 logs contain
        02-heartbeat-null-entries.jsonl:4 append-entries: server 1 truncates its log from entry 1 on, although the AppendEntries from 0 does not conflict with it
        08-candidate-stays.jsonl:28 candidate-steps-down: server 0 stays a candidate after an AppendEntries from 2, the leader of term 1
        09-follower-sends-entries.jsonl:5 only-leader-sends: server 1 sends AppendEntries in term 2, but 0 leads that term
        10-never-backs-up.jsonl:3 repeated-rejection: in term 2, server 1 rejects the same prevLogIndex (3) 30 times; leader 0 does not seem to lower nextIndex
        10-never-backs-up.jsonl:63 test-failure: the test reports: --- FAIL: TestBackup (19.36s)
        11-apply-out-of-order.jsonl:2 apply-in-order: server 0 applies entry 3 before entry 1
        26-role-as-number.jsonl:3 current-term-commit: server 0, the leader of term 2, commits entry 1 of the earlier term 1 by counting replicas
        26-role-as-number.jsonl:1 unusable-value: `role` is 1 instead of follower, candidate or leader; roles are inferred from the events where possible (lines affected: 3)
        27-far-apart-logs.jsonl:3 state-machine-safety: server 0 loses entry 3, which it had committed
    "#]].assert_eq(&findings(&[
        "01-minority-commit.jsonl",
        "02-heartbeat-null-entries.jsonl",
        "08-candidate-stays.jsonl",
        "09-follower-sends-entries.jsonl",
        "10-never-backs-up.jsonl",
        "11-apply-out-of-order.jsonl",
        "26-role-as-number.jsonl",
        "27-far-apart-logs.jsonl",
    ]));
    let strict = TraceReader::default().with_options(TraceOptions::of("batches,snapshots").ok());
    expect![[r#"
        08-candidate-stays.jsonl:19 candidate-steps-down: server 0 stays a candidate after an AppendEntries from 2, the leader of term 1
    "#]].assert_eq(&check_cases(strict, &["08-candidate-stays.jsonl"]).1);
}

#[test]
fn a_finding_says_what_the_trace_shows() {
    expect![[r#"
        31-interrupted.jsonl:10 test-failure: the test reports: signal: interrupt (FAIL	6.5840/raft	7.929s)
        33-truncate-too-far.jsonl:4 append-entries: server 1 truncates its log from entry 1 on, but the AppendEntries from 0 shows a conflict only at prevLogIndex 3
        34-snapshot-grows-log.jsonl:4 append-entries: server 1 trims too few entries for a snapshot: its last index rises from 4 to 5
        35-rejects-after-snapshot.jsonl:5 option-is-on: server 1 does not append the new entries, although prevLogIndex and prevLogTerm match the last entry of its snapshot (allowed only with the option etcd)
        36-sends-beyond-log.jsonl:6 consistency-check: server 0 receives matchIndex 3 from 1, but its own log ends at entry 2; either it sent entries that it does not have, or matchIndex is wrong
        37-reply-without-term.jsonl:5 unusable-value: a reply has term 0; every reply must carry currentTerm, so that a stale leader or candidate steps down
        38-follower-appends.jsonl:9 figure-2: server 1 appends a client command as entry 1, although it is not the leader [Test (3B): agreement]
        39-vote-not-recorded.jsonl:7 option-is-on: server 1 leaves votedFor empty after a RequestVote, although the candidate’s log is at least as up-to-date as its own (allowed only with the option check-quorum) [Test (3B): agreement]
        42-two-known-leaders.log:3 election-safety: server a1 names c3 as the leader of term 7, but b2 already leads that term
        44-seven-servers.jsonl:11 candidate-steps-down: server 0 stays a candidate after an AppendEntries from 1, the leader of term 2
    "#]].assert_eq(&findings(&[
        "31-interrupted.jsonl",
        "32-truncate-on-mismatch.jsonl",
        "33-truncate-too-far.jsonl",
        "34-snapshot-grows-log.jsonl",
        "35-rejects-after-snapshot.jsonl",
        "36-sends-beyond-log.jsonl",
        "37-reply-without-term.jsonl",
        "38-follower-appends.jsonl",
        "39-vote-not-recorded.jsonl",
        "42-two-known-leaders.log",
        "44-seven-servers.jsonl",
    ]));
}

#[test]
fn a_test_that_fails_without_a_violation_shows_the_final_states() {
    let states = |trace: Vec<u8>| {
        let (outcome, _) = check(TraceReader::default(), &[("f", &trace)]);
        outcome.report.runs[0].describe_final_states(&Texts::english()).join("\n")
    };
    expect![[r#"
        Server 0 ends with role leader, term 1, last index 1, commitIndex 0, lastApplied not logged
        Server 1 ends with role follower, term 1, last index 1, commitIndex 0, lastApplied not logged
        Server 2 ends with role follower, term 0, last index 0, commitIndex 0, lastApplied not logged"#]].assert_eq(&states(case("40-never-committed.jsonl")));
    expect![[r#"
        Server 0 ends with role leader, term 1, last index 1, commitIndex 1, lastApplied 1
        Server 1 ends with role follower, term 1, last index 1, commitIndex 1, lastApplied not logged
        Server 2 ends with role follower, term 0, last index 0, commitIndex 0, lastApplied not logged"#]].assert_eq(&states(case("41-never-applied.jsonl")));
    assert_eq!(states(case("12-two-tests.jsonl")), "");
    assert_eq!(states([case("38-follower-appends.jsonl"), b"--- FAIL: Test".into()].concat()), "");
}

#[test]
fn an_outcome_can_be_returned_from_another_thread() {
    let worker = std::thread::spawn(|| {
        check(TraceReader::default(), &[("f", &case("12-two-tests.jsonl"))]).0
    });
    assert_eq!(worker.join().expect("the check finishes").report.runs.len(), 2);
}

#[test]
fn a_vote_that_may_be_unrecorded_is_not_shown_as_denied() {
    let run = ObservedRun::of(&case_text("39-vote-not-recorded.jsonl"));
    assert_eq!(run.at(run.violations()[0].0).map(|it| it.granted), Some(None));
}

#[test]
fn files_need_no_cleanup_before_checking() {
    expect![[r#"
        03-figure2-names.jsonl:2 election-safety: server 2 becomes leader of term 3, but 1 already leads that term
        05-some-lines-prefixed.jsonl:2 election-safety: server 2 becomes leader of term 3, but 1 already leads that term
        13-debug-print-between.jsonl:4 election-safety: server 2 becomes leader of term 3, but 1 already leads that term
        14-last-line-cut.jsonl:2 cut-off-line: the last line is cut off and was skipped
        15a-log-printf.jsonl:2 election-safety: server 2 becomes leader of term 3, but 1 already leads that term
        15d-docker-json.jsonl:2 election-safety: server 2 becomes leader of term 3, but 1 already leads that term
        16-utf16.jsonl:2 election-safety: server 2 becomes leader of term 3, but 1 already leads that term
        19-array.json:3 election-safety: server 2 becomes leader of term 3, but 1 already leads that term
        22-etcd-lost-term.log:3 restart-loses-vote: server aaaa00000000aaaa restarts without its term 6 or its vote in that term. That is a fault unless it was killed before they were written, and no earlier line shows that they left the server
    "#]].assert_eq(&findings(&[
        "03-figure2-names.jsonl",
        "05-some-lines-prefixed.jsonl",
        "13-debug-print-between.jsonl",
        "14-last-line-cut.jsonl",
        "15a-log-printf.jsonl",
        "15d-docker-json.jsonl",
        "16-utf16.jsonl",
        "17-type-with-capital.jsonl",
        "19-array.json",
        "22-etcd-lost-term.log",
    ]));
}

#[test]
fn a_trace_without_usable_data_is_unchecked() {
    let (outcome, findings) = check_cases(TraceReader::default(), &["06-nothing-told.jsonl"]);
    assert!(outcome.report.is_unchecked() && findings.is_empty(), "{findings}");
    assert!(outcome.report.unknown_events.contains("BecameLeader"));
}

#[test]
fn each_server_may_have_its_own_file() {
    let pairs = [
        ["07a-server1.jsonl", "07b-server2.jsonl"],
        ["23a-hashicorp-n1.log", "23b-hashicorp-n2.log"],
    ];
    expect![[r#"
        07b-server2.jsonl:1 election-safety: server 2 becomes leader of term 3, but 1 already leads that term
        07a-server1.jsonl:1 file: this file has no timestamps, so its events are checked before those of the later files
        07b-server2.jsonl:1 file: this file has no timestamps, so its events are checked before those of the later files
        23b-hashicorp-n2.log:4 election-safety: server 192.0.2.2:8201 becomes leader of term 8, but 192.0.2.1:8201 already leads that term
    "#]].assert_eq(&pairs.map(|names| check_cases(TraceReader::default(), &names).1).concat());
    let joined = pairs[1].map(case).concat();
    expect![[r#"
        joined:11 election-safety: server 192.0.2.2:8201 becomes leader of term 8, but 192.0.2.1:8201 already leads that term
    "#]].assert_eq(&check(TraceReader::default(), &[("joined", &joined)]).1);
}

#[test]
fn the_logs_of_a_healthy_etcd_cluster_pass_alone_merged_and_concatenated() {
    let names = ["20-etcd-console-n1.log", "20-etcd-console-n2.log", "20-etcd-console-n3.log"];
    assert_eq!(findings(&names), "");
    assert_eq!(check(TraceReader::default(), &[("joined", &names.map(case).concat())]).1, "");
    let (outcome, findings) = check_cases(TraceReader::default(), &names);
    assert_eq!(findings, "");
    for rule in ["election-safety", "majority-elects", "vote-once", "up-to-date-vote"] {
        assert!(outcome.report.has_checked(rule), "{rule}");
    }
    assert!(!outcome.report.has_checked("majority-commits"));
}

#[test]
fn each_test_in_a_file_is_a_run() {
    let (outcome, findings) = check_cases(TraceReader::default(), &["12-two-tests.jsonl"]);
    let tests: Vec<_> = outcome.report.runs.iter().map(|run| run.test.as_deref()).collect();
    assert_eq!((tests, findings.as_str()), (vec![Some("TestOne"), Some("TestTwo")], ""));
}

#[test]
fn a_pattern_next_to_a_shiviz_expression_is_reported_as_unused() {
    let patterns = "leader S{server} leads\n(?<host>\\S*) (?<clock>{.*}) (?<event>.*)";
    let reader =
        TraceReader::with_patterns(PatternSet::of(patterns).expect("the patterns are valid"));
    expect![[r#"
        unused-pattern: the pattern on line 1 of the pattern file matches nothing
    "#]]
    .assert_eq(&check(reader, &[("run.log", b"a {\"a\":1} S1 leads\n")]).1);
}

#[test]
fn a_pattern_that_matches_nothing_is_reported() {
    let patterns = PatternSet::of(&case_text("24.words"));
    let reader = TraceReader::with_patterns(patterns.expect("the patterns are valid"));
    expect![[r#"
        unused-pattern: the pattern on line 2 of the pattern file matches nothing
    "#]]
    .assert_eq(&check_cases(reader, &["24-pattern-never-fits.log"]).1);
}
