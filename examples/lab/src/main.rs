//! A small Raft implementation that writes a trace of its steps. You can switch on one of several
//! classic bugs from the command line.
//!
//!     cargo run -p lab -- --bug old-votes-count --seed 594 > run.jsonl
//!     raft-workshop check run.jsonl
//!
//! Search `raft.rs` for the name of a bug to see the faulty code.

mod raft;
mod rpc;
#[cfg(test)]
mod tests;
mod world;

use std::collections::BTreeMap;
use std::io::{self, BufWriter, Write};
use std::process::ExitCode;
use std::sync::mpsc::channel;

use raft::{Disk, Raft, SERVERS};
use world::World;

/// The selectable bugs, in the same order as the rules that they break in Figure 2.
const BUGS: [&str; 13] = [
    "vote-not-persisted",
    "logs-not-compared",
    "lock-released",
    "old-leader-obeyed",
    "heartbeat-always-succeeds",
    "late-entries-truncate",
    "leader-stays",
    "any-message-restarts-timer",
    "lock-held",
    "old-votes-count",
    "next-index-kept",
    "match-index-guessed",
    "old-term-committed",
];

const USAGE: &str = "usage: lab [--bug NAME] [--seed NUMBER] [--lines NUMBER]";

/// The settings of a run.
#[derive(Debug)]
struct Settings {
    /// The name of the bug to enable. An empty string means no bug.
    bug: &'static str,
    seed: u64,
    lines: usize,
}

/// The result of a run.
struct Run {
    trace: Vec<String>,
    /// The first index at which two servers have applied different commands.
    apply_error: Option<usize>,
}

fn main() -> ExitCode {
    let Some(settings) = parse_arguments(std::env::args().skip(1)) else {
        eprintln!("{USAGE}\nbugs: {}", BUGS.join(", "));
        return ExitCode::from(2);
    };
    let run = run(&settings);
    let mut out = BufWriter::new(io::stdout().lock());
    // Ignore write errors, so that piping the output into `head` does not fail.
    let _ = run.trace.iter().try_for_each(|line| writeln!(out, "{line}"));
    if let Some(index) = run.apply_error {
        eprintln!("apply error: two servers have applied different commands at index {index}");
    }
    ExitCode::SUCCESS
}

fn parse_arguments(mut arguments: impl Iterator<Item = String>) -> Option<Settings> {
    let mut settings = Settings { bug: "", seed: 0, lines: 1_000 };
    while let Some(name) = arguments.next() {
        let value = arguments.next()?;
        match name.as_str() {
            "--bug" | "--mistake" => settings.bug = BUGS.into_iter().find(|it| *it == value)?,
            "--seed" => settings.seed = value.parse().ok()?,
            "--lines" => settings.lines = value.parse().ok()?,
            _ => return None,
        }
    }
    Some(settings)
}

/// Runs the cluster while randomly submitting client commands, crashing servers and partitioning
/// the network.
fn run(settings: &Settings) -> Run {
    let Settings { bug, seed, lines } = *settings;
    let world = World::new(seed);
    let (apply, applied) = channel();
    for server in 1..=SERVERS {
        Raft::start(server, &world, bug, &apply, Disk::default());
    }
    let mut command = 0;
    while world.lines() < lines && world.sleep(world.random(200)).is_some() {
        let server = 1 + world.random(SERVERS as u64) as usize;
        match world.random(10) {
            0 => {
                let disk = world.server(server).and_then(|raft| raft.crash());
                Raft::start(server, &world, bug, &apply, disk.unwrap_or_default());
            }
            1 => world.cut_off(Some(server)),
            2 | 3 => world.cut_off(None),
            _ => {
                command += 1;
                (1..=SERVERS).filter_map(|it| world.server(it)).for_each(|raft| {
                    raft.submit(command);
                });
            }
        }
    }
    let mut trace = world.end();
    trace.truncate(lines);
    let mut machine = BTreeMap::new();
    let mut differs = |(index, command)| *machine.entry(index).or_insert(command) != command;
    let apply_error = applied.try_iter().find(|it| differs(*it)).map(|(index, _)| index);
    Run { trace, apply_error }
}
