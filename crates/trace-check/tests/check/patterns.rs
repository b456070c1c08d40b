//! Tests the user-defined patterns that turn a plain-text log into a trace.

use expect_test::expect;
use text::Texts;
use trace_check::{ObservedRun, PatternSet, TraceReader, is_known, pattern_for};

const LOG: &str =
    "008258 VOTE S1: grants its vote to S0 at T3\n008315 LEAD S2 leads T3 (log [1 3])\n";

fn parse_patterns(text: &str) -> PatternSet {
    PatternSet::of(text).unwrap_or_else(|error| panic!("{error:?}"))
}

/// Returns the error message for an invalid pattern file.
pub fn pattern_error(text: &str) -> String {
    PatternSet::of(text).expect_err("the input is invalid").sentence(&Texts::english())
}

fn read(description: &str, log: &str) -> ObservedRun {
    let reader = TraceReader::with_patterns(parse_patterns(description));
    let run = ObservedRun::read_with(reader, log.as_bytes());
    assert_eq!(run.progress().error, None);
    run
}

#[test]
fn a_field_in_braces_is_short_for_a_group() {
    let short = "state S{server}: grants its vote to S{votedFor} at T{term}\nleader S{server} leads T{term} \\(log \\[{log}\\]\\)";
    let long = r"state S(?<server>\d+): grants its vote to S(?<votedFor>\d+) at T(?<term>\d+)
        leader S(?<server>\d{1,3}) leads T(?<term>\d+) \(log \[(?<log>[\d ]+)\]\)";
    let (short, long) = (read(short, LOG), read(long, LOG));
    assert_eq!(short.len(), 2);
    assert_eq!(short.between(0..2), long.between(0..2));
    expect!["1: unknown field `sever`; the fields are server, event, group, term, role, votedFor, log, logFrom, commit, applied, lastIndex, lastTerm, time, newTimeout, request, index, from, to, type, id, messageTerm, lastLogIndex, lastLogTerm, prevLogIndex, prevLogTerm, entries, leaderCommit, matchIndex, lastIncludedIndex, lastIncludedTerm, voteGranted, success"].assert_eq(&pattern_error("state S{sever}"));
}

#[test]
fn recognized_fields_have_their_byte_ranges() {
    let description = parse_patterns("state S{server}: grants its vote to S{votedFor} at T{term}");
    let line = LOG.lines().next().expect("the log is not empty");
    let found =
        description.recognize(line).expect("the values are valid").expect("a pattern matches");
    let parts: Vec<_> = found.into_iter().map(|(range, name)| (&line[range], name)).collect();
    assert_eq!(parts, [("1", "server"), ("0", "votedFor"), ("3", "term")]);
    assert_eq!(description.recognize("S1 sleeps"), Ok(None));
}

#[test]
fn a_pattern_made_from_a_line_also_matches_other_numbers() {
    for line in LOG.lines().chain(["[1] (a.b) {x} $5 ^ \\ | 中文 é? *"]) {
        let pattern = pattern_for(line);
        let description = parse_patterns(&format!("state server=1 {pattern}"));
        let other = line.replace('1', "4711");
        assert!(matches!(description.recognize(&other), Ok(Some(_))), "{pattern}");
    }
}

/// Many logs contain `term=3`, even at the start of a line.
#[test]
fn a_leading_placeholder_is_not_mistaken_for_a_constant() {
    let log = "term=3 server=2 leads\n";
    for pattern in ["term={term} server={server} leads", r"term=\d+ server={server} leads"] {
        assert_eq!(read(&format!("leader {pattern}"), log).len(), 1, "{pattern}");
    }
    assert_eq!(
        read(r"leader term=3 server={server} leads", log).len(),
        1,
        "the remaining pattern matches"
    );
}

/// A backtracking regex engine would take exponential time here.
#[test]
fn patterns_are_bounded_in_time_and_size() {
    let description = r"state (?<server>(a*)*)*(a|aa)+(.*a.*)*b$";
    let log = format!("{}\n", "a".repeat(100_000)).repeat(20);
    assert!(read(description, &log).is_empty());
    let many = "state S{server}\n".repeat(33);
    expect!["33: the pattern file has more than the limit of 32 patterns"]
        .assert_eq(&pattern_error(&many));
    expect!["1: the pattern is too large; use smaller repetition counts"]
        .assert_eq(&pattern_error("state {server}(a{100}){1000}"));
}

#[test]
fn a_plain_text_log_is_not_mistaken_for_a_trace() {
    for (log, is_trace) in [
        (LOG, false),
        ("", false),
        ("{\"level\":\"info\",\"msg\":\"S1 leads\"}\n", false),
        ("S1 {0 1 2}\n{1 2 3}\n", false),
        ("=== RUN Test\n{\"server\":1,\"event\":\"state\"}\n", true),
        ("{\"server\":1,\"event\":\n", true),
    ] {
        assert_eq!(is_known(log), is_trace, "{log}");
    }
}

#[test]
fn one_pattern_reads_tab_separated_columns() {
    let run =
        read(r"state ^{time}\t{server}\t{event}\t{term}", "0.5\ta\tleader\t1\n0.7\tb\tleader\t1\n");
    assert_eq!(run.violations()[0].1.rule.name, "election-safety");
}

#[test]
fn a_file_name_names_the_server_until_a_line_names_another() {
    let findings = |leader: u8| {
        let patterns = "state term={term} vote={votedFor}\nleader Node {server} leads";
        let patterns = PatternSet::for_server_files(patterns).expect("the patterns are valid");
        let log = format!("term=1 vote=1\nNode {leader} leads\nterm=2 vote=1\nterm=2 vote=2\n");
        let files = [("node1.log", log.as_bytes()), ("node2.log", b"term=1 vote=1\n")];
        super::cases::check(TraceReader::with_patterns(patterns), &files).1
    };
    let (is_skipped, votes_twice) = ("missing field `server`", "node1.log:4 vote-once");
    let [own, other] = [1, 2].map(findings);
    assert!(own.contains(votes_twice) && !own.contains(is_skipped), "{own}");
    assert!(other.contains(is_skipped) && !other.contains(votes_twice), "{other}");
}
