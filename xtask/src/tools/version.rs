//! Reads versions from program output, Cargo.lock and Trunk.toml.

use std::fs;

use anyhow::{Context, Result};
use semver::{Version, VersionReq};

use crate::project;

/// Extracts the version from `--version` output such as `trunk 0.21.14` or `wasm-opt version 132
/// (version_132)`.
pub fn reported(output: &str) -> Option<&str> {
    output.split_whitespace().find(|word| word.starts_with(|first: char| first.is_ascii_digit()))
}

/// Returns whether the version that a program reports matches the required version. The program may
/// omit trailing zeros. For example, `wasm-opt` 132.0.0 reports its version as `132`.
pub fn matches(reported: &str, wanted: &str) -> bool {
    let rest = wanted.strip_prefix(reported);
    rest.is_some_and(|rest| {
        rest.is_empty() || (rest.starts_with('.') && rest.replace(".0", "").is_empty())
    })
}

/// Returns whether a version satisfies a requirement such as `>=0.21.14, <0.23`.
pub fn is_in_range(reported: &str, range: &str) -> bool {
    let Ok(version) = Version::parse(reported) else { return false };
    VersionReq::parse(range).is_ok_and(|range| range.matches(&version))
}

/// Returns a package's version in the project's Cargo.lock.
///
/// # Errors
/// Fails if the file cannot be read or does not list the package.
pub fn locked(package: &str) -> Result<String> {
    let lock = read("Cargo.lock")?;
    find_locked(&lock, package)
        .with_context(|| format!("{package} is not in Cargo.lock; restore the file with git"))
}

fn find_locked(lock: &str, package: &str) -> Option<String> {
    let mut lines = lock.lines();
    lines.find(|line| value_of(line, "name").as_deref() == Some(package))?;
    value_of(lines.next()?, "version")
}

/// Returns the version that Trunk.toml requires for the given tool.
pub fn in_trunk_toml(tool: &str) -> Result<String> {
    let settings = read("Trunk.toml")?;
    let version = settings.lines().find_map(|line| value_of(line, tool));
    version.with_context(|| format!("{tool} is not in Trunk.toml"))
}

fn read(file: &str) -> Result<String> {
    fs::read_to_string(project::root().join(file)).with_context(|| format!("cannot read {file}"))
}

/// Parses the value from a `key = "value"` line.
fn value_of(line: &str, key: &str) -> Option<String> {
    let (name, value) = line.split_once('=')?;
    (name.trim() == key).then(|| value.trim().trim_matches('"').to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_various_version_formats() {
        for (output, version) in [
            ("trunk 0.21.14\n", "0.21.14"),
            ("wasm-bindgen 0.2.130 (1f2e3d4c5)\n", "0.2.130"),
            ("wasm-opt version 132 (version_132)\n", "132"),
            ("ChromeDriver 156.0.8078.79 (f00)\n", "156.0.8078.79"),
        ] {
            assert_eq!(reported(output), Some(version));
        }
        assert_eq!(reported("no version here"), None);
    }

    #[test]
    fn only_trailing_zeros_may_be_omitted() {
        assert!(matches("132", "132.0.0"));
        assert!(matches("0.21.14", "0.21.14"));
        for (reported, wanted) in
            [("0.21.1", "0.21.14"), ("0.21", "0.21.14"), ("13", "132.0.0"), ("0.22.0", "0.21.14")]
        {
            assert!(!matches(reported, wanted), "{reported} is not {wanted}");
        }
    }

    #[test]
    fn a_locked_package_must_match_by_full_name() {
        let lock = "[[package]]\nname = \"wasm-bindgen-macro\"\nversion = \"0.2.1\"\n\n\
                    [[package]]\nname = \"wasm-bindgen\"\nversion = \"0.2.2\"\n";
        assert_eq!(find_locked(lock, "wasm-bindgen").as_deref(), Some("0.2.2"));
        assert_eq!(find_locked(lock, "wasm"), None);
    }
}
