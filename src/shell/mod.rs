//! The frame around the table: the header, the actions below, the Why column; also startup, storage
//! and keyboard shortcuts.

pub mod actions;
pub mod app;
pub mod banner;
pub mod dropping;
pub mod evidence;
pub mod files;
pub mod header;
pub mod keep;
pub mod keys;
pub mod lamps;
pub mod language;
pub mod languages;
pub mod links;
pub mod notice;
pub mod script_bar;
pub mod start;
#[cfg(all(test, target_arch = "wasm32"))]
mod typing;
mod undo_label;
pub mod views;
pub mod why;
