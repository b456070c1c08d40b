//! Writes Brotli and gzip copies of the page's files at the highest compression level, so that a
//! web server does not have to compress them on each request.

use std::{fs, io::Write, path::Path};

use anyhow::{Context, Result};
use flate2::{Compression, write::GzEncoder};

use crate::{shell, tools::local};

/// The extensions of formats that are already compressed.
const COMPRESSED_EXTENSIONS: [&str; 4] = ["woff2", "png", "br", "gz"];

/// Writes a `.br` and a `.gz` copy next to each file, but only if the copy is smaller than the
/// original.
///
/// # Errors
/// Fails if a file cannot be read or written.
pub fn add_compressed_copies(dir: &Path, files: &[String]) -> Result<()> {
    let mut brotli = local::command("compress", "compress");
    for name in files {
        let path = dir.join(name);
        if path.extension().is_some_and(|extension| {
            COMPRESSED_EXTENSIONS.iter().any(|compressed| extension == *compressed)
        }) {
            continue;
        }
        let bytes = fs::read(&path).with_context(|| path.display().to_string())?;
        let compressed = gzip(&bytes)?;
        if compressed.len() < bytes.len() {
            let copy = path.with_added_extension("gz");
            fs::write(&copy, compressed).with_context(|| copy.display().to_string())?;
        }
        brotli.arg(path);
    }
    shell::run(&mut brotli)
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
        assert!(gz.len() < text.len());
    }
}
