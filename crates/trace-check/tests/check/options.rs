//! Tests the checker's options. Each option allows one extension of basic Raft and no other.

use expect_test::expect;
use text::Texts;
use trace_check::{ObservedRun, TraceOption, TraceOptions, TraceReader};

const FOLLOWER: &str = r#""event":"follower","term":1,"votedFor":null,"log":[],"commit":0"#;
const CANDIDATE: &str = r#""event":"candidate","term":1,"log":[]"#;
const LEADER: &str = r#""event":"leader","term":1,"members":[1,2]"#;

/// Each case is an option and two trace lines from server 1. The second line is valid only if the
/// option is on.
const USES: [(&str, &str, &str); 17] = [
    ("pre-vote", FOLLOWER, r#""event":"send","to":2,"message":{"type":"PreVote","term":2}"#),
    ("pre-vote", FOLLOWER, CANDIDATE),
    ("no-op", CANDIDATE, r#""event":"leader","term":1,"log":[1]"#),
    (
        "batches",
        LEADER,
        r#""event":"send","to":2,"message":{"type":"AppendEntries","entries":[1,1]}"#,
    ),
    ("snapshots", FOLLOWER, r#""event":"restart","logFrom":3,"log":[],"commit":2"#),
    ("snapshots", LEADER, r#""event":"send","to":2,"message":{"type":"InstallSnapshot"}"#),
    ("single-server", LEADER, r#""event":"append","term":1,"members":[1,2,3]"#),
    ("joint-consensus", LEADER, r#""event":"append","term":1,"members":[1,2],"newMembers":[3]"#),
    ("check-quorum", LEADER, r#""event":"follower","term":1"#),
    (
        "check-quorum",
        FOLLOWER,
        r#""event":"receive","from":2,"term":1,"message":{"type":"RequestVote","term":2}"#,
    ),
    (
        "check-quorum",
        FOLLOWER,
        r#""event":"receive","from":2,"term":1,"votedFor":null,"log":[],"message":{"type":"RequestVote","term":1,"lastLogIndex":0,"lastLogTerm":0}"#,
    ),
    ("etcd", LEADER, r#""event":"send","to":2,"message":{"type":"MsgHeartbeat"}"#),
    ("etcd", LEADER, r#""event":"send","to":1,"message":{"type":"AppendEntriesReply"}"#),
    ("etcd", LEADER, r#""event":"restart","log":[1,1],"commit":1"#),
    (
        "etcd",
        CANDIDATE,
        r#""event":"receive","from":2,"term":1,"role":"candidate","message":{"type":"AppendEntries","term":1}"#,
    ),
    (
        "etcd",
        FOLLOWER,
        r#""event":"receive","from":2,"term":1,"log":[],"message":{"type":"AppendEntries","term":1,"prevLogIndex":0,"prevLogTerm":0,"entries":[1]}"#,
    ),
    (
        "etcd",
        FOLLOWER,
        r#""event":"receive","from":2,"term":2,"role":"follower","newTimeout":9,"message":{"type":"RequestVoteReply","term":2,"voteGranted":false}"#,
    ),
];

fn violation_messages(trace: &str, options: Option<TraceOptions>) -> Vec<String> {
    let run =
        ObservedRun::read_with(TraceReader::default().with_options(options), trace.as_bytes());
    assert_eq!(run.progress().error, None);
    assert!(options.is_none_or(|options| options == run.progress().summary.options));
    let texts = Texts::english();
    run.violations().iter().map(|(_, it)| format!("{}: {}", it.line, it.sentence(&texts))).collect()
}

#[test]
fn an_extension_needs_its_option_and_the_reader_overrides_the_header() {
    for option in TraceOption::ALL {
        let name = option.name();
        assert!(
            include_str!("../../../../docs/trace-reference.md").contains(&format!("| `{name}` |"))
        );
        let others = TraceOptions::default().with(option, false).with(TraceOption::Etcd, false);
        assert_eq!(TraceOptions::of(&others.to_string()), Ok(others));
        for (_, first, second) in USES.iter().filter(|(needed, ..)| *needed == name) {
            let trace = format!(
                "{{\"server\":1,\"options\":[{name:?}],{first}}}\n{{\"server\":1,{second}}}"
            );
            assert_eq!(violation_messages(&trace, None), [""; 0], "{trace}");
            let off = violation_messages(&trace, Some(others));
            // These two steps violate a specific rule, whose text does not name the option.
            let named = match second {
                _ if second.contains("newTimeout") => "timer",
                _ if second.contains(r#""role":"candidate""#) => "candidate",
                _ => name,
            };
            assert!(
                matches!(&off[..], [it] if it.starts_with("2:") && it.contains(named)),
                "{trace}: {off:?}"
            );
        }
    }
}

#[test]
fn an_unknown_option_is_reported_with_the_valid_ones() {
    let message =
        super::formats::error_message(r#"{"server":1,"event":"state","options":["noop"]}"#);
    expect!["1: unknown option `noop`; the options are pre-vote, no-op, batches, snapshots, single-server, joint-consensus, check-quorum, etcd"].assert_eq(&message);
}

#[test]
fn raft_tla_applies_only_while_all_options_are_off() {
    let trace = r#"{"e":"Restart","i":"s1","st":{"term":1,"role":"follower","voted":"nil","log":[],"commit":0}}
{"e":"Restart","i":"s2","st":{"term":3,"role":"follower","voted":"nil","log":[],"commit":0}}"#;
    expect!["2: server s2 reports term = 3, but raft.tla requires 1"]
        .assert_eq(&violation_messages(trace, None).join("\n"));
    assert_eq!(violation_messages(trace, TraceOptions::of("all").ok()), [""; 0]);
}

#[test]
fn a_log_known_only_by_its_last_index_may_be_entirely_in_a_snapshot() {
    let trace = r#"{"server":1,"event":"restart","lastIndex":10,"lastTerm":3,"commit":10}"#;
    assert_eq!(violation_messages(trace, TraceOptions::of("batches,snapshots").ok()), [""; 0]);
    assert_eq!(violation_messages(trace, TraceOptions::of("batches").ok()).len(), 1);
}

#[test]
fn unrelated_lines_and_lines_after_the_first_step_are_not_headers() {
    let first = r#"{"server":1,"event":"restart","term":4}"#;
    for field in [r#""options":"fast""#, r#""version":3"#, r#""complete":true"#] {
        let trace = format!(
            r#"{{"level":"info",{field}}}
            {first}
            {{{field}}}
            {{"server":1,"event":"candidate","term":6,{field}}}"#
        );
        assert_eq!(violation_messages(&trace, None), [""; 0], "{trace}");
    }
}
