//! Keeps messages in flight from covering each other as they pass.
//!
//! Any two messages stay on the same side of each other while both are in flight, using the side
//! that needs the smaller detour. This keeps them from jumping, even though each frame is computed
//! from the time alone.

use cluster::Envelope;
use raft::Micros;

use super::layout::Lane;
use super::notes::{NotePlacer, Placed, Size, Widths, share_of};
use crate::geometry::{Point, Rect};

/// The gap between two notes that pass each other, in CSS pixels.
const GAP_PX: f64 = 4.0;

/// How far notes give way up or down for each pixel that they come nearer, before they would touch. They are wider
/// than high: sideways they give way twice as fast.
const SLOPE: f64 = 0.4;

/// In a crowd so many give way to each other, the oldest: with all it would be a jostle.
const MOST_TO_MAKE_WAY: usize = 14;

/// How often notes give way to each other at most: who gives way to one may come upon the next. Between the chips of a
/// narrow stage more than half as many would make them leap.
const ROUNDS: usize = 24;

/// By less than so many CSS pixels nobody sees a note move.
const SETTLED_PX: f64 = 0.1;

/// The weight of a note at the ends of its way; in the middle it has 0.5 more.
const LEAST_WEIGHT: f64 = 0.1;

/// So much of its distance from a sheet a note keeps: its margin may go under it.
const CLEARANCE: f64 = 0.85;

/// In how many steps the common time of two notes is looked through.
const LOOKS: u64 = 8;

/// Where one note can be of another: below, above, to the right, to the left.
const SIDES: [(f64, f64); 4] = [(0.0, 1.0), (0.0, -1.0), (1.0, 0.0), (-1.0, 0.0)];

impl NotePlacer<'_> {
    /// Notes that meet pass each other side by side, in their short form at least, and not under a sheet.
    pub(crate) fn make_way(&self, notes: &[(&Envelope, Widths)], placed: &mut [Placed]) {
        let notes = &notes[..notes.len().min(MOST_TO_MAKE_WAY)];
        let flights: Vec<Flight> =
            notes.iter().map(|&(note, widths)| self.flight(note, widths)).collect();
        let pairs =
            (0..notes.len()).flat_map(|second| (0..second).map(move |first| [first, second]));
        let passings: Vec<Passing> = pairs.map(|pair| Passing::easiest(pair, &flights)).collect();
        let unmoved = placed.to_vec();
        for _ in 0..if self.layout.narrow { ROUNDS / 2 } else { ROUNDS } {
            let moved: f64 =
                passings.iter().map(|passing| passing.give_way(&flights, placed)).sum();
            if moved < SETTLED_PX {
                break;
            }
            for ((placed, unmoved), flight) in placed.iter_mut().zip(&unmoved).zip(&flights) {
                placed.at = self.in_sight(placed.at, unmoved.at, flight.size);
            }
        }
    }

    fn flight<'a>(&self, note: &'a Envelope, widths: Widths) -> Flight<'a> {
        let share = self.share(note);
        Flight {
            note,
            lane: self.flying_lane(note, widths),
            last_share: self.last_share(note),
            size: self.size(widths, Size::Short),
            weight: share.min(1.0 - share) + LEAST_WEIGHT,
        }
    }

    /// The nearest point at which a note is on the stage, and no further under a sheet than it is in its lane.
    fn in_sight(&self, at: Point, in_lane: Point, size: (f64, f64)) -> Point {
        let outside = |at: Point, sheet: &Rect| {
            let edge = sheet.nearest(in_lane);
            let (x, y) = edge.direction(in_lane);
            let clear = (x.abs() * size.0).midpoint(y.abs() * size.1).min(edge.distance(in_lane));
            let lack = (clear * CLEARANCE - (at.x - edge.x) * x - (at.y - edge.y) * y).max(0.0);
            at.moved(x * lack, y * lack)
        };
        self.layout.space.nearest(self.layout.sheets.iter().fold(at, outside), size)
    }
}

/// A note on its way.
struct Flight<'a> {
    note: &'a Envelope,
    lane: Lane,
    /// How far it gets before it has to wait.
    last_share: f64,
    size: (f64, f64),
    /// The lighter of two gives way more. Notes are light as they come and go, so that others don't start then.
    weight: f64,
}

impl Flight<'_> {
    fn at(&self, time: Micros) -> Point {
        self.lane.at(share_of(self.note, time).min(self.last_share))
    }
}

/// How two notes pass each other.
#[derive(Clone, Copy)]
struct Passing {
    pair: [usize; 2],
    /// On which of the [`SIDES`] of the first the second one stays.
    side: (f64, f64),
    /// How far apart their middles have to be, either to the right or down.
    apart: (f64, f64),
}

impl Passing {
    fn easiest(pair: [usize; 2], flights: &[Flight]) -> Self {
        let [one, other] = pair.map(|nth| &flights[nth]);
        let apart = (one.size.0.midpoint(other.size.0) + GAP_PX, one.size.1 + GAP_PX);
        let start = one.note.sent_at.max(other.note.sent_at);
        // A note that waits is still there when the other one arrives.
        let end =
            if one.last_share.min(other.last_share) < 1.0 { Micros::max } else { Micros::min };
        let span = end(one.note.arrives_at, other.note.arrives_at).saturating_sub(start);
        let mut ways = SIDES.map(|side| (f64::MIN, Self { pair, side, apart }));
        for time in (0..=LOOKS).map(|look| start + span / LOOKS * look) {
            let (first, second) = (one.at(time), other.at(time));
            for (most, passing) in &mut ways {
                *most = most.max(passing.lack(first, second));
            }
        }
        ways.into_iter().fold(ways[0], |best, way| if way.0 < best.0 { way } else { best }).1
    }

    /// Moves the two apart, and tells by how many pixels.
    fn give_way(&self, flights: &[Flight], placed: &mut [Placed]) -> f64 {
        let [first, second] = self.pair;
        let lack = self.lack(placed[first].at, placed[second].at).max(0.0);
        let share = flights[first].weight / (flights[first].weight + flights[second].weight);
        for (nth, way) in [(first, lack * (share - 1.0)), (second, lack * share)] {
            placed[nth].at = placed[nth].at.moved(self.side.0 * way, self.side.1 * way);
        }
        lack
    }

    /// By how many pixels two notes at these points are too close.
    fn lack(&self, first: Point, second: Point) -> f64 {
        let (x, y) = (second.x - first.x, second.y - first.y);
        let (lack, to_go) = if self.side.0 == 0.0 {
            (self.apart.1 - y * self.side.1, x.abs() - self.apart.0)
        } else {
            (self.apart.0 - x * self.side.0, (y.abs() - self.apart.1) * 2.0)
        };
        lack - SLOPE * to_go.max(0.0)
    }
}
