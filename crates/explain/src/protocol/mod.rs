//! The narration of a step. `step` dispatches each reaction to the file for its part of Raft.

pub(crate) mod client;
pub(crate) mod commit;
pub(crate) mod disk;
pub(crate) mod election;
pub(crate) mod external;
pub(crate) mod rejection;
pub(crate) mod replication;
pub(crate) mod side_effects;
pub(crate) mod step;
