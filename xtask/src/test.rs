//! `cargo xtask test`: every check and every test, as continuous integration runs them.

use std::{
    collections::BTreeMap,
    ffi::OsString,
    fs,
    path::Path,
    process::Command,
    thread,
    time::{Duration, Instant},
};

use anyhow::{Context, Result, anyhow, bail};

use crate::{
    beside::Beside,
    budget, dist,
    driver::{self, Driver},
    project,
    server::StaticServer,
    shell,
    tally::TestTally,
    toolbox::Toolbox,
    tools::{self, Need},
    trunk,
};

/// One step: its name, what it makes sure of, what it needs, and the function that runs it.
struct TestStep {
    name: &'static str,
    about: &'static str,
    /// A step whose result this one uses, and which therefore goes along.
    uses: Option<&'static str>,
    needs: &'static [&'static [Need]],
    run: fn(&mut Session) -> Result<()>,
}

/// The steps: what tells most in the shortest time comes first.
const STEPS: &[TestStep] = &[
    TestStep {
        name: "fmt",
        about: "the code is formatted",
        uses: None,
        needs: &[&[Need::Component(&tools::RUSTFMT)]],
        run: fmt,
    },
    TestStep {
        name: "clippy",
        about: "no warning in all that runs on this machine",
        uses: None,
        needs: &[LINTER],
        run: clippy,
    },
    TestStep {
        name: "clippy-wasm",
        about: "no warning in all that runs in the browser",
        uses: None,
        needs: &[LINTER, WASM],
        run: clippy_wasm,
    },
    TestStep {
        name: "docs",
        about: "the documentation builds without a warning",
        uses: None,
        needs: &[],
        run: docs,
    },
    TestStep {
        name: NATIVE,
        about: "the tests that run on this machine",
        uses: None,
        needs: &[&[
            Need::System(&tools::NATS),
            Need::System(&tools::CURL),
            Need::System(&tools::OPENSSL),
        ]],
        run: native,
    },
    TestStep {
        name: "wasm",
        about: "the tests that run as WebAssembly in a browser",
        uses: None,
        needs: &[WASM, &[Need::Tool(&tools::WASM_BINDGEN)], BROWSER],
        run: wasm,
    },
    TestStep {
        name: DIST,
        about: "the release of the page builds and weighs no more than it may",
        uses: None,
        needs: &[trunk::NEEDS_RELEASE],
        run: release,
    },
    TestStep {
        name: "browser",
        about: "the tests that drive the released page in a browser",
        uses: Some(DIST),
        needs: &[
            BROWSER,
            &[
                Need::Tool(&tools::AXE),
                Need::System(&tools::NATS),
                Need::System(&tools::CURL),
                Need::System(&tools::OPENSSL),
                Need::Unpacked(&tools::NGINX),
                Need::Unpacked(&tools::CADDY),
                Need::Font(&tools::CHINESE_FONT),
            ],
        ],
        run: browser,
    },
];

const LINTER: &[Need] = &[Need::Component(&tools::CLIPPY)];
const WASM: &[Need] = &[Need::Target(tools::WASM_TARGET)];
const BROWSER: &[Need] = &[Need::System(&tools::BROWSER)];

/// The first step beside which the page is built and tried.
const NATIVE: &str = "native";

/// The step that builds the page.
const DIST: &str = "dist";

/// The package whose tests run as WebAssembly, too: the runs that must be the same there. Of the
/// page's own tests those run that count what is drawn anew.
const WASM_TESTED: &str = "cluster";

/// The package that is the page.
const PACKAGE: &str = "raft-workshop";

/// The program that serves rooms.
const HOST: &str = "raft-workshop";

/// Chromium without its windows, which most tests take where Debian has installed it.
const HEADLESS_SHELL: &str = "/usr/lib/chromium/chromium-headless-shell";

/// The documentation is for those who work here and shows private items: links may lead to them.
const DOC_LINTS: &str = "--deny warnings --allow rustdoc::private-intra-doc-links";

/// The integration tests that run as WebAssembly.
const WASM_TESTS: &str = "wasm*";

/// How long ChromeDriver may take to start, in seconds.
const DRIVER_TIMEOUT_S: &str = "30";

/// How long the WebAssembly tests of one file may take, in seconds.
const WASM_TIMEOUT_S: &str = "300";

/// How many of the slowest tests in the browser are told.
const MOST_SLOW: usize = 10;

