//! The built page as a web server sends it: what `docs/hosting.md` says a server should send along.
//!
//! [`Site`] has the files of `dist/` in memory, by their addresses. Of a file that lies there compressed,
//! too, it gives the copy that the browser takes.

mod headers;
mod media;

use std::collections::BTreeMap;
use std::path::Path;
use std::{fs, io};

pub use self::media::media_type;

/// The file from which some hosts read the response headers, see `xtask/src/dist/`.
const HEADERS: &str = "_headers";

/// In which order compressed copies of a file are offered: the name of the coding, and the end of the
/// copy's name.
pub const CODINGS: [(&str, &str); 2] = [("br", ".br"), ("gzip", ".gz")];

/// The files of a page. They stay in memory as long as the program runs.
#[derive(Debug, Default)]
pub struct Site {
    files: BTreeMap<String, &'static [u8]>,
    headers: headers::SiteHeaders,
}

/// A file as it is sent.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SiteFile<'a> {
    /// The response headers.
    pub headers: Vec<(&'a str, &'a str)>,
    /// The content, encoded as the headers say.
    pub body: &'static [u8],
}

impl Site {
    /// These files, by names such as `texts/ru.txt`.
    pub fn new(files: impl IntoIterator<Item = (String, &'static [u8])>) -> Self {
        let mut files: BTreeMap<_, _> = files.into_iter().collect();
        let headers = files.remove(HEADERS).map(String::from_utf8_lossy).unwrap_or_default();
        Self { headers: headers::SiteHeaders::read(&headers), files }
    }

    /// The files below a folder.
    ///
    /// # Errors
    /// When one can't be read.
    pub fn read(folder: &Path) -> io::Result<Self> {
        let mut files = Vec::new();
        let mut folders = vec![(folder.to_path_buf(), String::new())];
        while let Some((folder, prefix)) = folders.pop() {
            for entry in fs::read_dir(&folder)? {
                let entry = entry?;
                let name = format!("{prefix}{}", entry.file_name().to_string_lossy());
                if entry.file_type()?.is_dir() {
                    folders.push((entry.path(), format!("{name}/")));
                } else {
                    files.push((name, &*fs::read(entry.path())?.leak()));
                }
            }
        }
        Ok(Self::new(files))
    }

    /// The names of all files, compressed copies too.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.files.keys().map(String::as_str)
    }

    /// Whether there is a page at all.
    pub fn has_page(&self) -> bool {
        self.files.contains_key(INDEX)
    }

    /// The file at this address, `/` for the page itself, for a browser that accepts these codings.
    pub fn get(&self, address: &str, accepted: &str) -> Option<SiteFile<'_>> {
        let name = address.strip_prefix('/')?;
        let name = if name.is_empty() { INDEX } else { name };
        let plain = self.files.get(name)?;
        let mut headers = vec![("Content-Type", media_type(Path::new(name)))];
        headers.extend(self.headers.of(name));
        headers.push(("Vary", "Accept-Encoding"));
        let packed = CODINGS.into_iter().filter(|(coding, _)| accepts(accepted, coding));
        let packed = packed.filter_map(|(coding, ending)| {
            self.files.get(&format!("{name}{ending}")).map(|body| (coding, *body))
        });
        let Some((coding, body)) = packed.into_iter().next() else {
            return Some(SiteFile { headers, body: plain });
        };
        headers.push(("Content-Encoding", coding));
        Some(SiteFile { headers, body })
    }
}

const INDEX: &str = "index.html";

/// Whether a browser that says `Accept-Encoding: …` takes files that are compressed in this way.
pub fn accepts(accepted: &str, coding: &str) -> bool {
    accepted.split(',').any(|one| {
        let mut parts = one.split(';').map(str::trim);
        parts.next() == Some(coding) && parts.all(|weight| weight.replace(' ', "") != "q=0")
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn site() -> Site {
        let files: [(&str, &[u8]); 5] = [
            ("index.html", b"page"),
            ("p-1234567890abcdef.wasm", b"program"),
            ("p-1234567890abcdef.wasm.br", b"br"),
            ("p-1234567890abcdef.wasm.gz", b"gz"),
            ("_headers", b"/*\n  X-Content-Type-Options: nosniff\n/p-1234567890abcdef.wasm\n  Cache-Control: immutable\n"),
        ];
        Site::new(files.map(|(name, body)| (name.to_owned(), body)))
    }

    #[test]
    fn the_copy_is_sent_that_the_browser_takes() {
        let site = site();
        let body = |accepted| site.get("/p-1234567890abcdef.wasm", accepted).map(|file| file.body);
        assert_eq!(body("gzip, deflate, br"), Some(&b"br"[..]));
        assert_eq!(body("gzip, deflate"), Some(&b"gz"[..]));
        assert_eq!(body("br;q=0, identity"), Some(&b"program"[..]));
    }

    #[test]
    fn a_file_goes_with_its_headers() {
        let site = site();
        let page = site.get("/", "").expect("there is a page");
        assert!(page.headers.contains(&("Content-Type", "text/html; charset=utf-8")));
        assert!(page.headers.contains(&("X-Content-Type-Options", "nosniff")));
        assert!(page.headers.contains(&("Cache-Control", "no-cache")));
        let program = site.get("/p-1234567890abcdef.wasm", "br").expect("it is there");
        assert!(program.headers.contains(&("Cache-Control", "immutable")));
        assert!(program.headers.contains(&("Content-Encoding", "br")));
    }

    #[test]
    fn there_is_nothing_but_the_files() {
        for address in ["", "index.html", "/../Cargo.toml", "/_headers", "//", "/texts/"] {
            assert_eq!(site().get(address, ""), None, "{address}");
        }
    }
}
