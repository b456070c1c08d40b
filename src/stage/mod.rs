//! The stage: the drawing of the cluster, with a card for each server and the messages between
//! them.

mod arrows;
pub mod card;
pub mod card_log;
mod card_options;
pub mod client;
mod clock;
pub mod entry;
mod frames;
pub mod legend;
mod link_editor;
pub mod menu;
pub mod message;
pub mod network;
pub mod overlay;
pub mod paint;
pub mod request;
pub mod resting;
pub mod specks;
mod sprite;
pub(crate) mod tally;
pub(crate) mod timer;
pub mod view;

pub use self::clock::use_painter;
