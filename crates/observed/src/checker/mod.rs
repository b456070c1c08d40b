//! Checks parsed trace lines against the rules of Raft.
//!
//! The `session` module splits a trace into runs, one for each test and Raft group. For each run,
//! `engine` keeps track of what is known about the servers (`knowledge`) and evaluates the `rules`
//! on every step.

mod actions;
mod coverage;
pub(crate) mod engine;
mod extensions;
pub(crate) mod knowledge;
pub(crate) mod report;
pub(crate) mod rules;
pub(crate) mod session;
mod stalls;
pub(crate) mod states;
