//! The space-time diagram. Each server has a vertical lane, time runs downward, and messages are
//! drawn as arrows between the lanes.
//!
//! Each row shows one simulation step. All rows have the same height, so a row's y coordinate can
//! be computed from its index, even in a very long run. To draw a row, we only need to look
//! [`REACH`] rows above and below it. Any range of rows can therefore be drawn on its own, and it
//! looks the same as it does in the full diagram.
//!
//! Traces from other Raft implementations are drawn on the same grid.

mod arrow;
mod cache;
mod compare;
mod draw;
mod geometry;
mod grid;
mod labels;
mod legend;
mod pen;
mod row;
mod shape;
mod svg;
mod symbol;
mod trace;

pub use arrow::{Arrow, End, arrows};
pub use cache::{BLOCK_ROWS, RowCache};
pub use compare::{Difference, first_difference, shared_rows};
pub use draw::{Drawing, draw};
pub use geometry::{Extent, Geometry, MAX_CONTENT_PX};
pub use legend::{Sample, sample};
pub use row::{REACH, Row};
pub(crate) use shape::px;
pub use shape::{Color, DARK, LIGHT, PAGE, Palette, Shape, Side, Stroke, escape};
pub(crate) use svg::FONTS;
pub use svg::{Heading, MAX_PICTURE_ROWS, picture, strip};
pub use symbol::{LaneSymbol, lane_symbols};
pub use trace::{TraceDrawing, draw_trace, trace_strip};
