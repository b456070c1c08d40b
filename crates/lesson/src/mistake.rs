//! Errors in a lesson's file.

#[cfg(feature = "english")]
use std::fmt;

use script::Sentence;
use text::key;

use super::limits::{MAX_CHOICES, MAX_LESSON_BYTES, MAX_MINUTES, MAX_PAGES};

/// An error in a lesson, printed `line: sentence`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LessonError {
    /// The line of the file, from 1.
    pub line: usize,
    /// The mistake in that line.
    pub mistake: Mistake,
}

/// A mistake in a line of a lesson, printed as a sentence.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Mistake {
    /// The lesson has more than [`MAX_LESSON_BYTES`].
    TooLong,
    /// The lesson has more than [`MAX_PAGES`] pages.
    TooManyPages,
    /// The block at the front is missing.
    NoFront,
    /// The block at the front doesn't end.
    FrontWithoutEnd,
    /// A line of the front block has no colon.
    NoKey,
    /// The front block has no key of this name.
    UnknownKey(String),
    /// This key occurs twice.
    Twice(String),
    /// This key is missing.
    Missing(&'static str),
    /// The value of this key is no whole number in its range.
    NoNumber(String),
    /// A question names a page that isn't there.
    NoSuchPage(usize),
    /// A fenced block doesn't end.
    FenceWithoutEnd,
    /// Commands among the speaker notes.
    CommandsInNotes,
    /// A second `???` on a page.
    NotesTwice,
    /// A page without text for the room.
    EmptyPage,
    /// A link that leads somewhere else than to the web, a lesson or the stage.
    Link(String),
    /// A link to something that is not on the stage.
    NoSuchTarget(String),
    /// Pictures are not shown.
    Picture,
    /// Lists and quotations are too deep in each other.
    TooDeep,
    /// A question has too few or too many answers to choose from, or none that is right.
    ChoiceCount,
    /// A wrong answer without the reason.
    ChoiceWithoutWhy,
    /// Answers to choose from among other things, or a second list of them.
    ChoicesMixed,
    /// Acts are limited on a page that has no goal.
    LimitWithoutGoal,
    /// The program that reads the text of a page can't be had, or is of another version.
    NoReader,
    /// A command can't be read, for this reason.
    Script(Sentence),
}

#[cfg(feature = "english")]
impl fmt::Display for LessonError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.line, self.mistake)
    }
}

#[cfg(feature = "english")]
impl std::error::Error for LessonError {}

impl Mistake {
    /// Describes the mistake in a translatable sentence.
    #[must_use]
    pub fn sentence(&self) -> Sentence {
        let word = |key, name, word: &str| Sentence::with(key, [(name, word.into())]);
        match self {
            Self::TooLong => {
                let most = (MAX_LESSON_BYTES >> 10).into();
                Sentence::with(key!("lesson-error-too-long"), [("most", most)])
            }
            Self::TooManyPages => {
                Sentence::with(key!("lesson-error-too-many-pages"), [("most", MAX_PAGES.into())])
            }
            Self::NoFront => Sentence::of(key!("lesson-error-no-front")),
            Self::FrontWithoutEnd => Sentence::of(key!("lesson-error-front-without-end")),
            Self::NoKey => Sentence::of(key!("lesson-error-no-key")),
            Self::UnknownKey(key) => word(key!("lesson-error-unknown-key"), "key", key),
            Self::Twice(key) => word(key!("lesson-error-twice"), "key", key),
            Self::Missing(key) => word(key!("lesson-error-missing"), "key", key),
            Self::NoNumber(text) => {
                let parts =
                    [("most", u64::from(MAX_MINUTES).into()), ("found", text.as_str().into())];
                Sentence::with(key!("lesson-error-no-number"), parts)
            }
            Self::NoSuchPage(page) => {
                Sentence::with(key!("lesson-error-no-such-page"), [("page", (*page).into())])
            }
            Self::FenceWithoutEnd => Sentence::of(key!("lesson-error-fence-without-end")),
            Self::CommandsInNotes => Sentence::of(key!("lesson-error-commands-in-notes")),
            Self::NotesTwice => Sentence::of(key!("lesson-error-notes-twice")),
            Self::EmptyPage => Sentence::of(key!("lesson-error-empty-page")),
            Self::Link(to) => word(key!("lesson-error-link"), "to", to),
            Self::NoSuchTarget(name) => word(key!("lesson-error-no-such-target"), "name", name),
            Self::Picture => Sentence::of(key!("lesson-error-picture")),
            Self::TooDeep => Sentence::of(key!("lesson-error-too-deep")),
            Self::ChoiceCount => {
                Sentence::with(key!("lesson-error-choice-count"), [("most", MAX_CHOICES.into())])
            }
            Self::ChoiceWithoutWhy => Sentence::of(key!("lesson-error-choice-without-why")),
            Self::ChoicesMixed => Sentence::of(key!("lesson-error-choices-mixed")),
            Self::LimitWithoutGoal => Sentence::of(key!("lesson-error-limit-without-goal")),
            Self::NoReader => Sentence::of(key!("lesson-error-no-reader")),
            Self::Script(sentence) => sentence.clone(),
        }
    }
}

#[cfg(feature = "english")]
impl fmt::Display for Mistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.sentence().fmt(f)
    }
}
