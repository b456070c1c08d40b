//! A room that looks at one run: the presenter's page tells it what is shown, the others show it.
//!
//! Each page repeats the run with a cluster of its own, so nothing but acts goes from one to the other.

mod beside;
mod conduct;
mod follow;
mod race;
mod write;

pub use self::conduct::{Conductor, TableStep};
pub use self::follow::{Divergence, RunFollower, UnreadableRun};
pub use self::race::ahead;
pub use self::write::{RunWriter, UnwritableRun, checksum};
