//! The records that a host persists to disk.

use serde::{Deserialize, Serialize};

use crate::act::RoomEntry;
use crate::token::RoomToken;

/// Something to be kept, in this order, before anybody is told of it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ToKeep {
    /// All of a room, in place of whatever was kept of it.
    Room {
        /// The room's code.
        code: String,
        /// JSON.
        text: String,
    },
    /// An entry of a room, behind the last one.
    Entry {
        /// The room's code.
        code: String,
        /// The entry's.
        number: u64,
        /// JSON.
        text: String,
    },
    /// There is no such room any more.
    Gone {
        /// The room's code.
        code: String,
    },
}

impl ToKeep {
    /// The code of the room that it is about.
    #[must_use]
    pub fn code(&self) -> &str {
        match self {
            Self::Room { code, .. } | Self::Entry { code, .. } | Self::Gone { code } => code,
        }
    }
}

/// An entry, and what only the host may know of it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct KeptEntry {
    /// As everybody gets it.
    pub entry: RoomEntry,
    /// The act's id at its sender.
    pub id: u64,
    /// Of somebody new, or the secret of an invitation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub token: Option<RoomToken>,
}
