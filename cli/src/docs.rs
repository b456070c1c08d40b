//! Tests the examples in README.md, `docs/` and `--help`, and generates `docs/cli.md`.
//!
//! A code block is checked according to the language after its opening fence:
//!
//! | Language | Check |
//! | --- | --- |
//! | none, `raft`, `markdown` | It runs to completion as a script or lesson. |
//! | `json` | It is a valid room message, trace, saved run or transcript line. |
//! | `patterns`, `words` | Its patterns can parse the preceding `log` block. |
//! | any, if it starts with `raft-workshop` or `cargo` | `cli/tests/program/docs.rs` runs it. |
//! | one of [`UNCHECKED`] | This file skips it. Use `text` for output and fragments. |
//!
//! Every `raft-workshop` command line, in a block or in running text, must also parse.

use std::fmt::Write;

use clap::error::ErrorKind;
use clap::{CommandFactory, Parser};
use room::{FromHost, ToHost};
use test_support::docs::{CodeBlock, blocks, invocations_in, invocations_of};
use trace_check::{PatternSet, TraceFile, TraceReader, check_files};

use super::Cli;
use crate::check::describe_violation;
use crate::output::Format;
use crate::player::{Outputs, TranscriptWriter, play};

/// Runs a script from the docs and returns its transcript. Panics if the script fails.
fn run_script(location: &str, script: &str, format: Format) -> String {
    let mut out = Vec::new();
    let transcript = Some(TranscriptWriter::new(format, &mut out));
    let result = play(script, Outputs { transcript, trace_writer: None });
    result.unwrap_or_else(|stop| panic!("{location}: {stop:?}"));
    String::from_utf8(out).expect("a transcript is text")
}

/// The languages that this file does not check. `raft-syntax` is checked by the tests of `script`,
/// and the browser tests check the proxy configurations and the iframe example.
const UNCHECKED: &[&str] = &[
    "text",
    "console",
    "mermaid",
    "raft-syntax",
    "nginx",
    "caddy",
    "html",
    "rust",
    "go",
    "python",
    "toml",
    "yaml",
    "ini",
    "ftl",
];

#[test]
fn every_code_block_is_valid() {
    let mut counts = [0; 3];
    let mut log = String::new();
    let is_checked = |block: &CodeBlock| {
        !block.has_commands() && !block.is_iframe() && !UNCHECKED.contains(&&*block.language)
    };
    for CodeBlock { location, language, text } in blocks().into_iter().filter(is_checked) {
        match language.as_str() {
            "json" | "jsonl" => {
                check_json(&location, &text);
                counts[0] += 1;
            }
            "log" => log = text,
            "patterns" | "words" => {
                check_patterns(&location, &text, &log);
                counts[1] += 1;
            }
            "" | "raft" | "markdown" => {
                run_script(&location, &text, Format::Text);
                counts[2] += 1;
            }
            other => {
                panic!(
                    "{location}: no check for `{other}` blocks; add one, or list it in UNCHECKED"
                )
            }
        }
    }
    assert!(counts.iter().all(|count| *count > 0), "a kind of block is missing: {counts:?}");
}

/// Checks that a JSON block holds valid room messages, a trace, a saved run or a transcript line.
/// We work out which to expect from the name of the docs page and the content of the block.
fn check_json(location: &str, text: &str) {
    if location.contains("room-protocol") {
        let is_message = |line: &str| {
            ToHost::read(line).is_ok() || serde_json::from_str::<FromHost>(line).is_ok()
        };
        text.lines()
            .for_each(|line| assert!(is_message(line), "{location}: not a room message: {line}"));
        return;
    }
    if location.contains("trace-") {
        check_trace(location, TraceReader::default(), ("run.jsonl", text));
        return;
    }
    if text.contains("\"format\"") {
        share::file::from_json(text.as_bytes())
            .unwrap_or_else(|error| panic!("{location}: {error}"));
        return;
    }
    let script = "cluster 3\nhold\ntimeout S1\ndeliver S1->S2\n";
    let printed = run_script(location, script, Format::Json);
    assert!(printed.contains(text), "{location}: not in the transcript of {script:?}:\n{printed}");
}

/// Checks that the patterns parse the log.
fn check_patterns(location: &str, text: &str, log: &str) {
    let description = PatternSet::of(text);
    let description = description.unwrap_or_else(|it| panic!("{location}: {it:?}"));
    check_trace(location, TraceReader::with_patterns(description), ("run.log", log));
}

/// Checks that the docs quote every violation found in an example trace. Line breaks do not matter.
fn check_trace(location: &str, reader: TraceReader, (name, trace): (&str, &str)) {
    let normalize = |text: &str| {
        text.split_whitespace().filter(|word| *word != ">").collect::<Vec<_>>().join(" ")
    };
    let docs = normalize(concat!(
        include_str!("../../docs/trace-format.md"),
        include_str!("../../docs/trace-reference.md")
    ));
    let outcome = check_files(reader, vec![TraceFile::new("", trace.as_bytes())], |finding, _| {
        let sentence = describe_violation(&finding.violation, &text::Texts::english());
        let quote = normalize(&format!("{name}:{}: {sentence}", finding.violation.line));
        assert!(docs.contains(&quote), "{location}: the page should quote: {quote}");
    });
    assert_eq!(outcome.error, None, "{location}");
}

