//! Helpers for the CLI's build script, which embeds the web page in the `raft-workshop` binary.
//!
//! They decide whether the build in `dist/` can be reused, and build the page if it cannot. They
//! also generate the Rust code that includes the page's files in the binary.

use std::ffi::OsStr;
use std::fmt::Write;
use std::path::Path;
use std::process::Command;
use std::{env, fs, io};

use super::stamp::Stamp;

/// The name of an environment variable that turns embedding off. If it is set to a non-empty value,
/// the release binary is built without the page.
pub const NO_PAGE_VARIABLE: &str = "RAFT_WORKSHOP_NO_PAGE";

/// The warning for a build that had to build the page.
pub const BUILD_NOTICE: &str = "This build also built the web page, which takes several minutes. If \
    they were missing, it added Rust's wasm32-unknown-unknown target and installed Trunk into \
    ~/.cache/raft-workshop, or into $RAFT_WORKSHOP_TOOLS. The binary does not need them, so you can \
    delete that directory.";

/// The environment variable that has the same effect as Cargo's `--offline`.
pub const OFFLINE_VARIABLE: &str = "CARGO_NET_OFFLINE";

/// The prefixes of the environment variables that Cargo sets for the outer, native build. If the
/// nested WebAssembly build inherited them, it would fail or wait for the outer build.
const OUTER_VARIABLES: [&str; 10] = [
    "CARGO_BUILD_RUSTFLAGS",
    "CARGO_BUILD_TARGET",
    "CARGO_CFG_",
    "CARGO_ENCODED_RUSTFLAGS",
    "CARGO_MAKEFLAGS",
    "CARGO_MANIFEST_",
    "CARGO_PKG_",
    "OUT_DIR",
    "RUSTC_WORKSPACE_WRAPPER",
    "RUSTFLAGS",
];

/// Where the embedded page comes from.
#[derive(Debug, PartialEq, Eq)]
pub enum Source {
    /// No page is embedded. The binary can still serve a page from disk with `--dir`.
    Nothing,
    /// The workspace's `dist/`, which is an up-to-date release build.
    Dist,
    /// A new release build.
    Build,
}

impl Source {
    /// Chooses the source, given Cargo's `PROFILE` and the value of [`NO_PAGE_VARIABLE`].
    pub fn choose(root: &Path, profile: &str, no_page: &OsStr) -> Self {
        if profile != "release" || !no_page.is_empty() {
            Self::Nothing
        } else if Stamp::read(&root.join("dist")).is_some_and(|stamp| stamp.is_current(root)) {
            Self::Dist
        } else {
            Self::Build
        }
    }
}

/// Returns the command that a build script runs to build the page. The output goes to the directory
/// `page`. The command uses `scratch` as its target directory, because the outer Cargo process
/// holds the lock on the usual one.
pub fn build_command(root: &Path, scratch: &Path, page: &Path) -> Command {
    let mut command = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    command.current_dir(root).args(["run", "--locked", "--package=xtask", "--profile=tools", "--"]);
    command.args(["dist", "--no-wasm-opt", "--out"]).arg(page);
    command.envs(env::var_os("NUM_JOBS").map(|jobs| ("CARGO_BUILD_JOBS", jobs)));
    if forbids_network(&parent_command_line()) {
        command.env(OFFLINE_VARIABLE, "true");
    }
    for (name, _) in env::vars_os() {
        if OUTER_VARIABLES.iter().any(|prefix| name.to_string_lossy().starts_with(prefix)) {
            command.env_remove(name);
        }
    }
    command.env("CARGO_TARGET_DIR", scratch).env("CARGO_BUILD_BUILD_DIR", scratch);
    command.env("CARGO_INCREMENTAL", "0").env("CARGO_PROFILE_DEV_DEBUG", "0");
    command
}

/// Returns the command line of the Cargo process that runs this build script. Cargo does not pass
/// `--offline` to build scripts in any other way.
#[cfg(unix)]
fn parent_command_line() -> String {
    let parent = std::os::unix::process::parent_id();
    let from_ps = || {
        let output = Command::new("ps").args(["-o", "args=", "-p", &parent.to_string()]).output();
        output.map(|output| output.stdout)
    };
    let line = fs::read(format!("/proc/{parent}/cmdline")).or_else(|_| from_ps());
    String::from_utf8_lossy_owned(line.unwrap_or_default())
}

