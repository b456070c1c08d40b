//! Tracks which script lines of a lesson page are done. The user may perform them out of order.

use std::rc::Rc;

use script::{Instruction, Statement};

use super::staging::{count_steps, is_step};

/// The progress through the lines of a page.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct PageProgress {
    /// The number of lines at the start of the page that are all done.
    line: usize,
    /// The indexes of the lines that the user did out of order, or `None` if all lines were done in
    /// order.
    ahead: Option<Rc<[usize]>>,
}

impl PageProgress {
    /// Creates a value in which the first `line` lines are done.
    pub(crate) fn up_to(line: usize) -> Self {
        Self { line, ahead: None }
    }

    /// Returns the number of lines done, or `None` if the user did any of them out of order.
    pub(crate) fn line_if_in_order(&self) -> Option<usize> {
        self.ahead.is_none().then_some(self.line)
    }

    /// Returns the index of the next line. At the end of the page, this equals the number of lines.
    pub(crate) fn next(&self) -> usize {
        self.line
    }

    /// Returns a copy in which `line` is also done.
    pub(crate) fn with(&self, line: usize) -> Self {
        let ahead = self.ahead().iter().copied().chain([line]).collect();
        Self { line: self.line, ahead: Some(ahead) }.skip_done_lines()
    }

    /// Returns a copy that is marked as out of order.
    pub(crate) fn out_of_order(&self) -> Self {
        Self { line: self.line, ahead: Some(self.ahead().into()) }
    }

    /// Returns a copy in which the next line is also done.
    pub(crate) fn with_next(&self) -> Self {
        Self { line: self.line + 1, ahead: self.ahead.clone() }.skip_done_lines()
    }

    fn skip_done_lines(mut self) -> Self {
        while self.ahead().contains(&self.line) {
            self.line += 1;
        }
        self
    }

    fn ahead(&self) -> &[usize] {
        self.ahead.as_deref().unwrap_or_default()
    }

    /// Returns whether line `nth` still has to run. Once the user has done a step out of order, the
    /// `expect` lines between steps are skipped, and only those at the end of the page apply.
    pub(crate) fn is_pending(&self, nth: usize, lines: &[Statement]) -> bool {
        let is_expectation = matches!(lines[nth].command, Instruction::Expect(_));
        let is_intermediate_check =
            || is_expectation && lines[nth..].iter().any(|line| lesson::is_step(&line.command));
        let is_done = nth < self.line || self.ahead().contains(&nth);
        !is_done && (self.ahead.is_none() || !is_intermediate_check())
    }

    /// Returns the number of steps done, not counting the first `opening` lines, which run when the
    /// page opens.
    pub(crate) fn steps(&self, lines: &[Statement], opening: usize) -> usize {
        let ahead = self.ahead().iter().filter(|&&nth| nth > self.line);
        let is_step = |nth: &&usize| is_step(lines, **nth);
        count_steps(lines, opening..self.line) + ahead.filter(is_step).count()
    }
}
