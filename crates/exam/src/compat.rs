//! The former names of renamed items. They keep existing programs compiling.

use std::collections::BTreeSet;

use raft::Term;

use crate::{ImpossibleLogs, Task};

#[doc(hidden)]
#[deprecated(note = "use `ParseScoreError`")]
pub use crate::ParseScoreError as NoExamScore;

#[doc(hidden)]
#[deprecated(note = "use `Justification`")]
pub use crate::Justification as Why;

#[doc(hidden)]
#[deprecated(note = "use `ImpossibleLogs`")]
pub use crate::ImpossibleLogs as Forbidden;

#[doc(hidden)]
#[deprecated(note = "use `CURATED_COUNT`")]
pub const CHOSEN: u64 = crate::CURATED_COUNT;

#[doc(hidden)]
#[deprecated(note = "use `check_logs`")]
#[must_use]
pub fn reason_against(term: Term, logs: &[Vec<Term>]) -> Option<ImpossibleLogs> {
    crate::check_logs(term, logs)
}

impl Task {
    #[doc(hidden)]
    #[deprecated(note = "use `correct_choices`")]
    #[must_use]
    pub fn right_choices(&self) -> BTreeSet<u8> {
        self.correct_choices()
    }

    #[doc(hidden)]
    #[deprecated(note = "use `is_multiple_choice`")]
    #[must_use]
    pub fn takes_several(&self) -> bool {
        self.is_multiple_choice()
    }
}
