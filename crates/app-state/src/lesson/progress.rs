//! Which lines of a page have been carried out: in the order in which they are written, or in the reader's.

use std::rc::Rc;

use lesson::is_step;
use script::{Instruction, Statement};

/// How far a page has been carried out.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct PageProgress {
    /// How many lines have been carried out, without a gap.
    line: usize,
    /// The lines behind a gap that the reader has carried out; `None` where all goes as it is written.
    ahead: Option<Rc<[usize]>>,
}

impl PageProgress {
    /// So many lines, as they are written.
    pub(super) fn up_to(line: usize) -> Self {
        Self { line, ahead: None }
    }

    /// How many lines have been carried out; `None` where the reader went another way.
    pub(super) fn as_written(&self) -> Option<usize> {
        self.ahead.is_none().then_some(self.line)
    }

    /// The line that comes next; behind the last one if there is none.
    pub(super) fn next(&self) -> usize {
        self.line
    }

    /// This progress with `line` carried out too, advanced past all lines that are done.
    pub(super) fn with(&self, line: usize) -> Self {
        let ahead = self.ahead().iter().copied().chain([line]).collect();
        Self { line: self.line, ahead: Some(ahead) }.past_what_is_done()
    }

    /// This progress, marked as following the reader's order instead of the written one.
    pub(super) fn on_own_way(&self) -> Self {
        Self { line: self.line, ahead: Some(self.ahead().into()) }
    }

    /// This progress with the next line carried out too.
    pub(super) fn with_next(&self) -> Self {
        Self { line: self.line + 1, ahead: self.ahead.clone() }.past_what_is_done()
    }

    fn past_what_is_done(mut self) -> Self {
        while self.ahead().contains(&self.line) {
            self.line += 1;
        }
        self
    }

    fn ahead(&self) -> &[usize] {
        self.ahead.as_deref().unwrap_or_default()
    }

    /// Whether a line is still to be carried out. On a way that is the reader's, what is expected between
    /// the steps is not: there only the end of the page counts.
    pub(super) fn is_left(&self, nth: usize, lines: &[Statement]) -> bool {
        let is_expected = matches!(lines[nth].command, Instruction::Expect(_));
        let is_between = || is_expected && steps_in(&lines[nth..]) > 0;
        let is_done = nth < self.line || self.ahead().contains(&nth);
        !is_done && (self.ahead.is_none() || !is_between())
    }

    /// How many steps behind the opening have been taken.
    pub(super) fn steps(&self, lines: &[Statement], opening: usize) -> usize {
        let ahead = self.ahead().iter().filter(|&&nth| nth > self.line);
        let is_step = |nth: &&usize| is_step(&lines[**nth].command);
        steps_in(&lines[opening.min(self.line)..self.line]) + ahead.filter(is_step).count()
    }
}

/// How many steps these lines are.
pub(super) fn steps_in(lines: &[Statement]) -> usize {
    lines.iter().filter(|line| is_step(&line.command)).count()
}
