//! Positions the moving messages in one frame, so that none of them covers anything.
//!
//! A message is centered on its lane, and moves aside while its link has oncoming traffic. It is
//! then drawn at the largest scale at which it touches no server, no partition and no other
//! message. So it grows as it leaves its sender, and shrinks as it reaches its receiver. It is
//! not drawn while it would be too small to recognize.

use cluster::EnvelopeId;
use raft::Micros;

use super::stretch::Stretch;
use super::traffic::{Flight, READABLE_SCALE, Traffic};
use super::weight::Weight;
use crate::geometry::{Point, Rect};

/// The distance that a message keeps from everything else, in CSS pixels.
const MARGIN_PX: f64 = 1.0;

/// The smallest scale at which a message is drawn.
const MIN_SCALE: f64 = 0.5;

/// The maximum number of other messages that the preview of a flight considers.
const MAX_RIVALS: usize = 24;

/// The position and scale of a message in one frame.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Pose {
    /// The message's center.
    pub center: Point,
    /// The factor by which it is scaled, from 0 to 1.
    pub scale: f64,
}

/// A rectangle whose edges are at `fixed + scale * growth`. Both arrays list the left, top, right
/// and bottom edge, and the first two are negated, so that a larger value is always farther out.
#[derive(Clone, Copy)]
struct Body {
    fixed: [f64; 4],
    growth: [f64; 4],
}

fn edges(rect: &Rect) -> [f64; 4] {
    let (Point { x, y }, width, height) = (rect.center, rect.width / 2.0, rect.height / 2.0);
    [width - x, height - y, width + x, height + y]
}

impl Body {
    fn still(rect: &Rect) -> Self {
        Self { fixed: edges(rect), growth: [0.0; 4] }
    }

    fn at_full_size(&self) -> Self {
        Self { fixed: [0, 1, 2, 3].map(|it| self.fixed[it] + self.growth[it]), growth: [0.0; 4] }
    }

    /// Returns the largest scale that both bodies can have without overlapping.
    fn scale_beside(&self, other: &Self) -> f64 {
        (0..4).fold(0.0, |largest: f64, edge| {
            let facing = (edge + 2) % 4;
            let gap = -self.fixed[edge] - other.fixed[facing];
            largest.max(gap / (self.growth[edge] + other.growth[facing]))
        })
    }

    /// Returns the largest scale, up to 1, at which the body stays inside `bounds`.
    fn scale_inside(&self, bounds: &Rect) -> f64 {
        let bounds = edges(bounds);
        let scale = |edge: usize| (bounds[edge] - self.fixed[edge]) / self.growth[edge];
        (0..4).map(scale).fold(1.0, f64::min).max(0.0)
    }
}

/// A message before it is scaled.
struct Sprite<'a> {
    flight: &'a Flight,
    /// The point about which the message is scaled.
    anchor: Point,
    /// Its area at full size, relative to `anchor`.
    area: Rect,
    is_still: bool,
}

impl Sprite<'_> {
    fn body(&self) -> Body {
        let growth = edges(&self.area).map(|it| it + MARGIN_PX);
        Body { fixed: edges(&Rect::around(self.anchor, (0.0, 0.0))), growth }
    }

    /// Returns the message's right of way. Where two messages meet, the one with the lower rank
    /// shrinks, or both if their ranks are equal.
    fn rank(&self) -> (bool, Weight) {
        (self.is_still, self.flight.weight)
    }
}

impl Traffic {
    /// Returns the pose of each message at this time. While a step is animated, `delivery` holds
    /// the messages that are being delivered and the animation's progress, from 0 to 1.
    #[must_use]
    pub fn poses(&self, now: Micros, delivery: Option<(&[EnvelopeId], f64)>) -> Vec<Pose> {
        self.poses_at(&|flight| flight.progress(now), delivery)
    }

