//! Checks that random tests get their seeds from `test_support::cases`, where `cargo xtask fuzz` can
//! replace them. A `// Fixed seeds:` comment exempts the code up to the next blank line.

use std::fs;
use std::path::{Path, PathBuf};

use regex_lite::Regex;

/// A loop over a range of seeds, an iterator over one, or a property test with a seed of its own.
const FIXED: &str =
    r"for [^{]*\bseed\b.* in .*(\d\.\.|SEEDS \{)|\d\.\..*\|&?seed\||::deterministic|rng_seed: ";

pub fn files(dir: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(dir).into_iter().flatten().flatten().map(|it| it.path());
    paths.flat_map(|path| if path.is_dir() { files(&path) } else { vec![path] }).collect()
}

fn lines_with_fixed_seeds(source: &str) -> Vec<&str> {
    let fixed = Regex::new(FIXED).expect("the pattern is valid");
    let checked = source
        .split("\n\n")
        .flat_map(|it| it.lines().take_while(|line| !line.contains("// Fixed seeds: ")));
    let candidates = checked.filter(|line| line.contains("seed") || line.contains("deterministic"));
    candidates.filter(|line| fixed.is_match(line) && !line.contains("seeds(")).collect()
}

#[test]
fn fuzzing_reaches_every_seeded_test() {
    let mut report = String::new();
    for package in tidy::packages() {
        for path in ["src", "tests"].iter().flat_map(|dir| files(&package.join(dir))) {
            let is_test = path.iter().any(|it| it == "tests" || it == "tests.rs");
            let is_exempt =
                path.ends_with(file!()) || path.starts_with(package.join("tests/browser"));
            if is_exempt || path.extension().is_none_or(|it| it != "rs") {
                continue;
            }
            let source = fs::read_to_string(&path).expect("the file is readable");
            let start = if is_test { Some(0) } else { source.find("mod tests {") };
            for line in start.iter().flat_map(|start| lines_with_fixed_seeds(&source[*start..])) {
                report += &format!("{}: {}\n", path.display(), line.trim());
            }
        }
    }
    assert!(
        report.is_empty(),
        "use `test_support::cases`, or add `// Fixed seeds: why`:\n{report}"
    );
}

#[test]
fn only_unexplained_fixed_seeds_are_reported() {
    for (source, count) in [
        ("for seed in 0..9 {", 1),
        ("(1..=9).map(|seed| run(seed))", 1),
        ("TestRunner::deterministic()", 1),
        ("for seed in seeds(0..9) {", 0),
        ("// Fixed seeds: a snapshot.\nfor seed in 0..9 {}\n\nfor seed in 0..9 {}", 1),
    ] {
        assert_eq!(lines_with_fixed_seeds(source).len(), count, "{source}");
    }
}
