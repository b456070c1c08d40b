//! The commands that Trunk runs for each build of the page. `Trunk.toml` registers them.

mod css;
mod guard;
pub mod pack;
pub mod split;
mod styles;
