//! Strips terminal color codes from a line. If a log collector has wrapped the line in a JSON
//! object, this module also removes that wrapper.

use std::borrow::Cow;

use serde::Deserialize;

use super::search::split_around;

/// A line of output from Docker's `json-file` driver, `go test -json` or `journalctl -o json`.
#[derive(Deserialize)]
struct Wrapper {
    #[serde(alias = "Output", alias = "MESSAGE")]
    log: String,
    /// A field that only trace lines have. If it is present, the object is not a wrapper, and `log`
    /// holds the Raft log.
    event: Option<serde::de::IgnoredAny>,
}

/// Returns the line without color codes and, if `may_be_wrapped`, without a JSON wrapper. No-break
/// spaces, which appear in logs copied from a web page, become ordinary ones.
pub(crate) fn unwrap(line: &str, may_be_wrapped: bool) -> Cow<'_, str> {
    let line =
        may_be_wrapped.then(|| wrapped(line)).flatten().map_or(Cow::Borrowed(line), Cow::Owned);
    // 0xc2 is the first byte of a no-break space.
    match memchr::memchr2(0x1b, 0xc2, line.as_bytes()) {
        Some(_) => Cow::Owned(without_colors(&line).replace('\u{a0}', " ")),
        None => line,
    }
}

/// Returns the content of a JSON wrapper, or `None` if the line is not wrapped.
pub(crate) fn wrapped(line: &str) -> Option<String> {
    let keys = ["\"log\":\"", "\"log\": \"", "\"Output\":", "\"MESSAGE\""];
    if !line.starts_with('{') || !keys.iter().any(|key| line.contains(key)) {
        return None;
    }
    let Wrapper { log, event } = serde_json::from_str(line).ok()?;
    event.is_none().then(|| log.trim_end_matches(['\r', '\n']).to_owned())
}

/// Removes ANSI control sequences such as `ESC [ 1 ; 31 m`.
fn without_colors(line: &str) -> String {
    let mut parts = line.split("\x1b[");
    let first = parts.next().unwrap_or_default();
    let rest = parts.filter_map(|part| Some(part.split_once(|it| ('@'..='~').contains(&it))?.1));
    [first].into_iter().chain(rest).collect()
}

/// Returns the container's name in a line from `docker compose logs` or `kubectl logs --prefix`.
pub(crate) fn container(line: &str) -> Option<&str> {
    let name = match line.strip_prefix("[pod/") {
        Some(rest) => rest.split(['/', ']']).next()?,
        None => split_around(line, " | ")?.0.trim(),
    };
    Some(name).filter(|name| !name.is_empty() && !name.contains([' ', '"']))
}

/// Returns a line without the container's name that `docker compose logs` puts before it.
pub(super) fn without_container(line: &str) -> &str {
    split_around(line, " | ").map_or(line, |(_, rest)| rest)
}

/// Returns the host and the program in a syslog line such as `Mar 01 10:00:00 host consul[7]: …`.
pub(crate) fn syslog(line: &str) -> Option<(&str, &str)> {
    let mut words = split_around(line, "]: ")?.0.rsplit(' ');
    let (program, process) = words.next()?.split_once('[')?;
    process.parse::<u32>().ok()?;
    Some((words.next()?, program))
}

/// Returns whether a line marks a gap where lines were left out, such as `[...]` in an excerpt,
/// the `--` that `grep` prints between matches, or journald's notice about its rate limit.
pub(crate) fn marks_omission(line: &str) -> bool {
    const MAX_MARKER_BYTES: usize = 60;
    let line = without_container(line).trim();
    let text = line.trim_matches(|it| "[]()<>.…-* ".contains(it));
    if text.is_empty() {
        return line == "--" || line.contains("...") || line.contains('…');
    }
    let is_remark = text.len() < line.len() && line.len() <= MAX_MARKER_BYTES && {
        let text = text.to_ascii_lowercase();
        let words = ["omitted", "skipped", "removed", "truncated", "more lines"];
        text == "snip" || text.contains("lines") && words.iter().any(|it| text.contains(it))
    };
    is_remark || line.contains("journal") && line.contains(": Suppressed ")
}
