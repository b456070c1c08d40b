//! Builds the error message for a file that is not in any known trace format. The message guesses
//! what kind of file it is and says what is missing.

use decode::reject_unmarked_utf16;
use text::key;

use super::json::keys;
use crate::model::reason::TraceReason;

/// The number of lines that we look at to make the guess.
const SAMPLED_LINES: usize = 50;

/// The maximum number of JSON field names that the error message lists.
const MAX_LISTED_FIELDS: usize = 8;

/// Guesses what kind of file this is from its first lines, and returns advice on turning it into a
/// trace.
#[must_use]
pub fn guess_format(beginning: &str) -> TraceReason {
    if let Err(key) = reject_unmarked_utf16(beginning.as_bytes()) {
        return TraceReason::new(key);
    }
    let lines = beginning.lines().map(str::trim).filter(|line| !line.is_empty());
    let lines: Vec<&str> = lines.take(SAMPLED_LINES).collect();
    let most_lines_match = |predicate: fn(&str) -> bool| {
        lines.iter().filter(|it| predicate(it)).count() * 2 > lines.len()
    };
    TraceReason::new(match lines.first() {
        None => key!("trace-guess-empty"),
        Some(first) if is_binary_header(first) => key!("trace-guess-binary"),
        _ if beginning.contains('\0') && most_lines_match(is_binary) => key!("trace-guess-binary"),
        Some(first) if matches!(*first, "[" | "{") || first.starts_with("[{") => {
            return describe_unknown_json(&[&lines.concat()]);
        }
        _ if most_lines_match(is_object) => return describe_unknown_json(&lines),
        _ if most_lines_match(is_lab_log) => key!("trace-guess-labs"),
        _ if most_lines_match(|line| line.contains('\t')) => key!("trace-guess-columns"),
        _ => key!("trace-guess-text"),
    })
}

/// Matches the header of an archive, whose fields are separated by NUL bytes. A crash or a log
/// rotation can leave NUL bytes in a text log too, but in one block.
fn is_binary_header(line: &str) -> bool {
    line.split('\0').filter(|field| !field.is_empty()).count() > 2
}

fn is_binary(line: &str) -> bool {
    line.contains(['\0', char::REPLACEMENT_CHARACTER])
}

fn is_object(line: &str) -> bool {
    line.starts_with('{') && keys(line).next().is_some()
}

fn describe_unknown_json(lines: &[&str]) -> TraceReason {
    let first = lines.iter().copied().find(|line| keys(line).next().is_some()).unwrap_or_default();
    let present: Vec<&str> = keys(first).take(MAX_LISTED_FIELDS).collect();
    let mut missing = vec!["server", "event"];
    missing.retain(|name| !keys(first).any(|field| field == *name));
    let reason = TraceReason::new(key!("trace-guess-objects"));
    reason.with("has", text::truncate(&present.join(", "), 100)).with("lacks", missing.join(", "))
}

/// Matches lines such as `008258 VOTE S1 …`: time, topic and server.
fn is_lab_log(line: &str) -> bool {
    let words: Vec<&str> = line.split_whitespace().take(3).collect();
    matches!(words[..], [time, _, server] if time.parse::<u64>().is_ok() && server.starts_with('S'))
}
