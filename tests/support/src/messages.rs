//! Generates messages of every kind from the field values that a test chooses.

use std::sync::Arc;

use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use raft::{
    AppendEntries, AppendEntriesReply, BackUpHint, Configuration, Entry, EntryId, InstallSnapshot,
    InstallSnapshotReply, Message, Payload, PreVote, PreVoteReply, ReadIndex, ReadIndexReply,
    RequestVote, RequestVoteReply, ServerSet, StateMachine, Term, TimeoutNow, Value,
};

/// The generators of a message's fields.
#[derive(Clone, Copy)]
pub struct MessageFields {
    pub term: fn() -> BoxedStrategy<Term>,
    /// Indexes, offsets and round numbers.
    pub number: fn() -> BoxedStrategy<u64>,
    pub group: fn() -> BoxedStrategy<ServerSet>,
    pub value: fn() -> BoxedStrategy<Value>,
}

impl MessageFields {
    /// Generates a simple or joint configuration, with optional learners.
    pub fn configuration(self) -> impl Strategy<Value = Configuration> {
        let Self { group, .. } = self;
        (group(), option::of(group()), option::of(group())).prop_map(|(old, new, learners)| {
            let voters =
                new.map_or(Configuration::simple(old), |new| Configuration::joint(old, new));
            voters.with_learners(learners.unwrap_or_default())
        })
    }

    pub fn entries(self) -> impl Strategy<Value = Vec<Entry>> {
        let Self { term, value, .. } = self;
        let payload = prop_oneof![
            Just(Payload::NoOp),
            value().prop_map(Payload::Value),
            self.configuration().prop_map(Payload::Members),
        ];
        vec((term(), payload).prop_map(|(term, payload)| Entry { term, payload }), 0..5)
    }

    fn entry_id(self) -> impl Strategy<Value = EntryId> {
        let Self { term, number, .. } = self;
        (number(), term()).prop_map(|(index, term)| EntryId { index, term })
    }

    /// Generates any message.
    pub fn message(self) -> BoxedStrategy<Message> {
        let Self { term, number, value, .. } = self;
        let flag = any::<bool>;
        let hint = option::of(prop_oneof![
            self.entry_id().prop_map(BackUpHint::Conflict),
            number().prop_map(BackUpHint::End),
        ]);
        let chunk = vec(value(), 0..4).prop_map(|values| Arc::new(StateMachine::of(values)));
        prop_oneof![
            (term(), self.entry_id(), flag()).prop_map(|(term, last, forced)| RequestVote {
                term,
                last,
                forced
            }
            .into()),
            (term(), flag()).prop_map(|(term, granted)| RequestVoteReply { term, granted }.into()),
            (term(), self.entry_id(), self.entries(), number()).prop_map(
                |(term, prev, entries, commit)| {
                    AppendEntries { term, prev, entries: entries.into(), commit }.into()
                }
            ),
            (term(), flag(), number(), hint).prop_map(|(term, accepted, match_index, hint)| {
                AppendEntriesReply { term, accepted, match_index, hint }.into()
            }),
            (term(), self.entry_id()).prop_map(|(term, last)| PreVote { term, last }.into()),
            (term(), flag()).prop_map(|(term, granted)| PreVoteReply { term, granted }.into()),
            (term(), self.entry_id(), self.configuration(), number(), chunk, flag()).prop_map(
                |(term, last, configuration, offset, chunk, done)| {
                    InstallSnapshot { term, last, configuration, offset, chunk, done }.into()
                }
            ),
            (term(), self.entry_id(), number(), flag()).prop_map(|(term, last, received, done)| {
                InstallSnapshotReply { term, last, received, done }.into()
            }),
            term().prop_map(|term| Message::TimeoutNow(TimeoutNow { term })),
            (term(), number(), flag()).prop_map(|(term, round, follower)| ReadIndex {
                term,
                round,
                follower
            }
            .into()),
            (term(), number(), option::of(number()))
                .prop_map(|(term, round, commit)| ReadIndexReply { term, round, commit }.into()),
        ]
        .boxed()
    }

    /// Generates a message that a script can express: only a rejection has a hint.
    pub fn scriptable_message(self) -> impl Strategy<Value = Message> {
        self.message().prop_map(|mut message| {
            if let Message::AppendEntriesReply(reply) = &mut message
                && reply.accepted
            {
                reply.hint = None;
            }
            message
        })
    }
}
