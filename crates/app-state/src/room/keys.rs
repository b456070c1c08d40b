//! What the forward and back keys do in a room.
//!
//! The room's [`Session`](crate::sync::Session) decides this and carries it out. The app state only
//! records the key press, so that none of the room's logic is in the initial download.

use role_play::Game;

/// A step that a presenter takes through a room's activities.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RoomStep {
    /// Starts or continues the lesson plan.
    StartPlan,
    /// Starts a game on the phones.
    Play(Game),
    /// Resumes the game that was ended early.
    Resume,
    /// Reveals the answer to the question that the phones vote on.
    Reveal,
    /// Ends the game and opens its discussion.
    Discuss,
    /// Leaves the discussion for the lesson that follows the game's lesson.
    NextLesson,
    /// Shows the results of the whole workshop.
    Summarize,
    /// Returns to the stage.
    Stage,
    /// Opens the exam.
    Exam,
    /// Confirms a step that interrupts a game.
    Confirm,
    /// Cancels a step that would interrupt a game.
    Cancel,
    /// Does nothing, because the workshop is over or the groups are still playing.
    Stay,
}

/// The steps that the two keys take. A key without a step has its usual effect.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct RoomKeys {
    pub(crate) forward: Option<RoomStep>,
    pub(crate) backward: Option<RoomStep>,
    /// The step whose key was pressed, until the session has received it.
    pub(crate) pressed: Option<RoomStep>,
    /// Whether this tab presents a room.
    pub(crate) is_presenter: bool,
    /// Whether the forward key leaves it to the session to reveal an answer, because phones vote.
    pub(crate) has_voters: bool,
}