/// The names of the steps, in order.
pub fn step_names() -> Vec<&'static str> {
    STEPS.iter().map(|step| step.name).collect()
}

/// Runs the steps that the arguments name, or all of them, and stops at the first that fails; what
/// has begun beside it comes to its end.
///
/// # Errors
/// When an argument names no step, something needed cannot be had, or a step fails.
pub fn run(arguments: lexopt::Parser) -> Result<()> {
    let Request { names, runner_arguments } = parse(arguments)?;
    let steps = select(&names)?;
    let needs: Vec<Need> = steps.iter().flat_map(|s| s.needs).copied().flatten().copied().collect();
    let toolbox = Toolbox::with(&needs)?;
    let mut session =
        Session { toolbox, runner_arguments, tally: TestTally::default(), times: Vec::new() };
    let result = session.run_all(&steps);
    summarize(&session.times, session.tally);
    result
}

/// The steps that come first, those that come then, and those that run beside the latter: builds and
/// native tests leave a core idle a fourth of the time, which the page's steps can use.
fn lanes<'a>(steps: &'a [&'static TestStep]) -> [&'a [&'static TestStep]; 3] {
    let place = |name| steps.iter().position(|step| step.name == name);
    match (place(NATIVE), place(DIST)) {
        (Some(native), Some(dist)) => [&steps[..native], &steps[native..dist], &steps[dist..]],
        _ => [steps, &[], &[]],
    }
}

/// The parsed command-line arguments.
#[derive(Debug, Default, PartialEq, Eq)]
struct Request {
    /// The names of steps; none for all of them.
    names: Vec<String>,
    /// The arguments for the test runners: all that follows `--`.
    runner_arguments: Vec<OsString>,
}

fn parse(mut arguments: lexopt::Parser) -> Result<Request> {
    let mut words = arguments.raw_args()?;
    let mut request = Request::default();
    for word in words.by_ref().take_while(|word| word != "--") {
        let name = word.to_string_lossy();
        if name.starts_with('-') {
            bail!("`test` has no option `{name}`; arguments for the test runners follow `--`");
        }
        request.names.push(name.into_owned());
    }
    request.runner_arguments = words.collect();
    Ok(request)
}

/// The named steps and those that they use, in the order of the list; all steps for no names.
fn select(names: &[String]) -> Result<Vec<&'static TestStep>> {
    let mut wanted = Vec::new();
    for name in names {
        let Some(step) = STEPS.iter().find(|step| step.name == name) else {
            bail!("there is no step `{name}`; the steps are {}", step_names().join(", "))
        };
        wanted.extend([Some(step.name), step.uses].into_iter().flatten());
    }
    let chosen = |step: &&TestStep| names.is_empty() || wanted.contains(&step.name);
    Ok(STEPS.iter().filter(chosen).collect())
}

/// Prints how long each step took and, at the very end, how many tests ran.
fn summarize(times: &[(&str, Duration)], tally: TestTally) {
    say!("");
    for (name, time) in times {
        say!("{name:>12}  ok  {:6.1} s", time.as_secs_f64());
    }
    if tally.ran() > 0 {
        say!("\n{tally}");
    }
}

