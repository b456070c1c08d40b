//! The replicated log of one server.

mod back_up;
mod entry;

pub use back_up::BackUpHint;
pub use entry::{Entries, Entry, Payload};
use list::List;

use crate::types::{EntryId, Index, Term};

/// A sequence of entries with consecutive indexes. It starts at index 1, or right after the last
/// entry that a snapshot covers (§7).
///
/// Cloning is cheap because clones share their unchanged entries.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Log {
    /// The last entry that the snapshot covers. `entries` begins right after it.
    start: EntryId,
    entries: List<Entry>,
}

impl Log {
    /// Creates a log whose entries follow `start`, the last entry of a snapshot. Without a
    /// snapshot, `start` is `0@0` (index 0, term 0).
    #[must_use]
    pub fn after(start: EntryId, entries: impl IntoIterator<Item = Entry>) -> Self {
        Self { start, entries: entries.into_iter().collect() }
    }

    /// Returns the last compacted entry, or `0@0` if nothing has been compacted.
    #[must_use]
    pub fn start(&self) -> EntryId {
        self.start
    }

    /// Returns the index of the last entry, or the index of [`Log::start`] if the log is empty.
    #[must_use]
    pub fn last_index(&self) -> Index {
        self.start.index + self.entries.len() as Index
    }

    /// Returns the index and term of the last entry, or [`Log::start`] if the log is empty.
    #[must_use]
    pub fn last(&self) -> EntryId {
        self.entries
            .last()
            .map_or(self.start, |entry| EntryId { index: self.last_index(), term: entry.term })
    }

    /// Returns the entry at `index`, or `None` if it is compacted or beyond the end.
    #[must_use]
    pub fn get(&self, index: Index) -> Option<&Entry> {
        let offset = index.checked_sub(self.start.index)?.checked_sub(1)?;
        self.entries.get(usize::try_from(offset).ok()?)
    }

    /// Returns the term at `index`, or `None` if the index is before [`Log::start`] or beyond the
    /// end. Index 0 has term 0, as in Figure 2.
    #[must_use]
    pub fn term_at(&self, index: Index) -> Option<Term> {
        if index == self.start.index {
            return Some(self.start.term);
        }
        self.get(index).map(|entry| entry.term)
    }

    /// Returns the index and term of the entry before `index`, or `0@0` for index 1.
    ///
    /// # Panics
    /// Panics if the log does not know the term of that entry. A leader never triggers this: it
    /// only sends entries that follow its snapshot, and `nextIndex` never exceeds its last index
    /// plus one.
    #[must_use]
    pub fn before(&self, index: Index) -> EntryId {
        let index = index.saturating_sub(1);
        let term = self.term_at(index).expect("nextIndex is at most the last index + 1");
        EntryId { index, term }
    }

    /// Returns up to `max_entries` entries, starting at `index`.
    pub(crate) fn entries_from(&self, index: Index, max_entries: usize) -> Entries {
        let start = (index.max(1) - 1).saturating_sub(self.start.index);
        let start =
            usize::try_from(start).map_or(self.entries.len(), |at| at.min(self.entries.len()));
        let end = start.saturating_add(max_entries).min(self.entries.len());
        if start == end {
            return Entries::default();
        }
        self.entries.iter_from(start).take(end - start).copied().collect()
    }

    /// Iterates over the entries in order.
    pub fn entries(&self) -> impl DoubleEndedIterator<Item = &Entry> + ExactSizeIterator + Clone {
        self.entries.iter()
    }

    /// Iterates over the entries with their IDs.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (EntryId, &Entry)> + ExactSizeIterator {
        let first = self.start.index + 1;
        let numbered = self.entries.iter().enumerate();
        numbered.map(move |(offset, entry)| {
            (EntryId { index: first + offset as Index, term: entry.term }, entry)
        })
    }

    /// Returns whether both logs end with the same entry and match at every index that both still
    /// store.
    #[must_use]
    pub fn agrees_with(&self, other: &Self) -> bool {
        let (shorter, longer) =
            if self.entries.len() <= other.entries.len() { (self, other) } else { (other, self) };
        let extra = longer.entries.len() - shorter.entries.len();
        self.last() == other.last() && longer.entries.iter_from(extra).eq(shorter.entries.iter())
    }

    /// Appends an entry and returns its ID.
    pub fn push(&mut self, entry: Entry) -> EntryId {
        self.entries.push(entry);
        self.last()
    }

    /// Removes the entry at `index` and all that follow it.
    pub fn truncate_from(&mut self, index: Index) {
        let keep = index.saturating_sub(self.start.index + 1);
        self.entries.truncate(keep as usize);
    }

    /// Discards the entries up to and including `last`, which a snapshot now covers (§7). If the
    /// log does not contain `last`, discards all entries.
    pub fn compact(&mut self, last: EntryId) {
        let entries = if self.term_at(last.index) == Some(last.term) {
            let compacted = last.index - self.start.index;
            self.entries.iter_from(compacted as usize).copied().collect()
        } else {
            List::default()
        };
        *self = Self { start: last, entries };
    }
}

impl FromIterator<Entry> for Log {
    fn from_iter<I: IntoIterator<Item = Entry>>(entries: I) -> Self {
        Self { start: EntryId::default(), entries: entries.into_iter().collect() }
    }
}
