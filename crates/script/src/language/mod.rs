//! The syntax tree of the language, how it prints, and how conditions are evaluated.

pub(crate) mod action_limits;
pub(crate) mod condition;
pub(crate) mod instruction;
pub(crate) mod notation;
pub(crate) mod print;
