//! The replicated data: the actions in a room's log and the state computed from them.

pub mod action;
mod check;
pub mod custom_lesson;
pub mod journal;
pub mod member;
pub mod moves;
pub mod participant;
mod polls;
pub mod question;
pub mod rejection;
pub mod run_text;
pub mod state;
pub mod token;
pub mod votes;
