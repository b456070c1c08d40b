//! Hashes the sources to detect whether `dist/` is up to date. Trunk has no such check: it
//! optimizes every module on each build, which takes over a minute.

use std::{
    fs, io,
    path::{Path, PathBuf},
};

use sha2::{Digest, Sha256};

/// The directories that do not affect the page. Hidden entries are skipped too, except for
/// `.cargo`.
const IGNORED: [&str; 6] = ["target", "dist", "tests", "benches", "docs", "cli"];

/// Hashes the names and contents of all files under `folder`.
pub(super) fn of(folder: &Path) -> io::Result<Vec<u8>> {
    let entries = fs::read_dir(folder)?.map(|entry| Ok(entry?.path()));
    let mut paths: Vec<PathBuf> = entries.collect::<io::Result<_>>()?;
    paths.sort();
    let mut hash = Sha256::new();
    for path in paths {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        if (name == ".cargo" || !name.starts_with('.')) && !IGNORED.contains(&&*name) {
            hash.update(name.as_bytes());
            hash.update(if path.is_dir() { of(&path)? } else { fs::read(&path)? });
        }
    }
    Ok(hash.finalize().to_vec())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn changes_with_sources_but_not_with_tests() -> io::Result<()> {
        let root = std::env::temp_dir().join(format!("raft-workshop-stamp-{}", std::process::id()));
        let with = |folder: &str, text: &str| {
            fs::create_dir_all(root.join(folder))?;
            fs::write(root.join(folder).join("a.rs"), text)?;
            of(&root)
        };
        let first = with("crate/src", "one")?;
        assert_eq!(with("crate/tests", "one")?, first);
        assert_ne!(with("crate/src", "two")?, first);
        fs::remove_dir_all(&root)
    }
}
