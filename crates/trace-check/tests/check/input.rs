//! Tests how the reader handles text encodings, log collectors' wrappers, alternative field names,
//! and traces that span several files, tests or Raft groups.

use std::io::Write;

use decode::decode_text;
use expect_test::expect;
use flate2::Compression;
use flate2::write::GzEncoder;
use serde_json::{Value, json};
use text::Texts;
use trace_check::{
    MAX_FILES, ObservedRun, PatternSet, TraceReader, decode_prefix, guess_format, is_known,
    short_names,
};

use super::cases::{case, check};

const ONE: &str = r#"{"server":1,"event":"leader","term":3}"#;
const TWO: &str = r#"{"server":2,"event":"leader","term":3}"#;

fn findings(trace: impl AsRef<[u8]>) -> String {
    check(TraceReader::default(), &[("f", trace.as_ref())]).1
}

fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
    encoder.write_all(bytes).and_then(|()| encoder.finish()).expect("writing to memory cannot fail")
}

fn utf16(text: &str, order: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(order).collect()
}

#[test]
fn every_encoding_and_line_ending_gives_the_same_result() {
    let plain = String::from_utf8(case("01-minority-commit.jsonl")).expect("the case is UTF-8");
    let expected = findings(&plain);
    assert!(!expected.is_empty());
    for ending in ["\n", "\r\n", "\r"] {
        let text = plain.replace('\n', ending);
        let marked = format!("\u{feff}{text}");
        for bytes in [
            marked.clone().into_bytes(),
            utf16(&marked, u16::to_le_bytes),
            utf16(&marked, u16::to_be_bytes),
        ] {
            assert_eq!(decode_text(&bytes).as_ref(), Ok(&plain));
            let (first, second) = bytes.split_at(1_001);
            for file in [bytes.clone(), gzip(&bytes), [gzip(first), gzip(second)].concat()] {
                assert_eq!(findings(&file), expected);
                assert!(is_known(&decode_prefix(&file)));
            }
        }
    }
}

#[test]
fn only_invalid_bytes_are_refused_and_not_the_replacement_character() {
    assert_eq!(decode_text("a\u{fffd}".as_bytes()).as_deref(), Ok("a\u{fffd}"));
    assert_eq!(decode_text(b"caf\xe9"), Err(text::key!("file-no-text")));
}

#[test]
fn utf16_without_a_byte_order_mark_is_an_error() {
    let message = "the file looks like UTF-16 without a byte order mark; save it as UTF-8";
    let texts = Texts::english();
    for bytes in [utf16(ONE, u16::to_le_bytes), utf16(ONE, u16::to_be_bytes)] {
        assert_eq!(decode_text(&bytes).map_err(|key| texts.get(key)), Err(message.to_owned()));
        for file in [gzip(&bytes), bytes] {
            assert_eq!(findings(&file), format!("f:1: {message}\n"));
            assert_eq!(guess_format(&decode_prefix(&file)).sentence(&texts), message);
        }
    }
}

#[test]
fn a_block_of_nuls_or_a_byte_order_mark_may_precede_any_line() {
    let expected = findings(format!("{ONE}\n{TWO}\n"));
    for prefix in ["\0", "\0\0\0\0\0", "\u{feff}"] {
        assert_eq!(findings(format!("{prefix}{ONE}\n{prefix}{TWO}\n")), expected, "{prefix:?}");
    }
}

#[test]
fn steps_are_found_inside_prefixes_and_wrappers() {
    let wrappers: [fn(&str) -> String; 9] = [
        |line| format!("    raft_test.go:41: {line}"),
        |line| format!("node-1  | 2026-01-02T10:00:00Z {line}"),
        |line| format!("[pod/raft-0/raft] {line} trailing text"),
        |line| format!("\x1b[32mINFO\x1b[0m {}", line.replace(':', ":\x1b[1;34m")),
        |line| format!("{{Node 1}} {{\"other\":1}} {line}"),
        |line| json!({ "log": format!("10:00 {line}\n"), "stream": "stdout" }).to_string(),
        |line| json!({ "Action": "output", "Output": line }).to_string(),
        |line| json!({ "MESSAGE": line, "_PID": "1" }).to_string(),
        |line| format!("{{\"level\":\"INFO\",\"fields\":{line}}}"),
    ];
    let expected = findings(format!("{ONE}\n{TWO}\n"));
    for wrap in wrappers {
        assert_eq!(findings(format!("{}\n{}\n", wrap(ONE), wrap(TWO))), expected, "{}", wrap(ONE));
    }
}

