//! Distinguishes steps from the other output in a file.
//!
//! Both mistakes can support a false violation. Debug output that is read as a step may add a server
//! to the cluster, or be about another server. A step that is read as debug output leaves no gap.

use std::collections::BTreeSet;

use serde_json::Value;

use super::MAX_ATTEMPTS;
use super::names::{event_kind, name, parse_role};
use crate::format::fields::{Fields, KeyKind, Parsed, integer, line_key};
use crate::format::json::{keys, object_starts};

/// The state fields whose keys identify the format.
const STATE_FIELDS: [&str; 5] = ["term", "role", "votedFor", "log", "commit"];

/// The state fields whose names only Raft uses.
const RAFT_FIELDS: [&str; 3] = ["term", "votedFor", "newTimeout"];

/// The state fields whose names other output uses too.
const COMMON_FIELDS: [&str; 7] =
    ["log", "commit", "applied", "lastIndex", "lastLogIndex", "members", "newMembers"];

/// Returns whether an object is a step, or would be one if it had all required fields. `servers`
/// have logged the earlier steps.
pub(super) fn is_step_object(fields: &Fields, servers: &BTreeSet<String>) -> bool {
    let server = fields.json("server");
    let is_known = || server.and_then(name).is_some_and(|name| servers.contains(&name));
    let is_raft_event = |event: &str| {
        !event_kind(event).is_empty()
            || has_raft_state(fields)
            || fields.has_any(&COMMON_FIELDS) && is_known()
    };
    fields.json("event").and_then(Value::as_str).is_some_and(is_raft_event)
        || server.is_some() && !fields.is_synonym("server") && !is_from_logger(fields)
}

/// Returns whether an object has a field that must be Raft's state, unlike `"state":"healthy"`.
fn has_raft_state(fields: &Fields) -> bool {
    fields.has_any(&RAFT_FIELDS)
        || fields.json("role").and_then(Value::as_str).and_then(parse_role).is_some()
        || fields.json("commit").and_then(integer).is_some()
        || matches!(fields.get("log"), Some(Parsed::Terms(_)))
}

/// Returns whether an object has a logger's fields and no RPC.
fn is_from_logger(fields: &Fields) -> bool {
    match fields.get("message") {
        Some(Parsed::Object(_)) => false,
        Some(Parsed::Json(Value::String(_))) => true,
        _ => fields.has_logger_field,
    }
}

/// Returns whether a line has the keys of a step. The line need not be valid JSON.
pub(crate) fn is_step(line: &str) -> bool {
    has_field(line, &["event"]) && has_field(line, &["server", "term"])
}

/// Returns whether a line is a step that has Raft state fields or a known event name. This is
/// stricter than [`is_step`], because an application's own log lines may have `server` and `event`
/// keys too. Consul's log is one example.
pub(crate) fn is_raft_step(line: &str) -> bool {
    let has_known_event = |start: usize| {
        let Ok((fields, _)) = Fields::parse(&line[start..]) else { return false };
        fields.json("event").and_then(Value::as_str).is_some_and(|it| !event_kind(it).is_empty())
    };
    is_step(line)
        && (has_field(line, &STATE_FIELDS)
            || object_starts(line).take(MAX_ATTEMPTS).any(has_known_event))
}

/// Returns whether a line has one of these fields, in any spelling.
fn has_field(line: &str, names: &[&str]) -> bool {
    keys(line).map(line_key).any(
        |key| matches!(key, KeyKind::Field(name) | KeyKind::Synonym(name) if names.contains(&name)),
    )
}

/// Returns whether a step may be the start of one line and the end of another. `rest` follows its object.
pub(super) fn may_be_spliced(line: &str, fields: &Fields, rest: &str) -> bool {
    // A logger may repeat any other field, such as `time` or `message`.
    let has_two_events = fields.duplicates.contains(&"event");
    let is_continued = rest.starts_with(",\"") || rest.starts_with('}');
    has_two_events || is_continued && line.matches('}').count() > line.matches('{').count()
}

/// Returns whether a damaged line seems to be part of the trace.
pub(super) fn has_step_key(line: &str) -> bool {
    keys(line).any(|key| {
        matches!(line_key(key), KeyKind::Field("server" | "event" | "commit" | "term" | "log"))
    })
}
