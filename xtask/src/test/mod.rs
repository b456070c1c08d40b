//! `cargo xtask test`: runs all checks and tests, exactly as CI does.
//!
//! The work is divided into the named [`STEPS`]. The lints run first. After them, the native and
//! WebAssembly tests run in this process, while a second process builds the page and tests it in
//! browsers.

mod background;
mod skips;
mod strictness;
mod tally;

use std::{
    collections::BTreeMap,
    env::{self, consts::EXE_SUFFIX},
    ffi::OsString,
    fs,
    path::{Path, PathBuf},
    process::Command,
    thread,
    time::{Duration, Instant},
};

use anyhow::{Context, Result, anyhow, bail};

use self::{background::Background, skips::OptionalNeed, strictness::Strictness, tally::TestTally};
use crate::{
    browser::{
        chromedriver::{self, Driver},
        server::StaticServer,
    },
    dist::{self, budget},
    package,
    project::{self, PAGE_PACKAGE},
    shell,
    tools::{self, Need, missing::Missing, platform::Platform, toolbox::Toolbox, trunk},
};

/// A named step and its prerequisites.
struct TestStep {
    name: &'static str,
    about: &'static str,
    /// A step that must run first because this one uses its output.
    depends_on: Option<&'static str>,
    /// The prerequisites of the whole step. If one is missing, the step cannot run.
    needs: &'static [&'static [Need]],
    /// The prerequisites that only some of the step's tests need.
    optional: &'static [OptionalNeed],
    run: fn(&mut Session) -> Result<()>,
}

/// All steps, ordered so that the quickest feedback comes first.
const STEPS: &[TestStep] = &[
    TestStep {
        name: "fmt",
        about: "check formatting",
        depends_on: None,
        needs: &[&[Need::Component(&tools::RUSTFMT)]],
        optional: &[],
        run: fmt,
    },
    TestStep {
        name: "biome",
        about: "lint the scripts and stylesheets",
        depends_on: None,
        needs: &[&[Need::Tool(&tools::BIOME)]],
        optional: &[],
        run: biome,
    },
    TestStep {
        name: "clippy",
        about: "lint the native targets",
        depends_on: None,
        needs: &[LINTER],
        optional: &[],
        run: clippy,
    },
    TestStep {
        name: "clippy-wasm",
        about: "lint the WebAssembly targets",
        depends_on: None,
        needs: &[LINTER, WASM],
        optional: &[],
        run: clippy_wasm,
    },
    TestStep {
        name: "docs",
        about: "build the API docs, denying warnings",
        depends_on: None,
        needs: &[],
        optional: &[],
        run: docs,
    },
    TestStep {
        name: NATIVE,
        about: "run the unit, integration and doc tests",
        depends_on: None,
        needs: &[],
        optional: skips::NATIVE,
        run: native,
    },
    TestStep {
        name: "wasm",
        about: "run the WebAssembly tests in a browser",
        depends_on: None,
        needs: &[WASM, &[Need::Tool(&tools::WASM_BINDGEN)], BROWSER],
        optional: &[],
        run: wasm,
    },
    TestStep {
        name: DIST,
        about: "build the release page and check its download budget",
        depends_on: None,
        needs: &[trunk::NEEDS_RELEASE],
        optional: &[],
        run: release,
    },
    TestStep {
        name: "package",
        about: "pack the release files, unpack them elsewhere and run the binary",
        depends_on: Some(DIST),
        needs: &[],
        optional: &[],
        run: release_files,
    },
    TestStep {
        name: "browser",
        about: "test the release page in Chromium",
        depends_on: Some(DIST),
        needs: &[BROWSER, &[Need::Tool(&tools::AXE), Need::Tool(&tools::REVEAL)]],
        optional: skips::BROWSER,
        run: browser,
    },
    TestStep {
        name: "firefox",
        about: "run a short suite in Firefox",
        depends_on: Some(DIST),
        needs: &[&[
            Need::System(&tools::FIREFOX),
            Need::Tool(&tools::GECKODRIVER),
            Need::Tool(&tools::REVEAL),
        ]],
        optional: &[],
        run: |session| engine(session, "firefox"),
    },
    TestStep {
        name: "webkit",
        about: "run a short suite in WebKit, the engine of Safari",
        depends_on: Some(DIST),
        needs: &[&[
            Need::System(&tools::WEBKIT),
            Need::System(&tools::XVFB),
            Need::Tool(&tools::REVEAL),
        ]],
        optional: &[],
        run: |session| engine(session, "webkit"),
    },
];

