//! A summary of the safety checker's state. The summary is carried over when a new run continues
//! from an existing one.
//!
//! The checker's full record grows with the run, but future checks need only a small part of it.
//! The checker stores logs as hash chains, which can be rebuilt from the servers' logs. The summary
//! therefore replaces each chain with a reference to a prefix of one server's log.

use std::collections::BTreeMap;
use std::sync::Arc;

use list::List;
use raft::{Entry, EntryId, Index, Message, Payload, ServerId, ServerSet, Term};

use super::safety::{Chain, Committed, DigestedEntry, Safety, Violation, next_link};
use crate::network::{Envelope, Origin};
use crate::node::Node;

/// The maximum number of terms whose leader is remembered.
pub const MAX_ELECTED: usize = 1_000;

/// The maximum number of commit ranges in a summary.
const MAX_COMMITS: usize = 100_000;

/// A summary of the safety checker's record, from which a new run can restore the checker.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct SafetySummary {
    /// The leaders of recent terms, ordered by term. At most [`MAX_ELECTED`] are kept.
    pub elected: Vec<(Term, ServerId)>,
    /// The committed entries.
    pub committed: LogPrefix,
    /// The terms in which the entries were committed, as consecutive ranges. Each pair is a term
    /// and the last index committed in it. The final range ends at the last committed entry.
    pub committed_in: Vec<(Term, Index)>,
    /// The entries that at least one server has applied.
    pub applied: LogPrefix,
}

/// A sequence of entries, identified as a prefix of one server's log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LogPrefix {
    /// The server whose log contains the entries.
    pub by: ServerId,
    /// The last index of the prefix.
    pub up_to: Index,
}

impl Default for LogPrefix {
    fn default() -> Self {
        Self { by: ServerId::new(1).expect("S1 is a valid server ID"), up_to: 0 }
    }
}

/// The reason the checker cannot be restored.
pub(crate) enum RestoreError {
    /// The summary is inconsistent with the logs.
    InconsistentSummary,
    /// The state violates a safety property.
    Violation(Violation),
}

