//! Draws the lanes and symbols of the space-time diagram, scaled to the font size.

use cluster::Node;
use raft::{Role, Term};

use super::shape::{Color, Shape, Stroke};
use super::symbol::LaneSymbol;
use crate::Point;

/// The sizes at which symbols are drawn.
#[derive(Clone, Copy, Debug)]
pub(super) struct Pen {
    /// The font size.
    pub(super) font: f64,
    /// The height of a row.
    pub(super) row: f64,
}

/// The style in which part of a lane is drawn.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum LaneStyle {
    Absent,
    /// The trace does not report the server's role.
    Unknown,
    Crashed,
    Paused,
    Follower,
    PreCandidate,
    Candidate,
    Leader,
}

/// Returns a server's lane style and its current term.
pub(super) fn lane_style(node: Option<&Node>) -> (LaneStyle, Term) {
    let Some(node) = node else {
        return (LaneStyle::Absent, 0);
    };
    let style = match node {
        Node::Crashed { .. } => LaneStyle::Crashed,
        Node::Paused(_) => LaneStyle::Paused,
        Node::Up(server) => match server.role() {
            Role::Follower { .. } => LaneStyle::Follower,
            Role::PreCandidate(_) => LaneStyle::PreCandidate,
            Role::Candidate(_) => LaneStyle::Candidate,
            Role::Leader(_) => LaneStyle::Leader,
        },
    };
    (style, node.persistent().current_term)
}

impl Pen {
    /// Returns the stroke for a lane. Half a row's height is an exact multiple of every dash
    /// pattern's length, so the dashes continue seamlessly from one part of the lane to the next.
    pub(super) fn lane(&self, style: LaneStyle, term: Term) -> Option<Stroke> {
        let Self { row, font } = *self;
        let term_stroke = |width: f64| Stroke::new(Color::Term(term), font * width);
        Some(match style {
            LaneStyle::Absent => return None,
            LaneStyle::Unknown => term_stroke(0.16).dashed(row * 0.05, row * 0.2),
            LaneStyle::Crashed => {
                Stroke::new(Color::Muted, font * 0.1).dashed(row * 0.04, row * 0.21)
            }
            LaneStyle::Paused => term_stroke(0.2).dashed(row * 0.15, row * 0.35).with_opacity(0.7),
            LaneStyle::Follower => term_stroke(0.2),
            LaneStyle::PreCandidate => term_stroke(0.5).dashed(row * 0.07, row * 0.18),
            LaneStyle::Candidate => term_stroke(0.6).dashed(row * 0.3, row * 0.2),
            LaneStyle::Leader => term_stroke(0.9),
        })
    }

    /// Draws a network partition as a band with a brick pattern.
    pub(super) fn partition(&self, x: f64, from: f64, to: f64) -> [Shape; 2] {
        let points = vec![Point { x, y: from }, Point { x, y: to }];
        let band = Stroke::new(Color::Error, self.font * 0.9).with_opacity(0.14);
        let brick = self.row / 8.0;
        let bricks = Stroke::new(Color::Error, self.font * 0.5).dashed(brick * 0.4, brick * 0.6);
        [Shape::Line(points.clone(), band), Shape::Line(points, bricks)]
    }

    /// Draws the dot that marks a vote.
    pub(super) fn dot(&self, at: Point, term: Term) -> Shape {
        let halo = Stroke::new(Color::Background, self.font * 0.12);
        Shape::Circle(at, self.font * 0.36, Color::Term(term), halo)
    }

    /// Draws the arrowhead for an arrow that runs from `from` to `tip`.
    pub(super) fn arrowhead(&self, from: Point, tip: Point, color: Color) -> Shape {
        let size = self.font * 0.75;
        let length = from.distance(tip).max(1.0);
        let (along_x, along_y) =
            ((tip.x - from.x) / length * size, (tip.y - from.y) / length * size);
        let wing = |side: f64| Point {
            x: tip.x - along_x + along_y * 0.42 * side,
            y: tip.y - along_y - along_x * 0.42 * side,
        };
        Shape::Polygon(vec![tip, wing(1.0), wing(-1.0)], color, Stroke::new(color, 0.0))
    }

