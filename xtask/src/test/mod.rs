//! `cargo xtask test`: runs the checks and tests.
//!
//! The work is divided into named [`steps`]. The lints and the native tests run in this process, while a second
//! process builds the page and tests it in browsers.

mod background;
pub mod compiler;
mod runners;
mod session;
mod skips;
mod steps;
mod strictness;
mod tally;

use std::{
    env,
    ffi::OsString,
    time::{Duration, Instant},
};

use anyhow::{Context, Result, anyhow, bail};

use self::{
    background::Background,
    session::Session,
    steps::{Lane, TestStep, select},
    tally::TestTally,
};
pub use self::{runners::build_host, steps::step_names};
use crate::tools::{Need, missing::Missing, platform::Platform, toolbox::Toolbox};

/// The option that rewrites snapshots and golden files.
const UPDATE: &str = "--update";

/// The steps that have snapshots. [`UPDATE`] runs these if the user does not specify any steps.
const SNAPSHOT_STEPS: [&str; 2] = ["native", "browser"];

/// Runs the steps named in the arguments, or the usual ones, and stops at the first failure. Steps
/// that are already running in the background are allowed to finish.
///
/// # Errors
/// Fails if a step name is unknown or a step fails. In CI, any missing prerequisite is also an
/// error. Outside CI, it is an error only if it blocks a step that the user asked for by name.
/// Otherwise, the affected tests are skipped and listed in the summary.
pub fn run(arguments: lexopt::Parser) -> Result<()> {
    let Options { names, update, runner_arguments } = parse(arguments)?;
    let mut steps = select(&names)?;
    let (toolbox, missing) = prepare(&steps, names.iter().any(|name| name != steps::RELEASE))?;
    let skipped = skipped(&steps, &missing);
    steps.retain(|step| step.blockers(&missing).is_empty());
    let mut session = Session { toolbox, missing, update, runner_arguments, ..Session::default() };
    let result = session.run_all(&steps);
    summarize(&session.times, &skipped, session.tally);
    if !skipped.is_empty() {
        say!("The run was incomplete. Missing: {}.", session.missing.names().join(", "));
    }
    result
}

