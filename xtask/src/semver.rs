//! `cargo xtask semver`: checks that the library crates still support programs written against the
//! last release.

use anyhow::{Context, Result, ensure};

use crate::{
    project, shell,
    tools::{self, Need, toolbox::Toolbox},
};

/// The commit of the last release.
const LAST_RELEASE: &str = "fe0a1e98";

/// The crates whose public API is stable.
const LIBRARIES: [&str; 13] = [
    "cluster",
    "exam",
    "experiment",
    "lesson",
    "list",
    "observed",
    "raft",
    "room",
    "script",
    "search",
    "share",
    "text",
    "trace",
];

/// Runs `cargo-semver-checks` on the named library crates, or on all of them.
///
/// # Errors
/// Fails if an argument is invalid, the tool cannot be installed, or it finds a breaking change.
pub fn run(arguments: lexopt::Parser) -> Result<()> {
    let libraries = libraries(arguments)?;
    let mut git = shell::command("git");
    git.current_dir(project::root()).args(["cat-file", "-e", LAST_RELEASE]);
    ensure!(
        shell::succeeds(&mut git),
        "cannot find the last release, commit {LAST_RELEASE}; run `git fetch --unshallow`"
    );
    let toolbox = Toolbox::with(&[Need::Tool(&tools::SEMVER_CHECKS)])?;
    let mut command = toolbox.command("cargo-semver-checks");
    command.current_dir(project::root()).args(["semver-checks", "--baseline-rev", LAST_RELEASE]);
    // Additions are allowed and breaks are not, whatever the version numbers say.
    command.args(["--release-type", "minor"]);
    for library in libraries {
        command.args(["--package", library]);
    }
    shell::run(&mut command).context("the API check failed; see docs/contributing.md")
}

fn libraries(mut arguments: lexopt::Parser) -> Result<Vec<&'static str>> {
    let mut named = Vec::new();
    while let Some(argument) = arguments.next()? {
        let lexopt::Arg::Value(name) = argument else { return Err(argument.unexpected().into()) };
        named.push(LIBRARIES.into_iter().find(|library| name == *library).with_context(|| {
            format!("unknown crate `{}`; choose from {}", name.display(), LIBRARIES.join(", "))
        })?);
    }
    Ok(if named.is_empty() { LIBRARIES.to_vec() } else { named })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_library_crates_can_be_named() {
        let parse = |arguments: &[&str]| libraries(lexopt::Parser::from_args(arguments));
        assert_eq!(parse(&[]).ok(), Some(LIBRARIES.to_vec()));
        assert_eq!(parse(&["room", "raft"]).ok(), Some(vec!["room", "raft"]));
        let error = parse(&["layout"]).expect_err("the crate is internal").to_string();
        assert!(error.contains("`layout`") && error.contains("cluster, exam"), "{error}");
    }

    #[test]
    fn the_docs_promise_stability_for_every_checked_crate() {
        let page = include_str!("../../docs/compatibility.md");
        for library in LIBRARIES {
            assert!(page.contains(&format!("`{library}`")), "{library}");
        }
    }
}
