//! A checked trace as the viewer stores it, with random access to its lines. A line is returned as
//! a *moment*, which also includes the state of every server after that line.

use std::ops::Range;

use super::block::LineBlock;
use super::compare::{TraceDifference, TraceDigests};
use super::moment::ObservedMoment;
use super::reading::{TracePiece, TraceProgress, TraceReading};
use crate::checker::engine::TraceBreach;
use crate::checker::report::TraceReport;
use crate::checker::rules::{ANY_ACTION, ANY_OPTION, RULES, RaftRule};
use crate::reader::TraceReader;

/// The part of a trace that has been read so far.
#[derive(Debug, Default)]
pub struct ObservedRun {
    blocks: Vec<LineBlock>,
    violations: Vec<(usize, TraceBreach)>,
    /// For each line, the position of its matching send or receive line. A line without a match
    /// holds its own position.
    other_ends: Vec<u32>,
    digests: TraceDigests,
    names: Vec<String>,
    progress: TraceProgress,
    report: TraceReport,
    failed_file: Option<usize>,
}

impl ObservedRun {
    /// Reads a whole trace in a known format.
    #[must_use]
    pub fn of(trace: &str) -> Self {
        Self::read_by(TraceReader::default(), trace.as_bytes())
    }

    /// Reads a whole trace with a custom reader.
    #[must_use]
    pub fn read_by(reader: TraceReader, mut trace: &[u8]) -> Self {
        let mut run = Self::default();
        run.add(TraceReading::new(reader, &mut trace).next_piece(&|| false).unwrap_or_default());
        run
    }

    /// Appends the next batch of lines from the reader.
    pub fn add(&mut self, piece: TracePiece) {
        (self.progress, self.names) = (piece.progress, piece.names);
        self.names.sort_by(|one, other| (one.len(), one).cmp(&(other.len(), other)));
        self.blocks.extend(piece.blocks);
        (self.report, self.failed_file) = (piece.report, piece.failed_file);
        self.violations.extend(piece.violations);
        // A later line can reveal a violation in an earlier one.
        self.violations.sort_by_key(|(position, _)| *position);
        self.digests.append(piece.digests);
        self.other_ends.extend(self.other_ends.len() as u32..self.len() as u32);
        for (sender, receiver) in piece.message_pairs {
            self.other_ends.swap(sender, receiver);
        }
    }

    /// Returns the progress of reading.
    #[must_use]
    pub fn progress(&self) -> &TraceProgress {
        &self.progress
    }

    /// Returns the report so far: the rules that could be checked, and the warnings.
    #[must_use]
    pub fn report(&self) -> &TraceReport {
        &self.report
    }

    /// Returns the index of the file in which reading failed, if it did.
    #[must_use]
    pub fn failed_file(&self) -> Option<usize> {
        self.failed_file
    }

    /// Returns the differences from another trace, in trace order. Both must be fully read.
    #[must_use]
    pub fn differences_from(&self, other: &Self) -> Vec<TraceDifference> {
        self.digests.differences_from(&other.digests)
    }

    /// Returns the line number of the event at this position.
    #[must_use]
    pub fn number(&self, position: usize) -> Option<usize> {
        self.at(position).map(|moment| moment.number)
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
    pub fn breaches(&self) -> &[(usize, TraceBreach)] {
        &self.violations
    }

    /// Returns `count` choices for the quiz that asks which rule the trace violates, in the order
    /// of the paper. The correct choice is the first violated rule. The others are unrelated rules
    /// that the same line does not violate.
    #[must_use]
    pub fn rules_to_choose_from(&self, count: usize) -> Vec<&'static RaftRule> {
        /// The distance between the answers in [`RULES`].
        const STRIDE: usize = 5;
        let Some((position, first)) = self.violations.first() else {
            return Vec::new();
        };
        let on_same_line = || self.violations.iter().filter(|(other, _)| other == position);
        let is_violated = |rule: &RaftRule| {
            [ANY_ACTION, ANY_OPTION].contains(&rule.name)
                || on_same_line().any(|(_, violation)| violation.rule.name == rule.name)
        };
        let correct =
            RULES.iter().position(|rule| rule.name == first.rule.name).unwrap_or_default();
        let others = (1..RULES.len()).map(|nth| (correct + nth * STRIDE) % RULES.len());
        let others = others.filter(|nth| !is_violated(&RULES[*nth])).take(count.saturating_sub(1));
        let mut chosen: Vec<usize> = others.chain([correct]).collect();
        chosen.sort_unstable();
        chosen.into_iter().map(|nth| &RULES[nth]).collect()
    }

    /// Returns all server names in natural order.
    #[must_use]
    pub fn names(&self) -> &[String] {
        &self.names
    }

    /// Returns the moment at this position.
    #[must_use]
    pub fn at(&self, position: usize) -> Option<ObservedMoment> {
        self.between(position..position.saturating_add(1)).pop()
    }

    /// Returns the moments at these positions. Positions past the end are ignored.
    #[must_use]
    pub fn between(&self, positions: Range<usize>) -> Vec<ObservedMoment> {
        let after = self.blocks.partition_point(|block| block.first <= positions.start);
        let blocks = self.blocks[after.saturating_sub(1)..].iter();
        let blocks = blocks.take_while(|block| block.first < positions.end);
        let mut moments: Vec<_> = blocks.flat_map(|block| block.moments(&positions)).collect();
        for moment in &mut moments {
            let end = self.other_ends.get(moment.place).map(|end| *end as usize);
            moment.other_end = end.filter(|end| *end != moment.place);
        }
        moments
    }
}
