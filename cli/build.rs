//! Embeds the built web page in release binaries, if `dist/` exists.

use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed=build.rs");
    let mut files = String::new();
    // Debug builds and tests use `serve --dir` instead.
    if env::var("PROFILE").is_ok_and(|profile| profile == "release") {
        // If the folder does not exist yet, Cargo reruns this script on every build.
        println!("cargo::rerun-if-changed=../dist");
        let dist = fs::canonicalize("../dist").unwrap_or_default();
        if dist.join("index.html").is_file() {
            add(&dist, "", &mut files)?;
        }
    }
    let folder = PathBuf::from(env::var_os("OUT_DIR").unwrap_or_default());
    fs::write(folder.join("page.rs"), format!("&[{files}]"))
}

/// Appends a `(path, contents)` pair to `files` for every file below `folder`.
fn add(folder: &Path, prefix: &str, files: &mut String) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let (name, path) =
            (format!("{prefix}{}", entry.file_name().to_string_lossy()), entry.path());
        if entry.file_type()?.is_dir() {
            add(&path, &format!("{name}/"), files)?;
        } else {
            let _ = write!(files, "({name:?}, include_bytes!({path:?})),");
        }
    }
    Ok(())
}
