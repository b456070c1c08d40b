//! Finds a free area on the stage for one resting message or its tag.

use raft::Micros;

use super::flight::{Flight, Form};
use crate::geometry::{Rect, Size};

/// The distance between a message and everything else, in em. It includes the highlight's ring.
const GAP_EM: f64 = 0.2;

/// The number of intervals at which we look for room along a lane.
const INTERVALS: u32 = 32;

/// The distance between the positions that we try away from a lane, in em.
const GRID_EM: f64 = 0.4;

/// The fraction of a card's width and height that counts as its middle.
const MIDDLE: f64 = 0.5;

/// The part of its lane on which a new message prefers to rest, as fractions of the lane.
const RESTING_RANGE: (f64, f64) = (0.42, 0.7);

/// The cost of moving a visible message along its whole lane. For a new message, that costs 1.
const MOVING_COST: f64 = 3.0;
/// The cost of a dot that rests ahead of an earlier message, or behind a later one.
const DISORDER_COST: f64 = 1.0;
/// The cost of touching the lane with only an edge.
const SIDESTEP_COST: f64 = 0.35;
/// The cost of touching another message's lane, to which the message could then seem to belong. On
/// a small or crowded stage, that is not always avoidable.
const CROSSING_COST: f64 = 0.5;
/// The cost of covering another message's arrowhead, or the area in which it was last seen.
const COVERING_COST: f64 = 2.0;

/// The stage as one message finds it.
pub(super) struct Floor<'a> {
    pub(super) flight: &'a Flight,
    /// All messages that have a marker, except this one.
    pub(super) others: Vec<&'a Flight>,
    /// The areas that the message must not cover.
    pub(super) taken: &'a [Rect],
    pub(super) em: f64,
    pub(super) now: Micros,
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

    /// Returns whether an area is free, keeps the cards of the lane in order, and has room beside it
    /// for a tag of this size.
    fn fits(&self, form: Form, area: &Rect, tag: Option<Size>) -> bool {
        self.is_free(area)
            && (form != Form::Card || self.is_in_order(area, Form::Card))
            && tag.is_none_or(|size| self.tag_area(area, size).is_some())
    }

    /// Returns whether an area is behind the lane's earlier messages and ahead of its later ones.
    /// Those with a form below `smallest` do not count.
    fn is_in_order(&self, area: &Rect, smallest: Form) -> bool {
        let Flight { lane, arrival, .. } = *self.flight;
        self.others.iter().all(|other| match other.area {
            Some(placed) if other.lane == lane && other.form >= smallest => {
                let lead = lane.fraction_of(area.center) - lane.fraction_of(placed.center);
                if arrival < other.arrival { lead >= 0.0 } else { lead <= 0.0 }
            }
            _ => true,
        })
    }

    /// Returns whether the message's lane passes through the middle of an area, or is the only one
    /// that touches it.
    pub(super) fn is_plainly_on_lane(&self, area: &Rect) -> bool {
        let route = |flight: &Flight| (flight.envelope.from, flight.envelope.to);
        let is_rival =
            |other: &&Flight| route(other) != route(self.flight) && other.lane.crosses(area);
        let lane = self.flight.lane;
        lane.crosses(area) && (lane.offset_in(area) <= MIDDLE || !self.others.iter().any(is_rival))
    }

    /// Returns whether an area covers the arrowhead of a card that is new on the stage.
    fn covers_new_arrowhead(&self, area: &Rect) -> bool {
        self.others.iter().any(|other| {
            other.may_be_card
                && other.previous_area.is_none()
                && other.lane.head_area(self.em).overlaps(area)
        })
    }

    /// Returns whether the message would displace a card by growing from a dot into this area.
    fn grows_into_card(&self, area: &Rect) -> bool {
        let has_grown = self.flight.previous_area.is_some_and(|seen| seen.height < area.height);
        let padded = self.padded(area);
        let is_displaced = |other: &&Flight| {
            other.may_be_card && other.previous_area.is_some_and(|seen| seen.overlaps(&padded))
        };
        has_grown && self.others.iter().any(is_displaced)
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

    /// Returns a free area that is plainly on the message's lane. If possible, that is where the
    /// message was last seen.
    pub(super) fn on_lane(&self, form: Form, tag: Option<Size>) -> Option<Rect> {
        let (lane, size) = (self.flight.lane, self.flight.size(form));
        let is_allowed = |area: &Rect| {
            self.fits(form, area, tag) && (form != Form::Card || self.is_plainly_on_lane(area))
        };
        let previous = self.flight.previous_area.map(|area| Rect::around(area.center, size));
        if let Some(area) = previous
            && lane.crosses(&area)
            && is_allowed(&area)
            && (form == Form::Card || self.flight.recedes() || self.is_in_order(&area, Form::Dot))
            && !self.covers_new_arrowhead(&area)
            && !self.grows_into_card(&area)
        {
            return Some(area);
        }
        let (wanted, moving_cost) = match previous {
            Some(area) => (lane.fraction_of(area.center), MOVING_COST),
            None => (self.flight.progress(self.now).clamp(RESTING_RANGE.0, RESTING_RANGE.1), 1.0),
        };
        let (x, y) = lane.sidestep(size, self.em);
        let (mut best, mut lowest) = (None, f64::MAX);
        for side in [0.0, 0.5, -0.5, 1.0, -1.0] {
            for fraction in (2..INTERVALS - 2).map(|nth| f64::from(nth) / f64::from(INTERVALS)) {
                let area = Rect::around(lane.at(fraction).offset(x * side, y * side), size);
                let own_cost =
                    moving_cost * (fraction - wanted).abs() + SIDESTEP_COST * side * side;
                if own_cost < lowest && is_allowed(&area) {
                    let disorder = f64::from(!self.is_in_order(&area, Form::Dot));
                    let cost = own_cost + DISORDER_COST * disorder + self.cost(&area);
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
                    if center.distance(middle) < limit && self.fits(form, &area, tag) {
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
