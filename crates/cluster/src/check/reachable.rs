//! Checks whether any run of Raft could produce the servers' terms, votes and logs (Figure 3, §5.2,
//! §5.4.1).
//!
//! Only a term's leader creates entries of that term. Whatever precedes those entries in a log must
//! therefore be the log that the leader had when it was elected. For each term, the check looks for
//! a server that could have campaigned with that log, and for a majority that could have voted for
//! that server.
//!
//! The check never rejects a reachable state, because it assumes that anything unknown is possible.
//! For example, a server with no recorded vote may have voted for any candidate. People who write a
//! state by hand focus on the logs and often omit the terms, so every server is also assumed to
//! have seen the highest term that appears in any log.

use raft::{
    BrokenRules, Configuration, EntryId, Log, Persistent, ServerId, ServerSet, Term, is_up_to_date,
};

use crate::node::Node;

/// The reason no run of Raft can reach a state.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unreachable {
    /// The logs disagree on which entry precedes this term's first entry, so the term must have had
    /// two leaders (Election Safety, Figure 3).
    TwoLeaders(Term),
    /// This term has entries, but the recorded votes rule out a majority for every candidate
    /// (§5.2).
    NoPossibleMajority(Term),
    /// Every server that could have led this term is missing some of the term's entries, although a
    /// leader never deletes its own entries (Leader Append-Only, Figure 3).
    LeaderLostEntries(Term),
    /// A majority had more up-to-date logs than any server that could have won this term's election
    /// (§5.4.1).
    LogsAhead(Term),
    /// This server voted for a server that voted for someone else in the same term. That is
    /// impossible, because a candidate always votes for itself (§5.2).
    NoSuchCandidate(ServerId),
}

/// Returns why no run can reach the persistent states of these nodes, or `None` if the check finds
/// no contradiction.
pub(crate) fn reason_unreachable(nodes: &[Node], broken: BrokenRules) -> Option<Unreachable> {
    let states: Vec<&Persistent> = nodes.iter().map(Node::persistent).collect();
    let has_configuration =
        |log: &Log| log.entries().any(|entry| entry.payload.members().is_some());
    let is_unsupported = |persistent: &&Persistent| {
        persistent.snapshot.is_some() || has_configuration(&persistent.log)
    };
    if states.iter().any(is_unsupported) || !broken.is_empty() {
        return None;
    }
    let entries = states.iter().flat_map(|persistent| persistent.log.entries());
    let max_log_term = entries.map(|entry| entry.term).max().unwrap_or(0);
    let states = PersistentStates { states, members: ServerSet::first(nodes.len()), max_log_term };
    let terms = states.terms_with_entries();
    let invalid_term = terms.into_iter().find_map(|term| states.check_term(term));
    invalid_term.or_else(|| states.vote_for_non_candidate())
}