/// Checks that a command line parses. A request for help also passes, as does the name of the
/// program or of a subcommand without any arguments.
fn check_command_line(location: &str, arguments: &[String]) {
    let words = ["raft-workshop"].into_iter().chain(arguments.iter().map(String::as_str));
    let Err(error) = Cli::try_parse_from(words) else { return };
    let is_acceptable = match error.kind() {
        ErrorKind::DisplayHelp => true,
        ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => arguments.is_empty(),
        ErrorKind::MissingRequiredArgument => arguments.len() == 1,
        _ => false,
    };
    assert!(is_acceptable, "{location}: {error}");
}

#[test]
fn every_documented_command_line_parses() {
    let direct = invocations_of("raft-workshop");
    assert!(direct.len() > 8, "too few command lines were found");
    direct
        .iter()
        .for_each(|invocation| check_command_line(&invocation.location, &invocation.arguments));
    // `cargo xtask` forwards `play` and `search` to this program. Its other subcommands are covered
    // by the tests in `xtask`.
    let forwarded = invocations_of("cargo xtask").into_iter().filter(|invocation| {
        invocation.arguments.first().is_some_and(|name| ["play", "search"].contains(&name.as_str()))
    });
    forwarded
        .for_each(|invocation| check_command_line(&invocation.location, &invocation.arguments));
}

#[test]
fn every_help_example_parses() {
    let commands = Cli::command().get_subcommands().cloned().collect::<Vec<_>>();
    for mut command in commands.into_iter().chain([Cli::command()]) {
        let help = command.render_long_help().to_string();
        let (_, examples) = help.split_once("\nExamples:\n").expect("every help has examples");
        for line in examples.lines().take_while(|line| !line.is_empty()) {
            let invocations = invocations_in("raft-workshop", line);
            assert!(!invocations.is_empty(), "not a command line: {line}");
            invocations.iter().for_each(|arguments| check_command_line(line, arguments));
        }
    }
}

#[test]
#[should_panic(expected = "here:1: error: unexpected argument '--trase'")]
fn an_unknown_option_is_detected() {
    check_command_line("here:1", &["play", "FILE", "--trase", "OUT"].map(str::to_owned));
}

#[test]
#[should_panic(expected = "here:1: error: invalid value 'gravity'")]
fn an_invalid_value_is_detected() {
    check_command_line("here:1", &["search", "--break", "gravity"].map(str::to_owned));
}

/// Run this with `UPDATE_EXPECT=1` after changing any help text.
#[test]
fn the_cli_reference_matches_the_help() {
    let mut cli = Cli::command();
    cli.build();
    let mut page = String::from(
        "# Command-line reference\n\n\
         <!-- Generated from the help text. To update it, run:\n\
         UPDATE_EXPECT=1 cargo test -p raft-workshop-cli --bin raft-workshop cli_reference -->\n\n",
    );
    write_command(&mut page, &cli);
    for command in cli.get_subcommands().filter(|command| command.get_name() != "help") {
        let _ = write!(page, "\n## {}\n\n", command.get_name());
        write_command(&mut page, command);
    }
    expect_test::expect_file!["../../docs/cli.md"].assert_eq(&page);
}

/// Appends a command's help to `page` as Markdown.
fn write_command(page: &mut String, command: &clap::Command) {
    let about = command.get_long_about().or(command.get_about()).unwrap_or_default();
    let _ = write!(page, "{about}\n\n```text\n{}\n```\n", command.clone().render_usage());
    if command.has_subcommands() {
        *page += "\n| Command | Description |\n| --- | --- |\n";
    }
    for subcommand in command.get_subcommands().filter(|it| it.get_name() != "help") {
        let (name, about) = (subcommand.get_name(), subcommand.get_about().unwrap_or_default());
        let _ = writeln!(page, "| [`{name}`](#{name}) | {about} |");
    }
    let is_listed = |it: &&clap::Arg| !it.is_hide_set() && it.get_id() != "help";
    let arguments: Vec<_> = command.get_arguments().filter(is_listed).collect();
    for group in arguments.chunk_by(|one, next| one.get_help_heading() == next.get_help_heading()) {
        if let Some(heading) = group[0].get_help_heading() {
            let _ = write!(page, "\n{heading}:\n");
        }
        *page += "\n| Argument | Description |\n| --- | --- |\n";
        group.iter().for_each(|argument| *page += &table_row(argument));
    }
    let _ = write!(page, "\n```text\n{}\n```\n", command.get_after_help().unwrap_or_default());
}

fn table_row(argument: &clap::Arg) -> String {
    let mut help = argument.get_long_help().or(argument.get_help()).unwrap_or_default().to_string();
    if argument.get_action().takes_values() {
        let values = argument.get_possible_values();
        if !values.is_empty() && !argument.is_hide_possible_values_set() {
            let names: Vec<_> = values.iter().map(|value| value.get_name()).collect();
            let _ = write!(help, " [possible values: {}]", names.join(", "));
        }
        for default in argument.get_default_values() {
            let _ = write!(help, " [default: {}]", default.display());
        }
    }
    let cell = |text: &str| text.replace('|', "\\|").replace('\n', " ");
    format!("| `{}` | {} |\n", cell(&argument.to_string()), cell(&help))
}
