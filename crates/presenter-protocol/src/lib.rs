//! The protocol between the stage and a presenter's window, without a browser: the messages
//! ([`message`]), the pairing of windows ([`follow`]) and the lesson timers ([`timer`]).

pub mod follow;
pub mod message;
pub mod timer;
