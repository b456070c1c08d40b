//! Enforces the download budget. Each file of the built page has a size limit. The files that the
//! page needs in order to start are called the *first load*, and their total size has a limit too.
//!
//! The limits are in `xtask/budget.txt`. Unlike timings, file sizes are exact and
//! machine-independent, so a test can enforce these limits.

use std::{collections::BTreeMap, fs, path::Path};

use anyhow::{Context, Result, bail};
use static_site::build::fingerprint::without_hash;

use crate::project;

/// The file that lists the limits, one per line.
const BUDGET_FILE: &str = "xtask/budget.txt";

/// The name of the limit on the total size of the first load.
const FIRST_LOAD: &str = "first-load";

/// The word in `budget.txt` that marks a file as part of the first load.
const FIRST_MARKER: &str = "first";

/// The size limit of one file.
#[derive(Debug, PartialEq, Eq)]
struct SizeLimit {
    /// The file's name without its content hash, or [`FIRST_LOAD`].
    name: String,
    bytes: u64,
    /// Whether the file is part of the first load.
    is_in_first_load: bool,
}

/// Prints the transfer size of each file and checks it against its limit.
///
/// # Errors
/// Fails with a list of all files that are over their limit, have no limit, or are missing.
pub fn check(dist: &Path, files: &[String]) -> Result<()> {
    let limits = fs::read_to_string(project::root().join(BUDGET_FILE)).context(BUDGET_FILE)?;
    let limits = parse(&limits).context(BUDGET_FILE)?;
    let mut sizes = BTreeMap::new();
    for file in files {
        // A file that Brotli cannot shrink has no `.br` copy and is sent uncompressed.
        let compressed = dist.join(format!("{file}.br"));
        let served = if compressed.exists() { compressed } else { dist.join(file) };
        let bytes = served.metadata().with_context(|| served.display().to_string())?.len();
        sizes.insert(without_hash(file), bytes);
    }
    for (name, bytes) in &sizes {
        say!("{bytes:>9}  {name}");
    }
    say!("{:>9}  {FIRST_LOAD}", first_load(&sizes, &limits));
    let violations = violations(&sizes, &limits);
    if !violations.is_empty() {
        bail!("the page does not meet the budget in {BUDGET_FILE}:\n  {}", violations.join("\n  "));
    }
    Ok(())
}

/// Parses lines of the form `BYTES FILE` or `BYTES FILE first`. A `#` starts a comment.
fn parse(text: &str) -> Result<Vec<SizeLimit>> {
    let lines = text.lines().map(|line| line.split('#').next().unwrap_or_default().trim());
    lines
        .filter(|line| !line.is_empty())
        .map(|line| {
            let words: Vec<&str> = line.split_whitespace().collect();
            let (bytes, name, is_in_first_load) = match words[..] {
                [bytes, name] => (bytes, name, false),
                [bytes, name, FIRST_MARKER] => (bytes, name, true),
                _ => bail!(
                    "invalid limit `{line}`: expected `BYTES FILE` or `BYTES FILE {FIRST_MARKER}`"
                ),
            };
            let bytes = bytes.parse().with_context(|| format!("invalid byte count `{bytes}`"))?;
            Ok(SizeLimit { name: name.to_owned(), bytes, is_in_first_load })
        })
        .collect()
}

/// Returns the total size of the files in the first load.
fn first_load(sizes: &BTreeMap<String, u64>, limits: &[SizeLimit]) -> u64 {
    let first = limits.iter().filter(|limit| limit.is_in_first_load);
    first.filter_map(|limit| sizes.get(&limit.name)).sum()
}

/// Describes every violation of the limits.
fn violations(sizes: &BTreeMap<String, u64>, limits: &[SizeLimit]) -> Vec<String> {
    let mut violations = Vec::new();
    let find_limit = |name: &str| limits.iter().find(|limit| limit.name == name);
    for (name, bytes) in sizes {
        match find_limit(name) {
            None => violations.push(format!("{name} ({bytes} bytes) has no limit")),
            Some(limit) => violations.extend(excess(name, *bytes, limit.bytes)),
        }
    }
    for limit in limits {
        if limit.name == FIRST_LOAD {
            violations.extend(excess(FIRST_LOAD, first_load(sizes, limits), limit.bytes));
        } else if !sizes.contains_key(&limit.name) {
            violations.push(format!("{} has a limit but was not built", limit.name));
        }
    }
    violations
}

/// Returns a message that says how far a size is over its limit, or `None` if it is not over.
fn excess(name: &str, bytes: u64, limit: u64) -> Option<String> {
    let over = bytes.checked_sub(limit).filter(|&over| over > 0)?;
    Some(format!("{name} is {bytes} bytes, {over} over its limit of {limit}"))
}

#[cfg(test)]
mod tests {
    use expect_test::expect;

    use super::*;

    const TEXT: &str = "# bytes as brotli\n100 page_bg.wasm first\n20 index.html first\n\
                        50 props_bg.wasm # when it is opened\n110 first-load\n";

    fn violations_for(sizes: &[(&str, u64)]) -> Vec<String> {
        let sizes = sizes.iter().map(|&(name, bytes)| (name.to_owned(), bytes)).collect();
        violations(&sizes, &parse(TEXT).expect("the limits are valid"))
    }

    #[test]
    fn files_within_their_limits_pass() {
        let sizes = [("page_bg.wasm", 90), ("index.html", 20), ("props_bg.wasm", 50)];
        assert_eq!(violations_for(&sizes), Vec::<String>::new());
    }

    #[test]
    fn reports_how_far_a_file_is_over_its_limit() {
        let sizes = [("page_bg.wasm", 100), ("index.html", 20), ("props_bg.wasm", 57)];
        expect![["
            props_bg.wasm is 57 bytes, 7 over its limit of 50
            first-load is 120 bytes, 10 over its limit of 110"]]
        .assert_eq(&violations_for(&sizes).join("\n"));
    }

    #[test]
    fn reports_unlisted_and_missing_files() {
        let sizes = [("page_bg.wasm", 1), ("index.html", 1), ("extra.js", 3)];
        expect![["
            extra.js (3 bytes) has no limit
            props_bg.wasm has a limit but was not built"]]
        .assert_eq(&violations_for(&sizes).join("\n"));
    }

    #[test]
    fn rejects_malformed_lines() {
        for line in ["100", "many page.js", "1 page.js sometimes"] {
            parse(line).expect_err(line);
        }
    }
}
