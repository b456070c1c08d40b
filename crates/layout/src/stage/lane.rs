//! The straight paths along which messages travel between the server cards. The link between two
//! servers has one such path, called a lane, for each direction.

use cluster::{Cluster, Envelope, Fate, Loss};
use raft::ServerId;

use super::ring::Layout;
use crate::geometry::{Point, Rect, Size};

/// The distance between a lane and the center line of its link, in em.
const OFFSET_EM: f64 = 0.55;

/// The gap between a card and the end of a lane, in em.
const GAP_EM: f64 = 0.35;

/// The length of an arrowhead, in em.
const ARROWHEAD_EM: f64 = 0.75;

/// How far a message that has moved aside still reaches across its lane, in em.
const GRIP_EM: f64 = 0.38;

/// A straight path.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Lane {
    /// The end at the sender.
    pub start: Point,
    /// The end at the receiver.
    pub end: Point,
}

impl Lane {
    /// Returns the point that is `fraction` of the way along the path, where 0 is the start and 1
    /// is the end.
    #[must_use]
    pub fn at(&self, fraction: f64) -> Point {
        self.start.toward(self.end, fraction)
    }

    /// Returns the corners of an arrowhead on a stage with this font size, starting with its tip.
    #[must_use]
    pub fn arrowhead(&self, em: f64) -> [Point; 3] {
        let length = ARROWHEAD_EM * em;
        let (x, y) = self.start.direction(self.end);
        let base = self.end.offset(-x * length, -y * length);
        let half = length * 0.5;
        [self.end, base.offset(-y * half, x * half), base.offset(y * half, -x * half)]
    }

    /// Returns the area of the arrowhead.
    pub(super) fn head_area(&self, em: f64) -> Rect {
        Rect::enclosing(self.arrowhead(em))
    }

    /// Returns the fraction of the path at which it is nearest to a point.
    pub(super) fn fraction_of(&self, point: Point) -> f64 {
        let (x, y) = (self.end.x - self.start.x, self.end.y - self.start.y);
        let along = (point.x - self.start.x) * x + (point.y - self.start.y) * y;
        (along / (x * x + y * y).max(f64::EPSILON)).clamp(0.0, 1.0)
    }

    /// Returns the offset that moves a message of this size from the middle of the lane to its
    /// right. The message then still touches the lane, but stays on its own half of the link.
    pub(super) fn sidestep(&self, (width, height): Size, em: f64) -> Size {
        let (x, y) = self.start.direction(self.end);
        let shift = |normal: f64, size: f64| {
            (8.0 * normal).clamp(-1.0, 1.0) * (size / 2.0 - GRIP_EM * em).max(0.0)
        };
        (shift(-y, width), shift(x, height))
    }

    /// Returns whether the lane passes through an area.
    pub(super) fn crosses(&self, area: &Rect) -> bool {
        let (x, y) = (self.end.x - self.start.x, self.end.y - self.start.y);
        Rect::around(self.at(0.5), (x.abs(), y.abs())).overlaps(area) && self.offset_in(area) < 1.0
    }

    /// Returns how far the lane's line is from the center of an area: 0 if it passes through the
    /// center, and 1 if it only touches the outline.
    pub(super) fn offset_in(&self, area: &Rect) -> f64 {
        let (x, y) = (self.end.x - self.start.x, self.end.y - self.start.y);
        let across = (area.center.y - self.start.y) * x - (area.center.x - self.start.x) * y;
        across.abs() * 2.0 / (area.width * y.abs() + area.height * x.abs())
    }

    /// Returns the point where the lane leaves `rect`, as a fraction of its length. The lane must
    /// start inside `rect`.
    pub(super) fn exit_fraction(&self, rect: &Rect) -> f64 {
        let along = |start: f64, end: f64, center: f64, size: f64| {
            let distance = end - start;
            let edge = center + (size / 2.0).copysign(distance);
            if distance.abs() < f64::EPSILON { 1.0 } else { (edge - start) / distance }
        };
        let x = along(self.start.x, self.end.x, rect.center.x, rect.width);
        x.min(along(self.start.y, self.end.y, rect.center.y, rect.height)).clamp(0.0, 1.0)
    }

    pub(super) fn reversed(self) -> Self {
        Self { start: self.end, end: self.start }
    }
}

impl Layout {
    /// Returns the line between two cards.
    #[must_use]
    pub fn link(&self, from: ServerId, to: ServerId) -> Lane {
        self.between(from, to, 0.0)
    }

    /// Returns the lane for messages from one server to another. Like road traffic, messages keep
    /// to the right of the link's center line.
    #[must_use]
    pub fn lane(&self, from: ServerId, to: ServerId) -> Lane {
        self.between(from, to, OFFSET_EM * self.em)
    }

