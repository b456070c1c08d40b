//! The commands that Trunk runs for each build of the page. `Trunk.toml` registers them.

pub mod pack;
pub mod split;
