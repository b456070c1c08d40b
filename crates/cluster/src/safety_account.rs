//! The knowledge of the checks that goes along when a run goes on from another one.
//!
//! The whole account grows with the run. What can still be needed is small: links are made again from
//! the logs, so it is enough to say which log holds them.

use std::collections::BTreeMap;
use std::sync::Arc;

use list::List;
use raft::{Entry, EntryId, Index, Message, Payload, ServerId, ServerSet, Term};

use super::network::{Envelope, Origin};
use super::node::Node;
use super::safety::{Chain, Committed, DigestedEntry, Safety, Violation, next_link};

/// The latest terms of which it is known who was elected in them.
pub const MAX_ELECTED: usize = 1_000;

/// The most terms in which something was committed.
const MAX_COMMITS: usize = 100_000;

/// The knowledge that the checks take along.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct SafetyAccount {
    /// The elected leaders, ordered by term; at most the [`MAX_ELECTED`] latest.
    pub elected: Vec<(Term, ServerId)>,
    /// The entries that a leader has committed.
    pub committed: Held,
    /// In which term, up to which index, in their order; the last one reaches to the end of what is
    /// committed.
    pub committed_in: Vec<(Term, Index)>,
    /// The entries that somebody has applied.
    pub applied: Held,
}

/// The beginning of a log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Held {
    /// Whose log it is.
    pub by: ServerId,
    /// Up to which index.
    pub up_to: Index,
}

impl Default for Held {
    fn default() -> Self {
        Self { by: ServerId::new(1).expect("1 is a server's number"), up_to: 0 }
    }
}

/// Why the checks can't go on.
pub(super) enum AccountError {
    /// An account fits no log.
    Account,
    /// A property does not hold.
    Violation(Violation),
}

/// Where entries stand.
enum EntrySource<'a> {
    /// In a log.
    Log(&'a Node),
    /// In a message that a leader wrote.
    Envelope(&'a [Entry]),
}

/// The entries that a leader has sent, and the place before them. A forged message says nothing of any log.
fn sent_entries(envelope: &Envelope) -> Option<(EntryId, EntrySource<'_>)> {
    match (&envelope.message, envelope.origin) {
        (Message::AppendEntries(call), Origin::Sent(_)) => {
            Some((call.prev, EntrySource::Envelope(&call.entries)))
        }
        _ => None,
    }
}

/// Links for what nobody can tell any more, up to the end of a snapshot.
fn stand_in(last: EntryId) -> Chain {
    let mut chain = Chain::default();
    if let Some(at) = (last.index as usize).checked_sub(1) {
        let entry = Entry { term: last.term, payload: Payload::NoOp };
        let link = next_link(&mut chain, at, entry);
        chain.push(link);
    }
    chain
}

impl Safety {
    /// The part of all that has been seen that can still be needed.
    pub(super) fn account(&self, nodes: &[Node]) -> SafetyAccount {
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

    /// The log that holds most of these links.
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

    /// The checks of a run that begins with these servers.
    ///
    /// # Errors
    /// If the account fits no log, or a property does not hold.
    pub(super) fn resumed(
        nodes: &[Node],
        envelopes: &[Envelope],
        account: &SafetyAccount,
    ) -> Result<Self, AccountError> {
        let mut safety = Self::default();
        safety.take_logs(nodes, envelopes).map_err(AccountError::Violation)?;
        safety.take_elections(nodes, account)?;
        safety.take_commits(account).ok_or(AccountError::Account)?;
        let applied = safety.prefix(account.applied).ok_or(AccountError::Account)?;
        for (index, &link) in (1..).zip(applied.iter()) {
            safety.applied.push((account.applied.by, link));
            if let Payload::Command(session, _) = link.payload
                && safety.place_of(session).is_none()
            {
                safety.add_place(session, index);
            }
        }
        Ok(safety)
    }

    /// The logs, and what their snapshots stand for: what another log holds in its place, or a message
    /// that is under way, or else what nobody can tell any more.
    fn take_logs(&mut self, nodes: &[Node], envelopes: &[Envelope]) -> Result<(), Violation> {
        let logs = nodes.iter().map(|node| (node.persistent().log.start(), EntrySource::Log(node)));
        let mut sources: Vec<(EntryId, EntrySource<'_>)> =
            logs.chain(envelopes.iter().filter_map(sent_entries)).collect();
        // Who begins earlier knows what others have forgotten.
        sources.sort_by_key(|(start, _)| start.index);
        let mut in_flight: Vec<Chain> = Vec::new();
        for (start, source) in sources {
            let known = self.chain_up_to(start, &in_flight);
            match source {
                EntrySource::Log(node) => {
                    self.chains[node.id().slot()] = known.unwrap_or_else(|| stand_in(start));
                    let mut entries = node.persistent().log.iter();
                    entries.try_for_each(|(at, entry)| {
                        self.follow_log(node.id(), at, entry.payload)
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

    /// The entries that are known to stand before and at this place.
    fn chain_up_to(&self, last: EntryId, in_flight: &[Chain]) -> Option<Chain> {
        let Some(at) = (last.index as usize).checked_sub(1) else {
            return Some(Chain::default());
        };
        let holds = |chain: &&Chain| chain.get(at).is_some_and(|link| link.term == last.term);
        let mut chain = self.chains.iter().chain(in_flight).find(holds)?.clone();
        chain.truncate(at + 1);
        Some(chain)
    }

    fn take_elections(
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

    fn take_commits(&mut self, account: &SafetyAccount) -> Option<()> {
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
