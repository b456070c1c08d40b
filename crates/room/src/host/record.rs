//! The records that a host persists.

use serde::{Deserialize, Serialize};

use crate::model::action::RoomEntry;
use crate::model::token::RoomToken;

/// The format of the records. Those of formats 1 and 2 do not state theirs.
pub const FORMAT: u8 = 3;

/// A change to the store. Changes must be persisted in order, before any page is
/// notified of them.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum StoreOp {
    /// A snapshot, which replaces everything that is stored for the room.
    Room {
        /// The room's code.
        code: String,
        /// The snapshot as JSON.
        text: String,
    },
    /// The next entry of a room's log.
    Entry {
        /// The room's code.
        code: String,
        /// The entry's number.
        number: u64,
        /// The entry as JSON.
        text: String,
    },
    /// The deletion of a room.
    Delete {
        /// The room's code.
        code: String,
    },
}

impl StoreOp {
    /// Returns the code of the room that this change applies to.
    #[must_use]
    pub fn code(&self) -> &str {
        match self {
            Self::Room { code, .. } | Self::Entry { code, .. } | Self::Delete { code } => code,
        }
    }
}

/// A log entry together with the fields that only the host may see.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StoredEntry {
    /// [`FORMAT`].
    pub format: u8,
    /// The entry as it is broadcast.
    pub entry: RoomEntry,
    /// The sequence number that the sender gave the action. The host uses it to detect retries.
    pub id: u64,
    /// A new member's token, or the secret of an invitation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub token: Option<RoomToken>,
}
