//! The building blocks of the binary formats for links and browser storage. This module has a
//! writer and a reader for numbers and byte strings. It also defines the *frame*, which turns the
//! bytes into base64url text with a checksum.
//!
//! Numbers are unsigned LEB128: seven bits per byte, least significant first, with the high bit set
//! on every byte but the last.

use std::cmp::Ordering;

use raft::{ServerId, ServerSet};

/// The base64url alphabet, which needs no escaping in a URL or a chat message.
const ALPHABET: [u8; 64] = *b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/// The size of the frame's CRC-32.
const CHECKSUM_BYTES: usize = 4;

/// A growing buffer of encoded values.
#[derive(Default)]
pub(crate) struct ByteWriter(Vec<u8>);

impl ByteWriter {
    pub(crate) fn into_bytes(self) -> Vec<u8> {
        self.0
    }

    pub(crate) fn byte(&mut self, byte: u8) {
        self.0.push(byte);
    }

    pub(crate) fn number(&mut self, mut number: u64) {
        while number >= 0x80 {
            self.byte(number as u8 | 0x80);
            number >>= 7;
        }
        self.byte(number as u8);
    }

    /// Writes `number` as a zigzag-encoded difference from `base`.
    pub(crate) fn delta(&mut self, base: u64, number: u64) {
        let step = number.wrapping_sub(base).cast_signed();
        self.number((step << 1 ^ step >> 63).cast_unsigned());
    }

    pub(crate) fn bytes(&mut self, bytes: &[u8]) {
        self.number(bytes.len() as u64);
        self.0.extend_from_slice(bytes);
    }

    /// Writes a byte that says whether the item is present, followed by the item if it is.
    pub(crate) fn optional<T: ?Sized>(
        &mut self,
        item: Option<&T>,
        write: impl FnOnce(&mut Self, &T),
    ) {
        self.byte(item.is_some().into());
        if let Some(item) = item {
            write(self, item);
        }
    }

    pub(crate) fn servers(&mut self, servers: ServerSet) {
        self.number(servers.iter().map(|server| 1 << server.slot()).sum());
    }
}

/// A cursor over encoded values. Every method returns `None` if the input is malformed.
pub(crate) struct ByteReader<'a>(&'a [u8]);

impl<'a> ByteReader<'a> {
    pub(crate) fn new(bytes: &'a [u8]) -> Self {
        Self(bytes)
    }

    pub(crate) fn byte(&mut self) -> Option<u8> {
        let (&byte, rest) = self.0.split_first()?;
        self.0 = rest;
        Some(byte)
    }

    pub(crate) fn number(&mut self) -> Option<u64> {
        let mut number = 0;
        for shift in (0..64).step_by(7) {
            let byte = self.byte()?;
            let bits = u64::from(byte & 0x7f);
            // The tenth byte has room for one bit.
            number |= bits.checked_shl(shift).filter(|shifted| shifted >> shift == bits)?;
            if byte < 0x80 {
                return Some(number);
            }
        }
        None
    }

    /// Reads a number that is at most `max`.
    pub(crate) fn number_up_to(&mut self, max: u64) -> Option<u64> {
        self.number().filter(|&number| number <= max)
    }

    pub(crate) fn count(&mut self, max: usize) -> Option<usize> {
        usize::try_from(self.number()?).ok().filter(|&count| count <= max)
    }

    pub(crate) fn delta(&mut self, base: u64) -> Option<u64> {
        let number = self.number()?;
        let step = (number >> 1).cast_signed() ^ -(number & 1).cast_signed();
        Some(base.wrapping_add(step.cast_unsigned()))
    }

    pub(crate) fn bytes(&mut self, max: usize) -> Option<&'a [u8]> {
        let len = self.count(max)?;
        let (bytes, rest) = self.0.split_at_checked(len)?;
        self.0 = rest;
        Some(bytes)
    }

    pub(crate) fn text(&mut self, max: usize) -> Option<&'a str> {
        std::str::from_utf8(self.bytes(max)?).ok()
    }

    /// Reads an optional item written by [`ByteWriter::optional`].
    pub(crate) fn optional<T>(
        &mut self,
        read: impl FnOnce(&mut Self) -> Option<T>,
    ) -> Option<Option<T>> {
        match self.byte()? {
            0 => Some(None),
            1 => read(self).map(Some),
            _ => None,
        }
    }

    /// Reads a boolean.
    pub(crate) fn flag(&mut self) -> Option<bool> {
        self.number_up_to(1).map(|flag| flag == 1)
    }

    pub(crate) fn servers(&mut self) -> Option<ServerSet> {
        let bits = self.number_up_to(0x1ff)?;
        let is_member = |number: &usize| bits >> (number - 1) & 1 == 1;
        Some((1..=9).filter(is_member).filter_map(ServerId::new).collect())
    }

    /// Returns the bytes that have not been read.
    pub(crate) fn rest(self) -> &'a [u8] {
        self.0
    }

    /// Checks that all bytes have been read.
    pub(crate) fn end(&self) -> Option<()> {
        self.0.is_empty().then_some(())
    }
}

/// The reason why a frame cannot be decoded.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum FrameError {
    /// The text does not start with the expected prefix.
    WrongKind,
    /// The format version is newer than this release supports.
    Version(u64),
    /// The end of the text is missing.
    Truncated,
    /// The length or the checksum is wrong, or the text contains an invalid character.
    Corrupt,
}

