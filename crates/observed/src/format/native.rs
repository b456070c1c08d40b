//! The native format, documented in `docs/trace-format.md`.

use std::collections::BTreeSet;
use std::fmt;

use serde::de::value::MapAccessDeserializer;
use serde::de::{MapAccess, Visitor};
use serde::{Deserialize, Deserializer};
use serde_json::{Map, Value};
use text::key;

use super::json::{object, plain};
use super::line::{LineContent, LineMetadata, LineOrigin, TraceFormat};
use crate::model::observation::{
    MAX_INDEX, Observation, ObservedEvent, ObservedLog, ObservedMessage, ObservedRole, ObservedRpc,
    ObservedState, Place,
};
use crate::model::options::{TraceOption, TraceOptions};
use crate::model::reason::TraceReason;

/// The version of the format.
const VERSION: u64 = 1;

/// The fields that apply to the whole trace.
const HEADER: [&str; 3] = ["version", "complete", "options"];

/// Alternative event names.
const PAST_TENSES: [(&str, &str); 6] = [
    ("sent", "send"),
    ("received", "receive"),
    ("dropped", "drop"),
    ("applied", "apply"),
    ("crashed", "crash"),
    ("restarted", "restart"),
];

/// A trace line. Unknown fields are ignored.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Line {
    server: Name,
    event: String,
    version: Option<Value>,
    complete: Option<Value>,
    options: Option<Value>,
    time: Option<Value>,
    new_timeout: Option<Value>,
    next_index: Option<Value>,
    term: Option<u64>,
    role: Option<Value>,
    #[serde(default, deserialize_with = "present")]
    voted_for: Option<Option<Name>>,
    log: Option<Vec<EntryTerm>>,
    #[serde(default = "first_index")]
    log_from: u64,
    last_index: Option<u64>,
    last_term: Option<u64>,
    commit: Option<u64>,
    applied: Option<u64>,
    #[serde(default)]
    members: Vec<Name>,
    #[serde(default)]
    new_members: Vec<Name>,
    from: Option<Name>,
    to: Option<Name>,
    message: Option<Message>,
    request: Option<Value>,
    index: Option<Value>,
}

/// A server name, written as a string or a number.
#[derive(Deserialize)]
#[serde(try_from = "Value")]
struct Name(String);

impl TryFrom<Value> for Name {
    type Error = &'static str;

    fn try_from(name: Value) -> Result<Self, Self::Error> {
        match name {
            Value::String(name) => Ok(Self(name)),
            Value::Number(number) => Ok(Self(number.to_string())),
            _ => Err("no name"),
        }
    }
}

/// An entry's term, written as a number or inside an object. Entries make up most of a trace, and
/// an untagged enum would parse each one twice.
struct EntryTerm(u64);

#[derive(Deserialize)]
struct WholeEntry {
    #[serde(alias = "Term")]
    term: u64,
}

struct EntryVisitor;

impl<'de> Deserialize<'de> for EntryTerm {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(EntryVisitor).map(Self)
    }
}

impl<'de> Visitor<'de> for EntryVisitor {
    type Value = u64;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an entry")
    }

    fn visit_u64<E>(self, term: u64) -> Result<u64, E> {
        Ok(term)
    }

    fn visit_map<A: MapAccess<'de>>(self, entry: A) -> Result<u64, A::Error> {
        WholeEntry::deserialize(MapAccessDeserializer::new(entry)).map(|entry| entry.term)
    }
}

/// A message. The aliases are Go's exported field names.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Message {
    #[serde(rename = "type")]
    kind: String,
    id: Option<Value>,
    #[serde(alias = "Term")]
    term: Option<u64>,
    #[serde(alias = "LastLogIndex")]
    last_log_index: Option<u64>,
    #[serde(alias = "LastLogTerm")]
    last_log_term: Option<u64>,
    #[serde(alias = "VoteGranted")]
    vote_granted: Option<bool>,
    #[serde(alias = "PrevLogIndex")]
    prev_log_index: Option<u64>,
    #[serde(alias = "PrevLogTerm")]
    prev_log_term: Option<u64>,
    #[serde(alias = "Entries")]
    entries: Option<Vec<EntryTerm>>,
    #[serde(alias = "LeaderCommit")]
    leader_commit: Option<u64>,
    #[serde(alias = "Success")]
    success: Option<bool>,
    #[serde(alias = "MatchIndex")]
    match_index: Option<u64>,
}

const fn first_index() -> u64 {
    1
}

/// Distinguishes `null` from a missing field.
fn present<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Option<Name>>, D::Error> {
    Option::deserialize(deserializer).map(Some)
}

impl Name {
    fn text(&self) -> String {
        self.0.clone()
    }

