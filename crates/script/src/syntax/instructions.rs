//! Parses and prints instructions.
//!
//! To add an instruction, add a row to [`VERBS`] and an arm to its `Display`. The printed line must
//! parse back to the same instruction. Cluster commands are declared in [`commands`] instead.

use std::fmt;

use cluster::{Command, USUAL_TROUBLE};
use raft::ServerSet;
use text::key;

use crate::language::instruction::Instruction;
use crate::syntax::arguments::{action_limits, conditions, count, set, setting, sheet, unless_off};
use crate::syntax::commands::{self, COMMANDS, Read};

use crate::language::notation::Span;
use crate::language::print::SheetText;
use crate::sentence::Sentence;
use crate::syntax::cursor::Words;

/// The keyword and parser of each instruction that is not a cluster command.
const VERBS: &[(&str, Read)] = &[
    ("cluster", |words| count(words).map(Instruction::Cluster)),
    ("seed", |words| words.whole_number().map(Instruction::Seed)),
    ("set", |words| setting(words).map(Instruction::Set)),
    ("run", |words| words.time().map(Instruction::Run)),
    ("step", step),
    ("until", |words| conditions(words).map(Instruction::Until)),
    ("boot!", |words| Ok(Instruction::BootAnyway(words.server()?, sheet(words)?))),
    ("settle", |_| Ok(Instruction::Settle)),
    ("trouble", |words| {
        let percent = |words: &mut Words<'_>| {
            if words.eat_word("on") { Ok(USUAL_TROUBLE) } else { words.percent() }
        };
        unless_off(words, percent).map(Instruction::Trouble)
    }),
    ("expect", |words| conditions(words).map(Instruction::Expect)),
    ("goal", |words| conditions(words).map(Instruction::Goal)),
    ("limit", |words| action_limits(words).map(Instruction::Limit)),
    ("ask", ask),
    ("you", you),
];

pub(crate) fn command(words: &mut Words<'_>) -> Result<Instruction, Sentence> {
    let mut verbs = [COMMANDS, VERBS].concat();
    // An error lists the valid keywords, and each should appear once.
    verbs.dedup_by_key(|(name, _)| *name);
    words.one_of(key!("error-what-command"), &verbs)?(words)
}

fn step(words: &mut Words<'_>) -> Result<Instruction, Sentence> {
    Ok(Instruction::Step(if words.is_done() { 1 } else { words.whole_number()? }))
}

fn ask(words: &mut Words<'_>) -> Result<Instruction, Sentence> {
    let seats = if words.eat_word("nobody") { ServerSet::default() } else { set(words)? };
    Ok(Instruction::Ask(seats))
}

/// Parses the rest of a `you` line. The instruction must be one that the page has a button for.
fn you(words: &mut Words<'_>) -> Result<Instruction, Sentence> {
    if words.peek() == "you" {
        return Err(Sentence::of(key!("error-two-you")));
    }
    let act = command(words)?;
    if act.has_a_button() {
        return Ok(Instruction::You(Box::new(act)));
    }
    Err(Sentence::with(key!("error-no-act"), [("act", act.to_string().into())]))
}

impl Instruction {
    /// Returns whether the page has a button for this instruction, so that a lesson can ask the
    /// reader to perform it.
    #[must_use]
    pub fn has_a_button(&self) -> bool {
        match self {
            Self::Set(_) | Self::Step(_) | Self::Notes(..) | Self::Add(_) | Self::Remove(_) => true,
            Self::Apply { commands } => commands.iter().all(|it| commands::button(it).is_some()),
            Self::Cluster(_)
            | Self::Seed(_)
            | Self::BootAnyway(..)
            | Self::Run(_)
            | Self::Until(_)
            | Self::Settle
            | Self::Trouble(_)
            | Self::SplitVote
            | Self::Expect(_)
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
            Self::BootAnyway(server, sheet) => write!(f, "boot! {server}{}", SheetText(sheet)),
            Self::Notes(act, selector) => write!(f, "{} {selector}", act.word()),
            Self::Settle => write!(f, "settle"),
            Self::Trouble(None) => write!(f, "trouble off"),
            Self::Trouble(Some(percent)) => write!(f, "trouble {percent}%"),
            Self::SplitVote => write!(f, "split-vote"),
            Self::Add(servers) => write!(f, "add {servers}"),
            Self::Remove(servers) => write!(f, "remove {servers}"),
            Self::Expect(conditions) => write!(f, "expect {conditions}"),
            Self::Goal(conditions) => write!(f, "goal {conditions}"),
            Self::Limit(limits) => write!(f, "limit {limits}"),
            Self::Ask(servers) if servers.is_empty() => write!(f, "ask nobody"),
            Self::Ask(servers) => write!(f, "ask {servers}"),
            Self::You(act) => write!(f, "you {act}"),
        }
    }
}

/// Writes one command, or the same command for several servers.
fn write_commands(f: &mut fmt::Formatter<'_>, commands: &[Command]) -> fmt::Result {
    let (first, others) = commands.split_first().expect("an instruction has a command");
    commands::write(f, first)?;
    others.iter().filter_map(Command::server).try_for_each(|server| write!(f, " {server}"))
}
