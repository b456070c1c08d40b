//! Runs the seeds and reports how they ended.

use std::collections::BTreeMap;

use proptest::test_runner::RngSeed;
use test_support::cases::cases;

use super::exceptions::{Exception, exception};
use super::monitor::Failure;
use super::run::Run;

/// The number of failed seeds that are described for each kind of failure.
const MAX_EXAMPLES: usize = 5;

/// Seeds that reach rare states, such as a leader that adds a server with a newer term, or a
/// configuration entry that exists only in messages.
const RARE_SEEDS: &[u64] = &[
    207_000_314,
    301_024_118,
    1_798_610_946_000_044,
    79_015_288_000_165,
    1_798_941_638_000_777,
    111_010_007_018,
    111_012_000_318,
    111_014_032_073,
    111_016_045_981,
    111_017_088_701,
];

/// How a run ended.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Outcome {
    Passed,
    Excused(Exception),
    Failed(Failure),
}

fn play(run: &mut Run) -> Result<(), Failure> {
    run.inject_faults()?;
    run.choose_core();
    run.settle()?;
    for _ in 0..run.random.below(3) {
        run.operate()?;
    }
    run.run_for(run.plan.steady_duration)?;
    run.settle()
}

fn outcome(run: &mut Run) -> Outcome {
    match play(run) {
        Ok(()) => Outcome::Passed,
        Err(
            failure @ (Failure::Unsafe | Failure::RemovedServerLeads | Failure::DeadServerPromoted),
        ) => Outcome::Failed(failure),
        Err(failure) => exception(run, failure).map_or(Outcome::Failed(failure), Outcome::Excused),
    }
}

#[test]
fn a_connected_majority_makes_progress() {
    if let Ok(seed) = std::env::var("LIVENESS_SEED") {
        let mut run = Run::new(seed.parse().expect("LIVENESS_SEED is a number"), true);
        let outcome = outcome(&mut run);
        return assert!(!matches!(outcome, Outcome::Failed(_)), "{outcome:?}: {}", run.describe());
    }
    let config = cases(1_000);
    let RngSeed::Fixed(base) = config.rng_seed else { unreachable!("the seed is always fixed") };
    let mut counts = BTreeMap::new();
    let mut simulated = 0;
    let usual =
        (0..config.cases).map(|case| base.wrapping_mul(1_000_000).wrapping_add(case.into()));
    for seed in usual.chain(RARE_SEEDS.iter().copied()) {
        let mut run = Run::new(seed, false);
        let outcome = outcome(&mut run);
        simulated += run.cluster.now();
        let count = counts.entry(outcome).or_insert(0);
        *count += 1;
        if matches!(outcome, Outcome::Failed(_)) && *count <= MAX_EXAMPLES {
            println!("LIVENESS_SEED={seed} {outcome:?}: {}\n", run.describe());
        }
    }
    println!("{counts:?} in {} simulated minutes", simulated / 60_000_000);
    assert!(!counts.keys().any(|it| matches!(it, Outcome::Failed(_))), "{counts:?}");
    let passed = counts.get(&Outcome::Passed).copied().unwrap_or(0);
    assert!(passed >= config.cases as usize * 9 / 10, "too many runs are excused: {counts:?}");
}
