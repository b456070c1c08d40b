//! The animation frame loop, which advances the simulation's virtual time as real time passes.

use std::cell::Cell;
use std::rc::Rc;

use app_state::{AppState, ReadingTimer, StepAnimation};
use cluster::Next;
use raft::Micros;
use yew::prelude::*;

use super::frames::Frames;
use super::paint::{Instant, Painter};
use crate::ui::latest::use_latest;
use crate::ui::shared::{Shared, Store};

/// The maximum real time that one frame can account for, in milliseconds. Without this limit, the
/// simulation would jump ahead when a background tab becomes visible again.
const MAX_GAP_MS: f64 = 100.0;

/// The minimum and maximum duration of the animation that advances the clock to the next event, in
/// real milliseconds.
const STEP_MS: (f64, f64) = (150.0, 1200.0);

/// The duration of the animation that delivers a message, in real milliseconds.
const DELIVERY_MS: f64 = 550.0;

/// The pause before each command of a playing script, in virtual milliseconds. It is about as long
/// as a message is in flight, so it follows the speed in the same way.
const BEAT_MS: f64 = 10.0;

/// Runs the animation frame loop and returns the [`Painter`] that positions the moving elements in
/// each frame.
#[hook]
pub fn use_painter(
    state: &UseReducerHandle<Store>,
    shared: &Shared,
    clock: &Rc<Cell<f64>>,
) -> Painter {
    let painter = use_memo((), |()| Painter::default());
    let latest = use_latest(state);
    {
        let painter = painter.clone();
        let stopped_at = (!is_moving(state)).then(|| state.cluster().now());
        use_effect(move || painter.collect(stopped_at));
    }
    {
        let (painter, clock, shared) = (painter.clone(), clock.clone(), shared.clone());
        use_effect_with((), move |()| {
            let frame_painter = Painter::clone(&painter);
            let mut frame_clock = FrameClock {
                clock,
                shared,
                painter: frame_painter,
                animation: None,
                last: None,
                reading: ReadingTimer::default(),
            };
            let frames = Frames::new(move |at| {
                let state = latest.borrow().clone();
                frame_clock.frame(&state, at);
            });
            painter.set_frames(Some(frames));
            move || painter.set_frames(None)
        });
    }
    (*painter).clone()
}

/// Returns whether the next frame will differ from this one even if the user does nothing.
fn is_moving(state: &AppState) -> bool {
    state.is_playing() || state.playback().animation().is_some()
}

struct FrameClock {
    /// The virtual time on screen.
    clock: Rc<Cell<f64>>,
    shared: Shared,
    painter: Painter,
    /// The current animation's sequence number, and the real time at which the animation began.
    animation: Option<(u64, f64)>,
    /// The real time of the previous frame, or `None` if nothing was moving in that frame.
    last: Option<f64>,
    reading: ReadingTimer,
}

impl FrameClock {
    fn frame(&mut self, state: &AppState, at: f64) {
        let elapsed_ms = self.last.map_or(0.0, |last| (at - last).clamp(0.0, MAX_GAP_MS));
        self.last = is_moving(state).then_some(at);
        let now = state.cluster().now() as f64;
        let instant = match state.playback().animation() {
            Some(animation) => self.animate(state, animation, at),
            None if state.is_playing() => {
                let time = self.play(state, elapsed_ms);
                // In reduced-motion mode, the drawing changes only when an event happens.
                let time = if state.playback().animates() { time } else { now };
                Instant { time, delivery: None }
            }
            None => {
                self.clock.set(now);
                Instant { time: now, delivery: None }
            }
        };
        self.painter.paint(instant, is_moving(state));
    }

    /// Advances the virtual clock to account for `elapsed_ms` of real time, and runs the events
    /// that are due.
    fn play(&mut self, state: &AppState, elapsed_ms: f64) -> f64 {
        let now = state.cluster().now() as f64;
        let due = state.timeline().due().map_or(f64::MAX, |at| at as f64);
        let clock = self.clock.get().max(now);
        // An overdue event means that the previous frame could not run all of its events. In that
        // case, continue from the cluster's time, so that the clock on screen does not get ahead of
        // the simulation.
        let start = if due <= clock { now } else { clock };
        let time = start + state.frame_span_us(&mut self.reading, start, elapsed_ms);
        // In a shared room, a participant's clock must not run ahead of the presenter's.
        let time =
            state.room().presenter_time().map_or(time, |until| time.min(until as f64).max(now));
        let limit = if due <= time { state.readable_until(time as Micros) } else { Micros::MAX };
        let time = if limit < time as Micros { limit as f64 } else { time };
        self.clock.set(time);
        if state.finishes_reading(&mut self.reading, elapsed_ms) {
            self.shared.finish_reading();
        }
        if due <= time {
            self.shared.tick(time as Micros);
        }
        time
    }

    /// Animates a single step. The clock advances to the time of the step and, if the step delivers
    /// a message, the message moves to its receiver.
    fn animate(&mut self, state: &AppState, animation: &StepAnimation, at: f64) -> Instant {
        let now = state.cluster().now() as f64;
        self.clock.set(now);
        let started_at = match self.animation {
            Some((number, started_at)) if number == animation.number => started_at,
            _ => at,
        };
        self.animation = Some((animation.number, started_at));
        let message = animation.message.or_else(|| match state.cluster().next()? {
            (at, Next::Envelope(message)) if at == animation.until && !animation.is_beat() => {
                Some(message)
            }
            _ => None,
        });
        let span = animation.until as f64 - now;
        let slowdown = f64::from(state.playback().slowdown());
        let duration_ms = match message {
            _ if animation.is_beat() => BEAT_MS * slowdown,
            Some(_) => DELIVERY_MS,
            None => (span / 1000.0 * slowdown).clamp(STEP_MS.0, STEP_MS.1),
        };
        let progress = ((at - started_at) / duration_ms).min(1.0);
        if progress >= 1.0 {
            self.shared.finish_step(animation.number);
        }
        Instant {
            time: now + span * progress,
            delivery: message
                .map(|message| ([vec![message], state.animated_batch()].concat(), progress)),
        }
    }
}
