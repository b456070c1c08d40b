//! Looks ahead to the end of the next press of Step, while routine messages are skipped.
//!
//! A press then consists of a *leap* over routine steps and one ordinary step, which ends at a
//! [stop](crate::Timeline::is_at_stop). Leaps run the same steps as single presses would, so they
//! never change a run.

use std::rc::Rc;

use cluster::{Command, EnvelopeId, Next};
use raft::Micros;

use crate::history::Timeline;
use crate::playback::PendingStep;
use crate::state::AppState;

/// The most steps that one leap covers.
pub(crate) const MAX_LEAP: usize = 1_000;

/// The steps before the one that ends a press.
pub(crate) struct Leap {
    /// The position after the last of them.
    pub(crate) end: u64,
    /// The message that ends the press, if it is in flight already.
    pub(crate) message: Option<EnvelopeId>,
    /// The virtual time at which that message arrives, or else that of the last routine step.
    pub(crate) until: Micros,
}

impl AppState {
    /// Returns whether Step is running the clock through routine traffic right now. A leap that ends
    /// with a marked message is shown as that message's delivery instead.
    #[must_use]
    pub fn is_leaping(&self) -> bool {
        self.playback.animation().is_some_and(|animation| {
            matches!(animation.step, PendingStep::Leap { .. }) && animation.message.is_none()
        })
    }

    /// Returns whether Step and Back move on from the current position.
    pub(crate) fn is_between_stops(&self) -> bool {
        self.playback.skips_routine() && !self.stops_at(&self.timeline)
    }

    /// Returns whether a timeline is at a stop, or just after a decision of a server that the user plays.
    fn stops_at(&self, timeline: &Timeline) -> bool {
        timeline.is_at_stop()
            || timeline.latest().is_some_and(|step| {
                let delivered = timeline.deliveries_in(step.position..step.position + 1).next();
                let command = delivered.map_or(Command::Step, Command::Deliver);
                self.seats.turn_before(&step.before, &command, true).is_some()
            })
    }

    /// Returns the leap that Step takes first, unless the very next step ends at a stop.
    pub(crate) fn leap_ahead(&self) -> Option<Leap> {
        let mut ahead = self.playback.skips_routine().then(|| self.timeline.clone())?;
        let mut leap = None;
        for _ in 0..MAX_LEAP {
            let (end, now) = (ahead.position(), ahead.cluster().now());
            let (before, command) = ahead
                .recorded_next()
                .unwrap_or_else(|| ((**ahead.cluster()).clone(), Command::Step));
            let delivery = match (&command, before.next()) {
                (Command::Deliver(id), _) => Some((before.now(), *id)),
                (_, Some((at, Next::Envelope(id)))) => Some((at, id)),
                _ => None,
            };
            let (until, message) = match delivery {
                Some((at, id)) if self.cluster().network().envelope(id).is_some() => (at, Some(id)),
                _ => (now, None),
            };
            ahead.show_cluster(Rc::new(before));
            if ahead.execute(&command).is_err() {
                break;
            }
            leap = Some(Leap { end, message, until });
            if self.stops_at(&ahead) {
                break;
            }
        }
        leap.filter(|leap| leap.end > self.position())
    }
}
