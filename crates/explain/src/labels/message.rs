//! Message labels, short enough to read while the message is in flight.

use cluster::{Envelope, Origin};
use raft::{AppendEntries, BackUpHint, EntryId, Message, MessageKind};
use text::{Arg, Key, Texts, key};

use crate::protocol::rejection;
use crate::values::Values;

/// The maximum length of a list of entry values in a message's short summary, in characters.
const MAX_GIST_CHARS: usize = 10;
/// The maximum length of a list of entry values in [`MessageLabel::detail`], in characters.
const MAX_DETAIL_CHARS: usize = 40;

/// The labels shown on a message.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MessageLabel {
    /// The RPC's name for a request, or the outcome for a reply.
    pub title: String,
    /// The second line of the message's card: the most important value, or the reason for a
    /// rejection.
    pub short: String,
    /// All fields, named as in the paper, followed by the reason for a rejection.
    pub detail: String,
    /// Whether the reply reports success, such as a granted vote. `None` if the message is a
    /// request.
    pub is_positive: Option<bool>,
    /// The full description, for screen readers.
    pub label: String,
}

/// Returns the labels to show on a message.
#[must_use]
pub fn message_label(texts: &Texts, envelope: &Envelope) -> MessageLabel {
    let message = &envelope.message;
    let why = envelope.reason.as_ref().and_then(|reason| rejection::detail(texts, **reason));
    let reply = reply(message, why.is_some());
    let title = reply.map_or_else(|| message.kind().name().to_owned(), |(key, _)| texts.get(key));
    let term = texts.with(key!("message-term"), &[("term", message.term().into())]);
    let short = match reply {
        Some((_, false)) => {
            conflict_hint(texts, message).or_else(|| why.clone()).unwrap_or_default()
        }
        _ => main_value(texts, envelope)
            .unwrap_or_else(|| if reply.is_some() { String::new() } else { term.clone() }),
    };
    let parts: Vec<String> = [term].into_iter().chain(fields(message)).chain(why).collect();
    let detail = parts.join(", ");
    let args = [
        ("title", title.trim_start_matches(['✓', '✕', ' ']).into()),
        ("from", envelope.from.into()),
        ("to", envelope.to.into()),
        ("detail", detail.as_str().into()),
    ];
    let label = texts.with(key!("label-message"), &args);
    let label = match envelope.origin {
        Origin::Sent(_) => label,
        Origin::CopyOf(original) => texts.with(
            key!("label-duplicate"),
            &[("label", label.into()), ("message", Arg::of(original))],
        ),
        Origin::Forged => texts.with(key!("label-forged"), &[("label", label.into())]),
    };
    MessageLabel {
        title,
        short,
        detail,
        is_positive: reply.map(|(_, is_positive)| is_positive),
        label,
    }
}

/// Returns [`MessageLabel::is_positive`] without formatting the labels.
#[must_use]
pub fn is_positive(texts: &Texts, envelope: &Envelope) -> Option<bool> {
    let why = envelope.reason.as_ref().and_then(|reason| rejection::detail(texts, **reason));
    reply(&envelope.message, why.is_some()).map(|(_, is_positive)| is_positive)
}

/// Returns the key of a reply's title and whether the reply reports success. Returns `None` for a
/// request. Some kinds of reply have no success flag, and we treat those as rejections if they come
/// with a reason.
fn reply(message: &Message, has_reason: bool) -> Option<(Key, bool)> {
    let rejected = key!("message-rejected");
    let (is_positive, yes, no) = match message {
        Message::RequestVoteReply(it) => {
            (it.granted, key!("message-vote-granted"), key!("message-vote-rejected"))
        }
        Message::PreVoteReply(it) => {
            (it.granted, key!("message-pre-voted"), key!("message-pre-vote-rejected"))
        }
        Message::AppendEntriesReply(it) => (it.accepted, key!("message-accepted"), rejected),
        Message::InstallSnapshotReply(it) if it.done => {
            (!has_reason, key!("message-installed"), rejected)
        }
        Message::InstallSnapshotReply(_) => (!has_reason, key!("message-stored"), rejected),
        Message::ReadIndexReply(_) => (!has_reason, key!("message-confirmed"), rejected),
        _ => return None,
    };
    Some((if is_positive { yes } else { no }, is_positive))
}

