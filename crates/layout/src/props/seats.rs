//! The illustration above the printed rules of a role-play game. It shows where the players sit and
//! the notes (messages on paper) that they pass to each other.

use std::f64::consts::TAU;

use raft::{RoleKind, ServerId, ServerSet};

use super::Cast;
use crate::{Point, Rect};

/// The width and height of the illustration. All lengths in the illustration are percentages of its
/// width.
pub const PICTURE: (f64, f64) = (100.0, 60.0);

/// The radius of a seat.
pub const SEAT: f64 = 6.0;

/// The gap between an arrow and a seat.
const ARROW_GAP: f64 = 1.5;

/// The x coordinate of the partition in game 4.
const PARTITION_X: f64 = 27.0;

/// One player's seat.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Seat {
    /// The server at this seat.
    pub server: ServerId,
    /// The center of the seat.
    pub center: Point,
    /// The role that the player's sign shows.
    pub role: RoleKind,
}

/// The path of a note.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct PictureArrow {
    /// The start of the arrow, beside a seat.
    pub from: Point,
    /// The tip of the arrow, beside a seat or at the partition.
    pub to: Point,
}

/// The illustration of a game.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Picture {
    /// The players' seats, starting with S1.
    pub seats: Vec<Seat>,
    /// The notes being passed.
    pub arrows: Vec<PictureArrow>,
    /// The x coordinate of the network partition, if there is one.
    pub partition_x: Option<f64>,
    /// The outlines of the old and the new configuration.
    pub rings: Vec<Rect>,
}

impl Picture {
    fn center(&self, server: ServerId) -> Point {
        self.seats[server.slot()].center
    }

    fn with_role(mut self, servers: ServerSet, role: RoleKind) -> Self {
        for server in servers.iter() {
            self.seats[server.slot()].role = role;
        }
        self
    }

    fn with_messages(mut self, from: ServerId, to: ServerSet) -> Self {
        for receiver in to.without(from).iter() {
            let (from, to) = (self.center(from), self.center(receiver));
            let fraction = (SEAT + ARROW_GAP) / from.distance(to);
            self.arrows.push(PictureArrow {
                from: from.toward(to, fraction),
                to: to.toward(from, fraction),
            });
        }
        self
    }
}

/// Returns the illustration for the game with this number.
#[must_use]
pub fn picture(game: usize, cast: Cast) -> Picture {
    let all = cast.all();
    let mut servers = all.iter();
    let (Some(first), Some(second)) = (servers.next(), servers.next()) else {
        return Picture::default();
    };
    let only = |server: ServerId| ServerSet::from_iter([server]);
    match game {
        1 => circle_layout(all).with_role(only(first), RoleKind::Leader).with_messages(first, all),
        2 => circle_layout(all)
            .with_role(only(second), RoleKind::Candidate)
            .with_messages(second, all),
        3 => split_vote(cast),
        4 => partitioned(cast, first)
            .with_role(only(first).union(only(second)), RoleKind::Leader)
            .with_messages(second, all.without(first)),
        5 => membership_change(cast).with_role(only(first), RoleKind::Leader),
        _ => circle_layout(all),
    }
}

fn seat(server: ServerId, center: Point) -> Seat {
    Seat { server, center, role: RoleKind::Follower }
}

/// Returns evenly spaced points on an ellipse, starting at the top.
fn ellipse(
    center: Point,
    (width, height): (f64, f64),
    count: usize,
) -> impl Iterator<Item = Point> {
    (0..count).map(move |nth| {
        let angle = TAU * nth as f64 / count as f64;
        Point { x: center.x + width * angle.sin(), y: center.y - height * angle.cos() }
    })
}

fn circle_layout(all: ServerSet) -> Picture {
    let positions = ellipse(Point { x: 50.0, y: 30.0 }, (40.0, 23.0), all.len());
    let seats =
        all.iter().zip(positions).map(|(server, position)| seat(server, position)).collect();
    Picture { seats, ..Picture::default() }
}

/// Illustrates the split vote, in which different candidates reach different voters first.
fn split_vote(cast: Cast) -> Picture {
    let candidates = cast.candidates();
    let picture = circle_layout(cast.all()).with_role(candidates, RoleKind::Candidate);
    let voters = cast.all().difference(candidates);
    let requests = voters.iter().zip(candidates.iter().cycle());
    requests.fold(picture, |picture, (voter, candidate)| {
        picture.with_messages(candidate, ServerSet::from_iter([voter]))
    })
}

/// Illustrates a partition that isolates one server and blocks the notes that it sends.
fn partitioned(cast: Cast, isolated: ServerId) -> Picture {
    let position = Point { x: 11.0, y: 30.0 };
    let others = cast.all().without(isolated);
    let positions = ellipse(Point { x: 65.0, y: 30.0 }, (27.0, 23.0), others.len());
    let others = others.iter().zip(positions).map(|(server, position)| seat(server, position));
    let blocked = |y: f64| PictureArrow {
        from: Point { x: position.x + SEAT + ARROW_GAP, y: (position.y + y) / 2.0 },
        to: Point { x: PARTITION_X - ARROW_GAP, y },
    };
    Picture {
        seats: std::iter::once(seat(isolated, position)).chain(others).collect(),
        arrows: [24.0, 36.0].map(blocked).to_vec(),
        partition_x: Some(PARTITION_X),
        rings: Vec::new(),
    }
}

/// Illustrates a membership change: the old members on the left, the joining servers on the right,
/// and an outline around each configuration.
fn membership_change(cast: Cast) -> Picture {
    let (old, joining) = (cast.old_members(), cast.new_members().difference(cast.old_members()));
    let center = Point { x: 33.0, y: 30.0 };
    let spacing = PICTURE.1 / joining.len().max(1) as f64;
    let column = (0..joining.len()).map(|nth| Point { x: 82.0, y: (nth as f64 + 0.5) * spacing });
    let positions = ellipse(center, (19.0, 18.0), old.len()).chain(column);
    let seats =
        cast.all().iter().zip(positions).map(|(server, position)| seat(server, position)).collect();
    let old_ring = Rect { center, width: 56.0, height: 52.0 };
    let new_ring = Rect { center: Point { x: 50.0, y: 30.0 }, width: 98.0, height: 59.0 };
    Picture { seats, rings: vec![old_ring, new_ring], ..Picture::default() }
}
