//! Pairing of windows: which stage a presenter follows, and a stage's view of its presenters.

use super::message::{LessonPosition, PresenterMessage, StageReport};

/// How often a presenter says that it is there, in milliseconds.
pub const HEARTBEAT_MS: u32 = 2_000;

/// After so many unanswered heartbeats a stage is gone.
const PATIENCE: u32 = 3;

/// A presenter's view of the stage that it follows.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Follower {
    /// The stage that is followed; at first, the one that the address names.
    stage: Option<String>,
    /// Whether it has answered, and not gone since.
    is_there: bool,
    unanswered: u32,
    report: Option<StageReport>,
}

impl Follower {
    /// Follows the stage of this name, or the first that answers.
    #[must_use]
    pub fn of(stage: Option<String>) -> Self {
        Self { stage, ..Self::default() }
    }

    /// The stage that is followed.
    #[must_use]
    pub fn stage(&self) -> Option<&String> {
        self.stage.as_ref()
    }

    /// Whether the stage is there.
    #[must_use]
    pub fn is_there(&self) -> bool {
        self.is_there
    }

    /// The latest report from the stage.
    #[must_use]
    pub fn report(&self) -> Option<&StageReport> {
        self.report.as_ref()
    }

    /// A heartbeat is on its way.
    #[must_use]
    pub fn asking(mut self) -> Self {
        self.unanswered = (self.unanswered + 1).min(PATIENCE);
        if self.unanswered == PATIENCE {
            self.is_there = false;
            // Then follow any stage that answers.
            self.stage = None;
        }
        self
    }

    /// Something was said. Other stages are not heard while the one that is followed is there.
    #[must_use]
    pub fn hearing(mut self, message: &PresenterMessage) -> Self {
        let is_followed = |stage: &String| self.stage.as_ref().is_none_or(|it| it == stage);
        match message {
            PresenterMessage::Report(stage, report) if is_followed(stage) => {
                let text = self.report.and_then(|report| report.text);
                let mut report = StageReport::clone(report);
                // The text of a lesson is told once.
                report.text = report.text.or(text);
                Self {
                    stage: Some(stage.clone()),
                    is_there: true,
                    unanswered: 0,
                    report: report.into(),
                }
            }
            PresenterMessage::Left(stage) if is_followed(stage) => {
                self.is_there = false;
                self
            }
            _ => self,
        }
    }
}

/// Whether a stage has presenters, and so whether it shows its controls.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Audience {
    /// There are none: the page has all its controls.
    #[default]
    Alone,
    /// There is one: the room sees the stage and the text.
    Led,
    /// There is one, but somebody wants to have the controls on this page as well.
    LedInTheOpen,
}

impl Audience {
    /// After a presenter has opened its window.
    #[must_use]
    pub fn greeted(self) -> Self {
        Self::Led
    }

    /// After a presenter has said that it is still there.
    #[must_use]
    pub fn reassured(self) -> Self {
        if self == Self::Alone { Self::Led } else { self }
    }

    /// After somebody has asked for the controls.
    #[must_use]
    pub fn opened(self) -> Self {
        if self == Self::Led { Self::LedInTheOpen } else { self }
    }

    /// Whether the page shows what a room needs, without controls.
    #[must_use]
    pub fn is_bare(self) -> bool {
        self == Self::Led
    }
}

/// The state of the room's screen, as a presenter has set it.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct RoomScreen {
    /// Whether the room sees nothing.
    pub is_blank: bool,
    /// The page whose notes the room sees: its lesson, and the page from 0.
    revealed: Option<(String, usize)>,
}

impl RoomScreen {
    /// Blank, or with the stage again.
    #[must_use]
    pub fn blanked(self) -> Self {
        Self { is_blank: !self.is_blank, ..self }
    }

    /// With the notes of this page, or without them again.
    #[must_use]
    pub fn revealed(self, place: &LessonPosition) -> Self {
        let is_revealed = self.reveals(place);
        let revealed = (!is_revealed).then(|| (place.slug.clone(), place.page));
        Self { revealed, ..self }
    }

    /// Whether the room sees the notes of this page. Another page keeps its own to itself.
    #[must_use]
    pub fn reveals(&self, place: &LessonPosition) -> bool {
        self.revealed
            .as_ref()
            .is_some_and(|(slug, page)| (slug, *page) == (&place.slug, place.page))
    }
}
