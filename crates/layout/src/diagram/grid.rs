//! Helpers for placing shapes and labels on the grid of lanes and rows. The same grid is used for
//! the space-time diagram of a simulated run and for that of an imported trace.

use raft::Term;

use super::Geometry;
use super::arrow::STUB_ROWS;
use super::pen::{LaneStyle, Pen};
use super::shape::{Color, Shape, Side};
use crate::Point;

/// The coordinate system for drawing a range of rows. Row `first` is at the top.
#[derive(Clone, Copy, Debug)]
pub(super) struct Grid<'a> {
    pub(super) geometry: &'a Geometry,
    /// The index of the first row.
    pub(super) first: u64,
}

/// A vertical span over which a value, such as a lane's style, stays the same. The fields are the
/// value, the top y coordinate and the bottom y coordinate.
pub(super) type Stretch<T> = (T, f64, f64);

impl Grid<'_> {
    pub(super) fn pen(&self) -> Pen {
        Pen { font: self.geometry.font, row: self.geometry.row }
    }

    /// Returns the y coordinate of the middle of a row.
    pub(super) fn y(&self, position: u64) -> f64 {
        (position as f64 - self.first as f64 + 0.5) * self.geometry.row
    }

    pub(super) fn label(&self, at: Point, side: Side, text: String, color: Color) -> Shape {
        Shape::Label { at, side, text, size: self.geometry.font, color, bold: false }
    }

    /// Returns the first of these texts that fits in `available` pixels.
    pub(super) fn first_that_fits(
        &self,
        texts: impl IntoIterator<Item = String>,
        available: f64,
    ) -> Option<String> {
        let max_chars = self.geometry.chars_that_fit(available);
        let fits = |text: &String| !text.is_empty() && text::display_width(text) <= max_chars;
        texts.into_iter().find(fits)
    }

    /// Splits rows into vertical stretches, starting a new stretch whenever a value changes. `rows`
    /// yields each row's index and the values before and after that row. If those two values
    /// differ, the boundary falls in the middle of the row.
    pub(super) fn stretches<T: PartialEq>(
        &self,
        rows: impl Iterator<Item = (u64, T, T)>,
    ) -> Vec<Stretch<T>> {
        let mut stretches: Vec<Stretch<T>> = Vec::new();
        let mut add = |value: T, from: f64, to: f64| match stretches.last_mut() {
            Some((last, _, end)) if *last == value => *end = to,
            _ => stretches.push((value, from, to)),
        };
        let half = self.geometry.row / 2.0;
        for (position, before, after) in rows {
            let y = self.y(position);
            add(before, y - half, y);
            add(after, y, y + half);
        }
        stretches
    }

    /// Draws the lane with this index.
    pub(super) fn lane(
        &self,
        slot: usize,
        stretches: Vec<Stretch<(LaneStyle, Term)>>,
    ) -> impl Iterator<Item = Shape> {
        let (x, pen) = (self.geometry.slot(slot), self.pen());
        stretches.into_iter().filter_map(move |((style, term), from, to)| {
            let points = vec![Point { x, y: from }, Point { x, y: to }];
            pen.lane(style, term).map(|stroke| Shape::Line(points, stroke))
        })
    }

    /// Returns the x coordinates at which an arrow leaves lane `from` and reaches lane `to`. If a
    /// server sends a message to itself, the arrow starts a little to the left of its lane.
    pub(super) fn endpoint_xs(&self, from: usize, to: usize) -> (f64, f64) {
        let (from_x, to_x) = (self.geometry.slot(from), self.geometry.slot(to));
        let side = if from <= to { 1.0 } else { -1.0 };
        let gap = self.geometry.band() * side;
        if from == to {
            return (to_x - self.geometry.pitch * 0.4, to_x - gap);
        }
        (from_x + gap, to_x - gap)
    }

    /// Returns the endpoints of the visible part of an arrow. At least one end must be known. If
    /// the other is missing, the arrow is a short stub at the known end.
    pub(super) fn endpoints(
        &self,
        (from, to): (f64, f64),
        start: Option<Point>,
        end: Option<Point>,
    ) -> (Point, Point) {
        let quarter = (to - from) * 0.25;
        let stub = STUB_ROWS as f64 * self.geometry.row;
        match (start, end) {
            (Some(start), Some(end)) => (start, end),
            (Some(start), None) => (start, Point { x: from + quarter, y: start.y + stub }),
            (None, Some(end)) => (Point { x: end.x - quarter, y: end.y - stub }, end),
            (None, None) => unreachable!("an arrow has at least one known end"),
        }
    }

    /// Returns a label beside an arrowhead, using the first of `variants` that fits.
    pub(super) fn arrowhead_label(
        &self,
        (from, to): (f64, f64),
        (slot, y): (usize, f64),
        variants: impl IntoIterator<Item = String>,
        color: Color,
    ) -> Option<Shape> {
        let font = self.geometry.font;
        let (side, direction) = if from < to { (Side::Left, -1.0) } else { (Side::Right, 1.0) };
        let text = self.first_that_fits(variants, self.width_beside(slot, side) - font)?;
        // Shift the label down a little, because the arrow comes from above.
        let at = Point { x: to + direction * font, y: y + font * 0.16 };
        Some(self.label(at, side, text, color))
    }

    /// Returns a label on the given side of a lane, using the first of `variants` that fits.
    pub(super) fn lane_label(
        &self,
        (slot, y): (usize, f64),
        side: Side,
        variants: impl IntoIterator<Item = String>,
        bold: bool,
    ) -> Option<Shape> {
        let font = self.geometry.font;
        let direction = if side == Side::Left { -1.0 } else { 1.0 };
        let text = self.first_that_fits(variants, self.width_beside(slot, side) - font * 0.5)?;
        let x = self.geometry.slot(slot) + direction * (self.geometry.band() + font * 0.6);
        Some(Shape::Label { at: Point { x, y }, side, text, size: font, color: Color::Text, bold })
    }

    /// Returns the width available for a label on the given side of a lane.
    fn width_beside(&self, slot: usize, side: Side) -> f64 {
        let Geometry { font, pitch, gutter, .. } = *self.geometry;
        let (band, x) = (self.geometry.band(), self.geometry.slot(slot));
        let to_next = pitch - 2.0 * band - font * 0.6;
        match side {
            Side::Left if slot == 0 => x - gutter - band,
            Side::Left => to_next,
            // The diagram may end right after the last lane.
            Side::Right => to_next.min(self.geometry.width - x - band),
        }
    }
}
