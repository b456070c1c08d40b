//! The wire protocol between pages and a room's host: one JSON value per WebSocket text message.

use serde::{Deserialize, Serialize};

use crate::limits::MAX_MESSAGE_BYTES;
use crate::model::action::{RoomAction, RoomEntry};
use crate::model::member::ParticipantId;
use crate::model::rejection::RoomRejection;
use crate::model::state::Room;
use crate::model::token::RoomToken;

/// The protocol version. The host rejects any other version with [`HostError::Version`].
pub const PROTOCOL: u32 = 2;

/// The heartbeat message. Browsers hide WebSocket pings from scripts, so a page needs a text
/// message to distinguish a quiet room from a dead connection.
pub const HEARTBEAT: &str = r#"{"heartbeat":{}}"#;

/// The time between heartbeats.
pub const HEARTBEAT_INTERVAL_MS: u64 = 2_500;

/// A temporary failure of the host's store. The host reports it as a WebSocket close code, so a
/// page that does not recognize that close code sees an ordinary disconnection and reconnects.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Outage {
    /// The store is out of space.
    StorageFull,
    /// The store cannot be read or written for another reason.
    StorageUnavailable,
}

impl Outage {
    /// Returns the WebSocket close code, which is 4000 plus the corresponding HTTP status.
    #[must_use]
    pub fn close_code(self) -> u16 {
        match self {
            Self::StorageFull => 4507,
            Self::StorageUnavailable => 4503,
        }
    }

    /// Returns the outage that a WebSocket close code reports, if any.
    #[must_use]
    pub fn from_close_code(code: u16) -> Option<Self> {
        let all = [Self::StorageFull, Self::StorageUnavailable];
        all.into_iter().find(|outage| outage.close_code() == code)
    }
}

/// A message from a page to the host.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum ToHost {
    /// Opens a room with this page as its presenter. If the page resends this message with the same
    /// token, it gets the same room.
    Open {
        /// [`PROTOCOL`].
        version: u32,
        /// The secret that identifies the presenter from now on.
        token: RoomToken,
    },
    /// Joins or rejoins a room.
    Enter {
        /// [`PROTOCOL`].
        version: u32,
        /// The room's code.
        room: String,
        /// The secret that identifies the page. An unknown token creates a new member.
        token: RoomToken,
        /// A new participant's name, which may be empty.
        #[serde(default)]
        name: String,
        /// The number of the last entry that the page has, or 0.
        #[serde(default)]
        seen: u64,
        /// The secret from [`RoomAction::Invite`], which lets the page join as a presenter page.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        invitation: Option<RoomToken>,
    },
    /// Submits an action. The page must wait for the reply before it submits another.
    Do {
        /// The action's sequence number. Each token has its own sequence, which starts at 1. If an
        /// action is resent with the same id, it is applied only once.
        id: u64,
        /// The requested action.
        #[serde(rename = "act")]
        action: RoomAction,
    },
}

impl ToHost {
    /// Parses a message from a page.
    ///
    /// # Errors
    /// Fails if the message is too long, is malformed or uses another protocol version.
    pub fn read(text: &str) -> Result<Self, HostError> {
        if text.len() > MAX_MESSAGE_BYTES {
            return Err(HostError::Rejected(RoomRejection::TooLong));
        }
        let is_unsupported = |version| version != PROTOCOL;
        match serde_json::from_str(text) {
            Ok(Self::Open { version, .. } | Self::Enter { version, .. })
                if is_unsupported(version) =>
            {
                Err(HostError::Version)
            }
            // Only the host may create these actions.
            Ok(Self::Do {
                action: RoomAction::Join { .. } | RoomAction::JoinAsPresenter, ..
            }) => Err(HostError::Unreadable),
            Ok(message) => Ok(message),
            Err(_) if version_of(text).is_some_and(is_unsupported) => Err(HostError::Version),
            Err(_) => Err(HostError::Unreadable),
        }
    }
}

/// Extracts the protocol version from a message that may have an unknown shape.
fn version_of(text: &str) -> Option<u32> {
    let message: serde_json::Value = serde_json::from_str(text).ok()?;
    let content = message.as_object()?.values().next()?;
    content.get("version")?.as_u64()?.try_into().ok()
}

/// A message from the host to a page.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum FromHost {
    /// Confirms that the page is in the room. The host then sends any entries that the page is
    /// missing.
    Welcome {
        /// The room's code.
        room: String,
        /// The page's participant id, or `None` for the page that opened the room.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        you: Option<ParticipantId>,
        /// The id of the last action processed for this token.
        last_id: u64,
        /// The number that the page will have reached once it has those entries.
        number: u64,
        /// The room time.
        at_ms: u64,
        /// The secret with which presenter pages [disguise](RoomToken::disguise) the pages of a custom lesson.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        page_key: Option<RoomToken>,
        /// The host's public URL, such as `http://192.168.0.7:8080/`. If the string is empty, the
        /// page should use its own URL instead.
        #[serde(default, skip_serializing_if = "String::is_empty")]
        address: String,
        /// How many hours the host keeps the room after everyone has disconnected.
        #[serde(rename = "kept_hours")]
        retention_hours: u32,
    },
    /// The log entries that the page may see and does not have yet, in order.
    #[serde(rename = "news")]
    Entries(Vec<RoomEntry>),
    /// A snapshot that replaces the page's copy of the room. The host sends one whenever a page is
    /// too far out of date.
    #[serde(rename = "short")]
    Snapshot(Box<Room>),
    /// Confirms that an action is durable. The host sends the action's log entry before this
    /// message.
    Accepted {
        /// The action's id.
        id: u64,
        /// The entry's number.
        number: u64,
    },
    /// Reports that an action was rejected and had no effect.
    #[serde(rename = "refused")]
    Rejected {
        /// The action's id.
        id: u64,
        /// The rule or limit that the action violated.
        #[serde(rename = "why")]
        reason: RoomRejection,
    },
    /// The connected members, each listed once. `None` stands for the page that opened the room.
    /// Only presenter pages receive this.
    #[serde(rename = "here")]
    Presence(Vec<Option<ParticipantId>>),
    /// Reports a fatal error. The host then closes the connection.
    #[serde(rename = "trouble")]
    Error(HostError),
}

/// The reason why the host closes a page's connection.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum HostError {
    /// The page uses another protocol version and must be reloaded.
    Version,
    /// The room does not exist.
    #[serde(rename = "no-room")]
    NoSuchRoom,
    /// Another page has entered with the same token. The replaced page must not reconnect
    /// automatically.
    #[serde(rename = "elsewhere")]
    Replaced,
    /// The page is not allowed in the room, or its message was too long.
    #[serde(rename = "refused")]
    Rejected(RoomRejection),
    /// The host has reached its room limit.
    TooManyRooms,
    /// The page's IP address has sent too many wrong room codes or opened too many rooms.
    TooManyTries,
    /// The page's message is malformed.
    Unreadable,
}
