//! The transition relation: which actions are enabled in a state, and what they lead to.

pub(crate) mod action;
pub(crate) mod cache;
pub(crate) mod execute;
mod log_pruning;
mod monitor;
