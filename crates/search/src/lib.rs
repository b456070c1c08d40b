//! A bounded model checker for small Raft clusters. It explores schedules breadth-first until one
//! violates a safety property or reaches another [`SearchGoal`].
//!
//! A [`Model`] specifies the cluster size, the disabled rules and the [`Bounds`]. A [`Search`] is a
//! plain value that runs incrementally: it never reads the clock or starts a thread. To cancel a
//! search, drop it. The result is a [`FoundSchedule`], whose script replays the schedule and ends
//! by asserting the goal.
//!
//! ```
//! use raft::BreakableRule;
//! use search::{Model, Outcome, Search};
//!
//! let model = Model::for_rules([BreakableRule::VoteOnce].into_iter().collect(), 3);
//! let mut search = Search::new(model)?;
//! let outcome = loop {
//!     if let Some(outcome) = search.advance(10_000) {
//!         break outcome;
//!     }
//!     // Report `search.progress()` here, or stop to cancel.
//! };
//! let Outcome::Found(found) = outcome else { panic!("voting twice is unsafe") };
//! assert!(found.script.ends_with("violated election-safety\n"));
//! # Ok::<(), search::ModelError>(())
//! ```
//!
//! A goal is any condition that `expect` accepts in a script, a sequence of conditions separated by
//! `then`, or the name of a [`GoalPreset`].
//!
//! ```
//! use raft::BrokenRules;
//! use search::{SearchGoal, Model, Outcome, Search};
//!
//! let goal = SearchGoal::parse("S1 log a@1 b@3 and S2 log a@1 c@2", 3).expect("the goal parses");
//! let model = Model::for_goal(&goal, BrokenRules::default(), 3);
//! let mut search = Search::until(goal, model)?;
//! assert!(matches!(search.advance(u64::MAX), Some(Outcome::Found(found)) if found.actions.len() == 7));
//! # Ok::<(), search::ModelError>(())
//! ```
//!
//! The search runs the real server implementation from the [`raft`] crate and checks it with
//! [`cluster::Safety`]; there is no separate specification. Before a schedule is reported, it is
//! replayed on a [`Cluster`](cluster::Cluster), shrunk, and run once more as a script.
//!
//! `docs/search.md` describes the actions, the reductions and what "shortest" means. A search that
//! finds nothing does not prove that the cluster is safe: [`Model::omissions`] lists what the
//! search did not cover.

mod engine;
mod event;
mod explore;
mod goal;
mod model;
mod replay;
mod report;
mod state;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

pub use engine::{FoundSchedule, Limit, Outcome, Search, SearchProgress};
pub use event::ScheduleEvent;
pub use goal::SearchGoal;
pub use goal::preset::GoalPreset;
pub use model::extras::Extras;
pub use model::omissions::Omission;
pub use model::{
    Bounds, DEFAULT_SERVERS, Granularity, LeaseClocks, MAX_BOUND, MAX_SEARCH_SERVERS,
    MIN_SEARCH_SERVERS, Model, ModelError, servers_for,
};
pub use replay::flush_disks;
pub use replay::shrink::{PlayedSchedule, play};
