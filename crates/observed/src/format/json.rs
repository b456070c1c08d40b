//! Helpers for the formats that have one JSON object per line.

use serde::Deserialize;
use serde_json::Value;
use text::key;

use crate::model::reason::TraceReason;

/// Returns whether a line starts like a JSON object rather than like a Go struct such as `{3 4}`.
pub(super) fn is_object(line: &str) -> bool {
    let inside = line.trim_start().strip_prefix('{');
    inside.is_some_and(|inside| !inside.starts_with(|first: char| first.is_ascii_digit()))
}

/// Returns whether a line starts like an object and has these keys at any depth. It need not be
/// valid JSON.
pub(super) fn has_fields(line: &str, names: &[&str]) -> bool {
    is_object(line) && names.iter().all(|name| fields(line).any(|field| field == *name))
}

/// Returns the quoted strings that are followed by a colon.
pub(super) fn fields(line: &str) -> impl Iterator<Item = &str> {
    let parts = line.split('"').zip(line.split('"').skip(1));
    parts.filter(|(_, after)| after.trim_start().starts_with(':')).map(|(name, _)| name)
}

/// Parses the object in a line. Returns `None` for other output, such as that of a test runner.
pub(super) fn object<'a, T: Deserialize<'a>>(line: &'a str) -> Result<Option<T>, TraceReason> {
    let read = is_object(line).then(|| serde_json::from_str(line));
    read.transpose().map_err(|error| reason(line, &error))
}

fn reason(line: &str, error: &serde_json::Error) -> TraceReason {
    if !error.is_data() {
        return TraceReason::new(key!("trace-no-json")).with("column", error.column());
    }
    let english = error.to_string();
    let named = |beginning| english.strip_prefix(beginning)?.split('`').next();
    let (key, field) = match (named("missing field `"), named("duplicate field `")) {
        (Some(field), _) => (key!("trace-field-missing"), field),
        (_, Some(field)) => (key!("trace-field-twice"), field),
        _ => {
            let before = &line[..line.floor_char_boundary(error.column())];
            (key!("trace-field-wrong"), fields(before).last().unwrap_or_default())
        }
    };
    TraceReason::new(key).with("field", field)
}

/// Formats a value for display, without quotes around a string.
pub(super) fn plain(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}
