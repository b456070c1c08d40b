//! Parses our own trace format, which `docs/trace-reference.md` documents. Each step is a JSON
//! object with a server, an event and as much of the server's state as is known.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;
use text::{Key, key};

use super::fields::{Fields, KeyKind, NormalizedName, Parsed, integer, line_key};
use super::json::{keys, object_starts, unquoted};
use super::line::{
    Applied, LineContent, LineMetadata, LineOrigin, MAX_NAMES, Notice, TraceFormat, UNNAMED,
};
use crate::model::observation::{
    MAX_INDEX, Observation, ObservedEntryId, ObservedEvent, ObservedLog, ObservedMessage,
    ObservedRole, ObservedRpc, ObservedSnapshot, ObservedState,
};
use crate::model::options::{TraceOption, TraceOptions};
use crate::model::reason::TraceReason;

/// The version of the format.
const VERSION: u64 = 1;

/// The fields that apply to the whole trace.
const HEADER_FIELDS: [&str; 3] = ["version", "complete", "options"];

/// The Raft state fields. A line that has one of them counts as a step even if we do not recognize
/// its event name.
const STATE_FIELDS: [&str; 5] = ["term", "role", "votedFor", "log", "commit"];

/// The maximum number of JSON objects per line that the parser tries to read as a step.
const MAX_ATTEMPTS: usize = 8;

/// The maximum number of entries in [`NativeFormat::role_codes`].
const MAX_ROLE_CODES: usize = 8;

/// Returns whether a line has the keys of a step. The line need not be valid JSON.
pub(super) fn is_step(line: &str) -> bool {
    has_field(line, &["event"]) && has_field(line, &["server", "term"])
}

