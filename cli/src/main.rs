//! Raft Workshop without a browser, and the host of rooms for many: `raft-workshop COMMAND`.
//!
//! A command is a module with its arguments, the examples of its help, and a `run` function.
//! [`input`] reads what is played, [`output`] writes, [`player`] carries out, [`json`] tells events
//! to machines; [`serve`] is the host.

mod check;
mod completions;
#[cfg(test)]
mod docs;
mod input;
mod json;
mod output;
mod play;
mod player;
mod search;
mod serve;
mod trace;

use std::error::Error;
use std::process::ExitCode;

use anyhow::Result;
use clap::error::{ContextKind, ErrorKind};
use clap::{CommandFactory, Parser, Subcommand};

/// A Raft cluster you can hold in your hands, without a browser.
///
/// The real algorithm, driven by scripts: every message is a note that can be held, handed over,
/// copied or lost.
#[derive(Debug, Parser)]
#[command(name = "raft-workshop", version, after_help = EXAMPLES, max_term_width = 100)]
struct Cli {
    #[command(subcommand)]
    command: Subcommands,
}

const EXAMPLES: &str = "\
Examples:
  raft-workshop play first.raft
  raft-workshop search --break current-term-commit --servers 5
  raft-workshop trace first.raft > first.jsonl
  raft-workshop check run-of-your-own.jsonl
  raft-workshop serve --lan
  raft-workshop help play

Exit codes: 2 if the call is wrong or something can't be read or written; the other codes stand in
each command's help.";

#[derive(Debug, Subcommand)]
enum Subcommands {
    Play(play::PlayArguments),
    Search(search::SearchArguments),
    Check(check::CheckArguments),
    Serve(serve::ServeArguments),
    Trace(trace::TraceArguments),
    Completions(completions::CompletionsArguments),
}

impl Subcommands {
    fn run(&self) -> Result<ExitCode> {
        match self {
            Self::Play(arguments) => play::run(arguments),
            Self::Search(arguments) => search::run(arguments),
            Self::Check(arguments) => check::run(arguments),
            Self::Serve(arguments) => serve::run(arguments),
            Self::Trace(arguments) => trace::run(arguments),
            Self::Completions(arguments) => completions::run(arguments, Cli::command()),
        }
    }
}

fn main() -> ExitCode {
    let done = match Cli::try_parse() {
        Ok(program) => program.command.run(),
        Err(error) => return tell_of_the_call(&error),
    };
    done.unwrap_or_else(|error| output::trouble(&error))
}

/// Prints the help that was asked for, or says in one line what is wrong with the call.
fn tell_of_the_call(error: &clap::Error) -> ExitCode {
    match error.kind() {
        ErrorKind::DisplayHelp | ErrorKind::DisplayVersion => {
            // Help that nobody reads to its end is no error.
            let _ = error.print();
            ExitCode::SUCCESS
        }
        ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => {
            let _ = error.print();
            ExitCode::from(output::TROUBLE)
        }
        _ => {
            output::complain(format_args!("{}", in_one_line(error)));
            ExitCode::from(output::TROUBLE)
        }
    }
}

/// A usage error in one line: clap's own messages have paragraphs.
fn in_one_line(error: &clap::Error) -> String {
    let context = |kind| error.get(kind).map(ToString::to_string).filter(|text| !text.is_empty());
    let first_of = |kinds: &[ContextKind]| kinds.iter().find_map(|kind| context(*kind));
    let mut line = error.kind().as_str().unwrap_or("the call is wrong").to_owned();
    if let Some(wrong) = first_of(&[ContextKind::InvalidSubcommand, ContextKind::InvalidArg]) {
        let value = context(ContextKind::InvalidValue);
        line += &value.map_or(format!(": {wrong}"), |value| format!(": {value} for {wrong}"));
    }
    if let Some(reason) = error.source() {
        line += &format!(": {reason}");
    }
    if let Some(known) = context(ContextKind::ValidValue) {
        line += &format!("; known are {known}");
    } else if let Some(near) =
        first_of(&[ContextKind::SuggestedSubcommand, ContextKind::SuggestedArg])
    {
        line += &format!("; did you mean {near}?");
    }
    format!("error: {line} (--help tells more)")
}

#[cfg(test)]
mod tests {
    use clap::CommandFactory;

    use super::*;

    #[test]
    fn the_commands_are_declared_soundly() {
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

    #[test]
    fn what_is_wrong_with_a_call_is_one_line() {
        for (words, line) in [
            (
                &["play", "a", "--formt", "json"][..],
                "error: unexpected argument found: --formt; did you mean --format? (--help tells more)",
            ),
            (
                &["play"],
                "error: one or more required arguments were not provided: <FILE> (--help tells more)",
            ),
            (
                &["play", "a", "--format", "xml"],
                "error: one of the values isn't valid for an argument: xml for --format \
                 <FORMAT>; known are text, json (--help tells more)",
            ),
        ] {
            let words = ["raft-workshop"].iter().chain(words);
            let error = Cli::try_parse_from(words).expect_err("the call is wrong");
            assert_eq!(in_one_line(&error), line);
        }
    }
}
