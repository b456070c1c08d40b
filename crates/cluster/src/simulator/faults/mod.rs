//! Fault injection. Write faults are in `writes.rs`, next to the write path that they interrupt.

mod deviation;
mod network;
mod process;
mod random;
mod split_vote;
mod wipe;

pub use random::{ClockMove, DEFAULT_FAULT_PERCENT, FaultInjector, next_fault_at};
pub use split_vote::SplitVote;
