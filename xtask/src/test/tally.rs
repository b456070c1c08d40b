//! Parses the output of test runners to count how many tests passed and failed.

use std::{fmt, ops::AddAssign};

/// The number of tests that passed and the number that failed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TestTally {
    pub passed: u32,
    pub failed: u32,
}

impl TestTally {
    /// Parses a runner's summary line, `test result: ok. 5 passed; 0 failed; …`. Returns `None` for
    /// any other line.
    pub fn from_line(line: &str) -> Option<TestTally> {
        let (_, counts) = line.split_once("test result: ")?;
        Some(TestTally { passed: count(counts, "passed")?, failed: count(counts, "failed")? })
    }

    /// Returns the number of tests that ran.
    pub fn ran(self) -> u32 {
        self.passed + self.failed
    }
}

impl AddAssign for TestTally {
    fn add_assign(&mut self, other: TestTally) {
        self.passed += other.passed;
        self.failed += other.failed;
    }
}

/// Formats the final summary line, which CI parses.
impl fmt::Display for TestTally {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} passed, {} failed", self.passed, self.failed)
    }
}

/// Parses the number before `word`, as in `5 passed;`.
fn count(counts: &str, word: &str) -> Option<u32> {
    let mut before = counts.split([' ', ';']).rev().skip_while(|part| *part != word).skip(1);
    before.next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_a_successful_run() {
        let line = "test result: ok. 5 passed; 0 failed; 1 ignored; 0 measured; 2 filtered out; \
                    finished in 0.03s";
        assert_eq!(TestTally::from_line(line), Some(TestTally { passed: 5, failed: 0 }));
    }

    #[test]
    fn parses_a_failed_run() {
        let line = "test result: FAILED. 12 passed; 3 failed; 0 ignored; 0 filtered out";
        assert_eq!(TestTally::from_line(line), Some(TestTally { passed: 12, failed: 3 }));
    }

    #[test]
    fn ignores_color_codes() {
        let line = "test result: \u{1b}[32mok\u{1b}[m. 7 passed; 0 failed; 0 ignored";
        assert_eq!(TestTally::from_line(line), Some(TestTally { passed: 7, failed: 0 }));
    }

    #[test]
    fn ignores_other_lines() {
        for line in ["", "running 5 tests", "test a ... ok", "test result: pending", "5 passed"] {
            assert_eq!(TestTally::from_line(line), None, "{line}");
        }
    }

    #[test]
    fn tallies_add_up() {
        let mut sum = TestTally { passed: 1, failed: 0 };
        sum += TestTally { passed: 2, failed: 3 };
        assert_eq!(sum.ran(), 6);
        assert_eq!(sum.to_string(), "3 passed, 3 failed");
    }
}
