//! Formats events as JSON objects. The format is described in `docs/transcript-json.md`.

use cluster::{
    ClientEvent, DiskEvent, Envelope, Event, EventKind, Loss, NetworkEvent, OperatorEvent, Origin,
    PendingWrite, ReadEvent, ServerEvent,
};
use raft::{Configuration, Effect, EntryId, Reason, ServerId, ServerSet, Tally, Timer};
use script::{Field, Setting, transcript};
use serde_json::{Map, Value, json};

/// Formats an event as one line of JSON. Returns a string rather than a `Value`, because `Value`'s
/// `Display` implementation panics if it writes to a closed pipe.
pub fn event(event: &Event) -> String {
    let (name, fields) = describe(&event.kind);
    let mut object = Map::new();
    object.insert("at_us".into(), event.at.into());
    object.insert("step".into(), event.step.into());
    object.insert("event".into(), name.into());
    if let Value::Object(fields) = fields {
        object.extend(fields);
    }
    object.insert("text".into(), transcript::event_text(event).into());
    Value::Object(object).to_string()
}

/// Returns the event's name and its fields.
fn describe(kind: &EventKind) -> (&'static str, Value) {
    match kind {
        EventKind::Network(event) => network(event),
        EventKind::Server(event) => server(event),
        EventKind::Operator(event) => operator(event),
        EventKind::Client(event) => {
            let (name, mut fields) = client(event);
            fields["request"] = event.request().0.into();
            (name, fields)
        }
        EventKind::Violated(violation) => {
            ("violated", json!({ "property": violation.property().name() }))
        }
    }
}

fn network(event: &NetworkEvent) -> (&'static str, Value) {
    match event {
        NetworkEvent::Delivered(envelope) => ("delivered", json!({ "note": message(envelope) })),
        NetworkEvent::Lost(envelope, loss) => {
            ("lost", json!({ "note": message(envelope), "loss": loss_name(*loss) }))
        }
        NetworkEvent::Sent(envelope) => ("sent", sent(envelope)),
        NetworkEvent::Overflow(server, _) => ("table-full", server_fields(*server)),
        NetworkEvent::Duplicated(envelope, copy) => {
            ("duplicated", json!({ "note": envelope.0, "copy": copy.0 }))
        }
    }
}

fn server(event: &ServerEvent) -> (&'static str, Value) {
    match event {
        ServerEvent::TimedOut(server, timer) => {
            ("timed-out", json!({ "server": id(*server), "timer": timer_name(*timer) }))
        }
        ServerEvent::Disk(server, update) => disk(*server, *update),
        ServerEvent::Effect(server, step) => {
            let (name, mut fields) = effect(&step.effect);
            fields["server"] = id(*server);
            fields["rule"] = step.rule.name().into();
            fields["section"] = step.rule.section().into();
            (name, fields)
        }
    }
}

fn disk(server: ServerId, update: DiskEvent) -> (&'static str, Value) {
    let (name, data) = match update {
        DiskEvent::WriteStarted { what: data, .. } => ("writes", Some(data)),
        DiskEvent::Wrote(data) => ("wrote", Some(data)),
        DiskEvent::Failed => ("write-failed", None),
        DiskEvent::Lost(data) => ("lost-unwritten", Some(data)),
    };
    let mut fields = server_fields(server);
    match data {
        Some(PendingWrite::Entries(first, last)) => {
            (fields["first"], fields["last"]) = (first.into(), last.into());
        }
        Some(PendingWrite::Vote(candidate)) => fields["vote"] = id(candidate),
        Some(PendingWrite::Term(term)) => fields["term"] = term.into(),
        Some(PendingWrite::Removal) | None => {}
    }
    if let DiskEvent::WriteStarted { blocks_reply: answers, .. } = update {
        fields["answers"] = answers.into();
    }
    (name, fields)
}

