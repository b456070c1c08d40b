//! Messages for rejected commands, invalid input and safety violations.

pub(crate) mod assumptions;
pub(crate) mod commands;
pub(crate) mod input;
