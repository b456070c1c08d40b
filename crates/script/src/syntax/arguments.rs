//! Parsers for the arguments of a script line: servers, settings, messages, values, persistent
//! state and conditions.

use std::sync::Arc;

use cluster::{EnvelopeId, NodeState, Property};
use raft::{
    AppendEntries, AppendEntriesReply, BackUpHint, BreakableRule, Configuration, Entries, EntryId,
    Index, InstallSnapshot, InstallSnapshotReply, Log, Message, MessageKind, Payload, Persistent,
    PreVote, PreVoteReply, ReadIndex, ReadIndexReply, RequestVote, RequestVoteReply, RoleKind,
    ServerId, ServerSet, StateMachine, Term, TimeoutNow, Value,
};
use text::key;

use crate::language::action_limits::{ActionLimits, KINDS, ONLY};
use crate::language::condition::{Condition, Conditions, Fact};
use crate::language::instruction::{ClockRates, Honesty, Selector, Setting};
use crate::language::notation::{Comparison, Field, MessageFilter, Number};
use crate::language::spelling::is_same_keyword;
use crate::sentence::Sentence;
use crate::syntax::cursor::{AND, Cursor, ENTRY_DESCRIPTION, out_of_range, unknown};

/// Parses one or more servers into a set.
pub(crate) fn server_set(cursor: &mut Cursor<'_>) -> Result<ServerSet, Sentence> {
    Ok(cursor.servers()?.into_iter().collect())
}

pub(crate) fn rule(cursor: &mut Cursor<'_>) -> Result<BreakableRule, Sentence> {
    cursor.one_of(key!("error-what-rule"), &BreakableRule::ALL.map(|rule| (rule.name(), rule)))
}

fn on_or_off(cursor: &mut Cursor<'_>) -> Result<bool, Sentence> {
    cursor.one_of(key!("error-what-switch"), &[("on", true), ("off", false)])
}

/// Returns `None` if the next word is `off`. Otherwise, parses the value with `parse`.
pub(crate) fn off_or<'a, T>(
    cursor: &mut Cursor<'a>,
    parse: impl Fn(&mut Cursor<'a>) -> Result<T, Sentence>,
) -> Result<Option<T>, Sentence> {
    if cursor.eat_word("off") { Ok(None) } else { parse(cursor).map(Some) }
}

pub(crate) fn count(cursor: &mut Cursor<'_>) -> Result<usize, Sentence> {
    let count = cursor.integer()?;
    usize::try_from(count).map_err(|_| out_of_range(&count.to_string(), 0, usize::MAX))
}

