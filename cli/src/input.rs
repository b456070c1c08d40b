//! The input to play: a script, a lesson or a saved run, from a file or from standard input.

use std::fs::File;
use std::io::{self, BufRead, BufReader, ErrorKind, Read};
use std::path::Path;

use anyhow::{Result, anyhow, bail};
use share::file::{MAX_FILE_BYTES, reason_to_refuse};

/// The name that stands for standard input.
const STDIN: &str = "-";

/// Reads a file, or standard input for `-`.
///
/// # Errors
/// When there is no such file, it can't be read, or nothing that is in it can be played: a picture,
/// say, or nothing at all.
pub fn read(path: &Path) -> Result<String> {
    let mut bytes = Vec::new();
    open(path)?
        .take(MAX_FILE_BYTES as u64 + 1)
        .read_to_end(&mut bytes)
        .map_err(|error| unreadable(path, error))?;
    if bytes.len() > MAX_FILE_BYTES {
        bail!("{} has more than {} MB", path.display(), MAX_FILE_BYTES >> 20);
    }
    let text = String::from_utf8_lossy(&bytes).into_owned();
    match reason_to_refuse(&text) {
        Some(reason) => bail!("{}: {reason}", path.display()),
        None => Ok(text),
    }
}

/// Opens a file, or standard input for `-`.
///
/// # Errors
/// When there is no such file, or it can't be read.
pub fn open(path: &Path) -> Result<Box<dyn BufRead>> {
    if is_stdin(path) {
        return Ok(Box::new(io::stdin().lock()));
    }
    let mut file = BufReader::new(File::open(path).map_err(|error| unreadable(path, error))?);
    // A folder can be opened like a file; only reading tells them apart.
    file.fill_buf().map_err(|error| unreadable(path, error))?;
    Ok(Box::new(file))
}

/// Whether the name stands for standard input.
pub fn is_stdin(path: &Path) -> bool {
    path.as_os_str() == STDIN
}

/// Why a file can't be read, in a sentence.
pub fn unreadable(path: &Path, error: io::Error) -> anyhow::Error {
    let path = path.display();
    match error.kind() {
        ErrorKind::NotFound => anyhow!("there is no file {path}"),
        ErrorKind::IsADirectory => anyhow!("{path} is a folder, not a file"),
        ErrorKind::PermissionDenied => anyhow!("{path} may not be read"),
        _ => anyhow!(error).context(format!("{path} cannot be read")),
    }
}

/// Whether it is a saved run: no line of a script begins with a brace, and every saved run does.
pub fn is_saved_run(text: &str) -> bool {
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    text.trim_start().starts_with('{')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_saved_run_begins_with_a_brace() {
        assert!(is_saved_run("\u{feff} {") && !is_saved_run("cluster 3 # {"));
    }
}
