//! Structural checks of the workspace's source code.
//!
//! Cargo forbids dependency cycles between crates but allows them between the modules of one crate.
//! [`file_cycles`] and [`dir_cycles`] find the cycles within a crate, and [`functions_in`] measures
//! function lengths so that a test can limit them. This crate's tests run the checks on every
//! package, and also verify the paths and links in the documentation.

mod cycles;
mod functions;
mod graph;
mod paths;

use std::fs;
use std::path::{Path, PathBuf};

pub use cycles::{dir_cycles, file_cycles};
pub use functions::{Function, functions_in, functions_under};
pub use graph::Files;

/// Returns the directories of all packages in the workspace.
///
/// # Panics
/// Panics if the workspace has moved since this crate was built.
#[must_use]
pub fn packages() -> Vec<PathBuf> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let mut packages = ["", "cli", "xtask"].map(|package| root.join(package)).to_vec();
    for parent in ["crates", "tests", "tools"] {
        let entries = fs::read_dir(root.join(parent)).expect("the directory can be listed");
        let dirs = entries.map(|entry| entry.expect("the entry can be read").path());
        packages.extend(dirs.filter(|dir| dir.join("Cargo.toml").is_file()));
    }
    packages
}
