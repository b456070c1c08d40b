//! The secret token that identifies a page to the host.

use std::fmt;

use serde::{Deserialize, Serialize};

/// Identifies a page to the host as the presenter's or a participant's when it reconnects.
///
/// The page generates it at random before its first message, so a lost reply never leaves a
/// participant without a page. As text it is 32 hexadecimal digits. It must stay secret.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct RoomToken(u128);

impl RoomToken {
    /// Of as many random bytes.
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
        let is_one = text.len() == 32 && text.bytes().all(|byte| byte.is_ascii_hexdigit());
        let number = is_one.then(|| u128::from_str_radix(&text, 16).ok()).flatten();
        number.map(Self).ok_or("a token has 32 hexadecimal digits")
    }
}

/// Not printed by accident.
impl fmt::Debug for RoomToken {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        f.write_str("RoomToken")
    }
}
