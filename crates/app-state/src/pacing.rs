//! Queries about how fast the virtual clock runs. Pacing never changes a run.

use raft::Micros;

use crate::lesson::story_pace;
use crate::playback::Pace;
use crate::reading_timer::ReadingTimer;
use crate::state::AppState;

impl AppState {
    /// Returns whether faults may be injected. They never are during a lesson, while a script plays
    /// or while recorded history is replayed.
    pub(crate) fn allows_faults(&self) -> bool {
        self.timeline.is_at_end() && !self.lessons.is_open() && !self.has_script_to_play()
    }

    /// Returns the virtual time at which the running clock next has work to do. That includes the
    /// fault injector's ticks, which go on even if every server is down, and a scene's next pause.
    pub(crate) fn due(&self) -> Option<Micros> {
        let tick = self.playback.faults().next_tick(self.cluster().now());
        let tick = tick.filter(|_| self.allows_faults());
        let stop = self.scene_stop().map(|stop| stop.at);
        self.timeline.due().into_iter().chain(tick).chain(stop).min()
    }

    /// Returns the speed at which the clock runs until the next event.
    #[must_use]
    pub fn pace(&self) -> Pace {
        if !self.playback.is_auto() {
            return Pace { slowdown: self.playback.slowdown(), is_fast_forward: false };
        }
        if self.lessons.is_telling_story() {
            return story_pace(self.cluster());
        }
        Pace::auto(self.cluster(), self.spotlight.may_fast_forward())
    }

    /// Returns the virtual time that passes in a frame that starts at the virtual time `now` and
    /// takes `elapsed_ms` of real time.
    ///
    /// If the Auto speed would have to wait for a caption to be read (see
    /// [`Self::readable_until`]), it spreads the wait over the time before, so that messages fly
    /// more slowly instead of stopping at their receivers.
    pub(crate) fn frame_span_us(&self, timer: &mut ReadingTimer, now: f64, elapsed_ms: f64) -> f64 {
        let pace = self.pace();
        let full_speed = 1_000.0 / f64::from(pace.slowdown);
        let span = self.readable_speed(timer, now, full_speed) * elapsed_ms;
        if !pace.is_fast_forward {
            return span;
        }
        // Do not fast-forward past the next event, which may be worth watching.
        let Some(next_event_at) = self.due() else { return span };
        let until_next_event = (next_event_at as f64 - now).max(1.0);
        span.min(until_next_event)
    }

    /// Returns `speed`, or a lower one if the Auto speed must leave time to read the caption. Both
    /// are in virtual microseconds per real millisecond.
    fn readable_speed(&self, timer: &mut ReadingTimer, now: f64, speed: f64) -> f64 {
        if !self.playback.is_auto() {
            return speed;
        }
        let find_deadline = |horizon| Some(self.readable_until(horizon)).filter(|at| *at < horizon);
        let limit = timer.speed_limit(self, now, speed, find_deadline);
        limit.map_or(speed, |limit| limit.min(speed))
    }

    /// Adds the real time of one frame to `timer`. Returns whether the caller should now dispatch
    /// [`ClockAction::FinishReading`](crate::ClockAction::FinishReading).
    pub(crate) fn finishes_reading(&self, timer: &mut ReadingTimer, elapsed_ms: f64) -> bool {
        timer.add(self, elapsed_ms)
    }
}
