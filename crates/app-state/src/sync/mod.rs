//! Synchronizes the browser tabs in a *room*, a shared workshop session. The presenter's tab
//! publishes its simulation run, and the other tabs mirror it.
//!
//! Every tab replays the run in its own simulator, so only commands cross the network.

mod conductor;
mod follower;
mod mirror;
mod ranking;
mod side_tables;
mod standby;
mod writer;

pub use self::conductor::{Conductor, ConductorStep};
pub use self::follower::{Divergence, MirrorError, RunMirror};
pub use self::ranking::most_advanced;
pub use self::side_tables::next_side_table_action;
pub use self::writer::{PublishError, RunWriter, checksum};
