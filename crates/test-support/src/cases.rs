//! Configures the property tests. The number of cases and the seed are both fixed, unless
//! `PROPTEST_CASES` or `PROPTEST_RNG_SEED` overrides them.

use proptest::test_runner::{Config, RngSeed};

/// Returns a config that runs `default_cases` cases, unless `PROPTEST_CASES` sets a different
/// number.
pub fn cases(default_cases: u32) -> Config {
    let from_env = Config::default();
    let rng_seed = match from_env.rng_seed {
        RngSeed::Random => RngSeed::Fixed(20_141_010),
        fixed => fixed,
    };
    let is_overridden = std::env::var_os("PROPTEST_CASES").is_some();
    let cases = if is_overridden { from_env.cases } else { default_cases };
    Config { cases, rng_seed, failure_persistence: None, ..from_env }
}
