//! How numbers, times, notes and messages are written. Commands, conditions and transcripts share
//! it, so that what is read in a transcript can be typed into a script.

use std::fmt;

use cluster::Envelope;
use raft::{
    AppendEntries, AppendEntriesReply, BackUpHint, Configuration, Entries, EntryId,
    InstallSnapshot, InstallSnapshotReply, Message, MessageKind, Micros, Payload, PreVote,
    PreVoteReply, ReadIndex, ReadIndexReply, RequestVote, RequestVoteReply, ServerId, ServerSet,
    Term, TimeoutNow, Value,
};

/// A span of time as a script writes it: a whole number with the largest unit that allows it.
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

/// How a number in a condition is compared with the actual one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Comparison {
    /// The actual number is this one.
    Equal,
    /// The actual number is this one or larger.
    AtLeast,
    /// The actual number is this one or smaller.
    AtMost,
}

impl Comparison {
    /// The comparisons with the signs that scripts write for them.
    pub(super) const SIGNS: [(&'static str, Self); 3] =
        [(">=", Self::AtLeast), ("<=", Self::AtMost), ("=", Self::Equal)];

    /// The operator written before the number; empty for equality.
    pub(super) fn prefix(self) -> &'static str {
        match self {
            Self::Equal => "",
            Self::AtLeast => ">= ",
            Self::AtMost => "<= ",
        }
    }
}

/// A number in a condition, such as `>= 3`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Number {
    /// How the actual number is compared with the value.
    pub comparison: Comparison,
    /// The number itself.
    pub value: u64,
}

impl Number {
    /// The condition that the actual number is this one.
    #[must_use]
    pub fn exactly(value: u64) -> Self {
        Self { comparison: Comparison::Equal, value }
    }

    /// Whether the number that there is compares as it should.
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

/// Some of the notes: those of this sender, receiver and kind. What is left open is any.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct NoteFilter {
    /// The sender of the notes.
    pub from: Option<ServerId>,
    /// The receiver of the notes.
    pub to: Option<ServerId>,
    /// The kind of their messages.
    pub kind: Option<MessageKind>,
}

impl NoteFilter {
    /// Whether this note has the sender, receiver and kind that are asked for.
    #[must_use]
    pub fn fits(&self, note: &Envelope) -> bool {
        self.from.is_none_or(|from| from == note.from)
            && self.to.is_none_or(|to| to == note.to)
            && self.kind.is_none_or(|kind| kind == note.message.kind())
    }

    /// The servers that the filter names.
    #[must_use]
    pub fn servers(&self) -> ServerSet {
        self.from.into_iter().chain(self.to).collect()
    }

    /// Whether sender and receiver are both named.
    #[must_use]
    pub fn names_one_link(&self) -> bool {
        self.from.is_some() && self.to.is_some()
    }
}

impl fmt::Display for NoteFilter {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let end = |server: Option<ServerId>| server.map_or("*".to_string(), |s| s.to_string());
        write!(f, "{}->{}", end(self.from), end(self.to))?;
        self.kind.map_or(Ok(()), |kind| write!(f, " {}", kind.name()))
    }
}

/// A field of a message, with the name and the value that a script writes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Field {
    /// The sender's term.
    Term(Number),
    /// The last entry of a candidate's log.
    Last(EntryId),
    /// Somebody made the candidate stand.
    Forced,
    /// The place before the entries.
    Prev(EntryId),
    /// The entries; none is not written at all.
    Entries(Entries),
    /// The leader's commit index.
    Commit(Number),
    /// The vote is given.
    Granted,
    /// The follower has taken the entries.
    Accepted,
    /// The vote is not given, or the entries are not taken.
    Refused,
    /// Up to where the logs are known to agree.
    Match(Number),
    /// The place at which they do not.
    At(Number),
    /// The first entry of the term that the follower has at that place.
    Conflict(EntryId),
    /// Where the follower's log ends, before that place.
    End(Number),
    /// The members as of a snapshot.
    Members(Configuration),
    /// How many of a snapshot's values came before.
    Offset(Number),
    /// The values of a chunk of a snapshot.
    Values(Vec<Value>),
    /// How many of a snapshot's values have arrived.
    Received(Number),
    /// The snapshot is complete.
    Done,
    /// The number of a round of questions whether the leader leads.
    Round(Number),
    /// A follower asks, which is to answer a read itself.
    Follower,
}

impl Field {
    /// The name of the field in a script.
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
            Self::Refused => "refused",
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

