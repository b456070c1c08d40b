//! Converts the fields of one step to an observation.

use std::cell::RefCell;
use std::collections::BTreeSet;

use serde_json::Value;
use text::{Key, key};

use super::names::{event_kind, name, parse_role, vote};
use super::role_codes::RoleCodes;
use crate::format::fields::{Fields, NormalizedName, Parsed, integer};
use crate::format::json::unquoted;
use crate::format::line::{Applied, LineContent, LineMetadata, Notice, UNNAMED};
use crate::model::observation::{
    MAX_INDEX, Observation, ObservedEntryId, ObservedEvent, ObservedLog, ObservedMessage,
    ObservedRole, ObservedRpc, ObservedSnapshot, ObservedState,
};
use crate::model::options::TraceOption;
use crate::model::reason::TraceReason;

/// The fields that matter only in a line about a message.
const RPC_FIELDS: [&str; 3] = ["message", "from", "to"];

/// Reads a step of `server`, and adds what its fields show to `metadata`.
pub(super) fn read_step(
    fields: &Fields,
    server: &str,
    event: &str,
    role_codes: &mut RoleCodes,
    mut metadata: LineMetadata,
) -> LineContent {
    let kind = event_kind(event);
    let mut step = Step { fields, server, kind, snapshot_rpc: None, notices: RefCell::default() };
    step.snapshot_rpc = step.parse_snapshot_rpc();
    metadata.is_named_after_file = fields.json("server").is_none();
    metadata.own_name = metadata.is_named_after_file.then(|| step.own_name()).flatten();
    if kind.is_empty() {
        step.notice(Notice::UnknownEvent(event.to_owned()));
    }
    let observation = step.observation(step.role(role_codes));
    step.fill_metadata(&mut metadata);
    if observation.as_ref().is_some_and(|observation| observation.event.message().is_none()) {
        metadata.unaddressed_snapshot_rpc = step.snapshot_rpc;
    }
    metadata.notices.append(step.notices.get_mut());
    let time = fields.json("time").map(unquoted);
    LineContent { observations: observation.into_iter().collect(), time, metadata }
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

    /// Returns the role that the line reports or implies.
    fn role(&self, codes: &mut RoleCodes) -> Option<ObservedRole> {
        let implied = parse_role(self.kind);
        let Some(value) = self.fields.json("role") else { return implied };
        if let Some(role) = value.as_str().and_then(parse_role) {
            return Some(role);
        }
        if TraceOption::implied_by(&unquoted(value)).is_some() {
            return None;
        }
        self.warn("role", value, key!("trace-value-role"));
        let implied = implied.or((self.kind == "restart").then_some(ObservedRole::Follower));
        let Ok(code) = unquoted(value).parse() else { return implied };
        if let Some(role) = implied {
            codes.record(code, role);
        }
        // A `state` is more likely to be something else than a `role` is.
        implied.or_else(|| codes.role(code, if self.fields.is_synonym("role") { 3 } else { 2 }))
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
        let has_rpc = matches!(self.kind, "send" | "receive" | "drop");
        for (prefix, fields) in [("", Some(self.fields)), ("message.", message)] {
            for name in fields.iter().flat_map(|it| &it.unknown) {
                self.notice(Notice::UnknownField(format!("{prefix}{name}")));
            }
            let duplicates = fields.iter().flat_map(|it| &it.duplicates);
            for field in duplicates.filter(|field| has_rpc || !RPC_FIELDS.contains(field)) {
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
        metadata.sends_message = self.kind == "send";
        metadata.appends_command = self.kind == "append";
        metadata.starts_pre_vote = self.kind == "pre-candidate";
        let rpc_name = message.and_then(|message| message.json("type"));
        let option = rpc_name.and_then(Value::as_str).and_then(TraceOption::implied_by);
        metadata.may_rename_rpc = option != Some(TraceOption::PreVote);
        let names = [self.fields.json("role"), rpc_name];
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
