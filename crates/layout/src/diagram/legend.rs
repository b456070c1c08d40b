//! Draws the sample symbols for the legend of the space-time diagram.

use raft::Term;

use super::PAGE;
use super::pen::{LaneStyle, Pen};
use super::shape::{Color, Shape, Stroke};
use super::symbol::LaneSymbol;
use crate::Point;

/// The width of a sample.
const WIDTH: f64 = 56.0;
/// The height of a sample.
const HEIGHT: f64 = 24.0;
/// The center of a sample.
const MIDDLE: Point = Point { x: WIDTH / 2.0, y: HEIGHT / 2.0 };

/// The Raft term whose color is used for the samples.
const TERM: Term = 1;

/// A symbol in the legend.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Sample {
    /// A follower's lane.
    Follower,
    /// A pre-candidate's lane.
    PreCandidate,
    /// A candidate's lane.
    Candidate,
    /// A leader's lane.
    Leader,
    /// The lane of a server whose role is unknown.
    Unknown,
    /// The lane of a paused server.
    Paused,
    /// The lane of a crashed server.
    Crashed,
    /// An election timeout.
    TimedOut,
    /// An election win.
    Elected,
    /// A vote.
    Voted,
    /// An appended entry.
    Appended,
    /// An increase in the commit index.
    Committed,
    /// A delivered message.
    Received,
    /// A lost message.
    Lost,
    /// A duplicated or forged message.
    Duplicate,
    /// A message in flight.
    InFlight,
    /// A client request or reply.
    Client,
    /// A network partition.
    Partition,
}

/// Renders a symbol as an SVG element that uses the page's colors.
#[must_use]
pub fn sample(symbol: Sample) -> String {
    let mut svg =
        format!("<svg class=\"sample\" viewBox=\"0 0 {WIDTH} {HEIGHT}\" aria-hidden=\"true\">");
    shapes(symbol).iter().for_each(|shape| shape.write(&mut svg, &PAGE));
    svg.push_str("</svg>");
    svg
}

fn shapes(symbol: Sample) -> Vec<Shape> {
    let pen = Pen { font: 16.0, row: HEIGHT };
    match symbol {
        Sample::Follower => lane(pen, LaneStyle::Follower),
        Sample::PreCandidate => lane(pen, LaneStyle::PreCandidate),
        Sample::Candidate => lane(pen, LaneStyle::Candidate),
        Sample::Leader => lane(pen, LaneStyle::Leader),
        Sample::Unknown => lane(pen, LaneStyle::Unknown),
        Sample::Paused => lane(pen, LaneStyle::Paused),
        Sample::Crashed => lane(pen, LaneStyle::Crashed),
        Sample::TimedOut => mark(pen, LaneSymbol::TimedOut),
        Sample::Elected => mark(pen, LaneSymbol::Elected(TERM)),
        Sample::Voted => vec![pen.dot(MIDDLE, TERM)],
        Sample::Appended => mark(pen, LaneSymbol::Appended(1)),
        Sample::Committed => mark(pen, LaneSymbol::Committed(1)),
        Sample::Received => arrow(pen, None, WIDTH - 6.0, true),
        Sample::Lost => {
            let mut shapes = arrow(pen, None, WIDTH * 0.6, false);
            shapes.extend(pen.cross(Point { x: WIDTH * 0.6, y: HEIGHT - 8.0 }, 6.0));
            shapes
        }
        Sample::Duplicate => {
            let mut shapes = arrow(pen, Some((9.0, 5.0)), WIDTH - 6.0, true);
            let outline = Stroke::new(Color::Term(TERM), 2.0);
            shapes.push(Shape::Circle(Point { x: 8.0, y: 6.0 }, 4.0, Color::Background, outline));
            shapes
        }
        Sample::InFlight => arrow(pen, Some((2.0, 5.0)), WIDTH * 0.7, false),
        Sample::Client => {
            let (start, end) = (Point { x: 6.0, ..MIDDLE }, Point { x: WIDTH - 6.0, ..MIDDLE });
            let stroke = Stroke::new(Color::Text, 1.8).dashed(3.0, 4.0);
            vec![Shape::Line(vec![start, end], stroke), pen.arrowhead(start, end, Color::Text)]
        }
        Sample::Partition => pen.partition(MIDDLE.x, 0.0, HEIGHT).into(),
    }
}

/// Draws a horizontal piece of a lane.
fn lane(pen: Pen, style: LaneStyle) -> Vec<Shape> {
    let points = vec![Point { x: 4.0, ..MIDDLE }, Point { x: WIDTH - 4.0, ..MIDDLE }];
    pen.lane(style, TERM).map(|stroke| Shape::Line(points, stroke)).into_iter().collect()
}

fn mark(pen: Pen, symbol: LaneSymbol) -> Vec<Shape> {
    pen.mark(MIDDLE, symbol, TERM)
}

fn arrow(pen: Pen, dash: Option<(f64, f64)>, end: f64, head: bool) -> Vec<Shape> {
    let (start, end) = (Point { x: 8.0, y: 6.0 }, Point { x: end, y: HEIGHT - 8.0 });
    let stroke = Stroke { dash, ..Stroke::new(Color::Term(TERM), 2.0) };
    let head = head.then(|| pen.arrowhead(start, end, Color::Term(TERM)));
    [Shape::Line(vec![start, end], stroke)].into_iter().chain(head).collect()
}
