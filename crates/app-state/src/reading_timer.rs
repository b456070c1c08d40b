//! Measures how long a caption has been on screen, and limits the clock until it has been read.

use std::fmt;
use std::rc::Rc;

use raft::Micros;

use crate::spotlight::Spotlight;
use crate::state::AppState;

/// The shortest reading time of a caption, in real milliseconds. A report that has been read stays for
/// this much longer, unless another notable step follows.
pub const READING_MS: u32 = 2_500;

/// A stopwatch for the real time that the caption has been on screen. The default one gives every
/// caption [`READING_MS`].
pub struct ReadingTimer {
    reading_ms: Box<dyn Fn(&AppState) -> u32>,
    /// The spotlight when the current period of reading time began.
    timed: Option<Spotlight>,
    remaining_ms: f64,
    /// The virtual time at which the step will lose the spotlight, if that is before `horizon`.
    deadline: Option<Micros>,
    /// How far we have looked for the deadline. That takes a simulation, so we look far and seldom.
    horizon: f64,
    /// The reading time that remained when the picture stopped for this caption.
    wait_ms: Option<f64>,
}

impl Default for ReadingTimer {
    fn default() -> Self {
        Self::new(|_| READING_MS)
    }
}

impl fmt::Debug for ReadingTimer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ReadingTimer")
            .field("remaining_ms", &self.remaining_ms)
            .finish_non_exhaustive()
    }
}

impl ReadingTimer {
    /// Creates a stopwatch. `reading_ms` returns the time that a state's caption needs, which depends on
    /// its wording in the page's language.
    #[must_use]
    pub fn new(reading_ms: impl Fn(&AppState) -> u32 + 'static) -> Self {
        Self {
            reading_ms: Box::new(reading_ms),
            timed: None,
            remaining_ms: 0.0,
            deadline: None,
            horizon: 0.0,
            wait_ms: None,
        }
    }

    /// Adds the real time of one frame, and returns whether a period of reading time has ended.
    pub(crate) fn add(&mut self, state: &AppState, elapsed_ms: f64) -> bool {
        if state.spotlight.report().is_none() && state.spotlight.unread().is_none() {
            return false;
        }
        self.follow(state);
        self.remaining_ms -= elapsed_ms;
        let has_ended = self.remaining_ms <= 0.0;
        if has_ended {
            self.timed = None;
        }
        has_ended
    }

    /// Returns the speed at which the clock gets from `now` to the end of an unread caption
    /// just as it has been read, in virtual microseconds per real millisecond. Returns `None` if that
    /// end is out of reach at `speed`. `find_deadline` looks for it before a virtual time.
    pub(crate) fn speed_limit(
        &mut self,
        state: &AppState,
        now: f64,
        speed: f64,
        find_deadline: impl FnOnce(Micros) -> Option<Micros>,
    ) -> Option<f64> {
        state.spotlight.unread()?;
        self.follow(state);
        let reach = speed * self.remaining_ms;
        if self.deadline.is_none() && now + reach > self.horizon {
            self.horizon = now + 2.0 * reach;
            self.deadline = find_deadline(self.horizon as Micros);
        }
        let deadline = self.deadline? as f64;
        (now < deadline && self.remaining_ms > 0.0).then(|| (deadline - now) / self.remaining_ms)
    }

    /// Returns whether the clock must stay below `speed` from `now` until the caption has been read.
    pub(crate) fn limits_to(&self, now: f64, speed: f64) -> bool {
        let reach = now..now + speed * self.remaining_ms;
        self.deadline.is_some_and(|deadline| reach.contains(&(deadline as f64)))
    }

    /// Returns for how long in all the picture stands still until the caption has been read, or `None`
    /// unless `is_still`.
    pub(crate) fn wait_ms(&mut self, is_still: bool) -> Option<f64> {
        self.wait_ms = is_still.then(|| self.wait_ms.unwrap_or(self.remaining_ms));
        self.wait_ms
    }

    /// Restarts the stopwatch if a new period of reading time has begun.
    fn follow(&mut self, state: &AppState) {
        let spotlight = &state.spotlight;
        let period = |shown: &Spotlight| (shown.report().map(Rc::as_ptr), shown.unread());
        if self.timed.as_ref().map(period) == Some(period(spotlight)) {
            return;
        }
        let needed_ms = if spotlight.is_read() { 0 } else { (self.reading_ms)(state) };
        self.timed = Some(spotlight.clone());
        self.remaining_ms = needed_ms.max(READING_MS).into();
        (self.deadline, self.horizon, self.wait_ms) = (None, 0.0, None);
    }
}
