//! The same seed and commands always produce the same run.

use proptest::prelude::*;
use test_support::schedule::schedules;
use test_support::transcripts;

use super::cases;

proptest! {
    #![proptest_config(cases(150))]

    #[test]
    fn the_same_schedule_produces_the_same_events(schedule in schedules(50..200)) {
        let run = || {
            let mut cluster = schedule.cluster();
            let mut events = Vec::new();
            for action in &schedule.actions {
                action.apply(&mut cluster, &mut events, &mut |_, _| {});
            }
            (cluster, events)
        };
        prop_assert!(run() == run());
    }

    #[test]
    fn a_clone_continues_like_the_original(schedule in schedules(50..200), at in 0.0..1.0_f64) {
        let (before, after) =
            schedule.actions.split_at((schedule.actions.len() as f64 * at) as usize);
        let mut original = schedule.cluster();
        for action in before {
            action.apply(&mut original, &mut Vec::new(), &mut |_, _| {});
        }
        let mut clone = original.clone();
        let [events, clone_events] = [&mut original, &mut clone].map(|cluster| {
            let mut events = Vec::new();
            for action in after {
                action.apply(cluster, &mut events, &mut |_, _| {});
            }
            events
        });
        prop_assert!(events == clone_events && original == clone);
    }
}

/// `wasm_determinism.rs` checks the same digests in WebAssembly.
#[test]
fn fixed_runs_match_their_digests() {
    transcripts::check();
}
