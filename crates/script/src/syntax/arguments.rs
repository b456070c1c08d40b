//! Parsers for the arguments of a line: servers, messages, values, persistent state and conditions.

use std::sync::Arc;

use cluster::{EnvelopeId, NodeState, Property};
use raft::{
    AppendEntries, AppendEntriesReply, BackUpHint, BreakableRule, Configuration, Entries, EntryId,
    Index, InstallSnapshot, InstallSnapshotReply, Log, Message, MessageKind, Payload, Persistent,
    PreVote, PreVoteReply, ReadIndex, ReadIndexReply, RequestVote, RequestVoteReply, RoleKind,
    ServerId, ServerSet, StateMachine, Term, TimeoutNow, Value,
};
use text::key;

use crate::language::action_limits::{ActLimits, KINDS, ONLY};
use crate::language::condition::{Condition, Conditions, Fact};
use crate::language::instruction::{ClockRates, Honesty, Selector, Setting};
use crate::language::notation::{Comparison, Field, NoteFilter, Number};
use crate::sentence::Sentence;
use crate::syntax::cursor::{AN_ENTRY, AND, Words, too_large, unknown};

pub(crate) fn set(words: &mut Words<'_>) -> Result<ServerSet, Sentence> {
    Ok(words.servers()?.into_iter().collect())
}

pub(crate) fn rule(words: &mut Words<'_>) -> Result<BreakableRule, Sentence> {
    words.one_of(key!("error-what-rule"), &BreakableRule::ALL.map(|rule| (rule.name(), rule)))
}

fn switch(words: &mut Words<'_>) -> Result<bool, Sentence> {
    words.one_of(key!("error-what-switch"), &[("on", true), ("off", false)])
}

/// Parses the word `off` as `None`, and anything else with `read`.
pub(crate) fn unless_off<'a, T>(
    words: &mut Words<'a>,
    read: impl Fn(&mut Words<'a>) -> Result<T, Sentence>,
) -> Result<Option<T>, Sentence> {
    if words.eat_word("off") { Ok(None) } else { read(words).map(Some) }
}

pub(crate) fn count(words: &mut Words<'_>) -> Result<usize, Sentence> {
    let count = words.whole_number()?;
    usize::try_from(count).map_err(|_| too_large(count))
}

