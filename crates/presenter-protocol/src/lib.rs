//! A presenter's window and the stage, without a browser: what they say to each other ([`message`]),
//! who speaks with whom ([`follow`]), and how long each lesson has taken ([`timer`]).

pub mod follow;
pub mod message;
pub mod timer;