/// Returns the conflicting term and its first index, if a rejection reports them (§5.3).
fn conflict_hint(texts: &Texts, message: &Message) -> Option<String> {
    let Message::AppendEntriesReply(reply) = message else { return None };
    let BackUpHint::Conflict(first) = reply.hint? else { return None };
    let args = [("term", first.term.into()), ("index", first.index.into())];
    Some(texts.with(key!("message-conflict-hint"), &args))
}

/// Returns the message's most informative value, or `None` if there is nothing more useful to show
/// than its term.
fn main_value(texts: &Texts, envelope: &Envelope) -> Option<String> {
    let up_to = |index: u64| texts.with(key!("message-up-to"), &[("index", index.into())]);
    match &envelope.message {
        message @ (Message::RequestVote(_) | Message::PreVote(_)) => {
            let args = [("server", envelope.from.into()), ("term", message.term().into())];
            Some(texts.with(key!("message-candidate"), &args))
        }
        Message::AppendEntries(it) if !it.entries.is_empty() => Some(values(it, MAX_GIST_CHARS)),
        Message::AppendEntries(it) if it.commit > 0 => {
            Some(texts.with(key!("message-commit"), &[("commit", it.commit.into())]))
        }
        Message::AppendEntries(it) => {
            Some(texts.with(key!("message-heartbeat"), &[("term", it.term.into())]))
        }
        Message::AppendEntriesReply(it) if it.match_index > 0 => Some(up_to(it.match_index)),
        Message::InstallSnapshot(it) => Some(up_to(it.last.index)),
        Message::ReadIndexReply(it) => it.commit.map(up_to),
        _ => None,
    }
}

/// Formats each of a message's fields, except the term, as a name followed by a value.
fn fields(message: &Message) -> Vec<String> {
    let entry = |prefix: &str, EntryId { index, term }: EntryId| {
        vec![format!("{prefix}Index {index}"), format!("{prefix}Term {term}")]
    };
    match message {
        Message::RequestVote(it) => entry("lastLog", it.last),
        Message::PreVote(it) => entry("lastLog", it.last),
        Message::AppendEntries(it) => {
            let entries = format!("entries [{}]", values(it, MAX_DETAIL_CHARS));
            [entry("prevLog", it.prev), vec![entries, format!("leaderCommit {}", it.commit)]]
                .concat()
        }
        Message::AppendEntriesReply(it) => match it.hint {
            _ if it.accepted => vec![format!("matchIndex {}", it.match_index)],
            Some(BackUpHint::Conflict(first)) => entry("conflict", first),
            Some(BackUpHint::End(last)) => vec![format!("lastLogIndex {last}")],
            None => Vec::new(),
        },
        Message::InstallSnapshot(it) => {
            let chunk = vec![format!("offset {}", it.offset), format!("done {}", it.done)];
            [entry("lastIncluded", it.last), chunk].concat()
        }
        Message::InstallSnapshotReply(it) => vec![format!("received {}", it.received)],
        Message::ReadIndexReply(it) => {
            it.commit.iter().map(|it| format!("readIndex {it}")).collect()
        }
        _ => Vec::new(),
    }
}

fn values(request: &AppendEntries, max_chars: usize) -> String {
    Values::of_entries(request.entries.iter().map(|entry| &entry.payload), max_chars).plain()
}

/// Returns a two-letter abbreviation for a request, or a check mark or cross for a reply.
#[must_use]
pub fn short_name(kind: MessageKind, is_positive: Option<bool>) -> &'static str {
    match (kind, is_positive) {
        (_, Some(true)) => "✓",
        (_, Some(false)) => "✕",
        (MessageKind::RequestVote, None) => "RV",
        (MessageKind::PreVote, None) => "PV",
        (MessageKind::InstallSnapshot, None) => "IS",
        (MessageKind::TimeoutNow, None) => "TN",
        (MessageKind::ReadIndex, None) => "RI",
        _ => "AE",
    }
}

/// Returns a very short summary of a message's content: its entry values or an index. Returns an
/// empty string if the message has neither.
#[must_use]
pub fn gist(envelope: &Envelope) -> String {
    match &envelope.message {
        Message::AppendEntries(it) => values(it, MAX_GIST_CHARS),
        Message::AppendEntriesReply(it) if it.accepted && it.match_index > 0 => {
            it.match_index.to_string()
        }
        Message::InstallSnapshot(it) => it.last.index.to_string(),
        Message::InstallSnapshotReply(it) => it.received.to_string(),
        Message::ReadIndexReply(it) => it.commit.map_or_default(|it| it.to_string()),
        _ => String::new(),
    }
}
