//! Converts real time into virtual time, one animation frame at a time.

use cluster::{ClientEvent, Event, EventKind, ReadEvent};
use raft::Micros;

use crate::action::ClockAction;
use crate::playback::{PendingStep, StepAnimation, StepDelivery, flight_slowdown};
use crate::reading_timer::ReadingTimer;
use crate::state::AppState;

/// The maximum real time that one frame can account for, in milliseconds. Without this limit, the
/// simulation would jump ahead when a background tab becomes visible again.
const MAX_GAP_MS: f64 = 100.0;

/// The minimum and maximum duration of the animation that advances the clock to the next event, in
/// real milliseconds.
const STEP_MS: (f64, f64) = (150.0, 1200.0);

/// The duration of the animation that delivers a message, in real milliseconds.
const DELIVERY_MS: f64 = 550.0;

/// The real time that a client's request takes to reach its server, in milliseconds. It must match
/// `stage.css`.
const REQUEST_MS: f64 = 500.0;

/// The slowdown of a leap over routine steps, and its longest duration in real milliseconds.
const LEAP: (f64, f64) = (12.0, 1500.0);

/// The pause before each command of a playing script, in virtual milliseconds. It is about as long
/// as a message is in flight, so it follows the speed in the same way.
const BEAT_MS: f64 = 10.0;

/// The fraction of a message's usual speed below which the picture seems to stand still.
const STILL_SPEED: f64 = 0.2;

/// The longest standstill that needs no sign of waiting, in real milliseconds.
const MAX_STILL_MS: f64 = 2_000.0;

/// The contents of one animation frame.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Frame {
    /// The virtual time that the clock has reached.
    pub clock: f64,
    /// The virtual time to draw.
    pub time: f64,
    /// The messages that an animated step delivers.
    pub deliveries: Vec<StepDelivery>,
    /// The progress of that step, from 0 to 1.
    pub progress: f64,
    /// The real duration of a long standstill in which the clock waits for the caption to be read, in
    /// milliseconds. It is the same in every frame of that standstill.
    pub wait_ms: Option<u32>,
    /// The actions that are due.
    pub actions: Vec<ClockAction>,
}

/// The real-time state of playback.
#[derive(Default, Debug)]
pub struct FrameClock {
    /// The current animation's sequence number, and the real time at which the animation began.
    animation: Option<(u64, f64)>,
    /// The real time of the previous frame, or `None` if nothing was moving in that frame.
    last: Option<f64>,
    /// The position after a client's request, and the real time at which the request was first drawn.
    request: Option<(u64, f64)>,
    reading: ReadingTimer,
}

impl AppState {
    /// Returns whether the next frame will differ from this one even if the user does nothing.
    #[must_use]
    pub fn is_moving(&self) -> bool {
        self.is_playing() || self.playback.animation().is_some()
    }

    /// Returns whether virtual time passes. A script or a recording also plays while it does not:
    /// when messages are held, and between the commands of one instant.
    #[must_use]
    pub fn is_clock_running(&self) -> bool {
        (self.is_playing() || self.is_leaping())
            && !self.timeline.is_holding()
            && !self.playback.animation().is_some_and(StepAnimation::is_beat)
    }

    /// Returns whether no virtual time has passed since a client's request. A script's requests do not
    /// count, because they may be a steady load.
    fn is_just_after_request(&self) -> bool {
        let is_request = |event: &Event| {
            event.at == self.cluster().now()
                && matches!(
                    event.kind,
                    EventKind::Client(
                        ClientEvent::Requested(..)
                            | ClientEvent::Read(_, _, ReadEvent::Requested(_))
                    )
                )
        };
        self.timeline.latest().is_some_and(|step| {
            step.events.iter().any(is_request) && !self.timeline.is_scripted(step.position)
        })
    }
}

impl FrameClock {
    /// Creates a clock that times the captions with `reading`.
    #[must_use]
    pub fn new(reading: ReadingTimer) -> Self {
        Self { reading, ..Self::default() }
    }

