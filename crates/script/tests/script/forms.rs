//! Tests that every form of the script language parses, and prints exactly as it was written.

use expect_test::expect;
use script::{Script, Sentence, SentencePart, parse, parse_line};
use text::Arg;

/// Lines that print exactly as written.
const CANONICAL: &[&str] = &[
    "cluster 5",
    "seed 42",
    "set election-timeout 150ms..300ms",
    "set heartbeat 50ms",
    "set latency 10ms..15ms",
    "set loss 10%",
    "set duplication 10%",
    "set no-op on",
    "set no-op off",
    "set max-entries 1",
    "set retry 50ms",
    "set pre-vote on",
    "set check-quorum off",
    "set snapshot-at 4",
    "set snapshot-at off",
    "set snapshot-chunk 2",
    "set client-retry 300ms",
    "set client-retry off",
    "flow",
    "hold",
    "run 500ms",
    "run 2s",
    "run 1500us",
    "step 3",
    "until leader",
    "until leader and S1 log a@1 and not S2 log \"a\" and messages 0",
    "expect S1 terms 1 1 and members S1 S2 and leader and message S1->S2 RequestVote term 1 and safe",
    "boot S2 term 7 voted S1 log a@1 b@4",
    "boot S2 term 7 log a@1 b@4",
    "boot S2 term 7 voted S1",
    "boot S2 term 7",
    "boot S2 term 2 log members:S1,S2@1 members:S1,S2/S2,S3@2",
    "timeout S2 S3",
    "timer S2 150ms",
    "heartbeat S1",
    "request \"x\"",
    "request S2 \"x\"",
    "read",
    "read S2",
    "add S6",
    "add S6 S7",
    "remove S2",
    "members S1 S2 S3",
    "snapshot S1",
    "snapshot S1 S2",
    "transfer S1 S2",
    "break vote-once",
    "restore session-dedup",
    "deliver S1->S2 AppendEntries",
    "deliver S1->S2",
    "deliver newest S1->S2",
    "deliver newest S1->S2 AppendEntries",
    "deliver #12",
    "deliver S1->* RequestVote",
    "deliver *->S2",
    "deliver *->* RequestVote",
    "deliver all",
    "drop S1->S3",
    "drop #12",
    "drop all",
    "duplicate #12",
    "duplicate S1->*",
    "forge S1->S2 AppendEntries term 1 prev 1@1 entries b@1 c@1 commit 1",
    "forge S1->S2 AppendEntries term 1 prev 0@0 commit 0",
    "forge S1->S2 RequestVote term 2 last 4@2",
    "forge S1->S2 RequestVoteReply term 2 granted",
    "forge S1->S2 RequestVoteReply term 2 denied",
    "forge S1->S2 AppendEntriesReply term 1 accepted match 3",
    "forge S1->S2 AppendEntriesReply term 1 rejected",
    "forge S1->S2 AppendEntries term 1 prev 1@1 entries members:S1,S2/S2,S3@1 commit 1",
    "forge S1->S2 PreVote term 2 last 4@2",
    "forge S1->S2 PreVoteReply term 2 denied",
    "forge S1->S2 InstallSnapshot term 2 last 4@2 members S1,S2/S2,S3 offset 2 values \"a\" \"b\" done",
    "forge S1->S2 InstallSnapshot term 2 last 4@2 offset 0 values empty",
    "forge S1->S2 InstallSnapshotReply term 2 last 4@2 received 2",
    "forge S1->S2 InstallSnapshotReply term 2 last 4@2 received 2 done",
    "forge S1->S2 TimeoutNow term 2",
    "forge S1->S2 ReadIndex term 2 round 1",
    "forge S1->S2 ReadIndexReply term 2 round 1",
    "forge S2->S1 ReadIndex term 2 round 3 follower",
    "forge S1->S2 ReadIndexReply term 2 round 3 commit 5",
    "read S2 follower",
    "settle",
    "crash S1",
    "crash S1 S2",
    "restart S1 S2",
    "pause S2 S4",
    "resume S2 S4",
    "partition S1 S2 | S3 S4 S5",
    "partition S1 | S2 S3 | S4 S5",
    "partition S1",
    "cut S1->S2",
    "heal",
    "heal S1->S2",
    "split-vote",
    "split-vote begin",
    "expect leader",
    "expect not leader",
    "expect leader S1",
    "expect leaders 2",
    "expect leaders >= 1",
    "expect agreed",
    "expect S2 follower",
    "expect S2 pre-candidate",
    "expect S2 candidate",
    "expect S2 leader",
    "expect S2 up",
    "expect S2 crashed",
    "expect S2 paused",
    "expect not S2 paused",
    "expect S2 term 3",
    "expect S2 voted S1",
    "expect S2 voted nobody",
    "expect S2 log \"ab\"",
    "expect S2 log \"\"",
    "expect S2 log a@1 b@2",
    "expect S2 log a@1 no-op@2",
    "expect S2 log empty",
    "expect S2 commit 2",
    "expect S2 applied \"ab\"",
    "expect committed \"ab\"",
    "expect S2 terms 1 1 4",
    "expect S2 terms empty",
    "expect S1 match S2 1",
    "expect S1 next S2 >= 2",
    "expect leaderless 2",
    "expect messages 4",
    "expect messages S1->S2 1",
    "expect messages S2->S1 AppendEntriesReply 1",
    "expect messages *->S1 <= 3",
    "expect time >= 200ms",
    "expect S2 timer >= 100ms",
    "expect S2 timer 100ms",
    "expect message S2->S1 AppendEntriesReply term 1 accepted match 3",
    "expect message S2->S1 AppendEntriesReply match >= 3",
    "expect message S2->S1 RequestVoteReply denied",
    "expect message S1->S2 AppendEntries prev 0@0 entries a@1 b@1",
    "expect message S1->S2 AppendEntries entries empty",
    "expect message S1->* RequestVote last 4@2",
    "expect message *->S2",
    "expect members S1 S2 S3",
    "expect members S1 S2 / S2 S3",
    "expect S2 members S1 S2 / S3",
    "expect S2 snapshot 3",
    "expect S2 snapshot >= 3",
    "expect read \"ab\"",
    "expect read \"\"",
    "expect broken vote-once",
    "expect not broken majority",
    "expect message S1->S2 InstallSnapshot offset >= 2 done",
    "expect safe",
    "expect violated election-safety",
    "expect violated leader-append-only",
    "expect violated log-matching",
    "expect violated leader-completeness",
    "expect violated state-machine-safety",
    "expect violated exactly-once",
];