/// The persistent states of all servers, indexed by [`ServerId::slot`].
struct PersistentStates<'a> {
    states: Vec<&'a Persistent>,
    members: ServerSet,
    /// The highest term that appears in any log.
    max_log_term: Term,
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

    /// Checks that some server could have been the leader that created this term's entries. Returns
    /// the contradiction if none could.
    fn check_term(&self, term: Term) -> Option<Unreachable> {
        let bases =
            self.states.iter().filter_map(|persistent| entry_before_term(&persistent.log, term));
        let mut bases: Vec<EntryId> = bases.collect();
        bases.dedup();
        let &[base] = bases.as_slice() else {
            return Some(Unreachable::TwoLeaders(term));
        };
        let may_have_won = |candidate: &ServerId| {
            let may_vote = |voter: &ServerId| self.may_have_voted(*voter, *candidate, term);
            may_vote(candidate) && self.is_majority(self.members.iter().filter(may_vote))
        };
        let possible_winners: Vec<ServerId> = self.members.iter().filter(may_have_won).collect();
        if possible_winners.is_empty() {
            return Some(Unreachable::NoPossibleMajority(term));
        }
        let keeps_entries = |leader: &ServerId| self.may_have_created_entries(*leader, term);
        let leaders: Vec<ServerId> = possible_winners.into_iter().filter(keeps_entries).collect();
        if leaders.is_empty() {
            return Some(Unreachable::LeaderLostEntries(term));
        }
        let passes_election_restriction = |leader: &ServerId| {
            let may_vote = |voter: &ServerId| {
                self.may_have_voted(*voter, *leader, term)
                    && (voter == leader || self.may_have_been_behind(*voter, base, term))
            };
            self.is_majority(self.members.iter().filter(may_vote))
        };
        (!leaders.iter().any(passes_election_restriction)).then_some(Unreachable::LogsAhead(term))
    }

    /// Returns whether `voter` may have voted for `candidate` in `term`. A server only remembers
    /// how it voted in its current term (§5.2).
    fn may_have_voted(&self, voter: ServerId, candidate: ServerId, term: Term) -> bool {
        let Persistent { current_term, voted_for, .. } = self.of(voter);
        *current_term != term || voted_for.is_none_or(|voted_for| voted_for == candidate)
    }

    /// Returns whether `leader` may have created this term's entries. If it did, it still has all
    /// of them, unless a later leader overwrote its log (Figure 3).
    fn may_have_created_entries(&self, leader: ServerId, term: Term) -> bool {
        let last_of = |log: &Log| last_index_of_term(log, term);
        let last = self.states.iter().filter_map(|persistent| last_of(&persistent.log)).max();
        last_of(&self.of(leader).log) == last || self.may_have_followed_later_leader(leader, term)
    }

    /// Returns whether the election restriction (§5.4.1) could have allowed `voter` to vote in this
    /// term for a candidate whose last entry was `base`. The voter's log may be more up-to-date
    /// than that by now. The vote was still possible if the voter could have received its log
    /// afterward, from this term's leader or a later one.
    fn may_have_been_behind(&self, voter: ServerId, base: EntryId, term: Term) -> bool {
        let last = self.of(voter).log.last();
        last.term >= term
            || is_up_to_date(base, last)
            || self.may_have_followed_later_leader(voter, term)
    }

    /// Returns whether the server may have received its log from the leader of a later term. That
    /// is possible in two cases. In the first, some later term has no surviving entries, so we know
    /// nothing about the log of that term's leader. In the second, some log contains this server's
    /// entire log as well as an entry from a later term.
    fn may_have_followed_later_leader(&self, server: ServerId, term: Term) -> bool {
        let highest_term_of =
            |server: ServerId| self.of(server).current_term.max(self.max_log_term);
        let is_in_later_term = |server: &ServerId| highest_term_of(*server) > term;
        if !is_in_later_term(&server)
            || !self.is_majority(self.members.iter().filter(is_in_later_term))
        {
            return false;
        }
        let later_terms = term + 1..=highest_term_of(server);
        let surviving_terms =
            self.terms_with_entries().into_iter().filter(|term| later_terms.contains(term));
        let last = self.of(server).log.last();
        let contains_log = |persistent: &&Persistent| {
            let has_later_entry =
                persistent.log.entries().any(|entry| later_terms.contains(&entry.term));
            has_later_entry && persistent.log.term_at(last.index) == Some(last.term)
        };
        (surviving_terms.count() as Term) < highest_term_of(server) - term
            || (last.index > 0 && self.states.iter().any(contains_log))
    }

    /// Finds a vote for a server that cannot have been a candidate. A candidate always votes for
    /// itself (§5.2), so a server that voted for someone else was not a candidate in that term.
    fn vote_for_non_candidate(&self) -> Option<Unreachable> {
        let is_invalid = |voter: &ServerId| {
            let Persistent { current_term, voted_for, .. } = self.of(*voter);
            voted_for.is_some_and(|it| !self.may_have_voted(it, it, *current_term))
        };
        self.members.iter().find(is_invalid).map(Unreachable::NoSuchCandidate)
    }
}

/// Returns the entry that precedes the first entry of this term.
fn entry_before_term(log: &Log, term: Term) -> Option<EntryId> {
    let (first, _) = log.iter().find(|(id, _)| id.term == term)?;
    Some(log.before(first.index))
}

/// Returns the index of the last entry of this term.
fn last_index_of_term(log: &Log, term: Term) -> Option<u64> {
    log.iter().rev().find(|(id, _)| id.term == term).map(|(id, _)| id.index)
}
