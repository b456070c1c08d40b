//! The script notation for numbers, durations and messages. Commands, conditions and transcripts
//! share it, so text from a transcript can be pasted into a script.

use std::fmt;

use cluster::Envelope;
use raft::{
    AppendEntries, AppendEntriesReply, BackUpHint, Configuration, Entries, Entry, EntryId,
    InstallSnapshot, InstallSnapshotReply, Message, MessageKind, Micros, Payload, PreVote,
    PreVoteReply, ReadIndex, ReadIndexReply, RequestVote, RequestVoteReply, ServerId, ServerSet,
    Term, TimeoutNow, Value,
};

/// A duration. It displays in the largest unit that gives a whole number.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Span(pub Micros);

impl fmt::Display for Span {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            0 => write!(f, "0ms"),
            us if us % 1_000_000 == 0 => write!(f, "{}s", us / 1_000_000),
            us if us % 1_000 == 0 => write!(f, "{}ms", us / 1_000),
            us => write!(f, "{us}us"),
        }
    }
}

/// The way a condition compares the actual value with the number written in the script.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Comparison {
    /// Equal to the number.
    Equal,
    /// Greater than or equal to the number.
    AtLeast,
    /// Less than or equal to the number.
    AtMost,
}

impl Comparison {
    /// The operator for each comparison.
    pub(crate) const OPERATORS: [(&'static str, Self); 3] =
        [(">=", Self::AtLeast), ("<=", Self::AtMost), ("=", Self::Equal)];

    /// Returns the operator that is printed before the number. It is empty for equality.
    pub(crate) fn prefix(self) -> &'static str {
        match self {
            Self::Equal => "",
            Self::AtLeast => ">= ",
            Self::AtMost => "<= ",
        }
    }
}

/// A number in a condition, together with its comparison operator, such as `>= 3`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Number {
    /// The comparison operator.
    pub comparison: Comparison,
    /// The number to compare with.
    pub value: u64,
}

impl Number {
    /// Returns a `Number` that matches only `value`.
    #[must_use]
    pub fn exactly(value: u64) -> Self {
        Self { comparison: Comparison::Equal, value }
    }

    /// Returns whether `actual` satisfies the comparison.
    #[must_use]
    pub fn holds(self, actual: u64) -> bool {
        match self.comparison {
            Comparison::Equal => actual == self.value,
            Comparison::AtLeast => actual >= self.value,
            Comparison::AtMost => actual <= self.value,
        }
    }
}

impl fmt::Display for Number {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", self.comparison.prefix(), self.value)
    }
}

/// A filter that selects messages by sender, receiver and kind. A field that is `None` matches
/// anything.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct MessageFilter {
    /// The sender.
    pub from: Option<ServerId>,
    /// The receiver.
    pub to: Option<ServerId>,
    /// The message kind.
    pub kind: Option<MessageKind>,
}

impl MessageFilter {
    /// Returns whether the message matches.
    #[must_use]
    pub fn matches(&self, envelope: &Envelope) -> bool {
        self.from.is_none_or(|from| from == envelope.from)
            && self.to.is_none_or(|to| to == envelope.to)
            && self.kind.is_none_or(|kind| kind == envelope.message.kind())
    }

    /// Returns the servers that the filter names.
    #[must_use]
    pub fn servers(&self) -> ServerSet {
        self.from.into_iter().chain(self.to).collect()
    }

    /// Returns whether both the sender and the receiver are given.
    #[must_use]
    pub fn names_one_link(&self) -> bool {
        self.from.is_some() && self.to.is_some()
    }
}

impl fmt::Display for MessageFilter {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let end = |server: Option<ServerId>| server.map_or("*".to_string(), |s| s.to_string());
        write!(f, "{}->{}", end(self.from), end(self.to))?;
        self.kind.map_or(Ok(()), |kind| write!(f, " {}", kind.name()))
    }
}

/// A message field with its value, as written in a script.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Field {
    /// The sender's term.
    Term(Number),
    /// The last entry of a candidate's log or of a snapshot.
    Last(EntryId),
    /// The election was forced rather than started by a timeout.
    Forced,
    /// The index and term of the entry just before the new entries (`prevLogIndex` and
    /// `prevLogTerm`).
    Prev(EntryId),
    /// The entries. [`MessageText`] omits the field if there are none.
    Entries(Entries),
    /// The leader's commit index.
    Commit(Number),
    /// The vote is granted.
    Granted,
    /// The follower accepted the entries.
    Accepted,
    /// The vote is denied or the entries are rejected.
    Rejected,
    /// The index up to which the logs are known to match.
    Match(Number),
    /// The index at which the consistency check failed.
    At(Number),
    /// The first entry in the follower's log that has the conflicting term.
    Conflict(EntryId),
    /// The follower's last index, if its log is too short.
    End(Number),
    /// The configuration in a snapshot.
    Members(Configuration),
    /// The number of snapshot values that precede this chunk.
    Offset(Number),
    /// The values in a snapshot chunk.
    Values(Vec<Value>),
    /// The number of snapshot values received so far.
    Received(Number),
    /// The snapshot is complete.
    Done,
    /// The number of the ReadIndex round in which the leader confirms its leadership. If a follower
    /// sent the request, this is the read's ID instead.
    Round(Number),
    /// The sender is a follower that will serve the read itself.
    Follower,
}