fn operator(event: &OperatorEvent) -> (&'static str, Value) {
    match event {
        OperatorEvent::Crashed(server) => ("crashed", server_fields(*server)),
        OperatorEvent::Restarted(server) => ("restarted", server_fields(*server)),
        OperatorEvent::Paused(server) => ("paused", server_fields(*server)),
        OperatorEvent::Resumed(server) => ("resumed", server_fields(*server)),
        OperatorEvent::Booted(server) => ("booted", server_fields(*server)),
        OperatorEvent::Set(change) => {
            let listed = Setting::all_of(&change.after).into_iter().filter(|it| !it.is_omitted());
            let settings: Vec<String> = listed.map(|setting| setting.to_string()).collect();
            let changed: Vec<String> =
                Setting::describing(change).iter().map(Setting::to_string).collect();
            ("settings", json!({ "settings": settings, "changed": changed }))
        }
        OperatorEvent::TimerSet(server, us) => {
            ("timer-set", json!({ "server": id(*server), "timeout_us": us }))
        }
        OperatorEvent::Split(groups) => {
            let groups: Vec<Value> = groups.iter().map(|group| ids(*group)).collect();
            ("split", json!({ "groups": groups }))
        }
        OperatorEvent::Cut(from, to) => ("cut", json!({ "from": id(*from), "to": id(*to) })),
        OperatorEvent::Healed => ("healed", json!({})),
        OperatorEvent::LinkHealed(from, to) => {
            ("link-healed", json!({ "from": id(*from), "to": id(*to) }))
        }
        OperatorEvent::Joined(server) => ("joined", server_fields(*server)),
        OperatorEvent::MembersRequested(server, target) => {
            ("members-asked", json!({ "server": id(*server), "members": ids(*target) }))
        }
        OperatorEvent::LearnerRequested(leader, change, server) => (
            "learner-asked",
            json!({ "server": id(*leader), "change": change.name(), "learner": id(*server) }),
        ),
        OperatorEvent::TransferRequested(from, to) => {
            ("transfer-asked", json!({ "from": id(*from), "to": id(*to) }))
        }
        OperatorEvent::SnapshotRequested(server) => ("snapshot-asked", server_fields(*server)),
        OperatorEvent::Broken(rule) => ("broken", json!({ "rule": rule.name() })),
        OperatorEvent::Restored(rule) => ("mended", json!({ "rule": rule.name() })),
        OperatorEvent::SplittingVote(term, candidates) => {
            ("splitting-vote", json!({ "term": term, "candidates": ids(*candidates) }))
        }
        OperatorEvent::VoteSplit(term) => ("vote-split", json!({ "term": term })),
        OperatorEvent::Deviates(server, _) => ("deviates", server_fields(*server)),
        OperatorEvent::Wiped(server) => ("wiped", server_fields(*server)),
        OperatorEvent::DiskSet(server, latency) => {
            let (min_us, max_us) = latency.unzip();
            ("disk-set", json!({ "server": id(*server), "min_us": min_us, "max_us": max_us }))
        }
        OperatorEvent::WriteWillFail(server) => ("write-will-fail", server_fields(*server)),
    }
}

fn client(event: &ClientEvent) -> (&'static str, Value) {
    match event {
        ClientEvent::Requested(_, server, value) => ("asked", request_fields(*server, value)),
        ClientEvent::Redirected(_, server, leader, value) => {
            let mut fields = request_fields(*server, value);
            fields["leader"] = id(*leader);
            ("sent-on", fields)
        }
        ClientEvent::NoLeaderKnown(_, server, value)
        | ClientEvent::Transferring(_, server, value) => {
            ("no-leader-known", request_fields(*server, value))
        }
        ClientEvent::Answered(_, server, value) => ("answered", request_fields(*server, value)),
        ClientEvent::Unanswered(_, server, value) => ("unanswered", request_fields(*server, value)),
        ClientEvent::Retried(_, server, value, retry) => {
            let mut fields = request_fields(*server, value);
            fields["session"] = retry.session.to_string().into();
            ("asked-again", fields)
        }
        ClientEvent::Read(read, server, update) => self::read(*read, *server, update),
    }
}

