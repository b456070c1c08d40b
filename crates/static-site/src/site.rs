//! Serves the built page from files that are held in memory.

use std::collections::BTreeMap;
use std::path::Path;
use std::{fs, io};

use crate::build::stamp;
use crate::directory::is_inside_root;
use crate::headers::{HEADERS, SiteHeaders};
use crate::response::{CODINGS, INDEX, SiteFile, respond};

/// The files of a built page whose names have no hash. `_headers` names all the others.
const FIXED_NAMES: [&str; 4] =
    [INDEX, "manifest.webmanifest", "service-worker.js", "raft-workshop.html"];

/// The files of a built page. They stay in memory until the process exits.
#[derive(Debug, Default)]
pub struct Site {
    files: BTreeMap<String, &'static [u8]>,
    headers: SiteHeaders,
}

impl Site {
    /// Creates a site from `(name, content)` pairs. Each name is a relative path, such as
    /// `texts/ru.txt`.
    pub fn new(files: impl IntoIterator<Item = (String, &'static [u8])>) -> Self {
        let mut files: BTreeMap<_, _> = files.into_iter().collect();
        files.remove(stamp::FILE);
        let headers = files.remove(HEADERS).map_or_default(String::from_utf8_lossy);
        Self { headers: SiteHeaders::read(&headers), files }
    }

    /// Loads the built page from a directory: the files that its `_headers` names, those that every build
    /// has, and their compressed copies. Whatever else is in the directory stays private.
    ///
    /// # Errors
    /// Fails if one of those files exists and cannot be read.
    pub fn read(dir: &Path) -> io::Result<Self> {
        // Opening a FIFO would block.
        let read = |name: &str| {
            Some(dir.join(name)).filter(|path| path.is_file()).map(fs::read).transpose()
        };
        let headers =
            SiteHeaders::read(&String::from_utf8_lossy(&read(HEADERS)?.unwrap_or_default()));
        let mut files = BTreeMap::new();
        for name in
            FIXED_NAMES.into_iter().chain(headers.files()).filter(|name| is_inside_root(name))
        {
            for suffix in CODINGS.map(|(_, suffix)| suffix).into_iter().chain([""]) {
                let name = format!("{name}{suffix}");
                files.extend(read(&name)?.map(|content| (name, &*content.leak())));
            }
        }
        Ok(Self { files, headers })
    }

    /// Returns the names of all files, including the precompressed copies.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.files.keys().map(String::as_str)
    }

    /// Returns whether the site has an `index.html`.
    pub fn has_page(&self) -> bool {
        self.files.contains_key(INDEX)
    }

    /// Returns the response for a URL path, given the request's `Accept-Encoding` value. The path
    /// `/` refers to `index.html`.
    pub fn get(&self, path: &str, accept_encoding: &str) -> Option<SiteFile<'_>> {
        let name = path.strip_prefix('/')?;
        let name = if name.is_empty() { INDEX } else { name };
        respond(name, accept_encoding, &self.headers, |name| self.files.get(name).copied())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn site() -> Site {
        let files: [(&str, &[u8]); 6] = [
            (".stamp", b"1"),
            ("index.html", b"page"),
            ("p-1234567890abcdef.wasm", b"program"),
            ("p-1234567890abcdef.wasm.br", b"br"),
            ("p-1234567890abcdef.wasm.gz", b"gz"),
            ("_headers", b"/*\n  X-Content-Type-Options: nosniff\n/p-1234567890abcdef.wasm\n  Cache-Control: immutable\n"),
        ];
        Site::new(files.map(|(name, body)| (name.to_owned(), body)))
    }

    #[test]
    fn sends_the_best_copy_that_the_client_accepts() {
        let site = site();
        let body = |accept_encoding| {
            site.get("/p-1234567890abcdef.wasm", accept_encoding).map(|file| file.body)
        };
        assert_eq!(body("gzip, deflate, br"), Some(&b"br"[..]));
        assert_eq!(body("gzip, deflate"), Some(&b"gz"[..]));
        assert_eq!(body("br;q=0, identity"), Some(&b"program"[..]));
        assert_eq!(body("br; Q=0.0, GZIP;q=0.5"), Some(&b"gz"[..]));
    }

    #[test]
    fn sends_the_configured_headers() {
        let site = site();
        let page = site.get("/", "").expect("the page exists");
        assert!(page.headers.contains(&("Content-Type", "text/html; charset=utf-8")));
        assert!(page.headers.contains(&("X-Content-Type-Options", "nosniff")));
        assert!(page.headers.contains(&("Cache-Control", "no-cache")));
        let program = site.get("/p-1234567890abcdef.wasm", "br").expect("the file exists");
        assert!(program.headers.contains(&("Cache-Control", "immutable")));
        assert!(program.headers.contains(&("Content-Encoding", "br")));
    }

    #[test]
    fn other_paths_are_not_found() {
        for path in ["", "index.html", "/../Cargo.toml", "/_headers", "/.stamp", "//", "/texts/"] {
            assert_eq!(site().get(path, ""), None, "{path}");
        }
    }
}
