//! Tests how the checker infers state that a trace does not report, and its limit on the number of
//! possible states per server.

use expect_test::expect;
use text::Texts;
use trace_check::{MAX_STATES, ObservedRun};

const FOLLOWER: &str = r#""event":"follower","term":1,"votedFor":null,"log":[],"commit":0"#;

/// Reads these lines as events of server 1.
fn run(is_complete: bool, lines: &[&str]) -> ObservedRun {
    let line = |line| format!("{{\"server\":1,\"complete\":{is_complete},{line}}}\n");
    let run = ObservedRun::of(&lines.iter().map(line).collect::<String>());
    assert_eq!(run.progress().error, None);
    run
}

fn violation_messages(is_complete: bool, lines: &[&str]) -> Vec<String> {
    let (run, texts) = (run(is_complete, lines), Texts::english());
    run.violations().iter().map(|(_, it)| format!("{}: {}", it.line, it.sentence(&texts))).collect()
}

/// Returns a line that receives the entry after `prev` and reports no state.
fn receives_entry(prev: usize) -> String {
    format!(
        r#""event":"receive","from":2,"message":{{"type":"AppendEntries","term":1,"prevLogIndex":{prev},"prevLogTerm":1,"entries":[1],"leaderCommit":0}}"#
    )
}

#[test]
fn a_log_is_tracked_through_lines_that_omit_it() {
    let first = receives_entry(0) + r#","term":1,"role":"follower","log":[1]"#;
    let ends = |end: u8| {
        let last = format!(r#"{},"term":1,"lastIndex":{end}"#, receives_entry(7));
        violation_messages(false, &[&first, &receives_entry(1), &last])
    };
    assert!(ends(1).is_empty() && ends(2).is_empty());
    expect!["3: server 1 reports log = 8 + [], but Figure 2 requires [1, 1] | [1]"]
        .assert_eq(&ends(8).join("\n"));
}

#[test]
fn a_reply_narrows_the_possible_states() {
    let accepts = r#""event":"send","to":2,"message":{"type":"AppendEntriesReply","term":1,"success":true,"matchIndex":1}"#;
    let restarts = r#""event":"restart","log":[]"#;
    assert!(violation_messages(true, &[FOLLOWER, &receives_entry(0), restarts]).is_empty());
    let lost = violation_messages(true, &[FOLLOWER, &receives_entry(0), accepts, restarts]);
    expect![
        "4: server 1 loses entry 1, and possibly others, in a restart; the log must be persisted"
    ]
    .assert_eq(&lost.join("\n"));
    let lies = violation_messages(true, &[FOLLOWER, &receives_entry(3), accepts]);
    expect!["3: server 1 sends 2 a message that contradicts its own state"]
        .assert_eq(&lies.join("\n"));
}

#[test]
fn only_a_complete_trace_needs_a_cause_for_every_change() {
    let changes = [
        r#""event":"candidate","term":3"#,
        r#""event":"vote","votedFor":2"#,
        r#""event":"append","log":[1]"#,
        r#""event":"commit","commit":1"#,
    ];
    let violations = changes.map(|line| {
        let lines = [FOLLOWER, line, r#""event":"timer""#];
        assert!(violation_messages(false, &lines).is_empty(), "{line}");
        violation_messages(true, &lines)
    });
    expect![[r#"
        2: server 1 reports term = 3, but Figure 2 requires 2
        2: server 1 reports votedFor = 2, but Figure 2 requires null
        2: server 1 reports log = [1], but Figure 2 requires []
        2: server 1 reports commit = 1, but Figure 2 requires 0"#]]
    .assert_eq(&violations.concat().join("\n"));
}

#[test]
fn raft_extensions_are_allowed_in_a_complete_trace() {
    let lines = [
        FOLLOWER,
        r#""event":"receive","from":2,"message":{"type":"InstallSnapshot"},"logFrom":5,"log":[],"commit":4"#,
        r#""event":"timer","role":"pre-candidate","term":1"#,
        r#""event":"send","to":2,"message":{"type":"PreVote","term":2}"#,
        r#""event":"receive","from":2,"message":{"type":"PreVoteReply","term":2}"#,
        r#""event":"candidate","term":2,"members":[1]"#,
        // A no-op, a batch with a new member, a snapshot, CheckQuorum and a persisted commit index.
        r#""event":"leader","term":2,"logFrom":5,"log":[2],"commit":5"#,
        r#""event":"append","logFrom":5,"log":[2,2,2],"members":[1,2]"#,
        r#""event":"state","logFrom":6,"log":[2,2]"#,
        r#""event":"follower","term":2"#,
        r#""event":"restart","commit":5"#,
    ];
    assert_eq!(violation_messages(true, &lines), [""; 0]);
}

#[test]
fn exceeding_the_state_limit_is_a_caveat_and_not_a_violation() {
    let entries: Vec<String> = (0..2 * MAX_STATES).map(receives_entry).collect();
    let lines: Vec<&str> =
        [FOLLOWER].into_iter().chain(entries.iter().map(String::as_str)).collect();
    let within = run(true, &lines[..MAX_STATES]).progress().summary;
    assert_eq!((within.max_states, within.caveat(&Texts::english())), (MAX_STATES, None));
    let beyond = run(true, &lines).progress().summary;
    let caveat = beyond.caveat(&Texts::english()).expect("there is a caveat");
    assert_eq!((beyond.violations, beyond.out_of_bound), (0, Some(65)));
    expect!["More than 64 states of one server match the trace, first at line 65. The check continued from that line alone and may have missed a violation. Log the state more often."].assert_eq(&caveat);
}