fn read(read: u64, server: ServerId, update: &ReadEvent) -> (&'static str, Value) {
    let mut fields = json!({ "read": read, "server": id(server) });
    let name = match update {
        ReadEvent::Requested(retry) => {
            fields["retry"] = retry.is_some().into();
            "read-asked"
        }
        ReadEvent::Redirected(leader) => {
            fields["leader"] = id(*leader);
            "read-sent-on"
        }
        ReadEvent::NoLeaderKnown => "read-no-leader-known",
        ReadEvent::Answered(values) => {
            fields["values"] = values.as_str().into();
            "read-answered"
        }
        ReadEvent::Stale(values) => {
            fields["values"] = values.as_str().into();
            "read-stale"
        }
        ReadEvent::Unanswered => "read-unanswered",
    };
    (name, fields)
}

/// Returns the event name and the JSON fields for an [`Effect`], such as a server casting a vote.
#[expect(clippy::too_many_lines, reason = "one match arm per variant")]
fn effect(effect: &Effect) -> (&'static str, Value) {
    match effect {
        Effect::TermAdvanced { from, to } => ("term-advanced", json!({ "from": from, "to": to })),
        Effect::BecamePreCandidate { term } => ("became-pre-candidate", json!({ "term": term })),
        Effect::BecameCandidate { term } => ("became-candidate", json!({ "term": term })),
        Effect::BecameLeader { term, votes } => {
            ("became-leader", json!({ "term": term, "votes": ids(*votes) }))
        }
        Effect::SteppedDown { term } => ("stepped-down", json!({ "term": term })),
        Effect::FoundLeader { leader } => ("found-leader", json!({ "leader": id(*leader) })),
        Effect::Voted { candidate } => ("voted", json!({ "candidate": id(*candidate) })),
        Effect::VoteCounted { voter, votes, tallies } => {
            let tallies: Vec<Value> = tallies.iter().map(tally).collect();
            let fields = json!({ "voter": id(*voter), "votes": ids(*votes), "tallies": tallies });
            ("vote-counted", fields)
        }
        Effect::RejectionCounted { voter } => ("refusal-counted", json!({ "voter": id(*voter) })),
        Effect::TimerStarted { timeout_us } => {
            ("timer-started", json!({ "timeout_us": timeout_us }))
        }
        Effect::Appended { id, payload } => {
            ("appended", json!({ "entry": entry_id(*id), "payload": payload.to_string() }))
        }
        Effect::Truncated { first, last } => {
            ("truncated", json!({ "first": entry_id(*first), "last": entry_id(*last) }))
        }
        Effect::CommitAdvanced { from, to } => {
            ("commit-advanced", json!({ "from": from, "to": to }))
        }
        Effect::CommitHeldBack { id, term } => {
            ("commit-held-back", json!({ "entry": entry_id(*id), "term": term }))
        }
        Effect::Applied { id, payload } => {
            ("applied", json!({ "entry": entry_id(*id), "payload": payload.to_string() }))
        }
        Effect::SkippedDuplicate { id, session } => {
            ("skipped-duplicate", json!({ "entry": entry_id(*id), "session": session.to_string() }))
        }
        Effect::AnsweredFromSession { session, value } => {
            let fields = json!({ "session": session.to_string(), "value": value.to_string() });
            ("knows-answer", fields)
        }
        Effect::MembersChanged { from, to } => {
            ("members-changed", json!({ "from": members(*from), "to": members(*to) }))
        }
        Effect::CatchUpStarted { learners } => {
            ("catch-up-started", json!({ "newcomers": ids(*learners) }))
        }
        Effect::CatchUpEnded { learners, .. } => {
            ("catch-up-ended", json!({ "newcomers": ids(*learners) }))
        }
        Effect::SnapshotTaken { last } => ("snapshot-taken", json!({ "last": entry_id(*last) })),
        Effect::ChunkStored { last, received } => {
            ("chunk-stored", json!({ "last": entry_id(*last), "received": received }))
        }
        Effect::SnapshotInstalled { last, kept_log } => {
            ("snapshot-installed", json!({ "last": entry_id(*last), "kept_log": kept_log }))
        }
        Effect::TransferStarted { target } => {
            ("transfer-started", json!({ "target": id(*target) }))
        }
        Effect::TransferEnded { target } => ("transfer-ended", json!({ "target": id(*target) })),
        Effect::ReadAccepted { id, index } => ("read-taken", json!({ "read": id, "index": index })),
        Effect::ReadReady { id, index } => ("read-ready", json!({ "read": id, "index": index })),
        Effect::ReadIndexRequested { id, leader } => {
            ("index-asked", json!({ "read": id, "leader": self::id(*leader) }))
        }
        Effect::ReadByLease { id, index, until } => {
            ("read-by-lease", json!({ "read": id, "index": index, "until_us": until }))
        }
        Effect::ReadFromApplied { id, index } => {
            ("read-from-applied", json!({ "read": id, "index": index }))
        }
        Effect::ReadAborted { id } => ("read-given-up", json!({ "read": id })),
        Effect::ReadRedirected { id, leader } => {
            ("read-redirected", json!({ "read": id, "leader": leader.map(self::id) }))
        }
        Effect::Progressed { follower, next_index, match_index } => {
            let (next, matching) = (next_index, match_index);
            let fields = json!({ "follower": id(*follower), "next": next, "match": matching });
            ("progressed", fields)
        }
        Effect::Rejected { from, kind, reason } => {
            let reason = self::reason(*reason);
            ("refused", json!({ "from": id(*from), "kind": kind.name(), "reason": reason }))
        }
        Effect::Ignored { from, kind, reason } => {
            let reason = self::reason(*reason);
            ("ignored", json!({ "from": id(*from), "kind": kind.name(), "reason": reason }))
        }
        Effect::Redirected { value, leader } => {
            let leader = leader.map(id);
            ("redirected", json!({ "value": value.to_string(), "leader": leader }))
        }
        Effect::Sent { to, message, reason } => {
            let mut fields = json!({ "to": id(*to), "message": message_fields(message) });
            if let Some(reason) = reason {
                fields["reason"] = self::reason(**reason);
            }
            ("sends", fields)
        }
    }
}

