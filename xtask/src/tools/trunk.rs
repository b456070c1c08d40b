//! Runs Trunk, the bundler that builds the page.

use std::{env, process::Command};

use super::toolbox::Toolbox;
use crate::{
    project,
    tools::{self, Need},
};

/// The prerequisites of a debug build of the page.
pub const NEEDS_DEBUG: &[Need] = &[
    Need::Target(tools::WASM_TARGET),
    Need::Tool(&tools::TRUNK),
    Need::Tool(&tools::WASM_BINDGEN),
];

/// The minimum prerequisites of a release build. They do not include `wasm-opt`, which is optional.
pub const NEEDS_UNOPTIMIZED: &[Need] = &[
    Need::Target(tools::WASM_TARGET),
    Need::Tool(&tools::TRUNK),
    Need::Tool(&tools::WASM_BINDGEN),
    Need::Tool(&tools::WASM_SPLIT),
];

/// The prerequisites of a release build that meets the download budget.
pub const NEEDS_RELEASE: &[Need] = &[
    Need::Target(tools::WASM_TARGET),
    Need::Tool(&tools::TRUNK),
    Need::Tool(&tools::WASM_BINDGEN),
    Need::Tool(&tools::WASM_SPLIT),
    Need::Tool(&tools::WASM_OPT),
];

/// Returns a Trunk command that runs in the workspace root.
pub fn command(toolbox: &Toolbox, subcommand: &str) -> Command {
    let mut command = toolbox.command("trunk");
    command.current_dir(project::root()).arg(subcommand);
    // Stop Trunk from checking online for a newer version.
    command.env("TRUNK_SKIP_VERSION_CHECK", "true");
    // Trunk's error messages are clear enough without a backtrace.
    command.env("RUST_LIB_BACKTRACE", "0");
    // Trunk parses NO_COLOR as a boolean and rejects the customary `NO_COLOR=1`.
    if env::var_os("NO_COLOR").is_some() {
        command.env_remove("NO_COLOR").env("TRUNK_COLOR", "never");
    }
    command
}