/// Alternative spellings, each with its canonical form.
const VARIANTS: &[(&str, &str)] = &[
    ("step", "step 1"),
    ("  step\t2  ", "step 2"),
    ("step 2 # two of them", "step 2"),
    ("step 2#two of them", "step 2"),
    ("step 2\r", "step 2"),
    ("run 0.5s", "run 500ms"),
    ("run 12.345ms", "run 12345us"),
    ("run 0us", "run 0ms"),
    ("set election-timeout 200ms", "set election-timeout 200ms..200ms"),
    ("set latency 5ms", "set latency 5ms..5ms"),
    ("faults on", "faults 20%"),
    ("boot S2 voted nobody log empty term 7", "boot S2 term 7"),
    ("deliver #12 # the vote", "deliver #12"),
    ("deliver #12 #the vote", "deliver #12"),
    ("deliver S1->S2 #3 is the one", "deliver S1->S2"),
    ("deliver S1 -> S2", "deliver S1->S2"),
    ("deliver *->*", "deliver all"),
    ("deliver all RequestVote", "deliver *->* RequestVote"),
    ("forge S1->S2 RequestVote last 4@2 term 2", "forge S1->S2 RequestVote term 2 last 4@2"),
    ("forge S1->S2 AppendEntries term 1", "forge S1->S2 AppendEntries term 1 prev 0@0 commit 0"),
    ("partition S1 S2|S3", "partition S1 S2 | S3"),
    ("partition S2 S1 | S3", "partition S1 S2 | S3"),
    ("request \"x\"# one", "request \"x\""),
    ("expect S2 term = 3", "expect S2 term 3"),
    ("expect S2 term =3", "expect S2 term 3"),
    ("expect S2 term=3", "expect S2 term 3"),
    ("expect S2 term>=3", "expect S2 term >= 3"),
    ("expect S2 term >=3", "expect S2 term >= 3"),
    ("expect S2 term>= 3", "expect S2 term >= 3"),
    ("expect S2 term <= 3", "expect S2 term <= 3"),
    ("expect time>=200ms", "expect time >= 200ms"),
    ("expect S2 timer<=0.1s", "expect S2 timer <= 100ms"),
    ("expect messages *->* 4", "expect messages 4"),
    (
        "expect message S2->S1 AppendEntriesReply term>=1",
        "expect message S2->S1 AppendEntriesReply term >= 1",
    ),
    ("expect members S1 S2/S2 S3", "expect members S1 S2 / S2 S3"),
    ("add S7 S6", "add S6 S7"),
    ("forge S1->S2 TimeoutNow term 2 #x", "forge S1->S2 TimeoutNow term 2"),
    ("expect read empty", "expect read \"\""),
    ("expect S2 applied empty", "expect S2 applied \"\""),
    ("expect S2 log \"a#b\" # a string may contain #", "expect S2 log \"a#b\""),
];

