//! Compressed copies of the files, made once at their best, for servers that send them as they are.

use std::{fs, io::Write, path::Path};

use anyhow::{Context, Result};
use flate2::{Compression, write::GzEncoder};

/// The extensions of files that are compressed already.
const PACKED: [&str; 4] = ["woff2", "png", "br", "gz"];

/// Brotli's best, and its largest window that all browsers know.
const BROTLI_QUALITY: i32 = 11;
const BROTLI_WINDOW: i32 = 24;

/// Puts `.br` and `.gz` beside each of the files that becomes smaller by it.
///
/// # Errors
/// When a file cannot be read or written.
pub fn pack(folder: &Path, files: &[String]) -> Result<()> {
    for name in files {
        let path = folder.join(name);
        if path
            .extension()
            .is_some_and(|extension| PACKED.iter().any(|packed| extension == *packed))
        {
            continue;
        }
        let bytes = fs::read(&path).with_context(|| path.display().to_string())?;
        for (ending, packed) in [("br", brotli(&bytes)?), ("gz", gzip(&bytes)?)] {
            if packed.len() < bytes.len() {
                let path = folder.join(format!("{name}.{ending}"));
                fs::write(&path, packed).with_context(|| path.display().to_string())?;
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
    let mut packed = Vec::new();
    brotli::BrotliCompress(&mut &*bytes, &mut packed, &params)?;
    Ok(packed)
}

/// The bytes as gzip at its best.
///
/// # Errors
/// None but those of memory.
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
    fn what_is_packed_is_what_was_there() {
        let text = "RequestVote ".repeat(200);
        let mut read = String::new();
        let gz = gzip(text.as_bytes()).expect("memory takes it");
        flate2::read::GzDecoder::new(&*gz).read_to_string(&mut read).expect("it is gzip");
        assert_eq!(read, text);
        read.clear();
        let br = brotli(text.as_bytes()).expect("memory takes it");
        brotli::Decompressor::new(&*br, 4096).read_to_string(&mut read).expect("it is brotli");
        assert_eq!(read, text);
        assert!(br.len() < gz.len() && gz.len() < text.len());
    }
}