    /// Returns the frame for the real time `at_ms`. `clock` is the previous frame's [`Frame::clock`].
    pub fn frame(&mut self, state: &AppState, clock: f64, at_ms: f64) -> Frame {
        let elapsed_ms = self.last.map_or(0.0, |last| (at_ms - last).clamp(0.0, MAX_GAP_MS));
        self.last = state.is_moving().then_some(at_ms);
        let now = state.cluster().now() as f64;
        let mut frame = Frame { clock: now, time: now, ..Frame::default() };
        let paced_ms = elapsed_ms * state.playback.speed().auto_rate();
        let is_reading = state.playback.is_auto() && state.spotlight.unread().is_some();
        let awaits_request = self.awaits_request(state, at_ms);
        let is_still = match state.playback.animation() {
            Some(animation) if animation.is_beat() && state.is_playing() && is_reading => true,
            Some(animation) => return self.animate(state, animation, at_ms, frame),
            None if state.is_playing() && awaits_request => false,
            None if state.is_playing() => self.play(state, clock.max(now), paced_ms, &mut frame),
            None => return frame,
        };
        if state.finishes_reading(&mut self.reading, paced_ms) {
            frame.actions.insert(0, ClockAction::FinishReading);
        }
        // The first frame after a pause takes no time, and ends any wait from before the pause.
        let wait_ms = self.reading.wait_ms(is_reading && is_still && paced_ms > 0.0);
        let real_wait_ms = wait_ms.map(|ms| ms / state.playback.speed().auto_rate());
        frame.wait_ms = real_wait_ms.filter(|ms| *ms > MAX_STILL_MS).map(|ms| ms as u32);
        frame
    }

    /// Returns whether the Auto speed waits for a client's request to reach its server. The messages
    /// that the request caused are hidden until then, and would otherwise appear in mid-flight.
    fn awaits_request(&mut self, state: &AppState, at_ms: f64) -> bool {
        self.request.take_if(|(position, _)| *position != state.position());
        if !(state.playback.is_auto() && state.playback.animates() && state.is_just_after_request())
        {
            return false;
        }
        let (_, drawn_at) = *self.request.get_or_insert((state.position(), at_ms));
        at_ms - drawn_at < REQUEST_MS
    }

    /// Advances the virtual clock to account for `paced_ms` of real time. Returns whether the caption
    /// slows it so much that the picture seems to stand still.
    fn play(&mut self, state: &AppState, clock: f64, paced_ms: f64, frame: &mut Frame) -> bool {
        let now = frame.clock;
        let due = state.due().map_or(f64::MAX, |at| at as f64);
        // An overdue event means that the previous frame could not run all of its events. In that
        // case, continue from the cluster's time, so that the clock on screen does not get ahead of
        // the simulation.
        let start = if due <= clock { now } else { clock };
        let time = start + state.frame_span_us(&mut self.reading, start, paced_ms);
        // In a shared room, a participant's clock must not run ahead of the presenter's.
        let time =
            state.room.presenter_time().map_or(time, |until| time.min(until as f64).max(now));
        let limit = if due <= time { state.readable_until(time as Micros) } else { Micros::MAX };
        frame.clock = if limit < time as Micros { limit as f64 } else { time };
        // In reduced-motion mode, the drawing changes only when an event happens.
        if state.playback.animates() {
            frame.time = frame.clock;
        }
        if due <= frame.clock {
            frame.actions.push(ClockAction::Tick(frame.clock as Micros));
        }
        let usual_speed = 1_000.0 / f64::from(flight_slowdown(state.cluster().settings()));
        self.reading.limits_to(start, STILL_SPEED * usual_speed)
    }

    /// Animates a single step. The clock advances to the time of the step and, if the step delivers
    /// a message, the message moves to its receiver.
    fn animate(
        &mut self,
        state: &AppState,
        animation: &StepAnimation,
        at: f64,
        frame: Frame,
    ) -> Frame {
        let now = frame.clock;
        let started_at = match self.animation {
            Some((number, started_at)) if number == animation.number => started_at,
            _ => at,
        };
        self.animation = Some((animation.number, started_at));
        if let PendingStep::Leap { from, .. } = animation.step
            && state.is_leaping()
        {
            let span = (animation.until - from) as f64;
            let progress = (at - started_at) / (span / 1000.0 * LEAP.0).clamp(1.0, LEAP.1);
            let time = from as f64 + span * progress.min(1.0);
            let action = match progress < 1.0 {
                true => ClockAction::Tick(time as Micros),
                false => ClockAction::FinishStep(animation.number),
            };
            return Frame { time, actions: vec![action], ..frame };
        }
        let span = animation.until as f64 - now;
        let slowdown = f64::from(state.playback().slowdown());
        let duration_ms = match animation.message {
            _ if animation.is_beat() => BEAT_MS * slowdown,
            Some(_) => DELIVERY_MS,
            None => (span / 1000.0 * slowdown).clamp(STEP_MS.0, STEP_MS.1),
        };
        let progress = ((at - started_at) / duration_ms).min(1.0);
        Frame {
            time: now + span * progress,
            deliveries: animation.deliveries.clone(),
            progress,
            actions: Vec::from_iter(
                (progress >= 1.0).then_some(ClockAction::FinishStep(animation.number)),
            ),
            ..frame
        }
    }
}
