//! A room's current activity, from which the projector and every phone derive their screens.

use role_play::RolePlay;
use room::{Room, RoomQuestion, Screen};

use crate::AppState;
use crate::ui::Panel;

/// What a room is doing. It is a function of the room's log, so every tab that has the same entries
/// has the same activity.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Activity {
    /// The phones follow the presenter's stage.
    #[default]
    Stage,
    /// The phones vote on a lesson's question.
    Vote,
    /// Each participant tries to reach a lesson page's goal.
    Challenge,
    /// The phones answer the exam question with this number.
    Exam(u64),
    /// The groups play the round with this index.
    Game(usize),
    /// The class discusses the round with this index.
    Discussion(usize),
    /// Everyone sees the results.
    Summary,
}

impl Activity {
    /// Returns a room's activity. A switch takes several log entries, so a room can briefly hold
    /// both a game and a poll, for example. The order of the cases decides which one counts.
    pub(super) fn of(room: &Room, play: &RolePlay) -> Self {
        if room.has_ended {
            return Self::Summary;
        }
        if let Some(round) = play.current() {
            return Self::Game(round.index);
        }
        if let Some(poll) = &room.poll {
            return match poll.question {
                RoomQuestion::Exam(number) => Self::Exam(number),
                RoomQuestion::Page(_) if poll.is_challenge() => Self::Challenge,
                RoomQuestion::Page(_) | RoomQuestion::Reply(_) => Self::Vote,
            };
        }
        match (screen(room, play), play.rounds().last()) {
            (Screen::Discussion, Some(round)) => Self::Discussion(round.index),
            (Screen::Summary, _) => Self::Summary,
            _ => Self::Stage,
        }
    }

    /// Returns the panel in which the projector shows this activity, or `None` for the stage.
    #[must_use]
    pub fn panel(self) -> Option<Panel> {
        match self {
            Self::Stage | Self::Vote | Self::Challenge => None,
            Self::Exam(_) => Some(Panel::Exam),
            Self::Game(_) | Self::Discussion(_) | Self::Summary => Some(Panel::Room),
        }
    }

    /// Returns whether this activity suspends the lesson and its polls.
    pub(super) fn replaces_stage(self) -> bool {
        self.panel() == Some(Panel::Room)
    }
}

/// Returns the screen that the presenter has chosen since the latest game began.
pub(super) fn screen(room: &Room, play: &RolePlay) -> Screen {
    let (screen, rounds) = room.screen;
    if rounds == play.rounds().len() { screen } else { Screen::Stage }
}

impl AppState {
    /// Returns whether the screen shows another activity instead of the stage, in which case nothing
    /// may describe the stage's cluster.
    #[must_use]
    pub fn is_stage_replaced(&self) -> bool {
        matches!(self.ui.panel(), Some(Panel::Room | Panel::Exam))
    }
}
