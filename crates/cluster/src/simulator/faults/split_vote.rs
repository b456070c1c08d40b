//! Forces a split vote, using only simultaneous timeouts and delayed messages.
//!
//! Several election timers expire together, so those servers become candidates in the same term.
//! The remaining voters are divided evenly among the candidates, and each voter receives the
//! `RequestVote` of its assigned candidate first. If a voter would give some candidate a majority,
//! all requests to that voter are held back until the term is over. The servers themselves follow
//! the protocol as usual.

use raft::{MAX_SERVERS, Message, RequestVote, Server, ServerId, ServerSet, Term, is_up_to_date};

use crate::network::{Envelope, Network};
use crate::node::Node;
use crate::rejection::Refusal;

/// The maximum number of times that a lagging candidate is made to time out. Each timeout advances
/// it by one term toward the term of the split vote.
const MAX_TIMEOUTS: Term = 10;

/// A forced split vote in progress.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SplitVote {
    /// The term that must end without a leader.
    pub term: Term,
    /// The candidates of the term.
    pub candidates: ServerSet,
    /// For each voter, the candidate whose request it receives first. A voter with `None` receives
    /// no request until the term is over.
    pub first_caller: [Option<ServerId>; MAX_SERVERS],
}

impl SplitVote {
    /// Chooses the candidates and assigns the voters to them.
    ///
    /// # Errors
    /// Returns the reason a split vote is impossible in this state.
    pub(crate) fn plan(
        nodes: &[Node],
        network: &Network,
        members: ServerSet,
        pre_vote: bool,
    ) -> Result<Self, Refusal> {
        if members.len() == 1 {
            return Err(Refusal::SplitVoteAlone);
        }
        // In a joint configuration, `members` is C-old. A candidate that lacks a majority of C-old
        // cannot win, so C-new can be ignored.
        let majority = members.majority();
        let voters = largest_connected(nodes, network, members);
        if voters.len() < majority {
            return Err(Refusal::SplitVoteNoMajority);
        }
        // Servers that hear from a leader deny pre-votes, so no election would start.
        if pre_vote && voters.iter().any(|voter| nodes[voter.slot()].is_leader()) {
            return Err(Refusal::SplitVotePreVote);
        }
        let term_of = |server: ServerId| nodes[server.slot()].persistent().current_term;
        let latest = voters.iter().map(term_of).max().unwrap_or(0);
        let candidates = choose_candidates(nodes, voters, latest, majority)?;
        let mut split = Self { term: latest + 1, candidates, first_caller: Default::default() };
        split.assign_voters(nodes, voters, majority - 1);
        Ok(split)
    }

    /// Returns how many timeouts a candidate in `current_term` needs to reach the split vote's
    /// term.
    pub(crate) fn timeouts_needed(&self, current_term: Term) -> Term {
        self.term.saturating_sub(current_term)
    }

    /// Assigns each voter to the candidate with the fewest votes, up to `max_votes` each. Prefers
    /// candidates whose logs the voter would accept.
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
                self.first_caller[voter.slot()] = Some(candidate);
            }
        }
    }

    /// Returns whether a message must be held back. This applies to a `RequestVote` for the term of
    /// the split vote, if its receiver has not voted yet and is not assigned to the sender.
    pub(crate) fn holds_back(&self, envelope: &Envelope, nodes: &[Node]) -> bool {
        let Message::RequestVote(RequestVote { term, .. }) = envelope.message else {
            return false;
        };
        let voter = nodes[envelope.to.slot()].persistent();
        let may_vote = voter.current_term < self.term
            || (voter.current_term == self.term && voter.voted_for.is_none());
        term == self.term
            && may_vote
            && self.first_caller[envelope.to.slot()] != Some(envelope.from)
    }
}

/// Returns the largest group of running voters that can all reach each other. The search is greedy,
/// so it may miss a larger group.
fn largest_connected(nodes: &[Node], network: &Network, members: ServerSet) -> ServerSet {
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

/// Chooses just enough candidates that none gets a majority, preferring the latest terms and the
/// most up-to-date logs.
fn choose_candidates(
    nodes: &[Node],
    voters: ServerSet,
    latest: Term,
    majority: usize,
) -> Result<ServerSet, Refusal> {
    let needed = (2..=voters.len()).find(|count| voters.len().div_ceil(*count) < majority);
    let mut eligible: Vec<&Node> = voters
        .iter()
        .map(|voter| &nodes[voter.slot()])
        .filter(|node| !node.is_leader() && node.up().is_some_and(Server::may_campaign))
        .filter(|node| latest - node.persistent().current_term < MAX_TIMEOUTS)
        .collect();
    eligible.sort_unstable_by_key(|node| {
        let last = node.persistent().log.last();
        (std::cmp::Reverse((node.persistent().current_term, last.term, last.index)), node.id())
    });
    if eligible.is_empty() {
        return Err(Refusal::SplitVoteNoCandidate);
    }
    // `needed` is at least 2, because a single candidate would win. Servers in older terms are
    // chosen last, because they need several timeouts to reach the term of the split vote.
    let count = needed.unwrap_or(voters.len());
    Ok(eligible.iter().take(count).map(|node| node.id()).collect())
}
