//! The summary of the safety checker that carries over when a run continues from another.
//!
//! The checker's full record grows with the run, but little of it is still needed. Hash chains can
//! be rebuilt from the logs, so the summary only names the log that contains them.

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

/// A summary of the safety checker's record, from which a new run can restore it.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct SafetyAccount {
    /// The leaders of the latest [`MAX_ELECTED`] terms or fewer, ordered by term.
    pub elected: Vec<(Term, ServerId)>,
    /// The committed entries.
    pub committed: Held,
    /// Consecutive commit ranges, each with its term and last index. The final range ends at the
    /// last committed entry.
    pub committed_in: Vec<(Term, Index)>,
    /// The entries that at least one server has applied.
    pub applied: Held,
}

/// A prefix of one server's log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Held {
    /// The server.
    pub by: ServerId,
    /// The last index of the prefix.
    pub up_to: Index,
}

impl Default for Held {
    fn default() -> Self {
        Self { by: ServerId::new(1).expect("1 is a server's number"), up_to: 0 }
    }
}

/// The reason the checker cannot be restored.
pub(crate) enum AccountError {
    /// The summary is inconsistent with the logs.
    Account,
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

/// Returns a chain of placeholders for a snapshot whose entries are no longer known.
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
    /// Summarizes the part of the record that future checks can still need.
    pub(crate) fn account(&self, nodes: &[Node]) -> SafetyAccount {
        let lowest = nodes.iter().map(|node| node.persistent().current_term).min().unwrap_or(0);
        let elected = self.elected.iter().map(|(&term, elected)| (term, elected.leader));
        let before = self.elected_before.iter().map(|(&term, &leader)| (term, leader));
        let all: BTreeMap<Term, ServerId> =
            before.chain(elected).filter(|(term, _)| *term >= lowest).collect();
        let too_many = all.len().saturating_sub(MAX_ELECTED);
        let committed = self.held(self.committed.iter().map(|committed| committed.link));
        let mut committed_in: Vec<(Term, Index)> = Vec::new();
        for (index, committed) in (1..=committed.up_to).zip(self.committed.iter()) {
            match committed_in.last_mut() {
                Some((term, up_to)) if *term == committed.committed_in => *up_to = index,
                _ => committed_in.push((committed.committed_in, index)),
            }
        }
        let applied = self.held(self.applied.iter().map(|(_, link)| *link));
        SafetyAccount {
            elected: all.into_iter().skip(too_many).collect(),
            committed,
            committed_in,
            applied,
        }
    }

    /// Returns the log that contains the longest prefix of these links.
    fn held(
        &self,
        links: impl DoubleEndedIterator<Item = DigestedEntry> + ExactSizeIterator,
    ) -> Held {
        for (at, link) in links.enumerate().rev() {
            let holds =
                |chain: &Chain| chain.get(at).is_some_and(|held| held.digest == link.digest);
            let by = self.chains.iter().position(holds).and_then(|slot| ServerId::new(slot + 1));
            if let Some(by) = by {
                return Held { by, up_to: at as Index + 1 };
            }
        }
        Held::default()
    }

    /// Restores the checker for a run that starts with these nodes.
    ///
    /// # Errors
    /// Fails if the summary is inconsistent with the logs or a property is violated.
    pub(crate) fn resumed(
        nodes: &[Node],
        envelopes: &[Envelope],
        account: &SafetyAccount,
    ) -> Result<Self, AccountError> {
        let mut safety = Self::default();
        safety.restore_logs(nodes, envelopes).map_err(AccountError::Violation)?;
        safety.restore_elections(nodes, account)?;
        safety.restore_commits(account).ok_or(AccountError::Account)?;
        let applied = safety.prefix(account.applied).ok_or(AccountError::Account)?;
        for (index, &link) in (1..).zip(applied.iter()) {
            safety.applied.push((account.applied.by, link));
            if let Payload::Command(session, _) = link.payload
                && safety.applied_index(session).is_none()
            {
                safety.record_applied_index(session, index);
            }
        }
        Ok(safety)
    }

    /// Rebuilds the hash chain of every log. Compacted entries are recovered from other logs or
    /// from messages in flight, and replaced by placeholders if neither has them.
    fn restore_logs(&mut self, nodes: &[Node], envelopes: &[Envelope]) -> Result<(), Violation> {
        let logs = nodes.iter().map(|node| (node.persistent().log.start(), EntrySource::Log(node)));
        let mut sources: Vec<(EntryId, EntrySource<'_>)> =
            logs.chain(envelopes.iter().filter_map(sent_entries)).collect();
        // Sources that start earlier supply the entries that later ones have compacted.
        sources.sort_by_key(|(start, _)| start.index);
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
        let holds = |chain: &&Chain| chain.get(at).is_some_and(|link| link.term == last.term);
        let mut chain = self.chains.iter().chain(in_flight).find(holds)?.clone();
        chain.truncate(at + 1);
        Some(chain)
    }

    fn restore_elections(
        &mut self,
        nodes: &[Node],
        account: &SafetyAccount,
    ) -> Result<(), AccountError> {
        let servers: ServerSet = nodes.iter().map(Node::id).collect();
        let is_known = |(_, leader): &(Term, ServerId)| servers.contains(*leader);
        let is_in_order = account.elected.is_sorted_by(|one, other| one.0 < other.0);
        if account.elected.len() > MAX_ELECTED
            || !is_in_order
            || !account.elected.iter().all(is_known)
        {
            return Err(AccountError::Account);
        }
        let mut before: BTreeMap<Term, ServerId> = account.elected.iter().copied().collect();
        for node in nodes.iter().filter(|node| node.is_leader()) {
            let (id, term) = (node.id(), node.persistent().current_term);
            if let Some(first) = before.insert(term, id).filter(|first| *first != id) {
                return Err(AccountError::Violation(Violation::TwoLeaders {
                    term,
                    first,
                    second: id,
                }));
            }
            self.add_elected(term, id);
        }
        before.retain(|term, _| !self.elected.contains_key(term));
        self.elected_before = Arc::new(before);
        Ok(())
    }

    fn restore_commits(&mut self, account: &SafetyAccount) -> Option<()> {
        let links = self.prefix(account.committed)?;
        let runs = &account.committed_in;
        let in_order = runs.is_sorted_by(|one, other| one.1 < other.1);
        let end = runs.last().map_or(0, |&(_, up_to)| up_to);
        if runs.len() > MAX_COMMITS || !in_order || end != account.committed.up_to {
            return None;
        }
        let mut runs = runs.iter().peekable();
        for (index, &link) in (1..).zip(links.iter()) {
            runs.next_if(|&&(_, up_to)| up_to < index);
            let &&(committed_in, _) = runs.peek()?;
            self.committed.push(Committed { link, committed_in });
        }
        Some(())
    }

    fn prefix(&self, held: Held) -> Option<List<DigestedEntry>> {
        let mut chain = self.chains[held.by.slot()].clone();
        let len = usize::try_from(held.up_to).ok().filter(|&len| len <= chain.len())?;
        chain.truncate(len);
        Some(chain)
    }
}
