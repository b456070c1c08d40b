//! Checks that runs saved by earlier releases still play. Each run records the *rules version* of
//! the simulator that produced it, which is what `rules_1` and `rules_2` refer to.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use expect_test::expect;
use script::Sentence;
use serde_json::{Value, json};
use text::key;

fn fixture(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../crates/share/tests/fixtures").join(name)
}

/// Plays a file, which must succeed, and returns its events and the standard error.
fn play(path: &Path) -> (Vec<Value>, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_raft-workshop"));
    let output = command.args(["play", "--format", "json"]).arg(path).output();
    let output = output.expect("the binary starts");
    let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
    assert_eq!(output.status.code(), Some(0), "{}: {stderr}", path.display());
    let stdout = String::from_utf8_lossy(&output.stdout);
    let events = stdout.lines().map(|line| serde_json::from_str(line).expect("an event is JSON"));
    (events.collect(), stderr)
}

fn mentions_earlier_rules(stderr: &str) -> bool {
    stderr.contains(&Sentence::of(key!("replay-earlier-rules")).to_string())
}

/// Returns an election, commit, reply or violation in the notation of the `.story` fixtures.
fn key_event(event: &Value) -> Option<Value> {
    let details: &[&str] = match event["event"].as_str()? {
        "became-leader" => &["term"],
        "commit-advanced" => &["to"],
        "applied" => &["entry", "payload"],
        "answered" => &["value"],
        "read-answered" => &["values"],
        "snapshot-installed" | "truncated" => &[],
        "violated" => return Some(json!([event["at_us"], event["event"]])),
        _ => return None,
    };
    let fields = ["at_us", "event", "server"].iter().chain(details);
    Some(fields.map(|field| event[field].clone()).collect())
}

/// The runs that rules version 4 changes, and when. The first promotes a learner, which now takes a
/// round trip. The second reconnects a leader without a quorum, which now heeds a candidate.
const CHANGED: [(&str, u64); 2] =
    [("1-disks-and-members", 2_125_231), ("3-trouble-and-joint", 2_000_000)];

/// The runs that releases have saved.
const SAVED_RUNS: &[&str] = &[
    "rules-2/1-disks-and-members",
    "rules-2/2-leases-and-splits",
    "rules-2/3-trouble-and-joint",
    "rules-3/1-disks-and-members",
    "rules-3/2-rollback",
    "rules-3/3-split-vote-stepped",
    "rules-4/1-catch-up-and-snapshot",
    "rules-4/2-script",
    "rules-4/3-custom-lesson",
    "rules-5/1-deliver-all",
    "rules-5/2-script",
    "rules-5/3-course-lesson",
    "rules-6/1-clicker",
    "rules-6/2-script",
    "rules-6/3-tour",
    "rules-6-0.1.3/1-clicker",
    "rules-6-0.1.3/2-script",
    "rules-6-0.1.3/3-walkthrough",
    "rules-6-0.1.4/1-sliders",
    "rules-6-0.1.4/2-script",
    "rules-6-0.1.4/3-rule-story",
    "rules-6-0.1.5/1-old-leader",
    "rules-6-0.1.5/2-script",
    "rules-6-0.1.5/3-idle-steps",
    "rules-6-0.1.6/1-staged-lesson",
    "rules-6-0.1.6/2-script",
    "rules-6-0.1.6/3-left-lesson",
    "rules-6-0.1.7/1-typed-values",
    "rules-6-0.1.7/2-script",
    "rules-6-0.1.7/3-figure-8",
    "rules-6-0.1.8/1-values-in-a-row",
    "rules-6-0.1.8/2-script",
    "rules-6-0.1.8/3-request-task",
    "rules-6-0.1.9/1-values-between-steps",
    "rules-6-0.1.9/2-script",
    "rules-6-0.1.9/3-lesson-after-a-crash",
    "rules-6-0.1.10/1-assignments-and-a-copy",
    "rules-6-0.1.10/2-script",
    "rules-6-0.1.10/3-lesson-conclusion",
    "rules-6-0.1.11/1-erased-disk",
    "rules-6-0.1.11/2-script",
    "rules-6-0.1.11/3-lesson-violation",
    "rules-6-0.1.12/1-hold-back-step",
    "rules-6-0.1.12/2-script",
    "rules-6-0.1.12/3-lesson-pre-vote",
    "rules-7/1-remove-then-write",
    "rules-7/2-script",
    "rules-7/3-lesson-members",
    "rules-7-0.1.14/1-retry-after-a-crash",
    "rules-7-0.1.14/2-script",
    "rules-7-0.1.14/3-lesson-exactly-once",
    "rules-7-0.2.0/1-talk",
    "rules-7-0.2.0/2-script",
    "rules-7-0.2.0/3-lesson-terms",
    "rules-7-0.3.0/1-talk",
    "rules-7-0.3.0/2-script",
    "rules-7-0.3.0/3-custom-lesson",
];

#[test]
fn saved_runs_keep_their_elections_commits_and_replies() {
    for name in SAVED_RUNS {
        let (events, stderr) = play(&fixture(&format!("{name}.json")));
        let lines = fs::read_to_string(fixture(&format!("{name}.story")));
        let lines = lines.expect("the fixture exists");
        let parse = |line| serde_json::from_str(line).expect("each fixture line is JSON");
        let expected: Vec<Value> = lines.lines().map(parse).collect();
        let actual: Vec<Value> = events.iter().filter_map(key_event).collect();
        let Some((_, differs_at)) = CHANGED.iter().find(|(run, _)| name.ends_with(run)) else {
            assert_eq!((actual, &*stderr), (expected, ""), "{name}");
            continue;
        };
        let is_earlier = |event: &&Value| event[0].as_u64() < Some(*differs_at);
        assert!(actual.iter().filter(is_earlier).eq(expected.iter().filter(is_earlier)), "{name}");
        assert!(mentions_earlier_rules(&stderr), "{stderr}");
    }
}

#[test]
fn rules_2_runs_affected_by_a_corrected_rule_play_with_a_warning() {
    let dir = fs::read_dir(fixture("rules-2/corrected")).expect("the folder exists");
    let paths: Vec<PathBuf> =
        dir.map(|entry| entry.expect("the folder is readable").path()).collect();
    assert_eq!(paths.len(), 4);
    for path in paths {
        assert!(mentions_earlier_rules(&play(&path).1), "{}", path.display());
    }
}

#[test]
fn rules_1_runs_play_with_a_warning() {
    let (events, stderr) = play(&fixture("rules-1/refused-today.json"));
    let last_election = events.iter().rfind(|event| event["event"] == "became-leader");
    let expected = json!([2_344_108, "became-leader", "S3", 10]);
    assert_eq!(last_election.and_then(key_event), Some(expected));
    assert!(mentions_earlier_rules(&stderr), "{stderr}");

    let (_, stderr) = play(&fixture("rules-1/another-story-today.json"));
    assert!(mentions_earlier_rules(&stderr), "{stderr}");
}

#[test]
fn each_skipped_command_is_reported_with_its_reason() {
    let file = json!({
        "format": "raft-workshop-run",
        "version": 1,
        "settings": {"servers": 3},
        "acts": [{"after": 20, "at_us": 900_000, "do": "timeout S9"}],
        "events": 30,
    });
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("skipped-command.json");
    fs::write(&path, file.to_string()).expect("the temporary folder is writable");
    expect![[r#"
        warning: this run was recorded under earlier rules and cannot be replayed exactly; 1 of its commands had to be skipped: `timeout S9`
        warning: acts[0]: skipped `timeout S9`: server S9 does not exist
    "#]].assert_eq(&play(&path).1);
}