    /// The words of the fields that messages of a kind have.
    #[must_use]
    pub fn names_of(kind: MessageKind) -> &'static [&'static str] {
        match kind {
            MessageKind::RequestVote => &["term", "last", "forced"],
            MessageKind::PreVote => &["term", "last"],
            MessageKind::RequestVoteReply | MessageKind::PreVoteReply => {
                &["term", "granted", "refused"]
            }
            MessageKind::AppendEntries => &["term", "prev", "entries", "commit"],
            MessageKind::AppendEntriesReply => {
                &["term", "accepted", "refused", "match", "at", "conflict", "end"]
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

    /// The fields of a message, in the order in which they are written.
    #[must_use]
    pub fn all_of(message: &Message) -> Vec<Self> {
        let term = |term: Term| Self::Term(Number::exactly(term));
        match *message {
            Message::RequestVote(RequestVote { term: t, last, forced }) => {
                let said = [term(t), Self::Last(last)];
                said.into_iter().chain(forced.then_some(Self::Forced)).collect()
            }
            Message::PreVote(PreVote { term: t, last }) => vec![term(t), Self::Last(last)],
            Message::RequestVoteReply(RequestVoteReply { term: t, granted })
            | Message::PreVoteReply(PreVoteReply { term: t, granted }) => {
                vec![term(t), if granted { Self::Granted } else { Self::Refused }]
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
                let said = [term(t), Self::Round(Number::exactly(round))];
                said.into_iter().chain(follower.then_some(Self::Follower)).collect()
            }
            Message::ReadIndexReply(ReadIndexReply { term: t, round, commit }) => {
                let said = [term(t), Self::Round(Number::exactly(round))];
                let commit = commit.map(|index| Self::Commit(Number::exactly(index)));
                said.into_iter().chain(commit).collect()
            }
            Message::AppendEntries(AppendEntries { term: t, prev, ref entries, commit }) => {
                let commit = Self::Commit(Number::exactly(commit));
                vec![term(t), Self::Prev(prev), Self::Entries(entries.clone()), commit]
            }
            Message::AppendEntriesReply(ref reply) => Self::all_of_answer(reply),
        }
    }

    fn all_of_answer(
        &AppendEntriesReply { term, accepted, match_index, hint }: &AppendEntriesReply,
    ) -> Vec<Self> {
        let (term, place) = (Self::Term(Number::exactly(term)), Number::exactly(match_index));
        if accepted {
            return vec![term, Self::Accepted, Self::Match(place)];
        }
        let hint = hint.map(|hint| match hint {
            BackUpHint::Conflict(first) => Self::Conflict(first),
            BackUpHint::End(last) => Self::End(Number::exactly(last)),
        });
        let place = (match_index > 0).then_some(Self::At(place));
        [term, Self::Refused].into_iter().chain(place).chain(hint).collect()
    }

    /// Whether a message has all these fields, with numbers that compare as they should.
    #[must_use]
    pub fn are_said_by(wanted: &[Self], message: &Message) -> bool {
        let said = Self::all_of(message);
        wanted.iter().all(|wanted| said.iter().any(|said| wanted.agrees_with(said)))
    }

    /// Whether this, with its comparison, is what is said.
    fn agrees_with(&self, said: &Self) -> bool {
        match (self, said) {
            (Self::Term(wanted), Self::Term(is))
            | (Self::Commit(wanted), Self::Commit(is))
            | (Self::Match(wanted), Self::Match(is))
            | (Self::At(wanted), Self::At(is))
            | (Self::End(wanted), Self::End(is))
            | (Self::Offset(wanted), Self::Offset(is))
            | (Self::Received(wanted), Self::Received(is))
            | (Self::Round(wanted), Self::Round(is)) => wanted.holds(is.value),
            _ => self == said,
        }
    }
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
            Self::Last(place) | Self::Prev(place) | Self::Conflict(place) => write!(f, " {place}"),
            Self::Entries(entries) if entries.is_empty() => write!(f, " empty"),
            Self::Entries(entries) => entries.iter().try_for_each(|entry| write!(f, " {entry}")),
            Self::Forced
            | Self::Follower
            | Self::Granted
            | Self::Accepted
            | Self::Refused
            | Self::Done => Ok(()),
        }
    }
}

/// A message as it is written: its kind and what it says.
#[derive(Clone, Copy, Debug)]
pub struct MessageText<'a>(pub &'a Message);

impl fmt::Display for MessageText<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0.kind().name())?;
        let is_said =
            |field: &Field| !matches!(field, Field::Entries(entries) if entries.is_empty());
        Field::all_of(self.0)
            .iter()
            .filter(|field| is_said(field))
            .try_for_each(|field| write!(f, " {field}"))
    }
}
