//! The secret token that identifies a page to a room's host.

use std::fmt;

use serde::{Deserialize, Serialize};

/// A secret that identifies a member across connections.
///
/// The page generates the token at random before it sends its first message. If the host's reply is
/// lost, the page retries with the same token and is recognized as the same member. The token is
/// serialized as 32 hexadecimal digits.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct RoomToken(u128);

impl RoomToken {
    /// Creates a token from random bytes.
    pub fn new(random: [u8; 16]) -> Self {
        Self(u128::from_le_bytes(random))
    }
}

impl From<RoomToken> for String {
    fn from(token: RoomToken) -> Self {
        format!("{:032x}", token.0)
    }
}

impl TryFrom<String> for RoomToken {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        let is_valid = text.len() == 32 && text.bytes().all(|byte| byte.is_ascii_hexdigit());
        let number = is_valid.then(|| u128::from_str_radix(&text, 16).ok()).flatten();
        number.map(Self).ok_or("a token has 32 hexadecimal digits")
    }
}

/// Hides the secret, so that it cannot end up in a log.
impl fmt::Debug for RoomToken {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("RoomToken")
    }
}
