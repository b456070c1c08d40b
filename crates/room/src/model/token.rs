//! The secret token that identifies a page to a room's host.

use std::fmt;

use serde::{Deserialize, Serialize};
use siphasher::sip128::SipHasher24;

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

    /// Returns another secret, which does not give this one away.
    pub(crate) fn derive(self) -> Self {
        Self(self.hash(&[]))
    }

    /// Returns the number under which a room knows the page with this ID. The ID depends on which choices are
    /// correct, so participants must not be able to test a guess. The number has 53 bits, which JavaScript
    /// reads exactly.
    #[must_use]
    pub fn disguise(self, page_id: u64) -> u64 {
        self.hash(&page_id.to_le_bytes()) as u64 >> 11
    }

    /// Returns a number that stands for a text, like [`Self::disguise`].
    #[must_use]
    pub fn disguise_text(self, text: &str) -> u64 {
        self.hash(text.as_bytes()) as u64 >> 11
    }

    fn hash(self, bytes: &[u8]) -> u128 {
        SipHasher24::new_with_key(&self.0.to_le_bytes()).hash(bytes).as_u128()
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
