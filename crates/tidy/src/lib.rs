//! Structural checks of the code itself, which keep it easy to work in.
//!
//! Cargo keeps the arrows between crates. Inside a crate nothing does: [`file_cycles`] finds the files
//! that use each other in a circle, which nobody can read one after the other. [`Items`] are the types
//! and functions of some files. The tests of this crate look at all crates of the project.

mod cycles;
mod graph;
mod items;
mod paths;

use std::fs;
use std::path::{Path, PathBuf};

pub use cycles::{file_cycles, folder_cycles};
pub use graph::Files;
pub use items::{Function, Item, Items};

/// The folders of all packages of the project.
///
/// # Panics
/// If the project is not where this crate was built.
#[must_use]
pub fn packages() -> Vec<PathBuf> {
    let top = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let crates = fs::read_dir(top.join("crates")).expect("the crates can be listed");
    let crates = crates.map(|entry| entry.expect("a crate can be read").path());
    crates.chain(["", "cli", "xtask"].map(|package| top.join(package))).collect()
}
