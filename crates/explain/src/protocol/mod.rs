//! Explains what happened in a simulation step. The `step` module looks at how each server reacted
//! to an input, then calls the module that covers that part of Raft.

pub(crate) mod client;
pub(crate) mod commit;
pub(crate) mod disk;
pub(crate) mod election;
pub(crate) mod external;
pub(crate) mod rejection;
pub(crate) mod replication;
mod settings;
pub(crate) mod side_effects;
pub(crate) mod step;
pub(crate) mod timing;
