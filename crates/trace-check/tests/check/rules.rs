//! Tests each rule with a minimal trace that violates it, and with valid traces that come close to
//! a violation.

use std::path::Path;

use trace_check::{RULES, check, listed_rules};

/// Returns the line and rule of each violation in a trace.
pub fn violations(trace: &str) -> Vec<(usize, &'static str)> {
    let mut found = Vec::new();
    let read =
        check(&mut trace.as_bytes(), |line, violation| found.push((line, violation.rule.name)));
    read.unwrap_or_else(|error| panic!("{error:?}\n{trace}"));
    found
}

const CASES: [(&str, &str); 32] = [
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
        "only-leader-sends",
        r#"{"server":1,"event":"leader","term":1}
           {"server":2,"event":"receive","from":3,"message":{"type":"AppendEntries","term":1}}"#,
    ),
    (
        "candidate-steps-down",
        r#"{"server":1,"event":"candidate","term":1,"log":[]}
           {"server":1,"event":"receive","from":2,"term":1,"role":"candidate","log":[1],"message":{"type":"AppendEntries","term":1}}"#,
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
           {"server":1,"event":"state","time":0.65}
           {"server":1,"event":"state","time":0.8}
           {"server":1,"event":"candidate","term":3,"time":0.95}"#,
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
        "apply-in-order",
        r#"{"server":1,"event":"restart","log":[1,1,1],"applied":0}
           {"server":1,"event":"apply","index":1}
           {"server":1,"event":"apply","index":3}"#,
    ),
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
        "log-persisted",
        r#"{"server":1,"event":"receive","from":2,"term":1,"log":[1],"message":{"type":"AppendEntries","term":1,"prevLogIndex":0,"prevLogTerm":0,"entries":[1]}}
           {"server":1,"event":"send","to":2,"message":{"type":"AppendEntriesReply","term":1,"success":true}}
           {"server":1,"event":"restart","term":1,"log":[]}"#,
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
fn each_minimal_trace_violates_only_its_rule_at_its_last_line() {
    let names: Vec<_> = listed_rules().map(|rule| rule.name).collect();
    assert_eq!(names, CASES.map(|(rule, _)| rule));
    for (rule, trace) in CASES {
        assert_eq!(violations(trace), [(trace.lines().count(), rule)], "{trace}");
    }
}

#[test]
fn each_rule_has_its_own_description_and_a_listed_name() {
    for (index, rule) in RULES.iter().enumerate() {
        assert!(RULES[..index].iter().all(|other| other.description_key != rule.description_key));
        assert!(listed_rules().any(|listed| listed.name == rule.name), "{}", rule.name);
    }
}

#[test]
fn there_is_a_lesson_about_each_rule() {
    for rule in RULES {
        let lesson = format!("../../static/lessons/en/{}.md", rule.lesson);
        assert!(Path::new(&lesson).is_file(), "{lesson}");
    }
}

