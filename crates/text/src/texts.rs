//! Defines [`Texts`], which looks up and formats the localized texts of one language.

use std::fmt;
use std::sync::OnceLock;

use super::arg::Arg;
use super::keys::Key;
use super::locale::Locale;
use super::table::{TableError, TextTable};

/// The texts of one language, ready for formatting. Two `Texts` compare equal if they are in the
/// same language.
pub struct Texts {
    initial: TextTable,
    /// The deferred texts, once they have been loaded.
    deferred: OnceLock<TextTable>,
}

impl Texts {
    /// Loads the texts from a compiled table, as the page does. `table.rs` describes the format.
    ///
    /// # Errors
    ///
    /// Returns an error if the table is invalid or was built for another version.
    pub fn from_table(table: String) -> Result<Self, TableError> {
        let initial = TextTable::new(table)?;
        Ok(Self { initial, deferred: OnceLock::new() })
    }

    /// Adds the deferred texts, which the first paint does not need.
    ///
    /// # Errors
    ///
    /// Returns an error if the table is invalid or was built for another version or language.
    pub fn complete(&self, table: String) -> Result<(), TableError> {
        let deferred = TextTable::new(table)?;
        if deferred.lang != self.initial.lang {
            return Err(TableError::UnknownLanguage(deferred.lang));
        }
        // `set` fails if the deferred texts are already loaded. We can ignore that, because the new
        // table is the same as the loaded one.
        let _ = self.deferred.set(deferred);
        Ok(())
    }

    /// Returns the language code as it appears in the URL, such as `en`.
    #[must_use]
    pub fn lang(&self) -> &str {
        &self.initial.lang
    }

    /// Returns a text that takes no arguments.
    #[must_use]
    pub fn get(&self, key: Key) -> String {
        self.with(key, &[])
    }

    /// Formats a text with these arguments.
    #[must_use]
    pub fn with(&self, key: Key, args: &[(&str, Arg)]) -> String {
        let text = self.initial.format(key.index(), args);
        match self.deferred.get() {
            Some(deferred) if text.is_empty() => deferred.format(key.index(), args),
            _ => text,
        }
    }
}

impl Locale {
    /// Returns the language of these texts.
    #[must_use]
    pub fn of(texts: &Texts) -> Self {
        Self::from_tag(texts.lang()).unwrap_or(Self::English)
    }
}

impl PartialEq for Texts {
    fn eq(&self, other: &Self) -> bool {
        self.lang() == other.lang()
    }
}

impl Eq for Texts {}

impl fmt::Debug for Texts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Texts").field(&self.lang()).finish()
    }
}
