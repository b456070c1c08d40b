//! Splits the text of a file into lines and tests, regardless of the trace format.

pub(crate) mod go_test;
pub(crate) mod records;
pub(crate) mod search;
pub(crate) mod time;
pub(crate) mod wrappers;
