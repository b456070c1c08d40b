//! The list of client requests.

use std::collections::VecDeque;
use std::rc::Rc;

use app_state::{AppState, ClockAction, ClusterAction};
use cluster::history::RecordedStep;
use cluster::{Command, Settings};
use expect_test::expect;
use explain::{Request, RequestLog};
use script::Runner;
use test_support::request;
use text::Texts;

use super::support::{assert_lines, where_s1_leads};

#[test]
fn pending_requests_come_first() {
    let script = where_s1_leads(
        "request S2 \"a\"\nsettle\nread S1\nsettle\nsplit S1 | S2 S3\nrequest S1 \"b\"\nsettle
         timeout S2\nrequest S2 \"c\"\nsettle\nrequest S2 \"d\"\ncrash S2",
    );
    let (texts, mut log) = (Texts::english(), RequestLog::default());
    let mut runner = Runner::new();
    for line in script::lines(&script) {
        let (before, mut events) = (Rc::new(runner.cluster().clone()), Vec::new());
        runner.run_line(&line.expect("the script parses"), &mut events).expect("the script runs");
        log.record(&RecordedStep { position: 0, before, events: events.into() }, runner.cluster());
    }
    let format = |it: &Request| {
        format!("{} {}: {}", it.operation_text(&texts), it.server, it.state_text(&texts))
    };
    assert_lines(
        log.requests().map(format),
        expect![[r#"
        Write “b” S1: pending at index 2
        Write “d” S2: no reply, outcome unknown
        Write “c” S2: rejected
        Read S1: returned “a”
        Write “a” S1: committed
    "#]],
    );
}

#[test]
fn a_request_that_is_older_than_the_recent_steps_is_found_by_replay() {
    let tick = |state: AppState, now| state.after(ClockAction::Tick(now));
    let run = |state: AppState, command: Command| state.after(ClusterAction::Execute(command));
    let state =
        tick(AppState::new(Settings::default()).expect("the defaults are valid"), 1_000_000);
    let mut state = run(state, request("a"));
    let mut incremental = RequestLog::default();
    for second in 2..6 {
        incremental.update(state.history().branch(), state.past(), state.cluster());
        state = tick(state, second * 1_000_000);
    }
    incremental.update(state.history().branch(), state.past(), state.cluster());
    let mut replayed = RequestLog::default();
    replayed.update(state.history().branch(), state.past(), state.cluster());
    assert_eq!(replayed.requests().count(), 1);
    assert!(replayed.requests().eq(incremental.requests()));
    replayed.update(state.history().branch(), &VecDeque::new(), state.cluster());
    assert_eq!(replayed.requests().count(), 0, "at the start of the run there are no requests");
}
