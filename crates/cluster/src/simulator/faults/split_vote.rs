//! Forces a split vote, using only simultaneous timeouts and delayed messages.
//!
//! Several election timers expire together, so those servers become candidates in the same term.
//! The remaining voters are divided evenly among the candidates, and each voter receives the
//! `RequestVote` of its assigned candidate first. If one more vote would give any of the candidates
//! a majority, the voters that are left over get no candidate. All requests to those voters are
//! held back until the term is over. The servers themselves follow the protocol as usual.

use raft::{MAX_SERVERS, Message, RequestVote, Server, ServerId, ServerSet, Term, is_up_to_date};

use crate::network::{Envelope, Network};
use crate::node::Node;
use crate::rejection::Rejection;

/// The maximum number of timeouts that we force on one candidate. Each timeout increments its term,
/// so a candidate that is behind needs several to reach the term of the split vote.
const MAX_TIMEOUTS: Term = 10;

/// A forced split vote in progress.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SplitVote {
    /// The term that must end without a leader.
    pub term: Term,
    /// The candidates in that term.
    pub candidates: ServerSet,
    /// For each voter, the candidate whose request it receives first. `None` means that the voter
    /// receives no request until the term is over.
    pub first_candidate: [Option<ServerId>; MAX_SERVERS],
}

impl SplitVote {
    /// Chooses the candidates and assigns the voters to them.
    ///
    /// # Errors
    /// Fails if a split vote cannot be forced in the cluster's current state.
    pub(crate) fn plan(
        nodes: &[Node],
        network: &Network,
        members: ServerSet,
        pre_vote: bool,
    ) -> Result<Self, Rejection> {
        if members.len() == 1 {
            return Err(Rejection::SplitVoteAlone);
        }
        // In a joint configuration, `members` is C-old. A candidate that lacks a majority of C-old
        // cannot win, so C-new can be ignored.
        let majority = members.majority();
        let voters = largest_connected_group(nodes, network, members);
        if voters.len() < majority {
            return Err(Rejection::SplitVoteNoMajority);
        }
        // Servers that are in contact with a leader deny pre-votes, so no election would start.
        if pre_vote && voters.iter().any(|voter| nodes[voter.slot()].is_leader()) {
            return Err(Rejection::SplitVotePreVote);
        }
        let term_of = |server: ServerId| nodes[server.slot()].persistent().current_term;
        let highest_term = voters.iter().map(term_of).max().unwrap_or(0);
        let candidates = choose_candidates(nodes, voters, highest_term, majority)?;
        let mut split =
            Self { term: highest_term + 1, candidates, first_candidate: Default::default() };
        split.assign_voters(nodes, voters, majority - 1);
        Ok(split)
    }

    /// Returns how many timeouts a candidate in `current_term` needs to reach the split vote's
    /// term.
    pub(crate) fn timeouts_needed(&self, current_term: Term) -> Term {
        self.term.saturating_sub(current_term)
    }

    /// Assigns the voters to candidates so that no candidate gets more than `max_votes` votes. For
    /// each voter, we prefer the candidates whose logs are at least as up-to-date as the voter's.
    /// Among those, we pick the one with the fewest votes so far.
    fn assign_voters(&mut self, nodes: &[Node], voters: ServerSet, max_votes: usize) {
        let last_of = |server: ServerId| nodes[server.slot()].persistent().log.last();
        let mut vote_counts = [0; MAX_SERVERS];
        for candidate in self.candidates.iter() {
            vote_counts[candidate.slot()] = 1;
        }
        for voter in voters.iter().filter(|&voter| !self.candidates.contains(voter)) {
            let below_limit = self
                .candidates
                .iter()
                .filter(|candidate| vote_counts[candidate.slot()] < max_votes);
            let best = below_limit.min_by_key(|&candidate| {
                let would_deny = !is_up_to_date(last_of(candidate), last_of(voter));
                (would_deny, vote_counts[candidate.slot()], candidate)
            });
            if let Some(candidate) = best {
                vote_counts[candidate.slot()] += 1;
                self.first_candidate[voter.slot()] = Some(candidate);
            }
        }
    }

    /// Returns whether a message must be held back. We hold back only `RequestVote` messages for
    /// the term of the split vote, and only if the receiver can still vote in that term. A request
    /// from the receiver's assigned candidate is never held back.
    pub(crate) fn holds_back(&self, envelope: &Envelope, nodes: &[Node]) -> bool {
        let Message::RequestVote(RequestVote { term, .. }) = envelope.message else {
            return false;
        };
        let voter = nodes[envelope.to.slot()].persistent();
        let may_vote = voter.current_term < self.term
            || (voter.current_term == self.term && voter.voted_for.is_none());
        term == self.term
            && may_vote
            && self.first_candidate[envelope.to.slot()] != Some(envelope.from)
    }
}

/// Returns the largest group of running voters that can all reach each other. The search is greedy,
/// so it may miss a larger group.
fn largest_connected_group(nodes: &[Node], network: &Network, members: ServerSet) -> ServerSet {
    let up: ServerSet = nodes.iter().filter(|node| node.is_up()).map(Node::id).collect();
    let up = up.intersection(members);
    let connected = |a, b| !network.is_cut(a, b) && !network.is_cut(b, a);
    let group_of = |first: ServerId| {
        up.iter().fold(ServerSet::from_iter([first]), |mut group, server| {
            if group.iter().all(|member| connected(member, server)) {
                group.insert(server);
            }
            group
        })
    };
    up.iter().map(group_of).rev().max_by_key(|group| group.len()).unwrap_or_default()
}

/// Chooses just enough candidates to split the votes so that none of them gets a majority. We
/// prefer the servers with the highest terms, and then those with the most up-to-date logs.
fn choose_candidates(
    nodes: &[Node],
    voters: ServerSet,
    highest_term: Term,
    majority: usize,
) -> Result<ServerSet, Rejection> {
    let needed = (2..=voters.len()).find(|count| voters.len().div_ceil(*count) < majority);
    let mut eligible: Vec<&Node> = voters
        .iter()
        .map(|voter| &nodes[voter.slot()])
        .filter(|node| !node.is_leader() && node.up().is_some_and(Server::may_campaign))
        .filter(|node| highest_term - node.persistent().current_term < MAX_TIMEOUTS)
        .collect();
    crate::sort_by_key(&mut eligible, |node| {
        let last = node.persistent().log.last();
        (std::cmp::Reverse((node.persistent().current_term, last.term, last.index)), node.id())
    });
    if eligible.is_empty() {
        return Err(Rejection::SplitVoteNoCandidate);
    }
    // `needed` is at least 2, because a single candidate would win. Servers in older terms are
    // chosen last, because they need several timeouts to reach the term of the split vote.
    let count = needed.unwrap_or(voters.len());
    Ok(eligible.iter().take(count).map(|node| node.id()).collect())
}
