//! `cargo xtask bench`: runs the benchmarks and prints their results.
//!
//! A benchmark prints each result as a `name: value` line, and its module comment explains what it
//! measures. Absolute figures depend on the machine and its load, so we only compare results that
//! were measured together.

use std::{path::PathBuf, process::Command};

use anyhow::{Context, Result, bail};
use lexopt::Arg;

use crate::{
    browser::{
        chromedriver::{self, Driver},
        server::StaticServer,
    },
    dist, project, shell, test,
    tools::{self, Need, toolbox::Toolbox, trunk},
};

/// A named benchmark and its prerequisites.
struct Benchmark {
    name: &'static str,
    needs: &'static [&'static [Need]],
    run: fn(&Toolbox) -> Result<()>,
}

const BENCHMARKS: &[Benchmark] = &[
    Benchmark {
        name: "core",
        needs: &[&[
            Need::Target(tools::WASM_TARGET),
            Need::Tool(&tools::WASM_BINDGEN),
            Need::System(&tools::NODE),
        ]],
        run: core,
    },
    Benchmark { name: "snapshot", needs: &[], run: snapshot },
    Benchmark { name: "history", needs: &[], run: history },
    Benchmark { name: "search", needs: &[], run: search },
    Benchmark { name: "room", needs: &[], run: room },
    Benchmark {
        name: "page",
        needs: &[trunk::NEEDS_RELEASE, &[Need::System(&tools::BROWSER)]],
        run: page,
    },
    Benchmark {
        name: "diagram",
        needs: &[trunk::NEEDS_RELEASE, &[Need::System(&tools::BROWSER)]],
        run: diagram,
    },
    Benchmark {
        name: "trace",
        needs: &[trunk::NEEDS_RELEASE, &[Need::System(&tools::BROWSER)]],
        run: trace,
    },
    Benchmark {
        name: "experiment",
        needs: &[trunk::NEEDS_RELEASE, &[Need::System(&tools::BROWSER)]],
        run: experiment,
    },
    Benchmark {
        name: "soak",
        needs: &[trunk::NEEDS_RELEASE, &[Need::System(&tools::BROWSER)]],
        run: soak,
    },
];

/// Runs the benchmarks named in the arguments, or all of them.
///
/// # Errors
/// Fails if a name is unknown, a prerequisite cannot be installed, or a benchmark fails.
pub fn run(mut arguments: lexopt::Parser) -> Result<()> {
    let mut names = Vec::new();
    while let Some(argument) = arguments.next()? {
        match argument {
            Arg::Value(name) => names.push(name.to_string_lossy().into_owned()),
            other => return Err(other.unexpected().into()),
        }
    }
    let benchmarks = select(&names)?;
    let needs: Vec<Need> = benchmarks
        .iter()
        .flat_map(|benchmark| benchmark.needs)
        .copied()
        .flatten()
        .copied()
        .collect();
    let toolbox = Toolbox::with(&needs)?;
    benchmarks.iter().try_for_each(|benchmark| {
        say!("\n=== {}", benchmark.name);
        (benchmark.run)(&toolbox)
    })
}

/// Returns the names of the benchmarks.
pub fn names() -> Vec<&'static str> {
    BENCHMARKS.iter().map(|benchmark| benchmark.name).collect()
}

/// Returns the named benchmarks, or all of them if `names` is empty.
fn select(names: &[String]) -> Result<Vec<&'static Benchmark>> {
    let known = self::names();
    if let Some(name) = names.iter().find(|name| !known.contains(&name.as_str())) {
        bail!("unknown benchmark `{name}`; expected one of: {}", known.join(", "))
    }
    let is_selected = |benchmark: &&Benchmark| {
        names.is_empty() || names.iter().any(|name| name == benchmark.name)
    };
    Ok(BENCHMARKS.iter().filter(is_selected).collect())
}

/// The prefix that marks the baseline's results in the output of the `core` benchmark. The baseline
/// is TiKV's `raft` crate.
const BASELINE: &str = "TiKV raft";

/// The workloads on which we compare against the baseline, each with its unit.
const WORKLOADS: [(&str, &str); 3] = [
    ("idle", "simulated s/s"),
    ("20 requests/s", "simulated s/s"),
    ("one request at a time", "commits/s"),
];

/// The name and value of one result.
type Measurement = (String, f64);

