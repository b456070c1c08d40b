//! Reads input from a file or from standard input.

use std::fs::File;
use std::io::{self, BufRead, BufReader, ErrorKind, Read};
use std::path::Path;

use anyhow::{Result, anyhow, bail};
use decode::{decode_lossy, decode_text};
use serde_json::Value;
use share::file::{MAX_FILE_BYTES, reason_to_reject};
use text::{Key, Texts};
use trace_check::SNIFF_BYTES;

/// The file name that means standard input.
const STDIN: &str = "-";

/// The `format` field of a saved run.
const RUN_FORMAT: &str = "raft-workshop-run";

/// Reads a script, lesson or saved run from a file, or from standard input if `path` is `-`.
///
/// # Errors
/// Fails if the input cannot be read, is too large, is empty or is not text.
pub fn read(path: &Path) -> Result<String> {
    let mut bytes = Vec::new();
    open(path)?
        .take(MAX_FILE_BYTES as u64 + 1)
        .read_to_end(&mut bytes)
        .map_err(|error| read_error(path, error))?;
    if bytes.len() > MAX_FILE_BYTES {
        bail!(
            "cannot read {}: the file exceeds the limit of {} MB",
            path.display(),
            MAX_FILE_BYTES >> 20
        );
    }
    let text = decode(path, &bytes)?;
    match reason_to_reject(&text) {
        Some(reason) => bail!("{}: {reason}", path.display()),
        None if is_link_fragment(&text) => bail!(
            "{}: this is part of a share link; open the link in a browser, save the run as a file \
             and play that file",
            path.display()
        ),
        None => Ok(text),
    }
}

/// Decodes the content of the file at `path`.
///
/// # Errors
/// Fails unless the file is UTF-8, or UTF-16 with a byte order mark.
pub fn decode(path: &Path, bytes: &[u8]) -> Result<String> {
    decode_text(bytes).map_err(|key| decoding_error(path, key))
}

fn decoding_error(path: &Path, key: Key) -> anyhow::Error {
    anyhow!("{}: {}", path.display(), Texts::english().get(key))
}

/// Opens a file, or standard input if `path` is `-`.
///
/// # Errors
/// Fails if the file cannot be read.
pub fn open(path: &Path) -> Result<Box<dyn BufRead>> {
    if is_stdin(path) {
        return Ok(Box::new(io::stdin().lock()));
    }
    let mut file = BufReader::new(File::open(path).map_err(|error| read_error(path, error))?);
    // `File::open` also succeeds on a directory. Only a read fails, so we try one now.
    file.fill_buf().map_err(|error| read_error(path, error))?;
    Ok(Box::new(file))
}

/// Returns whether the path means standard input.
pub fn is_stdin(path: &Path) -> bool {
    path.as_os_str() == STDIN
}

/// Builds the error for a file that cannot be read.
pub fn read_error(path: &Path, error: io::Error) -> anyhow::Error {
    // Windows reports a directory as a permission error.
    let kind = if path.is_dir() { ErrorKind::IsADirectory } else { error.kind() };
    let path = path.display();
    match kind {
        ErrorKind::NotFound => anyhow!("cannot read {path}: no such file"),
        ErrorKind::IsADirectory => anyhow!("cannot read {path}: it is a directory"),
        ErrorKind::PermissionDenied => anyhow!("cannot read {path}: permission denied"),
        _ => anyhow!(error).context(format!("cannot read {path}")),
    }
}

/// Returns whether the text is a saved run. A saved run is JSON and starts with a brace, which a
/// script or lesson never does.
pub fn is_saved_run(text: &str) -> bool {
    text.trim_start().starts_with('{')
}

/// Returns whether the text is only the `#r4.…` of a share link, which a script would take for a
/// comment.
fn is_link_fragment(text: &str) -> bool {
    const MIN_BODY_CHARS: usize = 16;
    let parts = text.trim().strip_prefix("#r").and_then(|rest| rest.split_once('.'));
    parts.is_some_and(|(version, body)| {
        version.parse::<u64>().is_ok()
            && body.len() >= MIN_BODY_CHARS
            && !body.contains(char::is_whitespace)
    })
}

/// Returns whether the text starts like a trace, with an event or a header on a line of its own.
pub fn is_trace(text: &str) -> bool {
    let mut objects =
        text.trim().lines().map(|line| serde_json::from_str(line).ok().filter(Value::is_object));
    let Some(first) = objects.next().flatten() else { return false };
    first["format"] != RUN_FORMAT
        && (first.get("event").is_some() || objects.next().flatten().is_some())
}

/// Checks that a supposed trace does not start like a saved run, without consuming it.
///
/// # Errors
/// Fails if it does, or if it cannot be read or decoded.
pub fn reject_saved_run(path: &Path, input: &mut impl BufRead) -> Result<()> {
    let bytes = input.fill_buf().map_err(|error| read_error(path, error))?;
    let start = decode_lossy(&bytes[..bytes.len().min(SNIFF_BYTES as usize)]);
    let start = start.map_err(|key| decoding_error(path, key))?;
    let after_key = start.split_once("\"format\"").map_or("", |(_, rest)| rest);
    if is_saved_run(&start) && after_key.split('"').nth(1) == Some(RUN_FORMAT) {
        bail!(
            "{0}: this is a saved run, not a trace; use `raft-workshop play {0}`",
            path.display()
        );
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_saved_run_begins_with_a_brace() {
        assert!(is_saved_run(" {") && !is_saved_run("cluster 3 # {"));
    }
}
