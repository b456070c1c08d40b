//! Parses `_headers`, the file that assigns response headers to paths.

use std::collections::BTreeMap;

/// The name of the file. `cargo xtask dist` writes it.
pub const HEADERS: &str = "_headers";

/// Response headers by file name. The entry `*` applies to all files.
#[derive(Debug, Default)]
pub struct SiteHeaders(BTreeMap<String, Vec<(String, String)>>);

/// The header for files that have no `Cache-Control` rule. It makes browsers revalidate the file on
/// every use.
const REVALIDATE: (&str, &str) = ("Cache-Control", "no-cache");

impl SiteHeaders {
    /// Parses the contents of a `_headers` file. Each rule consists of a path, such as
    /// `/index.html`, followed by indented `Name: value` lines.
    pub(crate) fn read(text: &str) -> Self {
        let mut headers: BTreeMap<String, Vec<(String, String)>> = BTreeMap::new();
        let mut file = String::new();
        for line in text.lines() {
            match (line.strip_prefix('/'), line.trim().split_once(": ")) {
                (Some(name), _) => name.clone_into(&mut file),
                (None, Some((name, value))) => {
                    headers.entry(file.clone()).or_default().push((name.into(), value.into()));
                }
                (None, None) => {}
            }
        }
        Self(headers)
    }

    /// Returns the names of the files that have a rule of their own.
    pub(crate) fn files(&self) -> impl Iterator<Item = &str> {
        self.0.keys().map(String::as_str).filter(|name| *name != "*")
    }

    /// Returns the response headers for a file.
    pub(crate) fn for_file(&self, name: &str) -> Vec<(&str, &str)> {
        let configured = ["*", name].into_iter().filter_map(|name| self.0.get(name)).flatten();
        let mut headers: Vec<_> = configured.map(|(name, value)| (&**name, &**value)).collect();
        if !headers.iter().any(|(name, _)| *name == REVALIDATE.0) {
            headers.push(REVALIDATE);
        }
        headers
    }
}
