//! Tests the examples in README.md, docs/ and `--help`: every code block is tried, and every
//! command line is parsed as the program parses it. Blocks of command lines are run in
//! `cli/tests/program/docs.rs`, the recipes for web servers in `tests/browser/hosting.rs`, and the
//! frame for slides is shown in `tests/browser/embed.rs`.

use clap::error::ErrorKind;
use clap::{CommandFactory, Parser};
use observed::{TraceDescription, TraceReader, check_read_by};
use room::{FromHost, ToHost};
use test_support::docs::{CodeBlock, blocks, calls_in, calls_of};

use super::Cli;
use crate::check::in_words;
use crate::output::Format;
use crate::player::{Transcript, Wanted, play};

/// Plays a script from the docs, which must run to its end, and returns its transcript.
fn played(place: &str, script: &str, format: Format) -> String {
    let mut out = Vec::new();
    let transcript = Some(Transcript { format, out: &mut out });
    let done = play(script, Wanted { transcript, tracing: None });
    done.unwrap_or_else(|stop| panic!("{place}: {stop:?}"));
    String::from_utf8(out).expect("a transcript is text")
}

/// A block of a new kind has to be added here.
#[test]
fn every_block_of_code_can_be_used_as_it_stands() {
    let mut counts = [0; 3];
    let mut log = String::new();
    let is_recipe = |block: &CodeBlock| {
        ["nginx", "caddy"].contains(&&*block.language)
            && ["hosting.md", "room.md"].contains(&block.page())
    };
    let blocks =
        blocks().into_iter().filter(|it| !it.has_calls() && !it.is_frame() && !is_recipe(it));
    for CodeBlock { place, language, text } in blocks {
        let kind = match language.as_str() {
            "json" => {
                check_json(&place, &text);
                0
            }
            "log" => {
                log = text;
                continue;
            }
            "words" => {
                check_words(&place, &text, &log);
                1
            }
            // A lesson, or a script.
            "" | "raft" | "markdown" => {
                played(&place, &text, Format::Text);
                2
            }
            other => panic!("{place}: what is {other}?"),
        };
        counts[kind] += 1;
    }
    assert!(counts.iter().all(|count| *count > 0), "blocks of all kinds were found: {counts:?}");
}

/// JSON is what pages and the host of rooms say, a trace whose breaches the text tells, a saved run, or a line of
/// a transcript that a few notes make.
fn check_json(place: &str, text: &str) {
    if place.contains("room-protocol") {
        let is_said = |line: &str| {
            ToHost::read(line).is_ok() || serde_json::from_str::<FromHost>(line).is_ok()
        };
        text.lines().for_each(|line| assert!(is_said(line), "{place}: nobody says {line}"));
        return;
    }
    if place.contains("trace-format") {
        check_trace(place, TraceReader::default(), ("run.jsonl", text));
        return;
    }
    if text.contains("\"format\"") {
        share::file::from_json(text.as_bytes()).unwrap_or_else(|error| panic!("{place}: {error}"));
        return;
    }
    let script = "cluster 3\nhold\ntimeout S1\ndeliver S1->S2\n";
    let printed = played(place, script, Format::Json);
    assert!(printed.contains(text), "{place}: not in the transcript of {script:?}:\n{printed}");
}

/// A description reads the log before it.
fn check_words(place: &str, text: &str, log: &str) {
    let description = TraceDescription::of(text);
    let description = description.unwrap_or_else(|it| panic!("{place}: {it:?}"));
    check_trace(place, TraceReader::described(description), ("run.log", log));
}

/// Checks that the docs quote every breach found in an example trace.
fn check_trace(place: &str, reader: TraceReader, (name, trace): (&str, &str)) {
    let docs = include_str!("../../docs/trace-format.md");
    let find_in_docs = |line, breach| {
        let sentence = in_words(&breach, &text::Texts::english());
        let quote = format!("\n> {name}:{line}: {sentence}\n");
        assert!(docs.contains(&quote), "{place}: not in the text:{quote}");
    };
    check_read_by(reader, &mut trace.as_bytes(), find_in_docs)
        .unwrap_or_else(|it| panic!("{place}: {it:?}"));
}

/// Reads a call as the program does. It may ask for help, or only name the program or a command.
fn check_call(place: &str, arguments: &[String]) {
    let words = ["raft-workshop"].into_iter().chain(arguments.iter().map(String::as_str));
    let Err(error) = Cli::try_parse_from(words) else { return };
    let is_fine = match error.kind() {
        ErrorKind::DisplayHelp => true,
        ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => arguments.is_empty(),
        ErrorKind::MissingRequiredArgument => arguments.len() == 1,
        _ => false,
    };
    assert!(is_fine, "{place}: {error}");
}

#[test]
fn every_call_on_a_page_is_one_that_the_program_takes() {
    let own = calls_of("raft-workshop");
    assert!(own.len() > 8, "the calls were found");
    own.iter().for_each(|call| check_call(&call.place, &call.arguments));
    // These two are handed on; those of `cargo xtask` itself are tried there.
    let handed_on = calls_of("cargo xtask").into_iter().filter(|call| {
        call.arguments.first().is_some_and(|name| ["play", "search"].contains(&name.as_str()))
    });
    handed_on.for_each(|call| check_call(&call.place, &call.arguments));
}

#[test]
fn every_example_of_a_help_is_a_call_that_the_program_takes() {
    let commands = Cli::command().get_subcommands().cloned().collect::<Vec<_>>();
    for mut command in commands.into_iter().chain([Cli::command()]) {
        let help = command.render_long_help().to_string();
        let (_, examples) = help.split_once("\nExamples:\n").expect("every help has examples");
        for line in examples.lines().take_while(|line| !line.is_empty()) {
            let calls = calls_in("raft-workshop", line);
            assert!(!calls.is_empty(), "no call: {line}");
            calls.iter().for_each(|arguments| check_call(line, arguments));
        }
    }
}

#[test]
#[should_panic(expected = "here:1: error: unexpected argument '--trase'")]
fn a_wrong_option_is_found() {
    check_call("here:1", &["play", "FILE", "--trase", "OUT"].map(str::to_owned));
}

#[test]
#[should_panic(expected = "here:1: error: invalid value 'gravity'")]
fn a_wrong_value_is_found() {
    check_call("here:1", &["search", "--break", "gravity"].map(str::to_owned));
}
