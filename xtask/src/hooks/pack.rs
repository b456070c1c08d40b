//! `cargo xtask lessons` and `cargo xtask texts`, which run `tools/pack`.
//!
//! If xtask linked that code, every command would wait for the simulator to compile. A new text
//! would also make a hook replace the running xtask, which Windows does not allow.

use anyhow::Result;

use crate::{project, shell};

/// Packs the `lessons` or the `texts` into Trunk's staging directory, or into `dist/` when run by
/// hand.
///
/// # Errors
/// Fails if any argument is given, or if a source file is invalid.
pub fn run(what: &str, mut arguments: lexopt::Parser) -> Result<()> {
    if let Some(argument) = arguments.next()? {
        return Err(argument.unexpected().into());
    }
    let mut command = shell::cargo();
    command.args(["run", "--quiet", "--package", "pack", "--profile", "tools", "--", what]);
    shell::run(command.arg(project::page_dir()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn xtask_links_none_of_the_pages_crates() {
        let tree = "tree --package xtask --edges no-dev --depth workspace --prefix none";
        let tree = shell::output(shell::cargo().args(tree.split(' '))).expect("Cargo runs");
        let names: Vec<&str> = tree.lines().filter_map(|line| line.split(' ').next()).collect();
        assert_eq!(names, ["xtask", "static-site"]);
    }
}
