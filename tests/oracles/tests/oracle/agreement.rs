//! The differential test of our Raft against raft-rs, and a check that its random schedules reach
//! the interesting cases.

use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use test_support::cases::{cases, has_fresh_seeds};

use super::compare::{Coverage, Pair};
use super::schedule::{Schedule, schedules};

/// Runs a schedule on both implementations, comparing them after each action.
fn run_and_compare(schedule: &Schedule) -> Coverage {
    let mut pair = Pair::new(schedule.servers, schedule.one_by_one);
    schedule.actions.iter().for_each(|action| pair.apply(action));
    pair.recover();
    pair.coverage
}

proptest! {
    #![proptest_config(cases(6_000))]

    #[test]
    fn both_implementations_reach_the_same_state(schedule in schedules(20..80)) {
        run_and_compare(&schedule);
    }
}

/// Checks that the schedules often reach states in which the implementations could differ.
#[test]
fn the_schedules_cover_the_interesting_cases() {
    let mut runner = TestRunner::new(cases(1));
    let mut sum = Coverage::default();
    for _ in 0..50 {
        let tree = schedules(20..80).new_tree(&mut runner).expect("a schedule is generated");
        let coverage = run_and_compare(&tree.current());
        sum.elections += coverage.elections;
        sum.late += coverage.late;
        sum.divergences += coverage.divergences;
        sum.committed += coverage.committed;
        sum.timers += coverage.timers;
    }
    let counts = [sum.elections, sum.late, sum.divergences, sum.committed, sum.timers];
    assert!(has_fresh_seeds() || counts.iter().all(|&count| count > 100), "{sum:?}");
}
