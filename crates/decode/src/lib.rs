//! Turns the bytes of a file into UTF-8 text. Every file that a user supplies is decoded here.

mod utf16;

use std::io::{self, Cursor, Read};

use flate2::read::MultiGzDecoder;
use text::{Key, key};

use self::utf16::Utf16Decoder;

/// The maximum size of a decompressed file, in bytes.
pub const MAX_DECOMPRESSED_BYTES: u64 = 8 << 30;

const GZIP_MAGIC: [u8; 2] = [0x1f, 0x8b];

/// Decodes a whole text file, such as a script or a lesson.
///
/// Accepts UTF-8, and UTF-16 with a byte order mark. The result has no byte order mark, and its
/// lines end in `\n` even if the file uses `\r\n` or `\r`.
///
/// ```
/// assert_eq!(decode::decode_text(b"\xff\xfea\0\r\0b\0").unwrap(), "a\nb");
/// ```
///
/// # Errors
/// Returns the key of an error message if the file has neither encoding.
pub fn decode_text(bytes: &[u8]) -> Result<String, Key> {
    let text = decode_lossy(bytes)?;
    let is_valid = Utf16Decoder::for_prefix(bytes).is_some() || str::from_utf8(bytes).is_ok();
    if is_valid { Ok(text) } else { Err(key!("file-no-text")) }
}

/// Decodes like [`decode_text`], but replaces invalid sequences with U+FFFD. The start of a file can end
/// inside a character.
///
/// # Errors
/// Returns the key of an error message if the file is UTF-16 without a byte order mark.
pub fn decode_lossy(bytes: &[u8]) -> Result<String, Key> {
    reject_unmarked_utf16(bytes)?;
    Ok(match Utf16Decoder::for_prefix(bytes) {
        Some(mut decoder) => clean_text(&decoder.decode(bytes)),
        None => clean_text(&String::from_utf8_lossy(bytes)),
    })
}

/// Removes the byte order mark, and converts all line endings to `\n`.
#[must_use]
pub fn clean_text(text: &str) -> String {
    without_byte_order_mark(text).replace("\r\n", "\n").replace('\r', "\n")
}

/// Removes the byte order mark from the start of a text. A converted file may have two.
#[must_use]
pub fn without_byte_order_mark(text: &str) -> &str {
    text.trim_start_matches('\u{feff}')
}

/// Checks that a file is not UTF-16 without a byte order mark.
///
/// # Errors
/// Fails if it starts with ASCII characters that alternate with NULs. A crash or a log rotation
/// can leave NULs in a UTF-8 log too, but in one block.
pub fn reject_unmarked_utf16(prefix: &[u8]) -> Result<(), Key> {
    match prefix {
        [b'\t'..=b'~', 0, b'\t'..=b'~', 0, ..] | [0, b'\t'..=b'~', 0, b'\t'..=b'~', ..] => {
            Err(key!("file-unmarked-utf16"))
        }
        _ => Ok(()),
    }
}

/// A file's content as UTF-8. It may start with a byte order mark, which counts in byte offsets.
pub struct Decoded<'a> {
    /// The text.
    pub text: Box<dyn Read + 'a>,
    /// Whether byte offsets in the text are also offsets in the file.
    pub is_verbatim: bool,
}

/// Wraps a file in streaming gzip and UTF-16 decoders, if it needs them.
///
/// # Errors
/// Fails if the start of the file cannot be read.
pub fn decode<'a>(file: Box<dyn Read + 'a>) -> io::Result<Decoded<'a>> {
    let (mut prefix, mut text) = peek(file)?;
    let is_compressed = prefix.starts_with(&GZIP_MAGIC);
    if is_compressed {
        let inner = MultiGzDecoder::new(text);
        (prefix, text) = peek(Box::new(LimitedReader { inner, bytes: 0 }))?;
    }
    Ok(match Utf16Decoder::for_prefix(&prefix) {
        Some(decoder) => Decoded { text: Box::new(decoder.reader(text)), is_verbatim: false },
        None => Decoded { text, is_verbatim: !is_compressed },
    })
}

/// Returns the first four bytes, and a reader that still starts with them.
fn peek<'a>(mut file: Box<dyn Read + 'a>) -> io::Result<(Vec<u8>, Box<dyn Read + 'a>)> {
    let mut prefix = Vec::new();
    (&mut file).take(4).read_to_end(&mut prefix)?;
    Ok((prefix.clone(), Box::new(Cursor::new(prefix).chain(file))))
}

/// A reader that fails with [`io::ErrorKind::FileTooLarge`] once it has read more than
/// [`MAX_DECOMPRESSED_BYTES`].
struct LimitedReader<R> {
    inner: R,
    bytes: u64,
}

impl<R: Read> Read for LimitedReader<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let count = self.inner.read(buffer)?;
        self.bytes += count as u64;
        if self.bytes > MAX_DECOMPRESSED_BYTES {
            return Err(io::ErrorKind::FileTooLarge.into());
        }
        Ok(count)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn decompression_stops_at_the_limit() {
        let mut reader =
            LimitedReader { inner: io::repeat(b'x'), bytes: MAX_DECOMPRESSED_BYTES - 4 };
        assert_eq!(reader.read(&mut [0; 4]).ok(), Some(4));
        let error = reader.read(&mut [0; 4]).expect_err("the limit is exceeded");
        assert_eq!(error.kind(), io::ErrorKind::FileTooLarge);
    }

    #[test]
    fn a_surrogate_pair_may_span_two_chunks() {
        let text = format!("\u{feff}{}", "🦀".repeat(40_000));
        let bytes: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
        let decoded = decode(Box::new(&bytes[..])).and_then(|it| io::read_to_string(it.text));
        assert_eq!(decoded.ok(), Some(text));
    }
}
