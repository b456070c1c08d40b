//! Checks that every comparison printed in a transcript is true.

use proptest::prelude::*;
use script::transcript;
use test_support::cases::cases;
use test_support::schedule::{Schedule, all_features};

/// Parses a term, or an `index@term` as a key that orders logs by how up-to-date they are.
fn rank(word: &str) -> (u64, u64) {
    let number = |digits: &str| {
        digits.trim_matches(|c: char| !c.is_ascii_digit()).parse().expect("the operand is a number")
    };
    word.split_once('@')
        .map_or_else(|| (number(word), 0), |(index, term)| (number(term), number(index)))
}

fn transcript_of(schedule: &Schedule) -> String {
    let (mut cluster, mut events) = (schedule.cluster(), Vec::new());
    for act in &schedule.acts {
        act.apply(&mut cluster, &mut events, &mut |_, _| {});
    }
    transcript::text(&events)
}

proptest! {
    #![proptest_config(cases(100))]

    #[test]
    fn every_printed_comparison_is_true(schedule in all_features(40..100)) {
        for line in transcript_of(&schedule).lines() {
            let words: Vec<&str> = line.split(' ').collect();
            for window in words.windows(3) {
                if let [left, "<", right] = window {
                    prop_assert!(rank(left) < rank(right), "{}", line);
                }
            }
            if let Some((_, reason)) = line.split_once(" instead of ") {
                let ours = words[words.iter().position(|word| *word == "instead").unwrap_or(1) - 1];
                let (ours, prev) = (rank(ours), rank(reason.split(' ').next().unwrap_or_default()));
                prop_assert!(ours.1 == prev.1 && ours.0 != prev.0, "{}", line);
            }
            if let Some((before, after)) = line.split_once(" in a log up to ") {
                let missing = rank(before.rsplit(' ').next().unwrap_or_default());
                let last = rank(after.split(' ').next().unwrap_or_default());
                prop_assert!(last.1 < missing.1, "{}", line);
            }
        }
    }
}
