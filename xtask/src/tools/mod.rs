//! The external tools that the commands need.
//!
//! Every tool is declared below with its version. [`Toolbox::with`](toolbox::Toolbox::with) uses a
//! tool from `PATH` if its version is acceptable. Otherwise it installs the tool into the *tool
//! directory*, which by default is in the user's cache directory. All checkouts share the tool
//! directory, so each tool is only installed once.

mod install;
pub mod local;
pub mod missing;
pub mod optimizer;
pub mod platform;
mod prebuilt;
pub mod toolbox;
pub mod trunk;
mod version;

use std::{
    env,
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Context, Result, bail};

use crate::shell;

/// A prerequisite of a command.
#[derive(Clone, Copy)]
pub enum Need {
    /// A compilation target, installed by rustup.
    Target(&'static str),
    /// A toolchain component, installed by rustup.
    Component(&'static Component),
    /// A specific version of a program or package, installed in the tool directory.
    Tool(&'static Tool),
    /// A system package.
    System(&'static SystemPackage),
    /// A system package that we unpack into the tool directory instead of installing it. If we
    /// installed a package such as nginx, Debian would start it as a network service.
    Unpacked(&'static SystemPackage),
    /// A font that Debian does not install by default.
    Font(&'static Font),
}

impl Need {
    /// Returns the name to use in messages. Two prerequisites with the same name are considered
    /// equal.
    pub fn name(self) -> &'static str {
        match self {
            Need::Target(target) => target,
            Need::Component(component) => component.name,
            Need::Tool(tool) => tool.name,
            Need::System(system) | Need::Unpacked(system) => system.display_name,
            Need::Font(font) => font.display_name,
        }
    }
}

/// A toolchain component.
pub struct Component {
    /// The name that rustup uses.
    pub name: &'static str,
    /// The Cargo subcommand that it provides.
    pub subcommand: &'static str,
}

/// A specific version of a program or package.
pub struct Tool {
    /// The package name in its registry.
    pub name: &'static str,
    version: Version,
    source: ToolSource,
    /// The binaries that we build, and run with `--version` to check the tool's version.
    programs: &'static [&'static str],
    /// A phrase that completes "Installing NAME, which …".
    purpose: &'static str,
    /// A rough estimate of how long the installation takes. It is shown to the user.
    install_time: &'static str,
}

/// The required version of a tool.
enum Version {
    /// Exactly this version.
    Pinned(&'static str),
    /// The version that the named package has in Cargo.lock.
    Locked(&'static str),
    /// Any version that Trunk.toml accepts. This one is installed if none is found.
    AcceptedByTrunk(&'static str),
}

/// The registry that a tool is installed from.
enum ToolSource {
    /// A Rust crate, built with the given features and its own lock file. A [`prebuilt`] binary is
    /// used instead if one is available.
    Crate {
        features: &'static str,
        is_on_conda_forge: bool,
        /// The packages that dominate the tool's running time. Only these are compiled with
        /// optimization.
        optimized: &'static [&'static str],
    },
    /// An npm package.
    Npm,
}

/// A system package.
pub struct SystemPackage {
    /// The name to use in messages.
    display_name: &'static str,
    /// The possible names of the executable. One of them must be in `PATH`.
    programs: &'static [&'static str],
    debian: &'static [&'static str],
    /// The packages on Ubuntu, if they differ from Debian's.
    ubuntu: Option<&'static [&'static str]>,
    fedora: &'static [&'static str],
    homebrew: &'static [&'static str],
}

/// A system font.
pub struct Font {
    /// The name to use in messages.
    display_name: &'static str,
    /// The language that the font covers, as a fontconfig tag.
    language: &'static str,
    /// The packages on Debian and Ubuntu.
    packages: &'static [&'static str],
}

/// The page's compilation target.
pub const WASM_TARGET: &str = "wasm32-unknown-unknown";

pub static RUSTFMT: Component = Component { name: "rustfmt", subcommand: "fmt" };

pub static CLIPPY: Component = Component { name: "clippy", subcommand: "clippy" };

pub static TRUNK: Tool = Tool {
    name: "trunk",
    version: Version::AcceptedByTrunk("0.22.1"),
    // It does not compile without a TLS library.
    source: ToolSource::Crate { features: "rustls", is_on_conda_forge: true, optimized: &[] },
    programs: &["trunk"],
    purpose: "builds and serves the page",
    install_time: "a few seconds with cargo-binstall or micromamba, otherwise about 5 minutes on 2 cores",
};

