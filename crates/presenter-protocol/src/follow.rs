//! Tracks the connection between a presenter's window and the *stage*. The stage is the window that
//! the audience sees, and the presenter's window controls it. The presenter's window keeps its
//! state in a [`StageFollower`]. The stage keeps its state in an [`Audience`] and a
//! [`RoomScreen`].

use super::message::{LessonPosition, PresenterMessage, StageReport};

/// The interval between a presenter's heartbeats, in milliseconds.
pub const HEARTBEAT_MS: u32 = 2_000;

/// The number of unanswered heartbeats after which a stage is considered gone.
const MAX_UNANSWERED: u32 = 3;

/// What a presenter's window knows about the stage that it follows.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct StageFollower {
    /// The name that identifies the stage window. It initially comes from the URL.
    stage: Option<String>,
    /// Whether the stage has answered and has not closed or timed out since.
    is_connected: bool,
    unanswered: u32,
    report: Option<StageReport>,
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

    /// Returns the state after sending a heartbeat.
    #[must_use]
    pub fn after_heartbeat(mut self) -> Self {
        self.unanswered = (self.unanswered + 1).min(MAX_UNANSWERED);
        if self.unanswered == MAX_UNANSWERED {
            self.is_connected = false;
            // From now on, follow any stage that answers.
            self.stage = None;
        }
        self
    }

    /// Returns the state after receiving a message. Messages from other stages are ignored.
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
                }
            }
            PresenterMessage::Left(stage) if is_followed(stage) => {
                self.is_connected = false;
                self
            }
            _ => self,
        }
    }
}

/// The stage's display mode. By default, the stage hides its own controls while a presenter's
/// window is connected.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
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
#[derive(Clone, PartialEq, Eq, Debug, Default)]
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