/// Each of these traces is valid, although a naive version of some rule would reject it.
#[test]
fn valid_edge_cases_are_not_violations() {
    for trace in [
        // A crash resets the commit index.
        r#"{"server":1,"event":"state","commit":2}
           {"server":1,"event":"restart","commit":0}"#,
        // A reply without `voteGranted` does not enable vote counting.
        r#"{"server":1,"event":"candidate","term":1,"members":[1,2,3]}
           {"server":1,"event":"receive","from":2,"term":1,"message":{"type":"RequestVoteReply","term":1}}
           {"server":1,"event":"leader","term":1}"#,
        // The start of the election is not logged, but the server's vote for itself is.
        r#"{"server":1,"event":"receive","from":3,"term":1,"role":"follower","message":{"type":"RequestVote","term":1}}
           {"server":1,"event":"receive","from":2,"term":2,"role":"candidate","votedFor":1,"message":{"type":"RequestVoteReply","Term":2,"VoteGranted":true}}
           {"server":1,"event":"leader","term":2}"#,
        // The term of a message outside Figure 2 need not be adopted, and a send may be logged
        // late.
        r#"{"server":1,"event":"receive","from":2,"term":4,"message":{"type":"PreVote","term":5}}
           {"server":1,"event":"send","to":2,"message":{"type":"RequestVote","term":3}}"#,
        // Without a term, the second vote may belong to a new term.
        r#"{"server":1,"event":"state","term":1,"votedFor":2}
           {"server":1,"event":"receive","from":3,"votedFor":3,"message":{"type":"RequestVote","term":2}}"#,
        // A follower may ignore a message about entries that it has already committed.
        r#"{"server":1,"event":"state","term":1,"log":[1],"commit":1}
           {"server":1,"event":"receive","from":2,"term":1,"log":[1],"message":{"type":"AppendEntries","term":1,"prevLogIndex":0,"prevLogTerm":0,"entries":[1,1]}}"#,
        // The trace omits the commits that the leader made while it was still a follower.
        r#"{"server":1,"event":"state","term":1,"log":[1,1,1],"commit":1}
           {"server":1,"event":"leader","term":2}
           {"server":1,"event":"append","role":"leader","term":2,"log":[1,1,1,2],"commit":3}"#,
        // The trace begins in the middle of an election.
        r#"{"server":1,"event":"receive","from":3,"term":5,"role":"candidate","members":[1,2,3,4,5],"message":{"type":"RequestVoteReply","term":5,"voteGranted":true}}
           {"server":1,"event":"leader","term":5}"#,
        // The entry was replaced before its index was committed, and the log is reported late.
        r#"{"server":1,"event":"state","log":[1]}
           {"server":1,"event":"commit","commit":1}
           {"server":1,"event":"state","log":[2]}"#,
        // Clients are not voters.
        r#"{"server":1,"event":"candidate","term":1}
           {"server":1,"event":"receive","from":"a","message":{"type":"Put"}}
           {"server":1,"event":"receive","from":"b","message":{"type":"Put"}}
           {"server":1,"event":"receive","from":2,"term":1,"message":{"type":"RequestVoteReply","term":1,"voteGranted":true}}
           {"server":1,"event":"leader","term":1}"#,
        // A no-op and a snapshot leave gaps between the applied indexes.
        r#"{"server":1,"event":"restart","log":[1,1,1,1,1],"applied":0}
           {"server":1,"event":"apply","index":2}
           {"server":1,"event":"restore","index":4}
           {"server":1,"event":"apply","index":5}"#,
        // The follower's lines lag behind its acknowledgment, so its log proves nothing.
        r#"{"server":2,"event":"state","term":1,"log":[]}
           {"server":3,"event":"receive","from":1,"term":1,"log":[],"message":{"type":"AppendEntries","term":1}}
           {"server":1,"event":"candidate","term":1}
           {"server":1,"event":"leader","term":1,"log":[1],"commit":0}
           {"server":1,"event":"receive","from":2,"term":1,"log":[1],"commit":1,"message":{"type":"AppendEntriesReply","term":1,"success":true}}"#,
        // A new term allows a new vote.
        r#"{"server":1,"event":"state","term":1,"votedFor":2}
           {"server":1,"event":"state","term":2,"votedFor":3}"#,
        // A server with a live leader ignores RequestVote (§6).
        r#"{"server":1,"event":"state","term":1}
           {"server":1,"event":"receive","from":2,"term":1,"message":{"type":"RequestVote","term":2}}"#,
        // A delayed message leaves later entries in place.
        r#"{"server":1,"event":"state","term":1,"log":[1,1]}
           {"server":1,"event":"receive","from":2,"term":1,"log":[1,1],"message":{"type":"AppendEntries","term":1,"prevLogIndex":0,"prevLogTerm":0,"entries":[1]}}"#,
        // The replies were true when sent. Since then, a newer leader or a snapshot has removed the
        // entry.
        r#"{"server":1,"event":"leader","term":2,"log":[1,1]}
           {"server":2,"event":"state","term":3,"log":[1]}
           {"server":3,"event":"state","term":2,"logFrom":3,"log":[]}
           {"server":1,"event":"receive","from":2,"role":"leader","term":2,"log":[1,1],"message":{"type":"AppendEntriesReply","term":2,"success":true,"matchIndex":2}}
           {"server":1,"event":"receive","from":3,"role":"leader","term":2,"log":[1,1],"message":{"type":"AppendEntriesReply","term":2,"success":true,"matchIndex":2}}"#,
        // A snapshot replaces the first entries.
        r#"{"server":1,"event":"state","term":1,"log":[1,1],"commit":2}
           {"server":1,"event":"state","term":1,"logFrom":3,"log":[],"commit":2}"#,
        // One vote from a peer is a majority of three.
        r#"{"server":1,"event":"candidate","term":1,"members":[1,2,3]}
           {"server":1,"event":"receive","from":2,"term":1,"message":{"type":"RequestVoteReply","term":1,"voteGranted":true}}
           {"server":1,"event":"leader","term":1}"#,
    ] {
        assert_eq!(violations(trace), [], "{trace}");
    }
}

