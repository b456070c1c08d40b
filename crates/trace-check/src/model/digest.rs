//! Hashes trace lines and messages in order to compare them.

use std::hash::{BuildHasher, Hash};

use foldhash::quality::FixedState;

/// Returns a fast hash of a value. The seed is fixed, because the page compares the digests from
/// two web workers. The result depends on the platform and the build, so it must not be stored.
pub(crate) fn digest(value: impl Hash) -> u64 {
    FixedState::default().hash_one(value)
}
