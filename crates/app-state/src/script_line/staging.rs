//! Separates a lesson's steps from its *staging*: the lines that only arrange the scene. They run
//! together with the preceding step, and are not narrated.

use std::ops::Range;

use cluster::Command;
use script::{Instruction, MessageOp, Statement};

/// A kind of command that arranges the scene, unless it is a task or part of a sample solution.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Staging {
    Drop,
    Timer,
    Setting,
}

impl Staging {
    pub(crate) fn of_command(command: &Command) -> Option<Self> {
        match command {
            Command::Drop(_) => Some(Self::Drop),
            Command::SetTimer(..) => Some(Self::Timer),
            Command::Set(_) | Command::SetDisk(..) => Some(Self::Setting),
            _ => None,
        }
    }

    pub(crate) fn of_instruction(instruction: &Instruction) -> Option<Self> {
        match instruction.with_any_leader() {
            Instruction::Messages(MessageOp::Drop, _) => Some(Self::Drop),
            Instruction::Set(_) => Some(Self::Setting),
            Instruction::Apply { commands, .. } => Self::of_command(commands.first()?),
            _ => None,
        }
    }
}

/// Returns whether line `nth` of a page takes a press of its own.
pub(crate) fn is_step(lines: &[Statement], nth: usize) -> bool {
    let instruction = &lines[nth].command;
    let is_goal = |line: &Statement| matches!(line.command, Instruction::Goal(_));
    lesson::is_step(instruction)
        && (Staging::of_instruction(instruction).is_none() || lines[..nth].iter().any(is_goal))
}

/// Counts the steps in a range of a page's lines.
pub(crate) fn count_steps(lines: &[Statement], range: Range<usize>) -> usize {
    range.filter(|nth| is_step(lines, *nth)).count()
}
