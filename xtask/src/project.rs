//! Paths within the project.

use std::{env, path::PathBuf};

/// Returns the workspace root.
pub fn root() -> PathBuf {
    // Prefer the path that `cargo run` sets at run time, which is right even if the checkout has
    // moved. Fall back to the compile-time path if the binary is run directly.
    let package = env::var_os("CARGO_MANIFEST_DIR")
        .map_or_else(|| PathBuf::from(env!("CARGO_MANIFEST_DIR")), PathBuf::from);
    match package.parent() {
        Some(root) => root.to_path_buf(),
        None => package,
    }
}

/// Returns Cargo's target directory.
pub fn target_dir() -> PathBuf {
    root().join(env::var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into()))
}

/// Returns Trunk's staging directory when running as a build hook, and `dist/` otherwise.
pub fn page_dir() -> PathBuf {
    env::var_os("TRUNK_STAGING_DIR").map_or_else(dist_dir, PathBuf::from)
}

/// Returns the output directory of the release build.
pub fn dist_dir() -> PathBuf {
    root().join("dist")
}
