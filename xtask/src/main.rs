//! The project's build and test commands, run as `cargo xtask COMMAND`.
//!
//! Each command has a `run` function and an entry in [`COMMANDS`]. External prerequisites such as
//! Trunk and Chromium are declared in [`tools`], and that module installs any that are missing.

/// Like `println!`, but does not panic when stdout is closed.
macro_rules! say {
    ($($args:tt)*) => { $crate::shell::print_line(format_args!($($args)*)) };
}

mod bench;
mod browser;
mod cli;
mod dist;
mod fuzz;
mod hooks;
mod keys;
mod package;
mod project;
mod serve;
mod shell;
mod test;
mod tools;

use std::process::ExitCode;

use anyhow::{Result, bail};
use lexopt::Arg;

/// A subcommand and its help text.
struct XtaskCommand {
    name: &'static str,
    arguments: &'static str,
    about: &'static str,
    run: fn(lexopt::Parser) -> Result<()>,
}

const COMMANDS: &[XtaskCommand] = &[
    XtaskCommand {
        name: "serve",
        arguments: "[--port N] [--no-open] [--release]",
        about: "Build the page, serve it on 127.0.0.1 and rebuild it on every change",
        run: serve::run,
    },
    XtaskCommand {
        name: "dist",
        arguments: "[--single] [--no-wasm-opt] [--out DIR]",
        about: "Build the release into dist/ or DIR; --single builds one self-contained HTML file",
        run: dist::run,
    },
    XtaskCommand {
        name: "package",
        arguments: "[--tag TAG]",
        about: "Build the release files into target/release-files/; TAG must match the version",
        run: package::run,
    },
    XtaskCommand {
        name: "test",
        arguments: "[--update] [release] [STEP]... [-- ARGUMENTS]",
        about: "Run the usual checks and tests, or the named steps; `release` names all the others.\n      \
                ARGUMENTS go to the test runners, and --update rewrites snapshots and golden files",
        run: test::run,
    },
    XtaskCommand {
        name: "play",
        arguments: "FILE [--trace OUT] [--format json]",
        about: "Run a script, lesson or saved run and print its transcript (`raft-workshop play`)",
        run: cli::play,
    },
    XtaskCommand {
        name: "keys",
        arguments: "",
        about: "Update the list of text keys after you add or remove a text or an argument",
        run: keys::run,
    },
    XtaskCommand {
        name: "lessons",
        arguments: "",
        about: "Pack the lessons into one file per language (a Trunk build hook)",
        run: |arguments| hooks::pack::run("lessons", arguments),
    },
    XtaskCommand {
        name: "texts",
        arguments: "",
        about: "Compile the text catalog into lookup tables (a Trunk build hook)",
        run: |arguments| hooks::pack::run("texts", arguments),
    },
    XtaskCommand {
        name: "split",
        arguments: "",
        about: "Compile the styles, then split and shrink the modules (a Trunk build hook)",
        run: hooks::split::run,
    },
    XtaskCommand {
        name: "fuzz",
        arguments: "[--minutes N]",
        about: "Run the property tests with fresh seeds for N minutes (default: 10)",
        run: fuzz::run,
    },
    XtaskCommand {
        name: "search",
        arguments: "[--break RULE[,RULE]...] [--servers N] [OPTION]...",
        about: "Search for a safety violation and print it as a script (`raft-workshop search`);\n      \
                exits with 0 if one is found and 1 if not",
        run: cli::search,
    },
    XtaskCommand {
        name: "animation",
        arguments: "",
        about: "Record the README's animation and the pictures in docs/ from the release page",
        run: test::animation,
    },
    XtaskCommand {
        name: "bench",
        arguments: "[NAME]...",
        about: "Run all benchmarks, or only the named ones",
        run: bench::run,
    },
];

fn main() -> ExitCode {
    if let Some(code) = test::compiler::run_if_wrapping() {
        return code;
    }
    match dispatch(lexopt::Parser::from_env()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

/// Runs the command named by the first argument.
fn dispatch(mut arguments: lexopt::Parser) -> Result<()> {
    let name = match arguments.next()? {
        None | Some(Arg::Short('h') | Arg::Long("help")) => "help".into(),
        Some(Arg::Value(name)) => name.to_string_lossy().into_owned(),
        Some(other) => return Err(other.unexpected().into()),
    };
    if name == "help" {
        say!("{}", usage());
        return Ok(());
    }
    match COMMANDS.iter().find(|command| command.name == name) {
        Some(command) => (command.run)(arguments),
        None => bail!("unknown command `{name}`\n\n{}", usage()),
    }
}

/// Returns the text that `cargo xtask help` prints.
fn usage() -> String {
    let mut text = String::from("Usage: cargo xtask COMMAND\n");
    for XtaskCommand { name, arguments, about, .. } in COMMANDS {
        text += &format!("\n  {}\n      {about}\n", format!("{name} {arguments}").trim_end());
    }
    text += &format!("\nTest steps, in order: {}", test::step_names().join(", "));
    text += &format!("\nBenchmarks: {}", bench::names().join(", "));
    text += "\n`play --help` and `search --help` list all options of those commands.";
    text += "\nFor the whole command-line tool, run `cargo run -p raft-workshop-cli -- --help`.";
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    fn dispatch_args(args: &[&str]) -> Result<()> {
        dispatch(lexopt::Parser::from_args(args))
    }

    #[test]
    fn an_unknown_command_is_reported_with_the_usage() {
        let error = dispatch_args(&["sevre"]).expect_err("the command is unknown").to_string();
        assert!(error.contains("`sevre`"), "{error}");
        assert!(error.contains("serve [--port N]"), "{error}");
    }

    #[test]
    fn an_unknown_option_is_reported() {
        let error = dispatch_args(&["--fast"]).expect_err("the option is unknown").to_string();
        assert!(error.contains("--fast"), "{error}");
    }

    /// The arguments of `play` and `search` are not checked here. They are forwarded to the CLI,
    /// whose own tests cover them.
    #[test]
    fn commands_in_the_docs_exist() {
        let calls = test_support::docs::invocations_of("cargo xtask");
        assert!(calls.len() > 3, "found too few commands in the docs");
        for test_support::docs::Invocation { location, arguments } in calls {
            let Some((name, arguments)) = arguments.split_first() else { continue };
            let command = COMMANDS.iter().find(|command| command.name == name);
            let command = command.unwrap_or_else(|| panic!("{location}: unknown command `{name}`"));
            let xtask_arguments = arguments.iter().take_while(|argument| *argument != "--");
            for argument in xtask_arguments.filter(|_| !["play", "search"].contains(&command.name))
            {
                let values = match name.as_str() {
                    "test" => test::step_names(),
                    "bench" => bench::names(),
                    _ => Vec::new(),
                };
                let is_known = command.arguments.contains(&format!("[{argument}"))
                    || values.contains(&argument.as_str());
                assert!(is_known, "{location}: `{name}` does not accept `{argument}`");
            }
        }
    }

    #[test]
    fn help_succeeds() {
        for args in [&[][..], &["help"], &["--help"], &["-h"]] {
            dispatch_args(args).expect("help prints the usage");
        }
    }
}
