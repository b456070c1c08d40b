//! The formats that are read, and the error messages for other input.

use observed::{MAX_LINE_BYTES, TraceDescription, TraceReader, check, check_read_by};
use text::Texts;

/// Why a trace can't be read.
pub fn mistake(trace: &str) -> String {
    let read = check(&mut trace.as_bytes(), |_, _| ());
    read.expect_err("it can't be read").sentence(&Texts::english())
}

#[test]
fn what_is_wrong_with_a_line_is_told_with_its_number() {
    for (trace, expected) in [
        (
            "\n\n{nonsense\n{\"server\":1,\"event\":\"state\"}",
            "3: this is no JSON from column 2 on",
        ),
        ("{\"server\":1,\"event\":\"state\"}\n{\"server\":1}", "2: missing field `event`"),
        (r#"{"server":1,"event":"state","term":1,"term":2}"#, "1: `term` is there twice"),
        (r#"{"server":1,"event":"apply","request":"a"}"#, "1: missing field `index`"),
        (
            "{\"server\":1,\"event\":\"state\"}\n{\"server\":1,\"event\":\"state\",\"term\":-1}",
            "2: `term` can’t have this value",
        ),
        (r#"{"server":1,"event":"state","logFrom":0}"#, "1: `logFrom` can’t have this value"),
        (
            r#"{"server":1,"event":"send","message":{"type":"RequestVote"}}"#,
            "1: missing field `to`",
        ),
    ] {
        assert_eq!(mistake(trace), expected);
    }
}

#[test]
fn a_line_has_its_limit() {
    assert_eq!(mistake(&" ".repeat(MAX_LINE_BYTES + 1)), "1: a line has at most 1048576 bytes");
}

#[test]
fn numbers_without_measure_are_refused_or_end_at_once() {
    let trace = |number: u64| {
        format!(
            r#"{{"server":1,"event":"state","hash":{0},"term":1,"log":[1],"logFrom":{number},"commit":{number}}}
               {{"server":2,"event":"state","term":1,"log":[1],"commit":{0}}}"#,
            u64::MAX
        )
    };
    assert_eq!(mistake(&trace(1 << 60)), "1: `logFrom` can’t have this value");
    assert_eq!(super::by_hand::broken(&trace(1 << 53)), [(2, "commit-within-log")]);
}

#[test]
fn what_a_test_prints_between_the_lines_is_left_alone() {
    let trace = "Test (3B): basic agreement ...\n{\"server\":1,\"event\":\"state\",\"commit\":2}\n  ... Passed\n{3 4}\n{\"server\":1,\"event\":\"state\",\"commit\":1}";
    assert_eq!(super::by_hand::broken(trace), [(5, "commit-never-falls")]);
}

/// An election as etcd logs it: the states before and after, with one message between.
#[test]
fn the_state_trace_of_etcd_is_read() {
    let line = |name: &str, term: u64, role: &str, msg: &str| {
        format!(
            r#"{{"tag":"trace","event":{{"name":"{name}","nid":"1","state":{{"term":{term},"vote":"1","commit":5}},"role":"{role}","log":5,"conf":[["1","2","3"],[]]{msg}}}}}"#
        )
    };
    let vote = |from: u8, reject: bool| {
        format!(
            r#","msg":{{"type":"MsgVoteResp","term":2,"from":"{from}","to":"1","entries":0,"logTerm":0,"index":0,"commit":0,"vote":"0","reject":{reject},"rejectHint":0}}"#
        )
    };
    let election = |reject: bool| {
        let voted =
            |from| line("ReceiveRequestVoteResponse", 2, "StateCandidate", &vote(from, reject));
        [
            line("BecomeCandidate", 2, "StateCandidate", ""),
            voted(2),
            line("BecomeLeader", 2, "StateLeader", ""),
        ]
        .join("\n")
    };
    assert_eq!(super::by_hand::broken(&election(false)), []);
    assert_eq!(super::by_hand::broken(&election(true)), [(3, "majority-elects")]);
}

/// CCF logs a received message with the state before it.
#[test]
fn the_trace_of_ccf_is_read() {
    let line = |function: &str, node: u8, role: &str, rest: &str| {
        format!(
            r#"{{"h_ts":"7","tag":"raft_trace","msg":{{"function":"{function}","state":{{"node_id":"{node}","leadership_state":"{role}","membership_state":"Active","pre_vote_enabled":true,"current_view":2,"last_idx":4,"commit_idx":4,"committable_indices":[]}}{rest}}}}}"#
        )
    };
    let members = r#","configurations":[{"idx":0,"rid":0,"nodes":{"0":{"address":":"},"1":{"address":":"},"2":{"address":":"}}}]"#;
    let election = |granted: bool| {
        let vote = format!(
            r#","from_node_id":"1","packet":{{"msg":"raft_request_vote_response","term":2,"vote_granted":{granted}}}"#
        );
        [
            r#"{"tag":"raft_trace","cmd":"start_node,0"}"#.to_owned(),
            line("become_candidate", 0, "Candidate", members),
            line("recv_request_vote_response", 0, "Candidate", &vote),
            line("become_leader", 0, "Leader", members),
        ]
        .join("\n")
    };
    assert_eq!(super::by_hand::broken(&election(true)), []);
    assert_eq!(super::by_hand::broken(&election(false)), [(4, "majority-elects")]);
    let leaders = [line("become_leader", 0, "Leader", ""), line("become_leader", 1, "Leader", "")];
    assert_eq!(super::by_hand::broken(&leaders.join("\n")), [(2, "election-safety")]);
}

#[test]
fn a_log_in_words_is_read_as_it_is_described() {
    let description = r"
        # an election
        candidate S(?<server>\d+) stands in T(?<term>\d+)
        receive type=RequestVoteReply voteGranted=false S(?<server>\d+): S(?<from>\d+) refuses T(?<messageTerm>\d+)
        leader S(?<server>\d+) leads T(?<term>\d+), log (?<log>.*)
        state S(?<server>\d+) log (?<log>.*) T(?<term>\d+)
    ";
    let log = "S1 stands in T1\nnothing\nS1: S2 refuses T1\nS1 leads T1, log [1 1]\nS2 log [] T1\n";
    let reader = TraceReader::described(TraceDescription::of(description).expect("it is right"));
    let mut found = Vec::new();
    let on_breach = |line, breach: observed::TraceBreach| found.push((line, breach.rule.name));
    let lines =
        check_read_by(reader, &mut log.as_bytes(), on_breach).expect("it can be read").lines;
    assert_eq!((lines, found), (4, vec![(4, "majority-elects")]));
}

#[test]
fn what_is_wrong_with_a_description_is_told_with_its_line() {
    for (description, expected) in [
        ("\nleader", (2, "an event is followed by a pattern")),
        ("leader leads", (1, "a group called `server` is missing")),
        ("leader (?<server>", (1, "a bracket lacks")),
        ("leader {server}(?=x)", (1, "a pattern can’t look ahead")),
        ("leader {server} {server}", (1, "a field stands in a pattern only once")),
        ("leader *{server}", (1, "this is no regular expression")),
        ("leader (?<who>S1)", (1, "`who` is no field; there are server, event, term, role")),
        ("state term=x (?<server>S1)", (1, "`term` is a number, and not “x”")),
    ] {
        let why = super::described::refused(description);
        assert!(
            why.starts_with(&format!("{}: {}", expected.0, expected.1)),
            "{description}: {why}"
        );
    }
    let words = TraceDescription::of("state (?<server>S1) (?<term>.*)").expect("it is right");
    let read = check_read_by(TraceReader::described(words), &mut "S1 x".as_bytes(), |_, _| ());
    let mistake = read.expect_err("it can't be read").sentence(&Texts::english());
    assert_eq!(mistake, "1: `term` is a number, and not “x”");
}

#[test]
fn a_later_version_is_refused_whatever_else_its_line_has() {
    let line = |rest: &str| format!(r#"{{"server":1,"event":"state",{rest}}}"#);
    for rest in [r#""version":2"#, r#""term":[1,2],"version":2"#] {
        assert!(mistake(&line(rest)).starts_with("1: this is version 2 of the format"));
    }
    for rest in [r#""version":1"#, r#""version":"3.5.1""#] {
        assert_eq!(super::by_hand::broken(&line(rest)), []);
    }
}

#[test]
fn a_file_of_an_unknown_kind_gets_a_guess() {
    for (file, guess) in [
        ("", "nothing in this file"),
        ("\u{1f}\0\0", "unpack it"),
        (r#"[{"server":1,"event":"leader"}]"#, "one JSON document"),
        (r#"{"node":1,"event":"leader"}"#, "the fields node, event; it lacks server,"),
        ("008258 VOTE S1 grants its vote", "MIT 6.5840"),
        ("1\tleader\t3", "columns"),
        ("somebody leads", "a log in words"),
    ] {
        assert!(mistake(file).contains(guess), "{}", mistake(file));
    }
}

#[test]
fn names_have_their_limit() {
    let line = |server| format!("{{\"server\":{server},\"event\":\"state\"}}\n");
    let trace: String = (0..2_000).map(line).collect();
    assert_eq!(mistake(&trace), "1001: a trace names at most 1000 servers");
}
