//! Decides what a key does, under every panel and in both windows: see
//! [`AppState::route_key`](crate::AppState::route_key).
//!
//! The page only describes a [`KeyPress`] and performs the resulting [`Effect`]. A *clicker* is a
//! presentation remote. Its two main keys are Page Down and Page Up, or the right and left arrows.

mod press;
mod route;
mod table;

pub use self::press::{Claim, IdleField, KeyPress, Screen, Window};
pub use self::table::{Control, Effect, ScreenEffect};
