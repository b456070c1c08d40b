//! Helpers for the formats that have one JSON object per line.

use serde::Deserialize;
use serde_json::Value;
use text::key;

use super::line::LineContent;
use crate::model::reason::TraceReason;

/// Returns the offsets at which a JSON object may start. A Go struct such as `{Term:3}` does not
/// count, because its first key has no quotes.
pub(super) fn object_starts(line: &str) -> impl Iterator<Item = usize> {
    let starts = line.match_indices('{').map(|(at, _)| at);
    starts.filter(|at| line[at + 1..].trim_start().starts_with('"'))
}

/// Returns whether all these keys appear in a line's JSON, at any depth. The line need not be valid
/// JSON.
pub(super) fn has_keys(line: &str, names: &[&str]) -> bool {
    names.iter().all(|name| keys(line).any(|key| key == *name))
}

/// Returns every quoted string that is followed by a colon. Text before the line's first object is
/// ignored.
pub(super) fn keys(line: &str) -> impl Iterator<Item = &str> {
    let line = object_starts(line).next().map_or("", |start| &line[start..]);
    let parts = line.split('"').zip(line.split('"').skip(1));
    parts.filter(|(_, after)| after.trim_start().starts_with(':')).map(|(name, _)| name)
}

/// Parses the first object in a line and converts it with `convert`. A line is skipped silently
/// unless it has an object or the `key` that every step has.
pub(super) fn read_object<'a, T: Deserialize<'a>>(
    line: &'a str,
    key: &str,
    convert: impl FnOnce(T) -> Result<LineContent, TraceReason>,
) -> LineContent {
    let invalid = |column: usize| TraceReason::new(key!("trace-no-json")).with("column", column);
    let start = object_starts(line).next();
    if line[..start.unwrap_or(line.len())].contains(key) {
        return LineContent::unreadable(invalid(1));
    }
    let Some(start) = start else { return LineContent::default() };
    let content = match T::deserialize(&mut serde_json::Deserializer::from_str(&line[start..])) {
        Ok(object) => convert(object),
        Err(error) if error.is_data() => Err(reason(&line[start..], &error)),
        Err(error) => Err(invalid(start + error.column())),
    };
    content.unwrap_or_else(LineContent::unreadable)
}

fn reason(line: &str, error: &serde_json::Error) -> TraceReason {
    let message = error.to_string();
    let field_after = |prefix| message.strip_prefix(prefix)?.split('`').next();
    let (key, field) = match (field_after("missing field `"), field_after("duplicate field `")) {
        (Some(field), _) => (key!("trace-field-missing"), field),
        (_, Some(field)) => (key!("trace-field-twice"), field),
        _ => {
            let before = &line[..line.floor_char_boundary(error.column())];
            (key!("trace-field-wrong"), keys(before).last().unwrap_or_default())
        }
    };
    TraceReason::new(key).with("field", field)
}

/// Formats a value for display, without quotes around a string.
pub(super) fn unquoted(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}
