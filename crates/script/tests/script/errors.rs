//! Tests of syntax errors in scripts: their messages and the text that they highlight.

use expect_test::expect_file;
use script::{Instruction, Runner, parse};

const LINES: &[&str] = &[
    "flwo",
    "Hold",
    "untill leader",
    "expct leader",
    "split-votes",
    "splitvote",
    "crash S1 and S2",
    "expect S1 log \"a\" S2 log \"b\"",
    "expect S1 log and S2 up",
    "expect leader and gravity",
    "cluster",
    "cluster five",
    "cluster -5",
    "seed 99999999999999999999",
    "flow now",
    "run",
    "run 500",
    "run 500 ms",
    "run 0.0001ms",
    "run -1ms",
    "step 1.5",
    "set",
    "set hartbeat 50ms",
    "set election-timeout 150..300",
    "set loss 10",
    "set loss 300%",
    "set no-op yes",
    "set pre-vote maybe",
    "set check-quorum",
    "set snapshot-at on",
    "set snapshot-chunk off",
    "set client-retry 300",
    "read \"x\"",
    "read x",
    "add",
    "add S10",
    "remove 2",
    "members S1 / S2",
    "snapshot",
    "transfer S1",
    "transfer S1->S2",
    "break vote",
    "mend vote-onec",
    "forge S1->S2 InstallSnapshot term 1 members S1;S2",
    "forge S1->S2 InstallSnapshot term 1 values",
    "forge S1->S2 PreVoteReply term 1",
    "forge S1->S2 TimeoutNow term 1 round 1",
    "expect members",
    "expect S1 members S1 / S2 / S3",
    "expect read a",
    "expect broken",
    "expect S1 snapshot",
    "boot S2",
    "boot S2 term 1 term 2",
    "boot S2 term 1 log",
    "boot S2 term 1 log a",
    "boot S2 term 1 log @1",
    "boot S2 term 1 log a@b",
    "boot S2 term 1 log aaaaaaaaaaaaaaaaa@1",
    "timeout",
    "timeout 2",
    "timeout S0",
    "timeout S10",
    "timeout S2, S3",
    "heartbeat S1 S2",
    "request",
    "request x",
    "request S1 x",
    "request \"x",
    "request \"\"",
    "request \"a b\"",
    "request \"no-op\"",
    "deliver",
    "deliver 12",
    "deliver #12 #13",
    "deliver S1",
    "deliver S1->",
    "deliver S1->S2 AppendEntry",
    "deliver S1->S2 vote",
    "forge S1->* RequestVote term 1",
    "forge S1->S2",
    "forge S1->S2 RequestVote last 1@1",
    "forge S1->S2 RequestVote term >= 1",
    "forge S1->S2 RequestVote term 1 prev 1@1",
    "forge S1->S2 RequestVote term 1 last 4",
    "forge S1->S2 RequestVoteReply term 1",
    "forge S1->S2 RequestVoteReply term 1 granted refused",
    "split",
    "split S1 |",
    "split S1 / S2",
    "cut S1 S2",
    "split-vote start",
    "expect",
    "expect leeder",
    "expect not not leader",
    "expect S2",
    "expect S2 folower",
    "expect S2 term > 3",
    "expect S2 term == 3",
    "expect S2 voted",
    "expect S2 log",
    "expect S2 log ab",
    "expect S2 applied x",
    "expect notes",
    "expect note",
    "expect note S1->S2 RequestVote term",
    "expect time 200",
    "expect violated",
    "expect violated election",
    "trouble 101%",
    "trouble -1%",
    "set duplication 101%",
    "set clock S1 +101%",
    "set clock S1 -200%",
    "run 99999999999999999999s",
    "set latency 1ms..99999999999999999999ms",
    "  crash S1 X # comment",
    "request \"é\" é",
    "request x=2",
    "request S1 'x=2'",
    "request s1 \"x\"",
    "kill S1",
    "you isolate S1 | S2",
    "expect kill",
];

#[test]
fn syntax_errors_have_a_message_and_a_span() {
    let report = |line: &&str| {
        let error = parse(line).expect_err(line);
        let span = error.span(line);
        let indent = " ".repeat(line[..span.start].chars().count());
        let carets = "^".repeat(line[span].chars().count().max(1));
        format!("{line}\n{indent}{carets} {}\n", error.message)
    };
    expect_file!["../snapshots/syntax_errors.txt"]
        .assert_eq(&LINES.iter().map(report).collect::<String>());
}

#[test]
fn a_runtime_error_highlights_the_whole_instruction() {
    let line = "  expect leader # not yet";
    let statement = &parse(line).expect("the line parses").lines[0];
    let error = Runner::new().run_line(statement, &mut Vec::new()).expect_err("there is no leader");
    assert_eq!(&line[error.span(line)], "expect leader");
}

#[test]
fn the_fault_rate_is_at_most_100_percent() {
    let run =
        |percent| Runner::new().run(&Instruction::InjectFaults(Some(percent)), &mut Vec::new());
    assert!(parse("trouble 100%").is_ok() && run(100).is_ok());
    assert!(parse("trouble 101%").is_err() && run(101).is_err());
}
