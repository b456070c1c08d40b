//! The stage, which is the main drawing of the cluster: the server cards, the links between them,
//! the messages in flight and the clients.

pub(crate) mod client;
pub(crate) mod contest;
pub(crate) mod crowd;
pub(crate) mod face;
pub(crate) mod flight;
pub(crate) mod floor;
pub(crate) mod handles;
pub(crate) mod lane;
pub(crate) mod menu;
pub(crate) mod quorum;
pub(crate) mod request;
pub(crate) mod rest;
pub(crate) mod ring;
pub(crate) mod server;
pub(crate) mod tags;
pub(crate) mod tally;
pub(crate) mod timers;
pub(crate) mod traffic;
pub(crate) mod weight;