impl Field {
    /// Returns the field's script keyword.
    #[must_use]
    pub fn name(&self) -> &'static str {
        match self {
            Self::Term(_) => "term",
            Self::Last(_) => "last",
            Self::Forced => "forced",
            Self::Follower => "follower",
            Self::Prev(_) => "prev",
            Self::Entries(_) => "entries",
            Self::Commit(_) => "commit",
            Self::Granted => "granted",
            Self::Accepted => "accepted",
            Self::Rejected => "rejected",
            Self::Match(_) => "match",
            Self::At(_) => "at",
            Self::Conflict(_) => "conflict",
            Self::End(_) => "end",
            Self::Members(_) => "members",
            Self::Offset(_) => "offset",
            Self::Values(_) => "values",
            Self::Received(_) => "received",
            Self::Done => "done",
            Self::Round(_) => "round",
        }
    }

    /// Writes a space and the field, as it is spelled in this kind of message: a vote is `denied`,
    /// and entries are `rejected`.
    pub(crate) fn write_for(
        &self,
        kind: Option<MessageKind>,
        f: &mut fmt::Formatter<'_>,
    ) -> fmt::Result {
        match (self, kind) {
            (Self::Rejected, Some(MessageKind::RequestVoteReply | MessageKind::PreVoteReply)) => {
                f.write_str(" denied")
            }
            _ => write!(f, " {self}"),
        }
    }

    /// Returns the keywords of the fields that this kind of message has.
    pub(crate) fn names_of(kind: MessageKind) -> &'static [&'static str] {
        match kind {
            MessageKind::RequestVote => &["term", "last", "forced"],
            MessageKind::PreVote => &["term", "last"],
            MessageKind::RequestVoteReply | MessageKind::PreVoteReply => {
                &["term", "granted", "denied"]
            }
            MessageKind::AppendEntries => &["term", "prev", "entries", "commit"],
            MessageKind::AppendEntriesReply => {
                &["term", "accepted", "rejected", "match", "at", "conflict", "end"]
            }
            MessageKind::InstallSnapshot => {
                &["term", "last", "members", "offset", "values", "done"]
            }
            MessageKind::InstallSnapshotReply => &["term", "last", "received", "done"],
            MessageKind::TimeoutNow => &["term"],
            MessageKind::ReadIndex => &["term", "round", "follower"],
            MessageKind::ReadIndexReply => &["term", "round", "commit"],
        }
    }

    /// Returns the fields of a message, in the order in which they are printed.
    #[must_use]
    pub fn all_of(message: &Message) -> Vec<Self> {
        let term = |term: Term| Self::Term(Number::exactly(term));
        match *message {
            Message::RequestVote(RequestVote { term: t, last, forced }) => {
                let fields = [term(t), Self::Last(last)];
                fields.into_iter().chain(forced.then_some(Self::Forced)).collect()
            }
            Message::PreVote(PreVote { term: t, last }) => vec![term(t), Self::Last(last)],
            Message::RequestVoteReply(RequestVoteReply { term: t, granted })
            | Message::PreVoteReply(PreVoteReply { term: t, granted }) => {
                vec![term(t), if granted { Self::Granted } else { Self::Rejected }]
            }
            Message::InstallSnapshot(InstallSnapshot {
                term: t,
                last,
                configuration,
                offset,
                ref chunk,
                done,
            }) => {
                let mut fields = vec![term(t), Self::Last(last)];
                if configuration != Configuration::default() {
                    fields.push(Self::Members(configuration));
                }
                fields.push(Self::Offset(Number::exactly(offset)));
                fields.push(Self::Values(chunk.values().copied().collect()));
                fields.extend(done.then_some(Self::Done));
                fields
            }
            Message::InstallSnapshotReply(InstallSnapshotReply {
                term: t,
                last,
                received,
                done,
            }) => {
                let received = Self::Received(Number::exactly(received));
                let mut fields = vec![term(t), Self::Last(last), received];
                fields.extend(done.then_some(Self::Done));
                fields
            }
            Message::TimeoutNow(TimeoutNow { term: t }) => vec![term(t)],
            Message::ReadIndex(ReadIndex { term: t, round, follower }) => {
                let fields = [term(t), Self::Round(Number::exactly(round))];
                fields.into_iter().chain(follower.then_some(Self::Follower)).collect()
            }
            Message::ReadIndexReply(ReadIndexReply { term: t, round, commit }) => {
                let fields = [term(t), Self::Round(Number::exactly(round))];
                let commit = commit.map(|index| Self::Commit(Number::exactly(index)));
                fields.into_iter().chain(commit).collect()
            }
            Message::AppendEntries(AppendEntries { term: t, prev, ref entries, commit }) => {
                let commit = Self::Commit(Number::exactly(commit));
                vec![term(t), Self::Prev(prev), Self::Entries(entries.clone()), commit]
            }
            Message::AppendEntriesReply(ref reply) => Self::all_of_reply(reply),
        }
    }

    fn all_of_reply(
        &AppendEntriesReply { term, accepted, match_index, hint }: &AppendEntriesReply,
    ) -> Vec<Self> {
        let (term, index) = (Self::Term(Number::exactly(term)), Number::exactly(match_index));
        if accepted {
            return vec![term, Self::Accepted, Self::Match(index)];
        }
        let hint = hint.map(|hint| match hint {
            BackUpHint::Conflict(first) => Self::Conflict(first),
            BackUpHint::End(last) => Self::End(Number::exactly(last)),
        });
        let at = (match_index > 0).then_some(Self::At(index));
        [term, Self::Rejected].into_iter().chain(at).chain(hint).collect()
    }

    /// Returns whether the message matches all the `expected` fields. A numeric field matches if
    /// the message's value satisfies the comparison, so `term >= 3` matches term 4.
    #[must_use]
    pub fn all_match(expected: &[Self], message: &Message) -> bool {
        let actual = Self::all_of(message);
        expected.iter().all(|expected| actual.iter().any(|actual| expected.is_satisfied_by(actual)))
    }

    /// Returns whether `actual`, a field of a real message, satisfies this expected field.
    fn is_satisfied_by(&self, actual: &Self) -> bool {
        match (self, actual) {
            (Self::Term(expected), Self::Term(found))
            | (Self::Commit(expected), Self::Commit(found))
            | (Self::Match(expected), Self::Match(found))
            | (Self::At(expected), Self::At(found))
            | (Self::End(expected), Self::End(found))
            | (Self::Offset(expected), Self::Offset(found))
            | (Self::Received(expected), Self::Received(found))
            | (Self::Round(expected), Self::Round(found)) => expected.holds(found.value),
            (Self::Entries(expected), Self::Entries(found)) => {
                entries_match(expected, found.iter())
            }
            _ => self == actual,
        }
    }
}

