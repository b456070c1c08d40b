//! Installs missing prerequisites.
//!
//! Every installation prints what it is doing and how long it may take. A tool is built in a
//! scratch directory and only moved into place once it works, so an interrupted installation is
//! never mistaken for a complete one.

use std::{
    env,
    fs::{self, File},
    path::{Path, PathBuf},
    process::Command,
    sync::OnceLock,
    time::Instant,
};

use anyhow::{Context, Result, anyhow, bail};
use static_site::build::embed::OFFLINE_VARIABLE;

use super::{
    Component, Font, SystemPackage, Tool, ToolSource, platform::Platform, prebuilt, tool_dir,
};
use crate::shell;

/// The hint that is shown when a download fails.
const NETWORK_HINT: &str = "see the output above; if you are offline, connect and try again";

/// Cargo settings that make a tool compile quickly. They turn optimization off, because most of a
/// tool's code does not benefit from it.
const FAST_BUILD_SETTINGS: [(&str, &str); 3] = [
    ("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0"),
    ("CARGO_PROFILE_RELEASE_LTO", "off"),
    ("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16"),
];

/// The oldest major version of Node.js that the project supports.
const NODE_VERSION: u32 = 26;

/// Ensures that a compilation target is installed.
///
/// # Errors
/// Fails if it is missing and rustup cannot add it.
pub fn target(target: &str) -> Result<()> {
    let library =
        shell::output(Command::new("rustc").args(["--print", "target-libdir", "--target", target]));
    if library.is_some_and(|path| Path::new(path.trim()).is_dir()) {
        return Ok(());
    }
    rustup(&format!("the {target} target"), &["target", "add", target])
}

/// Ensures that a toolchain component is installed.
///
/// # Errors
/// Fails if it is missing and rustup cannot add it.
pub fn component(component: &Component) -> Result<()> {
    if shell::succeeds(shell::cargo().args([component.subcommand, "--version"])) {
        return Ok(());
    }
    rustup(component.name, &["component", "add", component.name])
}

fn rustup(display_name: &str, arguments: &[&str]) -> Result<()> {
    run_rustup(shell::find("rustup"), display_name, arguments)
}

fn run_rustup(rustup: Option<PathBuf>, display_name: &str, arguments: &[&str]) -> Result<()> {
    let command = format!("rustup {}", arguments.join(" "));
    if is_offline() {
        bail!("{display_name} is missing and Cargo is offline; run `{command}` with a network");
    }
    let Some(rustup) = rustup else {
        bail!(
            "{display_name} is missing; install Rust from https://rustup.rs, then run `{command}`"
        );
    };
    say!("Adding {display_name} with rustup (one time, a few seconds).");
    shell::run(Command::new(rustup).args(arguments))
        .map_err(|_| anyhow!("cannot add {display_name}; run `{command}` and try again"))
}

/// Ensures that a system package is installed.
///
/// # Errors
/// Fails if the package is missing and we cannot install it. We can only install packages when
/// running as root on Debian or Ubuntu.
pub fn system(system: &SystemPackage) -> Result<()> {
    let platform = Platform::current();
    let packages = platform.packages(system);
    if system.find().is_none() && !packages.is_empty() && can_install(platform) {
        apt_install(packages)?;
    }
    require(system)
}

/// Makes a system package available without installing it, and returns the directories to prepend
/// to `PATH`.
///
/// With apt, this downloads the package and unpacks it into the tool directory. It does so even if
/// the package is installed, because the installed copy may lack a module that the tests need, such
/// as Brotli support in nginx. On other systems, the program must already be installed.
///
/// # Errors
/// Fails if apt cannot download the package. On a system without apt, fails if the program is
/// missing.
pub fn unpacked(system: &SystemPackage) -> Result<Vec<PathBuf>> {
    let platform = Platform::current();
    if !platform.uses_apt() {
        return require(system).map(|()| Vec::new());
    }
    let (display_name, packages) = (system.display_name, platform.packages(system));
    let home = tool_dir()?.join(packages.join("+"));
    let scratch = Scratch::next_to(&home)?;
    let _lock = scratch.lock()?;
    if !home.is_dir() {
        say!("Unpacking {display_name} into {} (one time, a few seconds).", home.display());
        unpack(packages, &scratch).with_context(|| {
            format!(
                "cannot download {display_name}; check the network and run `sudo apt-get update`"
            )
        })?;
        scratch.move_to(&home)?;
    }
    Ok(vec![home.join("usr/bin"), home.join("usr/sbin")])
}

