//! Descriptions of undoable changes.

use std::rc::Rc;

use cluster::Command;
use cluster::history::Branch;

/// The description that the user sees when a change is undone or redone.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum UndoLabel {
    /// A command was executed.
    Command(Box<Command>),
    /// This many messages were delivered at once.
    DeliveredAll(usize),
    /// This many messages were dropped at once.
    DroppedAll(usize),
    /// All rules were restored.
    RestoredAllRules,
    /// A line of a script was executed.
    Line,
    /// A lesson advanced by one step.
    Step,
    /// A new cluster was started.
    NewCluster,
    /// A new run was started from the current cluster.
    FromHere,
    /// A script was loaded.
    Script,
    /// A script was closed.
    LeftScript,
    /// A run was opened from a link or a file.
    OpenedRun,
    /// The state from the user's previous visit was restored.
    Restored,
    /// The lesson with this title was opened.
    Lesson(String),
    /// A lesson was closed.
    LeftLesson,
    /// A lesson was resumed.
    ResumedLesson,
    /// Another branch was selected.
    SwitchedBranch,
    /// A branch was deleted.
    DeletedBranch(Rc<Branch>),
    /// A branch was renamed. The string is the new name, which is empty if the user removed the
    /// name.
    RenamedBranch(Rc<str>),
    /// The talk was edited. The string is the name of the scene.
    Talk(TalkEdit, Rc<str>),
    /// Another talk was opened.
    OpenedTalk,
    /// The user went to the scene with this name.
    WentToScene(Rc<str>),
}

/// A kind of change to a talk.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TalkEdit {
    /// A recording was begun.
    Begin,
    /// A recording was cancelled.
    Cancel,
    /// A scene was added or recorded again.
    Record,
    /// The scene with this index was renamed.
    Rename(usize),
    /// The note of the scene with this index was edited.
    Note(usize),
    /// A scene's pace was changed.
    Pace,
    /// Two scenes were swapped.
    Move,
    /// A scene was deleted.
    Delete,
}

impl UndoLabel {
    /// Describes the commands of one action. Returns `None` if there are none.
    pub(crate) fn of_commands(commands: &[Command]) -> Option<Self> {
        Some(match commands {
            [Command::Deliver(_), .., Command::Deliver(_)] => Self::DeliveredAll(commands.len()),
            [Command::Drop(_), .., Command::Drop(_)] => Self::DroppedAll(commands.len()),
            _ => Self::Command(commands.first()?.clone().into()),
        })
    }
}
