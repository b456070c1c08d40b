//! Builds and runs the `raft-workshop` binary. `cargo xtask play` and `cargo xtask search` forward
//! their arguments to it. `cargo xtask serve` starts it as the *room host*. That is the server for
//! rooms, which are sessions that several browsers share.
//!
//! We run the binary as a subprocess instead of linking its code. Otherwise every xtask command
//! would have to wait for that code to compile.

use std::{
    env::consts::EXE_SUFFIX,
    process::{self, Child, Command, Stdio},
};

use anyhow::{Context, Result};
use lexopt::Parser;

use crate::{project, shell};

/// Runs `raft-workshop play` and exits with its exit code.
///
/// # Errors
/// Fails if Cargo cannot be started.
pub fn play(arguments: Parser) -> Result<()> {
    run("play", arguments)
}

/// Runs `raft-workshop search` and exits with its exit code.
///
/// # Errors
/// Fails if Cargo cannot be started.
pub fn search(arguments: Parser) -> Result<()> {
    run("search", arguments)
}

/// Starts a room host on the given port.
///
/// # Errors
/// Fails if the binary cannot be built or started.
pub fn start_room_host(port: u16) -> Result<Child> {
    shell::run(shell::cargo().args(["build", "--quiet", "--package", PACKAGE]))?;
    let program = format!("debug/raft-workshop{EXE_SUFFIX}");
    let mut command = Command::new(project::target_dir()?.join(program));
    command.args(["serve", "--port", &port.to_string(), "--rooms"]);
    // Discard the host's output. It would print its own URL, but users go through Trunk's proxy.
    command.arg(project::target_dir()?.join("serve.rooms")).stdout(Stdio::null());
    command.spawn().context("cannot start `raft-workshop serve`")
}

const PACKAGE: &str = "raft-workshop-cli";

fn run(name: &str, mut arguments: Parser) -> Result<()> {
    let status = command(name, arguments.raw_args()?).status().context("cannot start `cargo`")?;
    // There is no exit code if the process was killed by a signal.
    process::exit(status.code().unwrap_or(1))
}

/// Returns the `cargo run` command for a subcommand of the binary. It runs in the user's working
/// directory, because the arguments may be relative paths.
fn command(name: &str, arguments: impl Iterator<Item = std::ffi::OsString>) -> Command {
    let mut command = shell::cargo_in_current_dir();
    command.args(["run", "--quiet", "--package", PACKAGE, "--manifest-path"]);
    command.arg(project::root().join("Cargo.toml"));
    command.args(["--", name]).args(arguments);
    command
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn forwards_all_arguments() {
        let command = command("play", ["--trace", "-"].map(Into::into).into_iter());
        let last: Vec<_> = command.get_args().skip_while(|argument| *argument != "--").collect();
        assert_eq!(last, ["--", "play", "--trace", "-"]);
        assert_eq!(command.get_current_dir(), None);
    }
}
