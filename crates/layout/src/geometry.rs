//! Points, rectangles, and the room there is, in CSS pixels.

/// A point on the stage, in CSS pixels from its upper left corner.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Point {
    /// To the right.
    pub x: f64,
    /// Down.
    pub y: f64,
}

impl Point {
    pub(super) fn distance(self, other: Self) -> f64 {
        // Not `hypot`: WebAssembly has an instruction for the root only.
        ((self.x - other.x).powi(2) + (self.y - other.y).powi(2)).sqrt()
    }

    /// Where another point lies from here, as a vector of length 1.
    pub(super) fn direction(self, other: Self) -> (f64, f64) {
        let distance = self.distance(other).max(f64::EPSILON);
        ((other.x - self.x) / distance, (other.y - self.y) / distance)
    }

    pub(super) fn moved(self, x: f64, y: f64) -> Self {
        Self { x: self.x + x, y: self.y + y }
    }

    pub(super) fn toward(self, other: Self, share: f64) -> Self {
        Self { x: self.x + (other.x - self.x) * share, y: self.y + (other.y - self.y) * share }
    }
}

/// A rectangle by its center.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Rect {
    /// The middle.
    pub center: Point,
    /// Width in CSS pixels.
    pub width: f64,
    /// Height in CSS pixels.
    pub height: f64,
}

impl Rect {
    /// Whether two rectangles have more than an edge in common.
    #[must_use]
    pub fn overlaps(&self, other: &Self) -> bool {
        (self.center.x - other.center.x).abs() * 2.0 < self.width + other.width
            && (self.center.y - other.center.y).abs() * 2.0 < self.height + other.height
    }

    /// The point of it that is nearest to this one.
    pub(super) fn nearest(&self, point: Point) -> Point {
        let Point { x, y } = self.corner();
        Point { x: point.x.max(x).min(x + self.width), y: point.y.max(y).min(y + self.height) }
    }

    /// The upper left corner.
    #[must_use]
    pub fn corner(&self) -> Point {
        self.center.moved(-self.width / 2.0, -self.height / 2.0)
    }

    pub(super) fn grown(&self, width: f64, height: f64) -> Self {
        Self { width: self.width + width, height: self.height + height, ..*self }
    }
}

/// The room there is.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Space {
    /// Width of the stage in CSS pixels.
    pub width: f64,
    /// Height of the stage in CSS pixels.
    pub height: f64,
    /// The page's font size in CSS pixels: all sizes follow from it.
    pub rem: f64,
    /// Whether buttons have to be large enough for thumbs.
    pub thumbs: bool,
}

impl Space {
    /// Whether the whole of a rectangle lies in it.
    #[must_use]
    pub fn holds(&self, rect: &Rect) -> bool {
        let Point { x, y } = rect.corner();
        x >= 0.0 && y >= 0.0 && x + rect.width <= self.width && y + rect.height <= self.height
    }

    /// The nearest point round which there is room for something of this size, and a hair more.
    pub(super) fn nearest(&self, point: Point, (width, height): (f64, f64)) -> Point {
        let within = |at: f64, size: f64, space: f64| {
            let half = size / 2.0 + 0.1;
            at.min(space - half).max(half)
        };
        Point { x: within(point.x, width, self.width), y: within(point.y, height, self.height) }
    }
}