#[cfg(not(unix))]
fn parent_command_line() -> String {
    String::new()
}

fn forbids_network(command_line: &str) -> bool {
    command_line.split(['\0', ' ', '\n']).any(|word| ["--offline", "--frozen"].contains(&word))
}

/// Copies a built page to the new directory `to`, skipping hidden files. Returns Rust source code
/// for the elements of an array, with one `(name, include_bytes!(path))` pair per file.
///
/// The paths refer to the copies, because a later debug build of the page could overwrite the
/// originals, and debug files must not end up in the binary.
///
/// # Errors
/// Fails if a file cannot be copied.
pub fn copy(from: &Path, to: &Path) -> io::Result<String> {
    let mut items = String::new();
    let mut prefixes = vec![String::new()];
    while let Some(prefix) = prefixes.pop() {
        fs::create_dir_all(to.join(&prefix))?;
        let mut entries = fs::read_dir(from.join(&prefix))?.collect::<io::Result<Vec<_>>>()?;
        entries.retain(|entry| !entry.file_name().to_string_lossy().starts_with('.'));
        entries.sort_by_key(fs::DirEntry::file_name);
        for entry in entries {
            let name = format!("{prefix}{}", entry.file_name().to_string_lossy());
            if entry.file_type()?.is_dir() {
                prefixes.push(name + "/");
            } else {
                let path = to.join(&name);
                fs::copy(entry.path(), &path)?;
                let _ = write!(items, "({name:?}, include_bytes!({path:?})),");
            }
        }
    }
    Ok(items)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::build::fixture::Workspace;

    fn release(workspace: &Workspace) -> Source {
        Source::choose(&workspace.0, "release", "".as_ref())
    }

    #[test]
    fn a_missing_page_is_built_and_a_current_one_is_reused() {
        let workspace = Workspace::new("embed-missing");
        assert_eq!(release(&workspace), Source::Build);
        workspace.build();
        assert_eq!(release(&workspace), Source::Dist);
    }

    #[test]
    fn a_stale_page_is_not_embedded() {
        let workspace = Workspace::new("embed-stale");
        workspace.build();
        workspace.write("src/lib.rs", "two");
        assert_eq!(release(&workspace), Source::Build);
    }

    #[test]
    fn a_debug_page_is_not_embedded() {
        let workspace = Workspace::new("embed-debug");
        workspace.write("dist/index.html", "debug");
        assert_eq!(release(&workspace), Source::Build);
        workspace.build();
        workspace.write("dist/index.html", "debug, written over a release");
        assert_eq!(release(&workspace), Source::Build);
    }

    #[test]
    fn debug_builds_and_the_opt_out_never_build_the_page() {
        let workspace = Workspace::new("embed-nothing");
        assert_eq!(Source::choose(&workspace.0, "debug", "".as_ref()), Source::Nothing);
        assert_eq!(Source::choose(&workspace.0, "release", "1".as_ref()), Source::Nothing);
    }

    #[test]
    fn the_nested_build_has_its_own_directory_and_variables() {
        let command = build_command("root".as_ref(), "scratch".as_ref(), "page".as_ref());
        let has = |name: &str, value: Option<&str>| {
            command.get_envs().any(|it| it == (name.as_ref(), value.map(OsStr::new)))
        };
        assert!(has("CARGO_TARGET_DIR", Some("scratch")));
        assert!(has("CARGO_MANIFEST_DIR", None));
    }

    #[test]
    fn cargo_flags_forbid_the_network() {
        assert!(
            forbids_network("cargo\0install\0--offline\0") && forbids_network("cargo b --frozen\n")
        );
        assert!(!forbids_network("cargo install --locked --path my--offline"));
        assert!(cfg!(not(unix)) || !parent_command_line().is_empty());
    }

    #[test]
    fn the_copy_has_every_file_but_the_stamp() -> io::Result<()> {
        let workspace = Workspace::new("embed-copy");
        workspace.build();
        let to = workspace.0.join("out");
        let items = copy(&workspace.0.join("dist"), &to)?;
        let names: Vec<&str> = items.split('"').skip(1).step_by(4).collect();
        assert_eq!(names, ["index.html", "texts/en.txt"]);
        assert_eq!(fs::read_to_string(to.join("texts/en.txt"))?, "texts");
        Ok(())
    }
}
