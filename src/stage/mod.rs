//! The stage: the drawing of the cluster, with a card for each server and the messages between
//! them.

pub mod client;
pub mod felt;
pub mod legend;
pub mod note;
pub mod paint;
pub mod sheet;
pub mod view;
