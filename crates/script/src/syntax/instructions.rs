//! Parses and prints instructions. An instruction is the parsed form of a script line.
//!
//! To add an instruction, add a row to [`INSTRUCTIONS`] and a match arm to the `Display`
//! implementation for [`Instruction`]. The printed line must parse back to the same instruction.
//! Cluster commands are declared in [`commands`] instead.

use std::fmt;

use cluster::{Command, DEFAULT_FAULT_PERCENT, Settings};
use raft::{ServerId, ServerSet};
use text::key;

use crate::language::instruction::{Instruction, LeaderLine, Setting};
use crate::syntax::arguments::{
    action_limits, conditions, count, off_or, persistent, server_set, setting,
};
use crate::syntax::commands::{self, COMMANDS, Parser};

use crate::language::notation::Span;
use crate::language::print::PersistentText;
use crate::sentence::Sentence;
use crate::syntax::cursor::Cursor;
use crate::syntax::talk;

/// The keyword and parser of each instruction that is not a cluster command.
const INSTRUCTIONS: &[(&str, Parser)] = &[
    ("cluster", |cursor| count(cursor).map(Instruction::Cluster)),
    ("seed", |cursor| cursor.integer().map(Instruction::Seed)),
    ("set", set_instruction),
    ("run", |cursor| cursor.time().map(Instruction::Run)),
    ("step", step),
    ("until", |cursor| conditions(cursor).map(Instruction::Until)),
    ("boot!", |cursor| Ok(Instruction::BootUnchecked(cursor.server()?, persistent(cursor)?))),
    ("settle", |_| Ok(Instruction::Settle)),
    ("faults", |cursor| {
        let percent = |cursor: &mut Cursor<'_>| {
            if cursor.eat_word("on") { Ok(DEFAULT_FAULT_PERCENT) } else { cursor.percent() }
        };
        off_or(cursor, percent).map(Instruction::InjectFaults)
    }),
    ("expect", |cursor| conditions(cursor).map(Instruction::Expect)),
    ("bookmark", |cursor| talk::bookmark(cursor).map(Instruction::Talk)),
    (talk::NOTE, |cursor| talk::note(cursor).map(Instruction::Talk)),
    ("goal", |cursor| conditions(cursor).map(Instruction::Goal)),
    ("limit", |cursor| action_limits(cursor).map(Instruction::Limit)),
    ("ask", ask),
    ("you", you),
];

/// Parses an instruction, in which `leader` may replace a server's name.
pub(crate) fn command(cursor: &mut Cursor<'_>) -> Result<Instruction, Sentence> {
    let text = cursor.rest();
    cursor.leader = Some(LeaderLine::placeholder());
    let instruction = keyword_and_arguments(cursor)?;
    if !std::mem::take(&mut cursor.has_named_leader) {
        return Ok(instruction);
    }
    let text = &text[..text.len() - cursor.rest().len()];
    Ok(Instruction::AtLeader(LeaderLine::new(text, parse_for_leader)))
}

fn parse_for_leader(text: &str, leader: ServerId) -> Instruction {
    let mut cursor = Cursor::new(text);
    cursor.leader = Some(leader);
    keyword_and_arguments(&mut cursor).expect("a line that parses for one leader parses for all")
}

fn keyword_and_arguments(cursor: &mut Cursor<'_>) -> Result<Instruction, Sentence> {
    let mut parsers = [COMMANDS, INSTRUCTIONS].concat();
    // Several commands can share a keyword. Remove the repeats, because an error message lists the
    // valid keywords.
    parsers.dedup_by_key(|(name, _)| *name);
    cursor.one_of(key!("error-what-command"), &parsers)?(cursor)
}

/// Parses the rest of a `set` line. This is either a cluster-wide setting or one server's write
/// latency, as in `disk S2 50ms..80ms`.
fn set_instruction(cursor: &mut Cursor<'_>) -> Result<Instruction, Sentence> {
    let mut lookahead = *cursor;
    if !(lookahead.eat_word("disk") && lookahead.at_server()) {
        return setting(cursor).map(Instruction::Set);
    }
    *cursor = lookahead;
    let command = Command::SetDisk(cursor.server()?, off_or(cursor, Cursor::time_range)?);
    Ok(Instruction::Apply { commands: vec![command] })
}