/// Measures the simulator's throughput in three builds: native, WebAssembly, and WebAssembly with
/// the size optimizations that the page uses. Also compares the native build with the baseline.
fn core(toolbox: &Toolbox) -> Result<()> {
    say!("native:");
    let native = run_and_collect(&mut native_bench(toolbox, ORACLES, "core"))?;
    say!("\nWebAssembly under Node.js:");
    let wasm = run_and_collect(&mut wasm_bench(toolbox, "bench")?)?;
    say!("\nWebAssembly under Node.js, with the page's profile:");
    let page = run_and_collect(&mut wasm_bench(toolbox, "page")?)?;
    say!("\nper second of CPU time          native  WebAssembly    ratio  page's profile    ratio");
    for (name, native) in native.iter().filter(|(name, _)| !name.starts_with(BASELINE)) {
        let (wasm, page) = (value(&wasm, name)?, value(&page, name)?);
        say!(
            "{name:<36} {native:>9.0} {wasm:>9.0} {:>8.2} {page:>9.0} {:>8.2}",
            wasm / native,
            page / native
        );
    }
    say!("\nnative, relative to the raft crate in the same run:");
    ratios(&native)?.iter().for_each(|line| say!("{line}"));
    Ok(())
}

/// Formats the ratio of our native throughput to the baseline's for each workload, once with the
/// safety checks off and once with them on.
fn ratios(native: &[Measurement]) -> Result<Vec<String>> {
    let mut lines = Vec::new();
    for (workload, unit) in WORKLOADS {
        for (subject, checks) in [("unchecked", "off"), ("checked", "on")] {
            let ours = value(native, &format!("{subject} {workload} {unit}"))?;
            let ratio = ours / value(native, &format!("{BASELINE} {workload} {unit}"))?;
            lines.push(format!("{workload}, checks {checks}: {ratio:.1} × {BASELINE}"));
        }
    }
    Ok(lines)
}

/// Measures the time and memory it takes to clone a cluster.
fn snapshot(toolbox: &Toolbox) -> Result<()> {
    shell::run(&mut native_bench(toolbox, CLUSTER, "snapshot"))
}

/// Measures the size of a recorded simulation and how long it takes to seek within it.
fn history(toolbox: &Toolbox) -> Result<()> {
    shell::run(&mut native_bench(toolbox, CLUSTER, "history"))
}

/// Compares the speed of our model checker with that of the `stateright` crate.
fn search(toolbox: &Toolbox) -> Result<()> {
    shell::run(&mut native_bench(toolbox, ORACLES, "search"))
}

/// Measures how quickly an action reaches everyone in a room, and compares that with an echo
/// server. Also measures the cost of a vote with 60 and with 600 participants.
fn room(toolbox: &Toolbox) -> Result<()> {
    shell::run(&mut native_bench(toolbox, CLI, "room"))
}

/// Measures the page's download size, load time and frame rate.
fn page(toolbox: &Toolbox) -> Result<()> {
    in_browser(toolbox, "page")
}

/// Measures how smoothly the diagram of a long run scrolls.
fn diagram(toolbox: &Toolbox) -> Result<()> {
    in_browser(toolbox, "diagram")
}

/// Measures how quickly large traces load, natively and in the page.
fn trace(toolbox: &Toolbox) -> Result<()> {
    shell::run(&mut native_bench(toolbox, "trace-check", "reading"))?;
    in_browser(toolbox, "trace")
}

/// Measures how quickly the election experiment runs, natively and in the page.
fn experiment(toolbox: &Toolbox) -> Result<()> {
    shell::run(&mut native_bench(toolbox, "experiment", "trials"))?;
    in_browser(toolbox, "experiment")
}

/// Measures the page's memory and dropped frames over a long run.
fn soak(toolbox: &Toolbox) -> Result<()> {
    in_browser(toolbox, "soak")
}

/// Builds and serves the release page, then runs a benchmark that drives it in a browser.
fn in_browser(toolbox: &Toolbox, name: &str) -> Result<()> {
    dist::build(toolbox)?;
    let server = StaticServer::start(project::dist_dir())?;
    let driver = Driver::start()?;
    let mut command = shell::cargo();
    // The benchmark binary only drives the browser, so it need not be optimized. With the features
    // and the profile of the tests, it reuses what they have already compiled.
    command.args(["bench", "--workspace", "--profile", "test", "--bench", name]);
    toolbox.add_to_path(&mut command);
    chromedriver::set_environment(&mut command, &server, &driver);
    command
        .env("RAFT_WORKSHOP_HOST", test::build_host()?)
        .env("RAFT_WORKSHOP_DIST", project::dist_dir());
    shell::run(&mut command)
}

/// The package of the command-line tool, which includes the server for rooms.
const CLI: &str = "raft-workshop-cli";

/// The package with the cluster's time and memory benchmarks.
const CLUSTER: &str = "cluster";

/// The package whose benchmarks compare our code with other implementations.
const ORACLES: &str = "oracles";

