//! The search: all schedules of a small cluster, the shortest first, until one breaks a property or
//! reaches another [`SearchGoal`].
//!
//! A [`Model`] says how many servers there are, which rules are broken, and how much may happen
//! ([`Bounds`]). A [`Search`] is a plain value that goes on when it is told to, a slice at a time:
//! it reads no clock and starts no thread, and who wants to cancel it drops it. What it finds is a
//! [`FoundSchedule`]: a script that plays the schedule on a cluster that holds its notes, and ends
//! with what was looked for.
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
//!     // Here a worker tells of `search.progress()`, and gives up if it is asked to.
//! };
//! assert!(matches!(outcome, Outcome::Found(it) if it.script.ends_with("violated election-safety\n")));
//! # Ok::<(), search::ModelError>(())
//! ```
//!
//! # Goals
//!
//! A goal is whatever `expect` takes in a script.
//! With `then` between them conditions are to hold one after the other. Goals that many ask for have
//! names: see [`GoalPreset`].
//!
//! ```
//! use raft::BrokenRules;
//! use search::{SearchGoal, Model, Outcome, Search};
//!
//! let goal = SearchGoal::read("S1 log a@1 b@3 and S2 log a@1 c@2", 3).expect("these are conditions");
//! let model = Model::for_goal(&goal, BrokenRules::default(), 3);
//! let mut search = Search::until(goal, model)?;
//! assert!(matches!(search.advance(u64::MAX), Some(Outcome::Found(it)) if it.acts.len() == 7));
//! # Ok::<(), search::ModelError>(())
//! ```
//!
//! # No second Raft
//!
//! The servers are those of [`raft`] and the properties those of
//! [`cluster::Safety`]. Every schedule that is found is played on a
//! [`Cluster`](cluster::Cluster), shrunk there, and run once more as a script before it is
//! shown.
//!
//! # What one step is
//!
//! With [`Grain::SingleEvents`] a step is one event: one note is delivered, one timer runs out. That
//! leaves nothing out, but Figure 8 of the paper takes some thirty such steps, which is too deep.
//! So by default, with [`Grain::Acts`], a step is a short sequence of events that belong together:
//!
//! | act | events |
//! | --- | --- |
//! | elect S1, asking S2 S3 | its timer runs out, as often as it takes to reach the newest term among those asked, or the one after; exactly those asked get the request; their answers come back; it wins |
//! | exchange S1->S2 | a heartbeat, the answer, and so on until there is nothing left to send |
//! | request at S1 | a client asks a leader |
//! | request at S1 again | the client got no answer and asks a leader for the same (§8) |
//! | crash S1, restart S1 | |
//! | members S1 S2 | the leader of the newest term is asked for other members (§6) |
//! | late S1->S2 AppendEntries | an old note with entries arrives, and its answer is lost |
//!
//! Where a goal can tell the difference there are two more: an election that is not won, and a
//! heartbeat whose answer is lost. All other notes are lost. How a server comes to hear of a newer
//! term needs no act of its own: it is asked in an election and refuses, or answers an exchange.
//!
//! # Leases
//!
//! Only where leaders read by the clock does safety depend on time (dissertation §6.4.1). With
//! [`Model::with_leases`] there is a clock, and each server reads it at its own speed. No election is forced,
//! nobody stands within the shortest election timeout of a leader's word, and either grain has two more acts:
//!
//! | act | events |
//! | --- | --- |
//! | read at S1, confirmed by S1 S2 | a client reads, and exactly these answer the leader, at once: it has a lease |
//! | wait until S2 may vote again | time passes until that timeout is over by S2's clock |
//!
//! # Whole tables
//!
//! Where a goal speaks of notes, times, timers, pauses, pre-votes, snapshots, learners, reads or disks, each state
//! is a whole [`Cluster`](cluster::Cluster), which is slower. The model has the settings ([`Extras`]) and the acts
//! that the goal needs, and no others:
//!
//! | act | events |
//! | --- | --- |
//! | timeout S1, asking S2 | an election, or a pre-vote, that stops halfway |
//! | read at S1, among S1 S2 | a client reads, and the notes between these arrive |
//! | snapshot S1, transfer S1 S2, demote S3 | |
//! | the disk of S1 falls behind, catches up | in between it finishes no write: answers wait, and a crash loses what it lacks ([`Bounds::stalls`]) |
//! | time passes | until it is as late as the goal says |
//!
//! Some things can be had at any time: a note is lost or copied (up to a hundred notes), a timer has so much left, a
//! server sleeps. They are arranged as soon as all else holds, as a part of that act; only before a `then` is it an
//! act of its own to lose notes.
//!
//! # What "shortest" means
//!
//! No schedule of the model with fewer acts (or events, in single events) gets there. Then all events
//! are left out that aren't needed, until without any single one the goal is missed. There may be a
//! schedule with fewer events still, made of more acts, or of other ones. With hundreds of events not
//! all are tried: see [`FoundSchedule::needs_every_event`].
//!
//! # What is not searched twice
//!
//! - States that are equal up to the names of the servers, but for those that the goal names: see
//!   `fingerprint.rs`.
//! - Crashes, restarts and timeouts that could have come before the last act just as well, as it
//!   left that server alone: see `Act::could_have_come_before`.
//! - Answers that can't change anything any more are taken off the table at once.
//! - Where the goal is about logs and no rule is broken: votes, commit indexes, and who was asked in
//!   vain; and states from which the logs can't come about any more: see `sought_logs.rs`.
//!
//! # What is left out
//!
//! But for leases, pre-votes and goals about it time stands still: timers run out when the search says so, and
//! nothing else does. Hence no retries and no check of the quorum. No walls: a note that isn't delivered comes to
//! the same. No forged notes, no servers that come to the table later; reads only where a rule about them is broken,
//! there are leases, or the goal asks. Elections are forced, but for leases.
//! From a table that is there nobody crashes, so that slow disks only make
//! notes late. Liveness is no property that a
//! schedule of some length could break: with
//! [`RandomTimeouts`] broken the search finds nothing, and says why.
//!
//! [`RandomTimeouts`]: raft::BreakableRule::RandomTimeouts

mod engine;
mod explore;
mod goal;
mod happening;
mod model;
mod replay;
mod report;
mod state;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

pub use engine::{FoundSchedule, Limit, Outcome, Search, SearchProgress};
pub use goal::SearchGoal;
pub use goal::preset::GoalPreset;
pub use happening::Happening;
pub use model::extras::Extras;
pub use model::{
    Bounds, DEFAULT_MAX_BYTES, DEFAULT_MAX_STATES, DEFAULT_SERVERS, Grain, LeaseClocks, MAX_BOUND,
    MAX_SEARCH_SERVERS, MIN_SEARCH_SERVERS, Model, ModelError, servers_for,
};
pub use replay::shrink::{PlayedSchedule, play};
pub use replay::written_out;