/// A parser for the value of a setting.
type ReadSetting = fn(&mut Words<'_>) -> Result<Setting, Sentence>;

const SETTINGS: [(&str, ReadSetting); 21] = [
    ("election-timeout", |words| {
        words.times().map(|(min, max)| Setting::ElectionTimeout(min, max))
    }),
    ("heartbeat", |words| words.time().map(Setting::Heartbeat)),
    ("retry", |words| words.time().map(Setting::Retry)),
    ("latency", |words| words.times().map(|(min, max)| Setting::Latency(min, max))),
    ("loss", |words| words.percent().map(Setting::Loss)),
    ("duplication", |words| words.percent().map(Setting::Duplication)),
    ("max-entries", |words| count(words).map(Setting::MaxEntries)),
    ("no-op", |words| switch(words).map(Setting::NoOp)),
    ("pre-vote", |words| switch(words).map(Setting::PreVote)),
    ("leader-stickiness", |words| switch(words).map(Setting::LeaderStickiness)),
    ("check-quorum", |words| switch(words).map(Setting::CheckQuorum)),
    ("snapshot-at", |words| unless_off(words, count).map(Setting::SnapshotAt)),
    ("snapshot-chunk", |words| count(words).map(Setting::SnapshotChunk)),
    ("client-retry", |words| unless_off(words, Words::time).map(Setting::ClientRetry)),
    ("disk", disk),
    ("disk-lies", |words| Ok(Setting::DiskLies(unless_off(words, set)?.unwrap_or_default()))),
    ("lease", |words| switch(words).map(Setting::Lease)),
    ("clock", |words| clocks(words).map(Setting::Clock)),
    ("pipeline", |words| Ok(Setting::Pipeline(unless_off(words, count)?.unwrap_or(1)))),
    ("backup", |words| {
        let known = [("entries", false), ("terms", true)];
        words.one_of(key!("error-what-backup"), &known).map(Setting::BackUpByTerms)
    }),
    ("membership", |words| {
        let known = [("joint", false), ("single", true)];
        words.one_of(key!("error-what-membership"), &known).map(Setting::SingleServerChanges)
    }),
];

/// Parses the write latency, or `lies` or `honest` followed by servers.
fn disk(words: &mut Words<'_>) -> Result<Setting, Sentence> {
    let honesty = [("lies", Honesty::Lies), ("honest", Honesty::Honest)];
    for (word, honesty) in honesty {
        if words.eat_word(word) {
            return Ok(Setting::DiskOf(set(words)?, honesty));
        }
    }
    unless_off(words, Words::times).map(Setting::Disk)
}

/// Parses one or more drifts such as `S2 +10%`, or `off` to reset every clock.
fn clocks(words: &mut Words<'_>) -> Result<ClockRates, Sentence> {
    if words.eat_word("off") {
        return Ok(ClockRates::default());
    }
    let mut rates = vec![(words.server()?, words.signed_percent()?)];
    while words.at_server() {
        rates.push((words.server()?, words.signed_percent()?));
    }
    Ok(rates.into_iter().collect())
}

pub(crate) fn setting(words: &mut Words<'_>) -> Result<Setting, Sentence> {
    words.one_of(key!("error-what-setting"), &SETTINGS)?(words)
}

/// Fills an empty slot. Fails with `twice` if the line has already filled it.
fn put<T>(
    place: &mut Option<T>,
    value: T,
    twice: impl FnOnce() -> Sentence,
) -> Result<(), Sentence> {
    match place.replace(value) {
        None => Ok(()),
        Some(_) => Err(twice()),
    }
}

fn said_twice(name: &str) -> Sentence {
    Sentence::with(key!("error-said-twice"), [("name", name.into())])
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

/// Parses the persistent state of a `boot` line. The fields may come in any order.
pub(crate) fn sheet(words: &mut Words<'_>) -> Result<Persistent, Sentence> {
    let (mut term, mut voted, mut log) = (None, None, None);
    while !words.is_done() {
        match words.one_of(key!("error-what-sheet-part"), &BOOT_PARTS)? {
            BootPart::Term => put(&mut term, words.whole_number()?, || said_twice("term"))?,
            BootPart::Voted => put(&mut voted, candidate(words)?, || said_twice("voted"))?,
            BootPart::Log => {
                put(&mut log, Log::from_iter(entries(words)?), || said_twice("log"))?;
            }
        }
    }
    Ok(Persistent {
        current_term: term.ok_or_else(|| Sentence::of(key!("error-sheet-without-term")))?,
        voted_for: voted.flatten(),
        log: log.unwrap_or_default(),
        snapshot: None,
    })
}

fn candidate(words: &mut Words<'_>) -> Result<Option<ServerId>, Sentence> {
    if words.eat_word("nobody") {
        return Ok(None);
    }
    words.server().map(Some)
}

/// Parses one or more entries, or the word `empty`.
fn entries(words: &mut Words<'_>) -> Result<Vec<raft::Entry>, Sentence> {
    if words.eat_word("empty") {
        return Ok(Vec::new());
    }
    if !words.at_entry() {
        return Err(words.expected(AN_ENTRY));
    }
    words.entries()
}

pub(crate) fn named_server(words: &mut Words<'_>) -> Result<Option<ServerId>, Sentence> {
    let is_named = !words.peek().is_empty() && !words.is_at_end_of_part();
    is_named.then(|| words.server()).transpose()
}

pub(crate) fn value(words: &mut Words<'_>) -> Result<Value, Sentence> {
    Ok(Value::new(words.text()?)?)
}

pub(crate) fn groups(words: &mut Words<'_>) -> Result<Vec<ServerSet>, Sentence> {
    let mut groups = Vec::new();
    loop {
        groups.push(set(words)?);
        if !words.eat_sign("|") {
            return Ok(groups);
        }
    }
}

fn arrow(words: &mut Words<'_>) -> Result<(), Sentence> {
    if words.eat_sign("->") { Ok(()) } else { Err(words.expected(key!("error-what-arrow"))) }
}

/// Parses a link such as `S1->S2` into its sender and receiver.
pub(crate) fn link(words: &mut Words<'_>) -> Result<(ServerId, ServerId), Sentence> {
    let from = words.server()?;
    arrow(words)?;
    Ok((from, words.server()?))
}

/// Parses one end of a link: a server, or `*` for any server (`None`).
fn end_of_link(words: &mut Words<'_>) -> Result<Option<ServerId>, Sentence> {
    if words.eat_word("*") { Ok(None) } else { words.server().map(Some) }
}

fn kind(words: &mut Words<'_>) -> Result<MessageKind, Sentence> {
    words.one_of(key!("error-what-note-kind"), &MessageKind::ALL.map(|kind| (kind.name(), kind)))
}

/// Parses a message kind if the next word is not a number.
fn optional_kind(words: &mut Words<'_>) -> Result<Option<MessageKind>, Sentence> {
    let is_word = words.peek().starts_with(|c: char| !c.is_ascii_digit());
    let comes = is_word && !words.is_at_end_of_part();
    if comes { kind(words).map(Some) } else { Ok(None) }
}

/// Parses a link such as `S1->S2` or `S1->*`, followed by an optional message kind.
fn filter(words: &mut Words<'_>) -> Result<NoteFilter, Sentence> {
    let from = end_of_link(words)?;
    arrow(words)?;
    let to = end_of_link(words)?;
    Ok(NoteFilter { from, to, kind: optional_kind(words)? })
}

pub(crate) fn selector(words: &mut Words<'_>) -> Result<Selector, Sentence> {
    if words.eat_sign("#") {
        return Ok(Selector::Number(EnvelopeId(words.whole_number()?)));
    }
    if words.eat_word("all") {
        let kind = optional_kind(words)?;
        return Ok(Selector::Matching(NoteFilter { kind, ..NoteFilter::default() }));
    }
    let newest = words.eat_word("newest");
    if !words.at_server() && words.peek() != "*" {
        return Err(words.expected(key!("error-what-notes")));
    }
    let filter = filter(words)?;
    Ok(if newest { Selector::Newest(filter) } else { Selector::Matching(filter) })
}

/// Parses the message of a `forge` line: its kind and its fields.
pub(crate) fn forgery(words: &mut Words<'_>) -> Result<Message, Sentence> {
    let kind = kind(words)?;
    message(kind, fields(words, kind)?)
}

/// Parses the fields of a message of this kind. They may come in any order, but only once each.
fn fields(words: &mut Words<'_>, kind: MessageKind) -> Result<Vec<Field>, Sentence> {
    let mut fields: Vec<Field> = Vec::new();
    while !words.is_at_end_of_part() {
        let field = field(words, kind)?;
        if fields.iter().any(|said| said.name() == field.name()) {
            return Err(said_twice(field.name()));
        }
        fields.push(field);
    }
    Ok(fields)
}

/// A parser for the value of a message field.
type ReadField = fn(&mut Words<'_>) -> Result<Field, Sentence>;

const FIELDS: [(&str, ReadField); 20] = [
    ("term", |words| words.number().map(Field::Term)),
    ("last", |words| words.place().map(Field::Last)),
    ("prev", |words| words.place().map(Field::Prev)),
    ("entries", |words| Ok(Field::Entries(Entries::from(entries(words)?)))),
    ("commit", |words| words.number().map(Field::Commit)),
    ("match", |words| words.number().map(Field::Match)),
    ("at", |words| words.number().map(Field::At)),
    ("conflict", |words| words.place().map(Field::Conflict)),
    ("end", |words| words.number().map(Field::End)),
    ("members", |words| members(words).map(Field::Members)),
    ("offset", |words| words.number().map(Field::Offset)),
    ("values", |words| values(words).map(Field::Values)),
    ("received", |words| words.number().map(Field::Received)),
    ("round", |words| words.number().map(Field::Round)),
    ("done", |_| Ok(Field::Done)),
    ("forced", |_| Ok(Field::Forced)),
    ("follower", |_| Ok(Field::Follower)),
    ("granted", |_| Ok(Field::Granted)),
    ("accepted", |_| Ok(Field::Accepted)),
    ("refused", |_| Ok(Field::Refused)),
];

fn field(words: &mut Words<'_>, kind: MessageKind) -> Result<Field, Sentence> {
    let known = Field::names_of(kind);
    let name = words.peek();
    if name.is_empty() {
        let known = [("known", known.join(", ").into())];
        return Err(words.expected_thing(Sentence::with(key!("error-what-one-of"), known)));
    }
    let field = FIELDS.iter().find(|(field, _)| *field == name && known.contains(field));
    let Some((name, read)) = field else {
        let what = Sentence::with(key!("error-what-field"), [("kind", kind.name().into())]);
        return Err(unknown(what, name, known));
    };
    words.skip(name);
    read(words)
}

/// Parses `S1,S2`, or `S1,S2/S2,S3` for a joint configuration.
fn members(words: &mut Words<'_>) -> Result<Configuration, Sentence> {
    let item = words.peek_item();
    let payload = format!("members:{item}").parse::<Payload>();
    let members = payload.ok().and_then(|payload| payload.members());
    let members = members.ok_or_else(|| words.expected(key!("error-what-members")))?;
    words.skip(item);
    Ok(members)
}

/// Parses one or more quoted values, or the word `empty`.
fn values(words: &mut Words<'_>) -> Result<Vec<Value>, Sentence> {
    if words.eat_word("empty") {
        return Ok(Vec::new());
    }
    let mut values = vec![value(words)?];
    while words.at_text() {
        values.push(value(words)?);
    }
    Ok(values)
}

/// The fields of a forged message. Omitted fields are zero, empty or false, but the term and the
/// result of a reply are required.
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
        let two_answers = || Sentence::of(key!("error-two-answers"));
        for field in fields {
            match field {
                Field::Term(number) => term = Some(exact(number)?),
                Field::Last(place) => message.last = place,
                Field::Prev(place) => message.prev = place,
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
                Field::Granted | Field::Accepted => put(&mut message.answer, true, two_answers)?,
                Field::Refused => put(&mut message.answer, false, two_answers)?,
            }
        }
        message.term = term.ok_or_else(|| Sentence::of(key!("error-note-without-term")))?;
        Ok(message)
    }

    /// Returns whether the reply is positive. `yes` is the keyword to suggest if the result is
    /// missing.
    fn answer(&self, yes: &str) -> Result<bool, Sentence> {
        let none = || Sentence::with(key!("error-note-without-answer"), [("yes", yes.into())]);
        self.answer.ok_or_else(none)
    }
}

fn message(kind: MessageKind, fields: Vec<Field>) -> Result<Message, Sentence> {
    let fields = MessageFields::of(fields)?;
    let (term, last) = (fields.term, fields.last);
    Ok(match kind {
        MessageKind::RequestVote => RequestVote { term, last, forced: fields.forced }.into(),
        MessageKind::RequestVoteReply => {
            RequestVoteReply { term, granted: fields.answer("granted")? }.into()
        }
        MessageKind::AppendEntries => {
            let MessageFields { prev, entries, commit, .. } = fields;
            AppendEntries { term, prev, entries, commit: commit.unwrap_or_default() }.into()
        }
        MessageKind::AppendEntriesReply => {
            let (accepted, match_index) = (fields.answer("accepted")?, fields.match_index);
            let hint = fields.hint.filter(|_| !accepted);
            AppendEntriesReply { term, accepted, match_index, hint }.into()
        }
        MessageKind::PreVote => PreVote { term, last }.into(),
        MessageKind::PreVoteReply => {
            PreVoteReply { term, granted: fields.answer("granted")? }.into()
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
pub(crate) fn conditions(words: &mut Words<'_>) -> Result<Conditions, Sentence> {
    let mut conditions = Conditions::from(condition(words)?);
    while words.eat_word(AND) {
        conditions.0.push(condition(words)?);
    }
    Ok(conditions)
}

fn condition(words: &mut Words<'_>) -> Result<Condition, Sentence> {
    let negated = words.eat_word("not");
    let fact = if words.at_server() { fact_about_server(words)? } else { fact(words)? };
    Ok(Condition { negated, fact })
}

/// A parser for the rest of a condition after its first word.
type ReadFact = fn(&mut Words<'_>) -> Result<Fact, Sentence>;

/// The conditions that do not start with a server.
const FACTS: [(&str, ReadFact); 13] = [
    ("leader", |words| named_server(words).map(Fact::Leader)),
    ("leaders", |words| words.number().map(Fact::Leaders)),
    ("agreed", |_| Ok(Fact::Agreed)),
    ("committed", |words| text(words).map(Fact::Committed)),
    ("leaderless", |words| words.number().map(Fact::Leaderless)),
    ("notes", counted_notes),
    ("note", described_note),
    ("time", |words| words.time_number().map(Fact::Time)),
    ("safe", |_| Ok(Fact::Safe)),
    ("violated", |words| property(words).map(Fact::Violated)),
    ("members", |words| listed_members(words).map(Fact::Members)),
    ("read", |words| text(words).map(Fact::Read)),
    ("broken", |words| rule(words).map(Fact::Broken)),
];

fn fact(words: &mut Words<'_>) -> Result<Fact, Sentence> {
    words.one_of(key!("error-what-condition"), &FACTS)?(words)
}

fn property(words: &mut Words<'_>) -> Result<Property, Sentence> {
    let known = Property::ALL.map(|property| (property.name(), property));
    words.one_of(key!("error-what-property"), &known)
}

/// Parses `S1 S2 S3`, or `S1 S2 / S2 S3` for C-old,new, optionally followed by learners as in `+
/// S4`.
fn listed_members(words: &mut Words<'_>) -> Result<Configuration, Sentence> {
    let old = set(words)?;
    let voters = if words.eat_sign("/") {
        Configuration::joint(old, set(words)?)
    } else {
        Configuration::simple(old)
    };
    let learners = if words.eat_sign("+") { set(words)? } else { ServerSet::default() };
    Ok(voters.with_learners(learners))
}

/// A parser for the rest of a condition after its server and keyword.
type ReadServerFact = fn(ServerId, &mut Words<'_>) -> Result<Fact, Sentence>;

/// The conditions that start with a server.
const SERVER_FACTS: [(&str, ReadServerFact); 19] = [
    ("follower", |server, _| Ok(Fact::Role(server, RoleKind::Follower))),
    ("pre-candidate", |server, _| Ok(Fact::Role(server, RoleKind::PreCandidate))),
    ("candidate", |server, _| Ok(Fact::Role(server, RoleKind::Candidate))),
    ("leader", |server, _| Ok(Fact::Role(server, RoleKind::Leader))),
    ("up", |server, _| Ok(Fact::State(server, NodeState::Up))),
    ("crashed", |server, _| Ok(Fact::State(server, NodeState::Crashed))),
    ("paused", |server, _| Ok(Fact::State(server, NodeState::Paused))),
    ("term", |server, words| Ok(Fact::Term(server, words.number()?))),
    ("voted", |server, words| Ok(Fact::Voted(server, candidate(words)?))),
    ("log", log),
    ("terms", |server, words| Ok(Fact::Terms(server, terms(words)?))),
    ("commit", |server, words| Ok(Fact::Commit(server, words.number()?))),
    ("applied", |server, words| Ok(Fact::Applied(server, text(words)?))),
    ("match", |server, words| Ok(Fact::Match(server, words.server()?, words.number()?))),
    ("next", |server, words| Ok(Fact::Next(server, words.server()?, words.number()?))),
    ("timer", |server, words| Ok(Fact::Timer(server, words.time_number()?))),
    ("snapshot", |server, words| Ok(Fact::Snapshot(server, words.number()?))),
    ("members", |server, words| Ok(Fact::MembersOf(server, listed_members(words)?))),
    ("written", |server, words| Ok(Fact::Written(server, words.number()?))),
];

fn fact_about_server(words: &mut Words<'_>) -> Result<Fact, Sentence> {
    let server = words.server()?;
    words.one_of(key!("error-what-server-condition"), &SERVER_FACTS)?(server, words)
}

/// Parses a quoted string, or `empty` for the empty string.
fn text(words: &mut Words<'_>) -> Result<String, Sentence> {
    if words.eat_word("empty") {
        return Ok(String::new());
    }
    words.text().map(str::to_string)
}

/// Parses an expected log: `"ab"`, `a@1 b@2` or `empty`.
fn log(server: ServerId, words: &mut Words<'_>) -> Result<Fact, Sentence> {
    if words.at_text() {
        return Ok(Fact::LogText(server, words.text()?.to_string()));
    }
    if !words.at_entry() && words.peek() != "empty" {
        return Err(words.expected(key!("error-what-log")));
    }
    Ok(Fact::Log(server, entries(words)?))
}

fn terms(words: &mut Words<'_>) -> Result<Vec<Term>, Sentence> {
    if words.eat_word("empty") {
        return Ok(Vec::new());
    }
    let mut terms = vec![words.whole_number()?];
    while !words.is_at_end_of_part() {
        terms.push(words.whole_number()?);
    }
    Ok(terms)
}

/// Parses the rest of `notes 4`, `notes S1->S2 1` or `notes S2->S1 AppendEntriesReply 1`.
fn counted_notes(words: &mut Words<'_>) -> Result<Fact, Sentence> {
    let filtered = words.at_server() || words.peek() == "*";
    let filter = if filtered { filter(words)? } else { NoteFilter::default() };
    Ok(Fact::Notes(filter, words.number()?))
}

/// Parses the rest of `note S2->S1 AppendEntriesReply term 1 accepted match 3`.
fn described_note(words: &mut Words<'_>) -> Result<Fact, Sentence> {
    let filter = filter(words)?;
    let fields = match filter.kind {
        Some(kind) => fields(words, kind)?,
        None => Vec::new(),
    };
    Ok(Fact::Note(filter, fields))
}

/// Parses `crash 2 forge 0` or `only timeout 1 deliver`.
pub(crate) fn action_limits(words: &mut Words<'_>) -> Result<ActLimits, Sentence> {
    let is_only = words.eat_word(ONLY);
    let mut named = Vec::new();
    while named.is_empty() || !words.is_done() {
        let kind = words.one_of(key!("error-what-act"), &KINDS)?;
        // Two limits for one kind would be ambiguous.
        if named.iter().any(|(other, _)| *other == kind) {
            let act = KINDS[kind as usize].0;
            return Err(Sentence::with(key!("error-limited-twice"), [("act", act.into())]));
        }
        let has_number = words.peek().starts_with(|sign: char| sign.is_ascii_digit());
        let most = if has_number || !is_only { Some(words.whole_number()?) } else { None };
        named.push((kind, most));
    }
    Ok(ActLimits { is_only, named })
}
