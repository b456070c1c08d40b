//! Tracks the time spent on each lesson and on the talk. All times are wall-clock milliseconds.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// The time spent on one lesson.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(from = "(u64, Option<u64>)", into = "(u64, Option<u64>)")]
pub struct LessonTimer {
    /// The time that had elapsed when the timer was last started.
    pub spent_ms: u64,
    /// The time at which the timer was last started, or `None` while the timer is stopped.
    pub since_ms: Option<u64>,
}

impl From<(u64, Option<u64>)> for LessonTimer {
    fn from((spent_ms, since_ms): (u64, Option<u64>)) -> Self {
        Self { spent_ms, since_ms }
    }
}

impl From<LessonTimer> for (u64, Option<u64>) {
    fn from(timer: LessonTimer) -> Self {
        (timer.spent_ms, timer.since_ms)
    }
}

impl LessonTimer {
    /// Returns the time elapsed as of `now_ms`.
    #[must_use]
    pub fn elapsed_ms(self, now_ms: u64) -> u64 {
        let running = self.since_ms.map_or(0, |since| now_ms.saturating_sub(since));
        self.spent_ms.saturating_add(running)
    }

    /// Returns how far the lesson has run over its allotted `minutes`, or `None` if it has not run
    /// over.
    #[must_use]
    pub fn overrun_ms(self, now_ms: u64, minutes: u32) -> Option<u64> {
        self.elapsed_ms(now_ms).checked_sub(u64::from(minutes) * 60_000).filter(|&over| over > 0)
    }

    fn stopped(self, now_ms: u64) -> Self {
        Self { spent_ms: self.elapsed_ms(now_ms), since_ms: None }
    }
}

/// The timers of all lessons. Only the current lesson's timer can run.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Timers {
    lesson: Option<String>,
    of: BTreeMap<String, LessonTimer>,
    /// Whether the presenter has paused the timers.
    #[serde(rename = "paused")]
    is_paused: bool,
}

impl Timers {
    /// The name of the talk's timer, which no lesson can have as its ID.
    pub const TALK: &str = "(talk)";

    /// Starts the talk's timer from zero.
    pub fn start_talk(&mut self, now_ms: u64) {
        self.is_paused = false;
        self.switch_to(Some(Self::TALK), now_ms);
        self.reset(now_ms);
    }

    /// Returns the current lesson's timer.
    #[must_use]
    pub fn current(&self) -> LessonTimer {
        self.lesson.as_ref().and_then(|lesson| self.of.get(lesson)).copied().unwrap_or_default()
    }

    /// Stops the current timer and starts the timer for `lesson`. If `lesson` is `None`, no timer
    /// is started.
    pub fn switch_to(&mut self, lesson: Option<&str>, now_ms: u64) {
        if self.lesson.as_deref() != lesson {
            self.stop(now_ms);
            self.lesson = lesson.map(str::to_owned);
            self.start(now_ms);
        }
    }

    /// Pauses or resumes the timer.
    pub fn pause_or_resume(&mut self, now_ms: u64) {
        self.is_paused = !self.is_paused;
        if self.is_paused {
            self.stop(now_ms);
        } else {
            self.start(now_ms);
        }
    }

    /// Resets the current lesson's timer. A paused timer stays paused.
    pub fn reset(&mut self, now_ms: u64) {
        if let Some(lesson) = &self.lesson {
            self.of.remove(lesson);
        }
        self.start(now_ms);
    }

    fn stop(&mut self, now_ms: u64) {
        if let Some(timer) = self.lesson.as_ref().and_then(|lesson| self.of.get_mut(lesson)) {
            *timer = timer.stopped(now_ms);
        }
    }

    fn start(&mut self, now_ms: u64) {
        if let Some(lesson) = &self.lesson {
            let timer = self.of.entry(lesson.clone()).or_default();
            timer.since_ms = (!self.is_paused).then_some(now_ms);
        }
    }

    /// Serializes the timers for session storage.
    #[must_use]
    pub fn to_text(&self) -> String {
        serde_json::to_string(self).expect("the timers have only JSON-compatible fields")
    }

    /// Parses the output of [`Timers::to_text`].
    #[must_use]
    pub fn from_text(text: &str) -> Option<Self> {
        serde_json::from_str(text).ok()
    }
}

/// Formats a duration as minutes and seconds, such as `3:07`.
#[must_use]
pub fn format_duration(ms: u64) -> String {
    format!("{}:{:02}", ms / 60_000, ms / 1000 % 60)
}
