//! Draws the role diagram from left to right, as in Figure 4 of the paper, with each server in its
//! current role.

use cluster::Cluster;
use raft::RoleKind;
use text::Texts;

use super::canvas::{Canvas, Font, REM, WIDTH};
use super::subject::Subject;
use crate::diagram::{Color, Stroke};
use crate::geometry::{Point, Rect};
use crate::roles::{Roles, role_members};

/// The width and the height of a role's box.
const BOX: (f64, f64) = (REM * 12.0, REM * 5.5);

/// The y coordinates of the top and the bottom of the boxes.
const TOP: f64 = REM * 9.0;
const BOTTOM: f64 = TOP + BOX.1;

/// The height of an arrow to the next role.
const FORWARD_HEIGHT: f64 = REM * 2.2;

/// The height of the startup arrow, and of an arrow from a role to itself.
const LOOP_HEIGHT: f64 = REM * 6.0;

/// The vertical distance between two arrows that lead back to the follower.
const RETURN_SPACING: f64 = REM * 3.6;

pub(super) fn draw(canvas: &mut Canvas<'_>, subject: Subject<'_>) {
    let Subject { cluster, texts, .. } = subject;
    let Roles { nodes, arrows, .. } = Roles::of(cluster);
    let pitch = WIDTH / nodes.len() as f64;
    let column = |role| nodes.iter().position(|(other, _)| *other == role).unwrap_or_default();
    for (role, _) in &nodes {
        let center = Point { x: center_of(column(*role), pitch), y: TOP.midpoint(BOTTOM) };
        role_box(canvas, texts, cluster, *role, center);
    }
    for arrow in &arrows {
        let (points, label_at) = route(arrow.from.map(column), column(arrow.to), pitch);
        canvas.arrow(&points, REM * 1.2, Color::Text);
        let label = texts.get(explain::transition_key(arrow.from, arrow.to));
        let font = Font::new(REM, Color::Text);
        canvas.wrapped_text(label_at.offset(0.0, -REM * 0.8), &label, font, pitch - REM * 4.0);
    }
    canvas.advance(BOTTOM + RETURN_SPACING * (nodes.len() - 1) as f64 + REM * 1.5);
}

fn center_of(column: usize, pitch: f64) -> f64 {
    (column as f64 + 0.5) * pitch
}

fn role_box(canvas: &mut Canvas<'_>, texts: &Texts, cluster: &Cluster, role: RoleKind, at: Point) {
    canvas.rect(Rect::around(at, BOX), Color::Background, Stroke::new(Color::Text, 3.0));
    let (servers, width) = (role_members(texts, cluster, role), BOX.0 - REM * 1.5);
    let name_at = if servers.is_empty() { at } else { at.offset(0.0, -REM) };
    let name = texts.get(explain::role_key(role));
    canvas.text(name_at, &name, Font::new(REM * 1.6, Color::Text).bold(), width);
    if !servers.is_empty() {
        let font = Font::new(REM * 1.2, Color::Muted).bold();
        canvas.text(at.offset(0.0, REM * 1.2), &servers.join(" "), font, width);
    }
}

/// Returns the corners of the arrow between two columns, and the position of its label.
/// Arrows to the right run above the boxes, and arrows to the left below them.
fn route(from: Option<usize>, to: usize, pitch: f64) -> (Vec<Point>, Point) {
    let point = |x, y| Point { x, y };
    let end = center_of(to, pitch);
    let Some(from) = from else {
        let tail = point(end, TOP - LOOP_HEIGHT);
        return (vec![tail, point(end, TOP)], tail);
    };
    let start = center_of(from, pitch);
    let corners = |(start, end), edge, y| {
        vec![point(start, edge), point(start, y), point(end, y), point(end, edge)]
    };
    if from == to {
        let y = TOP - LOOP_HEIGHT;
        (corners((start - REM * 1.5, end + REM * 1.5), TOP, y), point(start, y))
    } else if from < to {
        let y = TOP - FORWARD_HEIGHT;
        (corners((start + REM * 4.0, end - REM * 4.0), TOP, y), point(start.midpoint(end), y))
    } else {
        // A longer arrow runs lower and ends further left, so that no two cross.
        let length = (from - to) as f64;
        let y = BOTTOM + RETURN_SPACING * length;
        let end = end + REM * (4.0 - 2.5 * length);
        (corners((start, end), BOTTOM, y), point(start - pitch / 2.0 + REM, y))
    }
}
