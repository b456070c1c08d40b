//! Tracks the connection between a presenter's window and the *stage*. The stage is the window that
//! the audience sees, and the presenter's window controls it. The presenter's window keeps its
//! state in a [`StageFollower`]. The stage keeps its state in an [`Audience`] and a
//! [`RoomScreen`].

use serde::{Deserialize, Serialize};

use super::message::{LessonPosition, PlayOutcome, PresenterMessage, StageReport};

/// The interval between a presenter's heartbeats, in milliseconds.
pub const HEARTBEAT_MS: u32 = 2_000;

/// The number of unanswered heartbeats after which a stage is considered gone.
const MAX_UNANSWERED: u32 = 3;

/// What a presenter's window knows about the stage that it follows. It waits for that stage however
/// long it is away, and follows another one only if the presenter [asks](Self::switched_to).
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct StageFollower {
    /// The name that identifies the stage window. It initially comes from the URL.
    stage: Option<String>,
    /// Whether the stage has answered and has not closed or timed out since.
    is_connected: bool,
    unanswered: u32,
    report: Option<StageReport>,
    /// The stage's latest response to script lines, and the number of responses so far.
    outcome: Option<(u32, PlayOutcome)>,
    others: Vec<OtherStage>,
}

/// A stage that a disconnected presenter could follow instead.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OtherStage {
    /// The name that identifies the stage window.
    pub name: String,
    /// The lesson page that it shows.
    pub position: Option<LessonPosition>,
    unanswered: u32,
}

impl StageFollower {
    /// Creates a follower of the named stage. With `None`, it follows the first stage that answers.
    #[must_use]
    pub fn new(stage: Option<String>) -> Self {
        Self { stage, ..Self::default() }
    }

    /// Returns the name of the stage.
    #[must_use]
    pub fn stage(&self) -> Option<&String> {
        self.stage.as_ref()
    }

    /// Returns whether the stage is connected.
    #[must_use]
    pub fn is_connected(&self) -> bool {
        self.is_connected
    }

    /// Returns the latest report from the stage.
    #[must_use]
    pub fn report(&self) -> Option<&StageReport> {
        self.report.as_ref()
    }

    /// Returns the stage's latest response to script lines, with a number that differs for each.
    #[must_use]
    pub fn outcome(&self) -> Option<&(u32, PlayOutcome)> {
        self.outcome.as_ref()
    }

    /// Returns the other stages that have answered while the followed one is away.
    #[must_use]
    pub fn others(&self) -> &[OtherStage] {
        &self.others
    }

    /// Returns the state after the presenter has chosen another stage.
    #[must_use]
    pub fn switched_to(self, stage: String) -> Self {
        Self { outcome: self.outcome, ..Self::new(Some(stage)) }
    }

    /// Returns the state after sending a heartbeat.
    #[must_use]
    pub fn after_heartbeat(mut self) -> Self {
        self.unanswered = (self.unanswered + 1).min(MAX_UNANSWERED);
        self.is_connected &= self.unanswered < MAX_UNANSWERED;
        self.others.iter_mut().for_each(|other| other.unanswered += 1);
        self.others.retain(|other| other.unanswered < MAX_UNANSWERED);
        self
    }

    /// Returns the state after receiving a message.
    #[must_use]
    pub fn after_message(mut self, message: &PresenterMessage) -> Self {
        let is_followed = |stage: &String| self.stage.as_ref().is_none_or(|it| it == stage);
        match message {
            PresenterMessage::Report(stage, report) if is_followed(stage) => {
                let text = self.report.and_then(|report| report.text);
                let mut report = StageReport::clone(report);
                // The stage sends a lesson's text only once.
                report.text = report.text.or(text);
                Self {
                    stage: Some(stage.clone()),
                    is_connected: true,
                    unanswered: 0,
                    report: report.into(),
                    outcome: self.outcome,
                    others: Vec::new(),
                }
            }
            PresenterMessage::Report(stage, report) if !self.is_connected => {
                let position = report.position.clone().filter(|position| !position.is_closed);
                let other = OtherStage { name: stage.clone(), position, unanswered: 0 };
                match self.others.iter_mut().find(|known| known.name == *stage) {
                    Some(known) => *known = other,
                    None => self.others.push(other),
                }
                self
            }
            PresenterMessage::Left(stage) => {
                self.is_connected &= !is_followed(stage);
                self.others.retain(|other| other.name != *stage);
                self
            }
            PresenterMessage::Played(stage, outcome) if is_followed(stage) => {
                let count = self.outcome.map_or(0, |(count, _)| count) + 1;
                Self { outcome: Some((count, outcome.clone())), ..self }
            }
            _ => self,
        }
    }
}

/// The stage's display mode. By default, the stage hides its own controls while a presenter's
/// window is connected.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum Audience {
    /// There is no presenter, and the stage shows all its controls.
    #[default]
    Alone,
    /// There is a presenter, and the stage shows only the cluster and the lesson.
    Presented,
    /// There is a presenter, but the user has asked to see the controls on the stage as well.
    PresentedWithControls,
}

impl Audience {
    /// Returns the mode after a presenter has opened their window.
    #[must_use]
    pub fn after_hello(self) -> Self {
        Self::Presented
    }

    /// Returns the mode after a presenter's heartbeat.
    #[must_use]
    pub fn after_heartbeat(self) -> Self {
        if self == Self::Alone { Self::Presented } else { self }
    }

    /// Returns the mode after the user has asked for the controls.
    #[must_use]
    pub fn after_controls_requested(self) -> Self {
        if self == Self::Presented { Self::PresentedWithControls } else { self }
    }

    /// Returns whether the controls are hidden.
    #[must_use]
    pub fn hides_controls(self) -> bool {
        self == Self::Presented
    }
}

/// The state of the audience's screen, as set by the presenter.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct RoomScreen {
    /// Whether the screen is blanked.
    pub is_blank: bool,
    /// The page whose speaker notes the audience can see, as a lesson ID and a zero-based page
    /// index.
    revealed: Option<(String, usize)>,
}

impl RoomScreen {
    /// Blanks the screen, or restores it if it is already blank.
    #[must_use]
    pub fn with_blank_toggled(self) -> Self {
        Self { is_blank: !self.is_blank, ..self }
    }

    /// Hides the speaker notes.
    #[must_use]
    pub fn with_notes_hidden(self) -> Self {
        Self { revealed: None, ..self }
    }

    /// Shows or hides the speaker notes for the lesson page at `position`.
    #[must_use]
    pub fn with_notes_toggled(self, position: &LessonPosition) -> Self {
        let is_revealed = self.reveals(position);
        let revealed = (!is_revealed).then(|| (position.slug.clone(), position.page));
        Self { revealed, ..self }
    }

    /// Returns whether the audience can see the speaker notes for the lesson page at `position`.
    #[must_use]
    pub fn reveals(&self, position: &LessonPosition) -> bool {
        self.revealed
            .as_ref()
            .is_some_and(|(slug, page)| (slug, *page) == (&position.slug, position.page))
    }
}
