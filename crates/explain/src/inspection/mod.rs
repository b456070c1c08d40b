//! The step inspector: what a server received, the checks that it made, and the result.
//!
//! This module does not reimplement Raft's checks. The `raft` crate's events report which check
//! failed and what changed. The values shown next to each check come from the cluster's state
//! before the step.

mod checklist;
pub(crate) mod condition;
mod fields;
mod local;
mod messages;
mod outcome;
pub(crate) mod report;
pub(crate) mod step;
