//! The messages that a complete trace has shown being sent.
//!
//! The line that sends a message and the line that receives it need not report the same fields. They
//! may be about one message if they agree on every field that both have.

use std::collections::HashSet;

use crate::model::digest::digest;
use crate::model::observation::{ObservedMessage, ObservedRpc};

/// A set of fields, with one bit for each position in [`MessageFields`].
type FieldSet = u8;

/// The sender and the receiver, and the ID. If two lines have these, nothing else is compared.
const IDENTITY: FieldSet = 0b11;

/// The digest of each of a message's fields, or 0 if its line does not report the field.
#[derive(Clone, Copy, Debug)]
struct MessageFields([u64; 6]);

impl MessageFields {
    fn of(message: &ObservedMessage) -> Self {
        let [first, second, third] = match &message.rpc {
            ObservedRpc::RequestVote { last } => [last.map(digest), None, None],
            ObservedRpc::RequestVoteReply { granted } => [Some(digest(granted)), None, None],
            ObservedRpc::AppendEntries { prev, entries, commit } => {
                [prev.map(digest), entries.as_ref().map(digest), commit.map(digest)]
            }
            ObservedRpc::AppendEntriesReply { success, match_index } => {
                // Each server may derive its own index for a rejection.
                [Some(digest(success)), match_index.filter(|_| *success).map(digest), None]
            }
            _ => [None; 3],
        };
        let servers = Some(digest((&message.from, &message.to)));
        let (id, term) = (message.id.as_ref().map(digest), message.term.map(digest));
        Self(
            [servers, id, term, first, second, third].map(|field| field.map_or(0, |hash| hash | 1)),
        )
    }

    fn reported(self) -> FieldSet {
        (0..).zip(self.0).map(|(position, field)| FieldSet::from(field != 0) << position).sum()
    }

    /// Returns the digest of the fields that a sending and a receiving line have in common.
    fn common_digest(mut self, sent: FieldSet, received: FieldSet) -> u64 {
        let common = sent & received;
        let compared = if common & IDENTITY == IDENTITY { IDENTITY } else { common };
        for (position, field) in self.0.iter_mut().enumerate() {
            if compared & (1 << position) == 0 {
                *field = 0;
            }
        }
        digest((sent, received, self.0))
    }
}

/// The sent messages of one RPC type.
#[derive(Clone, Debug, Default)]
pub(crate) struct SentMessages {
    messages: Vec<MessageFields>,
    /// The sets of fields that sending lines have reported.
    sent_sets: Vec<FieldSet>,
    /// The same for receiving lines.
    received_sets: Vec<FieldSet>,
    /// The digest of each message, and its common digest with each of `received_sets`.
    digests: HashSet<u64>,
}

impl SentMessages {
    pub(super) fn record(&mut self, message: &ObservedMessage) {
        let fields = MessageFields::of(message);
        let sent = fields.reported();
        if !self.digests.insert(digest(fields.0)) {
            return;
        }
        self.messages.push(fields);
        if !self.sent_sets.contains(&sent) {
            self.sent_sets.push(sent);
        }
        for received in &self.received_sets {
            self.digests.insert(fields.common_digest(sent, *received));
        }
    }

    /// Prepares [`Self::may_include`] for a received message.
    pub(super) fn expect(&mut self, message: &ObservedMessage) {
        let received = MessageFields::of(message).reported();
        if !self.received_sets.contains(&received) {
            self.received_sets.push(received);
            for fields in &self.messages {
                self.digests.insert(fields.common_digest(fields.reported(), received));
            }
        }
    }

    /// Returns whether a received message may be one of these.
    pub(crate) fn may_include(&self, message: &ObservedMessage) -> bool {
        let fields = MessageFields::of(message);
        let digest_for = |sent: &FieldSet| fields.common_digest(*sent, fields.reported());
        self.sent_sets.iter().any(|sent| self.digests.contains(&digest_for(sent)))
    }
}
