//! The role-play games for a workshop room. All participants play at the same time, and each acts
//! as one Raft server.
//!
//! The state of the games is computed deterministically from the room's [`Journal`](room::Journal),
//! which lists each [`Move`]. Every member's browser applies the
//! moves in order to its own [`RolePlay`]. The browsers ignore any move that is invalid or out of
//! date, so the room's host does not need to know the rules. Stored rooms must replay to the same
//! state in every release, so the [`Rules`] are versioned.
//!
//! A [`Round`] is one [`Game`], played by independent [`Group`]s. Each group has a real
//! [`Cluster`](cluster::Cluster) whose messages are held until a player handles them. Each server
//! has at most one [`Task`] at a time, and the simulator performs the tasks of servers that have no
//! player.
//!
//! [`results`] combines the participants' answers from games and polls into a ranking.

mod game;
mod group;
mod inputs;
mod question;
pub mod results;
mod round;
mod rules;

pub use game::Game;
pub use group::{Feedback, Group, Outcome, Seat, Task};
pub use inputs::Input;
pub use question::{Choice, Decision, Question, Topic};
pub use room::{Fault, Move};
pub use round::{MAX_GROUPS, RolePlay, Round};
pub use rules::Rules;
