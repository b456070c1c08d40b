//! The script parser, including the keywords of all instructions and commands.

mod arguments;
pub mod commands;
mod cursor;
mod instructions;
pub(crate) mod parse;
pub(crate) mod talk;
