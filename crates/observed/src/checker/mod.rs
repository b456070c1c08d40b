//! Checks parsed lines against the rules of Raft.
//!
//! A `session` splits a trace into runs, one for each test and Raft group. For each run, the
//! `engine` maintains `knowledge` of the servers and evaluates the `rules` on every step.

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