/// A parser for the value of a setting.
type SettingParser = fn(&mut Cursor<'_>) -> Result<Setting, Sentence>;

const SETTINGS: [(&str, SettingParser); 21] = [
    ("election-timeout", |cursor| {
        cursor.time_range().map(|(min, max)| Setting::ElectionTimeout(min, max))
    }),
    ("heartbeat", |cursor| cursor.time().map(Setting::Heartbeat)),
    ("retry", |cursor| cursor.time().map(Setting::Retry)),
    ("latency", latency),
    ("loss", |cursor| cursor.percent().map(Setting::Loss)),
    ("duplication", |cursor| cursor.percent().map(Setting::Duplication)),
    ("max-entries", |cursor| count(cursor).map(Setting::MaxEntries)),
    ("no-op", |cursor| on_or_off(cursor).map(Setting::NoOp)),
    ("pre-vote", |cursor| on_or_off(cursor).map(Setting::PreVote)),
    ("leader-stickiness", |cursor| on_or_off(cursor).map(Setting::LeaderStickiness)),
    ("check-quorum", |cursor| on_or_off(cursor).map(Setting::CheckQuorum)),
    ("snapshot-at", |cursor| off_or(cursor, count).map(Setting::SnapshotAt)),
    ("snapshot-chunk", |cursor| count(cursor).map(Setting::SnapshotChunk)),
    ("client-retry", |cursor| off_or(cursor, Cursor::time).map(Setting::ClientRetry)),
    ("disk", disk),
    ("disk-lies", |cursor| Ok(Setting::DiskLies(off_or(cursor, server_set)?.unwrap_or_default()))),
    ("lease", |cursor| on_or_off(cursor).map(Setting::Lease)),
    ("clock", |cursor| clocks(cursor).map(Setting::Clock)),
    ("pipeline", |cursor| Ok(Setting::Pipeline(off_or(cursor, count)?.unwrap_or(1)))),
    ("backup", |cursor| {
        let known = [("entries", false), ("terms", true)];
        cursor.one_of(key!("error-what-backup"), &known).map(Setting::BackUpByTerms)
    }),
    ("membership", |cursor| {
        let known = [("joint", false), ("single", true)];
        cursor.one_of(key!("error-what-membership"), &known).map(Setting::SingleServerChanges)
    }),
];

/// Parses the rest of `set latency`, which may start with a server.
fn latency(cursor: &mut Cursor<'_>) -> Result<Setting, Sentence> {
    if cursor.at_server() {
        return Ok(Setting::LatencyOf(cursor.server()?, off_or(cursor, Cursor::time_range)?));
    }
    cursor.time_range().map(|(min, max)| Setting::Latency(min, max))
}

/// Parses the rest of `set disk`. This is either the write latency, or a keyword (`lies` or
/// `honest`) followed by a list of servers.
fn disk(cursor: &mut Cursor<'_>) -> Result<Setting, Sentence> {
    let honesty = [("lies", Honesty::Lies), ("honest", Honesty::Honest)];
    for (word, honesty) in honesty {
        if cursor.eat_word(word) {
            return Ok(Setting::DiskOf(server_set(cursor)?, honesty));
        }
    }
    off_or(cursor, Cursor::time_range).map(Setting::Disk)
}

/// Parses one or more clock drifts, such as `S2 +10%`. The word `off` resets every clock instead.
fn clocks(cursor: &mut Cursor<'_>) -> Result<ClockRates, Sentence> {
    if cursor.eat_word("off") {
        return Ok(ClockRates::default());
    }
    let mut rates = vec![(cursor.server()?, cursor.signed_percent()?)];
    while cursor.at_server() {
        rates.push((cursor.server()?, cursor.signed_percent()?));
    }
    Ok(rates.into_iter().collect())
}

pub(crate) fn setting(cursor: &mut Cursor<'_>) -> Result<Setting, Sentence> {
    cursor.one_of(key!("error-what-setting"), &SETTINGS)?(cursor)
}

/// Stores `value` in `slot`. Fails with the error from `on_duplicate` if the slot already has a
/// value.
fn set_once<T>(
    slot: &mut Option<T>,
    value: T,
    on_duplicate: impl FnOnce() -> Sentence,
) -> Result<(), Sentence> {
    match slot.replace(value) {
        None => Ok(()),
        Some(_) => Err(on_duplicate()),
    }
}

fn duplicate_field(name: &str) -> Sentence {
    Sentence::with(key!("error-given-twice"), [("name", name.into())])
}

/// A field of the persistent state in a `boot` line.
#[derive(Clone, Copy)]
enum BootPart {
    Term,
    Voted,
    Log,
}

const BOOT_PARTS: [(&str, BootPart); 3] =
    [("term", BootPart::Term), ("voted", BootPart::Voted), ("log", BootPart::Log)];

/// Parses the persistent state in a `boot` line. The fields may come in any order.
pub(crate) fn persistent(cursor: &mut Cursor<'_>) -> Result<Persistent, Sentence> {
    let (mut term, mut voted, mut log) = (None, None, None);
    while !cursor.is_done() {
        match cursor.one_of(key!("error-what-state-part"), &BOOT_PARTS)? {
            BootPart::Term => set_once(&mut term, cursor.integer()?, || duplicate_field("term"))?,
            BootPart::Voted => {
                set_once(&mut voted, candidate(cursor)?, || duplicate_field("voted"))?
            }
            BootPart::Log => {
                set_once(&mut log, Log::from_iter(entries(cursor)?), || duplicate_field("log"))?;
            }
        }
    }
    Ok(Persistent {
        current_term: term.ok_or_else(|| Sentence::of(key!("error-state-without-term")))?,
        voted_for: voted.flatten(),
        log: log.unwrap_or_default(),
        snapshot: None,
    })
}

fn candidate(cursor: &mut Cursor<'_>) -> Result<Option<ServerId>, Sentence> {
    if cursor.eat_word("nobody") {
        return Ok(None);
    }
    cursor.server().map(Some)
}

/// Parses one or more entries, or the word `empty`.
fn entries(cursor: &mut Cursor<'_>) -> Result<Vec<raft::Entry>, Sentence> {
    if cursor.eat_word("empty") {
        return Ok(Vec::new());
    }
    if !cursor.at_entry() {
        return Err(cursor.expected(ENTRY_DESCRIPTION));
    }
    cursor.entries()
}

/// Parses a server if a word comes next, and returns `None` otherwise.
pub(crate) fn optional_server(cursor: &mut Cursor<'_>) -> Result<Option<ServerId>, Sentence> {
    let is_named = !cursor.peek().is_empty() && !cursor.is_at_end_of_clause();
    is_named.then(|| cursor.server()).transpose()
}

pub(crate) fn value(cursor: &mut Cursor<'_>) -> Result<Value, Sentence> {
    Ok(Value::new(cursor.string()?)?)
}

pub(crate) fn groups(cursor: &mut Cursor<'_>) -> Result<Vec<ServerSet>, Sentence> {
    let mut groups = Vec::new();
    loop {
        groups.push(server_set(cursor)?);
        if !cursor.eat_symbol("|") {
            return Ok(groups);
        }
    }
}

fn arrow(cursor: &mut Cursor<'_>) -> Result<(), Sentence> {
    if cursor.eat_symbol("->") { Ok(()) } else { Err(cursor.expected(key!("error-what-arrow"))) }
}

/// Parses a link such as `S1->S2` into its sender and receiver.
pub(crate) fn link(cursor: &mut Cursor<'_>) -> Result<(ServerId, ServerId), Sentence> {
    let from = cursor.server()?;
    arrow(cursor)?;
    Ok((from, cursor.server()?))
}

/// Parses one end of a link: a server, or `*` for any server (`None`).
fn link_endpoint(cursor: &mut Cursor<'_>) -> Result<Option<ServerId>, Sentence> {
    if cursor.eat_word("*") { Ok(None) } else { cursor.server().map(Some) }
}

fn kind(cursor: &mut Cursor<'_>) -> Result<MessageKind, Sentence> {
    cursor
        .one_of(key!("error-what-message-kind"), &MessageKind::ALL.map(|kind| (kind.name(), kind)))
}

/// Parses a message kind if the next word is not a number.
fn optional_kind(cursor: &mut Cursor<'_>) -> Result<Option<MessageKind>, Sentence> {
    let is_word = cursor.peek().starts_with(|c: char| !c.is_ascii_digit());
    let is_next = is_word && !cursor.is_at_end_of_clause();
    if is_next { kind(cursor).map(Some) } else { Ok(None) }
}

/// Parses a link such as `S1->S2` or `S1->*`, followed by an optional message kind.
fn filter(cursor: &mut Cursor<'_>) -> Result<MessageFilter, Sentence> {
    let from = link_endpoint(cursor)?;
    arrow(cursor)?;
    let to = link_endpoint(cursor)?;
    Ok(MessageFilter { from, to, kind: optional_kind(cursor)? })
}

pub(crate) fn selector(cursor: &mut Cursor<'_>) -> Result<Selector, Sentence> {
    if cursor.eat_symbol("#") {
        return Ok(Selector::Number(EnvelopeId(cursor.integer()?)));
    }
    if cursor.eat_word("all") {
        let kind = optional_kind(cursor)?;
        return Ok(Selector::Matching(MessageFilter { kind, ..MessageFilter::default() }));
    }
    let newest = cursor.eat_word("newest");
    if !cursor.at_server() && cursor.peek() != "*" {
        return Err(cursor.expected(key!("error-what-messages")));
    }
    let filter = filter(cursor)?;
    Ok(if newest { Selector::Newest(filter) } else { Selector::Matching(filter) })
}

/// Parses the message in a `forge` line: its kind and its fields.
pub(crate) fn forged_message(cursor: &mut Cursor<'_>) -> Result<Message, Sentence> {
    let kind = kind(cursor)?;
    message(kind, fields(cursor, kind)?)
}

/// Parses the fields of a message of this kind. The fields may come in any order, but none may
/// appear twice.
fn fields(cursor: &mut Cursor<'_>, kind: MessageKind) -> Result<Vec<Field>, Sentence> {
    let mut fields: Vec<Field> = Vec::new();
    while !cursor.is_at_end_of_clause() {
        let field = field(cursor, kind)?;
        if fields.iter().any(|earlier| earlier.name() == field.name()) {
            return Err(duplicate_field(field.name()));
        }
        fields.push(field);
    }
    Ok(fields)
}

/// A parser for the value of a message field.
type FieldParser = fn(&mut Cursor<'_>) -> Result<Field, Sentence>;

const FIELDS: [(&str, FieldParser); 20] = [
    ("term", |cursor| cursor.number().map(Field::Term)),
    ("last", |cursor| cursor.entry_id().map(Field::Last)),
    ("prev", |cursor| cursor.entry_id().map(Field::Prev)),
    ("entries", |cursor| Ok(Field::Entries(Entries::from(entries(cursor)?)))),
    ("commit", |cursor| cursor.number().map(Field::Commit)),
    ("match", |cursor| cursor.number().map(Field::Match)),
    ("at", |cursor| cursor.number().map(Field::At)),
    ("conflict", |cursor| cursor.entry_id().map(Field::Conflict)),
    ("end", |cursor| cursor.number().map(Field::End)),
    ("members", |cursor| members(cursor).map(Field::Members)),
    ("offset", |cursor| cursor.number().map(Field::Offset)),
    ("values", |cursor| values(cursor).map(Field::Values)),
    ("received", |cursor| cursor.number().map(Field::Received)),
    ("round", |cursor| cursor.number().map(Field::Round)),
    ("done", |_| Ok(Field::Done)),
    ("forced", |_| Ok(Field::Forced)),
    ("follower", |_| Ok(Field::Follower)),
    ("granted", |_| Ok(Field::Granted)),
    ("accepted", |_| Ok(Field::Accepted)),
    ("rejected", |_| Ok(Field::Rejected)),
];

fn field(cursor: &mut Cursor<'_>, kind: MessageKind) -> Result<Field, Sentence> {
    let known = Field::names_of(kind);
    let name = cursor.peek();
    if name.is_empty() {
        let known = [("known", known.join(", ").into())];
        return Err(cursor.expected_with(Sentence::with(key!("error-what-one-of"), known)));
    }
    let is_known = known.iter().any(|known| is_same_keyword(known, name));
    let field = FIELDS.iter().find(|(field, _)| is_known && is_same_keyword(field, name));
    let Some((_, parse)) = field else {
        let what = Sentence::with(key!("error-what-field"), [("kind", kind.name().into())]);
        return Err(unknown(what, name, known));
    };
    cursor.skip(name);
    parse(cursor)
}

/// Parses `S1,S2`, or `S1,S2/S2,S3` for a joint configuration.
fn members(cursor: &mut Cursor<'_>) -> Result<Configuration, Sentence> {
    let item = cursor.peek_item();
    let payload = format!("members:{item}").parse::<Payload>();
    let members = payload.ok().and_then(|payload| payload.members());
    let members = members.ok_or_else(|| cursor.expected(key!("error-what-members")))?;
    cursor.skip(item);
    Ok(members)
}

/// Parses one or more quoted values, or the word `empty`.
fn values(cursor: &mut Cursor<'_>) -> Result<Vec<Value>, Sentence> {
    if cursor.eat_word("empty") {
        return Ok(Vec::new());
    }
    let mut values = vec![value(cursor)?];
    while cursor.at_string() {
        values.push(value(cursor)?);
    }
    Ok(values)
}

/// The fields of a message that a `forge` line injects. The term is required. A reply to
/// RequestVote, PreVote or AppendEntries also needs a result (`granted`, `denied`, `accepted` or
/// `rejected`). Every other field defaults to zero, empty or false.
#[derive(Default)]
struct MessageFields {
    term: Term,
    last: EntryId,
    prev: EntryId,
    entries: Entries,
    commit: Option<Index>,
    match_index: Index,
    hint: Option<BackUpHint>,
    members: Configuration,
    offset: u64,
    values: Vec<Value>,
    received: u64,
    done: bool,
    forced: bool,
    follower: bool,
    round: u64,
    answer: Option<bool>,
}

impl MessageFields {
    fn of(fields: Vec<Field>) -> Result<Self, Sentence> {
        let mut message = Self::default();
        let mut term = None;
        let conflicting_results = || Sentence::of(key!("error-two-answers"));
        for field in fields {
            match field {
                Field::Term(number) => term = Some(exact(number)?),
                Field::Last(id) => message.last = id,
                Field::Prev(id) => message.prev = id,
                Field::Entries(entries) => message.entries = entries,
                Field::Commit(number) => message.commit = Some(exact(number)?),
                Field::Match(number) | Field::At(number) => message.match_index = exact(number)?,
                Field::Conflict(first) => message.hint = Some(BackUpHint::Conflict(first)),
                Field::End(last) => message.hint = Some(BackUpHint::End(exact(last)?)),
                Field::Members(members) => message.members = members,
                Field::Offset(number) => message.offset = exact(number)?,
                Field::Values(values) => message.values = values,
                Field::Received(number) => message.received = exact(number)?,
                Field::Round(number) => message.round = exact(number)?,
                Field::Done => message.done = true,
                Field::Forced => message.forced = true,
                Field::Follower => message.follower = true,
                Field::Granted | Field::Accepted => {
                    set_once(&mut message.answer, true, conflicting_results)?
                }
                Field::Rejected => set_once(&mut message.answer, false, conflicting_results)?,
            }
        }
        message.term = term.ok_or_else(|| Sentence::of(key!("error-message-without-term")))?;
        Ok(message)
    }

    /// Returns whether the reply is positive. If the line gave no result, the error suggests
    /// the keywords `yes` and `no`.
    fn answer(&self, yes: &str, no: &str) -> Result<bool, Sentence> {
        let missing = || {
            Sentence::with(
                key!("error-message-without-answer"),
                [("yes", yes.into()), ("no", no.into())],
            )
        };
        self.answer.ok_or_else(missing)
    }
}

fn message(kind: MessageKind, fields: Vec<Field>) -> Result<Message, Sentence> {
    let fields = MessageFields::of(fields)?;
    let (term, last) = (fields.term, fields.last);
    Ok(match kind {
        MessageKind::RequestVote => RequestVote { term, last, forced: fields.forced }.into(),
        MessageKind::RequestVoteReply => {
            RequestVoteReply { term, granted: fields.answer("granted", "denied")? }.into()
        }
        MessageKind::AppendEntries => {
            let MessageFields { prev, entries, commit, .. } = fields;
            AppendEntries { term, prev, entries, commit: commit.unwrap_or_default() }.into()
        }
        MessageKind::AppendEntriesReply => {
            let (accepted, match_index) =
                (fields.answer("accepted", "rejected")?, fields.match_index);
            let hint = fields.hint.filter(|_| !accepted);
            AppendEntriesReply { term, accepted, match_index, hint }.into()
        }
        MessageKind::PreVote => PreVote { term, last }.into(),
        MessageKind::PreVoteReply => {
            PreVoteReply { term, granted: fields.answer("granted", "denied")? }.into()
        }
        MessageKind::InstallSnapshot => InstallSnapshot {
            term,
            last,
            configuration: fields.members,
            offset: fields.offset,
            chunk: Arc::new(StateMachine::of(fields.values)),
            done: fields.done,
        }
        .into(),
        MessageKind::InstallSnapshotReply => {
            let MessageFields { received, done, .. } = fields;
            InstallSnapshotReply { term, last, received, done }.into()
        }
        MessageKind::TimeoutNow => TimeoutNow { term }.into(),
        MessageKind::ReadIndex => {
            ReadIndex { term, round: fields.round, follower: fields.follower }.into()
        }
        MessageKind::ReadIndexReply => {
            ReadIndexReply { term, round: fields.round, commit: fields.commit }.into()
        }
    })
}

fn exact(number: Number) -> Result<u64, Sentence> {
    match number.comparison {
        Comparison::Equal => Ok(number.value),
        _ => Err(Sentence::of(key!("error-comparison"))),
    }
}

/// Parses conditions separated by `and`.
pub(crate) fn conditions(cursor: &mut Cursor<'_>) -> Result<Conditions, Sentence> {
    // In a condition, `leader` is a keyword of its own.
    cursor.leader = None;
    let mut conditions = Conditions::from(condition(cursor)?);
    while cursor.eat_word(AND) {
        conditions.0.push(condition(cursor)?);
    }
    Ok(conditions)
}

fn condition(cursor: &mut Cursor<'_>) -> Result<Condition, Sentence> {
    let negated = cursor.eat_word("not");
    let fact = if cursor.at_server() { fact_about_server(cursor)? } else { fact(cursor)? };
    Ok(Condition { negated, fact })
}

/// A parser for the rest of a condition after its first word.
type FactParser = fn(&mut Cursor<'_>) -> Result<Fact, Sentence>;

/// The conditions that do not start with a server.
const FACTS: [(&str, FactParser); 13] = [
    ("leader", |cursor| optional_server(cursor).map(Fact::Leader)),
    ("leaders", |cursor| cursor.number().map(Fact::Leaders)),
    ("agreed", |_| Ok(Fact::Agreed)),
    ("committed", |cursor| text(cursor).map(Fact::Committed)),
    ("leaderless", |cursor| cursor.number().map(Fact::Leaderless)),
    ("messages", message_count),
    ("message", message_pattern),
    ("time", |cursor| cursor.time_number().map(Fact::Time)),
    ("safe", |_| Ok(Fact::Safe)),
    ("violated", |cursor| property(cursor).map(Fact::Violated)),
    ("members", |cursor| listed_members(cursor).map(Fact::Members)),
    ("read", |cursor| text(cursor).map(Fact::Read)),
    ("broken", |cursor| rule(cursor).map(Fact::Broken)),
];

fn fact(cursor: &mut Cursor<'_>) -> Result<Fact, Sentence> {
    cursor.one_of(key!("error-what-condition"), &FACTS)?(cursor)
}

fn property(cursor: &mut Cursor<'_>) -> Result<Property, Sentence> {
    let known = Property::ALL.map(|property| (property.name(), property));
    cursor.one_of(key!("error-what-property"), &known)
}

/// Parses `S1 S2 S3`, or `S1 S2 / S2 S3` for a joint configuration. Learners may follow, as in
/// `+ S4`.
fn listed_members(cursor: &mut Cursor<'_>) -> Result<Configuration, Sentence> {
    let old = server_set(cursor)?;
    let voters = if cursor.eat_symbol("/") {
        Configuration::joint(old, server_set(cursor)?)
    } else {
        Configuration::simple(old)
    };
    let learners = if cursor.eat_symbol("+") { server_set(cursor)? } else { ServerSet::default() };
    Ok(voters.with_learners(learners))
}

/// A parser for the rest of a condition after its server and keyword.
type ServerFactParser = fn(ServerId, &mut Cursor<'_>) -> Result<Fact, Sentence>;

/// The conditions that start with a server.
const SERVER_FACTS: [(&str, ServerFactParser); 19] = [
    ("follower", |server, _| Ok(Fact::Role(server, RoleKind::Follower))),
    ("pre-candidate", |server, _| Ok(Fact::Role(server, RoleKind::PreCandidate))),
    ("candidate", |server, _| Ok(Fact::Role(server, RoleKind::Candidate))),
    ("leader", |server, _| Ok(Fact::Role(server, RoleKind::Leader))),
    ("up", |server, _| Ok(Fact::State(server, NodeState::Up))),
    ("crashed", |server, _| Ok(Fact::State(server, NodeState::Crashed))),
    ("paused", |server, _| Ok(Fact::State(server, NodeState::Paused))),
    ("term", |server, cursor| Ok(Fact::Term(server, cursor.number()?))),
    ("voted", |server, cursor| Ok(Fact::Voted(server, candidate(cursor)?))),
    ("log", log),
    ("terms", |server, cursor| Ok(Fact::Terms(server, terms(cursor)?))),
    ("commit", |server, cursor| Ok(Fact::Commit(server, cursor.number()?))),
    ("applied", |server, cursor| Ok(Fact::Applied(server, text(cursor)?))),
    ("match", |server, cursor| Ok(Fact::Match(server, cursor.server()?, cursor.number()?))),
    ("next", |server, cursor| Ok(Fact::Next(server, cursor.server()?, cursor.number()?))),
    ("timer", |server, cursor| Ok(Fact::Timer(server, cursor.time_number()?))),
    ("snapshot", |server, cursor| Ok(Fact::Snapshot(server, cursor.number()?))),
    ("members", |server, cursor| Ok(Fact::MembersOf(server, listed_members(cursor)?))),
    ("written", |server, cursor| Ok(Fact::Written(server, cursor.number()?))),
];

fn fact_about_server(cursor: &mut Cursor<'_>) -> Result<Fact, Sentence> {
    let server = cursor.server()?;
    cursor.one_of(key!("error-what-server-condition"), &SERVER_FACTS)?(server, cursor)
}

/// Parses a quoted string, or `empty` for the empty string.
fn text(cursor: &mut Cursor<'_>) -> Result<String, Sentence> {
    if cursor.eat_word("empty") {
        return Ok(String::new());
    }
    cursor.string().map(str::to_string)
}

/// Parses an expected log: `"ab"`, `a@1 b@2` or `empty`.
fn log(server: ServerId, cursor: &mut Cursor<'_>) -> Result<Fact, Sentence> {
    if cursor.at_string() {
        return Ok(Fact::LogText(server, cursor.string()?.to_string()));
    }
    if !cursor.at_entry() && cursor.peek() != "empty" {
        return Err(cursor.expected(key!("error-what-log")));
    }
    Ok(Fact::Log(server, entries(cursor)?))
}

fn terms(cursor: &mut Cursor<'_>) -> Result<Vec<Term>, Sentence> {
    if cursor.eat_word("empty") {
        return Ok(Vec::new());
    }
    let mut terms = vec![cursor.integer()?];
    while !cursor.is_at_end_of_clause() {
        terms.push(cursor.integer()?);
    }
    Ok(terms)
}

/// Parses the rest of `messages 4`, `messages S1->S2 1` or `messages S2->S1 AppendEntriesReply 1`.
fn message_count(cursor: &mut Cursor<'_>) -> Result<Fact, Sentence> {
    let filtered = cursor.at_server() || cursor.peek() == "*";
    let filter = if filtered { filter(cursor)? } else { MessageFilter::default() };
    Ok(Fact::MessageCount(filter, cursor.number()?))
}

/// Parses the rest of `message S2->S1 AppendEntriesReply term 1 accepted match 3`.
fn message_pattern(cursor: &mut Cursor<'_>) -> Result<Fact, Sentence> {
    let filter = filter(cursor)?;
    let fields = match filter.kind {
        Some(kind) => fields(cursor, kind)?,
        None => Vec::new(),
    };
    Ok(Fact::Message(filter, fields))
}

/// Parses the rest of a `limit` line, such as `crash 2 forge 0` or `only timeout 1 deliver`.
pub(crate) fn action_limits(cursor: &mut Cursor<'_>) -> Result<ActionLimits, Sentence> {
    let is_only = cursor.eat_word(ONLY);
    let mut named = Vec::new();
    while named.is_empty() || !cursor.is_done() {
        let kind = cursor.one_of(key!("error-what-action"), &KINDS)?;
        // Two limits for one kind would be ambiguous.
        if named.iter().any(|(other, _)| *other == kind) {
            let action = KINDS[kind as usize].0;
            return Err(Sentence::with(key!("error-limited-twice"), [("act", action.into())]));
        }
        let has_number = cursor.peek().starts_with(|symbol: char| symbol.is_ascii_digit());
        let limit = if has_number || !is_only { Some(cursor.integer()?) } else { None };
        named.push((kind, limit));
    }
    Ok(ActionLimits { is_exclusive: is_only, named })
}
