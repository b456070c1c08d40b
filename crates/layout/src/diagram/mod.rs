//! The space-time diagram: a lane a server, time downward, notes as arrows.
//!
//! A row is a moment, and all rows are as high: where something is follows from its place, however
//! long the run is. What a row shows depends on the [`REACH`] rows around it at most, so that a part
//! of the run looks as it does in the whole.
//!
//! The lines of a trace that another implementation wrote are drawn on the same grid.

mod arrow;
mod book;
mod compare;
mod draw;
mod geometry;
mod grid;
mod pen;
mod picture;
mod row;
mod sample;
mod shape;
mod sign;
mod trace;

pub use arrow::{Arrow, End, arrows};
pub use book::{BLOCK_ROWS, Book};
pub use compare::{Difference, MAX_COMPARED, first_difference, shared_rows};
pub use draw::{Drawing, draw};
pub use geometry::{Extent, Geometry, MAX_CONTENT_PX};
pub use picture::{Heading, MAX_PICTURE_ROWS, picture, strip};
pub use row::{REACH, Row};
pub use sample::{Sample, sample};
pub use shape::{DARK, Ink, LIGHT, PAGE, Palette, Shape, Side, Stroke};
pub use sign::{Sign, signs};
pub use trace::{TraceDrawing, draw_trace, trace_strip};
