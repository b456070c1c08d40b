//! Writes the release files: archives with the binary, the static site and the sources, the
//! single-file page, and their checksums.

use std::{
    env::consts::{ARCH, EXE_SUFFIX, OS},
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Context, Result};
use static_site::build::{embed, fingerprint::sha256};

use super::{archive, source};
use crate::{dist, project, shell};

/// The name of the binary.
pub const PROGRAM: &str = "raft-workshop";

/// The license files in the workspace root.
const LICENSES: [&str; 2] = ["LICENSE-APACHE", "LICENSE-MIT"];

/// The supported shells, each paired with the file name of its completion script.
const COMPLETIONS: [(&str, &str); 4] = [
    ("bash", "raft-workshop.bash"),
    ("zsh", "_raft-workshop"),
    ("fish", "raft-workshop.fish"),
    ("powershell", "raft-workshop.ps1"),
];

/// The names of a release's files.
pub struct Release {
    /// The directory that holds the files.
    pub dir: PathBuf,
    /// The top-level directory inside the archive that contains the binary.
    pub binary_name: String,
    /// The top-level directory inside the archive that contains the static site.
    pub site_name: String,
    /// The top-level directory inside the archive that contains the sources.
    pub source_name: String,
}

impl Release {
    /// Derives the file names from the version and the current platform.
    pub fn new(dir: PathBuf, version: &str) -> Self {
        let binary_name = format!("{PROGRAM}-{version}-{OS}-{ARCH}");
        let [site_name, source_name] =
            ["site", "source"].map(|it| format!("{PROGRAM}-{version}-{it}"));
        Self { dir, binary_name, site_name, source_name }
    }

    /// Returns the path of the binary's archive.
    pub fn binary_archive(&self) -> PathBuf {
        self.dir.join(format!("{}.{}", self.binary_name, archive::EXTENSION))
    }

    /// Returns the path of the static site's archive.
    pub fn site_archive(&self) -> PathBuf {
        self.dir.join(format!("{}.tar.gz", self.site_name))
    }

    /// Returns the path of the source archive.
    pub fn source_archive(&self) -> PathBuf {
        self.dir.join(format!("{}.tar.gz", self.source_name))
    }

    /// Clears the release directory and writes the release files into it. `binary` is the path to
    /// the built binary, and `page` is the directory that holds the built page.
    ///
    /// # Errors
    /// Fails if a file cannot be read or written, or the binary does not run.
    pub fn write(&self, binary: &Path, page: &Path) -> Result<()> {
        if self.dir.exists() {
            fs::remove_dir_all(&self.dir)?;
        }
        let staging = self.dir.join("staging");
        let (binary_dir, site) = (staging.join(&self.binary_name), staging.join(&self.site_name));
        fs::create_dir_all(binary_dir.join("completions"))?;
        copy(binary, &binary_dir.join(format!("{PROGRAM}{EXE_SUFFIX}")))?;
        for (name, file) in COMPLETIONS {
            let script = shell::output(Command::new(binary).args(["completions", name]));
            let script = script.with_context(|| format!("cannot generate {name} completions"))?;
            fs::write(binary_dir.join("completions").join(file), script)?;
        }
        embed::copy(page, &site).context("cannot copy the page")?;
        add_licenses(&binary_dir)?;
        add_licenses(&site)?;
        archive::pack(&staging, &self.binary_name, &self.binary_archive())?;
        archive::pack(&staging, &self.site_name, &self.site_archive())?;
        source::copy_workspace(&project::root(), &staging.join(&self.source_name))?;
        archive::pack(&staging, &self.source_name, &self.source_archive())?;
        fs::remove_dir_all(staging)?;
        copy(&page.join(dist::SINGLE_FILE), &self.dir.join(dist::SINGLE_FILE))?;
        fs::write(self.dir.join("SHA256SUMS"), checksums(&self.dir)?)?;
        Ok(())
    }
}

/// Creates `dir/licenses` and copies the project's licenses and the font's license into it.
fn add_licenses(dir: &Path) -> Result<()> {
    let (root, dir) = (project::root(), dir.join("licenses"));
    fs::create_dir_all(&dir)?;
    LICENSES.iter().try_for_each(|name| copy(&root.join(name), &dir.join(name)))?;
    copy(&root.join("static/fonts/LICENSE-OFL.txt"), &dir.join("LICENSE-SOURCE-SANS"))
}

fn copy(from: &Path, to: &Path) -> Result<()> {
    fs::copy(from, to).map(drop).with_context(|| format!("cannot copy {}", from.display()))
}

/// Returns the checksums of a directory's files in the format of `sha256sum`.
fn checksums(dir: &Path) -> Result<String> {
    let mut paths = fs::read_dir(dir)?.map(|it| Ok(it?.path())).collect::<Result<Vec<_>>>()?;
    paths.sort();
    let line = |path: &PathBuf| {
        let name = path.file_name().unwrap_or_default().display();
        Ok(format!("{}  {name}\n", sha256(fs::read(path)?)))
    };
    paths.iter().map(line).collect()
}

#[cfg(test)]
mod tests {
    use test_support::programs::TempDir;

    use super::*;

    #[test]
    fn checksums_have_the_format_of_sha256sum() -> Result<()> {
        let dir = TempDir::new("checksums");
        fs::write(dir.0.join("a.tar.gz"), "abc")?;
        // The example from FIPS 180-2.
        let hash = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";
        assert_eq!(checksums(&dir.0)?, format!("{hash}  a.tar.gz\n"));
        Ok(())
    }
}
