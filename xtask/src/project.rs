//! Paths within the project.

use std::{
    env,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Context, Result};

/// The package in the workspace root, which is the web page.
pub const PAGE_PACKAGE: &str = "raft-workshop-page";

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

/// Returns Cargo's target directory, which variables and configuration files can change.
///
/// # Errors
/// Fails if Cargo cannot read the workspace.
pub fn target_dir() -> Result<PathBuf> {
    read_target_dir(&mut metadata_command(&root()))
}

fn metadata_command(workspace: &Path) -> Command {
    let mut command = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    command.current_dir(workspace).args(["metadata", "--no-deps", "--format-version=1"]);
    command
}

fn read_target_dir(metadata: &mut Command) -> Result<PathBuf> {
    let output = metadata.output().context("cannot start `cargo`")?;
    let json = String::from_utf8_lossy(&output.stdout);
    // A JSON library would delay every first command, for the sake of one string.
    let value = json.split_once(r#""target_directory":""#).and_then(|it| it.1.split_once(r#"",""#));
    let (path, _) = value.with_context(|| {
        format!("cannot find the target directory: {}", String::from_utf8_lossy(&output.stderr))
    })?;
    Ok(path.replace(r#"\""#, "\"").replace(r"\\", r"\").into())
}

/// Returns Trunk's staging directory when running as a build hook, and `dist/` otherwise.
pub fn page_dir() -> PathBuf {
    env::var_os("TRUNK_STAGING_DIR").map_or_else(dist_dir, PathBuf::from)
}

/// Returns the output directory of the release build.
pub fn dist_dir() -> PathBuf {
    root().join("dist")
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    #[test]
    fn the_target_directory_follows_cargos_configuration() -> Result<()> {
        let dir = test_support::programs::TempDir::new("target");
        let target = dir.0.join(r#"my "сборка"\new"#);
        fs::write(dir.0.join("Cargo.toml"), "[workspace]")?;
        fs::create_dir(dir.0.join(".cargo"))?;
        fs::write(dir.0.join(".cargo/config.toml"), format!("build.target-dir = {target:?}"))?;
        let mut command = metadata_command(&dir.0);
        command.env_remove("CARGO_TARGET_DIR").env_remove("CARGO_BUILD_TARGET_DIR");
        assert_eq!(read_target_dir(&mut command)?, target);
        Ok(())
    }
}
