//! The explanations of a simulation step. `step` passes each server's reaction to an input on to
//! the module for the relevant part of Raft.

pub(crate) mod client;
pub(crate) mod commit;
pub(crate) mod disk;
pub(crate) mod election;
pub(crate) mod external;
pub(crate) mod rejection;
pub(crate) mod replication;
pub(crate) mod side_effects;
pub(crate) mod step;
