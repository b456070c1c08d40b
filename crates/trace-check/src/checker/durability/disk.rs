//! What a trace proves about one server's disk.
//!
//! Only a leader makes a server delete entries, and only those that the leader lacks. Two rules
//! follow for a disk that held the log of the leader of term T up to index m:
//!
//! 1. It holds that log for as long as the server stays in term T, which has no other leader.
//! 2. It holds for ever the part that was committed by term T, which every later leader has.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::checker::committed::CommittedLog;
use crate::model::observation::{ObservedEntryId, ObservedLog};

/// The number of acknowledgments to remember. A later term's usually covers those before it.
const MAX_ACKNOWLEDGMENTS: usize = 32;

/// The end of a prefix of a leader's log.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub(super) struct Prefix {
    pub(super) index: u64,
    /// The term of the entry at `index`, if it is known.
    pub(super) term: Option<u64>,
}

/// The server whose line is the evidence. Only a server's own lines are always in order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Witness {
    Itself,
    Peer,
}

/// The replies in its peers' lines that a server certainly sent before one of its own lines.
#[derive(Clone, Copy)]
pub(super) struct EarlierReplies {
    below_term: u64,
}

impl EarlierReplies {
    /// Takes all replies so far if the lines are in order. Otherwise takes those of the terms that
    /// the server has left for good, which are below the term on its disk.
    pub(super) fn new(is_ordered: bool, written_term: Option<u64>) -> Self {
        Self { below_term: if is_ordered { u64::MAX } else { written_term.unwrap_or_default() } }
    }
}

/// The state that a server is known to have persisted.
#[derive(Clone, Debug, Default)]
pub(super) struct KnownDisk {
    /// For each term, the longest prefix of its leader's log that was on the disk.
    acknowledged: BTreeMap<(u64, Witness), Prefix>,
    /// The latest log that was on the disk as a whole, and the server's term at that time.
    written: Option<(Rc<ObservedLog>, u64)>,
    /// An index up to which the disk holds the committed entries.
    committed: u64,
    /// The highest term that was on the disk, and the vote in that term if it was there too.
    pub(super) vote: (u64, Option<String>),
}

impl KnownDisk {
    /// Records that the disk held `prefix` of the log of the leader of `term`.
    pub(super) fn acknowledge(&mut self, term: u64, prefix: Prefix, witness: Witness) {
        let known = self.acknowledged.entry((term, witness)).or_default();
        *known = prefix.max(*known);
        if self.acknowledged.len() > MAX_ACKNOWLEDGMENTS {
            self.acknowledged.pop_first();
        }
    }

    pub(super) fn has_acknowledgments(&self) -> bool {
        !self.acknowledged.is_empty()
    }

    /// Records that the disk held this log in `term` or later.
    pub(super) fn record_log(&mut self, log: &Rc<ObservedLog>, term: u64) {
        // By Log Matching, a log is a prefix of that of the leader who created its last entry.
        if let Some(last) = log.last().filter(|last| last.index > 0) {
            let prefix = Prefix { index: last.index, term: Some(last.term) };
            self.acknowledge(last.term, prefix, Witness::Itself);
        }
        self.written = Some((log.clone(), term));
    }

    /// Finds the part of the written log that the leader of `term` has too, if it is of that term.
    pub(super) fn compare_with_leader(&mut self, term: u64, leaders: &ObservedLog) {
        let Some((log, _)) = self.written.as_ref().filter(|(_, since)| *since == term) else {
            return;
        };
        let shared = log.entries().filter(|(index, term)| leaders.term_at(*index) == Some(*term));
        if let Some((index, entry)) = shared.last() {
            self.acknowledge(term, Prefix { index, term: Some(entry) }, Witness::Itself);
        }
    }

    /// Records that the disk held the committed entries up to `index`.
    pub(super) fn record_committed(&mut self, index: u64) {
        self.committed = self.committed.max(index);
    }