/// The state that the steps share: the tools, arguments for the test runners, and the count of
/// tests so far.
struct Session {
    toolbox: Toolbox,
    runner_arguments: Vec<OsString>,
    tally: TestTally,
    /// How long each step took that has passed.
    times: Vec<(&'static str, Duration)>,
}

impl Session {
    fn run_all(&mut self, steps: &[&'static TestStep]) -> Result<()> {
        let [first, then, beside] = lanes(steps);
        first.iter().try_for_each(|step| self.run(step))?;
        if beside.is_empty() {
            return Ok(());
        }
        let names = beside.iter().map(|step| step.name);
        let words = ["test"].into_iter().chain(names).chain(["--"]).map(OsString::from);
        let others =
            Beside::start(&words.chain(self.runner_arguments.clone()).collect::<Vec<_>>())?;
        let result = then.iter().try_for_each(|step| self.run(step));
        if let Err(error) = &result {
            say!("error: {error:#}\nThe steps that have begun beside it go on; Ctrl+C ends them.");
        }
        let start = Instant::now();
        let result_beside = others.finish(|line| {
            say!("{line}");
            self.tally += TestTally::from_line(line).unwrap_or_default();
        });
        if result_beside.is_ok() {
            self.times.push(("the rest", start.elapsed()));
        }
        result.and(result_beside.context("a step of the page failed, as told above"))
    }

    /// Runs one step and keeps how long it took.
    fn run(&mut self, step: &TestStep) -> Result<()> {
        say!("\n=== {}: {}", step.name, step.about);
        let start = Instant::now();
        (step.run)(self).map_err(|error| {
            let name = step.name;
            anyhow!("the step `{name}` failed: {error:#}; `cargo xtask test {name}` runs it alone")
        })?;
        let time = start.elapsed();
        say!("=== {}: ok in {:.1} s", step.name, time.as_secs_f64());
        self.times.push((step.name, time));
        Ok(())
    }

    /// A call of cargo that finds the tools.
    fn cargo(&self, arguments: &[&str]) -> Command {
        let mut command = shell::cargo();
        command.args(arguments);
        self.toolbox.equip(&mut command);
        command
    }

    /// Runs a test runner and counts its tests. That none ran is a failure: such a step would
    /// make sure of nothing.
    fn count_tests(&mut self, command: &mut Command) -> Result<()> {
        if !self.runner_arguments.is_empty() {
            command.arg("--").args(&self.runner_arguments);
        }
        let mut tally = TestTally::default();
        let result = shell::run_reading(command, |line| {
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
        .context("some code is not formatted, which `cargo fmt --all` repairs")
}

fn clippy(session: &mut Session) -> Result<()> {
    lint(session, &["--workspace", "--all-targets"])?;
    // "All" leaves out what runs by name only: the tests and benchmarks of the built page.
    lint(session, &["--workspace", "--test", "*", "--bench", "*"])
}

fn clippy_wasm(session: &mut Session) -> Result<()> {
    let target = ["--package", PACKAGE, "--package", WASM_TESTED, "--target", tools::WASM_TARGET];
    lint(session, &[&target[..], &["--lib", "--bins", "--test", WASM_TESTS]].concat())
}

fn lint(session: &Session, arguments: &[&str]) -> Result<()> {
    let deny = ["--", "--deny", "warnings"];
    shell::run(&mut session.cargo(&[&["clippy"], arguments, &deny].concat()))
}

fn docs(session: &mut Session) -> Result<()> {
    let mut command =
        session.cargo(&["doc", "--workspace", "--no-deps", "--document-private-items"]);
    shell::run(command.env("RUSTDOCFLAGS", DOC_LINTS))
}

fn native(session: &mut Session) -> Result<()> {
    let mut command = session.cargo(&["test", "--workspace", "--no-fail-fast"]);
    // The machine is shared by threads, and browsers have many: with fewer, these would end last.
    tests_at_once_per_core(&mut command, 4);
    session.count_tests(&mut command)
}

fn tests_at_once_per_core(command: &mut Command, tests: usize) {
    let cores = thread::available_parallelism().map_or(1, usize::from);
    command.env("RUST_TEST_THREADS", (cores * tests).to_string());
}

fn wasm(session: &mut Session) -> Result<()> {
    let target = ["--package", PACKAGE, "--package", WASM_TESTED, "--target", tools::WASM_TARGET];
    let tests = ["--no-fail-fast", "--lib", "--test", WASM_TESTS];
    // These tests run for seconds; to optimize all crates once more for them takes a minute.
    let test = ["test", "--profile", "dev", "--config", "profile.dev.opt-level=0"];
    let mut command = session.cargo(&[&test[..], &target[..], &tests[..]].concat());
    command
        .env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", "wasm-bindgen-test-runner")
        .env("CHROMEDRIVER", driver::PROGRAM)
        .env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", driver::write_capabilities()?)
        .env("WASM_BINDGEN_TEST_DRIVER_TIMEOUT", DRIVER_TIMEOUT_S)
        .env("WASM_BINDGEN_TEST_TIMEOUT", WASM_TIMEOUT_S);
    session.count_tests(&mut command)
}

/// Builds the page and weighs it.
fn release(session: &mut Session) -> Result<()> {
    dist::build(&session.toolbox)?;
    budget::check(&project::dist_dir(), &dist::parts(&project::dist_dir())?)
}

/// Serves the release, starts a browser's driver, and tells the tests where both are, and the program that
/// serves rooms.
fn browser(session: &mut Session) -> Result<()> {
    // The host as its own tests have it: `cargo build` would choose other features, and build all again.
    shell::run(&mut session.cargo(&["test", "--workspace", "--test", "program", "--no-run"]))?;
    // A browser's threads wake each other for every message: that costs a twentieth of the time.
    shell::prefer_throughput();
    let server = StaticServer::start(project::dist_dir())?;
    let driver = Driver::start()?;
    // The whole workspace, so that what the native tests were built with serves again.
    let mut command = session.cargo(&["test", "--workspace", "--test", "browser"]);
    driver::tell_where(&mut command, &server, &driver);
    command.env("RAFT_WORKSHOP_HOST", project::target_dir().join("debug").join(HOST));
    if Path::new(HEADLESS_SHELL).exists() {
        command.env("RAFT_WORKSHOP_HEADLESS_SHELL", HEADLESS_SHELL);
    }
    command.env("RAFT_WORKSHOP_DIST", project::dist_dir());
    command.env("RAFT_WORKSHOP_AXE", tools::AXE.package_dir()?.join("axe.min.js"));
    // Half of its time a test waits for frames and for timers that run out.
    tests_at_once_per_core(&mut command, 2);
    let times = project::target_dir().join("browser-times");
    // There is none the first time.
    let _ = fs::remove_file(&times);
    command.env("RAFT_WORKSHOP_TIMES", &times);
    let result = session.count_tests(&mut command);
    for (test, seconds) in slowest(&fs::read_to_string(&times).unwrap_or_default()) {
        say!("{seconds:>8.1} s  {test}");
    }
    result
}

/// The tests that took longest, from lines such as `2.5 tape::a_hand_goes_through_time`, one a tab.
fn slowest(times: &str) -> Vec<(&str, f64)> {
    let mut tests = BTreeMap::new();
    for (seconds, test) in times.lines().filter_map(|line| line.split_once(' ')) {
        *tests.entry(test).or_default() += seconds.parse::<f64>().unwrap_or_default();
    }
    let mut tests: Vec<(&str, f64)> = tests.into_iter().collect();
    tests.sort_by(|(_, one), (_, other)| other.total_cmp(one));
    tests.truncate(MOST_SLOW);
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
    fn without_names_every_step_runs() {
        assert_eq!(selected(&[]).expect("nothing to be wrong"), step_names());
    }

    #[test]
    fn named_steps_run_in_the_order_of_the_list() {
        assert_eq!(selected(&["native", "fmt"]).expect("both exist"), ["fmt", "native"]);
    }

    #[test]
    fn a_step_brings_the_one_it_uses() {
        assert_eq!(selected(&["browser"]).expect("it exists"), ["dist", "browser"]);
        for step in STEPS {
            let used = step.uses.map(|name| selected(&[name]).expect("what is used exists"));
            assert!(used.is_none_or(|names| names.len() == 1), "uses are one deep");
        }
    }

    #[test]
    fn the_page_is_built_and_tried_beside_the_native_tests() {
        let in_lanes = |names: &[&str]| {
            let names: Vec<String> = names.iter().map(|&name| name.to_owned()).collect();
            let steps = select(&names).expect("all exist");
            lanes(&steps).map(|lane| lane.iter().map(|it| it.name).collect::<Vec<_>>().join(" "))
        };
        assert_eq!(in_lanes(&[]), ["fmt clippy clippy-wasm docs", "native wasm", "dist browser"]);
        assert_eq!(in_lanes(&["browser"]), ["dist browser", "", ""]);
    }

    #[test]
    fn an_unknown_step_is_named_with_the_known_ones() {
        let error = selected(&["lint"]).expect_err("there is no such step").to_string();
        assert!(error.contains("`lint`") && error.contains("fmt, clippy"), "{error}");
    }

    #[test]
    fn what_follows_the_dashes_is_for_the_test_runners() {
        let words = ["native", "--", "elects", "--nocapture"];
        let request = parse(lexopt::Parser::from_args(words)).expect("all of it is allowed");
        assert_eq!(request.names, ["native"]);
        assert_eq!(request.runner_arguments, ["elects", "--nocapture"]);
    }

    #[test]
    fn the_slowest_tests_are_told_with_all_their_tabs() {
        let times = "1.0 tape::zooms\n2.5 seat::asks\n2.0 tape::zooms\nnonsense\n";
        assert_eq!(slowest(times), [("tape::zooms", 3.0), ("seat::asks", 2.5)]);
    }

    #[test]
    fn options_are_refused() {
        parse(lexopt::Parser::from_args(["--fast"])).expect_err("`test` has no options");
    }
}
