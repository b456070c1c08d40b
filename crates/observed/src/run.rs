//! A trace that one goes back and forth in.

use std::ops::Range;

use crate::block::LineBlock;
use crate::checker::TraceBreach;
use crate::compare::{TraceDifference, TraceDigests};
use crate::format::TraceReader;
use crate::moment::ObservedMoment;
use crate::reading::{TracePiece, TraceProgress, TraceReading};
use crate::rules::{ANY_ACTION, ANY_OPTION, RULES, RaftRule};

/// The run that a trace records, as far as it has been read.
#[derive(Debug, Default)]
pub struct ObservedRun {
    blocks: Vec<LineBlock>,
    breaches: Vec<(usize, TraceBreach)>,
    /// For each line the place of the one at the other end of its message, or else its own.
    other_ends: Vec<u32>,
    digests: TraceDigests,
    names: Vec<String>,
    progress: TraceProgress,
}

impl ObservedRun {
    /// Reads a trace of a known format at once.
    #[must_use]
    pub fn of(trace: &str) -> Self {
        Self::read_by(TraceReader::default(), trace.as_bytes())
    }

    /// Like [`Self::of`], with a custom reader.
    #[must_use]
    pub fn read_by(reader: TraceReader, mut trace: &[u8]) -> Self {
        let mut run = Self::default();
        run.add(TraceReading::new(reader, &mut trace).next_piece(&|| false).unwrap_or_default());
        run
    }

    /// Takes in what has been read next.
    pub fn add(&mut self, piece: TracePiece) {
        (self.progress, self.names) = (piece.progress, piece.names);
        self.names.sort_by(|one, other| (one.len(), one).cmp(&(other.len(), other)));
        self.blocks.extend(piece.blocks);
        self.breaches.extend(piece.breaches);
        self.digests.append(piece.digests);
        self.other_ends.extend(self.other_ends.len() as u32..self.len() as u32);
        for (sender, receiver) in piece.joins {
            self.other_ends.swap(sender, receiver);
        }
    }

    /// How far it has been read.
    #[must_use]
    pub fn progress(&self) -> &TraceProgress {
        &self.progress
    }

    /// Where another trace differs from this one, the first difference first; both have been read.
    #[must_use]
    pub fn differences_from(&self, other: &Self) -> Vec<TraceDifference> {
        self.digests.differences_from(&other.digests)
    }

    /// The number, from 1, of the line at this place among those that tell something, from 0.
    #[must_use]
    pub fn number(&self, place: usize) -> Option<usize> {
        self.at(place).map(|moment| moment.number)
    }

    /// How many lines tell something, as far as it has been read.
    #[must_use]
    pub fn len(&self) -> usize {
        self.progress.summary.lines
    }

    /// Whether no line has told anything yet.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The breaches of Raft's rules, each with its line's place among lines with observations, from 0.
    #[must_use]
    pub fn breaches(&self) -> &[(usize, TraceBreach)] {
        &self.breaches
    }

    /// So many rules, in the order of the paper: the one that is broken first, and others that are about something else
    /// and that its line does not break.
    #[must_use]
    pub fn rules_to_choose_from(&self, count: usize) -> Vec<&'static RaftRule> {
        /// How far apart in the order of the paper they lie.
        const APART: usize = 5;
        let Some((place, first)) = self.breaches.first() else {
            return Vec::new();
        };
        let here = || self.breaches.iter().filter(|(other, _)| other == place);
        let is_broken = |rule: &RaftRule| {
            [ANY_ACTION, ANY_OPTION].contains(&rule.name)
                || here().any(|(_, breach)| breach.rule.name == rule.name)
        };
        let right = RULES.iter().position(|rule| rule.name == first.rule.name).unwrap_or_default();
        let others = (1..RULES.len()).map(|nth| (right + nth * APART) % RULES.len());
        let others = others.filter(|nth| !is_broken(&RULES[*nth])).take(count.saturating_sub(1));
        let mut chosen: Vec<usize> = others.chain([right]).collect();
        chosen.sort_unstable();
        chosen.into_iter().map(|nth| &RULES[nth]).collect()
    }

    /// Everybody who is named anywhere, in the order of their numbers.
    #[must_use]
    pub fn names(&self) -> &[String] {
        &self.names
    }

    /// The moment after the line at this place among lines with observations, from 0.
    #[must_use]
    pub fn at(&self, place: usize) -> Option<ObservedMoment> {
        self.between(place..place.saturating_add(1)).pop()
    }

    /// The moments at those of these places that exist.
    #[must_use]
    pub fn between(&self, places: Range<usize>) -> Vec<ObservedMoment> {
        let behind = self.blocks.partition_point(|block| block.first <= places.start);
        let blocks = self.blocks[behind.saturating_sub(1)..].iter();
        let blocks = blocks.take_while(|block| block.first < places.end);
        let mut moments: Vec<_> = blocks.flat_map(|block| block.moments(&places)).collect();
        for moment in &mut moments {
            let end = self.other_ends.get(moment.place).map(|end| *end as usize);
            moment.other_end = end.filter(|end| *end != moment.place);
        }
        moments
    }
}