/// A source of entries for rebuilding hash chains.
enum EntrySource<'a> {
    /// A server's log.
    Log(&'a Node),
    /// An `AppendEntries` request in flight.
    Envelope(&'a [Entry]),
}

/// Returns the entries in an `AppendEntries` and the entry that precedes them. Forged messages are
/// skipped, because they are not evidence of any log.
fn sent_entries(envelope: &Envelope) -> Option<(EntryId, EntrySource<'_>)> {
    match (&envelope.message, envelope.origin) {
        (Message::AppendEntries(request), Origin::Sent(_)) => {
            Some((request.prev, EntrySource::Envelope(&request.entries)))
        }
        _ => None,
    }
}

/// Returns a chain of placeholders for the entries that a snapshot covers, for use when those
/// entries are no longer known.
fn placeholder_chain(last: EntryId) -> Chain {
    let mut chain = Chain::default();
    if let Some(at) = (last.index as usize).checked_sub(1) {
        let entry = Entry { term: last.term, payload: Payload::NoOp };
        let link = next_link(&mut chain, at, entry);
        chain.push(link);
    }
    chain
}

impl Safety {
    /// Summarizes the part of the record that future checks may need.
    pub(crate) fn summarize(&self, nodes: &[Node]) -> SafetySummary {
        let lowest = nodes.iter().map(|node| node.persistent().current_term).min().unwrap_or(0);
        let elected = self.elected.iter().map(|(&term, elected)| (term, elected.leader));
        let before = self.earlier_leaders.iter().map(|(&term, &leader)| (term, leader));
        // `collect` would add another sort to the first download.
        let mut all = BTreeMap::new();
        all.extend(before.chain(elected).filter(|(term, _)| *term >= lowest));
        let excess = all.len().saturating_sub(MAX_ELECTED);
        let committed =
            self.longest_stored_prefix(self.committed.iter().map(|committed| committed.link));
        let mut committed_in: Vec<(Term, Index)> = Vec::new();
        for (index, committed) in (1..=committed.up_to).zip(self.committed.iter()) {
            match committed_in.last_mut() {
                Some((term, up_to)) if *term == committed.committed_in => *up_to = index,
                _ => committed_in.push((committed.committed_in, index)),
            }
        }
        let applied = self.longest_stored_prefix(self.applied.iter().map(|(_, link)| *link));
        SafetySummary {
            elected: all.into_iter().skip(excess).collect(),
            committed,
            committed_in,
            applied,
        }
    }

    /// Returns the longest prefix of these links that some server's log contains.
    fn longest_stored_prefix(
        &self,
        links: impl DoubleEndedIterator<Item = DigestedEntry> + ExactSizeIterator,
    ) -> LogPrefix {
        for (at, link) in links.enumerate().rev() {
            let contains =
                |chain: &Chain| chain.get(at).is_some_and(|stored| stored.digest == link.digest);
            let server =
                self.chains.iter().position(contains).and_then(|slot| ServerId::new(slot + 1));
            if let Some(server) = server {
                return LogPrefix { by: server, up_to: at as Index + 1 };
            }
        }
        LogPrefix::default()
    }

    /// Restores the checker for a run that starts with these nodes.
    ///
    /// # Errors
    /// Fails if the summary is inconsistent with the logs or a property is violated.
    pub(crate) fn restore(
        nodes: &[Node],
        envelopes: &[Envelope],
        summary: &SafetySummary,
    ) -> Result<Self, RestoreError> {
        let mut safety = Self::default();
        safety.restore_logs(nodes, envelopes).map_err(RestoreError::Violation)?;
        safety.restore_elections(nodes, summary)?;
        safety.restore_commits(summary).ok_or(RestoreError::InconsistentSummary)?;
        let applied = safety.chain_of(summary.applied).ok_or(RestoreError::InconsistentSummary)?;
        // An entry may be the retry of a command that is known only from a snapshot.
        let is_retry = |session, index| {
            let mut snapshots = nodes.iter().filter_map(|node| node.persistent().snapshot.as_ref());
            snapshots
                .any(|earlier| earlier.last.index < index && earlier.state.has_applied(session))
        };
        for (index, &link) in (1..).zip(applied.iter()) {
            safety.applied.push((summary.applied.by, link));
            if let Payload::Command(session, _) = link.payload
                && safety.applied_index(session).is_none()
                && !is_retry(session, index)
            {
                safety.record_applied_index(session, index);
            }
        }
        Ok(safety)
    }

    /// Rebuilds the hash chain of every log. Compacted entries are recovered from other logs or
    /// from messages in flight. Entries that cannot be recovered are replaced by placeholders.
    fn restore_logs(&mut self, nodes: &[Node], envelopes: &[Envelope]) -> Result<(), Violation> {
        let logs = nodes.iter().map(|node| (node.persistent().log.start(), EntrySource::Log(node)));
        let mut sources: Vec<(EntryId, EntrySource<'_>)> =
            logs.chain(envelopes.iter().filter_map(sent_entries)).collect();
        // Process the sources in order of their first index, so that by the time we reach a
        // compacted log, we have seen the sources that can supply its missing entries.
        crate::sort_by_key(&mut sources, |(start, _)| start.index);
        let mut in_flight: Vec<Chain> = Vec::new();
        for (start, source) in sources {
            let known = self.chain_up_to(start, &in_flight);
            match source {
                EntrySource::Log(node) => {
                    self.chains[node.id().slot()] =
                        known.unwrap_or_else(|| placeholder_chain(start));
                    let mut entries = node.persistent().log.iter();
                    entries.try_for_each(|(at, entry)| {
                        self.record_entry(node.id(), at, entry.payload)
                    })?;
                }
                EntrySource::Envelope(entries) => in_flight.extend(known.map(|mut chain| {
                    for &entry in entries {
                        let at = chain.len();
                        let link = next_link(&mut chain, at, entry);
                        chain.push(link);
                    }
                    chain
                })),
            }
        }
        Ok(())
    }

    /// Returns a known chain that ends with `last`, if there is one.
    fn chain_up_to(&self, last: EntryId, in_flight: &[Chain]) -> Option<Chain> {
        let Some(at) = (last.index as usize).checked_sub(1) else {
            return Some(Chain::default());
        };
        let contains = |chain: &&Chain| chain.get(at).is_some_and(|link| link.term == last.term);
        let mut chain = self.chains.iter().chain(in_flight).find(contains)?.clone();
        chain.truncate(at + 1);
        Some(chain)
    }

    fn restore_elections(
        &mut self,
        nodes: &[Node],
        summary: &SafetySummary,
    ) -> Result<(), RestoreError> {
        let servers: ServerSet = nodes.iter().map(Node::id).collect();
        let is_known = |(_, leader): &(Term, ServerId)| servers.contains(*leader);
        let is_in_order = summary.elected.is_sorted_by(|a, b| a.0 < b.0);
        if summary.elected.len() > MAX_ELECTED
            || !is_in_order
            || !summary.elected.iter().all(is_known)
        {
            return Err(RestoreError::InconsistentSummary);
        }
        let mut before = BTreeMap::new();
        before.extend(summary.elected.iter().copied());
        for node in nodes.iter().filter(|node| node.is_leader()) {
            let (id, term) = (node.id(), node.persistent().current_term);
            if let Some(first) = before.insert(term, id).filter(|first| *first != id) {
                return Err(RestoreError::Violation(Violation::TwoLeaders {
                    term,
                    first,
                    second: id,
                }));
            }
            self.add_elected(term, id);
        }
        before.retain(|term, _| !self.elected.contains_key(term));
        self.earlier_leaders = Arc::new(before);
        Ok(())
    }

    fn restore_commits(&mut self, summary: &SafetySummary) -> Option<()> {
        let links = self.chain_of(summary.committed)?;
        let ranges = &summary.committed_in;
        let is_in_order = ranges.is_sorted_by(|a, b| a.1 < b.1);
        let end = ranges.last().map_or(0, |&(_, up_to)| up_to);
        if ranges.len() > MAX_COMMITS || !is_in_order || end != summary.committed.up_to {
            return None;
        }
        let mut ranges = ranges.iter().peekable();
        for (index, &link) in (1..).zip(links.iter()) {
            ranges.next_if(|&&(_, up_to)| up_to < index);
            let &&(committed_in, _) = ranges.peek()?;
            self.committed.push(Committed { link, committed_in });
        }
        Some(())
    }

    fn chain_of(&self, prefix: LogPrefix) -> Option<List<DigestedEntry>> {
        let mut chain = self.chains[prefix.by.slot()].clone();
        let len = usize::try_from(prefix.up_to).ok().filter(|&len| len <= chain.len())?;
        chain.truncate(len);
        Some(chain)
    }
}
