//! Everything that the checker has learned from a trace about each server and about the cluster.
//! The rules read it through [`ObservedStep`], which describes one event at one server.

mod cluster;
mod server;
mod step;

pub(crate) use self::cluster::{ClusterKnowledge, KnownLine, newly_committed};
pub(crate) use self::server::{KnownServer, SenderLog};
pub(crate) use self::step::{LogChange, Losses, MAX_INITIAL_TERM, ObservedStep};
