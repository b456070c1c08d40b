//! The narration line under the drawing of the cluster. It describes the current step. While the
//! simulation is running, it describes the most important recent step instead.

pub(crate) mod line;
pub(crate) mod milestone;
pub(crate) mod pacer;
mod situation;