    /// Returns `None` for the values that mean "no vote".
    fn somebody(&self) -> Option<String> {
        Some(self.text()).filter(|name| !matches!(name.as_str(), "" | "-1"))
    }
}

#[derive(Default)]
pub(super) struct NativeFormat {
    /// Whether a step has been read, which ends the header.
    has_begun: bool,
}

impl TraceFormat for NativeFormat {
    fn read(&mut self, line: &str, _: &LineOrigin) -> Result<LineContent, TraceReason> {
        let content = read(line, !self.has_begun)?;
        self.has_begun |= !content.observations.is_empty();
        Ok(content)
    }
}

/// Parses a line.
pub(super) fn read(text: &str, may_be_header: bool) -> Result<LineContent, TraceReason> {
    let mut line = match object::<Line>(text) {
        Ok(Some(line)) => line,
        Ok(None) => return Ok(LineContent::default()),
        Err(reason) => return without_step(text, reason, may_be_header),
    };
    let fields = [&line.version, &line.complete, &line.options];
    let mut metadata = header(fields.map(|field| field.as_ref().filter(|_| may_be_header)))?;
    if let Some((_, event)) = PAST_TENSES.iter().find(|(past, _)| *past == line.event) {
        line.event = (*event).to_owned();
    }
    if !(1..=MAX_INDEX).contains(&line.log_from) {
        return Err(TraceReason::new(key!("trace-field-wrong")).with("field", "logFrom"));
    }
    if line.event == "drop" && line.message.is_none() {
        return Ok(metadata.into());
    }
    metadata.used_options = line.used_options();
    let event = line.happened()?;
    // A lost message may be logged by the network, which does not know the server's state.
    let state = if line.event == "drop" { ObservedState::default() } else { line.state() };
    Ok(LineContent {
        observations: vec![Observation { event, state, server: line.server.0 }],
        time: line.time.as_ref().map(plain),
        metadata,
    })
}

/// Handles a line that failed to parse as a step. Without `server` and `event`, it is a header or
/// unrelated output.
fn without_step(
    text: &str,
    reason: TraceReason,
    may_be_header: bool,
) -> Result<LineContent, TraceReason> {
    let Ok(line) = serde_json::from_str::<Map<String, Value>>(text) else { return Err(reason) };
    let is_ours = line.contains_key("server") || line.contains_key("event");
    let is_header = may_be_header && (is_ours || line.keys().all(|name| HEADER.contains(&&**name)));
    // Check the version first, because a later version may change any field.
    let metadata = header(HEADER.map(|name| line.get(name).filter(|_| is_header)))?;
    if is_ours { Err(reason) } else { Ok(metadata.into()) }
}

/// Parses the header fields, which apply to the whole trace.
fn header([version, complete, options]: [Option<&Value>; 3]) -> Result<LineMetadata, TraceReason> {
    if let Some(reason) = version.and_then(unknown) {
        return Err(reason);
    }
    let names = options.and_then(|options| match options {
        Value::Array(names) => Some(names.iter().map(plain).collect::<Vec<_>>().join(",")),
        other => other.as_str().map(str::to_owned),
    });
    Ok(LineMetadata {
        is_complete: complete == Some(&Value::Bool(true)),
        options: names.as_deref().map(TraceOptions::of).transpose()?,
        ..LineMetadata::default()
    })
}

/// Rejects a later format version. A non-numeric `version` is assumed to be the application's own.
fn unknown(version: &Value) -> Option<TraceReason> {
    let version = version.as_u64().filter(|version| *version > VERSION)?;
    Some(TraceReason::new(key!("trace-version")).with("actual", version).with("max", VERSION))
}

impl Line {
    /// Returns the event that the line reports.
    fn happened(&self) -> Result<ObservedEvent, TraceReason> {
        let (own, from, to) = (Some(&self.server), self.from.as_ref(), self.to.as_ref());
        let request = self.request.as_ref().map(plain);
        let index = || {
            let index = self.index.as_ref().and_then(Value::as_u64);
            index.ok_or_else(|| missing("index"))
        };
        Ok(match (self.event.as_str(), &self.message, request) {
            ("send", Some(message), _) => ObservedEvent::Sent(message.between(own, to)?),
            ("receive", Some(message), _) => ObservedEvent::Received(message.between(from, own)?),
            ("drop", Some(message), _) => {
                ObservedEvent::Lost(message.between(from.or(own), to.or(own))?)
            }
            ("apply", _, Some(request)) => ObservedEvent::Applied(request, index()?),
            ("read", _, Some(request)) => ObservedEvent::Asked(request),
            ("answer", _, Some(request)) => ObservedEvent::Answered(request, index()?),
            ("candidate", ..) => ObservedEvent::TimedOut,
            ("crash", ..) => ObservedEvent::Crashed,
            ("restart", ..) => ObservedEvent::Restarted,
            _ => ObservedEvent::Other,
        })
    }

