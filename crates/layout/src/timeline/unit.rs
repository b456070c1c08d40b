//! The scales of the timeline's axis.
//!
//! Time is a poor measure of a demonstration: none passes while messages are delivered by hand, and
//! a break lasts longer than everything else together. So the default axis is *fitted* to the run.
//! Each key event is a *knot*, and the distance between two knots grows only slowly with the time or
//! the number of steps between them.

use std::rc::Rc;

use cluster::history::{Branch, Mark, MarkKind};
use raft::Micros;

/// The length of one simulation step on an axis that counts steps. Positions on the axis are always
/// in microseconds, so we treat each step as if it took this long.
pub const EVENT_US: Micros = 10_000;

/// The distance between two knots that an endless wait approaches.
const MAX_DISTANCE: f64 = 1_000_000.0;

/// The wait up to which the distance is roughly proportional to time.
const LINEAR_US: f64 = 5_000.0;

/// The least time that a step counts for.
const STEP_US: Micros = 5_000;

/// Steps that average less time than this were taken by hand, and are spaced evenly.
const MANUAL_STEP_US: Micros = 1_000;

/// The number of consecutive elections without a winner that get a knot. A server that is cut off
/// starts them forever.
const MAX_FUTILE_TERMS: usize = 3;

/// The unit of the timeline's axis.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TimelineUnit {
    /// Whatever gives room to the key events.
    Fitted(FittedAxis),
    /// Microseconds.
    Time,
    /// Simulation steps. Each step takes up [`EVENT_US`] on the axis.
    Events,
}

/// The point in a run that a position on the axis stands for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SeekTarget {
    /// A virtual time.
    Time(Micros),
    /// A number of steps.
    Step(u64),
}

impl TimelineUnit {
    /// Returns a step's position on the axis.
    #[must_use]
    pub fn position(&self, step_index: u64, at: Micros) -> Micros {
        match self {
            Self::Fitted(axis) => axis.position(step_index, at),
            Self::Time => at,
            Self::Events => step_index * EVENT_US,
        }
    }

    /// Returns the point in the run at a position on the axis.
    #[must_use]
    pub fn target(&self, position: Micros) -> SeekTarget {
        match self {
            Self::Fitted(axis) => axis.target(position),
            Self::Time => SeekTarget::Time(position),
            Self::Events => SeekTarget::Step((position + EVENT_US / 2) / EVENT_US),
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Knot {
    step: u64,
    at: Micros,
    position: Micros,
}

impl Knot {
    /// Returns a knot that follows this one.
    fn then(self, step: u64, at: Micros) -> Self {
        let wait = at.saturating_sub(self.at).max(step.saturating_sub(self.step) * STEP_US);
        // An election gets 36% of the maximum, an election timeout 60%, and an hour 97%.
        let share = 1.0 - (1.0 + wait as f64 / LINEAR_US).sqrt().sqrt().recip();
        // Nothing happens before the first key event.
        let distance = MAX_DISTANCE * if self.step == 0 { share / 2.0 } else { share };
        Self { step, at, position: self.position + distance as Micros }
    }

    fn is_manual_until(self, next: Self) -> bool {
        next.at.saturating_sub(self.at) < (next.step - self.step) * MANUAL_STEP_US
    }
}

/// An axis that gives room to a branch's key events.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FittedAxis {
    /// The start of the run and its key events.
    knots: Rc<Vec<Knot>>,
    /// The last recorded step.
    end: Knot,
}

impl FittedAxis {
    /// Fits an axis to a branch.
    #[must_use]
    pub fn new(branch: &Branch) -> Self {
        let start = Knot { step: 0, at: branch.start().now(), position: 0 };
        let mut knots = vec![start];
        let mut add = |mark: &Mark| {
            let last = knots[knots.len() - 1];
            if mark.position > last.step {
                knots.push(last.then(mark.position, mark.at));
            }
        };
        let (mut futile_terms, mut skipped) = (0, None);
        for mark in branch.marks() {
            match mark.kind {
                MarkKind::Campaigned(..) | MarkKind::Rejected(_) => {}
                MarkKind::Term(_) if futile_terms == MAX_FUTILE_TERMS => skipped = Some(mark),
                MarkKind::Term(_) => {
                    futile_terms += 1;
                    add(mark);
                }
                _ => {
                    futile_terms = 0;
                    skipped.take().into_iter().chain([mark]).for_each(&mut add);
                }
            }
        }
        Self { knots: Rc::new(knots), end: start }.extended(branch)
    }

    /// Returns the axis for the same branch after it has grown without gaining a mark.
    #[must_use]
    pub fn extended(&self, branch: &Branch) -> Self {
        let end = self.knots[self.knots.len() - 1].then(branch.len(), branch.tip().now());
        Self { knots: self.knots.clone(), end }
    }

    /// Returns the position and the time of each knot.
    pub(super) fn times(&self) -> impl Iterator<Item = (Micros, Micros)> {
        self.knots.iter().map(|knot| (knot.position, knot.at))
    }

    /// Returns the last knot that `is_reached`, and the one after it.
    fn segment(&self, is_reached: impl Fn(&Knot) -> bool) -> (Knot, Knot) {
        let next = self.knots.partition_point(is_reached);
        (self.knots[next - 1], self.knots.get(next).copied().unwrap_or(self.end))
    }

    fn position(&self, step: u64, at: Micros) -> Micros {
        let (from, to) = self.segment(|knot| knot.step <= step);
        let positions = (from.position, to.position);
        if step >= to.step {
            from.then(step, at).position
        } else if from.is_manual_until(to) {
            rescale(step, (from.step, to.step), positions)
        } else {
            rescale(at, (from.at, to.at), positions)
        }
    }

    fn target(&self, position: Micros) -> SeekTarget {
        let (from, to) = self.segment(|knot| knot.position <= position);
        let positions = (from.position, to.position);
        if position >= to.position {
            SeekTarget::Step(to.step)
        } else if from.is_manual_until(to) {
            SeekTarget::Step(rescale(position, positions, (from.step, to.step)))
        } else {
            let at = rescale(position, positions, (from.at, to.at));
            // Any number of later knots may share the time of the next one.
            SeekTarget::Time(at.min(to.at.saturating_sub(1)))
        }
    }
}

/// Maps a value linearly from one range to another, clamping it to the range.
fn rescale(value: u64, from: (u64, u64), to: (u64, u64)) -> u64 {
    let fraction = value.saturating_sub(from.0) as f64 / (from.1 - from.0).max(1) as f64;
    to.0 + (fraction.min(1.0) * (to.1 - to.0) as f64).round() as u64
}