pub static WASM_BINDGEN: Tool = Tool {
    name: "wasm-bindgen-cli",
    version: Version::Locked("wasm-bindgen"),
    source: ToolSource::Crate {
        features: "",
        is_on_conda_forge: false,
        optimized: &["wasm-bindgen-cli-support", "walrus", "wasmparser", "wasm-encoder"],
    },
    programs: &["wasm-bindgen", "wasm-bindgen-test-runner"],
    purpose: "generates the JavaScript bindings",
    install_time: "a few seconds with cargo-binstall, otherwise about 2 minutes on 2 cores",
};

pub static WASM_OPT: Tool = Tool {
    name: "binaryen",
    version: Version::Pinned("134.0.0"),
    source: ToolSource::Npm,
    programs: &["wasm-opt"],
    purpose: "shrinks the release build",
    install_time: "a few seconds",
};

pub static BIOME: Tool = Tool {
    name: "@biomejs/biome",
    version: Version::Pinned("2.6.13"),
    source: ToolSource::Npm,
    programs: &["biome"],
    purpose: "lints the scripts and stylesheets",
    install_time: "a few seconds",
};

pub static AXE: Tool = Tool {
    name: "axe-core",
    version: Version::Pinned("4.14.2"),
    source: ToolSource::Npm,
    programs: &[],
    purpose: "checks the page's accessibility",
    install_time: "a few seconds",
};

pub static REVEAL: Tool = Tool {
    name: "reveal.js",
    version: Version::Pinned("6.0.2"),
    source: ToolSource::Npm,
    programs: &[],
    purpose: "shows the example slides",
    install_time: "a few seconds",
};

pub static GECKODRIVER: Tool = Tool {
    name: "geckodriver",
    version: Version::Pinned("0.37.1"),
    source: ToolSource::Crate { features: "", is_on_conda_forge: true, optimized: &[] },
    programs: &["geckodriver"],
    purpose: "controls Firefox",
    install_time: "a few seconds with micromamba, otherwise a few minutes",
};

/// The font for testing the layout of the Chinese page. Without it, each character renders as an
/// empty box about a third as wide as the real character.
pub static CHINESE_FONT: Font = Font {
    display_name: "a Chinese font",
    language: "zh-cn",
    packages: &["fontconfig", "fonts-wqy-microhei"],
};

pub static BROWSER: SystemPackage = SystemPackage {
    display_name: "Chromium with ChromeDriver",
    programs: &["chromedriver"],
    debian: &["chromium", "chromium-driver", "chromium-headless-shell", "fonts-dejavu"],
    ubuntu: Some(&["chromium-browser", "chromium-chromedriver", "fonts-dejavu"]),
    fedora: &["chromium", "chromedriver"],
    homebrew: &["google-chrome", "chromedriver"],
};

pub static FIREFOX: SystemPackage = SystemPackage {
    display_name: "Firefox",
    programs: &["firefox-esr", "firefox"],
    debian: &["firefox-esr"],
    ubuntu: Some(&["firefox"]),
    fedora: &["firefox"],
    homebrew: &["firefox"],
};

pub static WEBKIT: SystemPackage = SystemPackage {
    display_name: "WebKitGTK with its WebDriver",
    programs: &["WebKitWebDriver"],
    debian: &["webkit2gtk-driver"],
    ubuntu: None,
    fedora: &["webkitgtk6.0"],
    homebrew: &[],
};

/// A virtual display for WebKitGTK, which has no headless mode.
pub static XVFB: SystemPackage = SystemPackage {
    display_name: "Xvfb",
    programs: &["Xvfb"],
    debian: &["xvfb"],
    ubuntu: None,
    fedora: &["xorg-x11-server-Xvfb"],
    homebrew: &[],
};

pub static NATS: SystemPackage = SystemPackage {
    display_name: "the NATS server",
    programs: &["nats-server"],
    debian: &["nats-server"],
    ubuntu: None,
    fedora: &["nats-server"],
    homebrew: &["nats-server"],
};

pub static NGINX: SystemPackage = SystemPackage {
    display_name: "nginx",
    programs: &["nginx"],
    debian: &["nginx", "nginx-common", "libnginx-mod-http-brotli-static"],
    ubuntu: None,
    fedora: &["nginx"],
    homebrew: &["nginx"],
};

