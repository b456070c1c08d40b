//! Synchronizes the browser tabs in a room. The presenter's tab publishes its simulation run, and
//! the other tabs mirror it.
//!
//! Every tab replays the run in its own simulator, so only commands cross the network.
//! [`Session`] is a tab's whole side of a room, and the other types are its parts.
//!
//! The `room` crate defines conductor, run, group and seat. This module adds three terms:
//!
//! - The presenter's tabs other than the conductor are on *standby*. They mirror the conductor.
//! - The *stage* is the main cluster view, which shows one group. The other groups are *hidden* and
//!   run in the background.
//! - A *prompt* asks a seated participant how their server handles an input.

mod absence;
mod activity;
mod clicker;
mod conductor;
mod custom_lesson;
mod director;
pub mod duration;
mod follower;
mod following;
mod key_guard;
mod mirror;
mod polls;
mod presenting;
mod question;
mod ranking;
pub mod review;
mod session;
mod side_groups;
mod standby;
mod writer;

pub use self::activity::Activity;
pub use self::clicker::leads_to_games;
pub use self::conductor::{Conductor, ConductorStep};
pub use self::follower::{Divergence, MirrorError, RunMirror};
pub use self::presenting::Now;
pub use self::question::ReplyVote;
pub use self::ranking::most_advanced;
pub use self::session::{Effect, RoomError, Session, SessionEvent};
pub use self::side_groups::next_side_group_action;
pub use self::writer::{PublishError, RunWriter, checksum};
