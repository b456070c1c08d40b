//! Tests the sentences with which the trace viewer describes a line.

use expect_test::expect;
use text::Texts;
use trace_check::ObservedRun;

/// S2 votes in a new term, loses an entry to the new leader, commits and restarts.
const TRACE: &str = r#"{"server":"S2","event":"state","term":3,"votedFor":"S3","log":[1,3,3],"commit":1,"role":"follower"}
{"server":"S2","event":"receive","from":"S1","message":{"type":"RequestVote","term":4,"lastLogIndex":4,"lastLogTerm":3},"term":4,"votedFor":"S1","log":[1,3,3],"commit":1}
{"server":"S2","event":"receive","from":"S1","message":{"type":"AppendEntries","term":4,"prevLogIndex":2,"prevLogTerm":3,"entries":[4,4],"leaderCommit":2},"term":4,"votedFor":"S1","log":[1,3,4,4],"commit":2}
{"server":"S2","event":"receive","from":"S3","message":{"type":"AppendEntries","term":3,"prevLogIndex":3,"prevLogTerm":3,"entries":[],"leaderCommit":1},"term":4,"votedFor":"S1","log":[1,3,4,4],"commit":2}
{"server":"S2","event":"state","commit":4}
{"server":"S2","event":"restart","term":4,"votedFor":"S1","log":[1,3,4,4]}
{"server":"S1","event":"receive","from":"S2","message":{"type":"RequestVoteReply","term":4,"voteGranted":true}}
{"server":"S2","event":"receive","from":"S1","message":{"type":"RequestVote","term":4}}
"#;

/// Returns a line's sentence, whether its request was accepted, and its changes.
fn description_at(position: usize) -> (String, Option<bool>, String) {
    let run = ObservedRun::of(TRACE);
    let texts = Texts::english();
    let step = run.at(position).expect("the line exists");
    (step.sentence(&texts), step.granted, step.changes(&texts).join(", "))
}

#[test]
fn a_line_describes_its_event_outcome_and_changes() {
    let lines: String =
        (0..8).map(|position| format!("{:?}\n", description_at(position))).collect();
    expect![[r#"
        ("Server S2 reports its state", None, "")
        ("Server S2 receives RequestVote (term 4) from S1", Some(true), "term 3 → 4")
        ("Server S2 receives AppendEntries (term 4) from S1", Some(true), "entry 3 truncated, entries 3–4 appended, commit 1 → 2")
        ("Server S2 receives AppendEntries (term 3) from S3", Some(false), "")
        ("Server S2 commits up to entry 4", None, "commit 2 → 4")
        ("Server S2 starts", None, "")
        ("Server S1 receives a vote (term 4) from S2", None, "")
        ("Server S2 receives RequestVote (term 4) from S1", None, "")
    "#]].assert_eq(&lines);
}

#[test]
fn a_line_names_the_rule_that_explains_it() {
    let run = ObservedRun::of(TRACE);
    let reason = |position| Some(run.at(position)?.rule_key()?.name());
    let rules = ["trace-why-votes", "trace-rule-append-entries", "trace-why-old"];
    assert_eq!([1, 2, 3].map(reason), rules.map(Some));
    assert_eq!(reason(7), None);
}
