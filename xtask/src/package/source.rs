//! Assembles the source archive: the workspace with the built page, from which `cargo install`
//! needs no other tool.

use std::{fs, path::Path};

use anyhow::{Context, Result};

/// The files in the workspace root that belong in the archive start or end with one of these.
const ROOT_FILES: [&str; 8] =
    ["LICENSE-", ".gitignore", ".html", ".jsonc", ".lock", ".md", ".rs", ".toml"];

/// The hidden entries that belong in the archive.
const HIDDEN: [&str; 5] = [".cargo", ".ci", ".github", ".gitignore", ".stamp"];

/// Copies the workspace at `root` into the new directory `to`, with `dist/` but without other build
/// output.
///
/// # Errors
/// Fails if a file cannot be copied.
pub fn copy_workspace(root: &Path, to: &Path) -> Result<()> {
    let is_source =
        |name: &str| ROOT_FILES.iter().any(|it| name.starts_with(it) || name.ends_with(it));
    copy_dir(root, to, &is_source)
}

fn copy_dir(from: &Path, to: &Path, wants_file: &dyn Fn(&str) -> bool) -> Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let (path, name) = entry.map(|it| (it.path(), it.file_name().display().to_string()))?;
        let is_output = ["target", "node_modules"].contains(&name.as_str())
            || path.join("CACHEDIR.TAG").exists();
        if is_output || (name.starts_with('.') && !HIDDEN.contains(&name.as_str())) {
            continue;
        }
        if path.is_dir() {
            copy_dir(&path, &to.join(name), &|_| true)?;
        } else if wants_file(&name) {
            fs::copy(&path, to.join(name)).with_context(|| path.display().to_string())?;
        }
    }
    Ok(())
}