pub static CADDY: SystemPackage = SystemPackage {
    display_name: "Caddy",
    programs: &["caddy"],
    debian: &["caddy"],
    ubuntu: None,
    fedora: &["caddy"],
    homebrew: &["caddy"],
};

pub static CURL: SystemPackage = SystemPackage {
    display_name: "curl",
    programs: &["curl"],
    debian: &["curl"],
    ubuntu: None,
    fedora: &["curl"],
    homebrew: &["curl"],
};

/// The Go toolchain. One test uses it to compile `examples/trace/trace.go`, the tracing helper for
/// the MIT 6.5840 Raft lab.
pub static GO: SystemPackage = SystemPackage {
    display_name: "Go",
    programs: &["go"],
    debian: &["golang-go"],
    ubuntu: None,
    fedora: &["golang"],
    homebrew: &["go"],
};

pub static CPP: SystemPackage = SystemPackage {
    display_name: "g++",
    programs: &["g++"],
    debian: &["g++"],
    ubuntu: None,
    fedora: &["gcc-c++"],
    homebrew: &["gcc"],
};

pub static PYTHON: SystemPackage = SystemPackage {
    display_name: "Python",
    programs: &["python3"],
    debian: &["python3"],
    ubuntu: None,
    fedora: &["python3"],
    homebrew: &["python"],
};

pub static JAVA: SystemPackage = SystemPackage {
    display_name: "a JDK",
    programs: &["javac"],
    debian: &["default-jdk-headless"],
    ubuntu: None,
    fedora: &["java-latest-openjdk-devel"],
    homebrew: &["openjdk"],
};

pub static OPENSSL: SystemPackage = SystemPackage {
    display_name: "OpenSSL",
    programs: &["openssl"],
    debian: &["openssl"],
    ubuntu: None,
    fedora: &["openssl"],
    homebrew: &["openssl"],
};

pub static NODE: SystemPackage = SystemPackage {
    display_name: "Node.js with npm",
    programs: &["npm"],
    debian: &["nodejs", "npm"],
    ubuntu: None,
    fedora: &["nodejs", "npm"],
    homebrew: &["node"],
};

impl SystemPackage {
    /// Returns the path of the installed program.
    pub fn find(&self) -> Option<PathBuf> {
        // Also search /usr/sbin, as the tests do. Debian installs servers there, and the directory
        // is only in root's PATH.
        let find = |name| shell::find(name).or_else(|| shell::find_in("/usr/sbin".as_ref(), name));
        let path = self.programs.iter().copied().find_map(find)?;
        // macOS and Windows have placeholders for these, which start but fail. So does Java 8 with this flag.
        let may_be_placeholder =
            [&CPP, &PYTHON, &JAVA].iter().any(|known| known.programs == self.programs);
        (!may_be_placeholder || shell::succeeds(Command::new(&path).arg("--version")))
            .then_some(path)
    }
}

impl Tool {
    /// Returns the directory into which [`Toolbox::with`](toolbox::Toolbox::with) installs this npm
    /// package.
    ///
    /// # Errors
    /// Fails if the tool directory cannot be determined.
    pub fn package_dir(&self) -> Result<PathBuf> {
        Ok(self.install_dir(&self.version()?)?.join("node_modules").join(self.name))
    }

    /// Returns whether the tool is an npm package that is not installed yet.
    pub fn needs_node(&self) -> bool {
        self.is_from_npm() && !self.is_available()
    }

    fn is_from_npm(&self) -> bool {
        matches!(self.source, ToolSource::Npm)
    }

    /// Returns the version to install.
    pub fn version(&self) -> Result<String> {
        match self.version {
            Version::Pinned(version) | Version::AcceptedByTrunk(version) => Ok(version.to_owned()),
            Version::Locked(package) => version::locked(package),
        }
    }

    /// Returns the installation directory for the given version.
    pub fn install_dir(&self, version: &str) -> Result<PathBuf> {
        // The name of a scoped npm package contains a slash.
        let name = self.name.trim_start_matches('@').replace('/', "-");
        Ok(tool_dir()?.join(format!("{name}-{version}")))
    }

    /// Returns the directory that contains the tool's binaries.
    pub fn bin_dir(&self, home: &Path) -> PathBuf {
        match self.source {
            ToolSource::Crate { .. } => home.join("bin"),
            ToolSource::Npm => home.join("node_modules").join(".bin"),
        }
    }

