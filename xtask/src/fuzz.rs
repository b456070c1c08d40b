//! `cargo xtask fuzz`: runs the native tests with fresh seeds and all of their cases, for a given number of minutes.
//!
//! It runs all of them, so that there is no list to keep up to date. Seeded tests get their seeds from
//! `test_support::cases`, and `tidy` checks that they do.

use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use anyhow::{Context, Result, bail};
use lexopt::{Arg, ValueExt};

use crate::shell;

const DEFAULT_MINUTES: u64 = 10;

/// The longest allowed duration: one week.
const MAX_MINUTES: u64 = 7 * 24 * 60;

/// Runs the tests with one new seed after another until the time is up.
///
/// # Errors
/// Fails if an argument is invalid or a test fails. The error includes the failing seed.
pub fn run(arguments: lexopt::Parser) -> Result<()> {
    let minutes = minutes(arguments)?;
    let deadline = Instant::now() + Duration::from_secs(60 * minutes);
    let first_seed = SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, |now| now.as_secs());
    let mut seeds_tried = 0;
    while seeds_tried == 0 || Instant::now() < deadline {
        try_seed(first_seed + seeds_tried)?;
        seeds_tried += 1;
    }
    say!("No failures. Seeds tried: {seeds_tried}, starting at {first_seed}.");
    Ok(())
}

fn minutes(mut arguments: lexopt::Parser) -> Result<u64> {
    let mut minutes = DEFAULT_MINUTES;
    while let Some(argument) = arguments.next()? {
        match argument {
            Arg::Long("minutes") => {
                minutes = arguments.value()?.parse().context("--minutes takes a whole number")?;
            }
            other => return Err(other.unexpected().into()),
        }
    }
    if !(1..=MAX_MINUTES).contains(&minutes) {
        bail!("--minutes must be between 1 and {MAX_MINUTES}");
    }
    Ok(minutes)
}

fn try_seed(seed: u64) -> Result<()> {
    say!("\n=== seed {seed}");
    let mut command = shell::cargo();
    command.args(["test", "--quiet", "--workspace", "--tests", "--no-fail-fast"]);
    command.env("PROPTEST_RNG_SEED", seed.to_string());
    shell::run(&mut command).with_context(|| {
        format!("a test failed; reproduce it with `PROPTEST_RNG_SEED={seed} cargo test --workspace TEST`")
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse_minutes(arguments: &[&str]) -> Result<u64> {
        minutes(lexopt::Parser::from_args(arguments))
    }

    #[test]
    fn minutes_must_be_a_number_in_range() {
        assert_eq!(parse_minutes(&[]).ok(), Some(DEFAULT_MINUTES));
        assert_eq!(parse_minutes(&["--minutes", "3"]).ok(), Some(3));
        for wrong in [&["--minutes", "0"][..], &["--minutes", "x"], &["--minutes"], &["3"]] {
            assert!(parse_minutes(wrong).is_err(), "{wrong:?}");
        }
    }
}
