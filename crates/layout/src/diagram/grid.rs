//! Lanes and rows, whoever's run they show: what lies where, and which words have room.

use raft::Term;

use super::Geometry;
use super::arrow::STUB_ROWS;
use super::pen::{LaneStyle, Pen};
use super::shape::{Ink, Shape, Side};
use crate::Point;

/// Some rows, the first of which begins at the top.
#[derive(Clone, Copy, Debug)]
pub(super) struct Grid<'a> {
    pub(super) geometry: &'a Geometry,
    /// The place of the first row.
    pub(super) first: u64,
}

/// A value that holds for a while, with the y coordinates where it begins and ends.
pub(super) type Stretch<T> = (T, f64, f64);

impl Grid<'_> {
    pub(super) fn pen(&self) -> Pen {
        Pen { font: self.geometry.font, row: self.geometry.row }
    }

    /// The middle of a row.
    pub(super) fn y(&self, place: u64) -> f64 {
        (place as f64 - self.first as f64 + 0.5) * self.geometry.row
    }

    pub(super) fn words(&self, at: Point, side: Side, text: String, ink: Ink) -> Shape {
        Shape::Words { at, side, text, size: self.geometry.font, ink, bold: false }
    }

    /// The first of these texts that has room; nothing if none has.
    pub(super) fn fitting(
        &self,
        texts: impl IntoIterator<Item = String>,
        room: f64,
    ) -> Option<String> {
        let letters = self.geometry.letters(room);
        let fits = |text: &String| !text.is_empty() && text::letters(text) <= letters;
        texts.into_iter().find(fits)
    }

    /// The stretches over which a value stays the same, from the middle of one row to that of
    /// another. `rows` gives each row's place and the value before and after it.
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
        for (place, before, after) in rows {
            let y = self.y(place);
            add(before, y - half, y);
            add(after, y, y + half);
        }
        stretches
    }

    /// The lane with this number, counted from 0.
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

    /// Where an arrow from one lane to another begins and ends: at their edges. One that a server gets from itself
    /// comes from beside its lane.
    pub(super) fn edges(&self, from: usize, to: usize) -> (f64, f64) {
        let (from_x, to_x) = (self.geometry.slot(from), self.geometry.slot(to));
        let side = if from <= to { 1.0 } else { -1.0 };
        let gap = self.geometry.band() * side;
        if from == to {
            return (to_x - self.geometry.pitch * 0.4, to_x - gap);
        }
        (from_x + gap, to_x - gap)
    }

    /// The two ends of what is drawn of an arrow between these edges, of which one at least is known.
    pub(super) fn way(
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
            (None, None) => unreachable!("an arrow is known by one of its ends"),
        }
    }

    /// The first of these texts that has room, beside the head of an arrow between these edges.
    pub(super) fn head_words(
        &self,
        (from, to): (f64, f64),
        (slot, y): (usize, f64),
        forms: impl IntoIterator<Item = String>,
        ink: Ink,
    ) -> Option<Shape> {
        let font = self.geometry.font;
        let (side, away) = if from < to { (Side::Left, -1.0) } else { (Side::Right, 1.0) };
        let text = self.fitting(forms, self.room_beside(slot, side) - font)?;
        // A little lower than the head, as the arrow comes from above.
        let at = Point { x: to + away * font, y: y + font * 0.16 };
        Some(self.words(at, side, text, ink))
    }

    /// The first of these texts that has room, on this side of a lane.
    pub(super) fn lane_words(
        &self,
        (slot, y): (usize, f64),
        side: Side,
        forms: impl IntoIterator<Item = String>,
        bold: bool,
    ) -> Option<Shape> {
        let font = self.geometry.font;
        let away = if side == Side::Left { -1.0 } else { 1.0 };
        let text = self.fitting(forms, self.room_beside(slot, side) - font * 0.5)?;
        let x = self.geometry.slot(slot) + away * (self.geometry.band() + font * 0.6);
        Some(Shape::Words { at: Point { x, y }, side, text, size: font, ink: Ink::Ink, bold })
    }

    /// The room from a lane's edge to what comes next.
    fn room_beside(&self, slot: usize, side: Side) -> f64 {
        let Geometry { font, pitch, gutter, .. } = *self.geometry;
        let (band, x) = (self.geometry.band(), self.geometry.slot(slot));
        let to_next = pitch - 2.0 * band - font * 0.6;
        match side {
            Side::Left if slot == 0 => x - gutter - band,
            Side::Left => to_next,
            // Behind the last lane the diagram may end.
            Side::Right => to_next.min(self.geometry.width - x - band),
        }
    }
}
