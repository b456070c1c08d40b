//! What each step of `cargo xtask test` runs.

use std::{
    collections::BTreeMap,
    env::consts::EXE_SUFFIX,
    ffi::OsString,
    fs,
    path::{Path, PathBuf},
    process::Command,
    thread,
};

use anyhow::{Context, Result};

use super::{
    compiler,
    session::Session,
    skips::{self, HOSTING_TESTS, PUBLISHED_TESTS, SMOKE_TESTS},
    strictness::Strictness,
};
use crate::{
    browser::{
        chromedriver::{self, Driver},
        server::StaticServer,
    },
    dist::{self, PageBuild, budget},
    package,
    project::{self, PAGE_PACKAGE},
    shell, tools,
};

/// The package whose determinism tests also run in WebAssembly.
const WASM_TEST_PACKAGE: &str = "cluster";

/// The package that [`clippy_wasm`] lints instead of [`clippy`], because its libraries are slow to check.
const BINDGEN: &str = "bindgen";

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

pub fn fmt(session: &mut Session) -> Result<()> {
    shell::run(&mut session.cargo(&["fmt", "--all", "--check"]))
        .context("the code is not formatted; run `cargo fmt --all`")
}

/// Lints the files that `biome.jsonc` selects.
pub fn biome(session: &mut Session) -> Result<()> {
    let mut command = session.toolbox.command("biome");
    shell::run(command.current_dir(project::root()).args(["lint", "--error-on-warnings"]))
}

pub fn clippy(session: &mut Session) -> Result<()> {
    let packages = ["--workspace", "--exclude", BINDGEN];
    // `--all-targets` would check each library a second time even if it has no unit tests.
    lint(session, &[&packages[..], &["--lib", "--bins", "--tests", "--examples"]].concat())?;
    // `--tests` omits the browser tests and page benchmarks, which Cargo only builds when
    // `--test` or `--bench` selects them.
    lint(session, &[&packages[..], &["--test", "*", "--bench", "*"]].concat())
}

pub fn clippy_wasm(session: &mut Session) -> Result<()> {
    // With `--workspace`, the libraries have the features that the `docs` step needs too.
    lint(session, &["--workspace", "--bin", "wasm-bindgen", "--bin", "wasm-split"])?;
    let target =
        ["--package", PAGE_PACKAGE, "--package", WASM_TEST_PACKAGE, "--target", tools::WASM_TARGET];
    lint(session, &[&target[..], &["--lib", "--bins", "--test", WASM_TESTS]].concat())
}

fn lint(session: &Session, arguments: &[&str]) -> Result<()> {
    let lints = Strictness::current().lint_flags();
    shell::run(&mut session.cargo(&[&["clippy"], arguments, &["--"], &lints].concat()))
}

pub fn docs(session: &mut Session) -> Result<()> {
    let mut command =
        session.cargo(&["doc", "--workspace", "--no-deps", "--document-private-items"]);
    let lints = Strictness::current().lint_flags().join(" ");
    shell::run(command.env("RUSTDOCFLAGS", format!("{lints} {DOC_LINTS}")))
}

pub fn native(session: &mut Session) -> Result<()> {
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
pub fn quick(session: &mut Session) -> Result<()> {
    fmt(session)?;
    native_tests(session, &["--tests"], session.filters(&[]))
}

fn native_tests(session: &mut Session, targets: &[&str], filters: Vec<OsString>) -> Result<()> {
    let mut command = session.cargo(&["test", "--workspace", "--no-fail-fast"]);
    compiler::wrap(command.args(targets));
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

pub fn wasm(session: &mut Session) -> Result<()> {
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

pub fn page(session: &mut Session) -> Result<()> {
    dist::build_into(&session.toolbox, &tested_page_dir()?, PageBuild::Tested)
}

fn tested_page_dir() -> Result<PathBuf> {
    Ok(project::target_dir()?.join("tested-page"))
}

/// Builds the published page and checks its download budget.
pub fn dist(session: &mut Session) -> Result<()> {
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
pub fn package(_: &mut Session) -> Result<()> {
    build_host()?;
    package::smoke_test()
}

/// Returns the command that runs the browser tests, with the settings that all browsers share.
fn browser_tests(session: &Session, page: &Path) -> Result<Command> {
    let host = build_host()?;
    // With `--workspace`, Cargo enables the same features as it does for the native tests, so it
    // can reuse that build.
    let mut command = session.cargo(&["test", "--workspace", "--test", "browser"]);
    command.env("RAFT_WORKSHOP_HOST", host).env("RAFT_WORKSHOP_DIST", page);
    command.env("RAFT_WORKSHOP_REVEAL", tools::REVEAL.package_dir()?);
    Ok(command)
}

/// Runs a short suite of browser tests in Firefox or WebKit. Each test starts its own web server
/// and browser.
pub fn engine(session: &mut Session, name: &str) -> Result<()> {
    let mut command = browser_tests(session, &project::dist_dir())?;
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

/// Runs the Chromium tests that [`published`] does not. Those that the user names run all the same, if they can.
pub fn browser(session: &mut Session) -> Result<()> {
    let skipped = if session.has_name_filter() { &[HOSTING_TESTS] } else { PUBLISHED_TESTS };
    let mut filters = session.filters(skips::BROWSER);
    filters.extend(skipped.iter().flat_map(|test| ["--skip", test]).map(OsString::from));
    chromium(session, tested_page_dir()?, filters)
}

/// Runs the [`PUBLISHED_TESTS`] and the [`SMOKE_TESTS`], or those that the user names.
pub fn published(session: &mut Session) -> Result<()> {
    let mut filters = session.filters(skips::PUBLISHED);
    if !session.has_name_filter() {
        filters.extend(PUBLISHED_TESTS.iter().chain(SMOKE_TESTS).map(OsString::from));
    }
    chromium(session, project::dist_dir(), filters)
}

/// Serves a built page, starts ChromeDriver and runs the browser tests against them.
fn chromium(session: &mut Session, page: PathBuf, mut filters: Vec<OsString>) -> Result<()> {
    let mut command = browser_tests(session, &page)?;
    // A browser's threads wake each other constantly. Batch scheduling avoids many of the resulting
    // context switches, and makes the tests about 5% faster.
    shell::prefer_throughput();
    let server = StaticServer::start(page)?;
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

    #[test]
    fn slowest_adds_up_the_tabs_of_a_test() {
        let times = "1.0 timeline::zooms\n2.5 seat::asks\n2.0 timeline::zooms\nnonsense\n";
        assert_eq!(slowest(times), [("timeline::zooms", 3.0), ("seat::asks", 2.5)]);
    }

    #[test]
    fn filters_select_only_the_tests_of_one_engine() {
        assert_eq!(engine_filters("webkit", &[]), ["engines::webkit::"]);
        let given = ["menus", "--nocapture"].map(OsString::from);
        assert_eq!(engine_filters("webkit", &given), ["engines::webkit::menus", "--nocapture"]);
    }
}
