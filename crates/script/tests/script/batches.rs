//! Tests that the events of a long-running script line are streamed in batches.

use std::ops::ControlFlow;

use cluster::Event;
use expect_test::expect;
use script::{Runner, Statement, lines};

fn line(text: &str) -> Statement {
    lines(text).next().expect("there is a line").expect("the line parses")
}

/// Returns all events of a line, the number of batches and the size of the largest.
fn in_batches(runner: &mut Runner, text: &str) -> (Vec<Event>, usize, usize) {
    let (mut all, mut batches, mut largest) = (Vec::new(), 0, 0);
    let outcome = runner.run_line_to(&line(text), &mut |_, events| {
        all.extend_from_slice(events);
        batches += 1;
        largest = largest.max(events.len());
        ControlFlow::Continue(())
    });
    assert_eq!(outcome, Ok(ControlFlow::Continue(())));
    (all, batches, largest)
}

#[test]
fn streaming_produces_the_same_events() {
    for text in ["run 20s", "until time >= 9s", "step 5000", "crash S1 S2"] {
        let (mut whole, mut batched) = (Runner::new(), Runner::new());
        let mut events = Vec::new();
        whole.run_line(&line(text), &mut events).expect("the line runs");
        let (received, batches, largest) = in_batches(&mut batched, text);
        assert_eq!(received, events, "{text}");
        assert_eq!(batched.cluster(), whole.cluster(), "{text}");
        assert!(largest < 1_100, "{text}: {largest} events at once");
        assert!(batches >= events.len() / 1_100, "{text}: {batches} batches");
    }
}

#[test]
fn the_listener_sees_the_cluster_after_each_batch() {
    let mut runner = Runner::new();
    let mut times = Vec::new();
    let outcome = runner.run_line_to(&line("run 20s"), &mut |cluster, events| {
        times.push((cluster.now(), events.last().map(|event| event.at)));
        ControlFlow::Continue(())
    });
    assert!(outcome.is_ok() && times.len() > 3, "{times:?}");
    let (_last, batches) = times.split_last().expect("there are batches");
    assert!(batches.iter().all(|(now, at)| Some(*now) == *at), "{times:?}");
}

#[test]
fn the_listener_can_stop_the_line() {
    let mut runner = Runner::new();
    let mut batches = 0;
    let outcome = runner.run_line_to(&line("run 3600s"), &mut |_, _| {
        batches += 1;
        if batches < 3 { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
    });
    assert_eq!((outcome, batches), (Ok(ControlFlow::Break(())), 3));
    assert!(runner.cluster().now() < 60_000_000);
}

#[test]
fn events_before_an_error_are_streamed() {
    let mut runner = Runner::new();
    let mut events = Vec::new();
    let done = runner.run_line_to(&line("crash S1 S2 S1"), &mut |_, batch| {
        events.extend_from_slice(batch);
        ControlFlow::Continue(())
    });
    expect!["1: S1 is crashed"].assert_eq(&done.expect_err("S1 cannot crash twice").to_string());
    assert_eq!(events.len(), 2);
}

#[test]
fn a_custom_work_limit_is_enforced() {
    let mut runner = Runner::with_limit(5_000);
    let mut received = 0;
    let done = runner.run_line_to(&line("run 3600s"), &mut |_, events| {
        received += events.len();
        ControlFlow::Continue(())
    });
    expect!["1: the script exceeds the limit of 5000 events"]
        .assert_eq(&done.expect_err("the limit is exceeded").to_string());
    assert!((4_900..5_200).contains(&received), "{received}");
}
