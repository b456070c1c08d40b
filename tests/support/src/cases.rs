//! Provides the seeds of all random tests. The number of cases and the seed are both fixed, unless
//! `PROPTEST_CASES` or `PROPTEST_RNG_SEED` overrides them.

use std::fmt::Debug;
use std::ops::Add;

use proptest::test_runner::{Config, RngSeed};

/// The usual run has one in this many cases. `cargo xtask fuzz` has them all.
const SAMPLE: u32 = 4;

/// Returns a config that runs `depth` cases with [fresh seeds](has_fresh_seeds), and a quarter of them otherwise.
pub fn cases(depth: u32) -> Config {
    all_cases(if has_fresh_seeds() { depth } else { depth.div_ceil(SAMPLE) })
}

/// Returns a config that runs `default_cases` cases with any seeds. It is for a test that also checks which
/// situations its cases reach.
pub fn all_cases(default_cases: u32) -> Config {
    let from_env = Config::default();
    let rng_seed = match from_env.rng_seed {
        RngSeed::Random => RngSeed::Fixed(20_141_010),
        fixed => fixed,
    };
    let is_overridden = std::env::var_os("PROPTEST_CASES").is_some();
    let cases = if is_overridden { from_env.cases } else { default_cases };
    Config { cases, rng_seed, failure_persistence: None, ..from_env }
}

/// Returns the `usual` seeds, or as many fresh ones if `PROPTEST_RNG_SEED` is set. Fresh seeds are
/// shifted by less than 2³⁰, so they still fit in 32 bits.
pub fn seeds<T, I>(usual: I) -> impl Iterator<Item = T> + Clone
where
    T: TryFrom<u64, Error: Debug> + Add<Output = T>,
    I: Iterator<Item = T> + Clone,
{
    let shift = match Config::default().rng_seed {
        RngSeed::Random => 0,
        // Fibonacci hashing keeps the ranges of consecutive rounds far apart.
        RngSeed::Fixed(seed) => seed.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 34,
    };
    usual.map(move |seed| seed + T::try_from(shift).expect("a seed has at least 32 bits"))
}

/// Returns whether the seeds are fresh. A test that its usual cases are varied enough says nothing
/// about the product, and a small sample of fresh cases can fail it by chance.
pub fn has_fresh_seeds() -> bool {
    matches!(Config::default().rng_seed, RngSeed::Fixed(_))
}
