//! The commands that Trunk runs after each build of the page. `Trunk.toml` registers them.

pub mod lessons;
pub mod split;
pub mod texts;
