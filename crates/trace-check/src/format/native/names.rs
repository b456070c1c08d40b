//! Parses the names of events, roles and servers, in any of their spellings.

use serde_json::Value;

use crate::format::fields::{NormalizedName, integer};
use crate::model::observation::ObservedRole;

/// Returns an event's documented name, or an empty string if the event is not one that the format
/// defines.
pub(super) fn event_kind(event: &str) -> &'static str {
    match NormalizedName::new(event).bytes() {
        b"send" | b"sent" => "send",
        b"receive" | b"received" | b"recv" => "receive",
        b"drop" | b"dropped" => "drop",
        b"apply" | b"applied" => "apply",
        b"restore" | b"restored" => "restore",
        b"crash" | b"crashed" => "crash",
        b"restart" | b"restarted" => "restart",
        b"read" => "read",
        b"answer" | b"answered" => "answer",
        b"follower" => "follower",
        b"candidate" => "candidate",
        b"leader" => "leader",
        b"append" | b"appended" => "append",
        b"state" | b"commit" | b"committed" | b"timer" => "state",
        b"snapshot" => "snapshot",
        b"precandidate" => "pre-candidate",
        _ => "",
    }
}

/// Parses a role, which may be the name of an enum's variant, such as `Role.LEADER` or `RAFT_STATE_LEADER`.
pub(super) fn parse_role(name: &str) -> Option<ObservedRole> {
    let variant = NormalizedName::new(name.rsplit(['.', ':']).next()?);
    let variant = variant.bytes().trim_prefix(b"raft").trim_prefix(b"state").trim_prefix(b"role");
    match variant.trim_suffix(b"state").trim_suffix(b"role") {
        b"follower" | b"follow" | b"f" => Some(ObservedRole::Follower),
        b"candidate" | b"cand" | b"c" => Some(ObservedRole::Candidate),
        b"leader" | b"lead" | b"l" => Some(ObservedRole::Leader),
        _ => None,
    }
}

/// Returns a server name, which is written as a string or a number.
pub(super) fn name(value: &Value) -> Option<String> {
    match value {
        Value::String(name) => Some(name.clone()),
        Value::Number(number) => {
            Some(integer(value).map_or_else(|| number.to_string(), |it| it.to_string()))
        }
        _ => None,
    }
}

/// Parses a `votedFor` value. Returns `Some(None)` for the common ways to write "no vote", and
/// `None` if the value has the wrong type.
pub(super) fn vote(value: &Value) -> Option<Option<String>> {
    let is_none =
        |name: &str| matches!(name, "" | "-1" | "nil" | "<nil>" | "null" | "None" | "none");
    if value.is_null() {
        Some(None)
    } else {
        name(value).map(|it| Some(it).filter(|it| !is_none(it)))
    }
}
