//! The step inspector: what a server received, the checks that it made, and the result.
//!
//! This module does not reimplement Raft's checks. The `raft` crate's events report which check
//! failed and what changed, and the cluster before the step supplies the values that are shown next
//! to each check.

mod checklist;
pub(crate) mod condition;
mod fields;
mod local;
mod messages;
mod outcome;
pub(crate) mod report;
pub(crate) mod step;
