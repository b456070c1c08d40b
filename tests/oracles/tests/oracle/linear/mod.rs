//! Uses stateright to check that client histories are linearizable (§8): each request appears to
//! take effect on a single fault-free server at some point between its invocation and its response.

mod history;
mod schedule;

use std::cell::Cell;

use cluster::Property;
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::{Config, TestRunner};
use raft::{BreakableRule, BrokenRules, Micros};
use test_support::cases::cases;

use history::History;
use schedule::{Plan, plans};

/// The number of schedules per test.
const CASES: u32 = 60;

/// The client retry interval.
const RETRY_US: Micros = 180_000;

/// Without retries, an unanswered command may or may not be applied, but none is applied twice and
/// no read is stale. §8
#[test]
fn histories_without_retries_are_linearizable() {
    check(&|plan| plan.run(None, BrokenRules::default()));
}

/// With retries and sessions, each command is applied once. §8
#[test]
fn histories_with_retries_and_sessions_are_linearizable() {
    check(&|plan| plan.run(Some(RETRY_US), BrokenRules::default()));
}

/// Without deduplication, a retried command is applied twice, so a read returns its value twice. §8
#[test]
fn without_deduplication_some_history_is_not_linearizable() {
    let broken = BrokenRules::default().with(BreakableRule::SessionDedup);
    assert!(some_plan_fails(&|plan| plan.run(Some(RETRY_US), broken)));
}

/// If half of the servers are a quorum, two leaders can answer at once and reads are stale. §5.2
#[test]
fn without_majorities_some_history_is_not_linearizable() {
    let broken = BrokenRules::default().with(BreakableRule::Majority);
    assert!(some_plan_fails(&|plan| plan.run(None, broken)));
}

/// Our checker reports a violation exactly when stateright finds no valid order. §8
#[test]
fn our_linearizability_check_agrees_with_stateright() {
    let mut violations = 0;
    for (nth, plan) in sample(2_000).into_iter().enumerate() {
        let (history, property) = plan.run_checked();
        assert!(matches!(property, None | Some(Property::Linearizability)), "{property:?}");
        violations += usize::from(property.is_some());
        // stateright searches over orderings, which is slow, so check only some of the passing
        // runs.
        if property.is_some() || nth < CASES as usize {
            assert_eq!(history.is_linearizable(), property.is_none(), "{history}");
        }
    }
    assert!(violations > 50, "only {violations} reads were stale");
}

fn check(run: &dyn Fn(&Plan) -> History) {
    let (answered, checked) = (Cell::new(0), Cell::new(0));
    let result = runner().run(&plans(), |plan| {
        let history = run(&plan);
        prop_assert!(history.is_linearizable(), "{history}");
        answered.set(answered.get() + history.answered());
        checked.set(checked.get() + 1);
        Ok(())
    });
    if let Err(error) = result {
        panic!("{error}");
    }
    // The faults must leave enough responses to check.
    let (answered, checked) = (answered.get(), checked.get());
    assert!(2 * answered > 5 * checked, "only {answered} answers in {checked} schedules");
}

fn some_plan_fails(run: &dyn Fn(&Plan) -> History) -> bool {
    runner()
        .run(&plans(), |plan| {
            prop_assert!(run(&plan).is_linearizable());
            Ok(())
        })
        .is_err()
}

fn sample(count: usize) -> Vec<Plan> {
    let mut runner = runner();
    (0..count)
        .filter_map(|_| plans().new_tree(&mut runner).ok())
        .map(|tree| tree.current())
        .collect()
}

fn runner() -> TestRunner {
    // Shrinking is slow with stateright's checker, and the histories are already short.
    TestRunner::new(Config { max_shrink_iters: 0, ..cases(CASES) })
}