/// Returns whether a line is a step that has Raft state fields or a known event name. This is
/// stricter than [`is_step`], because an application's own log lines may have `server` and `event`
/// keys too. Consul's log is one example.
pub(super) fn is_raft_step(line: &str) -> bool {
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

#[derive(Default)]
pub(super) struct NativeFormat {
    /// Whether the parser has read a step yet. The header ends at the first step.
    has_read_step: bool,
    /// The servers that have logged a step.
    servers: BTreeSet<String>,
    /// The server of the lines without a `server` field, which is named after the file. There is
    /// none if a line names another server.
    default_server: Option<String>,
    /// The role that each numeric `role` stands for, as the events that imply a role show. It is `None`
    /// if they disagree.
    role_codes: BTreeMap<i64, Option<ObservedRole>>,
}

impl TraceFormat for NativeFormat {
    fn read_sample(&self, line: &str) -> Option<LineContent> {
        let mut parser = Self { default_server: Some(UNNAMED.to_owned()), ..Self::default() };
        parser.read(line, &LineOrigin::default()).ok()
    }

    fn set_default_server(&mut self, server: Option<&str>) {
        self.default_server = server.map(str::to_owned);
    }

    fn read(&mut self, line: &str, _: &LineOrigin) -> Result<LineContent, TraceReason> {
        let (mut problem, mut parsed_until) = (None, 0);
        for start in object_starts(line).take(MAX_ATTEMPTS) {
            match Fields::parse(&line[start..]) {
                Ok((fields, len)) => {
                    let is_nested = start < parsed_until;
                    if let Some(mut content) = self.read_object(&fields, is_nested, &mut problem)? {
                        content.metadata.consumed = Some(start + len);
                        if may_be_spliced(line, &fields, &line[start + len..]) {
                            content.metadata.guess = Some(LineMetadata::splice_guess());
                        }
                        // After an interrupted write, a line can hold half a step followed by a
                        // complete one.
                        let half = problem.filter(|_| !is_nested);
                        content.metadata.notices.extend(half.map(Notice::Unreadable));
                        return Ok(content);
                    }
                    parsed_until = parsed_until.max(start + len);
                }
                Err(error) if error.is_eof() || has_step_key(line) => {
                    let reason = TraceReason::new(key!("trace-no-json"));
                    problem.get_or_insert(reason.with("column", start + error.column()));
                }
                Err(_) => {}
            }
        }
        // This catches the second half of a step, a Python dict and doubly escaped JSON.
        let before_objects = &line[..object_starts(line).next().unwrap_or(line.len())];
        let has_stray_key = before_objects.contains("\"event\":")
            || ["'event':", "\\\"event\\\":"].iter().any(|key| line.contains(key));
        let stray = || TraceReason::new(key!("trace-no-json")).with("column", 1_usize);
        let problem = problem.or_else(|| has_stray_key.then(stray));
        Ok(problem.map_or_default(LineContent::unreadable))
    }
}

/// Returns whether an object is a logger's, and says nothing that only a step would.
fn is_debug_output(fields: &Fields) -> bool {
    let has_text = fields.json("message").is_some_and(Value::is_string);
    let has_only = |others: &[&str]| {
        let labels = ["server", "event", "time", "group", "shard", "instance"];
        let is_text = |name: &str| name == "message" && has_text;
        fields.names().all(|name| labels.contains(&name) || others.contains(&name) || is_text(name))
    };
    let is_from_logger = fields.has_logger_field || has_text;
    match fields.json("event").and_then(Value::as_str) {
        // Some loggers write their text as the `event`.
        Some(event) => is_from_logger && event_kind(event).is_empty() && has_only(&[]),
        None => is_from_logger && has_only(&["term", "role"]),
    }
}

/// Returns whether a step may be the start of one line and the end of another. `rest` follows its object.
fn may_be_spliced(line: &str, fields: &Fields, rest: &str) -> bool {
    // A logger may repeat any other field, such as `time` or `message`.
    let has_two_events = fields.duplicates.contains(&"event");
    let is_continued = rest.starts_with(",\"") || rest.starts_with('}');
    has_two_events || is_continued && line.matches('}').count() > line.matches('{').count()
}

/// Returns whether a damaged line seems to be part of the trace.
fn has_step_key(line: &str) -> bool {
    keys(line).any(|key| {
        matches!(line_key(key), KeyKind::Field("server" | "event" | "commit" | "term" | "log"))
    })
}

impl NativeFormat {
    /// Reads a step or a header. Returns `None` for any other object. If the object is a step that
    /// lacks a required field, also sets `problem`.
    fn read_object(
        &mut self,
        fields: &Fields,
        is_nested: bool,
        problem: &mut Option<TraceReason>,
    ) -> Result<Option<LineContent>, TraceReason> {
        let (server, event) = (fields.json("server"), fields.json("event"));
        let has_state = STATE_FIELDS.iter().any(|it| fields.get(it).is_some());
        // An application's own log line may have a `node` or `event` key too. Mistaking it for a
        // step would add a nonexistent server to the cluster.
        // Any line with an event and the tracer's `time` shows that a known server is running.
        let is_known = |server| name(server).is_some_and(|name| self.servers.contains(&name));
        let has_time =
            || fields.json("time").is_some_and(Value::is_number) && !fields.is_synonym("time");
        if is_debug_output(fields)
            && !(event.is_some() && has_time() && server.is_some_and(is_known))
        {
            return Ok(None);
        }
        let is_trace_line = server.is_some() && !fields.is_synonym("server")
            || event
                .and_then(Value::as_str)
                .is_some_and(|it| has_state || !event_kind(it).is_empty());
        let is_header = !is_nested
            && HEADER_FIELDS.iter().filter_map(|it| fields.get(it)).count() == fields.count;
        // Check the version first, because a later version may change any field.
        let mut metadata = match !self.has_read_step && (is_trace_line || is_header) {
            true => header(fields)?,
            false if is_trace_line || is_header => later_options(fields),
            false => LineMetadata::default(),
        };
        if !is_trace_line {
            return Ok(is_header.then(|| metadata.into()));
        }
        let group = if fields.get("group").is_some() { "group" } else { "shard" };
        let is_label = |field: &&&str| ["server", "group", group].contains(field);
        if let Some(field) = fields.duplicates.iter().find(is_label) {
            problem
                .get_or_insert(TraceReason::new(key!("trace-field-twice")).with("field", *field));
            return Ok(None);
        }
        let default = self.default_server.clone().filter(|_| server.is_none());
        let (Some(name), Some(Value::String(event))) = (server.and_then(name).or(default), event)
        else {
            let field = if event.is_some_and(Value::is_string) { "server" } else { "event" };
            problem.get_or_insert(missing(field));
            return Ok(None);
        };
        self.has_read_step = true;
        if !self.servers.contains(&name) && self.servers.len() < MAX_NAMES {
            self.servers.insert(name.clone());
        }
        self.default_server.take_if(|default| *default != name);
        let kind = event_kind(event);
        let mut step =
            Step { fields, server: &name, kind, snapshot_rpc: None, notices: RefCell::default() };
        step.snapshot_rpc = step.parse_snapshot_rpc();
        metadata.is_named_after_file = server.is_none();
        metadata.own_name = server.is_none().then(|| step.own_name()).flatten();
        if kind.is_empty() {
            step.notice(Notice::UnknownEvent(event.clone()));
        }
        let observation = step.observation(self.role(&step));
        step.fill_metadata(&mut metadata);
        if observation.as_ref().is_some_and(|observation| observation.event.message().is_none()) {
            metadata.unaddressed_snapshot_rpc = step.snapshot_rpc;
        }
        metadata.notices.append(step.notices.get_mut());
        let time = fields.json("time").map(unquoted);
        Ok(Some(LineContent { observations: observation.into_iter().collect(), time, metadata }))
    }

    /// Returns the role that the line reports or implies.
    fn role(&mut self, step: &Step) -> Option<ObservedRole> {
        let implied = parse_role(step.kind);
        let Some(value) = step.fields.json("role") else { return implied };
        if let Some(role) = value.as_str().and_then(parse_role) {
            return Some(role);
        }
        if TraceOption::implied_by(&unquoted(value)).is_some() {
            return None;
        }
        step.warn("role", value, key!("trace-value-role"));
        let implied = implied.or((step.kind == "restart").then_some(ObservedRole::Follower));
        let Ok(code) = unquoted(value).parse() else { return implied };
        if let Some(role) = implied.filter(|_| self.role_codes.len() < MAX_ROLE_CODES) {
            self.role_codes.entry(code).or_insert(implied).take_if(|known| *known != role);
        }
        // A number that never varies, or that has two values for one role, may mean something else. A
        // `state` is more likely to, so it must have shown all three roles.
        let roles = || self.role_codes.values();
        let is_one_to_one = roles().all(|role| roles().filter(|other| *other == role).count() == 1);
        let min_codes = if step.fields.is_synonym("role") { 3 } else { 2 };
        let is_role = self.role_codes.len() >= min_codes && is_one_to_one;
        let learned = self.role_codes.get(&code).filter(|_| is_role);
        implied.or(learned.copied().flatten())
    }
}

/// Returns an event's documented name, or an empty string if the event is not one that the format
/// defines.
fn event_kind(event: &str) -> &'static str {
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
fn parse_role(name: &str) -> Option<ObservedRole> {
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
fn name(value: &Value) -> Option<String> {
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
fn vote(value: &Value) -> Option<Option<String>> {
    let is_none =
        |name: &str| matches!(name, "" | "-1" | "nil" | "<nil>" | "null" | "None" | "none");
    if value.is_null() {
        Some(None)
    } else {
        name(value).map(|it| Some(it).filter(|it| !is_none(it)))
    }
}

fn missing(field: &str) -> TraceReason {
    TraceReason::new(key!("trace-field-missing")).with("field", field)
}

/// Parses the header fields, which apply to the whole trace.
fn header(fields: &Fields) -> Result<LineMetadata, TraceReason> {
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
fn later_options(fields: &Fields) -> LineMetadata {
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

/// A line that has a server and an event. It also collects notices about the line's other fields.
struct Step<'a> {
    fields: &'a Fields,
    server: &'a str,
    kind: &'static str,
    snapshot_rpc: Option<ObservedRpc>,
    notices: RefCell<Vec<Notice>>,
}

impl Step<'_> {
    fn notice(&self, notice: Notice) {
        self.notices.borrow_mut().push(notice);
    }

    /// Warns about an unusable value. `key` selects the message that says what was expected.
    fn warn(&self, field: &'static str, value: &Value, key: Key) {
        let reason = TraceReason::new(key).with("field", field);
        self.notice(Notice::Unusable(
            field,
            reason.with("actual", text::truncate(&value.to_string(), 40)),
        ));
    }

    /// Returns `value`, and warns about a missing field if it is `None`.
    fn require<T>(&self, field: &'static str, value: Option<T>) -> Option<T> {
        if value.is_none() {
            let reason = TraceReason::new(key!("trace-value-missing")).with("field", field);
            self.notice(Notice::Unusable(field, reason));
        }
        value
    }

    /// Converts a field's value, and warns if that fails.
    fn convert<T>(
        &self,
        fields: &Fields,
        field: &'static str,
        expected: Key,
        convert: impl Fn(&Value) -> Option<T>,
    ) -> Option<T> {
        let value = fields.json(field)?;
        convert(value).or_else(|| {
            self.warn(field, value, expected);
            None
        })
    }

    fn number(&self, fields: &Fields, field: &'static str) -> Option<u64> {
        self.convert(fields, field, key!("trace-value-number"), integer)
    }

    fn flag(&self, fields: &Fields, field: &'static str) -> Option<bool> {
        let flag = |value: &Value| match unquoted(value).to_ascii_lowercase().as_str() {
            "true" | "1" | "yes" | "ok" | "grant" | "granted" | "accept" | "accepted" => Some(true),
            "success" | "successful" | "succeeded" => Some(true),
            "false" | "0" | "no" | "deny" | "denied" | "reject" | "rejected" => Some(false),
            "refused" | "fail" | "failed" | "failure" => Some(false),
            _ => None,
        };
        let parse = |value: &Value| value.as_bool().or_else(|| flag(value));
        self.require(field, self.convert(fields, field, key!("trace-value-flag"), parse))
    }

    fn name(&self, field: &'static str) -> Option<String> {
        self.convert(self.fields, field, key!("trace-value-name"), name)
    }

    /// Reads a log index and the term at that index.
    fn entry(
        &self,
        fields: &Fields,
        [index, term]: [&'static str; 2],
    ) -> (Option<u64>, Option<u64>) {
        let bounded = |value: &Value| integer(value).filter(|index| *index <= MAX_INDEX);
        let index = self.convert(fields, index, key!("trace-value-index"), bounded);
        // Many implementations write -1 as the term at index 0, which comes before the first entry.
        let is_start = index == Some(0) && fields.json(term).is_some_and(|it| *it == -1);
        (index, if is_start { Some(0) } else { self.number(fields, term) })
    }

    fn terms(&self, fields: &Fields, field: &'static str) -> Option<Vec<u64>> {
        match fields.get(field)? {
            Parsed::Terms(terms) => return Some(terms.clone()),
            // Go writes an empty slice as `null`.
            Parsed::Json(Value::Null) => return Some(Vec::new()),
            Parsed::Json(value) => self.warn(field, value, key!("trace-value-entries")),
            Parsed::Object(_) => self.warn(field, &"{…}".into(), key!("trace-value-entries")),
        }
        None
    }

    fn message_fields(&self) -> Option<&Fields> {
        match self.fields.get("message")? {
            Parsed::Object(fields) => Some(fields),
            _ => None,
        }
    }

    /// Returns the `InstallSnapshot` or its reply, if the line sends or receives one.
    fn parse_snapshot_rpc(&self) -> Option<ObservedRpc> {
        let fields = self.message_fields().filter(|_| matches!(self.kind, "send" | "receive"))?;
        let kind = NormalizedName::new(fields.json("type")?.as_str()?);
        match kind.bytes().strip_prefix(b"installsnapshot")? {
            b"" | b"args" | b"request" => {
                let (last_index, last_term) =
                    self.entry(fields, ["lastIncludedIndex", "lastIncludedTerm"]);
                let offset = fields.json("offset").and_then(integer);
                let done = fields.json("done").and_then(|_| self.flag(fields, "done"));
                let snapshot = ObservedSnapshot { last_index, last_term, offset, done };
                Some(ObservedRpc::InstallSnapshot(snapshot))
            }
            b"reply" | b"response" => Some(ObservedRpc::InstallSnapshotReply),
            _ => None,
        }
    }

    /// Fills in the metadata that does not depend on the event.
    fn fill_metadata(&self, metadata: &mut LineMetadata) {
        let message = self.message_fields();
        for (prefix, fields) in [("", Some(self.fields)), ("message.", message)] {
            for name in fields.iter().flat_map(|it| &it.unknown) {
                self.notice(Notice::UnknownField(format!("{prefix}{name}")));
            }
            for field in fields.iter().flat_map(|it| &it.duplicates) {
                let reason = TraceReason::new(key!("trace-field-twice")).with("field", *field);
                self.notice(Notice::Unusable(field, reason));
            }
        }
        if let Some(Value::Array(names)) = self.fields.json("fieldsNotFound") {
            let names =
                text::truncate(&names.iter().map(unquoted).collect::<Vec<_>>().join(", "), 100);
            let reason =
                TraceReason::new(key!("trace-fields-not-found")).with("names", names.as_str());
            self.notice(Notice::FieldsNotFound(names, reason));
        }
        metadata.compacts_log = self.kind == "snapshot";
        metadata.lists_entries = self.fields.get("log").is_some();
        metadata.has_next_index_array = self.fields.json("nextIndex").is_some_and(Value::is_array);
        metadata.appends_command = self.kind == "append";
        metadata.starts_pre_vote = self.kind == "pre-candidate";
        let names = [self.fields.json("role"), message.and_then(|it| it.json("type"))];
        let names = names.into_iter().flatten().filter_map(Value::as_str);
        let is_compacted = self.fields.json("logFrom").and_then(integer) > Some(1);
        let used = names.filter_map(TraceOption::implied_by);
        metadata.used_options =
            used.chain(is_compacted.then_some(TraceOption::Snapshots)).collect();
        metadata.instance = self.fields.json("instance").map(unquoted);
        // One group can serve several shards, so `shard` names it only if nothing else does.
        metadata.group = self.fields.json("group").or(self.fields.json("shard")).map(unquoted);
        let index = self.fields.json("index").and_then(integer);
        metadata.applied = match self.kind {
            "apply" if self.fields.json("request").is_none() => index.map(Applied::Entry),
            "restore" => self.require("index", index).map(Applied::Snapshot),
            _ => None,
        };
    }

    /// Returns the name that the step gives its own server: its end of a message, or its vote in an
    /// election that it starts or wins.
    fn own_name(&self) -> Option<String> {
        let end = match self.kind {
            "candidate" | "leader" => return vote(self.fields.json("votedFor")?)?,
            "send" => "from",
            "receive" => "to",
            _ => return None,
        };
        name(self.fields.json(end).or_else(|| self.message_fields()?.json(end))?)
    }

    fn observation(&self, role: Option<ObservedRole>) -> Option<Observation> {
        let server = self.server.to_owned();
        if self.kind == "drop" {
            // A dropped message may be logged by the test network, which does not know the server's
            // state.
            let event = ObservedEvent::Lost(self.message()?);
            return Some(Observation { server, event, state: ObservedState::default() });
        }
        Some(Observation {
            server,
            event: self.event().unwrap_or_default(),
            state: self.state(role),
        })
    }

    /// Returns the event, or `None` if it needs no special handling or lacks a required field.
    fn event(&self) -> Option<ObservedEvent> {
        let request = || self.fields.json("request").map(unquoted);
        let index = || self.require("index", self.number(self.fields, "index"));
        Some(match self.kind {
            "send" => ObservedEvent::Sent(self.message()?),
            "receive" => ObservedEvent::Received(self.message()?),
            "apply" => ObservedEvent::Applied(request()?, index()?),
            "read" => ObservedEvent::ReadReceived(self.require("request", request())?),
            "answer" => ObservedEvent::Answered(self.require("request", request())?, index()?),
            "candidate" => ObservedEvent::TimedOut,
            "crash" => ObservedEvent::Crashed,
            "restart" => ObservedEvent::Restarted,
            _ => return None,
        })
    }

    fn message(&self) -> Option<ObservedMessage> {
        let fields = self.require("message", self.message_fields())?;
        let this_server = || Some(self.server.to_owned());
        let sender = || self.name("from").or_else(|| name(fields.json("from")?));
        let (from, to) = match self.kind {
            "send" => (this_server(), self.name("to")),
            "receive" => (sender(), this_server()),
            _ => (sender().or_else(this_server), self.name("to").or_else(this_server)),
        };
        let (from, to) = (self.require("from", from)?, self.require("to", to)?);
        let rpc =
            self.rpc(fields).or_else(|| self.snapshot_rpc.clone()).unwrap_or(ObservedRpc::Other);
        // Ignore the term of a message that the paper does not define, such as a pre-vote, because
        // the receiver need not adopt it.
        let is_defined = rpc != ObservedRpc::Other;
        let mut term = self.number(fields, "term").filter(|_| is_defined);
        let is_success = matches!(
            rpc,
            ObservedRpc::RequestVoteReply { granted: true }
                | ObservedRpc::AppendEntriesReply { success: true, .. }
        );
        // The first election is in term 1, so this is a field that was never filled in.
        if term.take_if(|term| *term == 0 && is_success).is_some() {
            let reason = TraceReason::new(key!("trace-reply-term-zero"));
            self.notice(Notice::Unusable("message.term", reason));
        }
        let is_reply = matches!(
            rpc,
            ObservedRpc::RequestVoteReply { .. }
                | ObservedRpc::AppendEntriesReply { .. }
                | ObservedRpc::InstallSnapshotReply
        );
        if is_reply && term == Some(0) {
            let reason = TraceReason::new(key!("trace-rejection-term-zero"));
            self.notice(Notice::Unusable("reply.term", reason));
        }
        Some(ObservedMessage { id: fields.json("id").map(unquoted), from, to, term, rpc })
    }

    /// Returns the RPC. Returns `None` if Figure 2 does not define its type, or if it is a reply
    /// without a `voteGranted` or `success` value.
    fn rpc(&self, fields: &Fields) -> Option<ObservedRpc> {
        let kind = self.require("type", fields.json("type").and_then(Value::as_str))?;
        let entry_id = |names| {
            let (index, term) = self.entry(fields, names);
            ObservedEntryId::of(term, index)
        };
        Some(match NormalizedName::new(kind).bytes() {
            b"requestvote" | b"requestvoteargs" | b"requestvoterequest" => {
                ObservedRpc::RequestVote { last: entry_id(["lastLogIndex", "lastLogTerm"]) }
            }
            b"requestvotereply" | b"requestvoteresponse" => {
                ObservedRpc::RequestVoteReply { granted: self.flag(fields, "voteGranted")? }
            }
            b"appendentries" | b"appendentriesargs" | b"appendentriesrequest" => {
                ObservedRpc::AppendEntries {
                    prev: entry_id(["prevLogIndex", "prevLogTerm"]),
                    entries: self.terms(fields, "entries"),
                    commit: self.number(fields, "leaderCommit"),
                }
            }
            b"appendentriesreply" | b"appendentriesresponse" => {
                let success = self.flag(fields, "success")?;
                // The index in a rejection is not checked, and is often -1.
                let match_index = match success {
                    true => self.number(fields, "matchIndex"),
                    false => fields.json("matchIndex").and_then(integer),
                };
                ObservedRpc::AppendEntriesReply { success, match_index }
            }
            _ => {
                if TraceOption::implied_by(kind).is_none() {
                    self.notice(Notice::UnknownEvent(kind.to_owned()));
                }
                return None;
            }
        })
    }

    /// Returns the server's state after the event.
    fn state(&self, role: Option<ObservedRole>) -> ObservedState {
        let fields = self.fields;
        let names =
            |value: &Value| value.as_array()?.iter().map(name).collect::<Option<BTreeSet<_>>>();
        let members = ["members", "newMembers"]
            .map(|it| self.convert(fields, it, key!("trace-value-names"), names));
        // Either set alone is not the configuration.
        let has_both_sets = ["members", "newMembers"].iter().zip(&members).all(|(name, set)| {
            set.is_some() || fields.json(name).is_none() && !fields.duplicates.contains(name)
        });
        let members = members.into_iter().flatten().filter(|set| has_both_sets && !set.is_empty());
        let voted_for = match fields.get("votedFor") {
            Some(Parsed::Json(Value::Null)) => Some(None),
            _ => self.convert(fields, "votedFor", key!("trace-value-name"), vote),
        };
        let timeout = |value: &Value| value.as_f64().or_else(|| value.as_str()?.parse().ok());
        let timeout = self.convert(fields, "newTimeout", key!("trace-value-number"), timeout);
        ObservedState {
            term: self.number(fields, "term"),
            role,
            voted_for,
            log: self.log().map(Into::into),
            commit: self.number(fields, "commit"),
            applied: self.number(fields, "applied"),
            new_timeout: fields.json("newTimeout").filter(|_| timeout > Some(0.0)).map(unquoted),
            next_index: self.initial_next_index(),
            members: members.collect(),
        }
    }

    fn log(&self) -> Option<ObservedLog> {
        let valid = |value: &Value| integer(value).filter(|first| (1..=MAX_INDEX).contains(first));
        let first = match self.fields.json("logFrom") {
            None if self.fields.duplicates.contains(&"logFrom") => return None,
            None => 1,
            Some(_) => self.convert(self.fields, "logFrom", key!("trace-value-index"), valid)?,
        };
        if let Some(mut terms) = self.terms(self.fields, "log") {
            // No real entry has term 0, so this is the placeholder at index 0.
            if first == 1 && terms.first() == Some(&0) {
                terms.remove(0);
            }
            return Some(ObservedLog { first, terms });
        }
        // In a line about a message, `lastLogIndex` may describe the candidate's log.
        let describes_own_log =
            !matches!(self.kind, "send" | "receive") && self.fields.get("lastIndex").is_none();
        let names = if describes_own_log {
            ["lastLogIndex", "lastLogTerm"]
        } else {
            ["lastIndex", "lastTerm"]
        };
        let (index, term) = self.entry(self.fields, names);
        ObservedLog::ending_at(index?, term)
    }

    /// Returns a new leader's initial nextIndex for each peer.
    fn initial_next_index(&self) -> Vec<(String, u64)> {
        let all = match self.fields.json("nextIndex").filter(|_| self.kind == "leader") {
            None => Vec::new(),
            Some(Value::Object(all)) => {
                all.iter().map(|(name, next)| (name.clone(), next)).collect()
            }
            // Treat the array indexes as server names, but only if this server's own name is a
            // valid index.
            Some(Value::Array(all))
                if self.server == UNNAMED
                    || self.server.parse().is_ok_and(|index: usize| index < all.len()) =>
            {
                all.iter().enumerate().map(|(nth, next)| (nth.to_string(), next)).collect()
            }
            Some(other) => {
                self.warn("nextIndex", other, key!("trace-value-next-index"));
                Vec::new()
            }
        };
        let others = all.into_iter().filter(|(name, _)| name != self.server);
        let index = |next: &Value| {
            integer(next).or_else(|| {
                self.warn("nextIndex", next, key!("trace-value-next-index"));
                None
            })
        };
        others.filter_map(|(name, next)| Some((name, index(next)?))).collect()
    }
}
