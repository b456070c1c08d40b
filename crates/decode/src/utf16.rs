//! Converts UTF-16 to UTF-8.
//!
//! The page uses the browser's decoder, because any `encoding_rs::Decoder` links the tables of all
//! legacy encodings.

use std::io::{self, Cursor, Read};

use encoding_rs::{Encoding, UTF_8};

const CHUNK_BYTES: u64 = 1 << 16;

/// A streaming decoder. It holds back an incomplete character until the next chunk.
pub(super) struct Utf16Decoder(
    #[cfg(not(target_arch = "wasm32"))] encoding_rs::Decoder,
    #[cfg(target_arch = "wasm32")] web_sys::TextDecoder,
);

impl Utf16Decoder {
    /// Returns a decoder if `prefix` starts with a UTF-16 byte order mark.
    pub(super) fn for_prefix(prefix: &[u8]) -> Option<Self> {
        let (encoding, _) = Encoding::for_bom(prefix)?;
        if encoding == UTF_8 { None } else { Self::new(encoding) }
    }

    /// Returns a reader of the decoded text of `file`.
    pub(super) fn reader(self, file: impl Read) -> impl Read {
        Utf16Reader { file, decoder: self, text: Cursor::default() }
    }
}

#[cfg(not(target_arch = "wasm32"))]
impl Utf16Decoder {
    fn new(encoding: &'static Encoding) -> Option<Self> {
        Some(Self(encoding.new_decoder_without_bom_handling()))
    }

    pub(super) fn decode(&mut self, chunk: &[u8]) -> String {
        let capacity = self.0.max_utf8_buffer_length(chunk.len());
        let mut text = String::with_capacity(capacity.expect("the chunk fits in memory"));
        // With this capacity, one call consumes the whole chunk.
        let _ = self.0.decode_to_string(chunk, &mut text, false);
        text
    }
}

#[cfg(target_arch = "wasm32")]
impl Utf16Decoder {
    fn new(encoding: &'static Encoding) -> Option<Self> {
        web_sys::TextDecoder::new_with_label(encoding.name()).ok().map(Self)
    }

    pub(super) fn decode(&mut self, chunk: &[u8]) -> String {
        let options = web_sys::TextDecodeOptions::new();
        options.set_stream(true);
        // Only a decoder with the `fatal` option rejects invalid input.
        self.0.decode_with_u8_array_and_options(chunk, &options).unwrap_or_default()
    }
}

struct Utf16Reader<R> {
    file: R,
    decoder: Utf16Decoder,
    /// The text of the latest chunk.
    text: Cursor<String>,
}

impl<R: Read> Read for Utf16Reader<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        loop {
            let count = self.text.read(buffer)?;
            if count > 0 || buffer.is_empty() {
                return Ok(count);
            }
            let mut chunk = Vec::new();
            if (&mut self.file).take(CHUNK_BYTES).read_to_end(&mut chunk)? == 0 {
                return Ok(0);
            }
            self.text = Cursor::new(self.decoder.decode(&chunk));
        }
    }
}
