//! The narration line under the drawing of the cluster. It describes the current step or, while the
//! clock runs, the most important recent step.

pub(crate) mod line;
pub(crate) mod milestone;
pub(crate) mod pacer;
mod situation;
