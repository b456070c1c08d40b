//! Optional Raft features, such as pre-vote and snapshots. The model checker enables a feature only
//! if the search goal refers to it, because each one enlarges the state space.
//!
//! A [`Fact`] is one condition of the goal, such as `S1 snapshot 3`.

use raft::{Config, Configuration, Entry, MessageKind, Payload, RoleKind};
use script::{Fact, Field};

/// A setting or a kind of action that most searches do not need.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Extra {
    PreVote,
    NoOp,
    BackUpByTerms,
    Snapshots,
    SmallChunks,
    Transfers,
    Learners,
    FollowerReads,
    Time,
}

const NAMES: [(Extra, &str); 9] = [
    (Extra::PreVote, "pre-vote"),
    (Extra::NoOp, "no-ops"),
    (Extra::BackUpByTerms, "back-up by terms"),
    (Extra::Snapshots, "snapshots"),
    (Extra::SmallChunks, "chunks of one value"),
    (Extra::Transfers, "leadership transfers"),
    (Extra::Learners, "learners"),
    (Extra::FollowerReads, "follower reads"),
    (Extra::Time, "a clock"),
];

/// The optional settings and actions that a model includes because its goal needs them. The default
/// is the empty set.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Extras(u16);

impl Extras {
    /// Returns the extras that the search needs in order to make these facts true or false.
    pub(crate) fn for_facts<'a>(facts: impl Iterator<Item = &'a Fact>) -> Self {
        Self(facts.flat_map(extras_for_fact).fold(0, |bits, extra| bits | 1 << extra as u16))
    }

    pub(crate) fn has(self, extra: Extra) -> bool {
        self.0 & 1 << extra as u16 != 0
    }

    pub(crate) fn names(self) -> impl Iterator<Item = &'static str> {
        NAMES.into_iter().filter(move |&(extra, _)| self.has(extra)).map(|(_, name)| name)
    }

    /// Returns the server configuration that these extras require.
    pub(crate) fn config(self) -> Config {
        let defaults = Config::default();
        Config {
            pre_vote: self.has(Extra::PreVote),
            no_op: self.has(Extra::NoOp),
            back_up_by_terms: self.has(Extra::BackUpByTerms),
            snapshot_chunk: if self.has(Extra::SmallChunks) { 1 } else { defaults.snapshot_chunk },
            ..defaults
        }
    }
}

fn extras_for_fact(fact: &Fact) -> Vec<Extra> {
    let mut extras = match fact {
        Fact::Role(_, RoleKind::PreCandidate) => vec![Extra::PreVote],
        Fact::Snapshot(..) => vec![Extra::Snapshots],
        Fact::Time(_) => vec![Extra::Time],
        // A leader cannot answer a read until it has committed an entry (§8).
        Fact::Read(text) if text.is_empty() => vec![Extra::NoOp],
        _ => Vec::new(),
    };
    let kind = kind_in(fact);
    extras.extend(kind.and_then(extra_for_kind));
    extras.extend(fields_in(fact).iter().filter_map(|field| extra_for_field(field, kind)));
    extras.extend(entries_in(fact).any(|it| it.payload == Payload::NoOp).then_some(Extra::NoOp));
    extras.extend(members_in(fact).any(|it| !it.learners().is_empty()).then_some(Extra::Learners));
    extras
}

fn extra_for_kind(kind: MessageKind) -> Option<Extra> {
    match kind {
        MessageKind::PreVote | MessageKind::PreVoteReply => Some(Extra::PreVote),
        MessageKind::InstallSnapshot | MessageKind::InstallSnapshotReply => Some(Extra::Snapshots),
        MessageKind::TimeoutNow => Some(Extra::Transfers),
        _ => None,
    }
}

fn extra_for_field(field: &Field, kind: Option<MessageKind>) -> Option<Extra> {
    match field {
        Field::Conflict(_) | Field::End(_) => Some(Extra::BackUpByTerms),
        Field::Offset(count) | Field::Received(count) if count.value > 0 => {
            Some(Extra::SmallChunks)
        }
        Field::Follower => Some(Extra::FollowerReads),
        Field::Commit(_) if kind == Some(MessageKind::ReadIndexReply) => Some(Extra::FollowerReads),
        _ => None,
    }
}

/// Returns the message kind that a fact refers to.
pub(crate) fn kind_in(fact: &Fact) -> Option<MessageKind> {
    match fact {
        Fact::Message(filter, _) | Fact::MessageCount(filter, _) => filter.kind,
        _ => None,
    }
}

/// Returns the message fields that a fact requires.
pub(crate) fn fields_in(fact: &Fact) -> &[Field] {
    if let Fact::Message(_, fields) = fact { fields } else { &[] }
}

/// Returns the entries that a fact lists, in a log or in a message.
pub(crate) fn entries_in(fact: &Fact) -> impl Iterator<Item = &Entry> {
    let in_log = if let Fact::Log(_, entries) = fact { entries.as_slice() } else { &[] };
    let in_message = fields_in(fact).iter().filter_map(|field| match field {
        Field::Entries(entries) => Some(entries.iter()),
        _ => None,
    });
    in_log.iter().chain(in_message.flatten())
}

/// Returns every configuration that a fact mentions.
pub(crate) fn members_in(fact: &Fact) -> impl Iterator<Item = Configuration> {
    let direct = match fact {
        Fact::Members(members) | Fact::MembersOf(_, members) => Some(*members),
        _ => None,
    };
    let in_message = fields_in(fact).iter().filter_map(|field| match field {
        Field::Members(members) => Some(*members),
        _ => None,
    });
    entries_in(fact).filter_map(|entry| entry.payload.members()).chain(in_message).chain(direct)
}
