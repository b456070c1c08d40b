//! Recognizes the files that `--dir` must not serve: room stores and private keys.

use std::fs::{self, File};
use std::io::Read;
use std::path::{Path, PathBuf};

use tokio_rustls::rustls::pki_types::PrivateKeyDer;
use tokio_rustls::rustls::pki_types::pem::PemObject;

/// The first bytes of a redb database.
const STORE_MAGIC: &[u8] = b"redb\x1a\x0a\xa9\x0d\x0a";

/// The number of bytes to examine. A key can follow a whole certificate chain in the same file.
const MAX_EXAMINED_BYTES: u64 = 256 << 10;

/// The host's own secret files.
pub struct Secrets(Vec<PathBuf>);

impl Secrets {
    /// Takes the paths of the files. Those that do not exist are ignored.
    pub fn new(paths: impl IntoIterator<Item = PathBuf>) -> Self {
        Self(paths.into_iter().filter_map(|path| fs::canonicalize(path).ok()).collect())
    }

    /// Returns whether a file is secret. Its content counts too, because it may be a copy of one of
    /// the host's files, or belong to another host.
    pub fn contains(&self, path: &Path) -> bool {
        fs::canonicalize(path).is_ok_and(|path| self.0.contains(&path)) || has_secret_content(path)
    }
}

fn has_secret_content(path: &Path) -> bool {
    let mut bytes = Vec::new();
    // A file that cannot be read cannot be served either.
    let _ = File::open(path).and_then(|file| file.take(MAX_EXAMINED_BYTES).read_to_end(&mut bytes));
    bytes.starts_with(STORE_MAGIC) || PrivateKeyDer::from_pem_slice(&bytes).is_ok()
}
