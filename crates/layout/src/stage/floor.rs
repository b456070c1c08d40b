//! Finds a free area on the stage for one resting message or its tag.

use super::flight::{Flight, Form};
use crate::geometry::{Rect, Size};

/// The distance between a message and everything else, in em. It includes the highlight's ring.
const GAP_EM: f64 = 0.2;

/// The number of intervals at which we look for room along a lane.
const INTERVALS: u32 = 32;

/// The distance between the positions that we try away from a lane, in em.
const GRID_EM: f64 = 0.4;

/// The cost of touching the lane with only an edge. Moving along the whole lane costs 1.
const SIDESTEP_COST: f64 = 0.35;
/// The cost of touching another message's lane, to which the message could then seem to belong. On
/// a small or crowded stage, that is not always avoidable.
const CROSSING_COST: f64 = 0.5;
/// The cost of covering another message's arrowhead, or the area in which it has been resting.
const COVERING_COST: f64 = 2.0;

/// The stage as one message finds it.
pub(super) struct Floor<'a> {
    pub(super) flight: &'a Flight,
    /// All messages that have a marker, except this one.
    pub(super) others: Vec<&'a Flight>,
    /// The areas that the message must not cover.
    pub(super) taken: &'a [Rect],
    pub(super) em: f64,
}

impl Floor<'_> {
    fn padded(&self, area: &Rect) -> Rect {
        area.expanded(2.0 * GAP_EM * self.em, 2.0 * GAP_EM * self.em)
    }

    fn is_free(&self, area: &Rect) -> bool {
        let padded = self.padded(area);
        self.flight.bounds.contains(&padded)
            && !self.taken.iter().any(|taken| taken.overlaps(&padded))
    }

    /// Returns whether an area is free, and has room beside it for a tag of this size.
    fn fits(&self, area: &Rect, tag: Option<Size>) -> bool {
        self.is_free(area) && tag.is_none_or(|size| self.tag_area(area, size).is_some())
    }

    /// Returns whether the lane of another card runs through the middle of an area, and the message's
    /// own lane does not.
    fn seems_on_other_lane(&self, area: &Rect) -> bool {
        let middle = area.expanded(-area.width / 2.0, -area.height / 2.0);
        !self.flight.lane.crosses(&middle)
            && self.others.iter().any(|other| other.may_be_card && other.lane.crosses(&middle))
    }

    /// Returns how much an area would be in the way of the other messages.
    fn cost(&self, area: &Rect) -> f64 {
        let padded = self.padded(area);
        let cost_to = |other: &&Flight| {
            let crosses = other.lane != self.flight.lane && other.lane.crosses(&padded);
            let covers = (crosses && other.lane.head_area(self.em).overlaps(&padded))
                || other.area.or(other.previous_area).is_some_and(|own| own.overlaps(&padded));
            let importance = match () {
                () if other.may_be_card => 1.0,
                () if other.recedes() => 0.05,
                () => 0.4,
            };
            importance * (f64::from(crosses) * CROSSING_COST + f64::from(covers) * COVERING_COST)
        };
        self.others.iter().map(cost_to).sum()
    }

    /// Returns a free area on the message's lane: the one in which it has been resting, or else
    /// preferably one near the fraction `wanted` of the lane.
    pub(super) fn on_lane(&self, form: Form, tag: Option<Size>, wanted: f64) -> Option<Rect> {
        let (lane, size) = (self.flight.lane, self.flight.size(form));
        if let Some(area) = self.flight.previous_area
            && (area.width, area.height) == size
            && lane.crosses(&area)
            && self.fits(&area, tag)
        {
            return Some(area);
        }
        let may_yield = form == Form::Card && !self.flight.is_highlighted;
        let (x, y) = lane.sidestep(size, self.em);
        let (mut best, mut lowest) = (None, f64::MAX);
        for side in [0.0, 0.5, -0.5, 1.0, -1.0] {
            for fraction in (2..INTERVALS - 2).map(|nth| f64::from(nth) / f64::from(INTERVALS)) {
                let area = Rect::around(lane.at(fraction).offset(x * side, y * side), size);
                let own_cost = (fraction - wanted).abs() + SIDESTEP_COST * side * side;
                if own_cost < lowest
                    && self.fits(&area, tag)
                    && !(may_yield && self.seems_on_other_lane(&area))
                {
                    let cost = own_cost + self.cost(&area);
                    if cost < lowest {
                        (best, lowest) = (Some(area), cost);
                    }
                }
            }
        }
        best
    }

    /// Returns the free area nearest to the middle of the message's lane, at most `reach_em` away.
    pub(super) fn near_lane(&self, form: Form, tag: Option<Size>, reach_em: f64) -> Option<Rect> {
        let (middle, step) = (self.flight.lane.at(0.5), GRID_EM * self.em);
        let (mut best, mut limit) = (None, reach_em * self.em);
        // Search in growing squares, until a square is farther away than the best area so far.
        let mut ring = 0;
        while f64::from(ring) * step < limit {
            for along in -ring..=ring {
                for (x, y) in [(along, ring), (along, -ring), (ring, along), (-ring, along)] {
                    let center = middle.offset(f64::from(x) * step, f64::from(y) * step);
                    let area = Rect::around(center, self.flight.size(form));
                    if center.distance(middle) < limit && self.fits(&area, tag) {
                        (best, limit) = (Some(area), center.distance(middle));
                    }
                }
            }
            ring += 1;
        }
        best
    }

    /// Returns a free area for a tag on the edge of the message, which covers the area `message`.
    pub(super) fn tag_area(&self, message: &Rect, size: Size) -> Option<Rect> {
        let (beside, below) = (message.width.midpoint(size.0), message.height.midpoint(size.1));
        let corner = (message.width - size.0) / 2.0;
        let (mut best, mut lowest) = (None, f64::MAX);
        for (x, y) in [(corner, -below), (corner, below), (0.0, -below), (beside, 0.0)] {
            for x in [x, -x] {
                let area = Rect::around(message.center.offset(x, y), size);
                let cost = if self.is_free(&area) { self.cost(&area) } else { f64::MAX };
                if cost < lowest {
                    (best, lowest) = (Some(area), cost);
                }
            }
        }
        best
    }
}