/// Reports what the system lacks, and only then installs the tools of the steps that can run.
fn prepare(steps: &[&'static TestStep], are_named: bool) -> Result<(Toolbox, Missing)> {
    let mut reported = Vec::new();
    let mut report = |missing: &Missing| {
        if missing.names() == reported {
            return Ok(());
        }
        reported = missing.names();
        let advice = missing.describe(Platform::current());
        let is_blocked = steps.iter().any(|step| !step.blockers(missing).is_empty());
        if (are_named && is_blocked) || skips::is_ci(env::var("CI").ok().as_deref()) {
            bail!(advice);
        }
        say!("warning: {advice}");
        Ok(())
    };
    let mut toolbox = Toolbox::default();
    let needs: Vec<Need> = steps.iter().flat_map(|step| step.all_needs()).collect();
    let mut missing = toolbox.prepare_system(&needs);
    report(&missing)?;
    for step in steps {
        if step.blockers(&missing).is_empty() {
            toolbox.install(step.all_needs(), &mut missing);
            report(&missing)?;
        }
    }
    Ok((toolbox, missing))
}

/// Records the README's animation. The recorder needs the same setup as the browser tests, so it is
/// written as an `#[ignore]`d browser test.
///
/// # Errors
/// Fails if any argument is given, or if the recording fails.
pub fn animation(mut arguments: lexopt::Parser) -> Result<()> {
    if let Some(argument) = arguments.next()? {
        return Err(argument.unexpected().into());
    }
    run(lexopt::Parser::from_args(["published", "--", "animation::", "pictures::", "--ignored"]))
}

/// Describes each step and each group of tests that cannot run.
fn skipped(steps: &[&TestStep], missing: &Missing) -> Vec<String> {
    let mut lines = Vec::new();
    for step in steps {
        let (name, blockers) = (step.name, step.blockers(missing));
        if blockers.is_empty() {
            lines.extend(skips::unmet(step.optional, missing).iter().map(|it| {
                format!("{name:>12}  skipped {}: needs {}", it.tests.join(", "), it.need.name())
            }));
        } else {
            lines.push(format!("{name:>12}  skipped: needs {}", blockers.join(", ")));
        }
    }
    lines
}

/// Splits the steps into `[first, foreground, background]`. There is a background only if it has something to run
/// beside.
fn split_into_lanes(steps: &[&'static TestStep]) -> [Vec<&'static TestStep>; 3] {
    let in_lane = |lane| steps.iter().copied().filter(|step| step.lane == lane).collect::<Vec<_>>();
    match [Lane::First, Lane::Foreground, Lane::Background].map(in_lane) {
        [first, foreground, background] if foreground.is_empty() => [first, background, foreground],
        lanes => lanes,
    }
}

/// The parsed command-line arguments.
#[derive(Debug, Default, PartialEq, Eq)]
struct Options {
    /// The steps to run. If the list is empty, all steps run.
    names: Vec<String>,
    /// Whether to rewrite snapshots and golden files instead of comparing against them.
    update: bool,
    /// The arguments after `--`, which go to the test runners.
    runner_arguments: Vec<OsString>,
}

fn parse(mut arguments: lexopt::Parser) -> Result<Options> {
    let mut words = arguments.raw_args()?;
    let mut options = Options::default();
    for word in words.by_ref().take_while(|word| word != "--") {
        let name = word.to_string_lossy();
        if name == UPDATE {
            options.update = true;
            continue;
        }
        if name.starts_with('-') {
            bail!("unknown option `{name}`; put arguments for the test runners after `--`");
        }
        options.names.push(name.into_owned());
    }
    if options.update && options.names.is_empty() {
        options.names = SNAPSHOT_STEPS.map(String::from).into();
    }
    options.runner_arguments = words.collect();
    Ok(options)
}

/// Prints the duration of each step, what was skipped, and the test counts.
fn summarize(times: &[(&str, Duration)], skipped: &[String], tally: TestTally) {
    say!("");
    for (name, time) in times {
        say!("{name:>12}  ok  {:6.1} s", time.as_secs_f64());
    }
    for line in skipped {
        say!("{line}");
    }
    if tally.ran() > 0 {
        say!("\n{tally}");
    }
}

impl Session {
    fn run_all(&mut self, steps: &[&'static TestStep]) -> Result<()> {
        let [first, foreground, background] = split_into_lanes(steps);
        first.iter().try_for_each(|step| self.run(step))?;
        if background.is_empty() {
            return foreground.iter().try_for_each(|step| self.run(step));
        }
        let names = background.iter().map(|step| step.name);
        let update = self.update.then_some(UPDATE);
        let words =
            ["test"].into_iter().chain(update).chain(names).chain(["--"]).map(OsString::from);
        let process =
            Background::start(&words.chain(self.runner_arguments.clone()).collect::<Vec<_>>())?;
        let result = foreground.iter().try_for_each(|step| self.run(step));
        if let Err(error) = &result {
            say!("error: {error:#}\nWaiting for the background steps; press Ctrl-C to stop them.");
        }
        let start = Instant::now();
        let background_result = process.finish(|line| {
            say!("{line}");
            self.tally += TestTally::from_line(line).unwrap_or_default();
        });
        if background_result.is_ok() {
            self.times.push(("background", start.elapsed()));
        }
        result.and(background_result.context("a background step failed; see its output above"))
    }

    /// Runs one step and records its duration.
    fn run(&mut self, step: &TestStep) -> Result<()> {
        say!("\n=== {}: {}", step.name, step.about);
        let start = Instant::now();
        (step.run)(self).map_err(|error| {
            let name = step.name;
            anyhow!("step `{name}` failed: {error:#}; rerun it with `cargo xtask test {name}`")
        })?;
        let time = start.elapsed();
        say!("=== {}: ok in {:.1} s", step.name, time.as_secs_f64());
        self.times.push((step.name, time));
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tools;

    #[test]
    fn page_steps_run_in_parallel_with_the_others() {
        let lanes = |names: &[&str]| {
            let names: Vec<String> = names.iter().map(|&name| name.to_owned()).collect();
            let lanes = split_into_lanes(&select(&names).expect("all exist"));
            lanes.map(|lane| lane.iter().map(|step| step.name).collect::<Vec<_>>().join(" "))
        };
        assert_eq!(lanes(&[]), ["fmt biome", "clippy native", "page browser"]);
        assert_eq!(lanes(&["browser"]), ["", "page browser", ""]);
    }

    #[test]
    fn arguments_after_the_dashes_go_to_the_runners() {
        let words = ["native", "--", "elects", "--nocapture"];
        let options = parse(lexopt::Parser::from_args(words)).expect("the arguments are valid");
        assert_eq!(options.names, ["native"]);
        assert_eq!(options.runner_arguments, ["elects", "--nocapture"]);
    }

    #[test]
    fn update_defaults_to_the_steps_with_snapshots() {
        let names = |args: &[&str]| {
            let options = parse(lexopt::Parser::from_args(args)).expect("the arguments are valid");
            assert!(options.update);
            options.names
        };
        assert_eq!(names(&["--update"]), ["native", "browser"]);
        assert_eq!(names(&["native", "--update"]), ["native"]);
    }

    #[test]
    fn only_update_sets_update_expect() {
        for update in [false, true] {
            let session = Session { update, ..Session::default() };
            let variable = ("UPDATE_EXPECT".as_ref(), Some("1".as_ref()));
            assert_eq!(session.cargo(&["test"]).get_envs().any(|it| it == variable), update);
        }
    }

    #[test]
    fn a_missing_program_skips_only_the_tests_that_need_it() {
        let mut missing = Missing::default();
        missing.add(Need::System(&tools::GO), String::new());
        missing.add(Need::System(&tools::XVFB), String::new());
        let steps = select(&["native", "release"].map(String::from)).expect("both exist");
        expect_test::expect![["
            native  skipped trace_go_, traces_from_the_go_lab: needs Go
            webkit  skipped: needs Xvfb"]]
        .assert_eq(skipped(&steps, &missing).join("\n").replace("      ", "").as_str());
        missing.add(Need::Tool(&tools::WASM_OPT), String::new());
        let runnable = steps.iter().filter(|step| step.blockers(&missing).is_empty());
        assert_eq!(runnable.map(|step| step.name).next_back(), Some("wasm"));
        let session = Session { missing, ..Session::default() };
        assert_eq!(
            session.filters(skips::NATIVE),
            ["--skip", "trace_go_", "--skip", "traces_from_the_go_lab"]
        );
    }

    #[test]
    fn rejects_unknown_options() {
        parse(lexopt::Parser::from_args(["--fast"])).expect_err("the option is unknown");
    }
}
