//! Keeps the labels of the space-time diagram apart from each other and from its arrows.

use super::geometry::Geometry;
use super::shape::{Color, Shape, Side, Stroke};
use crate::geometry::{Point, Rect};

/// The average width of a character, as a multiple of the font size.
const CHAR_EM: f64 = 0.47;

/// The smallest horizontal gap on both sides of a label together, as a multiple of the font size.
const GAP_EM: f64 = 0.5;

/// Adds the labels to `shapes`. A label that an arrow crosses moves to the other side of its lane if
/// that side is free. Otherwise it gets a plate, behind which the arrow passes.
pub(super) fn add_labels(geometry: &Geometry, shapes: &mut Vec<Shape>, labels: Vec<Shape>) {
    let mut labels = separated(geometry, &labels);
    let arrows: Vec<[Point; 2]> = shapes.iter().filter_map(slanted_line).collect();
    let is_crossed = |area: &Rect| arrows.iter().any(|arrow| crosses(*arrow, area));
    let mut areas: Vec<Option<Rect>> = labels.iter().map(area_of).collect();
    for (nth, label) in labels.iter_mut().enumerate() {
        let Some(area) = areas[nth].filter(is_crossed) else { continue };
        let is_free = |it: Rect| {
            (geometry.gutter..geometry.width - it.width).contains(&it.top_left().x)
                && !is_crossed(&it)
                && !areas
                    .iter()
                    .flatten()
                    .any(|other| other.overlaps(&it.expanded(GAP_EM * geometry.font, 0.0)))
        };
        if let Some(moved) = mirrored(geometry, label).filter(|it| area_of(it).is_some_and(is_free))
        {
            areas[nth] = area_of(&moved);
            *label = moved;
        } else {
            let ends = [-0.5, 0.5].map(|half| area.center.offset(half * area.width, 0.0));
            shapes.push(Shape::Line(ends.into(), Stroke::new(Color::Background, area.height)));
        }
    }
    shapes.append(&mut labels);
}

/// Sets the labels that overlap on two lines within their row. A label that fits on neither line is
/// left out.
fn separated(geometry: &Geometry, labels: &[Shape]) -> Vec<Shape> {
    let areas: Vec<Option<Rect>> = labels.iter().map(area_of).collect();
    let mut placed: Vec<Shape> = Vec::new();
    let mut lines: Vec<Rect> = Vec::new();
    for (label, area) in labels.iter().zip(&areas) {
        let touches = |area: &Rect, other: &Rect| {
            area.expanded(GAP_EM * geometry.font, -0.01).overlaps(other)
        };
        // An area touches itself.
        let collides =
            |area: &Rect| areas.iter().flatten().filter(|other| touches(area, other)).count() > 1;
        if !area.as_ref().is_some_and(collides) {
            placed.push(label.clone());
            continue;
        }
        let is_free = |area: Rect| !lines.iter().any(|other| touches(&area, other));
        let options = [0.25, 0.75].map(|height| on_half_row(geometry, label, height));
        let chosen = options.into_iter().find(|option| area_of(option).is_some_and(is_free));
        lines.extend(chosen.as_ref().and_then(area_of));
        placed.extend(chosen);
    }
    placed
}

/// Returns a label that is half a row high, centered at this fraction of its row's height.
fn on_half_row(geometry: &Geometry, label: &Shape, height: f64) -> Shape {
    let mut label = label.clone();
    if let Shape::Label { at, size, .. } = &mut label {
        at.y = ((at.y / geometry.row).floor() + height) * geometry.row;
        *size = size.min(geometry.row / 2.0);
    }
    label
}

/// Returns the ends of an arrow's line. Lanes and rules are vertical or horizontal.
fn slanted_line(shape: &Shape) -> Option<[Point; 2]> {
    match shape {
        Shape::Message(_, parts) => parts.iter().find_map(slanted_line),
        Shape::Line(points, _) => match points[..] {
            [a, b] if (a.x - b.x).abs().min((a.y - b.y).abs()) > 1.0 => Some([a, b]),
            _ => None,
        },
        _ => None,
    }
}

fn crosses([a, b]: [Point; 2], area: &Rect) -> bool {
    let corner = area.top_left();
    let (left, right) = (a.x.min(b.x).max(corner.x), a.x.max(b.x).min(corner.x + area.width));
    let [from, to] = [left, right].map(|x| a.y + (b.y - a.y) * (x - a.x) / (b.x - a.x));
    left < right && from.min(to) < corner.y + area.height && from.max(to) > corner.y
}

fn area_of(label: &Shape) -> Option<Rect> {
    let Shape::Label { at, side, text, size, .. } = label else { return None };
    let width = text::display_width(text) as f64 * size * CHAR_EM;
    let x = if *side == Side::Left { at.x - width / 2.0 } else { at.x + width / 2.0 };
    Some(Rect { center: Point { x, y: at.y }, width, height: *size })
}

/// Returns the label on the other side of the server's lane that it is next to.
fn mirrored(geometry: &Geometry, label: &Shape) -> Option<Shape> {
    let mut label = label.clone();
    let Shape::Label { at, side, .. } = &mut label else { return None };
    let mut lanes = (0..geometry.servers).map(|slot| geometry.slot(slot));
    let lane = lanes.find(|x| (x - at.x).abs() < 1.6 * geometry.font)?;
    at.x = 2.0 * lane - at.x;
    *side = if *side == Side::Left { Side::Right } else { Side::Left };
    Some(label)
}
