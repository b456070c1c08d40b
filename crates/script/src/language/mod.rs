//! The script language's syntax tree, with the code that prints it and evaluates its conditions.

pub(crate) mod action_limits;
pub(crate) mod condition;
pub(crate) mod instruction;
pub(crate) mod notation;
pub(crate) mod print;
pub(crate) mod spelling;
pub(crate) mod talk;