fn printed(line: &str) -> String {
    match parse_line(line) {
        Ok(Some(command)) => command.to_string(),
        Ok(None) => panic!("`{line}` is not a command"),
        Err(sentence) => panic!("`{line}`: {sentence}"),
    }
}

#[test]
fn every_form_prints_as_it_is_written() {
    for line in CANONICAL {
        assert_eq!(printed(line), *line);
    }
}

const REFERENCE: &str = include_str!("../../../../docs/scripts.md");

/// Returns the lines of the syntax listings in the language reference.
fn reference_lines() -> Vec<&'static str> {
    let blocks = REFERENCE.split("```raft-syntax\n").skip(1);
    blocks.filter_map(|block| block.split("```").next()).flat_map(str::lines).collect()
}

/// The keywords come from the parser's error for an unknown keyword, so they are always up to date.
#[test]
fn the_reference_mentions_every_keyword() {
    let words: Vec<&str> =
        REFERENCE.split(|c: char| c.is_whitespace() || "`,:()".contains(c)).collect();
    for start in [
        "",
        "set",
        "expect",
        "expect S1",
        "break",
        "expect violated",
        "limit",
        "deviate S1",
        "forge S1->S2",
    ] {
        let error = parse_line(&format!("{start} {}", "x".repeat(50))).expect_err(start);
        let keywords = valid_keywords(&error).expect("the error lists the keywords");
        for keyword in keywords.split(", ") {
            assert!(words.contains(&keyword), "docs/scripts.md lacks `{start} {keyword}`");
        }
    }
}

fn valid_keywords(error: &Sentence) -> Option<&str> {
    let Sentence::Text(_, parts) = error else { return None };
    parts.iter().find_map(|(name, part)| match part {
        SentencePart::Plain(Arg::Text(keywords)) if *name == "known" => Some(keywords.as_str()),
        SentencePart::Nested(nested) => valid_keywords(nested),
        SentencePart::Plain(_) => None,
    })
}

#[test]
fn every_example_in_the_reference_prints_as_written() {
    let lines = reference_lines();
    assert!(lines.len() > 70, "the reference has {} lines", lines.len());
    for line in lines {
        let printed = printed(line);
        let rest =
            line.strip_prefix(&printed).unwrap_or_else(|| panic!("{line} prints as {printed}"));
        assert!(
            rest.is_empty() || rest.trim_start().starts_with('#'),
            "{line} prints as {printed}"
        );
    }
}

#[test]
fn until_accepts_the_same_conditions_as_expect() {
    for line in CANONICAL.iter().filter_map(|line| line.strip_prefix("expect ")) {
        assert_eq!(printed(&format!("until {line}")), format!("until {line}"));
    }
}

#[test]
fn alternative_spellings_print_in_canonical_form() {
    for (line, canonical) in VARIANTS {
        assert_eq!(printed(line), *canonical);
    }
}

#[test]
fn blank_lines_and_comments_count_toward_line_numbers() {
    let Script { lines } =
        parse("# one\r\n\r\n \t \r\nhold # four\n\nflow").expect("the script parses");
    let lines: Vec<_> = lines.iter().map(|line| (line.number, line.command.to_string())).collect();
    assert_eq!(lines, [(4, "hold".to_string()), (6, "flow".to_string())]);
}

#[test]
fn the_first_syntax_error_is_reported() {
    let error = parse("hold\n\nfolw\nhodl").expect_err("the third line is wrong");
    expect!["3: unknown command `folw`; did you mean `flow`?"].assert_eq(&error.to_string());
}
