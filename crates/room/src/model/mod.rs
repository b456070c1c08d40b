//! The replicated data: the actions in a room's log and the state computed from them.

pub mod action;
pub mod cue;
pub mod journal;
mod name;
pub mod post;
pub mod rejection;
pub mod run_text;
pub mod state;
pub mod token;
