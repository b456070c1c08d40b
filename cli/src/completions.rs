//! `raft-workshop completions`: what a shell needs to complete what is typed.

use std::io::{self, Write};
use std::process::ExitCode;

use anyhow::{Context, Result};
use clap_complete::Shell;

use crate::output::MaybeUnread;

/// Print a script that makes a shell complete commands and options.
#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct CompletionsArguments {
    /// The shell
    shell: Shell,
}

const EXAMPLES: &str = "\
Examples:
  raft-workshop completions bash > ~/.local/share/bash-completion/completions/raft-workshop
  raft-workshop completions zsh > ~/.zfunc/_raft-workshop
  raft-workshop completions fish > ~/.config/fish/completions/raft-workshop.fish

Exit codes: 0 if it is printed, 2 if not.";

/// Prints the script that completes what is typed for `program`.
///
/// # Errors
/// When it can't be written.
pub fn run(arguments: &CompletionsArguments, mut program: clap::Command) -> Result<ExitCode> {
    let mut script = Vec::new();
    let name = program.get_name().to_owned();
    clap_complete::generate(arguments.shell, &mut program, name, &mut script);
    // For bash clap_complete 4.6 spells a name with a hyphen in two ways, and then finds no command's options.
    let script =
        String::from_utf8_lossy(&script).replace("raft__subcmd__workshop", "raft__workshop");
    let mut out = MaybeUnread(io::stdout());
    out.write_all(script.as_bytes())
        .and_then(|()| out.flush())
        .context("the script cannot be written")?;
    Ok(ExitCode::SUCCESS)
}
