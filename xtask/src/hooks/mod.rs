//! The commands that Trunk runs for each build of the page. `Trunk.toml` registers them.

mod css;
pub mod pack;
pub mod split;
mod styles;
