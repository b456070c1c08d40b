//! The default location of the room store.

use std::path::{Path, PathBuf};
use std::{env, fs, process};

use anyhow::{Context, Result};

/// The default name of the store file.
const FILE_NAME: &str = "raft-workshop.rooms";

/// Returns the default path of the store file. The file is in the current directory if it already
/// exists there or can be created there. Otherwise it is in the user's data directory.
///
/// # Errors
/// Fails if neither directory is writable.
pub fn default_path() -> Result<PathBuf> {
    if Path::new(FILE_NAME).exists() || is_current_directory_writable() {
        return Ok(FILE_NAME.into());
    }
    let dir = data_directory().map(|data| data.join("raft-workshop"));
    let dir = dir.filter(|dir| fs::create_dir_all(dir).is_ok()).context(
        "cannot store rooms: neither the current directory nor the user's data directory is \
         writable; choose a file with --rooms",
    )?;
    Ok(dir.join(FILE_NAME))
}

/// Tries to create a file in the current directory, and returns whether that worked. Checking the
/// permission bits instead would miss ACLs and read-only mounts.
fn is_current_directory_writable() -> bool {
    let probe = format!(".{FILE_NAME}-{}", process::id());
    let is_writable = fs::File::create_new(&probe).is_ok();
    if is_writable {
        let _ = fs::remove_file(probe);
    }
    is_writable
}

fn data_directory() -> Option<PathBuf> {
    let variable = |name| env::var_os(name).map(PathBuf::from).filter(|path| path.is_absolute());
    variable("XDG_DATA_HOME").or_else(|| match env::consts::OS {
        "windows" => variable("LOCALAPPDATA"),
        "macos" => Some(env::home_dir()?.join("Library/Application Support")),
        _ => Some(env::home_dir()?.join(".local/share")),
    })
}
