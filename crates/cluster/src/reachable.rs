//! Whether a cluster's state can come about: what Raft's claims say of terms, votes and logs that
//! servers have written down (Figure 3, §5.2, §5.4.1).
//!
//! The server that created the entries of a term was its elected leader. The entries show its log
//! when it campaigned: everything before the first of them. So for each term there must be a server
//! that can have campaigned with that log, and a majority that can have voted for it.
//!
//! A cluster said to be impossible really is: what isn't known counts as possible. A vote that is left
//! out may have gone to anybody; and a server whose term lies behind the newest entry counts as one
//! that has heard of it, for whoever writes a state down thinks of the logs.

use raft::{Configuration, EntryId, Log, Persistent, ServerId, ServerSet, Term, is_up_to_date};

use super::{Cluster, Node};

/// Which of Raft's claims a cluster's state breaks.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unreachable {
    /// Entries of this term begin at two places: two servers led it (Election Safety, Figure 3).
    TwoLeaders(Term),
    /// Entries of this term are there, and its votes went to too many candidates (§5.2).
    VotesElsewhere(Term),
    /// Every possible leader of this term lacks entries that it created (Leader Append-Only, Figure 3).
    LeaderLostEntries(Term),
    /// A majority had logs that were ahead of the one with which this term was won (§5.4.1).
    LogsAhead(Term),
    /// This server's vote went to somebody who voted for another in that term (§5.2).
    NoSuchCandidate(ServerId),
}

impl Cluster {
    /// Which of Raft's claims the persistent states break, so that no run leads to them; `None` if that can't
    /// be said. Logs that don't match are not looked for: that property falls at once.
    ///
    /// Where members have changed, or rules are broken, nothing is said.
    #[must_use]
    pub fn reason_unreachable(&self) -> Option<Unreachable> {
        let states: Vec<&Persistent> = self.nodes().iter().map(Node::persistent).collect();
        let names_members =
            |log: &Log| log.entries().any(|entry| entry.payload.members().is_some());
        let is_beyond = |persistent: &&Persistent| {
            persistent.snapshot.is_some() || names_members(&persistent.log)
        };
        if states.iter().any(is_beyond) || !self.settings().raft.broken.is_empty() {
            return None;
        }
        let entries = states.iter().flat_map(|persistent| persistent.log.entries());
        let newest = entries.map(|entry| entry.term).max().unwrap_or(0);
        let states = PersistentStates { states, members: self.servers(), newest };
        let terms = states.terms_with_entries();
        let by_term = terms.into_iter().find_map(|term| states.reason_against_term(term));
        by_term.or_else(|| states.vote_for_nobody())
    }
}

/// The persistent states of all servers, by [`ServerId::slot`].
struct PersistentStates<'a> {
    states: Vec<&'a Persistent>,
    members: ServerSet,
    /// The term of the newest entry.
    newest: Term,
}

