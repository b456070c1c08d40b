//! The smallest trace that breaks each rule.

use std::path::Path;

use observed::{RULES, check};

/// Which rules a trace breaks, with the numbers of the lines.
pub fn broken(trace: &str) -> Vec<(usize, &'static str)> {
    let mut found = Vec::new();
    let read = check(&mut trace.as_bytes(), |line, breach| found.push((line, breach.rule.name)));
    read.unwrap_or_else(|mistake| panic!("{mistake:?}\n{trace}"));
    found
}

const CASES: [(&str, &str); 28] = [
    (
        "term-never-falls",
        r#"{"server":1,"event":"state","term":3}
           {"server":1,"event":"restart","term":2}"#,
    ),
    (
        "newer-term-is-taken",
        r#"{"server":1,"event":"state","term":1}
           {"server":1,"event":"receive","from":2,"term":1,"message":{"type":"AppendEntriesReply","term":2,"success":false}}"#,
    ),
    (
        "step-down-on-newer-term",
        r#"{"server":1,"event":"leader","term":1}
           {"server":1,"event":"receive","from":2,"term":2,"role":"leader","votedFor":null,"message":{"type":"AppendEntriesReply","term":2,"success":false}}"#,
    ),
    (
        "vote-once",
        r#"{"server":1,"event":"state","term":1,"votedFor":2}
           {"server":1,"event":"restart","term":1,"votedFor":null}"#,
    ),
    (
        "majority-elects",
        r#"{"server":1,"event":"candidate","term":1,"members":[1,2,3]}
           {"server":1,"event":"receive","from":2,"term":1,"message":{"type":"RequestVoteReply","term":1,"voteGranted":false}}
           {"server":1,"event":"leader","term":1}"#,
    ),
    (
        "election-safety",
        r#"{"server":1,"event":"leader","term":1}
           {"server":2,"event":"leader","term":1}"#,
    ),
    (
        "timer-restarts",
        r#"{"server":1,"event":"follower","term":2}
           {"server":1,"event":"receive","from":2,"term":2,"role":"follower","newTimeout":300,"message":{"type":"AppendEntries","term":1}}"#,
    ),
    (
        "timer-runs-out",
        r#"{"server":1,"event":"follower","term":1,"time":0,"newTimeout":0.3}
           {"server":1,"event":"candidate","term":2,"time":0.5,"newTimeout":0.2}
           {"server":1,"event":"candidate","term":3,"time":1}"#,
    ),
    (
        "append-entries",
        r#"{"server":1,"event":"state","term":1,"log":[1,1]}
           {"server":1,"event":"receive","from":2,"term":1,"log":[1],"message":{"type":"AppendEntries","term":1,"prevLogIndex":0,"prevLogTerm":0,"entries":[1]}}"#,
    ),
    (
        "consistency-check",
        r#"{"server":1,"event":"leader","term":2,"log":[1,1]}
           {"server":2,"event":"receive","from":1,"term":2,"log":[1],"message":{"type":"AppendEntries","term":2,"prevLogIndex":2,"prevLogTerm":1,"entries":[]}}
           {"server":1,"event":"receive","from":2,"role":"leader","term":2,"log":[1,1],"message":{"type":"AppendEntriesReply","term":2,"success":true,"matchIndex":2}}"#,
    ),
    (
        "follower-commit",
        r#"{"server":1,"event":"state","term":2,"log":[1,1],"commit":0}
           {"server":1,"event":"receive","from":2,"term":2,"log":[1,1],"commit":2,"message":{"type":"AppendEntries","term":2,"prevLogIndex":0,"prevLogTerm":0,"entries":[1],"leaderCommit":2}}"#,
    ),
    (
        "majority-commits",
        r#"{"server":1,"event":"candidate","term":1,"members":[1,2,3]}
           {"server":1,"event":"leader","term":1,"log":[1],"commit":0}
           {"server":1,"event":"receive","from":2,"term":1,"message":{"type":"AppendEntriesReply","term":1,"success":false}}
           {"server":1,"event":"commit","role":"leader","term":1,"log":[1],"commit":1}"#,
    ),
    (
        "commit-never-falls",
        r#"{"server":1,"event":"state","commit":2}
           {"server":1,"event":"state","commit":1}"#,
    ),
    ("commit-within-log", r#"{"server":1,"event":"state","log":[1],"commit":2}"#),
    ("apply-committed", r#"{"server":1,"event":"apply","commit":1,"applied":2}"#),
    (
        "leader-append-only",
        r#"{"server":1,"event":"leader","term":1,"log":[1,1]}
           {"server":1,"event":"state","role":"leader","term":1,"log":[1]}"#,
    ),
    (
        "log-matching",
        r#"{"server":1,"event":"state","term":2,"log":[1,2]}
           {"server":2,"event":"state","term":2,"log":[2,2]}"#,
    ),
    (
        "next-index",
        r#"{"server":1,"event":"candidate","term":2}
           {"server":1,"event":"leader","term":2,"log":[1,1],"nextIndex":{"2":3,"3":2}}"#,
    ),
    (
        "up-to-date-vote",
        r#"{"server":1,"event":"state","term":1,"votedFor":null,"log":[1]}
           {"server":1,"event":"receive","from":2,"term":2,"votedFor":2,"log":[1],"message":{"type":"RequestVote","term":2,"lastLogIndex":0,"lastLogTerm":0}}"#,
    ),
    (
        "current-term-commit",
        r#"{"server":1,"event":"leader","term":3,"log":[1],"commit":0}
           {"server":1,"event":"commit","role":"leader","term":3,"log":[1],"commit":1}"#,
    ),
    (
        "leader-completeness",
        r#"{"server":1,"event":"state","term":1,"log":[1],"commit":1}
           {"server":2,"event":"leader","term":2,"log":[]}"#,
    ),
    (
        "state-machine-safety",
        r#"{"server":1,"event":"state","term":1,"log":[1],"commit":1}
           {"server":2,"event":"state","term":2,"log":[2],"commit":1}"#,
    ),
    (
        "members-change",
        r#"{"server":1,"event":"leader","complete":true,"term":1,"log":[1],"commit":1,"members":[1,2]}
           {"server":1,"event":"leader","term":1,"log":[1,1],"commit":1,"members":[1,2,3]}
           {"server":1,"event":"leader","term":1,"log":[1,1,1],"commit":1,"members":[1,4,5]}"#,
    ),
    (
        "exactly-once",
        r#"{"server":1,"event":"apply","request":"a","index":1}
           {"server":2,"event":"apply","request":"a","index":1}
           {"server":1,"event":"apply","request":"a","index":2}"#,
    ),
    (
        "linearizability",
        r#"{"server":2,"event":"read","request":"early"}
           {"server":1,"event":"answer","request":"a","index":5}
           {"server":2,"event":"read","request":"late"}
           {"server":2,"event":"answer","request":"early","index":4}
           {"server":2,"event":"answer","request":"late","index":4}"#,
    ),
    (
        "message-was-sent",
        r#"{"server":2,"event":"state","complete":true,"term":1,"votedFor":3}
           {"server":1,"event":"receive","from":2,"message":{"type":"RequestVoteReply","term":1,"voteGranted":true}}"#,
    ),
    (
        "option-is-on",
        r#"{"version":1,"options":["no-op"]}
           {"server":1,"event":"state","logFrom":3,"log":[]}"#,
    ),
    (
        "figure-2",
        r#"{"server":1,"event":"follower","term":1}
           {"server":1,"event":"leader","term":1}"#,
    ),
];

#[test]
fn each_rule_is_broken_by_the_last_line_of_its_trace_and_no_other_one() {
    assert_eq!(RULES.each_ref().map(|rule| rule.name), CASES.map(|(rule, _)| rule));
    for (rule, trace) in CASES {
        assert_eq!(broken(trace), [(trace.lines().count(), rule)], "{trace}");
    }
}

#[test]
fn there_is_a_lesson_about_each_rule() {
    for rule in &RULES {
        let lesson = format!("../../static/lessons/en/{}.md", rule.lesson);
        assert!(Path::new(&lesson).is_file(), "{lesson}");
    }
}

/// Each of these is allowed, though a part of a rule speaks against it.
#[test]
fn what_raft_allows_is_no_breach() {
    for trace in [
        // A crash wipes the commit index.
        r#"{"server":1,"event":"state","commit":2}
           {"server":1,"event":"restart","commit":0}"#,
        // Whoever doesn't say how a vote went tells nothing of votes.
        r#"{"server":1,"event":"candidate","term":1,"members":[1,2,3]}
           {"server":1,"event":"receive","from":2,"term":1,"message":{"type":"RequestVoteReply","term":1}}
           {"server":1,"event":"leader","term":1}"#,
        // Its candidacy is not told, its vote for itself is.
        r#"{"server":1,"event":"receive","from":3,"term":1,"role":"follower","message":{"type":"RequestVote","term":1}}
           {"server":1,"event":"receive","from":2,"term":2,"role":"candidate","votedFor":1,"message":{"type":"RequestVoteReply","Term":2,"VoteGranted":true}}
           {"server":1,"event":"leader","term":2}"#,
        // What is no message of Figure 2 binds nobody, and a message may go out late.
        r#"{"server":1,"event":"receive","from":2,"term":4,"message":{"type":"PreVote","term":5}}
           {"server":1,"event":"send","to":2,"message":{"type":"RequestVote","term":3}}"#,
        // Without a term nobody knows whether it is the same one.
        r#"{"server":1,"event":"state","term":1,"votedFor":2}
           {"server":1,"event":"receive","from":3,"votedFor":3,"message":{"type":"RequestVote","term":2}}"#,
        // A follower may take no notice of what it has long committed.
        r#"{"server":1,"event":"state","term":1,"log":[1],"commit":1}
           {"server":1,"event":"receive","from":2,"term":1,"log":[1],"message":{"type":"AppendEntries","term":1,"prevLogIndex":0,"prevLogTerm":0,"entries":[1,1]}}"#,
        // What it committed as a follower is not told.
        r#"{"server":1,"event":"state","term":1,"log":[1,1,1],"commit":1}
           {"server":1,"event":"leader","term":2}
           {"server":1,"event":"append","role":"leader","term":2,"log":[1,1,1,2],"commit":3}"#,
        // The trace begins in the middle of an election.
        r#"{"server":1,"event":"receive","from":3,"term":5,"role":"candidate","members":[1,2,3,4,5],"message":{"type":"RequestVoteReply","term":5,"voteGranted":true}}
           {"server":1,"event":"leader","term":5}"#,
        // An entry was replaced before its place was committed, and the log is told only later.
        r#"{"server":1,"event":"state","log":[1]}
           {"server":1,"event":"commit","commit":1}
           {"server":1,"event":"state","log":[2]}"#,
        // Clients are no voters.
        r#"{"server":1,"event":"candidate","term":1}
           {"server":1,"event":"receive","from":"a","message":{"type":"Put"}}
           {"server":1,"event":"receive","from":"b","message":{"type":"Put"}}
           {"server":1,"event":"receive","from":2,"term":1,"message":{"type":"RequestVoteReply","term":1,"voteGranted":true}}
           {"server":1,"event":"leader","term":1}"#,
        // In another term there is another vote.
        r#"{"server":1,"event":"state","term":1,"votedFor":2}
           {"server":1,"event":"state","term":2,"votedFor":3}"#,
        // Near a leader a call for votes is ignored (§6).
        r#"{"server":1,"event":"state","term":1}
           {"server":1,"event":"receive","from":2,"term":1,"message":{"type":"RequestVote","term":2}}"#,
        // A late message leaves what came after it.
        r#"{"server":1,"event":"state","term":1,"log":[1,1]}
           {"server":1,"event":"receive","from":2,"term":1,"log":[1,1],"message":{"type":"AppendEntries","term":1,"prevLogIndex":0,"prevLogTerm":0,"entries":[1]}}"#,
        // It was so when the answer was sent: since then a newer leader has removed the entry, or a snapshot taken it in.
        r#"{"server":1,"event":"leader","term":2,"log":[1,1]}
           {"server":2,"event":"state","term":3,"log":[1]}
           {"server":3,"event":"state","term":2,"logFrom":3,"log":[]}
           {"server":1,"event":"receive","from":2,"role":"leader","term":2,"log":[1,1],"message":{"type":"AppendEntriesReply","term":2,"success":true,"matchIndex":2}}
           {"server":1,"event":"receive","from":3,"role":"leader","term":2,"log":[1,1],"message":{"type":"AppendEntriesReply","term":2,"success":true,"matchIndex":2}}"#,
        // A snapshot stands for the first entries.
        r#"{"server":1,"event":"state","term":1,"log":[1,1],"commit":2}
           {"server":1,"event":"state","term":1,"logFrom":3,"log":[],"commit":2}"#,
        // The vote of one of two others is a majority of three.
        r#"{"server":1,"event":"candidate","term":1,"members":[1,2,3]}
           {"server":1,"event":"receive","from":2,"term":1,"message":{"type":"RequestVoteReply","term":1,"voteGranted":true}}
           {"server":1,"event":"leader","term":1}"#,
    ] {
        assert_eq!(broken(trace), [], "{trace}");
    }
}

/// The lab's classic: what had been committed is not in the log that is read back.
#[test]
fn a_log_that_a_crash_has_wiped_is_found() {
    let trace = r#"{"server":1,"event":"state","term":1,"log":[1,1],"commit":2}
        {"server":1,"event":"restart","term":1,"log":[],"commit":0}"#;
    assert_eq!(broken(trace), [(2, "state-machine-safety")]);
}

#[test]
fn the_end_of_a_log_is_enough_for_some_rules() {
    let trace = r#"{"server":1,"event":"leader","term":2,"lastIndex":7}
        {"server":1,"event":"leader","term":2,"lastIndex":6,"lastTerm":2}
        {"server":1,"event":"receive","from":2,"term":3,"votedFor":2,"message":{"type":"RequestVote","term":3,"lastLogIndex":9,"lastLogTerm":1}}"#;
    assert_eq!(broken(trace), [(2, "leader-append-only"), (3, "up-to-date-vote")]);
}

#[test]
fn two_commands_at_one_index_are_found() {
    let trace = r#"{"server":1,"event":"apply","request":"a","index":1}
        {"server":2,"event":"apply","request":"b","index":1}"#;
    assert_eq!(broken(trace), [(2, "state-machine-safety")]);
}

#[test]
fn other_words_and_right_timers_are_no_breach() {
    for trace in [
        // A restart in other words, and with a line of somebody else.
        r#"{"server":1,"event":"committed","commit":2}
           {"level":"info","message":"listening"}
           {"server":1,"event":"restarted","commit":0}"#,
        // nextIndex is set before the no-op, and its own is of no use. A leader has no timer, nor has a server that is down.
        r#"{"server":1,"event":"candidate","term":2,"time":0,"newTimeout":1}
           {"server":1,"event":"leader","term":2,"log":[1,2],"nextIndex":{"1":0,"2":2}}
           {"server":1,"event":"follower","term":3,"time":10,"newTimeout":1}
           {"server":1,"event":"restart","time":20}"#,
    ] {
        assert_eq!(broken(trace), [], "{trace}");
    }
}
