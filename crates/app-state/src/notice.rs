//! Notices: a sentence about the last thing that was asked for.

use std::rc::Rc;

use ::lesson::LessonError;
use ::share::file::FileError;
use ::share::link::LinkError;
use cluster::Refusal;
use cluster::history::{Branch, RunError};
use raft::{ServerId, ServerSet};
use script::Sentence;
use text::Language;

use crate::{AddressMistake, UndoLabel};

/// Why something that was asked for was not done, or what was taken back.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Notice {
    /// The cluster refused.
    Refused(Refusal),
    /// The typed value can't be one.
    Value(raft::ValueError),
    /// The lessons can't be had.
    NoLessons,
    /// There is no lesson that is called so.
    NoSuchLesson(String),
    /// A lesson from a file has a mistake.
    Lesson(LessonError),
    /// The browser opens no window for this address.
    NoWindow(String),
    /// This was taken back.
    TookBack(UndoLabel),
    /// This was done again.
    DidAgain(UndoLabel),
    /// A new future has begun; the one that was left is kept.
    NewFuture {
        /// The new one.
        begun: Rc<Branch>,
        /// The one that was left.
        kept: Rc<Branch>,
    },
    /// These servers are a majority that can't hear the first leader: they can elect a second one.
    Leaderless {
        /// The leader on another side of the split.
        first: ServerId,
        /// The servers without a leader.
        majority: ServerSet,
    },
    /// There is no earlier step.
    NothingBefore,
    /// Nothing has been done that could be taken back.
    NothingToUndo,
    /// Nothing has been taken back that could be done again.
    NothingToRedo,
    /// There is no such moment before, or after.
    NoSuchMoment,
    /// A run that was made elsewhere can't be carried out.
    Run(RunError),
    /// The run can't take this any more.
    Full(Full),
    /// A link can't be opened, or there can be none.
    Link(LinkError),
    /// A file can't be opened, or there can be none.
    File(FileError),
    /// A session that was kept through a reload can't be brought back, or only without so many branches.
    Kept(KeptTrouble),
    /// There are [`MAX_BOOKMARKS`](cluster::history::MAX_BOOKMARKS) bookmarks.
    TooManyBookmarks,
    /// A line of the script can't be read, can't be carried out, or expects what is not so.
    Script(script::Error),
    /// The texts of this language can't be had.
    NoTexts(Language),
    /// The address asks for what can't be had.
    Address(Vec<AddressMistake>),
}

impl Notice {
    /// Whether a new cluster that goes on from here is what helps.
    #[must_use]
    pub fn calls_for_new_run(&self) -> bool {
        matches!(self, Self::Full(_) | Self::Refused(Refusal::TimeTooLong))
    }
}

/// The limit that a run has met.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Full {
    /// It has [`MAX_ACTS`](cluster::history::MAX_ACTS) acts. It goes on by itself all the same.
    Acts,
    /// It has [`MAX_MOMENTS`](cluster::history::MAX_MOMENTS) events. It can be looked at and shared.
    Events,
}

/// The trouble with a session that was kept.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum KeptTrouble {
    /// It can't be read, for this reason, and was put aside.
    Unreadable(Sentence),
    /// This many branches of it were left out.
    LeftOut(usize),
    /// The browser keeps nothing, for this reason.
    NotKept(Sentence),
    /// The browser does not keep all of it, for this reason.
    InPart(Sentence),
}
