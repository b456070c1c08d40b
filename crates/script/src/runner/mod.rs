//! The script interpreter.

pub(crate) mod execute;
pub(crate) mod sink;
pub(crate) mod statement;
