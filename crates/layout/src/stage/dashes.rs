//! Keeps the flying messages readable, however slowly the clock runs for the narration.
//!
//! A message shrinks near its sender, near its receiver and near another message. So it *dashes*
//! past those places in real time, instead of waiting there for virtual time to pass.

use std::cmp::Reverse;

use cluster::EnvelopeId;
use raft::Micros;

use super::motion::Pose;
use super::traffic::{Flight, READABLE_SCALE, Traffic};
use crate::geometry::Rect;

/// The longest real time that the dash to the receiver takes, in milliseconds.
const ARRIVAL_MS: f64 = 200.0;

/// The speed of a dash, in lanes per real millisecond.
const SPEED: f64 = 0.003;

/// The number of intervals at which we look for room along a lane.
const INTERVALS: u32 = 32;

/// The scale to which messages shrink where there is little room.
const TIGHT_SCALE: f64 = 0.6;

/// The cost of moving backward to make room, relative to that of being out of place.
const RETREAT_COST: f64 = 3.0;

/// The messages that are not where virtual time would put them, each with the fraction of its path
/// at which it is drawn.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Dashes(Vec<(EnvelopeId, f64)>);

impl Dashes {
    /// Moves on to the frame at the virtual time `now`. The clock covers `span_us` in the frame's
    /// `elapsed_ms` of real time.
    pub fn advance(&mut self, traffic: &Traffic, now: f64, span_us: f64, elapsed_ms: f64) {
        let (ms_per_us, reach) = (elapsed_ms / span_us.max(f64::EPSILON), SPEED * elapsed_ms);
        let (mut taken, mut taken_tightly) = (traffic.servers.clone(), traffic.servers.clone());
        let mut displaced = Vec::new();
        for flight in in_order_of_choice(traffic) {
            let natural = flight.progress(now as Micros);
            let shown = self.fraction(flight).unwrap_or(natural);
            let mut target = away_from_servers(flight, now, ms_per_us);
            let area_at =
                |fraction, scale| traffic.area_at(flight, (fraction, scale), now as Micros);
            if is_arriving(flight, now, ms_per_us) {
                target = target.max(shown);
            } else {
                // As a last resort, the messages that have chosen already shrink too.
                let attempts = [
                    (READABLE_SCALE, &taken),
                    (TIGHT_SCALE, &taken),
                    (TIGHT_SCALE, &taken_tightly),
                ];
                let free = attempts.into_iter().find_map(|(scale, taken)| {
                    free_fraction(flight, (shown, target), &|at| area_at(at, scale), taken)
                });
                target = free.unwrap_or(target);
                taken.push(area_at(target, 1.0));
                taken_tightly.push(area_at(target, TIGHT_SCALE));
            }
            let fraction = target.max(shown - reach).min(shown + reach);
            displaced.extend((fraction != natural).then_some((flight.envelope.id, fraction)));
        }
        self.0 = displaced;
    }

    /// Returns whether every message is where virtual time puts it.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns [`Traffic::poses`], with the dashes limited.
    #[must_use]
    pub fn poses(
        &self,
        traffic: &Traffic,
        now: Micros,
        delivery: Option<(&[EnvelopeId], f64)>,
    ) -> Vec<Pose> {
        traffic.poses_at(&|it| self.fraction(it).unwrap_or_else(|| it.progress(now)), delivery)
    }

    fn fraction(&self, flight: &Flight) -> Option<f64> {
        let found = self.0.iter().find(|(id, _)| *id == flight.envelope.id);
        found.filter(|_| !flight.is_resting).map(|(_, fraction)| *fraction)
    }
}

/// Returns the flying messages in the order in which they choose a position. The heavier ones go
/// first. Among equals, a shorter lane goes first, because it has fewer positions to offer.
fn in_order_of_choice(traffic: &Traffic) -> Vec<&Flight> {
    let key = |flight: &Flight| {
        let (start, end) = (flight.lane.start, flight.lane.end);
        let squared_length = (end.x - start.x).powi(2) + (end.y - start.y).powi(2);
        (Reverse(flight.weight), squared_length as u64)
    };
    let by_priority = traffic.by_priority.iter().map(|nth| &traffic.flights[*nth]);
    let mut order: Vec<&Flight> = Vec::new();
    for flight in by_priority.filter(|flight| !flight.is_resting && !flight.is_hidden()) {
        order.insert(order.partition_point(|other| key(other) <= key(flight)), flight);
    }
    order
}

/// Returns the real time until a message reaches the end of its path, in milliseconds.
fn remaining_ms(flight: &Flight, now: f64, ms_per_us: f64) -> f64 {
    // The clock waits for the narration one microsecond before an event.
    let remaining_us = (flight.ends_at() as f64 - 1.0 - now).max(0.0);
    if flight.waits { f64::MAX } else { remaining_us * ms_per_us }
}

fn is_arriving(flight: &Flight, now: f64, ms_per_us: f64) -> bool {
    remaining_ms(flight, now, ms_per_us) < ARRIVAL_MS
}

/// Returns a message's position, limited to its stretch until it is about to arrive in real time.
fn away_from_servers(flight: &Flight, now: f64, ms_per_us: f64) -> f64 {
    let end = flight.stretch.end.max(flight.origin.1);
    let remaining = (remaining_ms(flight, now, ms_per_us) / ARRIVAL_MS).min(1.0);
    flight.progress(now as Micros).max(flight.stretch.start).min(1.0 - (1.0 - end) * remaining)
}

/// Returns the position nearest to `wanted` at which a message avoids the `taken` areas. It moves
/// backward from where it is `shown` only reluctantly. Positions are fractions of the lane.
fn free_fraction(
    flight: &Flight,
    (shown, wanted): (f64, f64),
    area_at: &dyn Fn(f64) -> Rect,
    taken: &[Rect],
) -> Option<f64> {
    let is_free = |fraction: f64| {
        let area = area_at(fraction);
        flight.bounds.contains(&area) && !taken.iter().any(|other| other.overlaps(&area))
    };
    let cost =
        |fraction: f64| (fraction - wanted).abs() + RETREAT_COST * (shown - fraction).max(0.0);
    let grid = (1..INTERVALS).map(|nth| f64::from(nth) / f64::from(INTERVALS));
    let mut best: Option<f64> = None;
    for fraction in [wanted.max(shown), shown].into_iter().chain(grid) {
        if best.is_none_or(|best| cost(fraction) < cost(best)) && is_free(fraction) {
            best = Some(fraction);
        }
    }
    best
}
