//! Parsed scripts: instructions with their line numbers.

#[cfg(feature = "english")]
use std::fmt;

use crate::language::instruction::Instruction;
use crate::sentence::Sentence;

/// A parsed script.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Script {
    /// The lines that contain an instruction, in order.
    pub lines: Vec<Statement>,
}

/// An instruction with its line number.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Statement {
    /// The line number, starting at 1.
    pub number: usize,
    /// The instruction on the line.
    pub command: Instruction,
}

impl Statement {
    /// Creates a statement for line `number`.
    #[must_use]
    pub fn new(number: usize, command: Instruction) -> Self {
        Self { number, command }
    }

    /// Returns an error on this line.
    pub(crate) fn error(&self, sentence: Sentence) -> Error {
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