fn unpack(packages: &[&str], scratch: &Scratch) -> Result<()> {
    if shell::is_root() {
        update_package_lists()?;
    }
    remove(&scratch.staging)?;
    remove(&scratch.build)?;
    fs::create_dir_all(&scratch.build)?;
    let mut download = Command::new("apt-get");
    shell::run(download.args(["download", "--quiet"]).args(packages).current_dir(&scratch.build))?;
    for package in fs::read_dir(&scratch.build)? {
        let package = package?.path();
        shell::run(Command::new("dpkg-deb").arg("--extract").arg(package).arg(&scratch.staging))?;
    }
    Ok(())
}

/// Returns a warning if the output of `node --version` shows that Node.js is too old.
pub fn node_warning(reported: &str) -> Option<String> {
    let major: u32 = reported.trim_start_matches('v').split('.').next()?.parse().ok()?;
    (major < NODE_VERSION).then(|| {
        format!(
            "warning: Node.js {major} is too old, so the tools from npm may fail; install version \
             {NODE_VERSION} or later from https://nodejs.org"
        )
    })
}

fn require(system: &SystemPackage) -> Result<()> {
    let names = system.programs.join("` or `");
    system.find().map(drop).with_context(|| format!("no `{names}` in PATH"))
}

/// Ensures that some installed font covers `font.language`. This only works on Debian and Ubuntu.
/// On other systems it does nothing, and a browser test fails if there is no such font.
///
/// # Errors
/// Fails if the font is missing and cannot be installed.
pub fn font(font: &Font) -> Result<()> {
    let platform = Platform::current();
    let found = shell::output(Command::new("fc-list").arg(format!(":lang={}", font.language)));
    if !platform.uses_apt() || found.is_some_and(|fonts| !fonts.is_empty()) {
        return Ok(());
    }
    if !can_install(platform) {
        bail!("fontconfig lists none for {}", font.language);
    }
    apt_install(font.packages)
}

fn can_install(platform: Platform) -> bool {
    platform.uses_apt() && shell::is_root()
}

fn apt_install(packages: &[&str]) -> Result<()> {
    say!("Installing {} with apt-get (one time, up to 2 minutes).", packages.join(" "));
    let install = ["install", "--quiet", "--yes", "--no-install-recommends"];
    update_package_lists()
        .and_then(|()| apt_get(&[&install, packages].concat()))
        .context(NETWORK_HINT)
}

/// Runs `apt-get update`, at most once per process. A fresh machine has no package lists.
fn update_package_lists() -> Result<()> {
    static UPDATED: OnceLock<()> = OnceLock::new();
    if UPDATED.get().is_none() {
        apt_get(&["update", "--quiet"])?;
        let _ = UPDATED.set(());
    }
    Ok(())
}

fn apt_get(arguments: &[&str]) -> Result<()> {
    shell::run(Command::new("apt-get").args(arguments).env("DEBIAN_FRONTEND", "noninteractive"))
}

/// Installs a tool into `home`, the directory for this version of the tool.
///
/// # Errors
/// Fails if the tool cannot be downloaded or built, or does not run afterwards.
pub fn tool(tool: &Tool, version: &str, home: &Path) -> Result<()> {
    let scratch = Scratch::next_to(home)?;
    let _lock = scratch.lock()?;
    // A process in another checkout may have installed the tool while we waited for the lock.
    if tool.is_installed_in(home, version) {
        return Ok(());
    }
    say!(
        "Installing {} {}, which {}, into {} (one time, {}).",
        tool.name,
        tool.range().unwrap_or_else(|| version.to_owned()),
        tool.purpose,
        home.display(),
        tool.install_time
    );
    let start = Instant::now();
    fetch(tool, version, &scratch)
        .with_context(|| format!("cannot install {} {version}", tool.name))?;
    if !tool.is_installed_in(&scratch.staging, version) {
        bail!("{} was installed but does not report version {version}", tool.name);
    }
    scratch.move_to(home)?;
    say!("Installed {} in {} s.", tool.name, start.elapsed().as_secs());
    Ok(())
}

