//! Checks that every comparison in a transcript, such as `stale term 1 < 2`, is true.

use proptest::prelude::*;
use script::transcript;
use test_support::cases::cases;
use test_support::schedule::{Schedule, all_features};

/// A term or an `index@term`, ordered the way logs are compared (§5.4.1).
#[derive(PartialEq, PartialOrd)]
struct Operand {
    term: u64,
    index: u64,
}

fn operand(word: &str) -> Operand {
    let number = |digits: &str| {
        digits.trim_matches(|c: char| !c.is_ascii_digit()).parse().expect("the operand is a number")
    };
    let (index, term) = word.split_once('@').unwrap_or(("0", word));
    Operand { term: number(term), index: number(index) }
}

/// Returns the words on both sides of `operator` in the reason of a rejected or ignored message.
fn operands(line: &str, operator: &str) -> Option<(Operand, Operand)> {
    if !(line.contains(" refuses the ") || line.contains(" ignores the ")) {
        return None;
    }
    let (before, after) = line.split_once(operator)?;
    Some((operand(before.rsplit(' ').next()?), operand(after.split(' ').next()?)))
}

fn transcript_of(schedule: &Schedule) -> String {
    let (mut cluster, mut events) = (schedule.cluster(), Vec::new());
    for action in &schedule.actions {
        action.apply(&mut cluster, &mut events, &mut |_, _| {});
    }
    transcript::text(&events)
}

proptest! {
    #![proptest_config(cases(100))]

    #[test]
    fn every_printed_comparison_is_true(schedule in all_features(40..100)) {
        for line in transcript_of(&schedule).lines() {
            if let Some((left, right)) = operands(line, " < ") {
                prop_assert!(left < right, "{}", line);
            }
            if let Some((ours, prev)) = operands(line, " instead of ") {
                prop_assert!(ours.index == prev.index && ours.term != prev.term, "{}", line);
            }
            if let Some((missing, last)) = operands(line, " in a log up to ") {
                prop_assert!(last.index < missing.index, "{}", line);
            }
        }
    }
}