#[test]
fn arrays_and_pretty_printed_json_are_read() {
    let steps: [Value; 2] = [ONE, TWO].map(|it| it.parse().expect("the step is JSON"));
    let [one, two] = &steps;
    for (text, line) in [
        (format!("[{ONE},{TWO}]"), 1),
        (format!("{ONE}{TWO}"), 1),
        (json!({ "steps": steps }).to_string(), 1),
        (format!("{:#}", json!(steps)), 7),
        (format!("{one:#}\n{two:#}\n"), 6),
    ] {
        assert_eq!(super::rules::violations(&text), [(line, "election-safety")], "{text}");
    }
}

#[test]
fn any_common_spelling_gives_the_same_observation() {
    let step = |line: &str| {
        let run = ObservedRun::of(line);
        assert_eq!(run.report().warnings, []);
        run.at(0).map(|it| (it.state("1").cloned(), it.event)).expect("the line is a step")
    };
    let expected = step(
        r#"{"server":1,"event":"receive","from":2,"term":3,"role":"follower","votedFor":null,"log":[3],"commit":1,"applied":0,"message":{"type":"AppendEntries","term":3,"prevLogIndex":0,"prevLogTerm":0,"entries":[],"leaderCommit":1}}"#,
    );
    for line in [
        r#"{"Server":"1","Event":"Received","CurrentTerm":"3","State":"StateFollower","VotedFor":-1,"Log":[{"Term":0},{"Term":3}],"CommitIndex":1.0,"LastApplied":0,"Message":{"Type":"AppendEntriesArgs","LeaderId":2,"Term":3,"PrevLogIndex":0,"PrevLogTerm":-1,"Entries":null,"LeaderCommit":1}}"#,
        r#"{"node_id":1,"event":"receive","from":"2","current_term":3,"role":"FOLLOWER","voted_for":"","log":["3"],"commit_index":"1","last_applied":0,"message":{"type":"append_entries","term":"3","prev_log_index":0,"prev_log_term":0,"entries":[],"leader_commit":1}}"#,
    ] {
        assert_eq!(step(line), expected, "{line}");
    }
}

