//! The narration line under the drawing of the cluster. It puts the findings of the `diagnosis`
//! crate into words, and makes no judgment of its own.

mod batch;
pub(crate) mod line;
mod outlook;
mod turning_point;
