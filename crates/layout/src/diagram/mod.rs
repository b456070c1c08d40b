//! The space-time diagram: one lane per server, time running downward, and messages as arrows.
//!
//! Each row is one simulation step (a moment). All rows have the same height, so a row's position
//! can be computed from its index, even in a very long run. A row depends only on the [`REACH`]
//! rows on each side of it, so any range of rows can be drawn on its own and looks the same as in
//! the full diagram.
//!
//! Traces from other Raft implementations are drawn on the same grid.

mod arrow;
mod cache;
mod compare;
mod draw;
mod geometry;
mod grid;
mod legend;
mod pen;
mod row;
mod shape;
mod svg;
mod symbol;
mod trace;

pub use arrow::{Arrow, End, arrows};
pub use cache::{BLOCK_ROWS, RowCache};
pub use compare::{Difference, MAX_COMPARED, first_difference, shared_rows};
pub use draw::{Drawing, draw};
pub use geometry::{Extent, Geometry, MAX_CONTENT_PX};
pub use legend::{Sample, sample};
pub use row::{REACH, Row};
pub use shape::{Color, DARK, LIGHT, PAGE, Palette, Shape, Side, Stroke};
pub use svg::{Heading, MAX_PICTURE_ROWS, picture, strip};
pub use symbol::{LaneSymbol, lane_symbols};
pub use trace::{TraceDrawing, draw_trace, trace_strip};
