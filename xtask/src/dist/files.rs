//! Lists the files of the built page in `dist/`, and recognizes the content hashes in their names.

use std::{fs, ops::RangeInclusive, path::Path};

use anyhow::{Context, Result};

/// The name of the single-file build: one HTML file that contains the whole page.
pub const SINGLE_FILE: &str = "raft-workshop.html";

/// The documentation page with example web server configurations.
pub const HOSTING_DOC: &str = "docs/hosting.md";

/// The file from which Netlify and Cloudflare Pages read response headers.
pub const HEADERS: &str = "_headers";

/// The possible lengths of the content hash in a file name. The length varies because Trunk omits
/// leading zeros.
const HASH_DIGITS: RangeInclusive<usize> = 12..=16;

/// Lists the page's files under `dir` as sorted relative paths such as `texts/ru.txt`. Omits
/// compressed copies, `_headers` and the single-file build.
///
/// # Errors
/// Fails if a directory cannot be read.
pub fn files_in(dir: &Path) -> Result<Vec<String>> {
    let mut files = Vec::new();
    let mut dirs = vec![(dir.to_path_buf(), String::new())];
    while let Some((dir, prefix)) = dirs.pop() {
        for entry in fs::read_dir(&dir).with_context(|| dir.display().to_string())? {
            let entry = entry?;
            let name = format!("{prefix}{}", entry.file_name().to_string_lossy());
            if entry.file_name().to_string_lossy().starts_with('.') {
                // Skip hidden entries: our `.stamp` file and Trunk's staging directory.
            } else if entry.file_type()?.is_dir() {
                dirs.push((entry.path(), format!("{name}/")));
            } else if name != HEADERS
                && name != SINGLE_FILE
                && !name.ends_with(".br")
                && !name.ends_with(".gz")
            {
                files.push(name);
            }
        }
    }
    files.sort_unstable();
    Ok(files)
}

/// Returns the parts of a file name before and after its hash, if it has one.
pub fn split_at_hash(file: &str) -> Option<(&str, &str)> {
    file.match_indices('-').find_map(|(dash, _)| {
        let rest = &file[dash + 1..];
        let end = rest.find(|letter: char| !letter.is_ascii_hexdigit())?;
        let is_hash = HASH_DIGITS.contains(&end) && rest[end..].starts_with(['.', '_']);
        is_hash.then(|| (&file[..dash], &rest[end..]))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recognizes_hashed_names() {
        for name in [
            "icon-84c810752949292a.svg",
            "page-56abb632ed7123a.js",
            "raft-workshop-887289f66c40224f_bg.wasm",
        ] {
            assert!(split_at_hash(name).is_some(), "{name}");
        }
        for name in ["source-sans-3-latin.woff2", "index.html", "texts/ru.txt", "icon-512.png"] {
            assert_eq!(split_at_hash(name), None, "{name}");
        }
    }
}
