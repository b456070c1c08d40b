//! Keeps a guess from supporting a violation.
//!
//! From the first line that rests on a guess, a second checker reads the trace with a gap in place of
//! each such line. It starts afresh wherever the lines may not continue the earlier ones. Only its
//! violations are proofs.

use text::key;

use super::engine::{TraceChecker, TraceViolation};
use crate::format::{LineContent, LineMetadata};
use crate::model::location::Position;
use crate::model::reason::{TraceError, TraceReason};

/// The violations that a line reveals, each with the position of the line at fault.
type Found = Vec<(Position, TraceViolation)>;

/// The checkers of one cluster.
#[derive(Default)]
pub(super) struct ClusterCheckers {
    /// The checker that reads every line.
    pub(super) all: TraceChecker,
    /// The checker that skips the guesses, and the warning about the first of them.
    certain: Option<(TraceChecker, TraceReason)>,
}

impl ClusterCheckers {
    pub(super) fn both(&mut self) -> impl Iterator<Item = &mut TraceChecker> {
        [&mut self.all].into_iter().chain(self.certain.as_mut().map(|(checker, _)| checker))
    }

    /// Makes the checker of the proofs forget all lines before this one.
    fn start_afresh(&mut self, content: &LineContent, warning: TraceReason) {
        let mut fresh = TraceChecker::default();
        fresh.allow(self.all.cluster.options);
        fresh.skip_gap(content);
        self.certain = Some((fresh, warning));
    }

    /// Checks a line, which rests on `guess` if there is one. Returns the proven violations, and a
    /// warning for each of the others.
    pub(super) fn check_line(
        &mut self,
        content: &LineContent,
        guess: Option<TraceReason>,
        at: Position,
    ) -> Result<(Found, Vec<(Position, TraceReason)>), TraceError> {
        if let (None, Some(guess)) = (&self.certain, &guess) {
            self.certain = Some((self.all.clone(), guess.clone()));
        }
        let found = self.all.check_line(content, at)?;
        // A server may repeat a line. If it cannot, the line begins an overlap of two parts.
        if content.metadata.may_be_copy && !found.is_empty() {
            self.start_afresh(content, TraceReason::new(key!("trace-line-repeated")));
        } else if content.metadata.begins_part {
            self.start_afresh(content, LineMetadata::order_guess());
        }
        let Some((certain, first_guess)) = &mut self.certain else {
            return Ok((found, Vec::new()));
        };
        let mut proven = Vec::new();
        match guess {
            Some(_) => certain.skip_gap(content),
            None => proven = certain.check_line(content, at)?,
        }
        // The two checkers know different things, so only this one may reject the repetition.
        if content.metadata.may_be_copy && !proven.is_empty() {
            self.start_afresh(content, TraceReason::new(key!("trace-line-repeated")));
            return Ok(Default::default());
        }
        certain.warnings.clear();
        let is_proven = |rule| proven.iter().any(|(_, violation)| violation.rule.name == rule);
        let unproven = found.iter().filter(|(_, violation)| !is_proven(violation.rule.name));
        let warnings = unproven
            .map(|(at, violation)| (*at, first_guess.clone().with("rule", violation.rule.name)));
        let warnings = warnings.collect();
        Ok((proven, warnings))
    }
}
