//! Checks parsed trace lines against the rules of Raft.
//!
//! The `session` module splits a trace into runs, one for each test, Raft group and recovery. For each cluster,
//! `engine` keeps track of what is known about the servers (`knowledge`) and evaluates the `rules`
//! on every step. The longer checks have modules of their own, such as `replication` and
//! `snapshots`. `durability` tracks what must be on the disks.

mod actions;
mod applied;
mod applying;
mod claims;
mod committed;
mod completeness;
mod coverage;
mod durability;
pub(crate) mod engine;
mod extensions;
mod generations;
mod guesses;
pub(crate) mod knowledge;
mod omitted;
mod operators;
mod replication;
pub(crate) mod report;
mod requests;
pub(crate) mod rules;
pub(crate) mod session;
mod shown_commits;
mod snapshots;
mod stalls;
pub(crate) mod states;
mod timer;
mod voting;
