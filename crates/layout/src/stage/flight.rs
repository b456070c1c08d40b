//! One message on the stage, and how it moves.
//!
//! A message appears at its sender, follows its lane at an even pace and enters its receiver. It
//! avoids nothing on the way: where two messages meet, the more important one is on top.

use std::rc::Rc;

use cluster::{Envelope, Fate};
use raft::Micros;

use super::lane::Lane;
use super::weight::Weight;
use crate::geometry::{Point, Rect, Size};

/// The largest fraction of its lane that a message skips at either end to stay clear of a server.
const MAX_INSET: f64 = 0.35;

/// The fraction of a message that has entered its receiver when it arrives. The clock may wait there
/// for the narration, so most of the message must still be visible.
const ENTERED: f64 = 0.15;

/// The way in which a message is drawn, from smallest to largest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Form {
    /// A plain square, for when there is no time to read a symbol.
    Speck,
    /// A small symbol for what the message carries, such as an entry or a candidate's name.
    Dot,
    /// A card with the RPC's name and its most important value.
    Card,
}

/// The place of a message in one frame.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Pose {
    /// The area that it covers.
    pub area: Rect,
    /// Its place in the stacking order. A higher layer is drawn on top.
    pub layer: u8,
}

/// The animation of a step that delivers a message.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Delivery {
    /// Its progress, from 0 to 1.
    pub progress: f64,
    /// Whether random loss stops the message halfway.
    pub is_lost: bool,
}

/// A message on the stage.
#[derive(Clone, PartialEq, Debug)]
pub struct Flight {
    /// The message.
    pub envelope: Rc<Envelope>,
    /// Its path.
    pub lane: Lane,
    /// Its form.
    pub form: Form,
    /// Its importance under the current [`Emphasis`](crate::Emphasis).
    pub weight: Weight,
    /// Whether it is next, selected or the subject of a lesson's page.
    pub is_highlighted: bool,
    /// The number of messages that its marker represents, or 0 if another's marker represents it.
    pub count: usize,
    /// Whether its marker also represents messages that have another symbol.
    pub is_mixed: bool,
    /// Whether it is one of the few messages that get a card if there is room.
    pub may_be_card: bool,
    /// Whether it cannot be delivered yet, and so stops in front of its receiver.
    pub waits: bool,
    /// The area that it covers, if it rests and the stage has room for it.
    pub area: Option<Rect>,
    /// The area of its tag, if it rests and has a tag for which there is room.
    pub tag: Option<Rect>,
    /// Whether it is a card that does not rest plainly on its own lane.
    pub(super) shows_route: bool,
    /// Whether it is one of the few messages that a lesson's page is about.
    pub(super) is_lesson_subject: bool,
    /// Its place in the order of delivery. The messages that wait come last.
    pub(super) arrival: (bool, (u64, u64)),
    /// The area in which it was last seen, flying or resting.
    pub(super) previous_area: Option<Rect>,
    pub(super) is_resting: bool,
    /// The time and the place from which it continues, unless it is new on the stage.
    pub(super) origin: Option<(Micros, Point)>,
    /// The outline of its sender, and that of its receiver or whatever stops it.
    pub(super) ends: [Rect; 2],
    /// The area that it must rest in: its side of the partition, or else the whole stage.
    pub(super) bounds: Rect,
    /// Its size in each form, smallest first.
    pub(super) sizes: [Size; 3],
}

impl Flight {
    /// Returns the message's place at this time, unless it is hidden.
    #[must_use]
    pub fn pose(&self, now: Micros, delivery: Option<Delivery>) -> Option<Pose> {
        let Delivery { progress, is_lost } = delivery.unwrap_or_default();
        let end = if is_lost { self.lane.at(0.5) } else { self.lane.end };
        let center = self.center(now).toward(end, progress);
        // The routine messages that a step passes over stay in the background.
        let is_delivered = delivery.is_some() && !self.recedes();
        let layer = 16 * u8::from(is_delivered)
            + 8 * u8::from(self.is_highlighted)
            + 2 * self.weight as u8
            + u8::from(self.form == Form::Card);
        let area = Rect::around(center, self.size(self.form));
        (!self.is_hidden()).then_some(Pose { area, layer })
    }

    /// Returns the fraction of its lane that the message has covered at this time.
    #[must_use]
    pub fn progress(&self, now: Micros) -> f64 {
        self.lane.fraction_of(self.center(now))
    }

    /// Returns the center of the message at this time, unless a step is delivering it.
    #[must_use]
    pub fn center(&self, now: Micros) -> Point {
        if let Some(area) = self.area {
            return area.center;
        }
        let ((width, height), [sender, receiver]) = (self.size(self.form), self.ends);
        let beside = |lane: Lane, server: Rect, entered: f64| {
            let outside = 1.0 - 2.0 * entered;
            let touching = server.expanded(width * outside, height * outside);
            lane.at(lane.exit_fraction(&touching).min(MAX_INSET))
        };
        let (since, start) =
            self.origin.unwrap_or_else(|| (self.envelope.sent_at, beside(self.lane, sender, 0.0)));
        let entered = if self.waits || self.is_blocked() { 0.0 } else { ENTERED };
        let end = beside(self.lane.reversed(), receiver, entered);
        let until =
            if self.is_blocked() { self.envelope.ends_at() } else { self.envelope.arrives_at };
        let elapsed = now.saturating_sub(since) as f64 / until.saturating_sub(since).max(1) as f64;
        start.toward(end, elapsed.min(1.0))
    }

    /// Returns whether the message is drawn in the background.
    #[must_use]
    pub fn recedes(&self) -> bool {
        self.weight == Weight::Routine && !self.is_highlighted
    }

    /// Returns the message's width and height in this form.
    pub(crate) fn size(&self, form: Form) -> Size {
        self.sizes[form as usize]
    }

    /// Returns whether a partition or a cut link will stop the message.
    #[must_use]
    pub fn is_blocked(&self) -> bool {
        self.envelope.fate == Fate::LostToPartition
    }

    /// Returns whether the message is inside a stack, or rests but has no room.
    #[must_use]
    pub fn is_hidden(&self) -> bool {
        self.count == 0 || (self.is_resting && self.area.is_none())
    }

    /// Returns the line from the lane to a message that rests away from it.
    #[must_use]
    pub fn connector(&self) -> Option<Lane> {
        let area = self.area.filter(|area| !self.lane.crosses(area))?;
        Some(Lane { start: self.lane.at(0.5), end: area.center })
    }
}
