//! Creates and unpacks archives with the system's `tar`. On Windows, `tar` also handles zip files.

use std::{
    env, fs,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Context, Result};

use crate::shell;

/// The file extension that this platform uses for the archive that contains the binary.
pub const EXTENSION: &str = if cfg!(windows) { "zip" } else { "tar.gz" };

/// Packs the directory `parent/name` into an archive. The archive's extension selects its format.
///
/// # Errors
/// Fails if `tar` is missing or fails.
pub fn pack(parent: &Path, name: &str, archive: &Path) -> Result<()> {
    shell::run(tar().arg("-acf").arg(archive).arg("-C").arg(parent).arg(name))
}

/// Unpacks an archive into a directory, which is created if necessary.
///
/// # Errors
/// Fails if `tar` is missing or fails.
pub fn unpack(archive: &Path, into: &Path) -> Result<()> {
    fs::create_dir_all(into).with_context(|| format!("cannot create {}", into.display()))?;
    shell::run(tar().arg("-xf").arg(archive).arg("-C").arg(into))
}

fn tar() -> Command {
    // On Windows, use the system's own `tar.exe`. The `tar` in PATH may be GNU tar from Git for
    // Windows, which cannot write zip files.
    let windows = env::var_os("SystemRoot").filter(|_| cfg!(windows)).map(PathBuf::from);
    let mut command =
        Command::new(windows.map_or_else(|| "tar".into(), |it| it.join("System32/tar.exe")));
    // Stop macOS from storing each file's extended attributes in an extra `._` file.
    command.env("COPYFILE_DISABLE", "1");
    command
}
