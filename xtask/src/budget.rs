//! How large the parts of the built page may be: each by itself, and all that the first load fetches.
//!
//! The limits stand in `xtask/budget.txt`. Bytes are exact and the same on every machine, so this is
//! checked where the page is built, and not only measured.

use std::{collections::BTreeMap, fs, path::Path};

use anyhow::{Context, Result, bail};

use crate::{dist::hash_in, project};

/// The limits, a part a line.
const LIMITS: &str = "xtask/budget.txt";

/// The name of the sum of what is marked as fetched by the first load.
const FIRST_LOAD: &str = "first-load";

/// The word that marks a part that the first load fetches.
const FETCHED_FIRST: &str = "first";

/// The size limit of one part.
#[derive(Debug, PartialEq, Eq)]
struct SizeLimit {
    part: String,
    bytes: u64,
    /// Whether the first load fetches it.
    is_first: bool,
}

/// Checks the built page, whose files lie beside their `.br` copies, and prints what each part weighs.
///
/// # Errors
/// When a part is heavier than its limit, has none, or is missing; all such parts are named.
pub fn check(dist: &Path, files: &[String]) -> Result<()> {
    let limits = fs::read_to_string(project::root().join(LIMITS)).context(LIMITS)?;
    let limits = read(&limits).context(LIMITS)?;
    let mut weights = BTreeMap::new();
    for file in files {
        // What brotli makes no smaller is sent as it is.
        let packed = dist.join(format!("{file}.br"));
        let sent = if packed.exists() { packed } else { dist.join(file) };
        let bytes = sent.metadata().with_context(|| sent.display().to_string())?.len();
        weights.insert(part(file), bytes);
    }
    for (part, bytes) in &weights {
        say!("{bytes:>9}  {part}");
    }
    say!("{:>9}  {FIRST_LOAD}", first_load(&weights, &limits));
    let complaints = complaints(&weights, &limits);
    if !complaints.is_empty() {
        bail!("the page is not within {LIMITS}:\n  {}", complaints.join("\n  "));
    }
    Ok(())
}

/// The name of a file without the hash of its content: `page_bg.wasm` for
/// `page-84c810752949292a_bg.wasm`.
fn part(file: &str) -> String {
    let Some((before, rest)) = hash_in(file) else {
        return file.to_owned();
    };
    format!("{before}{rest}")
}

/// Reads the limits: `bytes part`, and `first` behind what the first load fetches. A `#` begins a
/// comment.
fn read(text: &str) -> Result<Vec<SizeLimit>> {
    let lines = text.lines().map(|line| line.split('#').next().unwrap_or_default().trim());
    lines
        .filter(|line| !line.is_empty())
        .map(|line| {
            let words: Vec<&str> = line.split_whitespace().collect();
            let (bytes, part, is_first) = match words[..] {
                [bytes, part] => (bytes, part, false),
                [bytes, part, FETCHED_FIRST] => (bytes, part, true),
                _ => bail!(
                    "`{line}` is no limit: expected `BYTES PART` or `BYTES PART {FETCHED_FIRST}`"
                ),
            };
            let bytes =
                bytes.parse().with_context(|| format!("`{bytes}` is no number of bytes"))?;
            Ok(SizeLimit { part: part.to_owned(), bytes, is_first })
        })
        .collect()
}

fn first_load(weights: &BTreeMap<String, u64>, limits: &[SizeLimit]) -> u64 {
    let first = limits.iter().filter(|limit| limit.is_first);
    first.filter_map(|limit| weights.get(&limit.part)).sum()
}

/// A sentence for each part that is not as its limit says.
fn complaints(weights: &BTreeMap<String, u64>, limits: &[SizeLimit]) -> Vec<String> {
    let mut complaints = Vec::new();
    let of = |part: &str| limits.iter().find(|limit| limit.part == part);
    for (part, bytes) in weights {
        match of(part) {
            None => complaints.push(format!("{part} ({bytes} bytes) has no limit")),
            Some(limit) => complaints.extend(excess(part, *bytes, limit.bytes)),
        }
    }
    for limit in limits {
        if limit.part == FIRST_LOAD {
            complaints.extend(excess(FIRST_LOAD, first_load(weights, limits), limit.bytes));
        } else if !weights.contains_key(&limit.part) {
            complaints.push(format!("{} has a limit, but is not there", limit.part));
        }
    }
    complaints
}

fn excess(part: &str, bytes: u64, limit: u64) -> Option<String> {
    let over = bytes.checked_sub(limit).filter(|&over| over > 0)?;
    Some(format!("{part} has grown to {bytes} bytes, {over} more than its limit of {limit}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "# bytes as brotli\n100 page_bg.wasm first\n20 index.html first\n\
                        50 props_bg.wasm # when it is opened\n110 first-load\n";

    fn complaints_about(weights: &[(&str, u64)]) -> Vec<String> {
        let weights = weights.iter().map(|&(part, bytes)| (part.to_owned(), bytes)).collect();
        complaints(&weights, &read(TEXT).expect("these are limits"))
    }

    #[test]
    fn what_is_within_its_limits_is_not_named() {
        let weights = [("page_bg.wasm", 90), ("index.html", 20), ("props_bg.wasm", 50)];
        assert_eq!(complaints_about(&weights), Vec::<String>::new());
    }

    #[test]
    fn what_has_grown_is_named_with_how_much() {
        let weights = [("page_bg.wasm", 100), ("index.html", 20), ("props_bg.wasm", 57)];
        assert_eq!(
            complaints_about(&weights),
            [
                "props_bg.wasm has grown to 57 bytes, 7 more than its limit of 50",
                "first-load has grown to 120 bytes, 10 more than its limit of 110",
            ]
        );
    }

    #[test]
    fn what_is_new_or_gone_is_named() {
        let weights = [("page_bg.wasm", 1), ("index.html", 1), ("extra.js", 3)];
        assert_eq!(
            complaints_about(&weights),
            ["extra.js (3 bytes) has no limit", "props_bg.wasm has a limit, but is not there"]
        );
    }

    #[test]
    fn hashes_are_no_part_of_a_name() {
        for (file, name) in [
            ("page-84c810752949292a_bg.wasm", "page_bg.wasm"),
            ("icon-84c810752949292a.svg", "icon.svg"),
            ("page-56abb632ed7123a.js", "page.js"),
            ("source-sans-3-latin.woff2", "source-sans-3-latin.woff2"),
            ("texts/ru.txt", "texts/ru.txt"),
        ] {
            assert_eq!(part(file), name);
        }
    }

    #[test]
    fn a_line_that_is_no_limit_is_refused() {
        for line in ["100", "many page.js", "1 page.js sometimes"] {
            read(line).expect_err(line);
        }
    }
}
