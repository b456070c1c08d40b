//! Tests the supported trace formats, and the error messages for other input.

use expect_test::expect;
use text::Texts;
use trace_check::{MAX_LINE_BYTES, PatternSet, TraceFile, TraceReader, check, check_files};

/// Returns the error message for an unreadable trace.
pub fn error_message(trace: &str) -> String {
    let read = check(&mut trace.as_bytes(), |_, _| ());
    read.expect_err("the trace is invalid").sentence(&Texts::english())
}

#[test]
fn an_invalid_line_of_a_generated_format_is_skipped_with_a_warning() {
    let lines = [
        r#"{"e":"Send","i":"s1"}"#,
        r#"{"e":"Send","i":"s1","i":"s2"}"#,
        r#"{"e":"Nap","i":"s1"}"#,
    ];
    expect![[r#"
        f:1 unreadable-line: this line looks like a step but was skipped: missing field `m`
        f:1 unreadable-line: this line looks like a step but was skipped: duplicate field `i`
        f:1 unreadable-line: this line looks like a step but was skipped: invalid value for `e`
    "#]]
    .assert_eq(
        &lines
            .map(|line| super::cases::check(TraceReader::default(), &[("f", line.as_bytes())]).1)
            .concat(),
    );
}

#[test]
fn line_length_is_limited() {
    expect!["1: the line is longer than the limit of 1048576 bytes"]
        .assert_eq(&error_message(&" ".repeat(MAX_LINE_BYTES + 1)));
}

#[test]
fn huge_indexes_are_rejected_or_checked_quickly() {
    let trace = |number: u64| {
        format!(
            r#"{{"server":1,"event":"state","hash":{0},"term":1,"log":[1],"logFrom":{number},"commit":{number}}}
               {{"server":2,"event":"state","term":1,"log":[1],"commit":{0}}}"#,
            u64::MAX
        )
    };
    let warnings = trace_check::ObservedRun::of(&trace(1 << 60)).report().warnings.clone();
    assert!(warnings.iter().map(|it| &it.kind).eq(["unusable-value"]));
    assert_eq!(super::rules::violations(&trace(1 << 53)), [(2, "commit-within-log")]);
}

#[test]
fn test_output_between_the_lines_is_skipped() {
    let trace = "Test (3B): basic agreement ...\n{\"server\":1,\"event\":\"state\",\"commit\":2}\n  ... Passed\n{3 4}\n{\"server\":1,\"event\":\"state\",\"commit\":1}";
    assert_eq!(super::rules::violations(trace), [(5, "commit-never-falls")]);
}

/// etcd logs each received message with the server's state from before it is handled.
#[test]
fn an_etcd_state_trace_is_checked() {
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
    assert_eq!(super::rules::violations(&election(false)), []);
    assert_eq!(super::rules::violations(&election(true)), [(3, "majority-elects")]);
}

/// CCF logs each received message with the server's state from before it is handled.
#[test]
fn a_ccf_trace_is_checked() {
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
    assert_eq!(super::rules::violations(&election(true)), []);
    assert_eq!(super::rules::violations(&election(false)), [(4, "majority-elects")]);
    let leaders = [line("become_leader", 0, "Leader", ""), line("become_leader", 1, "Leader", "")];
    assert_eq!(super::rules::violations(&leaders.join("\n")), [(2, "election-safety")]);
}

#[test]
fn a_plain_text_log_is_read_with_its_patterns() {
    let description = r"
        # an election
        candidate S(?<server>\d+) campaigns in T(?<term>\d+)
        receive type=RequestVoteReply voteGranted=false S(?<server>\d+): S(?<from>\d+) refuses T(?<messageTerm>\d+)
        leader S(?<server>\d+) leads T(?<term>\d+), log (?<log>.*)
        state S(?<server>\d+) log (?<log>.*) T(?<term>\d+)
    ";
    let log =
        "S1 campaigns in T1\nnothing\nS1: S2 refuses T1\nS1 leads T1, log [1 1]\nS2 log [] T1\n";
    let reader =
        TraceReader::with_patterns(PatternSet::of(description).expect("the input is valid"));
    let mut found = Vec::new();
    let outcome = check_files(reader, vec![TraceFile::new("", log.as_bytes())], |finding, _| {
        found.push((finding.violation.line, finding.violation.rule.name));
    });
    assert_eq!(outcome.error, None);
    assert_eq!((outcome.summary.lines, found), (4, vec![(4, "majority-elects")]));
}

#[test]
fn an_invalid_pattern_is_reported_with_its_line() {
    let files = [
        "\nleader",
        "leader leads",
        "leader (?<server>",
        "leader {server}(?=x)",
        "leader {server} {server}",
        "leader *{server}",
        "leader (?<who>S1)",
        "state term=x (?<server>S1)",
    ];
    expect![[r#"
        2: expected a pattern after the event
        1: the pattern needs a group named `server`
        1: unbalanced bracket; escape a literal bracket with \
        1: lookahead, lookbehind, nested classes and Unicode classes are not supported
        1: a field may appear only once in a pattern
        1: invalid regular expression; escape a literal special character with \
        1: unknown field `who`; the fields are server, event, group, term, role, votedFor, log, logFrom, commit, applied, lastIndex, lastTerm, time, newTimeout, request, index, from, to, type, id, messageTerm, lastLogIndex, lastLogTerm, prevLogIndex, prevLogTerm, entries, leaderCommit, matchIndex, lastIncludedIndex, lastIncludedTerm, voteGranted, success
        1: `term` must be a number, but it is “x”"#]].assert_eq(&files.map(super::patterns::pattern_error).join("\n"));
    let patterns = PatternSet::of("state (?<server>S1) (?<term>.*)").expect("the input is valid");
    let files = vec![TraceFile::new("", "S1 x".as_bytes())];
    let outcome = check_files(TraceReader::with_patterns(patterns), files, |_, _| ());
    expect!["1: `term` must be a number, but it is “x”"]
        .assert_eq(&outcome.error.expect("the trace is invalid").sentence(&Texts::english()));
}

#[test]
fn a_later_version_is_rejected_before_any_other_field() {
    let line = |rest: &str| format!(r#"{{"server":1,"event":"state",{rest}}}"#);
    let errors =
        [r#""version":2"#, r#""term":[1,2],"version":2"#].map(|it| error_message(&line(it)));
    expect![[r#"
        1: the trace uses format version 2, but the latest supported version is 1
        1: the trace uses format version 2, but the latest supported version is 1"#]]
    .assert_eq(&errors.join("\n"));
    for rest in [r#""version":1"#, r#""version":"3.5.1""#] {
        assert_eq!(super::rules::violations(&line(rest)), []);
    }
}

#[test]
fn the_error_for_an_unknown_format_guesses_the_kind_of_file() {
    let files = [
        "",
        "\u{1f}\0\0",
        "[{\"node\":1}]",
        r#"{"host":1,"event":"leader"}"#,
        "008258 VOTE S1 grants its vote",
        "1\tleader\t3",
        "node 1 leads",
    ];
    expect![[r#"
        1: the file is empty
        1: the file is not text or gzip; extract it first if it is an archive
        1: this looks like a JSON log with the fields node; add server, event, or write patterns that extract them
        1: this looks like a JSON log with the fields host, event; add server, or write patterns that extract them
        1: this looks like an MIT 6.5840 debug log (time, topic, server); it needs patterns that identify its events
        1: this looks like tab-separated columns; it needs a pattern that names them, with \t for each tab
        1: this looks like a plain-text log in an unknown format; it needs patterns that identify its events"#]].assert_eq(&files.map(error_message).join("\n"));
}

#[test]
fn the_number_of_servers_is_limited() {
    let line = |server| format!("{{\"server\":{server},\"event\":\"state\"}}\n");
    let trace: String = (0..2_000).map(line).collect();
    expect!["1001: the trace has more than the limit of 1000 servers"]
        .assert_eq(&error_message(&trace));
}

#[test]
fn a_block_of_nul_bytes_does_not_make_a_log_an_archive() {
    let log = "node 1 leads\n".repeat(3);
    for offset in 0..=log.len() {
        let damaged = format!("{}\0\0\0\0{}", &log[..offset], &log[offset..]);
        assert_eq!(error_message(&damaged), error_message(&log), "{damaged:?}");
    }
    let archive = format!("node.log\0\0 644\0\0ustar\0\0{log}");
    assert_eq!(error_message(&archive), error_message("\u{1f}\0\0"));
}
