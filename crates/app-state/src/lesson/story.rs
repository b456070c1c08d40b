//! A story: a lesson that goes on by itself once its text has been read. It makes way for whoever does
//! something else, and leaves a table that runs.

use super::{AppState, Reading};
use crate::{Action, ClockAction, Notice, Panel};

/// How long a text is looked at before it is read, in milliseconds.
const LOOK_MS: u32 = 1_000;

/// How long a letter is read: 20 a second, as in subtitles.
const LETTER_MS: u32 = 50;

/// How long what has been shown is left to be looked at, in milliseconds.
const PAUSE_MS: u32 = 1_000;

/// How long the end is left to be looked at, in milliseconds.
const END_MS: u32 = 3_000;

impl AppState {
    /// The story that lies open.
    fn story(&self) -> Option<&Reading> {
        self.reading().filter(|reading| reading.lesson.is_story && !reading.shut)
    }

    /// Whether a story lies open that has not spoken of all controls yet: its last page has.
    #[must_use]
    pub fn introduces_controls(&self) -> bool {
        self.story().is_some_and(|reading| reading.at.page + 1 < reading.lesson.pages.len())
    }

    /// Whether the story that lies open goes on by itself; `None` where none does.
    #[must_use]
    pub fn telling(&self) -> Option<bool> {
        self.story().map(|_| self.is_telling)
    }

    /// In how many milliseconds the story goes on: first its text is read. `None` where it waits for
    /// the reader, or for what is being shown.
    #[must_use]
    pub fn story_goes_on_in(&self) -> Option<u32> {
        let reading = self.story().filter(|reading| self.can_tell_on(reading))?;
        let letters = reading.lesson.pages[reading.at.page].letters() as u32;
        Some(match reading.steps() {
            (0, _) => LOOK_MS + letters * LETTER_MS,
            _ if reading.is_over() => END_MS,
            _ => PAUSE_MS,
        })
    }

    /// Whether the story goes on by itself, and waits for nothing but its time.
    fn can_tell_on(&self, reading: &Reading) -> bool {
        let is_covered = self.panel.is_some_and(Panel::hides_the_table);
        let is_busy = reading.is_showing() || self.animation().is_some();
        let waits = reading.asked().is_some() || reading.has_open_question();
        self.is_telling && !(is_covered || is_busy || waits || self.is_off_the_path())
    }

    /// The time has come at which the story goes on; at its end it makes way.
    pub(super) fn tell_on(&mut self) -> Result<(), Notice> {
        match self.story().filter(|reading| self.can_tell_on(reading)) {
            Some(reading) if reading.is_over() => self.leave_lesson(),
            Some(_) => return self.take_lesson_step(),
            None => {}
        }
        Ok(())
    }

    /// The story pauses, or goes on; behind its end the clock does. Whether there is one.
    pub(crate) fn pause_story(&mut self) -> bool {
        let Some(reading) = self.story() else {
            return false;
        };
        if reading.is_over() && !reading.is_showing() {
            self.leave_lesson();
            return true;
        }
        self.is_telling = !self.is_telling;
        if runs_through(self) {
            self.resume_if(self.is_telling);
        }
        true
    }

    /// Somebody has done something else than the story does next: it makes way, and the clock runs on.
    pub(crate) fn make_way(&mut self, plays: bool) {
        if self.story().is_none() || !self.is_off_the_path() {
            return;
        }
        self.change_reading(|reading| reading.shut = true);
        if plays {
            self.resume_if(true);
        }
    }

    /// The table that the story has taken the place of, if it is left before its end; there, and at its
    /// end, the clock runs.
    pub(super) fn free_the_table(&mut self) {
        let left = self.reading().filter(|reading| !reading.is_over());
        if let Some(before) = left.and_then(|reading| reading.before.clone()) {
            self.return_to(&before);
        }
        self.resume_if(true);
    }
}

/// Whether the clock runs through what is being shown.
fn runs_through(session: &AppState) -> bool {
    session.reading().is_some_and(Reading::is_showing) && session.animation().is_none()
}

impl Action {
    /// Whether it is done to the run on the table, and whether that is then played on.
    pub(crate) fn plays(&self) -> Option<bool> {
        match self {
            Self::Cluster(_) | Self::Seat(_) => Some(true),
            Self::Clock(ClockAction::FinishStep(_) | ClockAction::ToggleHold) => Some(true),
            Self::Travel(_) | Self::Branch(_) | Self::Run(_) => Some(false),
            Self::Clock(_) | Self::Lesson(_) | Self::Ui(_) => None,
        }
    }
}
