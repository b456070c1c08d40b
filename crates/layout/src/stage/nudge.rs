//! Keeps messages from covering servers while the clock is stopped. A message's card normally sits
//! on its lane, the path from sender to receiver. If the card would overlap a server there, we move
//! it slightly.

use super::ring::Layout;
use crate::geometry::Rect;

/// The size of the "next" tag, in em. The tag sits at the top right corner of a card and marks the
/// message that will be delivered next.
const TAG_EM: (f64, f64) = (3.0, 1.1);

/// The number of offsets to try in each direction.
const OFFSETS_PER_DIRECTION: i32 = 4;

/// Returns how far to move `card` so that the card and its tag overlap the servers as little as
/// possible. Shorter moves are preferred. The card stays on the stage and still covers its original
/// spot on the lane.
pub(super) fn nudge(card: Rect, layout: &Layout) -> (f64, f64) {
    let cost = |(x, y): (f64, f64)| {
        let card = Rect { center: card.center.offset(x, y), ..card };
        if !layout.space.contains(&card) {
            return f64::INFINITY;
        }
        let tag = tag_of(card, layout.em);
        let covered = |server: &Rect| server.shared_area(&card) + server.shared_area(&tag);
        layout.cards.iter().map(covered).sum::<f64>() + x.abs() + y.abs()
    };
    let offsets = |size: f64| {
        let max = (size - layout.em * 0.3) / 2.0;
        (-OFFSETS_PER_DIRECTION..=OFFSETS_PER_DIRECTION)
            .map(move |step| max * f64::from(step) / f64::from(OFFSETS_PER_DIRECTION))
    };
    let mut best = ((0.0, 0.0), cost((0.0, 0.0)));
    if best.1 > 0.0 {
        for offset in offsets(card.width).flat_map(|x| offsets(card.height).map(move |y| (x, y))) {
            let cost = cost(offset);
            if cost < best.1 {
                best = (offset, cost);
            }
        }
    }
    best.0
}

fn tag_of(card: Rect, em: f64) -> Rect {
    let (width, height) = (TAG_EM.0 * em, TAG_EM.1 * em);
    // The tag sticks out to the right of the card, as in `stage.css`.
    let corner = card.top_left().offset(card.width + 0.5 * em - width, -height);
    Rect::from_top_left(corner, (width, height))
}
