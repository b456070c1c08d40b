//! The events of a long line are streamed in batches.

use std::ops::ControlFlow;

use cluster::Event;
use expect_test::expect;
use script::{Runner, Statement, lines};

fn line(text: &str) -> Statement {
    lines(text).next().expect("there is a line").expect("it parses")
}

/// Returns all events of a line, the number of batches and the size of the largest.
fn in_batches(runner: &mut Runner, text: &str) -> (Vec<Event>, usize, usize) {
    let (mut all, mut slices, mut largest) = (Vec::new(), 0, 0);
    let outcome = runner.run_line_to(&line(text), &mut |_, events| {
        all.extend_from_slice(events);
        slices += 1;
        largest = largest.max(events.len());
        ControlFlow::Continue(())
    });
    assert_eq!(outcome, Ok(ControlFlow::Continue(())));
    (all, slices, largest)
}

#[test]
fn streaming_produces_the_same_events() {
    for text in ["run 20s", "until time >= 9s", "step 5000", "crash S1 S2"] {
        let (mut whole, mut sliced) = (Runner::new(), Runner::new());
        let mut events = Vec::new();
        whole.run_line(&line(text), &mut events).expect("it runs");
        let (given, slices, largest) = in_batches(&mut sliced, text);
        assert_eq!(given, events, "{text}");
        assert_eq!(sliced.cluster(), whole.cluster(), "{text}");
        assert!(largest < 1_100, "{text}: {largest} events at once");
        assert!(slices >= events.len() / 1_100, "{text}: {slices} slices");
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
    let (_last, slices) = times.split_last().expect("there are slices");
    assert!(slices.iter().all(|(now, at)| Some(*now) == *at), "{times:?}");
}

#[test]
fn the_listener_can_stop_the_line() {
    let mut runner = Runner::new();
    let mut slices = 0;
    let outcome = runner.run_line_to(&line("run 3600s"), &mut |_, _| {
        slices += 1;
        if slices < 3 { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
    });
    assert_eq!((outcome, slices), (Ok(ControlFlow::Break(())), 3));
    assert!(runner.cluster().now() < 60_000_000);
}

#[test]
fn events_before_an_error_are_streamed() {
    let mut runner = Runner::new();
    let mut events = Vec::new();
    let done = runner.run_line_to(&line("crash S1 S2 S1"), &mut |_, happened| {
        events.extend_from_slice(happened);
        ControlFlow::Continue(())
    });
    expect!["1: S1 is crashed"].assert_eq(&done.expect_err("S1 cannot crash twice").to_string());
    assert_eq!(events.len(), 2);
}

#[test]
fn a_custom_work_limit_is_enforced() {
    let mut runner = Runner::with_limit(5_000);
    let mut given = 0;
    let done = runner.run_line_to(&line("run 3600s"), &mut |_, events| {
        given += events.len();
        ControlFlow::Continue(())
    });
    expect!["1: the script exceeds the limit of 5000 events"]
        .assert_eq(&done.expect_err("the limit is exceeded").to_string());
    assert!((4_900..5_200).contains(&given), "{given}");
}
