//! Detects whether a directory holds a release build of the current sources.
//!
//! The last step of a release build writes a *stamp*: a small file with hashes of the sources and
//! of the output. The stamp is no longer valid once the sources or the output change. Debug builds
//! write no stamp.

use std::path::{Path, PathBuf};
use std::{fs, io};

use sha2::{Digest, Sha256};

/// The name of the stamp file in the page's directory.
pub(crate) const FILE: &str = ".stamp";

/// The names of directories that do not affect the page. They are ignored at any depth.
const IGNORED: [&str; 7] = ["target", "dist", "tests", "benches", "docs", "cli", "node_modules"];

/// A file directly in the workspace root affects the page only if it has one of these extensions.
const ROOT_EXTENSIONS: [&str; 4] = ["toml", "lock", "html", "rs"];

/// A record of what went into a release build: the sources and the toolchain.
#[derive(Debug, PartialEq, Eq)]
pub struct Stamp {
    sources: u64,
    toolchain: u64,
}

impl Stamp {
    /// Computes the stamp for a build of the workspace at `root`. `toolchain` identifies the
    /// compiler, its flags and the steps that follow it.
    ///
    /// # Errors
    /// Fails if a source file cannot be read.
    pub fn new(root: &Path, toolchain: &str) -> io::Result<Self> {
        let toolchain = finish(Sha256::new_with_prefix(toolchain));
        Ok(Self { sources: hash(&sources(root)?)?, toolchain })
    }

    /// Reads the stamp in the directory `page`. Returns `None` if there is no stamp, or if the
    /// directory's files have changed since it was written.
    pub fn read(page: &Path) -> Option<Self> {
        let text = fs::read_to_string(page.join(FILE)).ok()?;
        let numbers: Option<Vec<u64>> = text.lines().map(|line| line.parse().ok()).collect();
        let [sources, toolchain, output] = numbers?[..] else { return None };
        let is_intact = hash(&entries(page).ok()?).ok()? == output;
        is_intact.then_some(Self { sources, toolchain })
    }

    /// Writes the stamp file into the directory `page`. The file also records a hash of the built
    /// files in that directory.
    ///
    /// # Errors
    /// Fails if the page cannot be read or the stamp cannot be written.
    pub fn write(&self, page: &Path) -> io::Result<()> {
        let Self { sources, toolchain } = self;
        let output = hash(&entries(page)?)?;
        fs::write(page.join(FILE), format!("{sources}\n{toolchain}\n{output}\n"))
    }

    /// Returns whether the build used the sources that are now in the workspace at `root`.
    pub(crate) fn is_current(&self, root: &Path) -> bool {
        sources(root).and_then(|paths| hash(&paths)).is_ok_and(|hash| hash == self.sources)
    }
}

/// Lists the files and directories in the workspace root that affect the page.
///
/// # Errors
/// Fails if the directory cannot be read.
pub fn sources(root: &Path) -> io::Result<Vec<PathBuf>> {
    let has_extension =
        |path: &Path| path.extension().is_some_and(|it| ROOT_EXTENSIONS.iter().any(|e| it == *e));
    let mut paths = entries(root)?;
    paths.retain(|path| path.is_dir() || has_extension(path));
    Ok(paths)
}

/// Lists a directory in sorted order. Skips ignored directories, and all hidden entries except
/// `.cargo`.
fn entries(dir: &Path) -> io::Result<Vec<PathBuf>> {
    let paths = fs::read_dir(dir)?.map(|entry| Ok(entry?.path()));
    let mut paths: Vec<PathBuf> = paths.collect::<io::Result<_>>()?;
    paths.retain(|path| {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        // Cargo's target directory can have any name, but it always contains `CACHEDIR.TAG`.
        let is_ignored = IGNORED.contains(&&*name) || path.join("CACHEDIR.TAG").exists();
        (name == ".cargo" || !name.starts_with('.')) && !is_ignored
    });
    paths.sort();
    Ok(paths)
}

/// Hashes the names and contents of files and directories. The result does not depend on the Rust
/// version, so the stamp in a source archive is valid on any machine.
fn hash(paths: &[PathBuf]) -> io::Result<u64> {
    let mut hasher = Sha256::new();
    for path in paths {
        let content = if path.is_dir() {
            hash(&entries(path)?)?
        } else {
            finish(Sha256::new_with_prefix(fs::read(path)?))
        };
        hasher.update(path.file_name().unwrap_or_default().as_encoded_bytes());
        hasher.update(content.to_le_bytes());
    }
    Ok(finish(hasher))
}

/// Returns the first 64 bits of a hash.
fn finish(hasher: Sha256) -> u64 {
    hasher.finalize()[..8].iter().fold(0, |number, byte| number << 8 | u64::from(*byte))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::build::fixture::Workspace;

    impl Workspace {
        /// Fakes a release build by writing a few files and a stamp to `dist/`.
        pub(crate) fn build(&self) {
            self.write("dist/index.html", "release");
            self.write("dist/texts/en.txt", "texts");
            let stamp = Stamp::new(&self.0, "cargo 1").expect("the sources are readable");
            stamp.write(&self.0.join("dist")).expect("the stamp is writable");
        }
    }

    #[test]
    fn only_page_sources_affect_the_stamp() {
        let workspace = Workspace::new("stamp-sources");
        workspace.build();
        let stamp = Stamp::read(&workspace.0.join("dist")).expect("the page is stamped");
        let unrelated =
            ["src/tests/a.rs", "README.md", "a.rooms", "cli/a.rs", "out/CACHEDIR.TAG", ".git/HEAD"];
        for name in unrelated {
            workspace.write(name, "new");
            assert!(stamp.is_current(&workspace.0), "{name}");
        }
        for name in ["src/lib.rs", "static/a.css", "index.html", "Cargo.lock", ".cargo/a.toml"] {
            let before = Stamp::new(&workspace.0, "").expect("the sources are readable");
            workspace.write(name, "new");
            assert!(!before.is_current(&workspace.0), "{name}");
        }
    }

    #[test]
    fn the_toolchain_is_recorded() {
        let workspace = Workspace::new("stamp-settings");
        workspace.build();
        let stamp = Stamp::read(&workspace.0.join("dist"));
        let with = |toolchain| Stamp::new(&workspace.0, toolchain).ok();
        assert_eq!(stamp, with("cargo 1"));
        assert_ne!(stamp, with("cargo 2"));
    }
}
