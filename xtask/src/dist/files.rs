//! The files in `dist/`.

use std::{fs, ops::RangeInclusive, path::Path};

use anyhow::{Context, Result};

/// The page in one file, beside the others.
pub const SINGLE: &str = "raft-workshop.html";

/// Where people find how to serve the page.
pub const RECIPES: &str = "docs/hosting.md";

/// The file from which some hosts read the response headers.
pub const HEADERS: &str = "_headers";

/// How many digits the hash in a file's name has: zeros at its beginning are left out.
const HASH_DIGITS: RangeInclusive<usize> = 12..=16;

/// The files of the page below a folder, as `texts/ru.txt`, sorted; not what was made of them for
/// servers, and not the page in one file.
///
/// # Errors
/// When a folder cannot be read.
pub fn files_in(folder: &Path) -> Result<Vec<String>> {
    let mut files = Vec::new();
    let mut folders = vec![(folder.to_path_buf(), String::new())];
    while let Some((folder, prefix)) = folders.pop() {
        for entry in fs::read_dir(&folder).with_context(|| folder.display().to_string())? {
            let entry = entry?;
            let name = format!("{prefix}{}", entry.file_name().to_string_lossy());
            if entry.file_name().to_string_lossy().starts_with('.') {
                // Trunk's own, while it builds.
            } else if entry.file_type()?.is_dir() {
                folders.push((entry.path(), format!("{name}/")));
            } else if name != HEADERS
                && name != SINGLE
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

/// The parts of a file's name before and after its hash.
pub fn hash_in(file: &str) -> Option<(&str, &str)> {
    file.match_indices('-').find_map(|(place, _)| {
        let rest = &file[place + 1..];
        let end = rest.find(|letter: char| !letter.is_ascii_hexdigit())?;
        let is_hash = HASH_DIGITS.contains(&end) && rest[end..].starts_with(['.', '_']);
        is_hash.then(|| (&file[..place], &rest[end..]))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hashed_names_are_told_from_others() {
        for name in [
            "icon-84c810752949292a.svg",
            "page-56abb632ed7123a.js",
            "raft-workshop-887289f66c40224f_bg.wasm",
        ] {
            assert!(hash_in(name).is_some(), "{name}");
        }
        for name in ["source-sans-3-latin.woff2", "index.html", "texts/ru.txt", "icon-512.png"] {
            assert_eq!(hash_in(name), None, "{name}");
        }
    }
}