    /// Draws the cross that marks a lost message or a crash.
    pub(super) fn cross(&self, Point { x, y }: Point, size: f64) -> [Shape; 2] {
        [1.0, -1.0].map(|side| {
            let points = vec![
                Point { x: x - size, y: y - size * side },
                Point { x: x + size, y: y + size * side },
            ];
            Shape::Line(points, Stroke::new(Color::Error, self.font * 0.18))
        })
    }

    /// Draws a symbol on a server's lane. Votes and log entries take the color of `term`.
    pub(super) fn mark(&self, at: Point, symbol: LaneSymbol, term: Term) -> Vec<Shape> {
        let font = self.font;
        let outline = Stroke::new(Color::Text, font * 0.13);
        let halo = Stroke::new(Color::Background, font * 0.12);
        let polygon = |corners: &[(f64, f64)]| -> Vec<Point> {
            let corner = |&(x, y): &(f64, f64)| Point { x: at.x + x * font, y: at.y + y * font };
            corners.iter().map(corner).collect()
        };
        let area = |corners: &[(f64, f64)], color: Color, outline: Stroke| {
            vec![Shape::Polygon(polygon(corners), color, outline)]
        };
        let dial = |hands: &[&[(f64, f64)]]| -> Vec<Shape> {
            let disk = Shape::Circle(at, font * 0.58, Color::Background, outline);
            let hands = hands.iter().map(|hand| Shape::Line(polygon(hand), outline));
            [disk].into_iter().chain(hands).collect()
        };
        match symbol {
            LaneSymbol::Elected(_) => area(&STAR, Color::Text, halo),
            LaneSymbol::TimedOut
            | LaneSymbol::BecameCandidate(_)
            | LaneSymbol::StartedPreVote(_) => dial(&[&[(0.0, -0.36), (0.0, 0.0), (0.28, 0.12)]]),
            LaneSymbol::Paused => {
                dial(&[&[(-0.18, -0.28), (-0.18, 0.28)], &[(0.18, -0.28), (0.18, 0.28)]])
            }
            LaneSymbol::SteppedDown(_) => area(&DOWN, Color::Background, outline),
            LaneSymbol::Restarted | LaneSymbol::Resumed | LaneSymbol::Joined => {
                area(&RIGHT, Color::Background, outline)
            }
            LaneSymbol::Crashed => self.cross(at, font * 0.5).into(),
            LaneSymbol::Voted(_) => vec![self.dot(at, term)],
            LaneSymbol::Committed(_) => {
                let stroke = Stroke::new(Color::Success, font * 0.24);
                vec![Shape::Line(polygon(&[(-0.75, 0.0), (0.75, 0.0)]), stroke)]
            }
            LaneSymbol::Truncated(_) => {
                area(&SQUARE, Color::Background, Stroke::new(Color::Error, font * 0.14))
            }
            LaneSymbol::Appended(_) | LaneSymbol::Snapshot(_) => {
                area(&SQUARE, Color::Term(term), halo)
            }
        }
    }
}

/// A triangle that points down, centered on the origin.
const DOWN: [(f64, f64); 3] = [(-0.55, -0.35), (0.55, -0.35), (0.0, 0.5)];

/// A triangle that points right, centered on the origin.
const RIGHT: [(f64, f64); 3] = [(-0.4, -0.5), (0.5, 0.0), (-0.4, 0.5)];

/// A square, centered on the origin.
const SQUARE: [(f64, f64); 4] = [(-0.35, -0.35), (0.35, -0.35), (0.35, 0.35), (-0.35, 0.35)];

/// A five-pointed star of radius 0.8, centered on the origin.
const STAR: [(f64, f64); 10] = [
    (0.0, -0.8),
    (0.2, -0.27),
    (0.76, -0.25),
    (0.32, 0.1),
    (0.47, 0.65),
    (0.0, 0.34),
    (-0.47, 0.65),
    (-0.32, 0.1),
    (-0.76, -0.25),
    (-0.2, -0.27),
];
