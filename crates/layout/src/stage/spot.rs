//! Finds free space at the edge of the stage.

use crate::geometry::{Point, Rect, Space};

/// The size of the clients' place at the edge and in the middle, in multiples of the font size.
const CLIENT_REM: (f64, f64) = (12.0, 4.4);
const SMALL_CLIENT_REM: (f64, f64) = (10.2, 1.9);

/// The stage on which a free place is looked for.
#[derive(Clone, Copy)]
pub(crate) struct StageArea {
    pub(crate) space: Space,
    /// The middle of the table.
    pub(crate) center: Point,
    /// Whether the edges belong to chips and to the one whole sheet.
    pub(crate) narrow: bool,
}

/// A place at the edge of the stage.
#[derive(Clone, Copy)]
pub(crate) enum Edge {
    Bottom,
    BottomLeft,
    BottomRight,
    TopLeft,
    TopRight,
}

impl StageArea {
    /// Where the clients sit between these sheets: in the upper corner, where no note passes, even if there is room for
    /// one line only; or at the lower edge; or else in the middle.
    pub(crate) fn client_spot(self, sheets: &[Rect]) -> Rect {
        let free = |spot: &Rect| !sheets.iter().any(|sheet| sheet.overlaps(spot));
        let lower = [Edge::Bottom, Edge::BottomLeft, Edge::BottomRight];
        self.free_spot(CLIENT_REM, &[Edge::TopLeft], free)
            .or_else(|| self.free_spot(SMALL_CLIENT_REM, &[Edge::TopLeft], free))
            .or_else(|| self.free_spot(CLIENT_REM, &lower, free))
            .unwrap_or_else(|| self.spot_round(SMALL_CLIENT_REM, self.center))
    }

    /// Whether a place of the clients has room for one line only.
    pub(crate) fn is_small_client(self, spot: &Rect) -> bool {
        spot.height < CLIENT_REM.1 * self.space.rem
    }

    pub(crate) fn spot_round(self, (width, height): (f64, f64), center: Point) -> Rect {
        Rect { center, width: width * self.space.rem, height: height * self.space.rem }
    }

    /// The first of these places that is free; none on a narrow stage.
    pub(crate) fn free_spot(
        self,
        size: (f64, f64),
        edges: &[Edge],
        is_free: impl Fn(&Rect) -> bool,
    ) -> Option<Rect> {
        let Rect { width, height, .. } = self.spot_round(size, self.center);
        let margin = self.space.rem * 0.5;
        let (left, right) = (margin + width / 2.0, self.space.width - margin - width / 2.0);
        let (top, bottom) = (margin + height / 2.0, self.space.height - margin - height / 2.0);
        let center = |edge: &Edge| match edge {
            Edge::Bottom => Point { x: self.center.x, y: bottom },
            Edge::BottomLeft => Point { x: left, y: bottom },
            Edge::BottomRight => Point { x: right, y: bottom },
            Edge::TopLeft => Point { x: left, y: top },
            Edge::TopRight => Point { x: right, y: top },
        };
        let spots = edges.iter().map(|edge| self.spot_round(size, center(edge)));
        let mut free = spots.filter(|_| !self.narrow).filter(is_free);
        free.next()
    }
}
