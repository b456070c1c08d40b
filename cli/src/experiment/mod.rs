//! The `experiment` command: crashes the leader many times and reports the downtime.

mod parallel;
mod report;

use std::io::Write;
use std::process::ExitCode;

use anyhow::{Context, Result, ensure};
use clap::ValueEnum;
use experiment::{CSV_HEADER, PUBLISHED, Parameter, Results, Setup};

use crate::output::{IgnoreBrokenPipe, WRITE_FAILED, stdout};

/// Crash the leader many times and measure how long the cluster is down
///
/// This is the experiment from Figure 16 in the Raft paper. Each simulated trial starts at the old
/// leader's last heartbeat and ends when every running server has heard from a new leader. A trial
/// that takes more than 100 times the maximum election timeout is counted as unfinished. Trials run
/// on all cores, and the result depends only on the options and the seed.
#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct ExperimentArguments {
    /// Use the paper's settings as the defaults, and show the published results for comparison
    #[arg(long, value_name = "NAME")]
    preset: Option<Preset>,
    /// The election timeout, 2ms to 30s [default: 150ms..300ms]
    #[arg(long, value_name = "RANGE")]
    election_timeout: Option<String>,
    /// Run the experiment for each of the ten election timeout ranges from Figure 16
    #[arg(long, conflicts_with_all = ["election_timeout", "trial"])]
    sweep: bool,
    /// The one-way network latency, up to 10s [default: 10ms..15ms; preset: 0.5ms]
    #[arg(long, value_name = "RANGE")]
    latency: Option<String>,
    /// The latency of a disk write, up to 10s [default: 0ms; preset: 0ms..7ms]
    #[arg(long, value_name = "RANGE")]
    disk: Option<String>,
    /// The cluster size, 3 to 9 [default: 5]
    #[arg(long, value_name = "N")]
    servers: Option<String>,
    /// Whether the followers' logs have the same length [default: equal; preset: unequal]
    #[arg(long, value_name = "equal|unequal")]
    logs: Option<String>,
    /// The number of trials, 1 to 100000 [default: 1000]
    #[arg(long, value_name = "N")]
    trials: Option<String>,
    /// The seed for all randomness [default: 1]
    #[arg(long, value_name = "N")]
    seed: Option<String>,
    /// The output format: a table, one JSON object per timeout range, or one CSV row per trial
    #[arg(long, default_value = "text", value_name = "text|json|csv", hide_possible_values = true)]
    format: Format,
    /// Print only trial N, as a script for `play`. Trials are numbered from 1. Ignores --format
    #[arg(long, value_name = "N")]
    trial: Option<u32>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
enum Preset {
    #[value(name = "figure-16")]
    Figure16,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
enum Format {
    Text,
    Json,
    Csv,
}

const EXAMPLES: &str = "\
Examples:
  raft-workshop experiment --preset figure-16 --sweep
  raft-workshop experiment --preset figure-16 --election-timeout 150ms..155ms --format json
  raft-workshop experiment --election-timeout 300ms..600ms --latency 30ms..40ms --format csv
  raft-workshop experiment --preset figure-16 --trial 17 > trial.raft

Exit codes: 0 if the experiment ran, even with unfinished trials; 2 for a usage or I/O error.";

impl ExperimentArguments {
    fn setup(&self) -> Result<Setup> {
        let base = match self.preset {
            Some(Preset::Figure16) => Setup::FIGURE_16,
            None => Setup::default(),
        };
        let options = [
            ("--election-timeout", Parameter::Timeout, &self.election_timeout),
            ("--latency", Parameter::Latency, &self.latency),
            ("--disk", Parameter::Disk, &self.disk),
            ("--servers", Parameter::Servers, &self.servers),
            ("--logs", Parameter::Logs, &self.logs),
            ("--trials", Parameter::Trials, &self.trials),
            ("--seed", Parameter::Seed, &self.seed),
        ];
        options.into_iter().try_fold(base, |setup, (flag, parameter, value)| {
            let Some(value) = value else { return Ok(setup) };
            let context = || format!("invalid value '{}' for '{flag}'", value.escape_debug());
            setup.with(parameter, value).with_context(context)
        })
    }
}

/// Runs the `experiment` command.
///
/// # Errors
/// Fails if a setting is invalid or the result cannot be written.
pub fn run(arguments: &ExperimentArguments) -> Result<ExitCode> {
    let setup = arguments.setup()?;
    let text = match arguments.trial {
        Some(number) => {
            let trials = setup.trials;
            ensure!(
                (1..=trials).contains(&number),
                "invalid value '{number}' for '--trial': the trials are numbered 1 to {trials}"
            );
            setup.script(number)?
        }
        None => measure(setup, arguments)?,
    };
    let mut out = IgnoreBrokenPipe(stdout());
    out.write_all(text.as_bytes()).and_then(|()| out.flush()).context(WRITE_FAILED)?;
    Ok(ExitCode::SUCCESS)
}

/// Runs all trials and returns the report.
fn measure(setup: Setup, arguments: &ExperimentArguments) -> Result<String> {
    let timeouts =
        if arguments.sweep { PUBLISHED.map(|row| row.timeout).into() } else { vec![setup.timeout] };
    let run = |timeout| {
        let setup = Setup { timeout, ..setup };
        parallel::run_trials(&setup).map(|results| (setup, results))
    };
    let rows: Vec<(Setup, Results)> = timeouts.into_iter().map(run).collect::<Result<_, _>>()?;
    let format_rows = |format: fn(&Setup, &Results) -> String| -> String {
        rows.iter().map(|(setup, results)| format(setup, results)).collect()
    };
    Ok(match arguments.format {
        Format::Text => report::table(&setup, &rows),
        Format::Json => format_rows(|setup, results| format!("{}\n", report::json(setup, results))),
        Format::Csv => {
            CSV_HEADER.to_owned() + &format_rows(|setup, results| results.csv_rows(setup))
        }
    })
}
