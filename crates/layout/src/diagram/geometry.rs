//! The geometry of the space-time diagram, which has one vertical lane per server and one row per
//! simulation step. This module computes their positions and decides which rows the user can scroll
//! to.

use raft::ServerId;

/// The maximum total height of the rows, in pixels. Browsers cannot render an element that is more
/// than several million pixels tall.
pub const MAX_CONTENT_PX: f64 = 10_000_000.0;

/// The diagram's font size, as a fraction of the page's font size.
const FONT_REM: f64 = 0.9;

/// The minimum font size in pixels.
const MIN_FONT_PX: f64 = 12.0;

/// The maximum distance between two lanes, in rem.
const MAX_PITCH_REM: f64 = 15.0;

/// The width threshold for a wide diagram, in rem. A diagram at least this wide gets a time column
/// with room for full timestamps.
const WIDE_REM: f64 = 40.0;

/// The positions of lanes and rows, in pixels.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Geometry {
    /// The width of the diagram.
    pub width: f64,
    /// The height of a row, which is a whole number of pixels.
    pub row: f64,
    /// The font size.
    pub font: f64,
    /// The width of the time column.
    pub gutter: f64,
    /// The distance between adjacent lanes.
    pub pitch: f64,
    /// The number of servers.
    pub servers: usize,
}

impl Geometry {
    /// Lays out one lane per server and one for the clients. `rem` is the page's font size.
    #[must_use]
    pub fn new(width: f64, rem: f64, servers: usize) -> Self {
        let font = (rem * FONT_REM).max(MIN_FONT_PX);
        let wide = width >= rem * WIDE_REM;
        let gutter = font * if wide { 5.2 } else { 3.6 };
        let lanes = servers as f64 + 1.4;
        let pitch = ((width - gutter - font * 0.5) / lanes).min(rem * MAX_PITCH_REM).floor();
        Self { width, row: (font * 1.7).round(), font, gutter, pitch, servers }
    }

    /// Lays out the lanes for another Raft implementation's trace, with room for line numbers up to
    /// `last_line`.
    #[must_use]
    pub fn for_trace(width: f64, rem: f64, servers: usize, last_line: usize) -> Self {
        let base = Self::new(width, rem, servers);
        let digits = last_line.max(1).ilog10() + 1;
        let gutter = base.font * (f64::from(digits) * 0.5 + 2.2);
        let lanes = servers as f64 + 0.4;
        let pitch = ((width - gutter) / lanes).min(rem * MAX_PITCH_REM).floor();
        Self { gutter, pitch, ..base }
    }

    /// Returns the x coordinate of a server's lane.
    #[must_use]
    pub fn lane(&self, server: ServerId) -> f64 {
        self.slot(server.slot())
    }

    /// Returns the x coordinate of the clients' lane, which is to the right of the servers' lanes.
    #[must_use]
    pub fn clients(&self) -> f64 {
        self.slot(self.servers)
    }

    /// Returns the right edge of the drawing.
    #[must_use]
    pub fn right(&self) -> f64 {
        self.clients() + self.pitch * 0.4
    }

    /// Returns half the width of the thick line that is drawn for a leader's lane. Arrows start and
    /// end this far from the center of any lane.
    #[must_use]
    pub fn band(&self) -> f64 {
        (self.font * 0.45).round()
    }

    /// Returns how many characters fit in `px` pixels.
    pub(super) fn chars_that_fit(&self, px: f64) -> usize {
        (px / (self.font * 0.5)).max(0.0) as usize
    }

    /// Returns the x coordinate of the lane with this index.
    #[must_use]
    pub fn slot(&self, slot: usize) -> f64 {
        (self.gutter + self.pitch * (slot as f64 + 0.75)).round()
    }
}

/// The range of rows in the scrollable area. It covers the whole run unless the run is too tall for
/// a browser to render.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Extent {
    /// The first row.
    pub first: u64,
    /// The number of rows.
    pub rows: u64,
}

impl Extent {
    /// Returns an extent that surrounds row `position`. The run has `len` rows, and each is `row`
    /// pixels high. The index of the extent's first row is a multiple of `page`.
    #[must_use]
    pub fn around(position: u64, len: u64, row: f64, page: u64) -> Self {
        let max_rows = Self::max_rows(row, page);
        if len <= max_rows {
            return Self { first: 0, rows: len };
        }
        let first =
            position.saturating_sub(max_rows / 2).min(len - max_rows).next_multiple_of(page);
        Self { first, rows: max_rows.min(len - first) }
    }

    /// Returns the maximum number of scrollable rows, rounded down to a multiple of `page`.
    fn max_rows(row: f64, page: u64) -> u64 {
        (MAX_CONTENT_PX / row) as u64 / page * page
    }

    /// Returns the extent to use once the view has scrolled to row `position`. If that row is near
    /// an edge of this extent and the run continues past the edge, the extent is recentered on the
    /// row. Otherwise the extent keeps its first row and grows as the run gets longer.
    #[must_use]
    pub fn following(self, position: u64, len: u64, row: f64, page: u64) -> Self {
        let max_rows = Self::max_rows(row, page);
        let margin = max_rows / 8;
        let grown = Self { rows: max_rows.min(len.saturating_sub(self.first)), ..self };
        let near_top = self.first > 0 && position < self.first + margin;
        let last = self.first + grown.rows;
        let near_bottom = last < len && position + margin > last;
        if near_top || near_bottom || self.first > len {
            Self::around(position, len, row, page)
        } else {
            grown
        }
    }
}
