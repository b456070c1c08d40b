//! The scenarios that produce the logs for a question, and the simulation that plays them.

pub(crate) mod copies;
pub(crate) mod reigns;
pub(crate) mod simulation;
