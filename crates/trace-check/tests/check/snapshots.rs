//! Tests the ways in which real implementations log snapshots. `mutations.rs` covers each step of
//! Figure 13 in its plain form.

use expect_test::expect;
use serde_json::json;
use trace_check::{ObservedRun, TraceReader};

use super::cases::check;

/// Returns a line in which follower 1, in term 3, has these entries after its snapshot.
fn state(event: &str, snapshot: u64, log: &[u64], commit: u64) -> serde_json::Value {
    json!({
        "server": 1, "event": event, "term": 3, "role": "follower",
        "logFrom": snapshot + 1, "log": log, "commit": commit,
    })
}

fn start(log: &[u64]) -> String {
    let mut line = state("receive", 0, log, 0);
    (line["from"], line["message"]) = (0.into(), json!({ "type": "AppendEntries", "term": 3 }));
    format!("{}\n{line}", r#"{"server":1,"event":"restart","applied":0}"#)
}

/// Returns a line that receives a snapshot up to `index`, whose last entry has term 2.
fn receive(index: u64, mut line: serde_json::Value) -> String {
    line["from"] = 0.into();
    line["message"] = json!({
        "type": "InstallSnapshot", "term": 3, "lastIncludedIndex": index, "lastIncludedTerm": 2, "done": false,
    });
    line.to_string()
}

fn machine(event: &str, index: u64) -> String {
    json!({ "server": 1, "event": event, "index": index }).to_string()
}

fn findings(lines: &[String]) -> String {
    check(TraceReader::default(), &[("f", lines.join("\n").as_bytes())]).1
}

#[test]
fn a_snapshot_line_may_come_before_or_after_the_receive_line() {
    let both_orders = |before: &[u64], after: &[u64]| {
        let compact = state("snapshot", 2, after, 2).to_string();
        findings(&[start(before), compact.clone(), receive(2, state("receive", 2, after, 2))])
            + &findings(&[start(before), receive(2, state("receive", 0, before, 0)), compact])
    };
    assert_eq!(both_orders(&[1, 2, 2], &[2]) + &both_orders(&[1, 1, 1], &[]), "");
    expect![[r#"
        f:4 append-entries: server 1 discards its log from entry 3 on, although it matches the snapshot that ends at entry 2
        f:4 append-entries: server 1 discards its log from entry 3 on, although it matches the snapshot that ends at entry 2
        f:4 append-entries: server 1 keeps its log from entry 3 on, although it conflicts with the snapshot that ends at entry 2 of term 2
        f:4 append-entries: server 1 keeps its log from entry 3 on, although it conflicts with the snapshot that ends at entry 2 of term 2
    "#]].assert_eq(&(both_orders(&[1, 2, 2], &[]) + &both_orders(&[1, 1, 1], &[1])));
}

#[test]
fn a_state_machine_may_reject_a_snapshot_that_the_log_has_not_installed() {
    let applies_after = |line| {
        findings(&[start(&[2, 2, 2]), receive(2, line), machine("restore", 2), machine("apply", 1)])
    };
    assert_eq!(applies_after(state("receive", 0, &[2, 2, 2], 0)), "");
    expect![[r#"
        f:5 apply-in-order: server 1 applies entry 1 after it has already applied entry 2
    "#]]
    .assert_eq(&applies_after(state("receive", 2, &[2], 2)));
}

#[test]
fn a_restore_that_moves_back_is_reported_once() {
    let applies = [1, 2, 3].map(|index| machine("apply", index)).join("\n");
    let then = |next| findings(&[applies.clone(), machine("restore", 1), machine("apply", next)]);
    assert_eq!(then(2), then(4));
    expect![[r#"
        f:4 apply-in-order: server 1 restores a snapshot that ends at entry 1, but its state machine has already reached entry 3
    "#]].assert_eq(&then(2));
}

#[test]
fn a_state_machine_may_load_its_snapshot_when_it_starts() {
    let mut restart = state("restart", 9, &[2], 0);
    restart["applied"] = 0.into();
    assert_eq!(findings(&[restart.to_string(), machine("apply", 10)]), "");
}

#[test]
fn a_rule_that_some_steps_escape_is_checked_only_in_part() {
    let missing =
        |lines: &[String], rule| ObservedRun::of(&lines.join("\n")).report().missing_for(rule);
    let [one, two, five] = [1, 2, 5].map(|index| machine("apply", index));
    let restart = r#"{"server":1,"event":"restart","applied":0}"#.to_owned();
    assert_eq!(missing(&[restart.clone(), one.clone(), two], "apply-in-order"), None);
    assert_eq!(missing(&[restart, one, five], "apply-in-order"), Some("apply, index"));
}

#[test]
fn the_viewer_keeps_the_section_of_a_snapshot_violation() {
    let trace = [start(&[1, 2, 2]), receive(2, state("receive", 2, &[], 2))].join("\n");
    let files = vec![trace_check::TraceFile::new("", trace.as_bytes())];
    let chunk = trace_check::TraceReading::new(TraceReader::default(), files).next_chunk(&|| false);
    let mut run = ObservedRun::default();
    run.add(
        chunk.and_then(|it| trace_check::TraceChunk::unpack(&it.pack())).expect("there is a chunk"),
    );
    let rule = run.violations()[0].1.rule;
    assert_eq!((rule.name, rule.section, rule.lesson), ("append-entries", "§7", "snapshots"));
}
