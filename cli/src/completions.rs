//! `raft-workshop completions`: generates shell completion scripts.

use std::io::{self, Write};
use std::process::ExitCode;

use anyhow::{Context, Result};
use clap_complete::Shell;

use crate::output::IgnoreBrokenPipe;

/// Print a shell completion script
#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct CompletionsArguments {
    /// The shell to generate the script for
    shell: Shell,
}

const EXAMPLES: &str = "\
Examples:
  raft-workshop completions bash > ~/.local/share/bash-completion/completions/raft-workshop
  raft-workshop completions zsh > ~/.zfunc/_raft-workshop
  raft-workshop completions fish > ~/.config/fish/completions/raft-workshop.fish

Exit codes: 0 on success, 2 for a usage or I/O error.";

/// Prints the completion script for `program`.
///
/// # Errors
/// Fails if the script cannot be written.
pub fn run(arguments: &CompletionsArguments, mut program: clap::Command) -> Result<ExitCode> {
    let mut script = Vec::new();
    let name = program.get_name().to_owned();
    clap_complete::generate(arguments.shell, &mut program, name, &mut script);
    // In the bash script, `clap_complete` 4.6 escapes the hyphen in our program's name in two
    // different ways, which breaks completion for the options of subcommands.
    let script =
        String::from_utf8_lossy(&script).replace("raft__subcmd__workshop", "raft__workshop");
    let mut out = IgnoreBrokenPipe(io::stdout());
    out.write_all(script.as_bytes())
        .and_then(|()| out.flush())
        .context("cannot write the completion script")?;
    Ok(ExitCode::SUCCESS)
}
