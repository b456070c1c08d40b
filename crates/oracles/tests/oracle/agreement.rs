//! The differential test and a check of its coverage.

use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use test_support::cases::cases;

use super::compare::{Pair, Seen};
use super::schedule::{Schedule, schedules};

/// Runs a schedule on both implementations, comparing them after each action.
fn compared(schedule: &Schedule) -> Seen {
    let mut pair = Pair::new(schedule.servers, schedule.one_by_one);
    schedule.actions.iter().for_each(|action| pair.apply(action));
    pair.recover();
    pair.seen
}

proptest! {
    #![proptest_config(cases(6_000))]

    #[test]
    fn both_implementations_reach_the_same_state(schedule in schedules(20..80)) {
        compared(&schedule);
    }
}

/// Checks that the schedules often reach states in which the implementations could differ.
#[test]
fn the_schedules_cover_the_interesting_cases() {
    let mut runner = TestRunner::new(cases(1));
    let mut sum = Seen::default();
    for _ in 0..50 {
        let tree = schedules(20..80).new_tree(&mut runner).expect("a schedule is generated");
        let seen = compared(&tree.current());
        sum.elections += seen.elections;
        sum.late += seen.late;
        sum.divergences += seen.divergences;
        sum.committed += seen.committed;
        sum.timers += seen.timers;
    }
    let figures = [sum.elections, sum.late, sum.divergences, sum.committed, sum.timers];
    assert!(figures.iter().all(|&figure| figure > 100), "{sum:?}");
}
