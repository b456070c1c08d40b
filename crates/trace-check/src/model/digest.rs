//! A fast hash function for comparing trace lines and messages.

use std::hash::Hasher;

/// A 64-bit hash that takes one multiplication per word. Every line of a trace is hashed along with
/// its whole log, and the standard SipHash is too slow for that. This hash does not resist
/// deliberate collisions, so it must not be used as the hasher of a hash table.
#[derive(Default)]
pub(crate) struct Digest(u64);

impl Hasher for Digest {
    fn write(&mut self, bytes: &[u8]) {
        let (words, rest) = bytes.as_chunks();
        for word in words {
            self.write_u64(u64::from_le_bytes(*word));
        }
        for byte in rest {
            self.write_u64(u64::from(*byte));
        }
    }

    fn write_u64(&mut self, word: u64) {
        // The multiplier is 2⁶⁴ divided by the golden ratio. Adding 1 makes leading zeros count.
        let product = (self.0 ^ word).wrapping_add(1).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        self.0 = product ^ (product >> 32);
    }

    fn write_usize(&mut self, word: usize) {
        self.write_u64(word as u64);
    }

    fn finish(&self) -> u64 {
        self.0
    }
}
