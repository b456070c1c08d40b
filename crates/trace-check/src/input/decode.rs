//! Decompresses gzip files and converts UTF-16 text to UTF-8.

use std::io::{self, Cursor, Read};

use flate2::read::MultiGzDecoder;

/// The maximum size of a decompressed file, in bytes.
pub(crate) const MAX_DECOMPRESSED_BYTES: u64 = 8 << 30;

const GZIP_MAGIC: [u8; 2] = [0x1f, 0x8b];

/// Decodes a whole text file, such as a script or a lesson.
///
/// Accepts UTF-8, UTF-16LE and UTF-16BE, with or without a byte order mark. The result has no byte
/// order mark, and its lines end in `\n` even if the file uses `\r\n` or `\r`. Invalid sequences
/// become U+FFFD.
///
/// ```
/// assert_eq!(trace_check::decode_text(b"\xff\xfea\0\r\0b\0"), "a\nb");
/// ```
#[must_use]
pub fn decode_text(bytes: &[u8]) -> String {
    let text = match Utf16::detect(bytes) {
        Some(order) => order.decode(bytes),
        None => String::from_utf8_lossy(bytes).into_owned(),
    };
    text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n")
}

/// The byte order of UTF-16 text.
#[derive(Clone, Copy)]
enum Utf16 {
    Little,
    Big,
}

impl Utf16 {
    /// Detects UTF-16 from a byte order mark, or from the zero bytes that appear when the text
    /// starts with two ASCII characters.
    fn detect(bytes: &[u8]) -> Option<Self> {
        match bytes {
            [0xff, 0xfe, ..] | [9..=126, 0, 9..=126, 0, ..] => Some(Self::Little),
            [0xfe, 0xff, ..] | [0, 9..=126, 0, 9..=126, ..] => Some(Self::Big),
            _ => None,
        }
    }

    fn unit(self, pair: &[u8]) -> u16 {
        match self {
            Self::Little => u16::from_le_bytes([pair[0], pair[1]]),
            Self::Big => u16::from_be_bytes([pair[0], pair[1]]),
        }
    }

    fn decode(self, bytes: &[u8]) -> String {
        let chars =
            char::decode_utf16(bytes.chunks(2).filter(|it| it.len() == 2).map(|it| self.unit(it)));
        chars.map(|it| it.unwrap_or(char::REPLACEMENT_CHARACTER)).collect()
    }
}

/// A file's content as UTF-8.
pub(crate) struct Decoded<'a> {
    pub(crate) text: Box<dyn Read + 'a>,
    /// Whether byte offsets in the text are also offsets in the file.
    pub(crate) is_verbatim: bool,
}

/// Wraps a file in streaming gzip and UTF-16 decoders, if it needs them.
pub(crate) fn decode<'a>(file: Box<dyn Read + 'a>) -> io::Result<Decoded<'a>> {
    let (mut prefix, mut text) = peek(file)?;
    let is_compressed = prefix.starts_with(&GZIP_MAGIC);
    if is_compressed {
        let inner = MultiGzDecoder::new(text);
        (prefix, text) = peek(Box::new(LimitedReader { inner, bytes: 0 }))?;
    }
    let order = Utf16::detect(&prefix);
    if let Some(order) = order {
        text =
            Box::new(Utf16Reader { inner: text, order, rest: Vec::new(), out: Cursor::default() });
    }
    Ok(Decoded { text, is_verbatim: !is_compressed && order.is_none() })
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

struct Utf16Reader<R> {
    inner: R,
    order: Utf16,
    /// The bytes of an incomplete character.
    rest: Vec<u8>,
    out: Cursor<Vec<u8>>,
}

impl<R: Read> Read for Utf16Reader<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        const CHUNK_BYTES: u64 = 1 << 16;
        loop {
            let count = self.out.read(buffer)?;
            if count > 0 || buffer.is_empty() {
                return Ok(count);
            }
            if (&mut self.inner).take(CHUNK_BYTES).read_to_end(&mut self.rest)? == 0 {
                return Ok(0);
            }
            let mut end = self.rest.len() & !1;
            // Hold back a high surrogate until the low surrogate has been read.
            if end >= 2 && (0xd800..0xdc00).contains(&self.order.unit(&self.rest[end - 2..])) {
                end -= 2;
            }
            self.out = Cursor::new(self.order.decode(&self.rest[..end]).into_bytes());
            self.rest.drain(..end);
        }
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
