//! Serves the built page from a directory, reading each file from disk on every request.

use std::path::PathBuf;
use std::{fs, io};

use crate::headers::{HEADERS, SiteHeaders};
use crate::response::{INDEX, SiteFile, respond};

/// A built page on disk. Unlike [`Site`](crate::Site), it picks up changes to the files while the
/// server is running. The browser tests rely on this to simulate the deployment of a new version.
#[derive(Debug)]
pub struct Directory {
    root: PathBuf,
    headers: SiteHeaders,
}

impl Directory {
    /// Opens a directory and reads its `_headers` file.
    ///
    /// # Errors
    /// Fails if that file cannot be read.
    pub fn open(root: PathBuf) -> io::Result<Self> {
        let headers = SiteHeaders::read(&fs::read_to_string(root.join(HEADERS))?);
        Ok(Self { root, headers })
    }

    /// Returns the response for a URL path, given the request's `Accept-Encoding` value. A path
    /// that ends in `/` refers to that directory's `index.html`.
    pub fn get(&self, path: &str, accept_encoding: &str) -> Option<SiteFile<'_, Vec<u8>>> {
        let read = |name: &str| fs::read(self.root.join(name)).ok();
        respond(&file_name(path)?, accept_encoding, &self.headers, read)
    }
}

/// Maps a URL path to a relative file name. Returns `None` if the path could escape the root.
fn file_name(path: &str) -> Option<String> {
    let index = if path.ends_with('/') { INDEX } else { "" };
    let name = format!("{}{index}", path.strip_prefix('/')?);
    (name != HEADERS && is_inside_root(&name)).then_some(name)
}

/// Returns whether a relative file name stays inside the directory that it is joined to.
pub(crate) fn is_inside_root(name: &str) -> bool {
    name.split('/')
        .all(|part| !matches!(part, "" | "." | "..") && !part.contains(['\\', ':', '%', '\0']))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_directory_maps_to_its_index() {
        assert_eq!(file_name("/").as_deref(), Some("index.html"));
        assert_eq!(file_name("/copy/").as_deref(), Some("copy/index.html"));
        assert_eq!(file_name("/a/b.js").as_deref(), Some("a/b.js"));
    }

    #[test]
    fn no_path_escapes_the_root() {
        for path in ["..", "../x", "a/../../x", "%2e%2e/x", "./x", "/etc/passwd", "..\\x", "C:/x"] {
            assert_eq!(file_name(&format!("/{path}")), None, "{path}");
        }
    }
}
