//! Tests how the output of `go test` and of the lab's tester affects the result.

use expect_test::expect;
use trace_check::{ObservedRun, TraceReader};

use super::cases::check;

/// Returns a test in which three servers hold twelve elections in vain, followed by `output`.
fn leaderless(output: &str) -> String {
    let election =
        |term: u8| format!("{{\"server\":{},\"event\":\"candidate\",\"term\":{term}}}\n", term % 3);
    format!("=== RUN   TestOne\n{}{output}\n", (1..=12).map(election).collect::<String>())
}

fn findings(trace: &str) -> String {
    check(TraceReader::default(), &[("f", trace.as_bytes())]).1
}

#[test]
fn a_passing_test_gets_no_warning_about_progress() {
    for output in
        ["--- PASS: TestOne (2.1s)", "  ... Passed --   2.1  3", "PASS", "ok  \traft\t2.1s"]
    {
        assert_eq!(findings(&leaderless(output)), "", "{output}");
    }
    expect![[r#"
        f:14 test-failure: the test reports: --- FAIL: TestOne (2.1s)
        f:2 no-leader: the trace shows no leader for 12 elections in a row, from term 1 to term 12
    "#]]
    .assert_eq(&findings(&leaderless("--- FAIL: TestOne (2.1s)\nexit status 1")));
}

#[test]
fn a_separator_is_not_quoted_as_the_reason_for_a_failure() {
    let found = findings(&leaderless("no luck\n########\n\n-=-=-=\nexit status 1"));
    assert!(found.contains("the test reports: no luck (exit status 1)"), "{found}");
}

#[test]
fn a_tester_that_dies_has_failed_at_its_last_event() {
    for output in
        ["2031/07/04 12:00:00 snapshot decode error", "2031/07/04 12:00:00 no luck\nexit status 1"]
    {
        let trace = leaderless(output) + &leaderless("--- PASS: TestOne (2.1s)");
        let run = ObservedRun::of(&trace);
        let (report, failure) = (run.report(), &run.report().warnings[0]);
        assert!(report.runs.iter().map(|run| run.has_failed).eq([true, false]), "{output}");
        assert_eq!(
            (report.failed_tests, failure.is_test_failure(), failure.position),
            (1, true, Some(11))
        );
        assert!(findings(&trace).contains(output.lines().next().unwrap_or_default()));
    }
}

#[test]
fn a_test_without_a_result_fails_with_its_package_whatever_ended_it() {
    let earlier_tests =
        [String::new(), leaderless("--- PASS: TestOne"), leaderless("--- FAIL: TestOne")];
    for (earlier, failures) in earlier_tests.iter().zip([1, 1, 2]) {
        for cause in ["", "^C", "signal: interrupt\n", "signal: killed\n", "exit status 2\n"] {
            for end in ["FAIL\t6.5840/raft\t7.929s", "FAIL    raft 600s\nFAIL"] {
                let trace = earlier.clone() + &leaderless(&format!("{cause}{end}"));
                let run = ObservedRun::of(&trace);
                let warnings = run.report().warnings.iter().filter(|it| it.is_test_failure());
                assert_eq!(warnings.count(), failures, "{trace}");
                assert_eq!(run.report().failed_tests, failures, "{trace}");
            }
        }
    }
}

#[test]
fn a_failed_package_blames_a_finished_test_only_if_no_other_failed() {
    let failed = |trace: String| ObservedRun::of(&trace).report().failed_tests;
    assert_eq!(failed(leaderless("  ... Passed\nsignal: interrupt\nFAIL\traft\t1s")), 1);
    for result in ["", "--- PASS: TestOne\n"] {
        let last = leaderless(&format!("{result}FAIL\nexit status 1\nFAIL\traft\t1s"));
        assert_eq!(failed(leaderless("--- FAIL: TestOne") + &last), 1, "{result}");
    }
    for output in ["FAIL sending entries", "ok  \traft\t1s\nFAIL\tkv [build failed]\nFAIL"] {
        assert_eq!(failed(leaderless(output)), 0, "{output}");
    }
}

#[test]
fn a_reply_whose_term_was_never_filled_in_still_counts() {
    let trace = r#"{"server":1,"event":"candidate","term":4,"members":[1,2,3]}
        {"server":1,"event":"receive","from":2,"term":4,"role":"leader","message":{"type":"RequestVoteReply","term":0,"voteGranted":true}}"#;
    expect![[r#"
        f:2 unusable-value: a successful reply has term 0, in which no server sends requests; its term is ignored. If you use trace.go, map your term field in traceFieldNames
    "#]].assert_eq(&findings(trace));
}

#[test]
fn coverage_is_kept_for_each_test() {
    let trace =
        leaderless("") + "=== RUN   TestTwo\n" + r#"{"server":1,"event":"leader","term":1}"#;
    let run = ObservedRun::of(&trace);
    assert!(
        run.report().runs.iter().map(|run| run.has_checked("election-safety")).eq([false, true])
    );
}
