//! The sections of the trace viewer's side panel.

pub(super) mod comparison;
pub(super) mod coverage;
pub(super) mod findings;
pub(super) mod options;
pub(super) mod quiz;
pub(super) mod step;