/// Returns the reason for rejecting or ignoring a message.
fn reason(reason: Reason) -> Value {
    match reason {
        Reason::StaleTerm { theirs, ours } => {
            json!({ "name": "stale-term", "theirs": theirs, "ours": ours })
        }
        Reason::AlreadyVoted(candidate) => {
            json!({ "name": "already-voted", "candidate": id(candidate) })
        }
        Reason::LogBehind { theirs, ours } => {
            json!({ "name": "log-behind", "theirs": entry_id(theirs), "ours": entry_id(ours) })
        }
        Reason::PrevEntryMissing { prev, ours } => {
            json!({ "name": "prev-entry-missing", "prev": entry_id(prev), "ours": entry_id(ours) })
        }
        Reason::PrevEntryConflicts { prev, ours } => {
            let (prev, ours) = (entry_id(prev), entry_id(ours));
            json!({ "name": "prev-entry-conflicts", "prev": prev, "ours": ours })
        }
        Reason::NotCandidate => json!({ "name": "not-candidate" }),
        Reason::NotLeader => json!({ "name": "not-leader" }),
        Reason::AlreadyMatched(index) => json!({ "name": "already-matched", "match": index }),
        Reason::AlreadyBackedUp(index) => json!({ "name": "already-backed-up", "at": index }),
        Reason::ReceiverIsLeader => json!({ "name": "leads-itself" }),
        Reason::LeaderAlive(leader) => json!({ "name": "leader-alive", "leader": id(leader) }),
        Reason::NotAVoter => json!({ "name": "not-a-voter" }),
        Reason::StaleRequest => json!({ "name": "stale-request" }),
        Reason::LeaseMayHold => json!({ "name": "lease-may-hold" }),
        Reason::ChunkMissing { received } => {
            json!({ "name": "chunk-missing", "received": received })
        }
        Reason::NoSuchRead(round) => json!({ "name": "no-such-read", "round": round }),
        Reason::OtherSnapshot(last) => json!({ "name": "other-snapshot", "last": entry_id(last) }),
    }
}

