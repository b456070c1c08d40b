//! The protocol between the *stage*, which is the window that the audience sees, and the
//! presenter's window. This crate has the messages ([`message`]), the pairing of windows
//! ([`follow`]) and the lesson timers ([`timer`]). It does not depend on a browser.

pub mod follow;
pub mod message;
pub mod timer;