fn step(cursor: &mut Cursor<'_>) -> Result<Instruction, Sentence> {
    Ok(Instruction::Step(if cursor.is_done() { 1 } else { cursor.integer()? }))
}

fn ask(cursor: &mut Cursor<'_>) -> Result<Instruction, Sentence> {
    let servers =
        if cursor.eat_word("nobody") { ServerSet::default() } else { server_set(cursor)? };
    Ok(Instruction::Ask(servers))
}

/// Parses the rest of a `you` line. The instruction must be one that the page has a button for.
fn you(cursor: &mut Cursor<'_>) -> Result<Instruction, Sentence> {
    if cursor.peek() == "you" {
        return Err(Sentence::of(key!("error-two-you")));
    }
    let instruction = command(cursor)?;
    // Play lets time pass, and a whole split vote takes Force split vote and then Play.
    let needs_play = instruction.only_waits() || instruction == Instruction::SplitVote;
    if instruction.has_a_button() || needs_play {
        return Ok(Instruction::You(Box::new(instruction)));
    }
    Err(Sentence::with(key!("error-no-action"), [("act", instruction.to_string().into())]))
}

impl Instruction {
    /// Returns whether the page has a button that performs this instruction at once.
    #[must_use]
    pub fn has_a_button(&self) -> bool {
        match self {
            Self::Set(Setting::LatencyOf(_, Some(latency))) => {
                *latency == Settings::default().far_latency_us()
            }
            Self::Set(_) | Self::Step(_) | Self::Messages(..) | Self::Add(_) | Self::Remove(_) => {
                true
            }
            Self::Apply { commands } => commands.iter().all(|it| commands::button(it).is_some()),
            Self::AtLeader(_) => self.with_any_leader().has_a_button(),
            Self::Cluster(_)
            | Self::Seed(_)
            | Self::BootUnchecked(..)
            | Self::Run(_)
            | Self::Until(_)
            | Self::Settle
            | Self::InjectFaults(_)
            | Self::SplitVote
            | Self::FinishSplitVote
            | Self::Expect(_)
            | Self::Talk(_)
            | Self::Goal(_)
            | Self::Limit(_)
            | Self::Ask(_)
            | Self::You(_) => false,
        }
    }
}

impl fmt::Display for Instruction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Cluster(servers) => write!(f, "cluster {servers}"),
            Self::Seed(seed) => write!(f, "seed {seed}"),
            Self::Set(setting) => write!(f, "set {setting}"),
            Self::Run(time) => write!(f, "run {}", Span(*time)),
            Self::Step(count) => write!(f, "step {count}"),
            Self::Until(goal) => write!(f, "until {goal}"),
            Self::Apply { commands } => write_commands(f, commands),
            Self::BootUnchecked(server, persistent) => {
                write!(f, "boot! {server}{}", PersistentText(persistent))
            }
            Self::Messages(operation, selector) => write!(f, "{} {selector}", operation.word()),
            Self::Settle => write!(f, "settle"),
            Self::InjectFaults(None) => write!(f, "faults off"),
            Self::InjectFaults(Some(percent)) => write!(f, "faults {percent}%"),
            Self::SplitVote => write!(f, "split-vote"),
            Self::FinishSplitVote => write!(f, "split-vote finish"),
            Self::AtLeader(line) => f.write_str(line.text()),
            Self::Add(servers) => write!(f, "add {servers}"),
            Self::Remove(servers) => write!(f, "remove {servers}"),
            Self::Expect(conditions) => write!(f, "expect {conditions}"),
            Self::Talk(line) => line.fmt(f),
            Self::Goal(conditions) => write!(f, "goal {conditions}"),
            Self::Limit(limits) => write!(f, "limit {limits}"),
            Self::Ask(servers) if servers.is_empty() => write!(f, "ask nobody"),
            Self::Ask(servers) => write!(f, "ask {servers}"),
            Self::You(instruction) => write!(f, "you {instruction}"),
        }
    }
}

/// Writes one command, or the same command for several servers.
fn write_commands(f: &mut fmt::Formatter<'_>, commands: &[Command]) -> fmt::Result {
    let (first, others) = commands.split_first().expect("an instruction has a command");
    commands::write(f, first)?;
    others.iter().filter_map(Command::server).try_for_each(|server| write!(f, " {server}"))
}
