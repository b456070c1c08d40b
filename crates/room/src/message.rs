//! The protocol between pages and host: JSON, one message per text frame.

use serde::{Deserialize, Serialize};

use crate::act::{ParticipantId, RoomAct, RoomEntry};
use crate::limits::MAX_MESSAGE_BYTES;
use crate::refusal::RoomRefusal;
use crate::room::Room;
use crate::token::RoomToken;

/// The version of the protocol. A page of another one is told to load itself again.
pub const PROTOCOL: u32 = 1;

/// A message from a page to the host.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum ToHost {
    /// A new room, whose presenter this page is. Said twice with the same token, it is the same room.
    Open {
        /// [`PROTOCOL`].
        version: u32,
        /// As in [`ToHost::Enter`].
        token: RoomToken,
    },
    /// This page comes into a room, for the first time or again.
    Enter {
        /// [`PROTOCOL`].
        version: u32,
        /// The room's code.
        room: String,
        /// Identifies the page to the host. An unknown token means a newcomer.
        token: RoomToken,
        /// The name of somebody new; may be empty.
        #[serde(default)]
        name: String,
        /// The last entry that this page has; 0 for none.
        #[serde(default)]
        seen: u64,
        /// The secret of [`RoomAct::Invite`]: who is new is another page of the presenter.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        invitation: Option<RoomToken>,
    },
    /// Something is to be done. The next act waits until this one is accepted or refused.
    Do {
        /// Counts up from 1 for each token. Sent twice, an act counts once.
        id: u64,
        /// The requested act.
        act: RoomAct,
    },
}

impl ToHost {
    /// Reads what a page says.
    ///
    /// # Errors
    /// When the page is of another version, or says something that no page does.
    pub fn read(text: &str) -> Result<Self, HostTrouble> {
        if text.len() > MAX_MESSAGE_BYTES {
            return Err(HostTrouble::Refused(RoomRefusal::TooLong));
        }
        let is_other = |version| version != PROTOCOL;
        match serde_json::from_str(text) {
            Ok(Self::Open { version, .. } | Self::Enter { version, .. }) if is_other(version) => {
                Err(HostTrouble::Version)
            }
            // That somebody has come, the host says by itself.
            Ok(Self::Do { act: RoomAct::Come { .. } | RoomAct::ComeToLead, .. }) => {
                Err(HostTrouble::Unreadable)
            }
            Ok(message) => Ok(message),
            Err(_) if version_of(text).is_some_and(is_other) => Err(HostTrouble::Version),
            Err(_) => Err(HostTrouble::Unreadable),
        }
    }
}

/// The version that a message tells whose form may be unknown.
fn version_of(text: &str) -> Option<u32> {
    let message: serde_json::Value = serde_json::from_str(text).ok()?;
    let content = message.as_object()?.values().next()?;
    content.get("version")?.as_u64()?.try_into().ok()
}

/// A message from the host to a page.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum FromHost {
    /// The page is in the room. What it has not seen yet follows.
    Welcome {
        /// The room's code.
        room: String,
        /// The page's participant id; `None` for the page that opened the room.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        you: Option<ParticipantId>,
        /// The last act of this token that was dealt with.
        last_id: u64,
        /// The last entry so far: what the page has not seen of them follows.
        number: u64,
        /// Where others reach the host, as `http://192.168.0.7:8080/`, if it knows better than the
        /// page's own address; else empty.
        #[serde(default, skip_serializing_if = "String::is_empty")]
        address: String,
        /// After how many hours without anybody the room ends.
        kept_hours: u32,
    },
    /// The entries after the last one that the page has, in order.
    News(Vec<RoomEntry>),
    /// All of the room, in place of all entries up to its last one: that is shorter than what the page
    /// has missed. It can come at any time, to a page that can't keep up.
    Short(Box<Room>),
    /// An act is kept; it was this entry, which the page has already been told.
    Accepted {
        /// Its id.
        id: u64,
        /// Its number in the log.
        number: u64,
    },
    /// An act has changed nothing.
    Refused {
        /// Its id.
        id: u64,
        /// The rule or limit that stood against it.
        why: RoomRefusal,
    },
    /// The people with a page open in the room right now, each once; `None` for the page that opened it.
    /// Only the presenter's pages are told.
    Here(Vec<Option<ParticipantId>>),
    /// The host can't go on with this page, and closes the connection.
    Trouble(HostTrouble),
}

/// Why the host can't go on with a page.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum HostTrouble {
    /// The page is of another version: it has to be loaded again.
    Version,
    /// There is no such room, or no longer.
    NoRoom,
    /// Another page has entered with the same token and replaces this one. A page that is told this
    /// does not reconnect by itself.
    Elsewhere,
    /// The page can't come in, or has said more than fits into a message.
    Refused(RoomRefusal),
    /// There are as many rooms as there can be.
    TooManyRooms,
    /// Too many tries from one address.
    TooManyTries,
    /// The page's message can't be parsed.
    Unreadable,
}
