//! The optional package managers that can download a tool, so that it need not be compiled.

use std::{path::Path, process::Command};

use super::{Tool, ToolSource};

/// Returns the commands that may install a prebuilt tool into `dir/bin`, in order of preference.
pub fn installers(tool: &Tool, version: &str, dir: &Path) -> Vec<Command> {
    let ToolSource::Crate { is_on_conda_forge, .. } = tool.source else { return Vec::new() };
    let mut commands = Vec::new();
    if is_on_conda_forge && cfg!(unix) {
        // conda-forge may lag behind, and its latest acceptable version saves minutes of compiling.
        let versions = tool.range().map_or(format!("={version}"), |range| range.replace(' ', ""));
        commands.push(micromamba(tool.name, &versions, dir));
    }
    commands.push(binstall(tool.name, version, dir));
    commands
}

/// Returns a sentence on how to get a tool without compiling it, with a leading period. Returns an
/// empty string if there is no other way.
pub fn advice(tool: &Tool, version: &str) -> String {
    let installers = installers(tool, version, Path::new(""));
    let names: Vec<_> =
        installers.iter().map(|command| command.get_program().to_string_lossy()).collect();
    if names.is_empty() {
        return String::new();
    }
    format!(
        ". To use a prebuilt binary instead, install {}, or put {} {version} in PATH",
        names.join(" or "),
        tool.name
    )
}

fn micromamba(name: &str, versions: &str, dir: &Path) -> Command {
    let mut command = Command::new("micromamba");
    command.args(["create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge"]);
    command.arg("--prefix").arg(dir).arg(format!("{name}{versions}"));
    command
}

fn binstall(name: &str, version: &str, dir: &Path) -> Command {
    let mut command = Command::new("cargo-binstall");
    command.arg(format!("{name}@{version}")).arg("--root").arg(dir);
    // Accept only the authors' own binaries. The other strategies use a third party's, or compile
    // with slower settings than ours.
    command.args(["--strategies", "crate-meta-data", "--no-confirm", "--disable-telemetry"]);
    command
}
