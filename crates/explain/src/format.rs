//! Formatting of lists, values, numbers and times for use inside sentences.

use cluster::{Envelope, Queue};
use raft::{
    AppendEntries, AppendEntriesReply, EntryId, Message, Micros, Payload, PreVoteReply,
    RequestVoteReply, ServerId, ServerSet, Tallies, Tally,
};
use text::{Arg, Texts, key};

/// Joins items into a list, such as `S1, S2 and S3`.
pub(super) fn list(texts: &Texts, items: impl IntoIterator<Item = String>) -> String {
    let mut items = items.into_iter().peekable();
    let mut list = items.next().unwrap_or_default();
    while let Some(item) = items.next() {
        let key = if items.peek().is_some() { key!("list-more") } else { key!("list-last") };
        list = texts.with(key, &[("list", list.into()), ("next", item.into())]);
    }
    list
}

/// Formats a set of servers as a list.
pub fn servers(texts: &Texts, servers: ServerSet) -> String {
    list(texts, servers.iter().map(|server| server.to_string()))
}

/// Capitalizes a clause so that it can start a sentence.
pub(super) fn capitalized(clause: &str) -> String {
    let mut chars = clause.chars();
    chars.next().into_iter().flat_map(char::to_uppercase).chain(chars).collect()
}

/// Joins two sentences.
pub(super) fn join_sentences(texts: &Texts, first: String, second: String) -> String {
    texts.with(key!("event-both"), &[("first", first.into()), ("second", second.into())])
}

/// Formats an entry's payload. A configuration is shown as `C-old,new` or `C-new`, as in the paper,
/// because listing its members would take up the whole line.
pub(super) fn payload(payload: &Payload) -> String {
    match payload.members() {
        Some(members) if members.is_joint() => "C-old,new".to_owned(),
        Some(_) => "C-new".to_owned(),
        None => payload.to_string(),
    }
}

/// Returns the text arguments for a vote count: the votes received and the votes needed. During
/// joint consensus, `newvotes` and `newmajority` give the same numbers for the new configuration.
pub(super) fn tallies(tallies: &Tallies) -> [(&'static str, Arg); 4] {
    let part = |nth: usize| tallies.get(nth).copied().unwrap_or(Tally { have: 0, needed: 0 });
    [
        ("votes", part(0).have.into()),
        ("majority", part(0).needed.into()),
        ("newvotes", part(1).have.into()),
        ("newmajority", part(1).needed.into()),
    ]
}

/// Formats a duration in milliseconds, without trailing zeros.
pub(super) fn ms(texts: &Texts, span_us: Micros) -> Arg {
    let (ms, us) = (span_us / 1_000, span_us % 1_000);
    if us == 0 {
        return ms.into();
    }
    decimal(texts, ms, format!("{us:03}").trim_end_matches('0')).into()
}

/// Formats an elapsed timeout to a tenth of a millisecond. A whole number would contradict either the
/// clock, which rounds down, or the countdown, which rounds up.
pub(super) fn elapsed_ms(texts: &Texts, span_us: Micros) -> Arg {
    ms(texts, span_us - span_us % 100)
}

/// Formats a number with the language's decimal separator.
#[must_use]
pub fn decimal(texts: &Texts, whole: u64, decimals: &str) -> String {
    texts.with(key!("number-decimal"), &[("whole", whole.into()), ("decimals", decimals.into())])
}

/// Formats a time in seconds with three decimal places, which is enough to tell events apart.
#[must_use]
pub fn seconds(texts: &Texts, at: Micros) -> String {
    decimal(texts, at / 1_000_000, &format!("{:03}", at / 1_000 % 1_000))
}

/// Formats a time like [`seconds`] and adds the unit.
#[must_use]
pub fn time(texts: &Texts, at: Micros) -> String {
    in_seconds(texts, seconds(texts, at))
}

/// Adds the unit to a number of seconds.
#[must_use]
pub fn in_seconds(texts: &Texts, seconds: String) -> String {
    texts.with(key!("number-seconds"), &[("seconds", seconds.into())])
}

/// Formats an entry's index and term, such as `2 (term 1)`. The result is meant to follow the word
/// "index" in a sentence.
pub(super) fn index_and_term(texts: &Texts, id: EntryId) -> Arg {
    texts
        .with(key!("explanation-entry"), &[("index", id.index.into()), ("term", id.term.into())])
        .into()
}

/// Returns the server's name as a text argument, or `nobody` if `server` is `None`.
pub(super) fn server_or_nobody(server: Option<ServerId>) -> Arg {
    server.map_or_else(|| "nobody".into(), Arg::from)
}

/// Returns the keyword for this kind of message. The Fluent catalogs use it to choose between the
/// variants of a text.
pub(super) fn kind(message: &Message) -> &'static str {
    match message {
        Message::RequestVote(_) => "request-vote",
        Message::RequestVoteReply(RequestVoteReply { granted: true, .. }) => "vote",
        Message::RequestVoteReply(RequestVoteReply { granted: false, .. }) => "refusal",
        Message::AppendEntries(AppendEntries { entries, .. }) if entries.is_empty() => "heartbeat",
        Message::AppendEntries(_) => "entries",
        Message::AppendEntriesReply(AppendEntriesReply { accepted: true, .. }) => "accepted",
        Message::AppendEntriesReply(AppendEntriesReply { accepted: false, .. }) => "rejected",
        Message::PreVote(_) => "pre-vote",
        Message::PreVoteReply(PreVoteReply { granted: true, .. }) => "promise",
        Message::PreVoteReply(PreVoteReply { granted: false, .. }) => "refusal",
        Message::InstallSnapshot(_) => "snapshot",
        Message::TimeoutNow(_) => "timeout-now",
        Message::ReadIndex(_) => "read-index",
        Message::InstallSnapshotReply(_) | Message::ReadIndexReply(_) => "accepted",
    }
}

/// Returns the text arguments for a message's sender, receiver and kind.
pub(super) fn message_args(envelope: &Envelope) -> [(&'static str, Arg); 3] {
    [
        ("from", envelope.from.into()),
        ("to", envelope.to.into()),
        ("kind", kind(&envelope.message).into()),
    ]
}

/// Returns the `queue` argument of a text.
pub(crate) fn queue_arg(queue: Queue) -> (&'static str, Arg) {
    let name = match queue {
        Queue::Network => "network",
        Queue::Receiver => "receiver",
        Queue::Disk => "disk",
    };
    ("queue", name.into())
}