/// A classic lab bug: committed entries are missing from the log after a restart.
#[test]
fn a_log_lost_in_a_crash_is_found() {
    let trace = r#"{"server":1,"event":"state","term":1,"log":[1,1],"commit":2}
        {"server":1,"event":"restart","term":1,"log":[],"commit":0}"#;
    assert_eq!(violations(&without_etcd(trace)), [(2, "state-machine-safety")]);
    assert_eq!(violations(trace), []);
    assert_eq!(violations(&trace.replacen('{', r#"{"version":1,"complete":true,"#, 1)), []);
}

fn without_etcd(trace: &str) -> String {
    trace.replacen('{', r#"{"options":["snapshots"],"#, 1)
}

/// Returns a restart in term 5 in each form in which a trace can show the end of a log, whose
/// entries are all of `term`.
fn restarts(commit: u64, last: u64, term: u64) -> [String; 4] {
    let json = |log: String| {
        format!(r#"{{"server":1,"event":"restart","term":5,"commit":{commit},{log}}}"#)
    };
    [
        format!(
            "newRaft a1 [peers: [], term: 5, commit: {commit}, applied: 0, lastindex: {last}, lastterm: {term}]"
        ),
        json(format!(r#""lastIndex":{last},"lastTerm":{term}"#)),
        json(format!(r#""lastIndex":{last}"#)),
        json(format!(r#""log":{:?}"#, vec![term; last as usize])),
    ]
}

#[test]
fn a_restart_may_lose_only_uncommitted_entries_of_an_earlier_term() {
    let sizes = || 0..=5;
    let cases = sizes().flat_map(|commit| {
        sizes().flat_map(move |tail| sizes().map(move |kept| (commit, tail, kept)))
    });
    let cases = cases.filter(|(commit, tail, kept)| *kept <= commit + tail);
    for ((commit, tail, kept), term) in cases.flat_map(|case| [(case, 4), (case, 5)]) {
        let [before, after] =
            [restarts(commit, commit + tail, term), restarts(kept.min(commit) / 2, kept, term)];
        for (before, after) in before.iter().zip(&after) {
            let without_log = match before.starts_with("newRaft") {
                true => "a1 became follower at term 5",
                false => r#"{"server":1,"event":"state","term":5}"#,
            };
            let shows_term = before.contains("Term") || !before.contains("lastIndex");
            let must_keep = if term == 5 && shows_term { commit + tail } else { commit };
            for between in ["", without_log, "[...]"] {
                // The second restart loses nothing more.
                let trace = [before, between, after, after].join("\n");
                let lines: Vec<usize> = violations(&trace).iter().map(|(line, _)| *line).collect();
                // In etcd's log, a gap may hide a recovery.
                let is_proven = kept < must_keep && (between != "[...]" || before.starts_with('{'));
                assert_eq!(lines, Vec::from_iter(is_proven.then_some(3)), "{trace}");
            }
        }
    }
}

#[test]
fn under_etcd_only_what_the_disk_had_must_survive() {
    let sizes = || 0..=4;
    let cases = sizes().flat_map(|written| {
        sizes().flat_map(move |commit| sizes().map(move |kept| (written, commit, kept)))
    });
    for (written, commit, kept) in cases {
        let restart =
            |last| format!(r#"{{"server":1,"event":"restart","term":1,"lastIndex":{last}}}"#);
        let acknowledgment = format!(
            r#"{{"server":2,"event":"receive","from":1,"message":{{"type":"AppendEntriesReply","term":1,"success":true,"matchIndex":{written}}}}}"#
        );
        let commit_line = format!(r#"{{"server":1,"event":"commit","term":1,"commit":{commit}}}"#);
        let lost_below = |index| Vec::from_iter((kept < index).then_some((3, "log-persisted")));
        for start in [[&restart(written), &commit_line], [&commit_line, &acknowledgment]] {
            let trace = format!("{}\n{}\n{}", start[0], start[1], restart(kept));
            assert_eq!(violations(&trace), lost_below(written), "{trace}");
            assert_eq!(
                violations(&without_etcd(&trace)),
                lost_below(commit.max(written)),
                "{trace}"
            );
        }
    }
}

#[test]
fn a_commit_may_be_that_of_an_entry_that_replaced_the_one_on_disk() {
    let trace = r#"{"server":1,"event":"restart","term":2,"log":[1,1,1]}
        {"server":1,"event":"commit","term":2,"log":[1,2,2],"commit":3}
        {"server":1,"event":"restart","term":2,"log":LOG}"#;
    for log in ["[1,1,1]", "[1]", "[1,2]", "[1,2,2]"] {
        assert_eq!(violations(&trace.replace("LOG", log)), [], "{log}");
    }
    assert_eq!(violations(&trace.replace("LOG", "[]")), [(3, "state-machine-safety")]);
}

#[test]
fn a_leaders_log_is_compared_only_within_its_term() {
    let trace = r#"{"server":2,"event":"append","term":1,"lastIndex":5}
        {"server":2,"event":"leader","term":3}
        {"server":2,"event":"append","term":3,"lastIndex":3}
        {"server":2,"event":"state","term":3}
        {"server":2,"event":"append","term":3,"lastIndex":2}"#;
    assert_eq!(violations(trace), [(5, "leader-append-only")]);
}

#[test]
fn the_last_index_and_term_are_enough_for_some_rules() {
    let trace = r#"{"server":1,"event":"leader","term":2,"lastIndex":7}
        {"server":1,"event":"leader","term":2,"lastIndex":6,"lastTerm":2}
        {"server":1,"event":"receive","from":2,"term":3,"votedFor":2,"message":{"type":"RequestVote","term":3,"lastLogIndex":9,"lastLogTerm":1}}"#;
    assert_eq!(violations(trace), [(2, "leader-append-only"), (3, "up-to-date-vote")]);
}

#[test]
fn two_commands_at_one_index_are_found() {
    let trace = r#"{"server":1,"event":"apply","request":"a","index":1}
        {"server":2,"event":"apply","request":"b","index":1}"#;
    assert_eq!(violations(trace), [(2, "state-machine-safety")]);
}

#[test]
fn event_aliases_and_correct_timers_are_not_violations() {
    for trace in [
        // An alternative event name, with an unrelated line in between.
        r#"{"server":1,"event":"committed","commit":2}
           {"level":"info","message":"listening"}
           {"server":1,"event":"restarted","commit":0}"#,
        // nextIndex is set before the no-op is appended, and the leader's nextIndex for itself is
        // ignored. Leaders and crashed servers have no timer.
        r#"{"server":1,"event":"candidate","term":2,"time":0,"newTimeout":1}
           {"server":1,"event":"leader","term":2,"log":[1,2],"nextIndex":{"1":0,"2":2}}
           {"server":1,"event":"follower","term":3,"time":10,"newTimeout":1}
           {"server":1,"event":"restart","time":20}"#,
    ] {
        assert_eq!(violations(trace), [], "{trace}");
    }
}

#[test]
fn a_vote_in_an_unknown_term_does_not_rule_out_an_earlier_leadership() {
    let violations = |term: &str| {
        let trace = format!(
            r#"{{"server":1,"event":"candidate","term":3}}
            {{"server":1,"event":"follower","votedFor":null{term}}}
            {{"server":2,"event":"receive","from":1,"message":{{"type":"AppendEntries","term":3}}}}"#
        );
        trace_check::ObservedRun::of(&trace)
            .violations()
            .iter()
            .filter(|(_, it)| it.rule.name == "only-leader-sends")
            .count()
    };
    assert_eq!(violations(""), 0);
    assert_eq!(violations(r#","term":3"#), 1);
}
