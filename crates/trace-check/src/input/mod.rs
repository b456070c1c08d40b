//! Turns the bytes of a file into lines of text, regardless of the trace format.

pub(crate) mod decode;
pub(crate) mod go_test;
pub(crate) mod records;
pub(crate) mod time;
mod utf16;
pub(crate) mod wrappers;
