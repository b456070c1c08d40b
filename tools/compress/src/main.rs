//! `compress FILE...`: writes `FILE.br` for each file that Brotli makes smaller.
//!
//! The encoder is generic, so it is compiled with the settings of the crate that calls it. This
//! crate exists so that those can be optimized while xtask, which runs it, is not.

use std::{env, ffi::OsString, fs, panic::resume_unwind, path::Path, thread};

use anyhow::{Context, Result, ensure};

/// Brotli's highest quality setting.
const QUALITY: i32 = 11;
/// The base-2 logarithm of the largest window that all browsers support.
const WINDOW: i32 = 24;

fn main() -> Result<()> {
    // There are only a few dozen files, and a few of them take nearly all of the time.
    let start = |path: OsString| {
        thread::spawn(move || {
            write_copy(path.as_ref()).with_context(|| format!("cannot compress {}", path.display()))
        })
    };
    let threads: Vec<_> = env::args_os().skip(1).map(start).collect();
    threads
        .into_iter()
        .try_for_each(|thread| thread.join().unwrap_or_else(|cause| resume_unwind(cause)))
}

fn write_copy(path: &Path) -> Result<()> {
    let bytes = fs::read(path)?;
    let params = brotli::enc::BrotliEncoderParams {
        quality: QUALITY,
        lgwin: WINDOW,
        size_hint: bytes.len(),
        ..Default::default()
    };
    let mut compressed = Vec::new();
    brotli::BrotliCompress(&mut &*bytes, &mut compressed, &params)?;
    let mut restored = Vec::new();
    brotli::BrotliDecompress(&mut &*compressed, &mut restored)?;
    ensure!(restored == bytes, "the copy does not decompress to the original");
    if compressed.len() < bytes.len() {
        fs::write(path.with_added_extension("br"), compressed)?;
    }
    Ok(())
}
