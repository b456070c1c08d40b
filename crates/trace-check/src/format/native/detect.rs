//! Distinguishes steps from the other output in a file.
//!
//! Both mistakes can support a false violation. Debug output that is read as a step may add a server
//! to the cluster, or be about another server. A step that is read as debug output leaves no gap.

use std::collections::BTreeSet;

use serde_json::Value;

use super::header::has_settings;
use super::names::{event_kind, name, parse_role};
use crate::format::fields::{Fields, KeyKind, Parsed, integer, line_key};
use crate::format::json::{keys, object_starts};
use crate::format::line::MAX_NAMES;

/// The maximum number of JSON objects per line that the parser tries to read as a step.
pub(super) const MAX_ATTEMPTS: usize = 8;

/// The state fields whose keys identify the format.
const STATE_FIELDS: [&str; 5] = ["term", "role", "votedFor", "log", "commit"];

/// The state fields whose names other output uses too.
const COMMON_FIELDS: [&str; 9] = [
    "members",
    "newMembers",
    "term",
    "role",
    "log",
    "commit",
    "applied",
    "lastIndex",
    "lastLogIndex",
];

/// The bits for the membership in a set of [`COMMON_FIELDS`].
const MEMBERS: u16 = 0b11;

/// The bit for `state`, the synonym of `role`, in a set of [`COMMON_FIELDS`].
const STATE_KEY: u16 = 1 << COMMON_FIELDS.len();

/// What a JSON object is to the trace.
#[derive(PartialEq)]
pub(super) enum ObjectKind {
    /// A step, although it may lack a required field.
    Step,
    /// A logger's line that may be a step or another component's output.
    Ambiguous,
    Other,
}

/// What a file's steps so far show about the tracer that wrote them.
#[derive(Default)]
pub(super) struct EarlierSteps {
    servers: BTreeSet<String>,
    /// The [`COMMON_FIELDS`] that they had.
    fields: u16,
    uses_logger: bool,
    /// Whether they name their server with a synonym, such as `node`.
    uses_synonym: bool,
}

impl EarlierSteps {
    pub(super) fn is_empty(&self) -> bool {
        self.servers.is_empty()
    }

    pub(super) fn record(&mut self, server: &str, fields: &Fields) {
        if !self.servers.contains(server) && self.servers.len() < MAX_NAMES {
            self.servers.insert(server.to_owned());
            self.uses_synonym |= fields.is_synonym("server");
        }
        self.fields |= common_fields(fields);
        self.uses_logger |= is_from_logger(fields);
    }

    pub(super) fn classify(&self, fields: &Fields) -> ObjectKind {
        if is_clearly_step(fields) {
            ObjectKind::Step
        } else if !self.may_include(fields) {
            ObjectKind::Other
        } else if is_from_logger(fields) {
            ObjectKind::Ambiguous
        } else {
            ObjectKind::Step
        }
    }

    /// Returns whether an object is written like these steps, and may report the state of their servers.
    /// Before the first step, it may be a header.
    fn may_include(&self, fields: &Fields) -> bool {
        if !fields.json("event").is_some_and(Value::is_string) {
            return false;
        }
        if self.is_empty() {
            return fields.has("server") && has_settings(fields);
        }
        let own_fields = common_fields(fields);
        let has_earlier_field = own_fields & self.fields != 0;
        let Some(server) = fields.json("server") else {
            // Of these fields, only a skipped `members` changes how the later lines are counted.
            let is_written_alike = self.uses_logger || !is_from_logger(fields);
            return has_earlier_field && is_written_alike
                || own_fields & self.fields & MEMBERS != 0;
        };
        (self.uses_synonym || !fields.is_synonym("server"))
            && name(server).is_some_and(|name| self.servers.contains(&name))
            && (has_earlier_field || own_fields & !STATE_KEY != 0)
    }
}

/// Returns whether an object is a step, whatever the other lines are.
fn is_clearly_step(fields: &Fields) -> bool {
    let event = fields.json("event").and_then(Value::as_str);
    if event.is_some_and(|event| !event_kind(event).is_empty() || has_raft_state(fields)) {
        return true;
    }
    let has_server = fields.json("server").is_some();
    let has_rpc = matches!(fields.get("message"), Some(Parsed::Object(rpc)) if rpc.has("type"));
    let is_from_tracer = has_rpc || has_server && !is_from_logger(fields);
    let has_step_shape = fields.has("event") || has_rpc || fields.unknown.is_empty();
    // A synonym such as `node` is common in other output.
    let is_labeled = has_server && !fields.is_synonym("server") && has_step_shape;
    is_from_tracer && (is_labeled || has_raft_state(fields))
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
    fields.json("term").and_then(integer).is_some()
        || fields.has("votedFor")
        || fields.has("newTimeout")
        || fields.json("role").and_then(Value::as_str).and_then(parse_role).is_some()
        || fields.json("commit").is_some_and(Value::is_u64)
        || matches!(fields.get("log"), Some(Parsed::Terms(_)))
}

fn is_from_logger(fields: &Fields) -> bool {
    fields.has_logger_field || fields.json("message").is_some_and(Value::is_string)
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
