//! Errors in a lesson file.

#[cfg(feature = "english")]
use std::fmt;

use script::Sentence;
use text::key;

use super::limits::{MAX_CHOICES, MAX_LESSON_BYTES, MAX_MINUTES, MAX_PAGES};

/// The shortest front matter, on lines of its own.
const FRONT_MATTER: &str =
    "\n---\ntitle: My lesson\nsummary: What it teaches.\nminutes: 5\norder: 1\n---\n";

/// An error in a lesson file, displayed as `line: message`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LessonError {
    /// The line number, starting at 1.
    pub line: usize,
    /// The kind of error.
    pub kind: LessonErrorKind,
}

/// A kind of error in a lesson file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum LessonErrorKind {
    /// The file is larger than [`MAX_LESSON_BYTES`].
    TooLong,
    /// The lesson has more than [`MAX_PAGES`] pages.
    TooManyPages,
    /// The front matter is missing.
    NoFrontMatter,
    /// The front matter has no closing `---`.
    UnclosedFrontMatter,
    /// A line of the front matter has no colon.
    NoKey,
    /// The front matter has an unknown key.
    UnknownKey(String),
    /// This front matter key or glossary ID occurs twice.
    Duplicate(String),
    /// This required key is missing.
    Missing(&'static str),
    /// This value is not an integer in the allowed range.
    InvalidNumber(String),
    /// A question refers to a page that does not exist.
    NoSuchPage(usize),
    /// A fenced code block is not closed.
    UnclosedFence,
    /// The speaker notes contain commands.
    CommandsInNotes,
    /// A page has more than one `???` line, the marker that starts the speaker notes.
    DuplicateNotes,
    /// A page has no text.
    EmptyPage,
    /// A link's destination is not a web page, a lesson, a glossary entry or an element of the UI.
    Link(String),
    /// A `#name` link refers to an unknown element of the UI.
    NoSuchTarget(String),
    /// The text contains an image, which is not supported.
    Image,
    /// Lists or block quotes are nested too deeply.
    TooDeep,
    /// A question has too few or too many choices, or no correct one.
    ChoiceCount,
    /// An incorrect choice has no feedback to explain why it is wrong.
    MissingFeedback,
    /// A list of choices is nested in another block, contains ordinary list items, or is the second
    /// such list on its page.
    ChoicesMixed,
    /// A page has a `limit` but no `goal`.
    LimitWithoutGoal,
    /// The WebAssembly module that parses Markdown failed to load or belongs to a different version
    /// of the app.
    NoReader,
    /// A script command has this syntax error.
    Script(Sentence),
}

#[cfg(feature = "english")]
impl fmt::Display for LessonError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.line, self.kind)
    }
}

#[cfg(feature = "english")]
impl std::error::Error for LessonError {}

impl LessonErrorKind {
    /// Returns the error message in a translatable form.
    #[must_use]
    pub fn sentence(&self) -> Sentence {
        let with_arg = |key, name, value: &str| Sentence::with(key, [(name, value.into())]);
        match self {
            Self::TooLong => {
                let max = (MAX_LESSON_BYTES >> 10).into();
                Sentence::with(key!("lesson-error-too-long"), [("most", max)])
            }
            Self::TooManyPages => {
                Sentence::with(key!("lesson-error-too-many-pages"), [("most", MAX_PAGES.into())])
            }
            Self::NoFrontMatter => with_arg(key!("lesson-error-add-front"), "lines", FRONT_MATTER),
            Self::UnclosedFrontMatter => Sentence::of(key!("lesson-error-front-without-end")),
            Self::NoKey => Sentence::of(key!("lesson-error-no-key")),
            Self::UnknownKey(key) => with_arg(key!("lesson-error-unknown-key"), "key", key),
            Self::Duplicate(key) => with_arg(key!("lesson-error-twice"), "key", key),
            Self::Missing(key) => with_arg(key!("lesson-error-missing"), "key", key),
            Self::InvalidNumber(text) => {
                let parts =
                    [("most", u64::from(MAX_MINUTES).into()), ("found", text.as_str().into())];
                Sentence::with(key!("lesson-error-no-number"), parts)
            }
            Self::NoSuchPage(page) => {
                Sentence::with(key!("lesson-error-no-such-page"), [("page", (*page).into())])
            }
            Self::UnclosedFence => Sentence::of(key!("lesson-error-fence-without-end")),
            Self::CommandsInNotes => Sentence::of(key!("lesson-error-commands-in-notes")),
            Self::DuplicateNotes => Sentence::of(key!("lesson-error-notes-twice")),
            Self::EmptyPage => Sentence::of(key!("lesson-error-empty-page")),
            Self::Link(to) => with_arg(key!("lesson-error-link"), "to", to),
            Self::NoSuchTarget(name) => with_arg(key!("lesson-error-no-such-target"), "name", name),
            Self::Image => Sentence::of(key!("lesson-error-image")),
            Self::TooDeep => Sentence::of(key!("lesson-error-too-deep")),
            Self::ChoiceCount => {
                Sentence::with(key!("lesson-error-choice-count"), [("most", MAX_CHOICES.into())])
            }
            Self::MissingFeedback => Sentence::of(key!("lesson-error-choice-without-why")),
            Self::ChoicesMixed => Sentence::of(key!("lesson-error-choices-mixed")),
            Self::LimitWithoutGoal => Sentence::of(key!("lesson-error-limit-without-goal")),
            Self::NoReader => Sentence::of(key!("lesson-error-no-reader")),
            Self::Script(sentence) => sentence.clone(),
        }
    }
}

#[cfg(feature = "english")]
impl fmt::Display for LessonErrorKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.sentence().fmt(f)
    }
}
