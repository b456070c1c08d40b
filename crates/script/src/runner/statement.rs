//! Parsed scripts: instructions with their line numbers.

#[cfg(feature = "english")]
use std::fmt;

use text::Arg;

use crate::language::instruction::Instruction;
use crate::language::spelling::Spelling;
use crate::sentence::{Sentence, SentencePart};

/// A parsed script.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Script {
    /// The lines that contain an instruction, in order.
    pub lines: Vec<Statement>,
}

/// An instruction with its line number.
#[derive(Clone, Eq, Debug)]
pub struct Statement {
    /// The line number, starting at 1.
    pub number: usize,
    /// The instruction on the line.
    pub command: Instruction,
    spelling: Spelling,
}

impl PartialEq for Statement {
    fn eq(&self, other: &Self) -> bool {
        self.number == other.number && self.command == other.command
    }
}

impl Statement {
    /// Creates a statement for line `number`.
    #[must_use]
    pub fn new(number: usize, command: Instruction) -> Self {
        Self { number, command, spelling: Spelling::default() }
    }

    pub(crate) fn spelled_as(self, source: &str) -> Self {
        Self { spelling: Spelling::of(source), ..self }
    }

    /// Returns an error on this line. A condition that it quotes is spelled as the line spells it.
    pub(crate) fn error(&self, mut sentence: Sentence) -> Error {
        if let Sentence::Text(_, parts) = &mut sentence {
            for part in parts {
                if let ("condition", SentencePart::Plain(Arg::Text(condition))) = part {
                    *condition = self.spelling.apply(condition);
                }
            }
        }
        Error { line: self.number, message: sentence }
    }
}

/// An error in a script. It displays as `line: message`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Error {
    /// The line number, starting at 1.
    pub line: usize,
    /// The error message.
    pub message: Sentence,
}

#[cfg(feature = "english")]
impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.line, self.message)
    }
}

#[cfg(feature = "english")]
impl std::error::Error for Error {}
