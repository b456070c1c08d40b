//! Bounds what a successful reply without `matchIndex` acknowledges.
//!
//! A server answers each request that it receives once, so k replies prove the k-th smallest end
//! among those requests. If only the leader logs them, the network may have delivered one request k
//! times, so the replies prove only the smallest end.

use std::cmp::Reverse;
use std::collections::{BTreeSet, BinaryHeap};

use super::disk::{Prefix, Witness};
use crate::model::observation::ObservedMessage;

/// The requests of one kind to one server in its latest term.
#[derive(Clone, Debug, Default)]
pub(super) struct UnansweredRequests {
    term: u64,
    /// The ends of the requests that the server has logged.
    ends: BinaryHeap<Reverse<Prefix>>,
    latest: Option<Prefix>,
    /// The smallest end among the requests that the leader has logged.
    shortest_sent: Option<Prefix>,
    /// Whether a reply may answer a request that is not in `ends`.
    is_incomplete: bool,
    /// Whether the server logs the replies that it sends. Each then counts when it is sent.
    has_sent_replies: bool,
    /// The digests of the replies that the leader has received.
    received_replies: BTreeSet<u64>,
}

impl UnansweredRequests {
    fn enter(&mut self, term: u64) {
        if term > self.term {
            *self = Self { term, has_sent_replies: self.has_sent_replies, ..Self::default() };
        }
    }

    /// Records a request that the server may have accepted.
    pub(super) fn push(&mut self, term: u64, end: Prefix) {
        self.enter(term);
        if term == self.term {
            self.latest = Some(end);
            self.ends.extend((!self.is_incomplete).then_some(Reverse(end)));
        }
    }

    /// Records a request that the leader has sent.
    pub(super) fn record_sent(&mut self, term: u64, end: Prefix) {
        self.enter(term);
        if term == self.term {
            self.shortest_sent = Some(self.shortest_sent.map_or(end, |known| known.min(end)));
        }
    }

    /// Stops counting until `term` has ended, because some of its requests are unknown.
    pub(super) fn give_up(&mut self, term: u64) {
        self.enter(term);
        if term == self.term {
            self.is_incomplete = true;
            self.ends.clear();
            self.shortest_sent = Some(Prefix::default());
        }
    }

    /// Gives up on the latest term, which is `term` unless a request has shown a higher one.
    pub(super) fn skip_gap(&mut self, term: u64) {
        self.give_up(term.max(self.term));
    }

    /// Returns the term of the leader's entry at `index`, if the latest request ended with it.
    pub(super) fn term_at(&self, term: u64, index: u64) -> Option<u64> {
        self.latest.filter(|latest| self.term == term && latest.index == index)?.term
    }

    /// Counts a successful reply in `term`, and returns the shortest prefix that it can acknowledge.
    /// Only if the reply's line `is_ordered` are all the leader's earlier requests known.
    pub(super) fn answer(
        &mut self,
        term: u64,
        reply: &ObservedMessage,
        witness: Witness,
        is_ordered: bool,
    ) -> Option<Prefix> {
        self.enter(term);
        self.has_sent_replies |= witness == Witness::Itself;
        // The network may duplicate a reply, so received replies differ only by their IDs.
        let is_new = term == self.term
            && (witness == Witness::Itself
                || !self.has_sent_replies && self.received_replies.insert(reply.digest()));
        if !is_new {
            return None;
        }
        let end = self.ends.pop().map(|Reverse(end)| end);
        self.is_incomplete |= end.is_none();
        end.or(self.shortest_sent.filter(|_| is_ordered && self.latest.is_none()))
    }
}
