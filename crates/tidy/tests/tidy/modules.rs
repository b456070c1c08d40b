//! Checks that every module with submodules is a `mod.rs` in its directory.

use std::fs;
use std::path::{Path, PathBuf};

/// Returns the Rust files under `dir` that sit next to a directory of the same name.
fn files_beside_their_dirs(dir: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(dir).expect("the folder can be read");
    let paths = entries.map(|entry| entry.expect("an entry can be read").path());
    let dirs = paths.filter(|path| path.is_dir()).flat_map(|inner| {
        let file = inner.with_extension("rs");
        files_beside_their_dirs(&inner).into_iter().chain(file.is_file().then_some(file))
    });
    dirs.collect()
}

#[test]
fn modules_with_submodules_use_mod_rs() {
    let sources = tidy::packages().into_iter().map(|package| package.join("src"));
    let sources: Vec<PathBuf> = sources.filter(|src| src.is_dir()).collect();
    assert!(sources.len() > 12, "found too few packages");
    let found: Vec<PathBuf> = sources.iter().flat_map(|src| files_beside_their_dirs(src)).collect();
    assert!(found.is_empty(), "move these into their folders as `mod.rs`: {found:#?}");
}
