//! Fault injection. Disk faults are in `writes.rs`, next to the write path that they interrupt.

mod deviation;
mod network;
mod process;
mod random;
mod split_vote;

pub use random::{USUAL_TROUBLE, next_trouble_at};
pub use split_vote::SplitVote;
