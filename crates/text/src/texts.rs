//! The texts of one language, ready to be filled in.

use std::fmt;
use std::sync::OnceLock;

use super::arg::Arg;
use super::keys::Key;
use super::table::{TableError, TextTable};

/// The texts of one language. Two are equal if their languages are.
pub struct Texts {
    first: TextTable,
    /// The texts that the first picture does not need, once they are loaded.
    later: OnceLock<TextTable>,
}

impl Texts {
    /// The texts in a table, as they come with the page; see [`table`](mod@super::table) for what it
    /// looks like.
    ///
    /// # Errors
    /// Why the table can't be used.
    pub fn from_table(table: String) -> Result<Self, TableError> {
        let first = TextTable::new(table)?;
        Ok(Self { first, later: OnceLock::new() })
    }

    /// Takes the texts that the first picture does without, from their table.
    ///
    /// # Errors
    /// Why the table can't be used.
    pub fn complete(&self, table: String) -> Result<(), TableError> {
        let later = TextTable::new(table)?;
        if later.lang != self.first.lang {
            return Err(TableError::UnknownLanguage(later.lang));
        }
        // Whoever asked twice got the same twice.
        let _ = self.later.set(later);
        Ok(())
    }

    /// The language, as in the page's address: `en`.
    #[must_use]
    pub fn lang(&self) -> &str {
        &self.first.lang
    }

    /// A text that names nothing.
    #[must_use]
    pub fn get(&self, key: Key) -> String {
        self.with(key, &[])
    }

    /// A text that names these things.
    #[must_use]
    pub fn with(&self, key: Key, args: &[(&str, Arg)]) -> String {
        let text = self.first.write(key.place(), args);
        match self.later.get() {
            Some(later) if text.is_empty() => later.write(key.place(), args),
            _ => text,
        }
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
