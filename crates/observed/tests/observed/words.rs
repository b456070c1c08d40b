//! Lines of a trace in words.

use observed::ObservedRun;
use text::Texts;

/// S2 votes in a new term, loses an entry to the new leader, commits, and comes back from a crash.
const TRACE: &str = r#"{"server":"S2","event":"state","term":3,"votedFor":"S3","log":[1,3,3],"commit":1,"role":"follower"}
{"server":"S2","event":"receive","from":"S1","message":{"type":"RequestVote","term":4,"lastLogIndex":4,"lastLogTerm":3},"term":4,"votedFor":"S1","log":[1,3,3],"commit":1}
{"server":"S2","event":"receive","from":"S1","message":{"type":"AppendEntries","term":4,"prevLogIndex":2,"prevLogTerm":3,"entries":[4,4],"leaderCommit":2},"term":4,"votedFor":"S1","log":[1,3,4,4],"commit":2}
{"server":"S2","event":"receive","from":"S3","message":{"type":"AppendEntries","term":3,"prevLogIndex":3,"prevLogTerm":3,"entries":[],"leaderCommit":1},"term":4,"votedFor":"S1","log":[1,3,4,4],"commit":2}
{"server":"S2","event":"state","commit":4}
{"server":"S2","event":"restart","term":4,"votedFor":"S1","log":[1,3,4,4]}
{"server":"S1","event":"receive","from":"S2","message":{"type":"RequestVoteReply","term":4,"voteGranted":true}}
{"server":"S2","event":"receive","from":"S1","message":{"type":"RequestVote","term":4}}
"#;

/// A line of the trace: the sentence, whether it is as asked for, and what has changed.
fn description_at(place: usize) -> (String, Option<bool>, String) {
    let run = ObservedRun::of(TRACE);
    let texts = Texts::english();
    let moment = run.at(place).expect("there is such a line");
    (moment.sentence(&texts), moment.consent, moment.changes(&texts).join(", "))
}

#[test]
fn a_line_tells_what_happened_what_came_of_it_and_what_has_changed() {
    for (place, sentence, consent, changes) in [
        (0, "Server S2 tells where it stands", None, ""),
        (1, "Server S2 receives RequestVote (term 4) from S1", Some(true), "term 3 → 4"),
        (
            2,
            "Server S2 receives AppendEntries (term 4) from S1",
            Some(true),
            "entry 3 torn off, entries 3–4 written, commit 1 → 2",
        ),
        (3, "Server S2 receives AppendEntries (term 3) from S3", Some(false), ""),
        (4, "Server S2 commits up to entry 4", None, "commit 2 → 4"),
        (5, "Server S2 starts again after a crash", None, ""),
        (6, "Server S1 receives a vote (term 4) from S2", None, ""),
        (7, "Server S2 receives RequestVote (term 4) from S1", None, ""),
    ] {
        assert_eq!(
            description_at(place),
            (sentence.to_owned(), consent, changes.to_owned()),
            "{place}"
        );
    }
}

#[test]
fn a_line_names_the_rule_behind_it_where_it_shows_one() {
    let run = ObservedRun::of(TRACE);
    let why = |place| Some(run.at(place)?.why()?.name());
    let rules = ["trace-why-votes", "trace-rule-append-entries", "trace-why-old"];
    assert_eq!([1, 2, 3].map(why), rules.map(Some));
    assert_eq!(why(7), None);
}