/// Downloads or builds a tool into the staging directory.
fn fetch(tool: &Tool, version: &str, scratch: &Scratch) -> Result<()> {
    let installers = prebuilt::installers(tool, version, &scratch.staging);
    if !is_offline() && fetch_prebuilt(installers, tool, version, scratch)? {
        return Ok(());
    }
    scratch.clear()?;
    match tool.source {
        ToolSource::Crate { features, optimized, .. } => {
            let install = |lock: Option<&str>| {
                let mut command = cargo_install(tool.name, version, features, scratch);
                command.args(tool.programs.iter().flat_map(|program| ["--bin", program]));
                for package in optimized {
                    command.arg(format!("--config=profile.release.package.{package}.opt-level=1"));
                }
                shell::run(command.args(lock))
            };
            build_crate(tool, version, scratch, install)
        }
        ToolSource::Npm => {
            let mut command = npm_install(tool.name, version, &scratch.staging);
            shell::run(command.args(is_offline().then_some("--offline"))).context(NETWORK_HINT)
        }
    }
}

/// Builds a tool by calling `install` with Cargo's option for the lock file, if any. The error says
/// whether the download or the compilation failed.
fn build_crate(
    tool: &Tool,
    version: &str,
    scratch: &Scratch,
    install: impl Fn(Option<&str>) -> Result<()>,
) -> Result<()> {
    let mut result = install(Some("--locked"));
    // A registry mirror may lack a version that the lock file names.
    if result.is_err() && !scratch.has_started_compiling() {
        say!("warning: cannot download {} with its lock file; trying without it", tool.name);
        result = install(None);
    }
    match result {
        Err(_) if scratch.has_started_compiling() => bail!(
            "it was downloaded but does not compile here; see the compiler's error above. Fix that \
             error, or choose another C compiler with `CC` if C code failed{}",
            prebuilt::advice(tool, version)
        ),
        result => result.context(NETWORK_HINT),
    }
}

