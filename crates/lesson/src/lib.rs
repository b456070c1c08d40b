//! Lessons: Markdown pages with embedded scripts.
//!
//! A lesson file follows the conventions of Markdown slide decks. `---` separates the pages,
//! speaker notes follow `???`, and a page's commands go in a fenced block marked `raft`.
//! `docs/lessons.md` is the manual for authors.
//!
//! ````text
//! ---
//! title: The leader fails
//! summary: The followers notice the missing heartbeats.
//! minutes: 4
//! order: 320
//! chapter: Failures
//! paper: §5.2
//! question 2: What if the leader crashes?
//! ---
//!
//! S1 is the leader. Now [crash it](#button-crash-leader).
//!
//! ```raft
//! cluster 5
//! until leader S1
//! you crash S1
//! ```
//!
//! > [!EXPLANATION]
//! > The followers notice only that the heartbeats have stopped.
//!
//! ???
//!
//! Ask the audience what the followers will see.
//!
//! ---
//!
//! The heartbeats stop …
//! ````
//!
//! [`read()`] parses such a file into a [`Lesson`], and a [`Catalog`] holds all lessons of one
//! language. The web app's binary has no Markdown parser, so the app downloads the built-in lessons
//! already parsed, in a packed format ([`pack()`]). When a user opens their own lesson file, a
//! separate WebAssembly module parses the Markdown ([`read_with`], [`pack_text`]).

mod answers;
mod course;
mod error;
mod format;
mod identity;
mod lesson;
mod limits;
mod markdown;
mod moments;
pub mod seat;
mod shuffle;
mod target;
mod visibility;

pub use self::answers::{Answers, PageAnswer};
pub use self::course::catalog::{AnswerLocation, Catalog};
pub use self::course::plan::{Curriculum, DroppedSlugs, MAX_PLAN, Plan, PlanProgress, minutes};
pub use self::course::progress::{CompletedLessons, MAX_COMPLETED};
pub use self::course::search::{FoundPage, LessonIndex};
pub use self::course::track::Track;
pub use self::error::{LessonError, LessonErrorKind};
pub use self::format::glossary::{Glossary, GlossaryEntry};
pub use self::format::notes::{notes_as_explanations, without_speaker_notes};
pub use self::format::packed::{PackError, pack, pack_text, unpack, unpack_text};
pub use self::format::parse::{is_lesson, read, read_with};
pub use self::format::redirects::{Redirect, Redirects};
pub use self::format::warnings::{LessonWarning, warnings};
pub use self::identity::hash_words;
pub use self::lesson::{LearnerQuestion, Lesson, Page, is_step};
pub use self::limits::{MAX_CHOICES, MAX_LESSON_BYTES, MAX_MINUTES, MAX_PAGES};
pub use self::markdown::{Block, Inline, Link, MarkdownError, PageChoice, plain_line};
pub use self::shuffle::{FROM_A_FILE, choice_order};
pub use self::target::{CardPart, Control, Landmark, Target};
pub use self::visibility::VisibleText;
