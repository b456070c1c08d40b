//! The state that the steps of `cargo xtask test` share, and how they start a test runner.

use std::{ffi::OsString, process::Command, time::Duration};

use anyhow::{Result, bail};

use super::{
    skips::{self, OptionalNeed},
    tally::TestTally,
};
use crate::{
    shell,
    tools::{missing::Missing, toolbox::Toolbox},
};

/// The options of a test runner that the next word belongs to.
const OPTIONS_WITH_VALUE: [&str; 4] = ["--skip", "--test-threads", "--color", "--format"];

/// One run of the command.
#[derive(Default)]
pub struct Session {
    pub toolbox: Toolbox,
    pub missing: Missing,
    pub update: bool,
    pub runner_arguments: Vec<OsString>,
    pub tally: TestTally,
    /// The duration of each step that has passed.
    pub times: Vec<(&'static str, Duration)>,
}

impl Session {
    /// Returns a Cargo command with the tools in its `PATH`.
    pub fn cargo(&self, arguments: &[&str]) -> Command {
        let mut command = shell::cargo();
        command.args(arguments);
        self.toolbox.add_to_path(&mut command);
        if self.update {
            // Both `expect-test` and the golden files honor this variable.
            command.env("UPDATE_EXPECT", "1");
        }
        command
    }

    /// Returns whether the user has selected tests by name.
    pub fn has_name_filter(&self) -> bool {
        let mut words = self.runner_arguments.iter();
        while let Some(word) = words.next() {
            if OPTIONS_WITH_VALUE.iter().any(|option| word == option) {
                words.next();
            } else if !word.to_string_lossy().starts_with('-') {
                return true;
            }
        }
        false
    }

    /// Returns the arguments for a test runner. The user's arguments come first, followed by a
    /// `--skip` for each group of tests whose prerequisite is missing.
    pub fn filters(&self, optional: &[OptionalNeed]) -> Vec<OsString> {
        let tests = skips::unmet(optional, &self.missing).into_iter().flat_map(|it| it.tests);
        let skips = tests.flat_map(|test| ["--skip", test]).map(OsString::from);
        self.runner_arguments.iter().cloned().chain(skips).collect()
    }

    /// Runs a test runner and counts its tests. Fails if no test ran, since the step would then
    /// prove nothing.
    pub fn count_tests(&mut self, command: &mut Command, arguments: Vec<OsString>) -> Result<()> {
        if !arguments.is_empty() {
            command.arg("--").args(arguments);
        }
        let mut tally = TestTally::default();
        let result = shell::run_streaming(command, |line| {
            tally += TestTally::from_line(line).unwrap_or_default();
        });
        self.tally += tally;
        result?;
        if tally.ran() == 0 {
            bail!("no test ran");
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_filter_may_follow_an_option_but_is_not_its_value() {
        let has_filter = |words: &str| {
            let runner_arguments = words.split(' ').map(OsString::from).collect();
            Session { runner_arguments, ..Session::default() }.has_name_filter()
        };
        assert!(has_filter("screens") && has_filter("--skip room --exact screens"));
        assert!(!has_filter("--nocapture") && !has_filter("--skip room"));
    }
}
