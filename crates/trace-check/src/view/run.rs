//! Stores a checked trace for the viewer and provides random access to its lines.
//!
//! Only lines that report an event are stored. A line's *position* is its zero-based index among
//! them. Looking up a position returns a step: the line together with the state of every server
//! after that line.

use std::ops::Range;

use super::block::LineBlock;
use super::compare::{TraceDifference, TraceDigests};
use super::reading::{TraceChunk, TraceProgress, TraceReading};
use super::step::ObservedStep;
use crate::checker::engine::TraceViolation;
use crate::checker::report::{SILENT_SERVER, TraceReport};
use crate::checker::rules::{RaftRule, RuleKind, TIMER_RUNS_OUT, listed_rules};
use crate::reader::{TraceFile, TraceReader};

/// The part of a trace that has been read so far.
#[derive(Debug, Default)]
pub struct ObservedRun {
    blocks: Vec<LineBlock>,
    violations: Vec<(usize, TraceViolation)>,
    /// Links the line that sends a message with the line that receives it. The element for each of
    /// the two lines holds the position of the other. For an unpaired line, the element holds that
    /// line's own position.
    other_ends: Vec<u32>,
    digests: TraceDigests,
    names: Vec<String>,
    progress: TraceProgress,
    report: TraceReport,
}

impl ObservedRun {
    /// Reads a whole trace in one of the built-in formats.
    #[must_use]
    pub fn of(trace: &str) -> Self {
        Self::read_with(TraceReader::default(), trace.as_bytes())
    }

    /// Reads a whole trace with a custom reader.
    #[must_use]
    pub fn read_with(reader: TraceReader, trace: &[u8]) -> Self {
        let mut run = Self::default();
        let mut reading = TraceReading::new(reader, vec![TraceFile::new("", trace)]);
        run.add(reading.next_chunk(&|| false).unwrap_or_default());
        run
    }

    /// Appends the next batch of lines from the reader.
    pub fn add(&mut self, chunk: TraceChunk) {
        (self.progress, self.names) = (chunk.progress, chunk.names);
        self.names.sort_by(|one, other| (one.len(), one).cmp(&(other.len(), other)));
        self.blocks.extend(chunk.blocks);
        self.report = chunk.report;
        self.violations.extend(chunk.violations);
        // A later line can reveal a violation in an earlier one.
        self.violations.sort_by_key(|(position, _)| *position);
        self.digests.append(chunk.digests);
        self.other_ends.extend(self.other_ends.len() as u32..self.len() as u32);
        for (sender, receiver) in chunk.message_pairs {
            self.other_ends.swap(sender, receiver);
        }
    }

    /// Returns how much of the trace has been read.
    #[must_use]
    pub fn progress(&self) -> &TraceProgress {
        &self.progress
    }

    /// Returns the report on the lines read so far. It lists the rules that could be checked and
    /// any warnings.
    #[must_use]
    pub fn report(&self) -> &TraceReport {
        &self.report
    }

    /// Returns the differences from another trace, in trace order. Both traces must have been read
    /// to the end.
    #[must_use]
    pub fn differences_from(&self, other: &Self) -> Vec<TraceDifference> {
        self.digests.differences_from(&other.digests)
    }

    /// Returns the line number of the event at this position.
    #[must_use]
    pub fn number(&self, position: usize) -> Option<usize> {
        self.at(position).map(|step| step.number)
    }

    /// Returns the number of lines that report an event.
    #[must_use]
    pub fn len(&self) -> usize {
        self.progress.summary.lines
    }

    /// Returns whether no line has reported an event yet.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Returns the violations, each with the position of its line.
    #[must_use]
    pub fn violations(&self) -> &[(usize, TraceViolation)] {
        &self.violations
    }

    /// Returns the position and the rule that an exercise asks for: those of the first violation, or
    /// else of the warning about a server whose timer did not run.
    #[must_use]
    pub fn first_fault(&self) -> Option<(usize, &'static RaftRule)> {
        let silence = || {
            let warning =
                self.report.warnings.iter().find(|warning| warning.kind == SILENT_SERVER)?;
            warning.position.zip(listed_rules().find(|rule| rule.name == TIMER_RUNS_OUT))
        };
        self.violations.first().map(|(position, first)| (*position, first.rule)).or_else(silence)
    }

    /// Returns `count` choices for the quiz that asks which rule the trace violates. The correct
    /// choice is that of [`Self::first_fault`]. The wrong choices are unrelated rules that
    /// the offending line does not violate. The choices are listed in the order in which the Raft
    /// paper covers them.
    #[must_use]
    pub fn rules_to_choose_from(&self, count: usize) -> Vec<&'static RaftRule> {
        /// How far apart the choices are in [`listed_rules`].
        const STRIDE: usize = 5;
        let Some((position, first)) = self.first_fault() else {
            return Vec::new();
        };
        let on_same_line = || self.violations.iter().filter(|(other, _)| *other == position);
        let is_violated = |rule: &RaftRule| {
            rule.kind == RuleKind::CatchAll
                || on_same_line().any(|(_, violation)| violation.rule.name == rule.name)
        };
        let rules: Vec<_> = listed_rules().collect();
        let correct = rules.iter().position(|rule| rule.name == first.name).unwrap_or_default();
        let others = (1..rules.len()).map(|nth| (correct + nth * STRIDE) % rules.len());
        let others = others.filter(|nth| !is_violated(rules[*nth])).take(count.saturating_sub(1));
        let mut chosen: Vec<usize> = others.chain([correct]).collect();
        chosen.sort_unstable();
        chosen.into_iter().map(|nth| rules[nth]).collect()
    }

    /// Returns all server names, sorted by length and then alphabetically, so `S2` comes before
    /// `S10`.
    #[must_use]
    pub fn names(&self) -> &[String] {
        &self.names
    }

    /// Returns the step at this position.
    #[must_use]
    pub fn at(&self, position: usize) -> Option<ObservedStep> {
        self.between(position..position.saturating_add(1)).pop()
    }

    /// Returns the steps at these positions. Positions past the end are ignored.
    #[must_use]
    pub fn between(&self, positions: Range<usize>) -> Vec<ObservedStep> {
        let after = self.blocks.partition_point(|block| block.first <= positions.start);
        let blocks = self.blocks[after.saturating_sub(1)..].iter();
        let blocks = blocks.take_while(|block| block.first < positions.end);
        let mut steps: Vec<_> = blocks.flat_map(|block| block.steps(&positions)).collect();
        for step in &mut steps {
            let end = self.other_ends.get(step.position).map(|end| *end as usize);
            step.other_end = end.filter(|end| *end != step.position);
        }
        steps
    }
}
