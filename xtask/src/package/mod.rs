//! `cargo xtask package`: builds and checks the release files.

mod archive;
mod files;
mod source;
mod verify;

use std::{env::consts::EXE_SUFFIX, fs, path::PathBuf, process::Command};

use anyhow::{Context, Result, ensure};
use lexopt::{Arg, ValueExt};
use static_site::build::embed::NO_PAGE_VARIABLE;

use self::files::{PROGRAM, Release};
use crate::{
    dist, project, shell,
    tools::{toolbox::Toolbox, trunk},
};

/// Builds the page and the binary, and writes the release files into `target/release-files/`.
///
/// # Errors
/// Fails if an argument is invalid, the tag does not match the version, or a build or check fails.
pub fn run(mut arguments: lexopt::Parser) -> Result<()> {
    while let Some(argument) = arguments.next()? {
        match argument {
            Arg::Long("tag") => check_tag(&arguments.value()?.string()?)?,
            other => return Err(other.unexpected().into()),
        }
    }
    dist::build(&Toolbox::with(trunk::NEEDS_RELEASE)?)?;
    let mut build = shell::cargo();
    build.args(["build", "--release", "--locked", "--package", "raft-workshop-cli"]);
    shell::run(build.env_remove(NO_PAGE_VARIABLE))?;
    package("release", project::target_dir()?.join("release-files"))
}

/// Packages the debug binary and `dist/`, and checks the result. The binary and the page must
/// already be built. This tests the packaging without a release build of the binary.
///
/// # Errors
/// Fails if packaging or a check fails.
pub fn smoke_test() -> Result<()> {
    package("debug", project::target_dir()?.join("tmp/release-files"))
}

/// Packages the binary that was built with this Cargo profile, and checks the result.
fn package(profile: &str, dir: PathBuf) -> Result<()> {
    let binary = project::target_dir()?.join(profile).join(format!("{PROGRAM}{EXE_SUFFIX}"));
    let reported = shell::output(Command::new(&binary).arg("--version"));
    let reported = reported.with_context(|| format!("cannot run {}", binary.display()))?;
    ensure!(reported.contains(VERSION), "the binary reports {reported}, not version {VERSION}");
    let release = Release::new(dir, VERSION);
    release.write(&binary, &project::dist_dir()).context("cannot write the release files")?;
    verify::run(&release, profile == "release")?;
    say!("Wrote and checked these files in {}:", release.dir.display());
    for entry in fs::read_dir(&release.dir)? {
        let entry = entry?;
        say!("{:>10}  {}", entry.metadata()?.len(), entry.file_name().display());
    }
    Ok(())
}

/// The workspace's version.
const VERSION: &str = env!("CARGO_PKG_VERSION");

fn check_tag(tag: &str) -> Result<()> {
    ensure!(
        tag.strip_prefix('v') == Some(VERSION),
        "the tag `{tag}` does not match the version in Cargo.toml; expected `v{VERSION}`"
    );
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_tag_must_name_the_version() {
        check_tag(&format!("v{VERSION}")).expect("the tag matches");
        for tag in ["v99.0.0", VERSION, "main"] {
            check_tag(tag).expect_err(tag);
        }
    }
}
