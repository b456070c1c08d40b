//! The former names of renamed items. They keep existing programs compiling.

use std::io::BufRead;

use text::{Key, Texts};

use crate::{
    ObservedMoment, ObservedRun, ObservedState, PatternSet, TraceDifference, TraceError,
    TraceOption, TraceReader, TraceReason, TraceSummary, TraceViolation,
};

#[doc(hidden)]
#[deprecated(note = "use `TraceViolation`")]
pub type TraceBreach = crate::TraceViolation;

#[doc(hidden)]
#[deprecated(note = "use `TraceError`")]
pub type TraceMistake = crate::TraceError;

#[doc(hidden)]
#[deprecated(note = "use `ObservedEntryId`")]
pub type Place = crate::ObservedEntryId;

#[doc(hidden)]
#[deprecated(note = "use `PatternSet`")]
pub type TraceDescription = crate::PatternSet;

#[doc(hidden)]
#[deprecated(note = "use `TraceChunk`")]
pub type TracePiece = crate::TraceChunk;

#[doc(hidden)]
#[deprecated(note = "use `SNIFF_BYTES`")]
pub const BEGINNING_BYTES: u32 = crate::SNIFF_BYTES;

#[doc(hidden)]
#[deprecated(note = "use `decode_prefix`")]
#[must_use]
pub fn decode_beginning(bytes: &[u8]) -> String {
    crate::decode_prefix(bytes)
}

#[doc(hidden)]
#[deprecated(note = "use `guess_format`")]
#[must_use]
pub fn guess_at(beginning: &str) -> TraceReason {
    crate::guess_format(beginning)
}

#[doc(hidden)]
#[deprecated(note = "use `exercise_explanation`")]
#[must_use]
pub fn mistake_behind(name: &str) -> Option<Key> {
    crate::exercise_explanation(name)
}

#[doc(hidden)]
#[deprecated(note = "use `check_with`")]
pub fn check_read_by(
    reader: TraceReader,
    trace: &mut impl BufRead,
    found: impl FnMut(usize, TraceViolation),
) -> Result<TraceSummary, TraceError> {
    crate::check_with(reader, trace, found)
}

#[doc(hidden)]
#[deprecated(note = "use `describe_vote`")]
#[must_use]
pub fn voted(state: &ObservedState, texts: &Texts) -> String {
    crate::describe_vote(state, texts)
}

impl ObservedMoment {
    #[doc(hidden)]
    #[deprecated(note = "use `became_leader`")]
    #[must_use]
    pub fn begins_to_lead(&self) -> bool {
        self.became_leader()
    }

    #[doc(hidden)]
    #[deprecated(note = "use `rule_key`")]
    #[must_use]
    pub fn why(&self) -> Option<Key> {
        self.rule_key()
    }
}

impl ObservedRun {
    #[doc(hidden)]
    #[deprecated(note = "use `violations`")]
    #[must_use]
    pub fn breaches(&self) -> &[(usize, TraceViolation)] {
        self.violations()
    }

    #[doc(hidden)]
    #[deprecated(note = "use `describe_difference`")]
    #[must_use]
    pub fn tell_difference(
        &self,
        other: &Self,
        difference: &TraceDifference,
        texts: &Texts,
    ) -> [(Option<ObservedMoment>, String); 2] {
        self.describe_difference(other, difference, texts)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `read_with`")]
    #[must_use]
    pub fn read_by(reader: TraceReader, trace: &[u8]) -> Self {
        Self::read_with(reader, trace)
    }
}

impl PatternSet {
    #[doc(hidden)]
    #[deprecated(note = "use `is_shiviz`")]
    #[must_use]
    pub fn is_of_clocks(&self) -> bool {
        self.is_shiviz()
    }
}

impl TraceOption {
    #[doc(hidden)]
    #[deprecated(note = "use `description_key`")]
    #[must_use]
    pub fn says(self) -> Key {
        self.description_key()
    }
}

impl TraceReader {
    #[doc(hidden)]
    #[deprecated(note = "use `with_patterns`")]
    #[must_use]
    pub fn described(description: PatternSet) -> Self {
        Self::with_patterns(description)
    }
}
