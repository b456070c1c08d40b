//! Writes Brotli and gzip copies of the page's files at the highest compression level, so that a
//! web server does not have to compress them on each request.

use std::{fs, io::Write, path::Path};

use anyhow::{Context, Result};
use flate2::{Compression, write::GzEncoder};

/// The extensions of formats that are already compressed.
const COMPRESSED_EXTENSIONS: [&str; 4] = ["woff2", "png", "br", "gz"];

/// Brotli's highest quality setting.
const BROTLI_QUALITY: i32 = 11;
/// The base-2 logarithm of the largest Brotli window that all browsers support.
const BROTLI_WINDOW: i32 = 24;

/// Writes a `.br` and a `.gz` copy next to each file, but only if the copy is smaller than the
/// original.
///
/// # Errors
/// Fails if a file cannot be read or written.
pub fn add_compressed_copies(dir: &Path, files: &[String]) -> Result<()> {
    for name in files {
        let path = dir.join(name);
        if path.extension().is_some_and(|extension| {
            COMPRESSED_EXTENSIONS.iter().any(|compressed| extension == *compressed)
        }) {
            continue;
        }
        let bytes = fs::read(&path).with_context(|| path.display().to_string())?;
        for (suffix, compressed) in [("br", brotli(&bytes)?), ("gz", gzip(&bytes)?)] {
            if compressed.len() < bytes.len() {
                let path = dir.join(format!("{name}.{suffix}"));
                fs::write(&path, compressed).with_context(|| path.display().to_string())?;
            }
        }
    }
    Ok(())
}

fn brotli(bytes: &[u8]) -> Result<Vec<u8>> {
    let params = brotli::enc::BrotliEncoderParams {
        quality: BROTLI_QUALITY,
        lgwin: BROTLI_WINDOW,
        size_hint: bytes.len(),
        ..Default::default()
    };
    let mut compressed = Vec::new();
    brotli::BrotliCompress(&mut &*bytes, &mut compressed, &params)?;
    Ok(compressed)
}

/// Compresses the bytes with gzip at the highest level.
///
/// # Errors
/// Propagates the encoder's I/O errors, which do not occur when writing to memory.
pub fn gzip(bytes: &[u8]) -> Result<Vec<u8>> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
    encoder.write_all(bytes)?;
    Ok(encoder.finish()?)
}

#[cfg(test)]
mod tests {
    use std::io::Read;

    use super::*;

    #[test]
    fn compression_round_trips() {
        let text = "RequestVote ".repeat(200);
        let mut read = String::new();
        let gz = gzip(text.as_bytes()).expect("writing to memory succeeds");
        flate2::read::GzDecoder::new(&*gz).read_to_string(&mut read).expect("valid gzip");
        assert_eq!(read, text);
        read.clear();
        let br = brotli(text.as_bytes()).expect("writing to memory succeeds");
        brotli::Decompressor::new(&*br, 4096).read_to_string(&mut read).expect("valid Brotli");
        assert_eq!(read, text);
        assert!(br.len() < gz.len() && gz.len() < text.len());
    }
}
