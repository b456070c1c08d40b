//! Notices: the one-sentence feedback that the page shows about the user's last action.

use std::rc::Rc;

use ::lesson::LessonError;
use cluster::Rejection;
use cluster::history::{Branch, RunError};
use script::Sentence;
use share::file::FileError;
use share::link::LinkError;
use text::{Locale, truncate};

use crate::undo_label::UndoLabel;

/// The number of characters to which a notice shortens an invalid value when quoting it.
const MAX_QUOTED_CHARS: usize = 40;

/// The reason why an action failed, or a side effect that the user should know about.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Notice {
    /// The cluster rejected the command.
    Rejected(Rejection),
    /// The cluster would accept the command, but the outcome would not be what its control names.
    Unattainable(Unattainable),
    /// The value that the user typed is invalid.
    Value(raft::ValueError),
    /// The value that the user typed is too long, and only this part of it fits.
    LongValue(String),
    /// The value that the user typed has no visible character.
    InvisibleValue,
    /// The work in a progress file was added to the learner's progress.
    ProgressOpened,
    /// The lessons failed to load.
    NoLessons,
    /// No lesson has this id.
    NoSuchLesson(String),
    /// A lesson file is invalid.
    Lesson(LessonError),
    /// The browser refused to open a window for this URL.
    PopupBlocked(String),
    /// A change was undone.
    Undone(UndoLabel),
    /// A change was redone.
    Redone(UndoLabel),
    /// The history forked, because the user went back to an earlier point and changed something.
    NewBranch {
        /// The new branch.
        created: Rc<Branch>,
        /// The previous branch, which is still available.
        previous: Rc<Branch>,
    },
    /// The action would change the run of a walkthrough.
    ReplayFixed,
    /// The walkthrough has no more steps.
    ReplayOver,
    /// There is no earlier step.
    NothingBefore,
    /// There is no earlier command.
    NoEarlierCommand,
    /// There is nothing to undo.
    NothingToUndo,
    /// There is nothing to redo.
    NothingToRedo,
    /// There is no earlier or later event of the requested kind.
    NoSuchMoment,
    /// A saved run cannot be replayed.
    Run(RunError),
    /// A saved run was opened, but its replay may differ from the recording.
    Replay {
        /// The description of the difference.
        warning: script::Sentence,
        /// The number of stored branches that could not be restored at all.
        skipped_branches: usize,
    },
    /// The run has reached a limit.
    LimitReached(RunLimit),
    /// A link cannot be opened or created.
    Link(LinkError),
    /// A file cannot be opened or created.
    File(FileError),
    /// The state cannot be fully saved to, or restored from, browser storage.
    Storage(StorageError),
    /// There would be more than [`MAX_SCENES`](share::MAX_SCENES) scenes.
    TooManyScenes,
    /// A note is longer than [`MAX_NOTE_CHARS`](share::MAX_NOTE_CHARS).
    LongNote,
    /// There is no scene before the current one.
    NoEarlierScene,
    /// There is no scene after the current one.
    NoLaterScene,
    /// Opening a scene has ended a recording without a take.
    RecordingLeft,
    /// The user tried to go back beyond the start of the recording.
    RecordingStart,
    /// The forward key was pressed while the lesson or the walkthrough of a scene was loading.
    SceneNotReady,
    /// A script line has a syntax error, was rejected, or has an expectation that failed.
    Script(script::Error),
    /// The translations for this language failed to load.
    NoTexts(Locale),
    /// Some URL parameters are invalid.
    UrlParameters(Vec<UrlParameterError>),
}

impl Notice {
    /// Returns whether the notice rejects the text of the request field.
    #[must_use]
    pub fn is_about_value(&self) -> bool {
        matches!(self, Self::Value(_) | Self::LongValue(_) | Self::InvisibleValue)
    }

    /// Returns whether the user can continue only by starting a new run from the current cluster.
    #[must_use]
    pub fn requires_new_run(&self) -> bool {
        matches!(self, Self::LimitReached(_) | Self::Rejected(Rejection::TimeTooLong))
    }
}

/// The reason why a control would not have the outcome that it names.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unattainable {
    /// The servers other than the leader have no running, connected majority.
    NoOtherMajority,
    /// Only one server can become a candidate.
    NoRival,
    /// The voters would ignore the candidates to protect the leader's lease.
    Lease,
    /// The election would not end in a tie, for example because of messages in flight or cut links.
    NoTie,
    /// There is no leader to commit a membership change.
    NoLeaderForChange,
}

/// A limit that a run has reached.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RunLimit {
    /// The limit of [`MAX_COMMANDS`](cluster::history::MAX_COMMANDS) commands. The clock can still run.
    Commands,
    /// The limit of [`MAX_STEPS`](cluster::history::MAX_STEPS) simulation steps. The run can
    /// still be viewed and shared.
    Steps,
}

/// A problem with the state in browser storage.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum StorageError {
    /// The stored state cannot be read. A backup copy of it was kept.
    Unreadable(Sentence),
    /// Some branches were not restored. The value says how many.
    SkippedBranches(usize),
    /// The session survives a reload, but not closing the tab.
    OnlyInTab,
    /// The browser saved nothing.
    NotSaved(Sentence),
    /// The browser saved only part of the state.
    PartlySaved(Sentence),
}

/// An invalid URL parameter.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct UrlParameterError {
    /// The parameter as given, such as `speed=5000`.
    pub parameter: String,
    /// The valid values, such as `1–1000` or `light, dark`.
    pub valid_values: String,
}

impl UrlParameterError {
    /// Creates the error for a parameter whose value is not among the valid ones.
    #[must_use]
    pub fn new(name: &str, value: &str, valid_values: String) -> Self {
        Self { parameter: format!("{name}={}", truncate(value, MAX_QUOTED_CHARS)), valid_values }
    }
}