/// A shortcut that is not part of the full run, which includes all of its checks.
const QUICK: TestStep = TestStep {
    name: "quick",
    about: "check formatting and run the native tests that need only Rust",
    depends_on: None,
    needs: &[&[Need::Component(&tools::RUSTFMT)]],
    optional: &[],
    run: quick,
};

impl TestStep {
    fn required(&self) -> impl Iterator<Item = Need> {
        self.needs.iter().copied().flatten().copied()
    }

    fn all_needs(&self) -> impl Iterator<Item = Need> {
        self.required().chain(self.optional.iter().map(|it| it.need))
    }

    /// Returns the missing prerequisites of this step and of the step that it depends on.
    fn blockers(&self, missing: &Missing) -> Vec<&'static str> {
        let dependency = STEPS.iter().filter(|step| Some(step.name) == self.depends_on);
        let needs = dependency.chain([self]).flat_map(TestStep::required);
        needs.filter(|need| missing.contains(*need)).map(Need::name).collect()
    }
}

const LINTER: &[Need] = &[Need::Component(&tools::CLIPPY)];
const WASM: &[Need] = &[Need::Target(tools::WASM_TARGET)];
const BROWSER: &[Need] = &[Need::System(&tools::BROWSER)];

/// The step that runs the native tests. The foreground steps start with this one and end just
/// before [`DIST`].
const NATIVE: &str = "native";

/// The step that builds the page. The steps from this one onward can run in the background.
const DIST: &str = "dist";

/// The option that rewrites snapshots and golden files.
const UPDATE: &str = "--update";

/// The steps that have snapshots. [`UPDATE`] runs these if the user does not specify any steps.
const SNAPSHOT_STEPS: [&str; 2] = [NATIVE, "browser"];

/// The package whose determinism tests also run in WebAssembly.
const WASM_TEST_PACKAGE: &str = "cluster";

/// The name of the CLI binary. Browser tests start it as the server for rooms (shared sessions).
const CLI_BINARY: &str = "raft-workshop";

/// The path to Chromium's headless shell on Debian. Most browser tests use it if it is installed.
const HEADLESS_SHELL: &str = "/usr/lib/chromium/chromium-headless-shell";

/// The lint flags for rustdoc. The API docs are for contributors and include private items, so
/// links to private items are allowed.
const DOC_LINTS: &str = "--allow rustdoc::private-intra-doc-links";

/// The pattern that selects the integration tests to run in WebAssembly.
const WASM_TESTS: &str = "wasm*";

/// The time limit for starting ChromeDriver, in seconds.
const DRIVER_TIMEOUT_S: &str = "30";

/// The time limit for one WebAssembly test binary, in seconds.
const WASM_TIMEOUT_S: &str = "300";

/// The name prefix of the browser tests that run in Firefox and WebKit.
const ENGINE_TEST_PREFIX: &str = "engines::";

/// The number of tests to show in the list of the slowest browser tests.
const SLOWEST_COUNT: usize = 10;

/// Returns the steps that can be named on the command line, in order.
fn known_steps() -> impl Iterator<Item = &'static TestStep> {
    [&QUICK].into_iter().chain(STEPS)
}

/// Returns the names of the steps, in order.
pub fn step_names() -> Vec<&'static str> {
    known_steps().map(|step| step.name).collect()
}