    fn between(&self, from: ServerId, to: ServerId, offset: f64) -> Lane {
        let card = |id: ServerId| self.cards.get(id.slot()).copied().unwrap_or_default();
        let outlines = (self.outline(from), self.outline(to));
        let (from, to) = (card(from), card(to));
        let (x, y) = from.center.direction(to.center);
        let shifted = |card: &Rect| card.center.offset(-y * offset, x * offset);
        let full_lane = Lane { start: shifted(&from), end: shifted(&to) };
        let ends = |(from, to): (Rect, Rect), gap: f64| {
            (
                full_lane.exit_fraction(&from.expanded(gap, gap)),
                1.0 - full_lane.reversed().exit_fraction(&to.expanded(gap, gap)),
            )
        };
        // We normally leave a gap at each end of the lane. If the cards almost touch, the gaps
        // would overlap and the lane would point backward, so we leave them out.
        let padded = ends(outlines, 2.0 * GAP_EM * self.em);
        let (start, end) = if padded.0 < padded.1 { padded } else { ends((from, to), 0.0) };
        Lane { start: full_lane.at(start), end: full_lane.at(end) }
    }

    /// Returns the part of a lane that a blocked message travels. It ends at the partition, or
    /// halfway if only this link is cut.
    #[must_use]
    pub fn blocked_lane(&self, from: ServerId, to: ServerId) -> Lane {
        let lane = self.lane(from, to);
        Lane { end: self.crossing(lane, from, to), ..lane }
    }

    /// Returns the point where a lane leaves the sender's side of the partition, or its middle if
    /// both servers are on the same side.
    fn crossing(&self, lane: Lane, from: ServerId, to: ServerId) -> Point {
        let border = self.border_of(from).filter(|border| Some(*border) != self.border_of(to));
        lane.at(border.map_or(0.5, |border| lane.exit_fraction(&border)))
    }

    /// Returns the path that a message takes. A partition or a cut spares a message that is past
    /// the midpoint of its flight, so the path of such a message begins beyond it.
    #[must_use]
    pub fn path_of(&self, envelope: &Envelope, cluster: &Cluster) -> Lane {
        let Envelope { from, to, fate, .. } = *envelope;
        let lane = self.lane(from, to);
        match (fate, cluster.network().is_cut(from, to)) {
            (Fate::Arrives, true) => {
                Lane { start: self.crossing(lane.reversed(), to, from), ..lane }
            }
            (Fate::LostToPartition, _) | (Fate::LostAtRandom, true) => self.blocked_lane(from, to),
            (Fate::Arrives | Fate::LostAtRandom, false) => lane,
        }
    }

    /// Returns the part of its path that a lost message has traveled. It ends at the center of the
    /// label that marks the loss, which is `width` wide.
    #[must_use]
    pub fn lost_path(
        &self,
        envelope: &Envelope,
        cluster: &Cluster,
        loss: Loss,
        width: f64,
    ) -> Lane {
        let path = self.path_of(envelope, cluster);
        let obstacle = match loss {
            Loss::Partition => Rect::around(path.end, (self.em, self.em)),
            Loss::ReceiverCrashed => self.outline(envelope.to),
            Loss::Random | Loss::Dropped => return Lane { end: path.at(0.5), ..path },
        };
        let inset = path.reversed().exit_fraction(&obstacle.expanded(width, 2.0 * self.em));
        // A sender that is next to the partition must not cover the label.
        let lane = self.lane(envelope.from, envelope.to);
        let clear = lane.exit_fraction(&self.outline(envelope.from).expanded(width, self.em));
        let fraction = lane.fraction_of(path.at(1.0 - inset)).max(clear.min(0.5));
        Lane { end: lane.at(fraction), ..path }
    }

    /// Returns the area that a message must rest in: the side of the partition on which its path
    /// lies, or else the whole stage.
    pub(super) fn bounds_of(&self, envelope: &Envelope) -> Rect {
        let server = if envelope.fate == Fate::Arrives { envelope.to } else { envelope.from };
        self.group_of(server).map_or_else(|| self.area(), |group| group.area)
    }
}

/// A link that is cut individually, rather than by a partition.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CutLink {
    /// The server whose messages are lost.
    pub from: ServerId,
    /// The server that does not receive them.
    pub to: ServerId,
    /// Whether the opposite direction is cut too.
    pub both_ways: bool,
}

impl CutLink {
    /// Returns the line that represents the link.
    #[must_use]
    pub fn line(self, layout: &Layout) -> Lane {
        layout.between(self.from, self.to, if self.both_ways { 0.0 } else { OFFSET_EM * layout.em })
    }

    /// Returns the arrow that shows the direction of a one-way cut. It stops just short of halfway.
    #[must_use]
    pub fn arrow(self, layout: &Layout) -> Option<Lane> {
        let line = self.line(layout);
        (!self.both_ways).then(|| Lane { end: line.at(0.44), ..line })
    }
}

/// Returns the cut links. A link that is cut in both directions is listed once.
#[must_use]
pub fn cut_links(cluster: &Cluster) -> Vec<CutLink> {
    let (network, servers) = (cluster.network(), cluster.servers());
    let links = servers.iter().flat_map(|from| servers.iter().map(move |to| (from, to)));
    links
        .filter(|&(from, to)| network.is_link_cut(from, to))
        .map(|(from, to)| CutLink { from, to, both_ways: network.is_link_cut(to, from) })
        .filter(|link| link.from < link.to || !link.both_ways)
        .collect()
}
