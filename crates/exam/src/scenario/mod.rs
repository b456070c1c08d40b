//! The scenarios that produce the logs for a question, and the simulation that runs them.

pub(crate) mod leaders;
pub(crate) mod replication;
pub(crate) mod simulation;
