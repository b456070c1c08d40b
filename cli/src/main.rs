//! The `raft-workshop` command-line tool.
//!
//! Each subcommand is a module with its arguments, its help examples and a `run` function. The
//! subcommands share [`input`], [`output`] and [`output_file`] for I/O,
//! [`player`] to run scripts, [`json`] to
//! format events and [`diagnostic`] to show errors in scripts.

mod check;
mod completions;
mod diagnostic;
#[cfg(test)]
mod docs;
mod experiment;
mod input;
mod json;
mod lesson_warnings;
mod output;
mod output_file;
mod play;
mod player;
mod search;
mod serve;
mod trace;

use std::process::ExitCode;

use anyhow::Result;
use clap::{CommandFactory, Parser, Subcommand};

/// Command-line tools for Raft Workshop, an interactive Raft visualizer
///
/// Run scripts in the deterministic simulator, search for safety violations, check the logs of your
/// own Raft implementation, or host the web page for a workshop.
#[derive(Debug, Parser)]
#[command(name = "raft-workshop", version, after_help = EXAMPLES, max_term_width = 100)]
// Without this, the usage on Windows would say `raft-workshop.exe`.
#[command(bin_name = "raft-workshop")]
struct Cli {
    #[command(subcommand)]
    command: Subcommands,
}

const EXAMPLES: &str = "\
Examples:
  raft-workshop play first.raft
  raft-workshop search --break current-term-commit --servers 5
  raft-workshop experiment --preset figure-16 --sweep
  raft-workshop trace first.raft > first.jsonl
  raft-workshop check run.jsonl
  raft-workshop serve --lan
  raft-workshop help play

Exit codes: 2 for a usage or I/O error. Each command's help lists its other codes.";

#[derive(Debug, Subcommand)]
enum Subcommands {
    Play(play::PlayArguments),
    Search(search::SearchArguments),
    Experiment(experiment::ExperimentArguments),
    #[command(about = "Check a trace from your own Raft implementation against the paper")]
    Check(check::CheckArguments),
    #[command(about = "Serve the web page and host rooms for an audience")]
    Serve(serve::ServeArguments),
    #[command(about = "Export a script's run as a trace for validation against raft.tla")]
    Trace(trace::TraceArguments),
    Completions(completions::CompletionsArguments),
}

impl Subcommands {
    fn run(&self) -> Result<ExitCode> {
        match self {
            Self::Play(arguments) => play::run(arguments),
            Self::Search(arguments) => search::run(arguments),
            Self::Experiment(arguments) => experiment::run(arguments),
            Self::Check(arguments) => check::run(arguments),
            Self::Serve(arguments) => serve::run(arguments),
            Self::Trace(arguments) => trace::run(arguments),
            Self::Completions(arguments) => completions::run(arguments, Cli::command()),
        }
    }
}

fn main() -> ExitCode {
    text::provide_english(include_str!(concat!(env!("OUT_DIR"), "/en.ftl")));
    Cli::parse().command.run().unwrap_or_else(|error| output::report_error(&error))
}

#[cfg(test)]
mod tests {
    use clap::CommandFactory;

    use super::*;

    #[test]
    fn the_clap_definition_is_valid() {
        Cli::command().debug_assert();
    }

    #[test]
    fn every_command_has_examples_and_states_its_exit_codes() {
        for command in Cli::command().get_subcommands_mut() {
            let help = command.render_long_help().to_string();
            assert!(help.contains("\nExamples:\n"), "{help}");
            assert!(help.contains("\nExit codes:"), "{help}");
        }
    }
}
