//! The arguments that are filled into a text.

use std::fmt;

use raft::{EntryId, ServerId};

/// Something that a text names: a number, which can choose a plural form, or words.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Arg {
    /// A number.
    Number(u64),
    /// Words, shown as they are.
    Words(String),
}

impl Arg {
    /// An argument that prints the same in every language, such as the number of a note.
    #[must_use]
    pub fn of(named: impl fmt::Display) -> Self {
        Self::Words(named.to_string())
    }
}

impl From<u64> for Arg {
    fn from(number: u64) -> Self {
        Self::Number(number)
    }
}

impl From<usize> for Arg {
    fn from(number: usize) -> Self {
        Self::Number(number as u64)
    }
}

impl From<&str> for Arg {
    fn from(words: &str) -> Self {
        Self::Words(words.to_owned())
    }
}

impl From<String> for Arg {
    fn from(words: String) -> Self {
        Self::Words(words)
    }
}

impl From<ServerId> for Arg {
    fn from(server: ServerId) -> Self {
        Self::Words(server.to_string())
    }
}

impl From<EntryId> for Arg {
    fn from(id: EntryId) -> Self {
        Self::Words(id.to_string())
    }
}
