//! What the forward and back keys do in a room.
//!
//! The room's [`Session`](crate::sync::Session) decides this and carries it out. The app state only
//! records the key press, so that little of the room's logic is in the initial download.

use role_play::Game;

/// A step that a presenter takes through a room's activities.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RoomStep {
    /// Starts the lesson plan.
    StartPlan,
    /// Returns to the page at which the presenter left the lesson plan.
    ContinuePlan,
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

/// Returns the game that the lesson with this ID teaches.
pub(crate) fn game_of(slug: &str) -> Option<Game> {
    let number: usize = slug.strip_prefix("game-")?.parse().ok()?;
    Game::ALL.into_iter().find(|game| game.number() == number)
}

/// What a room with participants offers at the end of any lesson. The session updates the keys only
/// after a render, so a step that it derived from the open page would arrive too late for a quick
/// press.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct AfterLesson {
    /// The game whose discussion follows its lesson, because it was just played.
    pub(crate) played: Option<Game>,
    /// Whether any other game follows its lesson.
    pub(crate) can_play: bool,
}

impl AfterLesson {
    /// Returns the step that follows the lesson with this ID.
    pub(crate) fn step(self, slug: &str, ends_plan: bool) -> Option<RoomStep> {
        match game_of(slug) {
            // A presenter who went back too far does not want to play the same game again.
            Some(game) if self.played == Some(game) => Some(RoomStep::Discuss),
            Some(game) if self.can_play => Some(RoomStep::Play(game)),
            _ => ends_plan.then_some(RoomStep::Summarize),
        }
    }
}

/// The page at which a room's presenter last left the lesson plan.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct LeftPage {
    /// The lesson's index in the catalog.
    pub(crate) lesson: usize,
    pub(crate) page: usize,
}

/// The steps that the two keys take. A key without a step has its usual effect.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct RoomKeys {
    pub(crate) forward: Option<RoomStep>,
    pub(crate) backward: Option<RoomStep>,
    pub(crate) after_lesson: Option<AfterLesson>,
    pub(crate) left_page: Option<LeftPage>,
    /// The step whose key was pressed, until the session has received it.
    pub(crate) pressed: Option<RoomStep>,
    /// Whether this tab presents a room.
    pub(crate) is_presenter: bool,
    /// Whether this tab presents a room that another has opened.
    pub(crate) is_second_device: bool,
    /// Whether the forward key leaves it to the session to reveal an answer, because phones vote.
    pub(crate) has_voters: bool,
}