/// Runs the steps named in the arguments, or all of them, and stops at the first failure. Steps
/// that are already running in the background are allowed to finish.
///
/// # Errors
/// Fails if a step name is unknown or a step fails. In CI, any missing prerequisite is also an
/// error. Outside CI, it is an error only if it blocks a step that the user asked for by name.
/// Otherwise, the affected tests are skipped and listed in the summary.
pub fn run(arguments: lexopt::Parser) -> Result<()> {
    let Options { names, update, runner_arguments } = parse(arguments)?;
    let mut steps = select(&names)?;
    let (toolbox, missing) = prepare(&steps, !names.is_empty())?;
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
fn prepare(steps: &[&TestStep], are_named: bool) -> Result<(Toolbox, Missing)> {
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
    run(lexopt::Parser::from_args(["browser", "--", "--ignored", "animation::", "pictures::"]))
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

/// Splits the steps into `[first, foreground, background]`. The last two groups run in parallel
/// once the first has finished. This saves time because the native build and tests leave a core
/// idle about a quarter of the time.
fn split_into_groups<'a>(steps: &'a [&'static TestStep]) -> [&'a [&'static TestStep]; 3] {
    let position = |name| steps.iter().position(|step| step.name == name);
    match (position(NATIVE), position(DIST)) {
        (Some(native), Some(dist)) => [&steps[..native], &steps[native..dist], &steps[dist..]],
        _ => [steps, &[], &[]],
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

/// Returns the named steps and their dependencies in execution order, or all steps if `names` is
/// empty.
fn select(names: &[String]) -> Result<Vec<&'static TestStep>> {
    if names.is_empty() {
        return Ok(STEPS.iter().collect());
    }
    let mut wanted = Vec::new();
    for name in names {
        let Some(step) = known_steps().find(|step| step.name == name) else {
            bail!("unknown step `{name}`; expected one of: {}", step_names().join(", "))
        };
        wanted.extend([Some(step.name), step.depends_on].into_iter().flatten());
    }
    Ok(known_steps().filter(|step| wanted.contains(&step.name)).collect())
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

/// The state that the steps share.
#[derive(Default)]
struct Session {
    toolbox: Toolbox,
    missing: Missing,
    update: bool,
    runner_arguments: Vec<OsString>,
    tally: TestTally,
    /// The duration of each step that has passed.
    times: Vec<(&'static str, Duration)>,
}

impl Session {
    fn run_all(&mut self, steps: &[&'static TestStep]) -> Result<()> {
        let [first, foreground, background] = split_into_groups(steps);
        first.iter().try_for_each(|step| self.run(step))?;
        if background.is_empty() {
            return Ok(());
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

    /// Returns a Cargo command with the tools in its `PATH`.
    fn cargo(&self, arguments: &[&str]) -> Command {
        let mut command = shell::cargo();
        command.args(arguments);
        self.toolbox.add_to_path(&mut command);
        if self.update {
            // Both `expect-test` and the golden files honor this variable.
            command.env("UPDATE_EXPECT", "1");
        }
        command
    }

    /// Returns the arguments for a test runner. The user's arguments come first, followed by a
    /// `--skip` for each group of tests whose prerequisite is missing.
    fn filters(&self, optional: &[OptionalNeed]) -> Vec<OsString> {
        let tests = skips::unmet(optional, &self.missing).into_iter().flat_map(|it| it.tests);
        let skips = tests.flat_map(|test| ["--skip", test]).map(OsString::from);
        self.runner_arguments.iter().cloned().chain(skips).collect()
    }

    /// Runs a test runner and counts its tests. Fails if no test ran, since the step would then
    /// prove nothing.
    fn count_tests(&mut self, command: &mut Command, arguments: Vec<OsString>) -> Result<()> {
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

fn fmt(session: &mut Session) -> Result<()> {
    shell::run(&mut session.cargo(&["fmt", "--all", "--check"]))
        .context("the code is not formatted; run `cargo fmt --all`")
}

/// Lints the files that `biome.jsonc` selects.
fn biome(session: &mut Session) -> Result<()> {
    let mut command = session.toolbox.command("biome");
    shell::run(command.current_dir(project::root()).args(["lint", "--error-on-warnings"]))
}

fn clippy(session: &mut Session) -> Result<()> {
    // `--all-targets` would check each library a second time even if it has no unit tests.
    lint(session, &["--workspace", "--lib", "--bins", "--tests", "--examples"])?;
    // `--tests` omits the browser tests and page benchmarks, which Cargo only builds when
    // `--test` or `--bench` selects them.
    lint(session, &["--workspace", "--test", "*", "--bench", "*"])
}

fn clippy_wasm(session: &mut Session) -> Result<()> {
    let target =
        ["--package", PAGE_PACKAGE, "--package", WASM_TEST_PACKAGE, "--target", tools::WASM_TARGET];
    lint(session, &[&target[..], &["--lib", "--bins", "--test", WASM_TESTS]].concat())
}

fn lint(session: &Session, arguments: &[&str]) -> Result<()> {
    let lints = Strictness::current().lint_flags();
    shell::run(&mut session.cargo(&[&["clippy"], arguments, &["--"], &lints].concat()))
}

fn docs(session: &mut Session) -> Result<()> {
    let mut command =
        session.cargo(&["doc", "--workspace", "--no-deps", "--document-private-items"]);
    let lints = Strictness::current().lint_flags().join(" ");
    shell::run(command.env("RUSTDOCFLAGS", format!("{lints} {DOC_LINTS}")))
}

fn native(session: &mut Session) -> Result<()> {
    let mut filters = session.filters(skips::NATIVE);
    // The tests that need another program are marked as ignored, for plain `cargo test`.
    if !filters.iter().any(|it| it == "--ignored" || it == "--include-ignored") {
        filters.push("--include-ignored".into());
    }
    // Do not add a target filter such as `--all-targets`: Cargo would skip the doc tests.
    native_tests(session, &[], filters)
}

/// Leaves out the doc tests, which are compiled on every run, and every test that needs a program
/// besides Rust.
fn quick(session: &mut Session) -> Result<()> {
    fmt(session)?;
    native_tests(session, &["--tests"], session.filters(&[]))
}

fn native_tests(session: &mut Session, targets: &[&str], filters: Vec<OsString>) -> Result<()> {
    let mut command = session.cargo(&["test", "--workspace", "--no-fail-fast"]);
    command.args(targets);
    // The OS divides CPU time among threads, and the browsers that the background steps start have
    // many threads. Use several threads per core, so that the native tests get a fair share and do
    // not finish last.
    set_threads_per_core(&mut command, 4);
    session.count_tests(&mut command, filters)
}

fn set_threads_per_core(command: &mut Command, tests: usize) {
    let cores = thread::available_parallelism().map_or(1, usize::from);
    command.env("RUST_TEST_THREADS", (cores * tests).to_string());
}

fn wasm(session: &mut Session) -> Result<()> {
    let target = ["--package", WASM_TEST_PACKAGE, "--target", tools::WASM_TARGET];
    let tests = ["--no-fail-fast", "--test", WASM_TESTS];
    // Build without optimization. The tests only take seconds, whereas optimizing every crate for
    // them would take a minute.
    let test = ["test", "--profile", "dev", "--config", "profile.dev.opt-level=0"];
    let mut command = session.cargo(&[&test[..], &target[..], &tests[..]].concat());
    command
        .env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", "wasm-bindgen-test-runner")
        .env("CHROMEDRIVER", chromedriver::PROGRAM)
        .env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", chromedriver::write_capabilities()?)
        .env("WASM_BINDGEN_TEST_DRIVER_TIMEOUT", DRIVER_TIMEOUT_S)
        .env("WASM_BINDGEN_TEST_TIMEOUT", WASM_TIMEOUT_S);
    session.count_tests(&mut command, session.filters(&[]))
}

/// Builds the release page and checks its download budget.
fn release(session: &mut Session) -> Result<()> {
    dist::build(&session.toolbox)?;
    let files = dist::page_files(&project::dist_dir())?;
    Strictness::current().enforce(budget::check(&project::dist_dir(), &files))
}

/// Builds the CLI binary as a side effect of `cargo test --no-run`, and returns its path. This reuses
/// what was compiled for the native tests, whereas `cargo build` would enable different features and
/// recompile everything.
///
/// # Errors
/// Fails if the build does.
pub fn build_host() -> Result<PathBuf> {
    shell::run(shell::cargo().args(["test", "--workspace", "--test", "program", "--no-run"]))?;
    Ok(project::target_dir()?.join("debug").join(format!("{CLI_BINARY}{EXE_SUFFIX}")))
}

/// Packages the debug binary with the page, and checks that the packaged files work.
fn release_files(_: &mut Session) -> Result<()> {
    build_host()?;
    package::smoke_test()
}

/// Returns the command that runs the browser tests, with the settings that all browsers share.
fn browser_tests(session: &Session) -> Result<Command> {
    let host = build_host()?;
    // With `--workspace`, Cargo enables the same features as it does for the native tests, so it
    // can reuse that build.
    let mut command = session.cargo(&["test", "--workspace", "--test", "browser"]);
    command.env("RAFT_WORKSHOP_HOST", host).env("RAFT_WORKSHOP_DIST", project::dist_dir());
    command.env("RAFT_WORKSHOP_REVEAL", tools::REVEAL.package_dir()?);
    Ok(command)
}

/// Runs a short suite of browser tests in Firefox or WebKit. Each test starts its own web server
/// and browser.
fn engine(session: &mut Session, name: &str) -> Result<()> {
    let mut command = browser_tests(session)?;
    set_threads_per_core(&mut command, 1);
    command.envs(tools::FIREFOX.find().map(|path| ("RAFT_WORKSHOP_FIREFOX", path)));
    session.count_tests(&mut command, engine_filters(name, &session.runner_arguments))
}

/// Rewrites the user's test runner arguments so that they select only one browser engine's tests.
/// The leading arguments are name filters, and each gets the engine's prefix: `menus` becomes
/// `engines::webkit::menus`. The options after them are unchanged.
fn engine_filters(name: &str, given: &[OsString]) -> Vec<OsString> {
    let count = given.iter().take_while(|it| !it.to_string_lossy().starts_with('-')).count();
    let (filters, options) = given.split_at(count);
    let filters = if filters.is_empty() { &[OsString::new()] } else { filters };
    let filters =
        filters.iter().map(|it| format!("{ENGINE_TEST_PREFIX}{name}::{}", it.display()).into());
    filters.chain(options.iter().cloned()).collect()
}

/// Serves the release page, starts ChromeDriver and runs the browser tests against them.
fn browser(session: &mut Session) -> Result<()> {
    let mut command = browser_tests(session)?;
    // A browser's threads wake each other constantly. Batch scheduling avoids many of the resulting
    // context switches, and makes the tests about 5% faster.
    shell::prefer_throughput();
    let server = StaticServer::start(project::dist_dir())?;
    let driver = Driver::start()?;
    chromedriver::set_environment(&mut command, &server, &driver);
    if Path::new(HEADLESS_SHELL).exists() {
        command.env("RAFT_WORKSHOP_HEADLESS_SHELL", HEADLESS_SHELL);
    }
    command.env("RAFT_WORKSHOP_AXE", tools::AXE.package_dir()?.join("axe.min.js"));
    // A test spends half its time waiting for frames and timers, so run two tests per core.
    set_threads_per_core(&mut command, 2);
    let times = project::target_dir()?.join("browser-times");
    // Delete the previous run's timings, if there are any.
    let _ = fs::remove_file(&times);
    command.env("RAFT_WORKSHOP_TIMES", &times);
    let mut filters = session.filters(skips::BROWSER);
    filters.extend(["--skip", ENGINE_TEST_PREFIX].map(OsString::from));
    let result = session.count_tests(&mut command, filters);
    for (test, seconds) in slowest(&fs::read_to_string(&times).unwrap_or_default()) {
        say!("{seconds:>8.1} s  {test}");
    }
    result
}

/// Returns the slowest tests with their durations in seconds. `times` has one line per browser tab,
/// such as `2.5 timeline::zooms`. If a test opened several tabs, their times are added up.
fn slowest(times: &str) -> Vec<(&str, f64)> {
    let mut tests = BTreeMap::new();
    for (seconds, test) in times.lines().filter_map(|line| line.split_once(' ')) {
        *tests.entry(test).or_default() += seconds.parse::<f64>().unwrap_or_default();
    }
    let mut tests: Vec<(&str, f64)> = tests.into_iter().collect();
    tests.sort_by(|(_, one), (_, other)| other.total_cmp(one));
    tests.truncate(SLOWEST_COUNT);
    tests
}

#[cfg(test)]
mod tests {
    use super::*;

    fn selected(names: &[&str]) -> Result<Vec<&'static str>> {
        let names: Vec<String> = names.iter().map(|&name| name.to_owned()).collect();
        Ok(select(&names)?.iter().map(|step| step.name).collect())
    }

    #[test]
    fn all_steps_run_by_default() {
        assert_eq!(selected(&[]).expect("an empty list is valid"), step_names()[1..]);
    }

    #[test]
    fn the_quick_step_runs_alone_and_needs_only_rust() {
        assert_eq!(selected(&["quick"]).expect("the step exists"), ["quick"]);
        assert!(QUICK.required().all(|need| matches!(need, Need::Component(_))));
    }

    #[test]
    fn named_steps_run_in_the_standard_order() {
        assert_eq!(selected(&["native", "fmt"]).expect("both exist"), ["fmt", "native"]);
    }

    #[test]
    fn a_step_pulls_in_its_dependency() {
        assert_eq!(selected(&["browser"]).expect("the step exists"), ["dist", "browser"]);
        for step in STEPS {
            let dependency =
                step.depends_on.map(|name| selected(&[name]).expect("the dependency exists"));
            assert!(
                dependency.is_none_or(|names| names.len() == 1),
                "dependencies must not be nested"
            );
        }
    }

    #[test]
    fn page_steps_run_in_parallel_with_native_tests() {
        let groups = |names: &[&str]| {
            let names: Vec<String> = names.iter().map(|&name| name.to_owned()).collect();
            let steps = select(&names).expect("all exist");
            split_into_groups(&steps)
                .map(|group| group.iter().map(|it| it.name).collect::<Vec<_>>().join(" "))
        };
        assert_eq!(
            groups(&[]),
            [
                "fmt biome clippy clippy-wasm docs",
                "native wasm",
                "dist package browser firefox webkit"
            ]
        );
        assert_eq!(groups(&["browser"]), ["dist browser", "", ""]);
    }

    #[test]
    fn an_unknown_step_is_reported_with_the_valid_ones() {
        let error = selected(&["lint"]).expect_err("the step is unknown").to_string();
        assert!(error.contains("`lint`") && error.contains("fmt, biome, clippy"), "{error}");
    }

    #[test]
    fn arguments_after_the_dashes_go_to_the_runners() {
        let words = ["native", "--", "elects", "--nocapture"];
        let options = parse(lexopt::Parser::from_args(words)).expect("the arguments are valid");
        assert_eq!(options.names, ["native"]);
        assert_eq!(options.runner_arguments, ["elects", "--nocapture"]);
    }

    #[test]
    fn slowest_adds_up_the_tabs_of_a_test() {
        let times = "1.0 timeline::zooms\n2.5 seat::asks\n2.0 timeline::zooms\nnonsense\n";
        assert_eq!(slowest(times), [("timeline::zooms", 3.0), ("seat::asks", 2.5)]);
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
        let steps = select(&[]).expect("an empty list is valid");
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
    fn filters_select_only_the_tests_of_one_engine() {
        assert_eq!(engine_filters("webkit", &[]), ["engines::webkit::"]);
        let given = ["menus", "--nocapture"].map(OsString::from);
        assert_eq!(engine_filters("webkit", &given), ["engines::webkit::menus", "--nocapture"]);
    }

    #[test]
    fn rejects_unknown_options() {
        parse(lexopt::Parser::from_args(["--fast"])).expect_err("the option is unknown");
    }
}
