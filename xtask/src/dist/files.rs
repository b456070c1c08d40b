//! Lists the files of the built page in `dist/`.

use std::{fs, path::Path};

use anyhow::{Context, Result};

/// The name of the single-file build: one HTML file that contains the whole page.
pub const SINGLE_FILE: &str = "raft-workshop.html";

/// The documentation page with example web server configurations.
pub const HOSTING_DOC: &str = "docs/hosting.md";

/// The file from which Netlify and Cloudflare Pages read response headers.
pub const HEADERS: &str = "_headers";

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
