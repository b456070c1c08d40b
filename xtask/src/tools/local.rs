//! The build tools in the workspace's `tools` directory.
//!
//! If xtask linked their code, every command would wait for it to compile. A new text would also make a hook
//! replace the running xtask, which Windows does not allow.

use std::{path::PathBuf, process::Command};

use anyhow::Result;

use crate::{project, shell};

/// The Cargo profile of the tools, and the directory of their binaries.
const PROFILE: &str = "tools";

/// Builds a package's programs, and returns the directory that has them.
///
/// # Errors
/// Fails if the build does.
pub fn build(package: &str) -> Result<PathBuf> {
    shell::run(shell::cargo().args(["build", "--profile", PROFILE, "--package", package]))?;
    Ok(project::target_dir()?.join(PROFILE))
}

/// Returns the command that builds and runs one of a package's programs.
pub fn command(package: &str, program: &str) -> Command {
    let mut command = shell::cargo();
    command.args([
        "run",
        "--quiet",
        "--profile",
        PROFILE,
        "--package",
        package,
        "--bin",
        program,
        "--",
    ]);
    command
}
