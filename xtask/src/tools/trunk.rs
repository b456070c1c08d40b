//! Runs Trunk, the bundler that builds the page.

use std::{env, process::Command};

use super::toolbox::Toolbox;
use crate::{
    project,
    tools::{self, Need},
};

/// The prerequisites of `cargo xtask serve`.
pub const NEEDS_SERVE: &[Need] = &[
    Need::Target(tools::WASM_TARGET),
    Need::Tool(&tools::TRUNK),
    Need::Tool(&tools::WASM_BINDGEN),
];

/// The minimum prerequisites of a release build. They do not include `wasm-opt`, which is optional.
pub const NEEDS_UNOPTIMIZED: &[Need] =
    &[Need::Target(tools::WASM_TARGET), Need::Tool(&tools::TRUNK)];

/// The prerequisites of a release build that meets the download budget.
pub const NEEDS_RELEASE: &[Need] =
    &[Need::Target(tools::WASM_TARGET), Need::Tool(&tools::TRUNK), Need::Tool(&tools::WASM_OPT)];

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

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use crate::{project, shell, tools::WASM_TARGET};

    /// Returns a line with the features of each package that Cargo builds for these arguments.
    fn packages(arguments: &[&str]) -> BTreeSet<String> {
        let mut command = shell::cargo();
        command.args(["tree", "--edges=normal,no-proc-macro", "--prefix=none", "--format={p} {f}"]);
        command.args(["--target", WASM_TARGET]);
        let tree = shell::output(command.args(arguments)).expect("Cargo runs");
        let lines = tree.lines().map(|line| line.trim_end_matches("(*)").trim().to_owned());
        lines.filter(|line| !line.is_empty()).collect()
    }

    /// Trunk cannot pass `--package`, so Cargo unifies the features of all default members.
    #[test]
    fn the_default_members_add_no_feature_to_the_page() {
        let (page, default) = (packages(&["--package", project::PAGE_PACKAGE]), packages(&[]));
        assert_eq!(page.difference(&default).collect::<Vec<_>>(), [""; 0]);
    }

    #[test]
    fn every_other_package_is_a_default_member() {
        let names = |arguments: &[&str]| -> BTreeSet<String> {
            let lines = packages(arguments);
            lines.iter().filter_map(|line| Some(line.split_once(' ')?.0.to_owned())).collect()
        };
        let (all, default) = (names(&["--depth=0", "--workspace"]), names(&["--depth=0"]));
        assert_eq!(
            all.difference(&default).collect::<Vec<_>>(),
            ["bindgen", "pack", "raft-workshop-cli"]
        );
    }
}
