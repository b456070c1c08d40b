//! Parses the fields that apply to a whole trace.

use serde_json::Value;
use text::key;

use crate::format::fields::Fields;
use crate::format::json::unquoted;
use crate::format::line::{LineMetadata, Notice};
use crate::model::options::{TraceOption, TraceOptions};
use crate::model::reason::TraceReason;

/// The version of the format.
const VERSION: u64 = 1;

const HEADER_FIELDS: [&str; 3] = ["version", "complete", "options"];

/// Returns whether an object has only header fields.
pub(super) fn is_header(fields: &Fields) -> bool {
    HEADER_FIELDS.iter().filter_map(|name| fields.get(name)).count() == fields.count
}

/// Returns whether an object declares a trace complete, or lists valid options.
pub(super) fn has_settings(fields: &Fields) -> bool {
    header(fields).is_ok_and(|header| header.is_complete || header.options.is_some())
}

/// Parses the header fields in or before the first step.
pub(super) fn header(fields: &Fields) -> Result<LineMetadata, TraceReason> {
    // A non-numeric `version` is assumed to be the application's own.
    if let Some(version) = fields.json("version").and_then(Value::as_u64).filter(|it| *it > VERSION)
    {
        let reason = TraceReason::new(key!("trace-version"));
        return Err(reason.with("actual", version).with("max", VERSION));
    }
    let is_complete = fields.json("complete") == Some(&Value::Bool(true));
    Ok(LineMetadata { is_complete, ..options(fields)? })
}

/// Parses `options` after the first step. The field may be the application's own, so a value that
/// is not understood only gets a warning.
pub(super) fn later_options(fields: &Fields) -> LineMetadata {
    options(fields).unwrap_or_else(|reason| LineMetadata {
        notices: vec![Notice::Unusable("options", reason)],
        ..LineMetadata::default()
    })
}

fn options(fields: &Fields) -> Result<LineMetadata, TraceReason> {
    let names = fields.json("options").and_then(|options| match options {
        Value::Array(names) => Some(names.iter().map(unquoted).collect::<Vec<_>>().join(",")),
        other => other.as_str().map(str::to_owned),
    });
    Ok(LineMetadata {
        options: names.as_deref().map(TraceOptions::of).transpose()?,
        expects_etcd: names.as_deref().is_some_and(|names| TraceOption::Etcd.is_named_in(names)),
        ..LineMetadata::default()
    })
}
