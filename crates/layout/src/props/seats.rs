//! The small drawing above a game's rules: the players' seats, and the notes sent between them.

use std::f64::consts::TAU;

use raft::{RoleKind, ServerId, ServerSet};

use super::Cast;
use crate::{Point, Rect};

/// Width and height of the drawing; all its lengths are in hundredths of the width.
pub const PICTURE: (f64, f64) = (100.0, 60.0);

/// The radius of a seat.
pub const SEAT: f64 = 6.0;

/// How far notes keep away from a seat.
const APART: f64 = 1.5;

/// Where the wall of game 4 stands.
const WALL: f64 = 27.0;

/// One server.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Seat {
    /// The server at this seat.
    pub server: ServerId,
    /// The middle of the seat.
    pub center: Point,
    /// The role on the seat's sign.
    pub role: RoleKind,
}

/// A note's way.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct PictureArrow {
    /// Where it begins, beside a seat.
    pub from: Point,
    /// Where its head is: beside a seat, or at the wall.
    pub to: Point,
}

/// A game at a glance.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Picture {
    /// Those who play, S1 first.
    pub seats: Vec<Seat>,
    /// The notes that are under way.
    pub arrows: Vec<PictureArrow>,
    /// Where the network is cut, from top to bottom.
    pub wall: Option<f64>,
    /// The members before and after a change.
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

    fn with_notes(mut self, from: ServerId, to: ServerSet) -> Self {
        for receiver in to.without(from).iter() {
            let (from, to) = (self.center(from), self.center(receiver));
            let share = (SEAT + APART) / from.distance(to);
            self.arrows
                .push(PictureArrow { from: from.toward(to, share), to: to.toward(from, share) });
        }
        self
    }
}

/// The drawing for a game, by its number.
#[must_use]
pub fn picture(game: usize, cast: Cast) -> Picture {
    let all = cast.all();
    let mut servers = all.iter();
    let (Some(first), Some(second)) = (servers.next(), servers.next()) else {
        return Picture::default();
    };
    let only = |server: ServerId| ServerSet::from_iter([server]);
    match game {
        1 => round_a_table(all).with_role(only(first), RoleKind::Leader).with_notes(first, all),
        2 => {
            round_a_table(all).with_role(only(second), RoleKind::Candidate).with_notes(second, all)
        }
        3 => split_vote(cast),
        4 => cut_off(cast, first)
            .with_role(only(first).union(only(second)), RoleKind::Leader)
            .with_notes(second, all.without(first)),
        5 => two_lists(cast).with_role(only(first), RoleKind::Leader),
        _ => round_a_table(all),
    }
}

fn seat(server: ServerId, center: Point) -> Seat {
    Seat { server, center, role: RoleKind::Follower }
}

/// Places on an ellipse, the first at the top.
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

fn round_a_table(all: ServerSet) -> Picture {
    let places = ellipse(Point { x: 50.0, y: 30.0 }, (40.0, 23.0), all.len());
    let seats = all.iter().zip(places).map(|(server, place)| seat(server, place)).collect();
    Picture { seats, ..Picture::default() }
}

/// Every voter gets the note of another candidate first.
fn split_vote(cast: Cast) -> Picture {
    let standing = cast.standing();
    let picture = round_a_table(cast.all()).with_role(standing, RoleKind::Candidate);
    let voters = cast.all().difference(standing);
    let asked = voters.iter().zip(standing.iter().cycle());
    asked.fold(picture, |picture, (voter, candidate)| {
        picture.with_notes(candidate, ServerSet::from_iter([voter]))
    })
}

/// One alone beyond a wall, where its notes end.
fn cut_off(cast: Cast, alone: ServerId) -> Picture {
    let place = Point { x: 11.0, y: 30.0 };
    let others = cast.all().without(alone);
    let places = ellipse(Point { x: 65.0, y: 30.0 }, (27.0, 23.0), others.len());
    let others = others.iter().zip(places).map(|(server, place)| seat(server, place));
    let at_the_wall = |y: f64| PictureArrow {
        from: Point { x: place.x + SEAT + APART, y: (place.y + y) / 2.0 },
        to: Point { x: WALL - APART, y },
    };
    Picture {
        seats: std::iter::once(seat(alone, place)).chain(others).collect(),
        arrows: [24.0, 36.0].map(at_the_wall).to_vec(),
        wall: Some(WALL),
        rings: Vec::new(),
    }
}

/// The old members to the left, those who join them to the right, and a ring round all.
fn two_lists(cast: Cast) -> Picture {
    let (old, joining) = (cast.before(), cast.after().difference(cast.before()));
    let center = Point { x: 33.0, y: 30.0 };
    let share = PICTURE.1 / joining.len().max(1) as f64;
    let column = (0..joining.len()).map(|nth| Point { x: 82.0, y: (nth as f64 + 0.5) * share });
    let places = ellipse(center, (19.0, 18.0), old.len()).chain(column);
    let seats = cast.all().iter().zip(places).map(|(server, place)| seat(server, place)).collect();
    let old_ring = Rect { center, width: 56.0, height: 52.0 };
    let new_ring = Rect { center: Point { x: 50.0, y: 30.0 }, width: 98.0, height: 59.0 };
    Picture { seats, rings: vec![old_ring, new_ring], ..Picture::default() }
}