    /// Returns the poses, given the fraction of its path that each message has covered.
    pub(super) fn poses_at(
        &self,
        progress: &dyn Fn(&Flight) -> f64,
        delivery: Option<(&[EnvelopeId], f64)>,
    ) -> Vec<Pose> {
        let shown = self.flights.iter().filter(|flight| !flight.is_hidden());
        let sprites: Vec<Sprite<'_>> =
            shown.map(|flight| self.sprite(flight, progress, delivery)).collect();
        let mut remaining = sprites.iter();
        let pose = |flight: &Flight| {
            let Some(sprite) = (!flight.is_hidden()).then(|| remaining.next()).flatten() else {
                return Pose { center: flight.lane.start, scale: 0.0 };
            };
            let scale = if sprite.is_still { 1.0 } else { self.scale(sprite, &sprites) };
            let scale = if scale < MIN_SCALE { 0.0 } else { scale };
            let Point { x, y } = sprite.area.center;
            Pose { center: sprite.anchor.offset(x * scale, y * scale), scale }
        };
        self.flights.iter().map(pose).collect()
    }

    /// Returns the area that a flying message would cover at this fraction of its path and scale.
    pub(super) fn area_at(
        &self,
        flight: &Flight,
        (fraction, scale): (f64, f64),
        now: Micros,
    ) -> Rect {
        let progress = |other: &Flight| {
            if other.envelope.id == flight.envelope.id { fraction } else { other.progress(now) }
        };
        let Sprite { anchor, area, .. } = self.sprite(flight, &progress, None);
        let center = anchor.offset(area.center.x * scale, area.center.y * scale);
        Rect::around(center, (area.width * scale, area.height * scale))
    }

    /// Returns whether an important message will be readable at this time, unless more are sent.
    pub(super) fn is_readable_at(&self, nth: usize, at: Micros) -> bool {
        let is_rival = |other: &&Flight| {
            !other.is_minor()
                && !other.is_hidden()
                && (other.waits || at < other.envelope.arrives_at)
        };
        let rivals = self.flights.iter().filter(is_rival).take(MAX_RIVALS);
        let progress = |flight: &Flight| flight.progress(at);
        let rivals: Vec<Sprite<'_>> = rivals.map(|it| self.sprite(it, &progress, None)).collect();
        self.scale(&self.sprite(&self.flights[nth], &progress, None), &rivals) >= READABLE_SCALE
    }

    fn sprite<'a>(
        &self,
        flight: &'a Flight,
        progress: &dyn Fn(&Flight) -> f64,
        delivery: Option<(&[EnvelopeId], f64)>,
    ) -> Sprite<'a> {
        let delivered =
            delivery.filter(|(ids, _)| ids.contains(&flight.envelope.id)).map(|(_, it)| it * it);
        let fraction = progress(flight);
        let fraction = fraction + (1.0 - fraction) * delivered.unwrap_or(0.0);
        let covered = fraction - flight.origin.1;
        // A message that rested beside its lane returns to it on the way.
        let drift = 1.0 - covered / (1.0 - flight.origin.1).max(f64::EPSILON);
        let anchor =
            flight.lane.at(fraction).offset(flight.drift.0 * drift, flight.drift.1 * drift);
        // An oncoming message starts and ends at a server, so this value changes gradually.
        let presence = |other: &Flight| {
            let fraction = progress(other);
            fraction.min(1.0 - fraction)
        };
        // An important message keeps its course when it meets a minor one.
        let is_oncoming = |other: &&Flight| {
            other.opposes(flight) && !other.is_hidden() && (flight.is_minor() || !other.is_minor())
        };
        let oncoming = self.flights.iter().filter(is_oncoming).map(presence);
        let lean = (oncoming.fold(0.0, f64::max).min(covered * 2.0) / Stretch::WIDEST.start)
            .clamp(0.0, 1.0);
        let size = flight.size(flight.form);
        let (x, y) = flight.lane.sidestep(size, self.em);
        let area = Rect::around(Point { x: x * lean, y: y * lean }, size);
        Sprite { flight, anchor, area, is_still: flight.is_resting && delivered.is_none() }
    }

    fn scale(&self, sprite: &Sprite<'_>, all: &[Sprite<'_>]) -> f64 {
        let body = sprite.body();
        let mut scale = body.scale_inside(&sprite.flight.bounds);
        for server in &self.servers {
            scale = scale.min(body.scale_beside(&Body::still(server)));
        }
        for other in all {
            if scale < MIN_SCALE {
                break;
            }
            let is_itself = other.flight.envelope.id == sprite.flight.envelope.id;
            if !is_itself && other.rank() >= sprite.rank() {
                let yields = other.rank() == sprite.rank();
                let other = if yields { other.body() } else { other.body().at_full_size() };
                scale = scale.min(body.scale_beside(&other));
            }
        }
        scale
    }
}
