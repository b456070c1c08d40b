//! Facts about a whole cluster that no single server knows, as typed values.
//!
//! Everything that the page says about majorities and progress comes from here: the narration, the
//! labels of a partition, the vote counts and the playback speed. They therefore cannot contradict
//! each other, and tests can check them without parsing sentences.
//!
//! - [`Side`] says whether one side of a partition has a majority.
//! - [`Outlook`] says whether the cluster can elect a leader and commit, and if not, why.
//! - [`Report`] says what one step did, including its [`TurningPoint`]s.
//!
//! A statement about the future assumes that the user does nothing more: crashed and paused servers
//! stay that way, and blocked links stay blocked.

mod batch;
mod election;
mod milestone;
mod outlook;
mod quorum;
mod reach;
mod report;
mod turning_point;

pub use batch::Batch;
pub use election::{SplitVote, Votes};
pub use milestone::{Milestone, is_routine};
pub use outlook::{Obstacle, Outlook};
pub use quorum::{Count, Side, VoterSet, reaches_majority};
pub use report::Report;
pub use turning_point::{TurningPoint, committed_term};