/// Wraps `body` in a text frame. The frame starts with the letter `kind`, the version and a dot, as
/// in `r3.`. The rest is the base64url encoding of three parts: the body's length, the body, and a
/// CRC-32 of everything before the CRC.
pub(crate) fn encode_frame(kind: char, version: u64, body: &[u8]) -> String {
    let prefix = format!("{kind}{version}.");
    let mut framed = ByteWriter::default();
    framed.bytes(body);
    let mut framed = framed.into_bytes();
    let checksum = crc32(&[prefix.as_bytes(), &framed]);
    framed.extend(checksum.to_le_bytes());
    prefix + &to_base64(&framed)
}

/// Returns the version and body of a frame. Rejects versions above `max_version`.
pub(crate) fn decode_frame(
    kind: char,
    max_version: u64,
    text: &str,
) -> Result<(u64, Vec<u8>), FrameError> {
    let (prefix, encoded) = text.split_at(text.find('.').map_or(0, |dot| dot + 1));
    let version = parse_version(kind, prefix).ok_or(FrameError::WrongKind)?;
    if version > max_version {
        return Err(FrameError::Version(version));
    }
    let framed = from_base64(encoded).ok_or(FrameError::Corrupt)?;
    let Some((framed, sum)) = framed.split_last_chunk::<CHECKSUM_BYTES>() else {
        return Err(FrameError::Truncated);
    };
    let mut reader = ByteReader::new(framed);
    let len = reader.number().ok_or(FrameError::Truncated)?;
    match (reader.0.len() as u64).cmp(&len) {
        Ordering::Less => return Err(FrameError::Truncated),
        Ordering::Greater => return Err(FrameError::Corrupt),
        Ordering::Equal => {}
    }
    if crc32(&[prefix.as_bytes(), framed]) != u32::from_le_bytes(*sum) {
        return Err(FrameError::Corrupt);
    }
    Ok((version, reader.0.to_vec()))
}

fn parse_version(kind: char, prefix: &str) -> Option<u64> {
    let version = prefix.strip_circumfix(kind, '.')?;
    let is_number = version.bytes().all(|byte| byte.is_ascii_digit()) && !version.starts_with('0');
    is_number.then(|| version.parse().ok())?
}

/// Encodes bytes as base64url without padding.
fn to_base64(bytes: &[u8]) -> String {
    let mut encoded = String::with_capacity(bytes.len().div_ceil(3) * 4);
    for chunk in bytes.chunks(3) {
        let mut bits = [0; 4];
        bits[1..=chunk.len()].copy_from_slice(chunk);
        let bits = u32::from_be_bytes(bits);
        let shifts = [18, 12, 6, 0].into_iter().take(chunk.len() + 1);
        encoded.extend(shifts.map(|shift| char::from(ALPHABET[(bits >> shift & 0x3f) as usize])));
    }
    encoded
}

/// Decodes base64url. Ignores leftover bits so that truncated input still decodes and can be
/// reported as truncated.
fn from_base64(encoded: &str) -> Option<Vec<u8>> {
    let mut bytes = Vec::with_capacity(encoded.len() / 4 * 3);
    for chunk in encoded.as_bytes().chunks(4) {
        let mut bits = 0;
        for (symbol, shift) in chunk.iter().zip([18, 12, 6, 0]) {
            bits |= u32::from(decode_symbol(*symbol)?) << shift;
        }
        bytes.extend_from_slice(&bits.to_be_bytes()[1..=chunk.len() * 6 / 8]);
    }
    Some(bytes)
}

fn decode_symbol(symbol: u8) -> Option<u8> {
    Some(match symbol {
        b'A'..=b'Z' => symbol - b'A',
        b'a'..=b'z' => symbol - b'a' + 26,
        b'0'..=b'9' => symbol - b'0' + 52,
        b'-' => 62,
        b'_' => 63,
        _ => return None,
    })
}

/// Returns the CRC-32 (as in Ethernet and PNG) of the concatenated parts, computed four bits at a
/// time.
pub(crate) fn crc32(parts: &[&[u8]]) -> u32 {
    const fn table_entry(nibble: u32) -> u32 {
        let mut crc = nibble;
        let mut bit = 0;
        while bit < 4 {
            crc = if crc & 1 == 1 { crc >> 1 ^ 0xedb8_8320 } else { crc >> 1 };
            bit += 1;
        }
        crc
    }
    const TABLE: [u32; 16] = {
        let mut table = [0; 16];
        let mut nibble = 0;
        while nibble < 16 {
            table[nibble] = table_entry(nibble as u32);
            nibble += 1;
        }
        table
    };
    let step = |sum: u32, nibble: u8| sum >> 4 ^ TABLE[((sum ^ u32::from(nibble)) & 0xf) as usize];
    let bytes = parts.iter().flat_map(|part| part.iter());
    !bytes.fold(!0, |sum, byte| step(step(sum, byte & 0xf), byte >> 4))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn crc32_matches_the_standard_check_value() {
        assert_eq!(crc32(&[b"1234", b"56789"]), 0xcbf4_3926);
    }

    #[test]
    fn numbers_round_trip() {
        for number in [0, 1, 0x7f, 0x80, 0x3fff, 0x4000, u64::MAX - 1, u64::MAX] {
            let mut writer = ByteWriter::default();
            writer.number(number);
            writer.delta(u64::MAX / 2, number);
            let bytes = writer.into_bytes();
            let mut reader = ByteReader::new(&bytes);
            assert_eq!(reader.number(), Some(number));
            assert_eq!(reader.delta(u64::MAX / 2), Some(number));
            assert_eq!(reader.end(), Some(()));
        }
        assert_eq!(ByteReader::new(&[0xff; 9]).number(), None);
        assert_eq!(ByteReader::new(&[0xff; 12]).number(), None);
        assert_eq!(
            ByteReader::new(&[0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 2]).number(),
            None
        );
    }
}
