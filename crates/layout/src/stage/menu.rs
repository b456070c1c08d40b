//! Finds a place for a server's menu.

use super::ring::Layout;
use crate::geometry::{Point, Rect, Size};

/// The gap that the menu keeps from the cards and from the edges of the window, in CSS pixels.
const MARGIN_PX: f64 = 6.0;

/// The number of positions that we try along each half of a card's edge.
const SLIDES: i32 = 12;

impl Layout {
    /// Returns the area for a menu of this size: next to `card`, inside `window`, and covering as
    /// little of the servers as possible.
    #[must_use]
    pub fn menu_area(&self, card: &Rect, size: Size, window: &Rect) -> Rect {
        let padded = Rect::around(card.center, size).expanded(2.0 * MARGIN_PX, 2.0 * MARGIN_PX);
        let inside_window = |Point { x, y }| {
            let min = window.top_left().offset(padded.width / 2.0, padded.height / 2.0);
            let max = min.offset(window.width - padded.width, window.height - padded.height);
            Point { x: x.min(max.x).max(min.x), y: y.min(max.y).max(min.y) }
        };
        let cost = |center: Point| {
            let menu = Rect { center, ..padded };
            let covered: f64 = self.cards.iter().map(|it| it.shared_area(&menu)).sum();
            // Around the stage are the narration and the logs, which matter less than a server.
            let outside = menu.width * menu.height - self.area().shared_area(&menu);
            10.0 * card.shared_area(&menu) + covered + 0.02 * outside + center.distance(card.center)
        };
        let x = card.width.midpoint(padded.width);
        let y = card.height.midpoint(padded.height);
        let mut best = (f64::MAX, card.center);
        for slide in -SLIDES..=SLIDES {
            let slide = 0.85 * f64::from(slide) / f64::from(SLIDES);
            for (x, y) in [(x * slide, y), (x * slide, -y), (x, y * slide), (-x, y * slide)] {
                let center = inside_window(card.center.offset(x, y));
                let cost = cost(center);
                if cost < best.0 {
                    best = (cost, center);
                }
            }
        }
        Rect::around(best.1, size)
    }
}
