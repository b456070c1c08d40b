//! Facts about a whole cluster that no single server knows, as typed values.
//!
//! Everything that the page says about majorities and progress comes from here: the narration, the
//! labels of a partition, the vote counts and the playback speed. They therefore cannot contradict
//! each other, and tests can check them without parsing sentences.
//!
//! - [`Side`] says whether one side of a partition has a majority.
//! - [`Outlook`] says whether the cluster can elect a leader and commit, and if not, why.
//! - [`Summary`] adds what is stuck (a [`Stall`]) and what would free it (the [`Remedy`]s).
//! - [`Report`] says what a step or a batch did: its [`TurningPoint`]s and [`Outcome`]s.
//! - [`Durability`] says whether a log entry can still be lost.
//! - [`BrokenAssumptions`] says what a run did that Raft's guarantee excludes.
//! - [`is_routine`] says whether a message can change anything.
//!
//! A statement about the future assumes that the user does nothing more: crashed and paused servers
//! stay that way, and blocked links stay blocked.

mod assumptions;
mod durability;
mod election;
mod explained;
mod heartbeats;
mod milestone;
mod outcome;
mod outlook;
mod protection;
mod quorum;
mod reach;
mod remedy;
mod report;
mod routine;
mod stall;
mod summary;
mod timers;
mod timing;
mod turning_point;

pub use assumptions::BrokenAssumptions;
pub use durability::{Commitment, Durability, Prospect, Survivor};
pub use election::{SplitVote, held_voters, is_longer_but_older};
pub use explained::Explained;
pub use heartbeats::{
    expects_timeout, features_heartbeat, is_idle, is_last_heartbeat, starts_idle_round,
};
pub use milestone::Milestone;
pub use outcome::{Outcome, OutcomeKind, is_uneventful, message_of};
pub use outlook::{Isolation, Obstacle, Outlook};
pub use protection::committed_term;
pub use quorum::{Count, Side, VoterSet, reaches_majority, support};
pub use reach::received_votes;
pub use remedy::Remedy;
pub use report::Report;
pub use routine::{ahead_of, arrival_order, is_routine, is_routine_step};
pub use stall::{Stall, expects_entry};
pub use summary::Summary;
pub use timers::{
    counting_down, election_timer, missed_leader, next_to_time_out, stickiness_ends_in_flight,
};
pub use timing::{ShortTimeout, SlowHeartbeat, narrow_timeout};
pub use turning_point::TurningPoint;
