//! A script as it is read: commands, and where they stand.

use std::fmt;

use cluster::Event;

use super::instruction::Instruction;
use super::run::Runner;
use super::sentence::Sentence;

/// Commands in the order in which they are carried out.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Script {
    /// The lines that have a command on them.
    pub lines: Vec<Statement>,
}

/// A line of a script: its instruction, and where it stands.
///
/// It brings along what carries it out. So who only hands lines on, as the page does before the first one
/// is there, need not have the language in its program.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Statement {
    /// The number of the line in the text, from 1.
    pub number: usize,
    /// The instruction on the line.
    pub command: Instruction,
    pub(super) player: LinePlayer,
}

/// The functions that carry out a line and check that the booted cluster is reachable.
// Cycle of 2 files: a runner carries out statements, and a statement knows who does.
#[derive(Clone, Copy)]
pub(super) struct LinePlayer {
    pub(super) run: fn(&mut Runner, &Instruction, &mut Vec<Event>) -> Result<(), Sentence>,
    pub(super) check_table: fn(&Runner) -> Result<(), Sentence>,
}

impl PartialEq for LinePlayer {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for LinePlayer {}

impl fmt::Debug for LinePlayer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("LinePlayer")
    }
}

impl Statement {
    /// This instruction in this line.
    #[must_use]
    pub fn new(number: usize, command: Instruction) -> Self {
        let player = LinePlayer { run: Runner::run, check_table: Runner::check_table };
        Self { number, command, player }
    }

    /// This instruction in this line, to be read only: nothing comes of it where it is played.
    #[must_use]
    pub fn to_read(number: usize, command: Instruction) -> Self {
        let player = LinePlayer { run: |_, _, _| Ok(()), check_table: |_| Ok(()) };
        Self { number, command, player }
    }

    /// Looks at the table that sheets have made up to this line: see [`Runner::check_table`].
    ///
    /// # Errors
    /// Which claim of Raft the table breaks.
    pub fn check_table(&self, runner: &Runner) -> Result<(), Error> {
        let table = (self.player.check_table)(runner);
        table.map_err(|sentence| Error { line: self.number, sentence })
    }
}

/// An error in a script, printed `line: sentence`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Error {
    /// The number of the line, from 1.
    pub line: usize,
    /// The error message.
    pub sentence: Sentence,
}

#[cfg(feature = "english")]
impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.line, self.sentence)
    }
}

#[cfg(feature = "english")]
impl std::error::Error for Error {}
