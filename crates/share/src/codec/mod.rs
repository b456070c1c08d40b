//! The encodings shared by links, run files and browser storage.
//!
//! Saved data must stay readable, so these encodings can be extended but never changed.

pub(crate) mod action;
pub(crate) mod bookmark;
pub(crate) mod bytes;
mod message;
mod progress;
pub(crate) mod run;
pub(crate) mod script_line;
pub(crate) mod settings;
pub(crate) mod start;
pub(crate) mod values;
