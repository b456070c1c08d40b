//! How a message divides its flight time along its lane.
//!
//! A message shrinks near a server. So it leaves its sender quickly, spends most of its flight on
//! the *stretch* of its lane where it can be read, and then enters its receiver quickly.

use super::lane::Lane;
use crate::geometry::{Rect, Size};

/// The fraction of the flight time that a message takes to reach its stretch, and to get from there
/// to its receiver.
const DASH_TIME: f64 = 0.07;

/// The smallest fraction of its remaining path that a message covers before its final dash.
const MIN_ADVANCE: f64 = 0.15;

/// The number of intervals at which we look for room along a lane.
const INTERVALS: u32 = 22;

/// A part of a lane, given as fractions of its length.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) struct Stretch {
    pub(super) start: f64,
    pub(super) end: f64,
}

impl Stretch {
    /// The longest stretch. Nearer to a server, its lanes are too close to each other.
    pub(super) const WIDEST: Self = Self { start: 0.28, end: 0.72 };

    /// Returns the longest stretch on which a message of this size is inside `bounds` and covers no
    /// server.
    pub(super) fn clear(lane: Lane, size: Size, bounds: &Rect, servers: &[Rect]) -> Option<Self> {
        let mut longest: Option<Self> = None;
        let mut start = None;
        for nth in 0..=INTERVALS {
            let end = Self::WIDEST.at(f64::from(nth) / f64::from(INTERVALS));
            let area = Rect::around(lane.at(end), size);
            if !bounds.contains(&area) || servers.iter().any(|server| server.overlaps(&area)) {
                start = None;
                continue;
            }
            let stretch = Self { start: *start.get_or_insert(end), end };
            if stretch.length() > longest.map_or(0.0, Self::length) {
                longest = Some(stretch);
            }
        }
        longest
    }

    fn length(self) -> f64 {
        self.end - self.start
    }

    fn at(self, fraction: f64) -> f64 {
        self.start + self.length() * fraction
    }

    /// Returns the whole stretch, its far half and its near half.
    pub(super) fn with_halves(self) -> [Self; 3] {
        [self, Self { start: self.at(0.5), ..self }, Self { end: self.at(0.5), ..self }]
    }

    /// Returns the position of a message that set out from the position `from`, once the fraction
    /// `elapsed` of its remaining time has passed. Positions are fractions of the lane.
    pub(super) fn position(self, from: f64, elapsed: f64) -> f64 {
        // A message that sets out on or beyond its stretch also keeps its dash for the end.
        let reached_at = DASH_TIME * (1.0 - from / self.start).max(0.0);
        let start = self.start.max(from);
        let end = self.end.max(from + (1.0 - from) * MIN_ADVANCE);
        if elapsed < reached_at {
            from + (start - from) * elapsed / reached_at
        } else if elapsed < 1.0 - DASH_TIME {
            start + (end - start) * (elapsed - reached_at) / (1.0 - DASH_TIME - reached_at)
        } else {
            1.0 - (1.0 - end) * (1.0 - elapsed) / DASH_TIME
        }
    }
}
