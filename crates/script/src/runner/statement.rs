//! Parsed scripts: instructions with their line numbers.

use std::fmt;

use cluster::Event;
use text::key;

use crate::language::instruction::Instruction;
use crate::runner::execute::Runner;
use crate::sentence::Sentence;

/// A parsed script.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Script {
    /// The lines that contain an instruction, in order.
    pub lines: Vec<Statement>,
}

/// An instruction with its line number.
///
/// A statement holds pointers to the functions that execute it, so the interpreter is linked only
/// into binaries that create statements. This keeps the interpreter out of the code that the web
/// page downloads first, because that code only passes statements around.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Statement {
    /// The line number, starting at 1.
    pub number: usize,
    /// The instruction on the line.
    pub command: Instruction,
    pub(crate) interpreter: Interpreter,
}

/// Pointers to the two [`Runner`] methods that a statement needs.
// Cycle of 2 files: a runner executes statements, and a statement points to the runner's methods.
#[derive(Clone, Copy)]
pub(crate) struct Interpreter {
    pub(crate) run: fn(&mut Runner, &Instruction, &mut Vec<Event>) -> Result<(), Sentence>,
    pub(crate) check_reachable: fn(&Runner) -> Result<(), Sentence>,
}

impl PartialEq for Interpreter {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for Interpreter {}

impl fmt::Debug for Interpreter {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Interpreter")
    }
}

impl Statement {
    /// Creates a statement for line `number`.
    #[must_use]
    pub fn new(number: usize, command: Instruction) -> Self {
        let interpreter =
            Interpreter { run: Runner::run, check_reachable: Runner::check_reachable };
        Self { number, command, interpreter }
    }

    /// Creates a statement that can be inspected but returns an error when it is run. Unlike
    /// [`Self::new`], this does not link in the interpreter.
    #[must_use]
    pub fn for_display(number: usize, command: Instruction) -> Self {
        fn reject() -> Result<(), Sentence> {
            Err(Sentence::of(key!("error-display-only")))
        }
        let interpreter = Interpreter { run: |_, _, _| reject(), check_reachable: |_| reject() };
        Self { number, command, interpreter }
    }

    /// Checks that Raft can reach the state given by the `boot` lines so far. See
    /// [`Runner::check_reachable`].
    ///
    /// # Errors
    /// Fails if that state is unreachable. The error names the Raft invariant that it violates.
    pub fn check_reachable(&self, runner: &Runner) -> Result<(), Error> {
        let result = (self.interpreter.check_reachable)(runner);
        result.map_err(|sentence| Error { line: self.number, sentence })
    }
}

/// An error in a script. It displays as `line: message`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Error {
    /// The line number, starting at 1.
    pub line: usize,
    /// The error message.
    #[doc(alias = "message")]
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_statement_for_display_fails_instead_of_passing() {
        let run = |line: Statement| Runner::default().run_line(&line, &mut Vec::new());
        assert_eq!(run(Statement::new(3, Instruction::Step(1))), Ok(()));
        let error = Error { line: 3, sentence: Sentence::of(key!("error-display-only")) };
        assert_eq!(run(Statement::for_display(3, Instruction::Step(1))), Err(error));
    }
}
