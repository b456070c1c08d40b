//! The values that are substituted for the variables in a localized text.

use std::fmt;

use raft::{EntryId, ServerId};

/// An argument for a localized text. It is either a number or a string. A number can select a
/// plural form.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Arg {
    /// A number.
    Number(u64),
    /// A string, shown as is.
    Text(String),
}

impl Arg {
    /// Creates an argument that looks the same in every language, such as a message ID.
    #[must_use]
    pub fn of(value: impl fmt::Display) -> Self {
        Self::Text(value.to_string())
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
    fn from(text: &str) -> Self {
        Self::Text(text.to_owned())
    }
}

impl From<String> for Arg {
    fn from(text: String) -> Self {
        Self::Text(text)
    }
}

impl From<ServerId> for Arg {
    fn from(server: ServerId) -> Self {
        Self::Text(server.to_string())
    }
}

impl From<EntryId> for Arg {
    fn from(id: EntryId) -> Self {
        Self::Text(id.to_string())
    }
}
