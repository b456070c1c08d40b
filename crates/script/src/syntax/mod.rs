//! The parser, and the keyword of every instruction and command.

mod arguments;
pub mod commands;
mod cursor;
mod instructions;
pub(crate) mod parse;
