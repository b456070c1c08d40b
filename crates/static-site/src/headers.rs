//! The file `_headers`, which says what to send along with which files.

use std::collections::BTreeMap;

/// Headers by the names of files; those of all files at `*`.
#[derive(Debug, Default)]
pub struct SiteHeaders(BTreeMap<String, Vec<(String, String)>>);

/// The default caching: a file without its own `Cache-Control` is revalidated each time.
const ANEW: (&str, &str) = ("Cache-Control", "no-cache");

impl SiteHeaders {
    /// Reads lines such as `/index.html`, each followed by indented ones such as `Name: value`.
    pub fn read(text: &str) -> Self {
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

    /// The response headers for a file.
    pub fn of(&self, name: &str) -> Vec<(&str, &str)> {
        let said = ["*", name].into_iter().filter_map(|name| self.0.get(name)).flatten();
        let mut headers: Vec<_> = said.map(|(name, value)| (&**name, &**value)).collect();
        if !headers.iter().any(|(name, _)| *name == ANEW.0) {
            headers.push(ANEW);
        }
        headers
    }
}
