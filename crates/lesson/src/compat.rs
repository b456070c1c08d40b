//! The former names of renamed items. They keep existing programs compiling.

use std::collections::BTreeMap;

use cluster::Envelope;
use raft::{Server, ServerId};

use crate::seat::{Answer, Points, Score, SeatInput, Turn};
use crate::{Answers, Catalog, Lesson, PackError, Page, PageAnswer, Target};

#[doc(hidden)]
#[deprecated(note = "use `LessonErrorKind`")]
pub use crate::LessonErrorKind as Mistake;

#[doc(hidden)]
#[deprecated(note = "use `MarkdownError`")]
pub type TextMistake = crate::MarkdownError;

#[doc(hidden)]
#[deprecated(note = "use `CardPart`")]
pub use crate::CardPart as SheetPart;

#[doc(hidden)]
#[deprecated(note = "use `AnswerLocation`")]
pub type AnswerPlace = crate::AnswerLocation;

#[doc(hidden)]
#[deprecated(note = "use `CompletedLessons`")]
pub type ReadLessons = crate::CompletedLessons;

#[doc(hidden)]
#[deprecated(note = "use `DroppedSlugs`")]
pub type LeftOut = crate::DroppedSlugs;

#[doc(hidden)]
#[deprecated(note = "use `MAX_COMPLETED`")]
pub const MAX_READ: usize = crate::MAX_COMPLETED;

#[doc(hidden)]
#[deprecated(note = "use `unpack_for_display`")]
pub fn unpack_to_read(packed: &str) -> Result<Vec<Lesson>, PackError> {
    crate::unpack_for_display(packed)
}

pub(crate) mod seat {
    #[doc(hidden)]
    #[deprecated(note = "use `SeatInput`")]
    pub use crate::seat::SeatInput as Call;

    #[doc(hidden)]
    #[deprecated(note = "use `ClientHandling`")]
    pub use crate::seat::ClientHandling as Service;

    #[doc(hidden)]
    #[deprecated(note = "use `MAX_SCORED_TURNS`")]
    pub const MAX_COUNTED: usize = crate::seat::MAX_SCORED_TURNS;
}

impl Answers {
    #[doc(hidden)]
    #[deprecated(note = "use `insert`")]
    pub fn keep(&mut self, answer: PageAnswer) {
        self.insert(answer)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `get`")]
    #[must_use]
    pub fn to(&self, page: usize, is_repeated: bool) -> PageAnswer {
        self.get(page, is_repeated)
    }

    #[doc(hidden)]
    #[deprecated(note = "use `from_stored`")]
    #[must_use]
    pub fn of_kept(answers: Vec<PageAnswer>) -> Self {
        Self::from_stored(answers)
    }
}

impl Catalog {
    #[doc(hidden)]
    #[deprecated(note = "use `unpack_for_display`")]
    pub fn unpack_to_read(packed: &str) -> Result<Self, PackError> {
        Self::unpack_for_display(packed)
    }
}

impl Page {
    #[doc(hidden)]
    #[deprecated(note = "use `display_width`")]
    #[must_use]
    pub fn letters(&self) -> usize {
        self.display_width()
    }

    #[doc(hidden)]
    #[deprecated(note = "use `explanation_width`")]
    #[must_use]
    pub fn explanation_letters(&self) -> usize {
        self.explanation_width()
    }

    #[doc(hidden)]
    #[deprecated(note = "use `setup_len`")]
    #[must_use]
    pub fn opening(&self) -> usize {
        self.setup_len()
    }

    #[doc(hidden)]
    #[deprecated(note = "use `has_task`")]
    #[must_use]
    pub fn asks_for_an_act(&self) -> bool {
        self.has_task()
    }
}

impl PageAnswer {
    #[doc(hidden)]
    #[deprecated(note = "use `is_graded`")]
    #[must_use]
    pub fn tells(&self, nth: usize) -> bool {
        self.is_graded(nth)
    }
}

impl Score {
    #[doc(hidden)]
    #[deprecated(note = "use `from_stored`")]
    #[must_use]
    pub fn of_kept(points: BTreeMap<ServerId, Points>, counted: Vec<u64>) -> Self {
        Self::from_stored(points, counted)
    }
}

impl Target {
    #[doc(hidden)]
    #[deprecated(note = "use `card_server`")]
    #[must_use]
    pub fn on_sheet_of(&self) -> Option<ServerId> {
        self.card_server()
    }
}

impl Turn {
    #[doc(hidden)]
    #[deprecated(note = "use `message`")]
    #[must_use]
    pub fn note(&self) -> Option<&Envelope> {
        self.message()
    }

    #[doc(hidden)]
    #[deprecated(note = "use `state_before`")]
    #[must_use]
    pub fn sheet(&self) -> Option<&Server> {
        self.state_before()
    }

    #[doc(hidden)]
    #[deprecated(note = "use `input`")]
    #[must_use]
    pub fn call(&self) -> &SeatInput {
        self.input()
    }

    #[doc(hidden)]
    #[deprecated(note = "use `grade`")]
    #[must_use]
    pub fn marks(&self, answers: &[Answer]) -> Vec<bool> {
        self.grade(answers)
    }
}