/// Returns the Cargo command that runs one of a package's benchmarks natively.
fn native_bench(toolbox: &Toolbox, package: &str, name: &str) -> Command {
    let mut command = shell::cargo();
    command.args(["bench", "--package", package, "--bench", name]);
    // A release build of the CLI normally builds and embeds the page. No native benchmark needs the
    // page, so skip that step.
    command.env(static_site::build::embed::NO_PAGE_VARIABLE, "1");
    toolbox.add_to_path(&mut command);
    command
}

/// Builds the core benchmark for WebAssembly and returns the Node.js command that runs it.
fn wasm_bench(toolbox: &Toolbox, profile: &str) -> Result<Command> {
    let module = build_wasm(toolbox, profile)?;
    let dir = project::target_dir()?.join("wasm-bench").join(profile);
    let mut bindgen = toolbox.command("wasm-bindgen");
    bindgen.args(["--target", "nodejs", "--out-name", "core", "--out-dir"]).arg(&dir).arg(module);
    shell::run(&mut bindgen)?;
    let mut node = toolbox.command("node");
    node.arg(dir.join("core.js"));
    Ok(node)
}

/// Builds the core benchmark with the given profile and returns the path of the module.
fn build_wasm(toolbox: &Toolbox, profile: &str) -> Result<PathBuf> {
    let mut command = shell::cargo();
    command.args(["build", "--package", ORACLES, "--bench", "core"]);
    command.args(["--target", tools::WASM_TARGET, "--profile", profile]);
    command.arg("--message-format=json-render-diagnostics");
    toolbox.add_to_path(&mut command);
    let mut child = shell::spawn_piped(&mut command)?;
    let lines = shell::stdout_lines(&mut child).map_while(Result::ok);
    let file = lines.filter_map(|line| executable(&line)).last();
    if !child.wait().context("cannot wait for cargo")?.success() {
        bail!("cannot build the benchmark");
    }
    file.context("cargo did not report the benchmark's path")
}

/// Extracts the `executable` field from one of Cargo's JSON messages.
fn executable(message: &str) -> Option<PathBuf> {
    let (_, rest) = message.split_once("\"executable\":\"")?;
    let (path, _) = rest.split_once('"')?;
    // JSON escapes the backslashes in Windows paths.
    Some(PathBuf::from(path.replace(r"\\", r"\")))
}

/// Runs a benchmark, echoes its output and collects the results.
fn run_and_collect(command: &mut Command) -> Result<Vec<Measurement>> {
    let mut measurements = Vec::new();
    shell::run_streaming(command, |line| measurements.extend(parse_measurement(line)))?;
    if measurements.is_empty() {
        bail!("the benchmark printed no results");
    }
    Ok(measurements)
}

fn parse_measurement(line: &str) -> Option<Measurement> {
    let (name, value) = line.split_once(": ")?;
    Some((name.to_owned(), value.parse().ok()?))
}

/// Looks up a result by its name.
fn value(measurements: &[Measurement], name: &str) -> Result<f64> {
    let found = measurements.iter().find(|(label, _)| label == name);
    found
        .map(|(_, value)| *value)
        .with_context(|| format!("the benchmark printed no result for `{name}`"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_a_result_line() {
        let line = "checked idle simulated s/s: 46494";
        assert_eq!(
            parse_measurement(line),
            Some(("checked idle simulated s/s".to_owned(), 46_494.0))
        );
        for other in ["", "native:", "warning: unused", "Running benches/core.rs (target/x)"] {
            assert_eq!(parse_measurement(other), None, "{other}");
        }
    }

    #[test]
    fn ratios_are_relative_to_the_baseline() {
        let subjects = [("checked", 4.0), ("unchecked", 5.0), (BASELINE, 2.0)];
        let all = WORKLOADS.iter().flat_map(|(workload, unit)| {
            subjects.map(|(name, value)| (format!("{name} {workload} {unit}"), value))
        });
        let lines = ratios(&all.collect::<Vec<_>>()).expect("every workload has a result");
        assert_eq!(lines.len(), 6);
        expect_test::expect![["
            idle, checks off: 2.5 × TiKV raft
            idle, checks on: 2.0 × TiKV raft"]]
        .assert_eq(&lines[..2].join("\n"));
    }

    #[test]
    fn finds_the_executable_in_cargo_output() {
        let message = r#"{"reason":"compiler-artifact","executable":"/t/deps/core-1f.wasm"}"#;
        assert_eq!(executable(message), Some(PathBuf::from("/t/deps/core-1f.wasm")));
        assert_eq!(executable(r#"{"reason":"compiler-artifact","executable":null}"#), None);
    }

    #[test]
    fn an_unknown_benchmark_is_reported_with_the_valid_ones() {
        let error = select(&["moon".to_owned()]).err().expect("the name is unknown").to_string();
        assert!(error.contains("`moon`") && error.contains("core"), "{error}");
        assert_eq!(select(&[]).expect("an empty list is valid").len(), BENCHMARKS.len());
    }
}