impl PersistentStates<'_> {
    fn of(&self, server: ServerId) -> &Persistent {
        self.states[server.slot()]
    }

    fn terms_with_entries(&self) -> Vec<Term> {
        let logs = self.states.iter().flat_map(|persistent| persistent.log.entries());
        let mut terms: Vec<Term> = logs.map(|entry| entry.term).collect();
        terms.sort_unstable();
        terms.dedup();
        terms
    }

    fn is_majority(&self, servers: impl Iterator<Item = ServerId>) -> bool {
        Configuration::simple(self.members).has_quorum(servers.collect(), Default::default())
    }

    /// Why this term can't have had the leader that made its entries.
    fn reason_against_term(&self, term: Term) -> Option<Unreachable> {
        let bases = self.states.iter().filter_map(|persistent| place_before(&persistent.log, term));
        let mut bases: Vec<EntryId> = bases.collect();
        bases.sort_unstable();
        bases.dedup();
        let &[base] = bases.as_slice() else {
            return Some(Unreachable::TwoLeaders(term));
        };
        let elected = |candidate: &ServerId| {
            let may_vote = |voter: &ServerId| self.may_have_voted(*voter, *candidate, term);
            may_vote(candidate) && self.is_majority(self.members.iter().filter(may_vote))
        };
        let elected: Vec<ServerId> = self.members.iter().filter(elected).collect();
        if elected.is_empty() {
            return Some(Unreachable::VotesElsewhere(term));
        }
        let keeps_entries = |leader: &ServerId| self.may_have_made_entries(*leader, term);
        let leaders: Vec<ServerId> = elected.into_iter().filter(keeps_entries).collect();
        if leaders.is_empty() {
            return Some(Unreachable::LeaderLostEntries(term));
        }
        let is_up_to_date = |leader: &ServerId| {
            let may_vote = |voter: &ServerId| {
                self.may_have_voted(*voter, *leader, term)
                    && (voter == leader || self.may_have_been_behind(*voter, base, term))
            };
            self.is_majority(self.members.iter().filter(may_vote))
        };
        (!leaders.iter().any(is_up_to_date)).then_some(Unreachable::LogsAhead(term))
    }

    /// §5.2: a vote is for one term; what was written down for an earlier one is gone.
    fn may_have_voted(&self, voter: ServerId, candidate: ServerId, term: Term) -> bool {
        let Persistent { current_term, voted_for, .. } = self.of(voter);
        *current_term != term || voted_for.is_none_or(|voted_for| voted_for == candidate)
    }

    /// Figure 3: a leader removes nothing from its log, and nobody else does in its term.
    fn may_have_made_entries(&self, leader: ServerId, term: Term) -> bool {
        let last_of = |log: &Log| last_of_term(log, term);
        let last = self.states.iter().filter_map(|persistent| last_of(&persistent.log)).max();
        last_of(&self.of(leader).log) == last || self.may_have_followed_later(leader, term)
    }

    /// §5.4.1: whether the voter's log can have been no more up to date than one that ended here,
    /// when the leader of this term asked. It can have got the entries that it has now only from
    /// that leader or a later one.
    fn may_have_been_behind(&self, voter: ServerId, base: EntryId, term: Term) -> bool {
        let last = self.of(voter).log.last();
        last.term >= term || is_up_to_date(base, last) || self.may_have_followed_later(voter, term)
    }

    /// Whether the server can have its log from a leader of a later term: one that made entries and
    /// had these, or one of whom nothing is left.
    fn may_have_followed_later(&self, server: ServerId, term: Term) -> bool {
        let latest_of = |server: ServerId| self.of(server).current_term.max(self.newest);
        let went_on = |server: &ServerId| latest_of(*server) > term;
        if !went_on(&server) || !self.is_majority(self.members.iter().filter(went_on)) {
            return false;
        }
        let later = term + 1..=latest_of(server);
        let known = self.terms_with_entries().into_iter().filter(|term| later.contains(term));
        let last = self.of(server).log.last();
        let had_these = |persistent: &&Persistent| {
            let made_later = persistent.log.entries().any(|entry| later.contains(&entry.term));
            made_later && persistent.log.term_at(last.index) == Some(last.term)
        };
        (known.count() as Term) < latest_of(server) - term
            || (last.index > 0 && self.states.iter().any(had_these))
    }

    /// §5.2: who gets a vote has stood in that term, and voted for itself.
    fn vote_for_nobody(&self) -> Option<Unreachable> {
        let is_off = |voter: &ServerId| {
            let Persistent { current_term, voted_for, .. } = self.of(*voter);
            voted_for.is_some_and(|it| !self.may_have_voted(it, it, *current_term))
        };
        self.members.iter().find(is_off).map(Unreachable::NoSuchCandidate)
    }
}

/// The place before the first entry of this term.
fn place_before(log: &Log, term: Term) -> Option<EntryId> {
    let (first, _) = log.iter().find(|(id, _)| id.term == term)?;
    Some(log.before(first.index))
}

/// The index of the last entry of this term.
fn last_of_term(log: &Log, term: Term) -> Option<u64> {
    log.iter().rev().find(|(id, _)| id.term == term).map(|(id, _)| id.index)
}
