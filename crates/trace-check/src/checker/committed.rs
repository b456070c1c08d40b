//! The committed part of the cluster's log, as far as the trace shows it.
//!
//! Nothing here depends on the order of the lines: a committed entry stays committed, and terms
//! order the commits and the leaders.

use std::collections::BTreeMap;

use crate::model::observation::{ObservedEntryId, ObservedLog};

/// An entry that some server has committed.
#[derive(Clone, Debug)]
pub(crate) struct CommittedEntry {
    /// The entry's term.
    pub(crate) term: u64,
    /// The first server that reported the entry as committed.
    pub(crate) by: String,
}

/// The entries that are known to be committed.
#[derive(Clone, Debug, Default)]
pub(crate) struct CommittedLog {
    /// The entries whose terms are known, by index.
    pub(crate) entries: BTreeMap<u64, CommittedEntry>,
    /// The highest index that was committed in each term or earlier, and the server that showed it.
    /// The indexes increase with the terms.
    by_term: BTreeMap<u64, (u64, String)>,
}

impl CommittedLog {
    /// Records that `server` knew in `term` that `index` is committed. Returns whether that is news.
    pub(super) fn record(&mut self, index: u64, term: u64, server: &str) -> bool {
        if index <= self.index_by(term) {
            return false;
        }
        while let Some((&later, _)) =
            self.by_term.range(term..).next().filter(|(_, (known, _))| *known <= index)
        {
            self.by_term.remove(&later);
        }
        self.by_term.insert(term, (index, server.to_owned()));
        true
    }

    /// Returns the highest index that was committed in `term` or earlier. The leader of `term` and
    /// every later leader have the entries up to it (Leader Completeness).
    pub(super) fn index_by(&self, term: u64) -> u64 {
        self.by_term.range(..=term).next_back().map_or(0, |(_, (index, _))| *index)
    }

    /// Returns the server that showed the result of [`Self::index_by`].
    pub(super) fn witness_by(&self, term: u64) -> Option<&str> {
        self.by_term.range(..=term).next_back().map(|(_, (_, server))| server.as_str())
    }

    /// Returns the first of the committed entries up to `end` that `log` certainly lacks.
    pub(super) fn first_missing(&self, log: &ObservedLog, end: u64) -> Option<u64> {
        if end == 0 || !self.is_missing(log, end) {
            return None;
        }
        // By Log Matching, a log that lacks one committed entry lacks all later ones.
        let (mut possible, mut missing) = (0, end);
        while missing - possible > 1 {
            let middle = possible.midpoint(missing);
            if self.is_missing(log, middle) { missing = middle } else { possible = middle }
        }
        Some(missing)
    }

    /// Returns whether `log` certainly lacks the committed entry at `index`.
    fn is_missing(&self, log: &ObservedLog, index: u64) -> bool {
        let known = self.entries.range(..=index).next_back();
        // An entry cannot be committed before its own term.
        let is_too_new = |own: u64| own > 0 && index <= self.index_by(own - 1);
        index > log.last_index()
            || known.is_some_and(|(&index, entry)| {
                log.lacks(ObservedEntryId { term: entry.term, index })
            })
            || log.term_at(index).is_some_and(is_too_new)
    }

    /// Returns the highest index up to `end` at which `log` certainly has the committed entry.
    pub(super) fn last_shared(&self, log: &ObservedLog, end: u64) -> u64 {
        let end = end.min(log.last_index());
        let listed = self.entries.range(..=end).rev().take_while(|(index, _)| **index >= log.first);
        let mut shared = listed.filter(|(index, entry)| log.term_at(**index) == Some(entry.term));
        shared.next().map_or(0, |(index, _)| *index)
    }
}
