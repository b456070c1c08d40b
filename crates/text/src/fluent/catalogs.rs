//! Reads the Fluent catalogs from the checkout at run time, so that editing a text does not
//! recompile this crate and everything that depends on it.

use std::fs;
use std::path::Path;
use std::sync::OnceLock;

use crate::locale::Locale;

const DIRECTORY: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../static/texts");

/// The catalog of each language, in the order of [`Locale`].
static CATALOGS: [OnceLock<String>; 3] = [const { OnceLock::new() }; 3];

/// Supplies the English catalog. A program that runs outside the checkout embeds the catalog, and
/// calls this function before it uses any text.
pub fn provide_english(catalog: &str) {
    CATALOGS[Locale::English as usize].get_or_init(|| catalog.to_owned());
}

impl Locale {
    /// Returns the Fluent source of the language's catalog.
    ///
    /// # Panics
    ///
    /// Panics if the language's directory in `static/texts` cannot be read.
    #[must_use]
    pub fn catalog(self) -> &'static str {
        CATALOGS[self as usize].get_or_init(|| {
            let directory = Path::new(DIRECTORY).join(self.code());
            let entries = fs::read_dir(directory).expect("the catalog can be listed").flatten();
            let mut paths: Vec<_> = entries.map(|entry| entry.path()).collect();
            paths.retain(|path| path.extension() == Some("ftl".as_ref()));
            paths.sort();
            let read = |path| fs::read_to_string(path).expect("the catalog can be read") + "\n";
            paths.into_iter().map(read).collect()
        })
    }
}