    /// Returns whether a working copy of the tool is installed in `home`. If the tool has no
    /// binaries to check, it is enough that its directory exists, because installations are moved
    /// into place atomically.
    pub fn is_installed_in(&self, home: &Path, version: &str) -> bool {
        let dir = self.bin_dir(home);
        let is_present = match self.source {
            ToolSource::Crate { .. } => dir.is_dir(),
            ToolSource::Npm => home.join("node_modules").join(self.name).is_dir(),
        };
        let has_version = |program| self.reports_version(shell::find_in(&dir, program), version);
        is_present && self.programs.iter().copied().all(has_version)
    }

    /// Returns whether the required version is already in the tool directory or in `PATH`.
    pub fn is_available(&self) -> bool {
        self.version().is_ok_and(|version| {
            self.install_dir(&version).is_ok_and(|home| self.is_installed_in(&home, &version))
                || self.is_on_path(&version)
        })
    }

    /// Returns whether all of the tool's binaries are in `PATH` and can stand in for this version.
    pub fn is_on_path(&self, version: &str) -> bool {
        !self.programs.is_empty()
            && self
                .programs
                .iter()
                .all(|program| self.reports_version(shell::find(program), version))
    }

    fn reports_version(&self, program: Option<PathBuf>, version: &str) -> bool {
        program
            .and_then(|program| shell::output(Command::new(program).arg("--version")))
            .as_deref()
            .and_then(version::reported)
            .is_some_and(|reported| self.accepts(reported, version))
    }

    fn accepts(&self, reported: &str, wanted: &str) -> bool {
        version::matches(reported, wanted)
            || self.range().is_some_and(|range| version::is_in_range(reported, &range))
    }

    /// Returns the requirement on the version, such as `>=0.21.14, <0.23`, if several will do.
    fn range(&self) -> Option<String> {
        match self.version {
            Version::AcceptedByTrunk(_) => version::in_trunk_toml("trunk-version").ok(),
            Version::Pinned(_) | Version::Locked(_) => None,
        }
    }
}

/// Returns the tool directory. This is `RAFT_WORKSHOP_TOOLS` if that variable is set, and otherwise
/// `raft-workshop` in the user's cache directory.
fn tool_dir() -> Result<PathBuf> {
    let env_path = |name| env::var_os(name).filter(|value| !value.is_empty()).map(PathBuf::from);
    let dir = env_path("RAFT_WORKSHOP_TOOLS").or_else(|| {
        let cache =
            env_path("XDG_CACHE_HOME").or_else(|| env::home_dir().map(|h| h.join(".cache")))?;
        Some(cache.join("raft-workshop"))
    });
    let Some(dir) = dir else {
        bail!("cannot find a home directory for the tools; set RAFT_WORKSHOP_TOOLS")
    };
    std::path::absolute(&dir).with_context(|| format!("invalid tool directory {}", dir.display()))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Trunk only uses a tool from `PATH` if its version matches Trunk.toml.
    #[test]
    fn trunk_toml_matches_the_installed_versions() {
        let required = |tool| version::in_trunk_toml(tool).expect("the tool is in Trunk.toml");
        let locked = version::locked("wasm-bindgen").expect("the package is in Cargo.lock");
        assert_eq!(required("wasm_bindgen"), locked, "update Trunk.toml to match Cargo.lock");
    }

    #[test]
    fn any_trunk_that_trunk_toml_accepts_is_used() -> Result<()> {
        let installed = TRUNK.version()?;
        assert!(version::is_in_range(&installed, &version::in_trunk_toml("trunk-version")?));
        for accepted in ["0.21.14", "0.21.15", "0.22.0", "0.22.2"] {
            assert!(TRUNK.accepts(accepted, &installed), "{accepted}");
        }
        for rejected in ["0.21.9", "0.21.13", "0.22.0-beta.1", "0.23.0", "1.0.0", "22"] {
            assert!(!TRUNK.accepts(rejected, &installed), "{rejected}");
        }
        Ok(())
    }

    #[test]
    fn a_missing_directory_holds_no_tool() {
        assert!(!TRUNK.is_installed_in(Path::new("/no/such/dir"), "0.21.14"));
        assert!(!AXE.is_installed_in(Path::new("/no/such/dir"), "4.14.2"));
    }
}