/// Returns whether two lists of entries are printed alike. The notation omits a command's session.
pub(crate) fn entries_match<'a>(
    expected: &[Entry],
    actual: impl Iterator<Item = &'a Entry>,
) -> bool {
    let as_printed = |entry: &Entry| match entry.payload {
        Payload::Command(_, value) => Entry { payload: Payload::Value(value), ..*entry },
        _ => *entry,
    };
    actual.map(as_printed).eq(expected.iter().map(as_printed))
}

impl fmt::Display for Field {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.name())?;
        match self {
            Self::Term(number)
            | Self::Commit(number)
            | Self::Match(number)
            | Self::At(number)
            | Self::End(number)
            | Self::Offset(number)
            | Self::Received(number)
            | Self::Round(number) => write!(f, " {number}"),
            Self::Members(members) => {
                write!(f, " {}", Payload::Members(*members).to_string().replace("members:", ""))
            }
            Self::Values(values) if values.is_empty() => write!(f, " empty"),
            Self::Values(values) => values.iter().try_for_each(|value| write!(f, " \"{value}\"")),
            Self::Last(id) | Self::Prev(id) | Self::Conflict(id) => write!(f, " {id}"),
            Self::Entries(entries) if entries.is_empty() => write!(f, " empty"),
            Self::Entries(entries) => entries.iter().try_for_each(|entry| write!(f, " {entry}")),
            Self::Forced
            | Self::Follower
            | Self::Granted
            | Self::Accepted
            | Self::Rejected
            | Self::Done => Ok(()),
        }
    }
}

/// A wrapper that displays a message in script syntax: first its kind, then its fields.
#[derive(Clone, Copy, Debug)]
pub struct MessageText<'a>(pub &'a Message);

impl fmt::Display for MessageText<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0.kind().name())?;
        let is_printed =
            |field: &Field| !matches!(field, Field::Entries(entries) if entries.is_empty());
        Field::all_of(self.0)
            .iter()
            .filter(|field| is_printed(field))
            .try_for_each(|field| field.write_for(Some(self.0.kind()), f))
    }
}