#[test]
fn unusable_input_is_a_warning_and_checking_continues() {
    let lines = [
        ONE,
        r#"{"server":1,"event":"state","term":-1,"log":[true],"logFrom":1,"votedFor":[],"members":3}"#,
        r#"{"server":1,"event":"state","term":"x","logFrom":0,"commit":1,"commit":2}"#,
        r#"{"server":1,"event":"send","message":{"type":"RequestVote"}}"#,
        r#"{"server":1,"event":"send","to":2,"message":{"type":"AppendEntries","prevLogIndex":-1}}"#,
        r#"{"server":1,"event":"apply","request":"a"}"#,
        r#"{"server":1}"#,
        r#"{"server":1,"event":"sta{"server":3,"event":"state"}"#,
        "{'server': 1, 'event': 'state'}",
        TWO,
    ];
    expect![[r#"
        f:10 election-safety: server 2 becomes leader of term 3, but 1 already leads that term
        f:2 unusable-value: `members` is 3, but a list of servers is expected; no majority is counted until a line has one
        f:2 unusable-value: `votedFor` is [], but a server name or number is expected; the value is ignored
        f:2 unusable-value: `term` is -1, but a non-negative integer is expected; the value is ignored (lines affected: 2)
        f:2 unusable-value: `log` is ["…"], but a list of terms or of entries with a term is expected; the value is ignored
        f:3 unusable-value: `logFrom` is 0, but log indexes are integers that start at 1; the value is ignored
        f:3 unusable-value: duplicate field `commit`
        f:4 unusable-value: `to` is missing or unusable, so this event is only partly checked
        f:5 unusable-value: `prevLogIndex` is -1, but log indexes are integers that start at 1; the value is ignored
        f:6 unusable-value: `index` is missing or unusable, so this event is only partly checked
        f:7 unreadable-line: this line looks like a step but was skipped: missing field `event` (lines affected: 3)
    "#]].assert_eq(&findings(lines.join("\n")));
}

#[test]
fn the_report_counts_lines_and_lists_unknown_names() {
    let line = r#"{"server":2,"event":"tick","epoch":3}"#;
    let unrelated = r#"{"node":"web","event":"login"}"#;
    let (outcome, _) = check(
        TraceReader::default(),
        &[("f", format!("{ONE}\n\nhello\n{unrelated}\n{line}").as_bytes())],
    );
    let report = outcome.report;
    assert_eq!((report.lines, report.skipped, outcome.summary.lines), (4, 2, 2));
    assert!(
        report.unknown_fields.iter().eq(["epoch"]) && report.unknown_events.iter().eq(["tick"])
    );
    assert!(report.rules(true).map(|rule| rule.name).eq(["election-safety"]));
}

#[test]
fn files_are_merged_by_time_and_name_their_servers() {
    let early = br#"2026/01/02 10:00:00 {"event":"candidate","term":3,"votedFor":2}
        2026/01/02 10:00:01 {"event":"leader","term":3}"#;
    let late = br#"{"time":"2026-01-02T11:00:02+01:00","event":"leader","term":3}"#;
    let files: [(&str, &[u8]); 3] =
        [("a/node1.log", late), ("b/node2.log.gz", &gzip(early)), ("empty", b"")];
    expect![[r#"
        a/node1.log:1 election-safety: server 1 becomes leader of term 3, but 2 already leads that term
        empty:1 file: the file is empty
    "#]].assert_eq(&check(TraceReader::default(), &files).1);
    let patterns =
        PatternSet::for_server_files("leader won term {term}").expect("the pattern is valid");
    let files: [(&str, &[u8]); 2] =
        [("n1/raft.log", b"10:00:02 won term 8"), ("n2/raft.log", b"10:00:01 won term 8")];
    expect![[r#"
        n1/raft.log:1 election-safety: server n1/raft.log becomes leader of term 8, but n2/raft.log already leads that term
    "#]].assert_eq(&check(TraceReader::with_patterns(patterns), &files).1);
    let (outcome, _) = check(TraceReader::default(), &[("f", ONE.as_bytes()); MAX_FILES + 1]);
    assert_eq!(outcome.error.map(|error| error.file), Some(MAX_FILES));
}

/// Without `-v`, the tester prints a test's title only after it has started the servers.
#[test]
fn tests_are_split_without_run_lines() {
    let boot = r#"{"server":1,"event":"restart","term":0}"#;
    let lines = [
        boot,
        "Test (3A): first ...",
        ONE,
        "  ... Passed --   3.0",
        ONE,
        boot,
        "Test (3A): second ...",
        TWO,
        ONE,
    ];
    expect![[r#"
        f:9 election-safety: server 1 becomes leader of term 3, but 2 already leads that term [Test (3A): second]
    "#]].assert_eq(&findings(lines.join("\n")));
}

#[test]
fn servers_left_running_by_an_earlier_test_are_skipped() {
    let old = r#"{"server":1,"instance":"a","event":"leader","term":9}"#;
    let new = r#"{"server":1,"instance":"b","event":"restart","term":0}"#;
    let trace = ["=== RUN   TestOne", old, "=== RUN   TestTwo", old, new, old, new].join("\n");
    let (outcome, findings) = check(TraceReader::default(), &[("f", trace.as_bytes())]);
    assert_eq!((findings.as_str(), outcome.summary.lines, outcome.report.skipped), ("", 3, 4));
}

#[test]
fn groups_are_checked_and_shown_separately() {
    let line = |(group, server)| {
        format!("{{\"group\":{group},\"server\":{server},\"event\":\"leader\",\"term\":3}}\n")
    };
    let trace = [(7, 1), (8, 2), (7, 3)].map(line).concat();
    expect![[r#"
        f:3 election-safety: server 3 becomes leader of term 3, but 1 already leads that term [group 7]
    "#]].assert_eq(&findings(&trace));
    let step = ObservedRun::of(&trace).at(2).expect("there are three events");
    assert_eq!((step.run, step.names()), (0, vec!["1".to_owned(), "3".to_owned()]));
}

#[test]
fn hashicorp_logs_are_read_as_json_and_through_compose() {
    let lines = [
        r#"a-1 | {"@message":"initial configuration","@module":"storage.raft","servers":"[{ID:a Address:a:8300} {ID:b Address:b:8300}]"}"#,
        r#"b-1 | 2019/01/02 10:00:00 [WARN] raft: Heartbeat timeout from "a:8300" reached, starting election"#,
        r#"a-1 | {"@message":"entering candidate state","@module":"storage.raft","node":{},"term":4}"#,
        r#"b-1 | 2019/01/02 10:00:00 [INFO] raft: Node at 0.0.0.0:8300 [Candidate] entering Candidate state in term 4"#,
        r#"a-1 | {"@message":"election won","@module":"storage.raft","tally":2,"term":4}"#,
        r#"b-1 | 2019/01/02 10:00:01 [INFO] raft: Election won. Tally: 2"#,
    ];
    expect![[r#"
        f:6 election-safety: server b-1 becomes leader of term 4, but a-1 already leads that term
    "#]]
    .assert_eq(&findings(lines.join("\n")));
}

#[test]
fn an_applications_own_events_do_not_hide_its_raft_log() {
    let application_event = r#"{"@message":"handled","event":"member-join","server":"n1.dc1"}"#;
    let won = r#"{"@message":"election won","@module":"agent.server.raft","term":4}"#;
    let log = format!("{}{won}\n", format!("{application_event}\n").repeat(60));
    let files = [("a", log.as_bytes()), ("b", log.as_bytes())];
    let (_, findings) = check(TraceReader::default(), &files);
    assert!(findings.contains("b:61 several-clusters: b and a "), "{findings}");
}

#[test]
fn a_server_that_bootstraps_under_its_node_id_is_one_server() {
    let candidate = |name: &str, term: u8| {
        format!("raft: entering candidate state: node=\"Node at {name} [Candidate]\" term={term}")
    };
    let lines = [candidate("n1", 4), candidate("10.0.0.1:8201", 3), candidate("10.0.0.2:8201", 1)];
    let findings = findings(lines.join("\n"));
    assert!(findings.starts_with("f:2 term-never-falls: server n1 "), "{findings}");
    assert_eq!(findings.lines().count(), 1, "{findings}");
}

#[test]
fn a_decompressed_line_keeps_its_text() {
    let run = ObservedRun::read_with(TraceReader::default(), &gzip(ONE.as_bytes()));
    assert_eq!(run.at(0).and_then(|it| it.text).as_deref(), Some(ONE));
}

#[test]
fn shortened_names_stay_distinct() {
    let short = |names: [&str; 2]| short_names(&names.map(String::from));
    assert_eq!(short(["1", "node-2"]), ["1", "node-2"]);
    assert_eq!(short(["4f1e2f2c16f3ffd6", "6706bff0d84774ec"]), ["4f1e2…", "6706b…"]);
    assert_eq!(short(["192.0.2.1:8201", "192.0.2.2:8201"]), ["…0.2.1…", "…0.2.2…"]);
}

#[test]
fn a_null_server_does_not_add_the_name_of_a_file_with_several_servers() {
    let trace = r#"{"server":null,"event":"restart","term":2}
{"server":3,"event":"restart"}
{"server":1,"event":"candidate","term":1}
{"server":1,"event":"receive","from":2,"message":{"type":"RequestVoteReply","term":1,"voteGranted":true}}
{"server":1,"event":"leader","term":1}"#;
    for file in ["run", "run1", "run7"] {
        let (outcome, findings) = check(TraceReader::default(), &[(file, trace.as_bytes())]);
        assert_eq!(outcome.summary.violations, 0, "{findings}");
        assert!(findings.starts_with(&format!("{file}:1 unreadable-line")), "{findings}");
    }
}

/// What a line says about its server.
#[derive(Clone, Copy, PartialEq, Debug)]
enum Author {
    Omitted,
    Null,
    Named(&'static str),
}

impl Author {
    const ALL: [Self; 4] = [Self::Omitted, Self::Null, Self::Named("n1"), Self::Named("n3")];

    /// Returns a line in which the server becomes leader, as JSON or as plain text.
    fn leads(self, term: usize, is_json: bool) -> String {
        let mut step = json!({ "event": "leader", "term": term });
        match self {
            Self::Omitted => {}
            Self::Null => step["server"] = Value::Null,
            Self::Named(name) => step["server"] = name.into(),
        }
        match step.get("server") {
            _ if is_json => format!("{step}\n"),
            Some(server) => format!("{} leads T{term}\n", server.as_str().unwrap_or("null")),
            None => format!("I lead T{term}\n"),
        }
    }
}

/// Checks a file whose lines each claim a term, together with a file that claims the same terms.
fn check_against_rival(authors: &[Author], is_json: bool) -> String {
    let log = |authors: &[Author]| -> String {
        authors.iter().zip(1..).map(|(author, term)| author.leads(term, is_json)).collect()
    };
    let (own, rival) = (log(authors), log(&vec![Author::Omitted; authors.len()]));
    let patterns = "leader I lead T{term}\nleader (?<server>\\w+) leads T{term}";
    let patterns = PatternSet::for_server_files(patterns).expect("the patterns are valid");
    let reader =
        if is_json { TraceReader::default() } else { TraceReader::with_patterns(patterns) };
    check(reader, &[("n1.txt", own.as_bytes()), ("n2.txt", rival.as_bytes())]).1
}

#[test]
fn a_line_without_a_server_takes_the_file_name_unless_a_line_names_another() {
    let other = Author::Named("n3");
    let pairs = Author::ALL.into_iter().flat_map(|first| Author::ALL.map(|second| [first, second]));
    let files = pairs.flat_map(|[first, second]| Author::ALL.map(|third| [first, second, third]));
    for (authors, is_json) in files.flat_map(|authors| [(authors, true), (authors, false)]) {
        let findings = check_against_rival(&authors, is_json);
        let is_unnamed = |author: &Author| !matches!(author, Author::Named(_));
        let is_in_doubt = authors.contains(&other) && authors.iter().any(is_unnamed);
        assert_eq!(findings.contains("`server`"), is_in_doubt, "{authors:?}:\n{findings}");
        for (author, line) in authors.into_iter().zip(1..) {
            let is_read = match author {
                Author::Omitted | Author::Null => !authors.contains(&other),
                Author::Named(_) => true,
            };
            let has_two_leaders = findings.contains(&format!("leader of term {line}, but"));
            assert_eq!(has_two_leaders, is_read, "line {line} of {authors:?}:\n{findings}");
        }
    }
}

/// Returns the lines in which a candidate asks the servers from 2 on, and leads with `votes` votes,
/// including its own. `author` is the lines' `server` field.
fn election(author: &str, servers: usize, votes: usize) -> String {
    let request = r#""message":{"type":"RequestVote","term":1}"#;
    let mut steps = vec![r#""event":"candidate","term":1,"votedFor":1"#.to_owned()];
    steps.extend((2..=servers).map(|voter| format!(r#""event":"send","to":{voter},{request}"#)));
    for voter in 2..=servers {
        let reply = json!({ "type": "RequestVoteReply", "term": 1, "voteGranted": voter <= votes });
        steps.push(format!(r#""event":"receive","from":{voter},"message":{reply}"#));
    }
    steps.push(r#""event":"leader","term":1"#.to_owned());
    steps.iter().map(|step| format!("{{{author}{step}}}\n")).collect()
}

/// Returns every size of a cluster with every number of votes.
fn tallies() -> impl Iterator<Item = (usize, usize)> {
    (2..=6).flat_map(|servers| (1..=servers).map(move |votes| (servers, votes)))
}

fn assert_majority(files: &[(&str, &str)], is_majority: bool) -> String {
    let bytes: Vec<_> = files.iter().map(|(name, text)| (*name, text.as_bytes())).collect();
    let (outcome, findings) = check(TraceReader::default(), &bytes);
    assert_eq!(outcome.summary.violations, usize::from(!is_majority), "{files:?}\n{findings}");
    assert_eq!(findings.contains("without a majority"), !is_majority, "{files:?}\n{findings}");
    findings
}

#[test]
fn the_name_of_one_servers_file_is_a_voter_although_no_line_names_it() {
    for (servers, votes) in tallies() {
        let idle = (format!("node{}", servers + 1), r#"{"event":"restart","term":0}"#);
        let files = [(&*idle.0, idle.1), ("node1", &election("", servers, votes))];
        let findings = assert_majority(&files, 2 * votes > servers + 1);
        assert!(!findings.contains("`server`"), "{findings}");
    }
}

/// Returns the lines in which server 1 of `servers` commits an entry that `copies` of them store.
/// `members` is a further field of the leader's lines.
fn commit(servers: usize, copies: usize, members: &str) -> String {
    let leader = format!(r#""server":1,"role":"leader","term":1,"log":[1]{members}"#);
    let request = r#""event":"receive","from":1,"message":{"type":"AppendEntries","term":1}"#;
    let election = r#""server":1,"event":"candidate","term":1"#.to_owned();
    let mut steps = vec![election, format!(r#"{leader},"event":"state","commit":0"#)];
    for follower in 2..=servers {
        let log = if follower <= copies { "[1]" } else { "[]" };
        steps.push(format!(r#""server":{follower},{request},"term":1,"log":{log}"#));
    }
    steps.push(format!(r#"{leader},"event":"commit","commit":1"#));
    steps.iter().map(|step| format!("{{{step}}}\n")).collect()
}

#[test]
fn a_server_whose_only_line_is_damaged_may_have_the_entry() {
    for (servers, copies) in tallies() {
        let is_accused = |first: &str, members: &str| {
            findings(format!("{first}\n{}", commit(servers, copies, members)))
                .contains("commits entry 1")
        };
        let (damaged, members) = (
            r#"{"event":"state","log":[1]}"#,
            format!(r#","members":{:?}"#, Vec::from_iter(1..=servers)),
        );
        assert_eq!(is_accused("", ""), 2 * copies <= servers);
        assert_eq!(is_accused(damaged, &members), 2 * copies <= servers);
        assert!(!is_accused(damaged, ""));
    }
}

#[test]
fn a_file_name_supports_a_violation_only_if_it_identifies_the_server() {
    let falls = |vote: &str| {
        format!(
            "{{\"event\":\"state\",\"term\":5,\"votedFor\":{vote}}}\n{{\"event\":\"state\",\"term\":4}}"
        )
    };
    for (files, vote, is_certain) in [
        (&["node2.log"][..], "1", true),
        (&["n2.log"], r#""n1""#, true),
        (&["alice.log"], r#""alice""#, true),
        (&["raft-node2.log"], "1", true),
        (&["node1-node2.log"], "null", false),
        (&["raft-n3.log"], "null", false),
        (&["raft-1.log", "raft-2.log"], "2", false),
        (&["before.log", "after.log"], "null", false),
        (&["run1.log", "run2.log"], "3", false),
        (&["run1.jsonl"], "1", false),
        (&[""], "null", false),
        (&["node2.log"], r#""10.0.0.1""#, false),
        (&["alice.log", "bob.log"], "1", false),
    ] {
        let text = falls(vote);
        let files: Vec<_> = files.iter().map(|name| (*name, text.as_bytes())).collect();
        let (outcome, findings) = check(TraceReader::default(), &files);
        assert_eq!(outcome.summary.violations > 0, is_certain, "{vote}: {findings}");
        assert_eq!(findings.contains("ambiguous-input"), !is_certain, "{vote}: {findings}");
    }
}