    /// Records that the disk held this term, and the vote if there is one.
    pub(super) fn record_vote(&mut self, term: u64, vote: Option<&str>) {
        if term > self.vote.0 || term == self.vote.0 && self.vote.1.is_none() {
            self.vote = (term, vote.map(str::to_owned));
        }
    }

    /// Returns the acknowledgments that precede a line of this server, with their terms.
    fn acknowledged_before(&self, peers: EarlierReplies) -> impl Iterator<Item = (u64, Prefix)> {
        let earlier = self.acknowledged.iter().filter(move |((term, witness), _)| {
            *witness == Witness::Itself || *term < peers.below_term
        });
        earlier.map(|((term, _), prefix)| (*term, *prefix))
    }

    /// Applies rule 2 at a line. Returns the index up to which the committed entries
    /// must be on the disk.
    pub(super) fn settle(&mut self, peers: EarlierReplies, all: &CommittedLog) -> u64 {
        let acknowledged = self.acknowledged_before(peers).map(|(term, prefix)| {
            // The next term's leader cannot delete an entry that it has committed, and no leader
            // comes in between. The entry's term shows that it is the acknowledged one.
            let end = prefix.index.min(all.index_by(term.saturating_add(1)));
            let own = all.entries.range(..=end).rev().find(|(_, entry)| entry.term <= term);
            let own = own.filter(|(_, entry)| entry.term == term).map_or(0, |(index, _)| *index);
            own.max(prefix.index.min(all.index_by(term)))
        });
        let written =
            self.written.iter().map(|(log, term)| all.last_shared(log, all.index_by(*term)));
        self.committed = acknowledged.chain(written).fold(self.committed, u64::max);
        self.committed
    }

    /// Returns an entry that `log` lacks for each term in which it was acknowledged, with that term.
    pub(super) fn missing_acknowledged(
        &self,
        log: &ObservedLog,
        peers: EarlierReplies,
    ) -> impl Iterator<Item = (u64, u64)> {
        self.acknowledged_before(peers).filter_map(|(acknowledged_in, prefix)| {
            let Prefix { index, term } = prefix;
            let is_replaced = term.is_some_and(|term| log.lacks(ObservedEntryId { term, index }));
            let is_missing = index > log.last_index() || is_replaced;
            is_missing.then(|| (acknowledged_in, index.min(log.last_index() + 1)))
        })
    }

    /// Applies both rules to a log in `term`, and returns an entry that it must have but lacks.
    pub(super) fn take_loss(
        &mut self,
        log: &ObservedLog,
        term: Option<u64>,
        peers: EarlierReplies,
        all: &CommittedLog,
    ) -> Option<u64> {
        let committed = all.first_missing(log, self.settle(peers, all));
        let current = self
            .missing_acknowledged(log, peers)
            .filter(|(acknowledged_in, _)| term.is_some_and(|term| term <= *acknowledged_in));
        let lost = current.map(|(_, index)| index).chain(committed).min()?;
        self.forget_loss(lost);
        Some(lost)
    }

    /// Returns the highest index whose acknowledgment in `term` was shown by `witness`.
    pub(super) fn acknowledged_in(&self, term: u64, witness: Witness) -> u64 {
        self.acknowledged.get(&(term, witness)).map_or(0, |prefix| prefix.index)
    }

    /// Returns each term below `term` in which `witness` has shown an acknowledgment, with its index.
    pub(super) fn acknowledged_below(
        &self,
        term: u64,
        witness: Witness,
    ) -> impl Iterator<Item = (u64, u64)> {
        let earlier =
            self.acknowledged.iter().filter(move |(key, _)| key.0 < term && key.1 == witness);
        earlier.map(|((term, _), prefix)| (*term, prefix.index))
    }

    /// Forgets that the disk held the entries from `lost` on, so that their loss is reported once.
    pub(super) fn forget_loss(&mut self, lost: u64) {
        self.acknowledged.clear();
        (self.written, self.committed) = (None, self.committed.min(lost.saturating_sub(1)));
    }
}