fn sent(envelope: &Envelope) -> Value {
    let mut fields = json!({ "note": message(envelope) });
    match envelope.origin {
        Origin::Sent(rule) => {
            fields["rule"] = rule.name().into();
            fields["section"] = rule.section().into();
        }
        Origin::CopyOf(original) => fields["copy_of"] = original.0.into(),
        Origin::Forged => fields["forged"] = true.into(),
    }
    if let Some(reason) = &envelope.reason {
        fields["reason"] = self::reason(**reason);
    }
    fields
}

/// Returns an in-flight message with its number, sender and receiver.
fn message(envelope: &Envelope) -> Value {
    let mut object = message_fields(&envelope.message);
    object["number"] = envelope.id.0.into();
    object["from"] = id(envelope.from);
    object["to"] = id(envelope.to);
    object
}

/// Returns the fields of a message, using the same field names as the script language.
fn message_fields(message: &raft::Message) -> Value {
    let mut object = json!({ "kind": message.kind().name() });
    for field in Field::all_of(message) {
        let value = match &field {
            Field::Term(number)
            | Field::Commit(number)
            | Field::Match(number)
            | Field::At(number)
            | Field::End(number)
            | Field::Offset(number)
            | Field::Received(number)
            | Field::Round(number) => number.value.into(),
            Field::Last(id) | Field::Prev(id) | Field::Conflict(id) => entry_id(*id),
            Field::Entries(entries) => {
                entries.iter().map(|entry| Value::from(entry.to_string())).collect()
            }
            Field::Values(values) => {
                values.iter().map(|value| Value::from(value.to_string())).collect()
            }
            Field::Members(configuration) => members(*configuration),
            Field::Forced
            | Field::Follower
            | Field::Granted
            | Field::Accepted
            | Field::Rejected
            | Field::Done => true.into(),
        };
        let name = if field == Field::Rejected { "refused" } else { field.name() };
        object[name] = value;
    }
    object
}

fn loss_name(loss: Loss) -> &'static str {
    match loss {
        Loss::Random => "by-chance",
        Loss::Partition => "at-wall",
        Loss::ReceiverCrashed => "receiver-crashed",
        Loss::Dropped => "dropped",
    }
}

fn timer_name(timer: Timer) -> &'static str {
    match timer {
        Timer::Election => "election",
        Timer::Heartbeat => "heartbeat",
        Timer::Retry => "retry",
        Timer::CheckQuorum => "check-quorum",
        Timer::Transfer => "transfer",
    }
}

fn server_fields(server: ServerId) -> Value {
    json!({ "server": id(server) })
}

fn request_fields(server: ServerId, value: &raft::Value) -> Value {
    json!({ "server": id(server), "value": value.to_string() })
}

fn id(server: ServerId) -> Value {
    server.to_string().into()
}

fn ids(servers: ServerSet) -> Value {
    servers.iter().map(id).collect()
}

fn entry_id(id: EntryId) -> Value {
    json!({ "index": id.index, "term": id.term })
}

fn tally(tally: &Tally) -> Value {
    json!({ "have": tally.have, "needed": tally.needed })
}

/// Returns a configuration: its members, its learners and, if it is joint, the new members.
fn members(configuration: Configuration) -> Value {
    let mut object = json!({ "members": ids(configuration.old()) });
    if !configuration.learners().is_empty() {
        object["learners"] = ids(configuration.learners());
    }
    if let Some(new) = configuration.new_members() {
        object["new_members"] = ids(new);
    }
    object
}