/// Runs the installers until one provides a binary that works on this system, and returns whether
/// one did.
fn fetch_prebuilt(
    installers: Vec<Command>,
    tool: &Tool,
    version: &str,
    scratch: &Scratch,
) -> Result<bool> {
    for mut installer in installers {
        // micromamba rejects a directory that exists, even an empty one.
        remove(&scratch.staging)?;
        if shell::succeeds(&mut installer) && tool.is_installed_in(&scratch.staging, version) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Returns whether Cargo has been told not to use the network. The other installers then do not use
/// it either.
fn is_offline() -> bool {
    env::var_os(OFFLINE_VARIABLE).is_some_and(|value| value == "true")
}

/// Returns the `cargo install` command, which enables only the given features.
fn cargo_install(name: &str, version: &str, features: &str, scratch: &Scratch) -> Command {
    let mut command = shell::cargo();
    command.args(["install", name, "--version", version, "--no-default-features"]);
    command.args(["--features", features]);
    command.arg("--root").arg(&scratch.staging).arg("--target-dir").arg(&scratch.build);
    command.envs(FAST_BUILD_SETTINGS);
    // Suppresses Cargo's advice to add the scratch directory to PATH.
    shell::prepend_path(&mut command, &[scratch.staging.join("bin")]);
    command
}

fn npm_install(name: &str, version: &str, dir: &Path) -> Command {
    let mut command = shell::command("npm");
    command.args(["install", "--ignore-scripts", "--no-audit", "--no-fund", "--loglevel=error"]);
    command.arg("--prefix").arg(dir).arg(format!("{name}@{version}"));
    command.current_dir(dir);
    command
}

/// The temporary paths used while installing one tool. They are in `.partial`, next to the tool's
/// final directory.
struct Scratch {
    /// The directory in which the tool is assembled.
    staging: PathBuf,
    /// The directory for apt's downloads or Cargo's build output. If a Cargo build is interrupted,
    /// the next attempt reuses that output.
    build: PathBuf,
    lock: PathBuf,
}

impl Scratch {
    fn next_to(home: &Path) -> Result<Scratch> {
        let name = home.file_name().context("the tool directory has no name")?;
        let dir = home.with_file_name(".partial");
        fs::create_dir_all(&dir)
            .with_context(|| format!("cannot create the tool directory {}", dir.display()))?;
        let with_suffix = |suffix| {
            let mut name = name.to_os_string();
            name.push(suffix);
            dir.join(name)
        };
        Ok(Scratch {
            staging: with_suffix(""),
            build: with_suffix(".build"),
            lock: with_suffix(".lock"),
        })
    }

    /// Takes the installation lock, waiting if another process is installing the same tool.
    /// Dropping the returned file releases the lock.
    fn lock(&self) -> Result<File> {
        File::create(&self.lock)
            .and_then(|file| file.lock().map(|()| file))
            .with_context(|| format!("cannot lock {}", self.lock.display()))
    }

    /// Returns whether Cargo has begun to compile, which it does after all downloads.
    fn has_started_compiling(&self) -> bool {
        self.build.join("release").is_dir()
    }

    /// Creates the staging directory, or empties it.
    fn clear(&self) -> Result<()> {
        remove(&self.staging)?;
        fs::create_dir_all(&self.staging)
            .with_context(|| format!("cannot create {}", self.staging.display()))
    }

    /// Moves the finished tool into place and cleans up.
    fn move_to(&self, home: &Path) -> Result<()> {
        remove(home)?;
        fs::rename(&self.staging, home)
            .with_context(|| format!("cannot move the finished tool to {}", home.display()))?;
        remove(&self.build)
    }
}

/// Removes a directory if it exists.
fn remove(dir: &Path) -> Result<()> {
    if !dir.exists() {
        return Ok(());
    }
    fs::remove_dir_all(dir).with_context(|| format!("cannot remove {}", dir.display()))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Fetches Trunk 1.2.3 without micromamba, and with a fake `cargo-binstall` that installs
    /// `program` and exits with `code`.
    #[cfg(unix)]
    fn fetches_with_binstall(program: &str, code: u8) -> Result<bool> {
        let dir = test_support::programs::TempDir::new("binstall");
        let scratch = Scratch::next_to(&dir.0.join("trunk"))?;
        let script = format!(
            r#"test "$1 $2" = "trunk@1.2.3 --root" && mkdir "$3" "$3/bin" && cd "$3/bin" || exit 9
               printf '#!/bin/sh\n{program}' > trunk; chmod +x trunk; exit {code}"#
        );
        fs::write(dir.0.join("cargo-binstall"), script)?;
        let fake = |real: &Command| {
            let mut command = Command::new("sh");
            command.arg(dir.0.join(real.get_program())).args(real.get_args());
            command
        };
        let tool = &crate::tools::TRUNK;
        let installers = prebuilt::installers(tool, "1.2.3", &scratch.staging);
        fetch_prebuilt(installers.iter().map(fake).collect(), tool, "1.2.3", &scratch)
    }

    #[cfg(unix)]
    #[test]
    fn only_a_working_prebuilt_binary_replaces_compilation() -> Result<()> {
        assert!(fetches_with_binstall("echo trunk 1.2.3", 0)?);
        assert!(!fetches_with_binstall("echo trunk 1.2.3", 1)?, "the download failed");
        assert!(!fetches_with_binstall("echo trunk 1.2.4", 0)?, "the version is wrong");
        assert!(!fetches_with_binstall("exit 127", 0)?, "the binary needs a newer libc");
        Ok(())
    }

    #[test]
    fn only_an_old_node_gets_a_warning() {
        let warning = node_warning("v18.20.4\n").unwrap_or_default();
        assert!(warning.contains("Node.js 18 is too old") && warning.contains("26"), "{warning}");
        assert_eq!([node_warning("v26.0.0\n"), node_warning("v100.1.0\n")], [None, None]);
    }

    /// Builds Trunk with a Cargo that fails. Returns the number of attempts and the error.
    fn failed_build(is_downloaded: bool) -> Result<(usize, String)> {
        let dir = test_support::programs::TempDir::new("build");
        let scratch = Scratch::next_to(&dir.0.join("trunk"))?;
        let attempts = std::cell::Cell::new(0);
        let result = build_crate(&crate::tools::TRUNK, "1.2.3", &scratch, |_| {
            attempts.set(attempts.get() + 1);
            if is_downloaded {
                fs::create_dir_all(scratch.build.join("release"))?;
            }
            bail!("Cargo failed")
        });
        Ok((attempts.get(), format!("{:#}", result.expect_err("Cargo failed"))))
    }

    #[test]
    fn only_a_failed_download_is_retried_and_blamed_on_the_network() -> Result<()> {
        let (attempts, error) = failed_build(false)?;
        assert!(attempts == 2 && error.contains(NETWORK_HINT), "{attempts}: {error}");
        let (attempts, error) = failed_build(true)?;
        assert_eq!(attempts, 1);
        assert!(error.contains("does not compile") && !error.contains("offline"), "{error}");
        assert!(error.contains("cargo-binstall, or put trunk 1.2.3 in PATH"), "{error}");
        Ok(())
    }

    #[test]
    fn a_target_that_cannot_be_added_is_reported_with_the_command() {
        for rustup in [None, Some("no-such-rustup".into())] {
            let error = run_rustup(rustup, "the target", &["target", "add", "wasm32"]);
            let error = error.expect_err("rustup does not run").to_string();
            assert!(error.contains("run `rustup target add wasm32`"), "{error}");
        }
    }
}
