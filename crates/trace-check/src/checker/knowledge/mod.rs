//! Everything that the checker has learned from a trace about each server and about the cluster.
//! The rules read it through [`CheckedStep`], which describes one event at one server.

mod change;
mod cluster;
mod members;
mod sent;
mod server;
mod step;
pub(super) mod timer;
mod unknown_peers;

pub(crate) use self::change::LogChange;
pub(crate) use self::cluster::{ClusterKnowledge, newly_committed};
pub(crate) use self::server::{KnownServer, SenderLog};
pub(crate) use self::step::{CheckedStep, Losses};