    /// Returns the options implied by the names in the line.
    fn used_options(&self) -> Vec<TraceOption> {
        let names =
            [self.role.as_ref().and_then(Value::as_str), self.message.as_ref().map(|it| &*it.kind)];
        let named = names.into_iter().flatten().filter_map(TraceOption::implied_by);
        named.chain((self.log_from > 1).then_some(TraceOption::Snapshots)).collect()
    }

    /// Returns a new leader's initial nextIndex for each peer.
    fn first_next_index(&self) -> Vec<(String, u64)> {
        let reported = self.next_index.as_ref().filter(|_| self.event == "leader");
        let all = match reported {
            Some(Value::Object(all)) => {
                all.iter().map(|(name, next)| (name.clone(), next)).collect()
            }
            // Array indexes are server names, provided that this server's name is one of them.
            Some(Value::Array(all))
                if self.server.0.parse().is_ok_and(|own: usize| own < all.len()) =>
            {
                all.iter().enumerate().map(|(nth, next)| (nth.to_string(), next)).collect()
            }
            _ => Vec::new(),
        };
        let others = all.into_iter().filter(|(name, _)| *name != self.server.0);
        others.filter_map(|(name, next)| Some((name, next.as_u64()?))).collect()
    }

    /// Returns the server's state after the event.
    fn state(&self) -> ObservedState {
        // Some event names imply the role. An unrecognized role is unknown.
        let role = self.role.as_ref().and_then(Value::as_str).unwrap_or(&self.event);
        let role = match role.to_ascii_lowercase().as_str() {
            "follower" => Some(ObservedRole::Follower),
            "candidate" => Some(ObservedRole::Candidate),
            "leader" => Some(ObservedRole::Leader),
            _ => None,
        };
        let members = [&self.members, &self.new_members];
        let members = members.map(|it| it.iter().map(Name::text).collect::<BTreeSet<_>>());
        let log = self.log.as_deref().map(terms);
        let log = log.map(|terms| ObservedLog { first: self.log_from, terms });
        let log =
            log.or_else(|| ObservedLog::ending(self.last_index?, self.last_term)).map(Into::into);
        ObservedState {
            term: self.term,
            role,
            voted_for: self.voted_for.as_ref().map(|vote| vote.as_ref().and_then(Name::somebody)),
            log,
            commit: self.commit,
            applied: self.applied,
            new_timeout: self.new_timeout.as_ref().filter(|it| it.as_f64() > Some(0.0)).map(plain),
            next_index: self.first_next_index(),
            members: members.into_iter().filter(|members| !members.is_empty()).collect(),
        }
    }
}

fn terms(entries: &[EntryTerm]) -> Vec<u64> {
    entries.iter().map(|EntryTerm(term)| *term).collect()
}

fn missing(field: &str) -> TraceReason {
    TraceReason::new(key!("trace-field-missing")).with("field", field)
}

impl Message {
    fn between(
        &self,
        from: Option<&Name>,
        to: Option<&Name>,
    ) -> Result<ObservedMessage, TraceReason> {
        let from = from.ok_or_else(|| missing("from"))?.text();
        let to = to.ok_or_else(|| missing("to"))?.text();
        let rpc = self.rpc();
        // What is no message of Figure 2 binds nobody to its term.
        let term = self.term.filter(|_| rpc != ObservedRpc::Other);
        Ok(ObservedMessage { id: self.id.as_ref().map(plain), from, to, term, rpc })
    }

    /// The message's RPC; `Other` if its type is unknown or a reply lacks its result.
    fn rpc(&self) -> ObservedRpc {
        let rpc = match self.kind.as_str() {
            "RequestVote" => Some(ObservedRpc::RequestVote {
                last: Place::of(self.last_log_term, self.last_log_index),
            }),
            "RequestVoteReply" => {
                self.vote_granted.map(|granted| ObservedRpc::RequestVoteReply { granted })
            }
            "AppendEntries" => Some(ObservedRpc::AppendEntries {
                prev: Place::of(self.prev_log_term, self.prev_log_index),
                entries: self.entries.as_deref().map(terms),
                commit: self.leader_commit,
            }),
            "AppendEntriesReply" => self.success.map(|success| ObservedRpc::AppendEntriesReply {
                success,
                match_index: self.match_index,
            }),
            _ => None,
        };
        rpc.unwrap_or(ObservedRpc::Other)
    }
}
