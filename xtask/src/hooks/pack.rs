//! `cargo xtask lessons` and `cargo xtask texts`, which run `tools/pack`.

use anyhow::Result;

use crate::{project, shell, tools::local};

/// Packs the `lessons` or the `texts` into Trunk's staging directory, or into `dist/` when run by
/// hand.
///
/// # Errors
/// Fails if any argument is given, or if a source file is invalid.
pub fn run(what: &str, mut arguments: lexopt::Parser) -> Result<()> {
    if let Some(argument) = arguments.next()? {
        return Err(argument.unexpected().into());
    }
    shell::run(local::command("pack", "pack").arg(what).arg(project::page_dir()))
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
