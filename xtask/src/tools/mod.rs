//! The external tools that the commands need, and how they are installed.
//!
//! The tables below name every tool with its version. [`Toolbox::with`](crate::toolbox::Toolbox::with) makes sure that what a
//! command needs is there: it uses what it finds on the search path in the very version, and
//! installs the rest, once, into a tool folder in the user's cache that all clones share.

pub mod install;
mod version;

use std::{
    env, fmt,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Context, Result, bail};

use crate::shell;

/// One thing a command cannot do without.
#[derive(Clone, Copy)]
pub enum Need {
    /// A platform to compile for, brought by rustup.
    Target(&'static str),
    /// A companion of the compiler, brought by rustup.
    Component(&'static Component),
    /// A program or package in one version, kept in the tool folder.
    Tool(&'static Tool),
    /// Programs of the operating system.
    System(&'static System),
    /// Programs of the operating system that Debian would start as a service, open to the network. They are
    /// unpacked into the tool folder instead of being installed.
    Unpacked(&'static System),
    /// A font that Debian has only when it is asked for.
    Font(&'static Font),
}

/// A companion of the compiler.
pub struct Component {
    /// Its name for rustup.
    pub name: &'static str,
    /// The cargo subcommand that it brings.
    pub subcommand: &'static str,
}

/// A program or package in one version.
pub struct Tool {
    /// Its name in the registry that it comes from.
    pub name: &'static str,
    version: Version,
    source: ToolSource,
    /// The programs it brings that tell their version; none for a package that is only read.
    programs: &'static [&'static str],
    /// Its purpose, as the end of a sentence.
    purpose: &'static str,
    /// How long the installation may take.
    takes: &'static str,
}

/// Which version of a tool is wanted.
enum Version {
    /// This one.
    Pinned(&'static str),
    /// The one that this package has in Cargo.lock.
    Locked(&'static str),
}

/// Where a tool comes from.
enum ToolSource {
    /// A Rust crate, built here with these features; with the versions of its own lock file or with
    /// the newest. Where micromamba is at hand, conda-forge spares the build of those it has.
    Crate { locked: bool, features: &'static str, is_on_conda_forge: bool },
    /// A package of npm.
    Npm,
}

/// Programs of the operating system.
pub struct System {
    /// Their name, for the message when they are missing.
    what: &'static str,
    /// The program to look for.
    program: &'static str,
    /// The Debian packages that bring it and what it needs.
    packages: &'static [&'static str],
}

/// A font of the operating system.
pub struct Font {
    /// The language that it has letters for, as fontconfig calls it.
    language: &'static str,
    /// The Debian package that brings it.
    package: &'static str,
}

/// The platform the page is compiled for.
pub const WASM_TARGET: &str = "wasm32-unknown-unknown";

pub static RUSTFMT: Component = Component { name: "rustfmt", subcommand: "fmt" };

pub static CLIPPY: Component = Component { name: "clippy", subcommand: "clippy" };

pub static TRUNK: Tool = Tool {
    name: "trunk",
    version: Version::Pinned("0.21.14"),
    source: ToolSource::Crate { locked: true, features: "", is_on_conda_forge: true },
    programs: &["trunk"],
    purpose: "builds and serves the page",
    takes: "some seconds with micromamba, else about 3 minutes on 2 cores",
};

pub static WASM_BINDGEN: Tool = Tool {
    name: "wasm-bindgen-cli",
    version: Version::Locked("wasm-bindgen"),
    source: ToolSource::Crate { locked: false, features: "", is_on_conda_forge: false },
    programs: &["wasm-bindgen", "wasm-bindgen-test-runner"],
    purpose: "joins WebAssembly and the page",
    takes: "about 1 minute on 2 cores",
};

pub static WASM_SPLIT: Tool = Tool {
    name: "wasm_split_cli_support",
    version: Version::Pinned("0.2.4"),
    source: ToolSource::Crate { locked: true, features: "build-binary", is_on_conda_forge: false },
    programs: &[],
    purpose: "parts the program in two files",
    takes: "about 1 minute on 2 cores",
};

pub static WASM_OPT: Tool = Tool {
    name: "binaryen",
    version: Version::Pinned("132.0.0"),
    source: ToolSource::Npm,
    programs: &["wasm-opt"],
    purpose: "makes the release small",
    takes: "some seconds",
};

pub static AXE: Tool = Tool {
    name: "axe-core",
    version: Version::Pinned("4.14.1"),
    source: ToolSource::Npm,
    programs: &[],
    purpose: "checks that everybody can use the page",
    takes: "some seconds",
};

pub static BROWSER: System = System {
    what: "Chromium with ChromeDriver",
    program: "chromedriver",
    packages: &["chromium", "chromium-driver", "chromium-headless-shell", "fonts-dejavu"],
};

/// Without it Chinese is laid out as empty boxes, about a third as wide as its characters.
pub static CHINESE_FONT: Font = Font { language: "zh-cn", package: "fonts-wqy-microhei" };

pub static NATS: System =
    System { what: "the NATS server", program: "nats-server", packages: &["nats-server"] };

pub static NGINX: System = System {
    what: "nginx",
    program: "nginx",
    packages: &["nginx", "nginx-common", "libnginx-mod-http-brotli-static"],
};

pub static CADDY: System = System { what: "Caddy", program: "caddy", packages: &["caddy"] };

pub static CURL: System = System { what: "curl", program: "curl", packages: &["curl"] };

pub static OPENSSL: System = System { what: "OpenSSL", program: "openssl", packages: &["openssl"] };

pub static NODE: System =
    System { what: "Node.js with npm", program: "npm", packages: &["nodejs", "npm"] };

impl Tool {
    /// The folder that an npm package lives in after [`Toolbox::with`](crate::toolbox::Toolbox::with).
    ///
    /// # Errors
    /// When there is no place for tools.
    pub fn package_dir(&self) -> Result<PathBuf> {
        Ok(self.home_of(&self.version()?)?.join("node_modules").join(self.name))
    }

    pub fn version(&self) -> Result<String> {
        match self.version {
            Version::Pinned(version) => Ok(version.to_owned()),
            Version::Locked(package) => version::locked(package),
        }
    }

    /// The tool's own folder in the tool folder.
    pub fn home_of(&self, version: &str) -> Result<PathBuf> {
        Ok(tool_folder()?.join(format!("{}-{version}", self.name)))
    }

    /// The folder of the programs in the tool's own folder.
    pub fn programs_in(&self, home: &Path) -> PathBuf {
        match self.source {
            ToolSource::Crate { .. } => home.join("bin"),
            ToolSource::Npm => home.join("node_modules").join(".bin"),
        }
    }

    /// Whether the tool is installed in a folder and works. An installation is moved to its
    /// place when it is complete, so that for what cannot be run its presence is enough.
    pub fn is_in(&self, home: &Path, version: &str) -> bool {
        let folder = self.programs_in(home);
        let present = match self.source {
            ToolSource::Crate { .. } => folder.is_dir(),
            ToolSource::Npm => home.join("node_modules").join(self.name).is_dir(),
        };
        present && self.programs.iter().all(|program| self.runs(&folder.join(program), version))
    }

    pub fn is_on_path(&self, version: &str) -> bool {
        !self.programs.is_empty()
            && self.programs.iter().all(|program| self.runs(Path::new(program), version))
    }

    fn runs(&self, program: &Path, version: &str) -> bool {
        shell::output(Command::new(program).arg("--version"))
            .as_deref()
            .and_then(version::reported)
            .is_some_and(|reported| version::agree(reported, version))
    }
}

impl fmt::Display for System {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.what)
    }
}

/// The folder that holds the tools: `RAFT_WORKSHOP_TOOLS`, or one in the user's cache.
fn tool_folder() -> Result<PathBuf> {
    let set = |name| env::var_os(name).filter(|value| !value.is_empty()).map(PathBuf::from);
    let folder = set("RAFT_WORKSHOP_TOOLS").or_else(|| {
        let cache = set("XDG_CACHE_HOME").or_else(|| env::home_dir().map(|h| h.join(".cache")))?;
        Some(cache.join("raft-workshop"))
    });
    let Some(folder) = folder else {
        bail!("there is no home folder to keep tools in; set RAFT_WORKSHOP_TOOLS to a folder")
    };
    std::path::absolute(&folder)
        .with_context(|| format!("{} cannot hold the tools", folder.display()))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Trunk takes what we put on the search path only in the version that its file names.
    #[test]
    fn trunk_asks_for_the_versions_that_we_install() {
        let asked = |tool| version::in_trunk_toml(tool).expect("Trunk.toml names it");
        let locked = version::locked("wasm-bindgen").expect("it is locked");
        assert_eq!(asked("wasm_bindgen"), locked, "Trunk.toml has to follow Cargo.lock");
        let Version::Pinned(binaryen) = WASM_OPT.version else { panic!("wasm-opt is pinned") };
        let release = format!("version_{}", binaryen.trim_end_matches(".0.0"));
        assert_eq!(asked("wasm_opt"), release, "Trunk.toml has to follow the table of tools");
    }

    #[test]
    fn a_tool_is_not_believed_before_it_runs() {
        assert!(!TRUNK.is_in(Path::new("/no/such/folder"), "0.21.14"));
        assert!(!AXE.is_in(Path::new("/no/such/folder"), "4.14.1"));
    }
}
