//! Points, rectangles and the size of the stage, which is the area where the cluster is drawn. All
//! lengths are in CSS pixels.

/// A width and a height.
pub type Size = (f64, f64);

/// A point on the stage, in CSS pixels from its top left corner.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Point {
    /// The distance from the left edge.
    pub x: f64,
    /// The distance from the top edge.
    pub y: f64,
}

impl Point {
    pub(super) fn distance(self, other: Self) -> f64 {
        // Avoid `hypot`, which needs a library routine in WebAssembly. `sqrt` is one instruction.
        ((self.x - other.x).powi(2) + (self.y - other.y).powi(2)).sqrt()
    }

    /// Returns the unit vector from this point toward `other`.
    pub(super) fn direction(self, other: Self) -> (f64, f64) {
        let distance = self.distance(other).max(f64::EPSILON);
        ((other.x - self.x) / distance, (other.y - self.y) / distance)
    }

    /// Returns the point that is `x` further right and `y` further down.
    #[must_use]
    pub fn offset(self, x: f64, y: f64) -> Self {
        Self { x: self.x + x, y: self.y + y }
    }

    pub(super) fn toward(self, other: Self, fraction: f64) -> Self {
        Self {
            x: self.x + (other.x - self.x) * fraction,
            y: self.y + (other.y - self.y) * fraction,
        }
    }
}

/// A rectangle, given by its center and size.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Rect {
    /// The center.
    pub center: Point,
    /// The width in CSS pixels.
    pub width: f64,
    /// The height in CSS pixels.
    pub height: f64,
}

impl Rect {
    pub(super) fn around(center: Point, (width, height): Size) -> Self {
        Self { center, width, height }
    }

    /// Returns the smallest rectangle that contains a triangle.
    pub(super) fn enclosing([a, b, c]: [Point; 3]) -> Self {
        let min = Point { x: a.x.min(b.x).min(c.x), y: a.y.min(b.y).min(c.y) };
        Self::from_top_left(min, (a.x.max(b.x).max(c.x) - min.x, a.y.max(b.y).max(c.y) - min.y))
    }

    pub(super) fn from_top_left(top_left: Point, (width, height): (f64, f64)) -> Self {
        Self { center: top_left.offset(width / 2.0, height / 2.0), width, height }
    }

    /// Returns whether two rectangles overlap. Touching edges do not count.
    #[must_use]
    pub fn overlaps(&self, other: &Self) -> bool {
        (self.center.x - other.center.x).abs() * 2.0 < self.width + other.width
            && (self.center.y - other.center.y).abs() * 2.0 < self.height + other.height
    }

    /// Returns the area that two rectangles have in common.
    pub(super) fn shared_area(&self, other: &Self) -> f64 {
        let shared =
            |distance: f64, a: f64, b: f64| (a.midpoint(b) - distance.abs()).min(a).min(b).max(0.0);
        shared(self.center.x - other.center.x, self.width, other.width)
            * shared(self.center.y - other.center.y, self.height, other.height)
    }

    /// Returns whether `inner` is entirely inside this rectangle.
    pub(super) fn contains(&self, inner: &Self) -> bool {
        (self.center.x - inner.center.x).abs() * 2.0 + inner.width <= self.width
            && (self.center.y - inner.center.y).abs() * 2.0 + inner.height <= self.height
    }

    /// Returns the top left corner.
    #[must_use]
    pub fn top_left(&self) -> Point {
        self.center.offset(-self.width / 2.0, -self.height / 2.0)
    }

    pub(super) fn expanded(&self, width: f64, height: f64) -> Self {
        Self { width: self.width + width, height: self.height + height, ..*self }
    }
}

/// The space available for the stage.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Space {
    /// The width of the stage in CSS pixels.
    pub width: f64,
    /// The height of the stage in CSS pixels.
    pub height: f64,
    /// The page's font size in CSS pixels. All other sizes are derived from it.
    pub rem: f64,
    /// Whether buttons must be large enough for touch input.
    pub is_touch: bool,
}

impl Space {
    /// Returns whether a rectangle is entirely inside the space.
    #[must_use]
    pub fn contains(&self, rect: &Rect) -> bool {
        let Point { x, y } = rect.top_left();
        x >= 0.0 && y >= 0.0 && x + rect.width <= self.width && y + rect.height <= self.height
    }
}
