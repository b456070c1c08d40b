//! Distinguishes steps from the other output in a file.
//!
//! Both mistakes can support a false violation. Debug output that is read as a step may add a server
//! to the cluster, or be about another server. A step that is read as debug output leaves no gap.

use std::collections::BTreeSet;

use serde_json::Value;

use super::MAX_ATTEMPTS;
use super::names::{event_kind, name, parse_role};
use crate::format::fields::{Fields, KeyKind, Parsed, line_key};
use crate::format::json::{keys, object_starts};
use crate::format::line::MAX_NAMES;

/// The state fields whose keys identify the format.
const STATE_FIELDS: [&str; 5] = ["term", "role", "votedFor", "log", "commit"];

/// The state fields whose names only Raft uses.
const RAFT_FIELDS: [&str; 3] = ["term", "votedFor", "newTimeout"];

/// The state fields whose names other output uses too.
const COMMON_FIELDS: [&str; 8] =
    ["role", "log", "commit", "applied", "lastIndex", "lastLogIndex", "members", "newMembers"];

/// The bit for `state`, the synonym of `role`, in a set of [`COMMON_FIELDS`].
const STATE_KEY: u16 = 1 << COMMON_FIELDS.len();

/// What a JSON object is to the trace.
#[derive(PartialEq)]
pub(super) enum ObjectKind {
    /// A step, although it may lack a required field.
    Step,
    /// A logger's line without a server that may be a step or debug output, and so is a gap.
    Ambiguous,
    Other,
}

/// What a file's steps so far show about the tracer that wrote them.
#[derive(Default)]
pub(super) struct EarlierSteps {
    servers: BTreeSet<String>,
    /// The [`COMMON_FIELDS`] that they had.
    fields: u16,
}

impl EarlierSteps {
    pub(super) fn is_empty(&self) -> bool {
        self.servers.is_empty()
    }

    pub(super) fn record(&mut self, server: &str, fields: &Fields) {
        if !self.servers.contains(server) && self.servers.len() < MAX_NAMES {
            self.servers.insert(server.to_owned());
        }
        self.fields |= common_fields(fields);
    }

    /// Classifies the next object. One whose fields might be another component's is a step only if it
    /// has the server of an earlier step, or has no server and a field of an earlier step.
    pub(super) fn classify(&self, fields: &Fields) -> ObjectKind {
        let (server, event) = (fields.json("server"), fields.json("event").and_then(Value::as_str));
        if event.is_some_and(|event| !event_kind(event).is_empty() || has_raft_state(fields))
            || server.is_some() && !fields.is_synonym("server") && !is_from_logger(fields)
        {
            return ObjectKind::Step;
        }
        let own_fields = if event.is_some() { common_fields(fields) } else { 0 };
        let has_earlier_field = own_fields & self.fields != 0;
        let is_known = |server| name(server).is_some_and(|name| self.servers.contains(&name));
        match server.map(is_known) {
            Some(true) if has_earlier_field || own_fields & !STATE_KEY != 0 => ObjectKind::Step,
            None if has_earlier_field && is_from_logger(fields) => ObjectKind::Ambiguous,
            None if has_earlier_field => ObjectKind::Step,
            _ => ObjectKind::Other,
        }
    }
}

/// Returns a bit for each of the [`COMMON_FIELDS`] that an object has.
fn common_fields(fields: &Fields) -> u16 {
    let bit = |(position, name)| match name {
        _ if !fields.has(name) => 0,
        "role" if fields.is_synonym("role") => STATE_KEY,
        _ => 1_u16 << position,
    };
    COMMON_FIELDS.into_iter().enumerate().map(bit).sum()
}

/// Returns whether an object has a field that must be Raft's state, unlike `"state":"healthy"`.
fn has_raft_state(fields: &Fields) -> bool {
    RAFT_FIELDS.iter().any(|name| fields.has(name))
        || fields.json("role").and_then(Value::as_str).and_then(parse_role).is_some()
        || fields.json("commit").is_some_and(Value::is_u64)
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
