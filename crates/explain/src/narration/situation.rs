//! Facts about a whole cluster that no single server knows: whether a vote is split, and whether a
//! server can reach a majority.

use cluster::{Cluster, Node};
use raft::{BreakableRule, ServerId, ServerSet, Term};

/// An election that no candidate can win.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct SplitVote {
    pub(super) term: Term,
    /// The number of votes cast for each candidate, largest first.
    pub(super) votes: Vec<usize>,
}

/// Returns the split vote in the newest term, if there is one. A vote is split if no candidate
/// could reach a majority even by winning every vote that is still available. An election does not
/// count as split if it fails only because too few servers can take part, as on the minority side
/// of a partition.
pub(super) fn split_vote(cluster: &Cluster) -> Option<SplitVote> {
    let (nodes, disabled_rules) = (cluster.nodes(), cluster.settings().raft.broken);
    let term = nodes.iter().map(|node| node.persistent().current_term).max()?;
    let in_term = |node: &&Node| node.persistent().current_term == term;
    let is_in_progress = nodes.iter().filter(in_term).any(Node::is_candidate)
        && !nodes.iter().filter(in_term).any(Node::is_leader)
        && cluster.safety().is_none_or(|safety| safety.leader_of(term).is_none());
    if !is_in_progress || disabled_rules.contains(BreakableRule::VoteOnce) {
        return None;
    }
    let vote_of = |node: &Node| node.persistent().voted_for.filter(|_| in_term(&node));
    let (mut votes, mut electorate) = (Vec::new(), ServerSet::default());
    for candidate in nodes.iter().filter(|node| vote_of(node) == Some(node.id())) {
        let id = candidate.id();
        let candidate_state = candidate.server().and_then(|server| server.role().as_candidate());
        let supporters = servers_where(cluster, |node| vote_of(node) == Some(id))
            .union(candidate_state.map(|it| it.votes).unwrap_or_default());
        let undecided = servers_where(cluster, |node| {
            vote_of(node).is_none() && !node.is_crashed() && is_connected(cluster, id, node.id())
        });
        if candidate.configuration().has_quorum(supporters.union(undecided), disabled_rules) {
            return None;
        }
        electorate = electorate.union(supporters).union(undecided);
        votes.push(supporters.len());
    }
    votes.sort_unstable_by(|a, b| b.cmp(a));
    let is_split =
        votes.len() > 1 && cluster.configuration().has_quorum(electorate, disabled_rules);
    is_split.then_some(SplitVote { term, votes })
}

/// Returns whether a server is up and can exchange messages with enough running servers to form a
/// majority, counting itself.
pub(super) fn reaches_majority(cluster: &Cluster, node: &Node) -> bool {
    let reached = servers_where(cluster, |other| {
        other.is_up() && is_connected(cluster, node.id(), other.id())
    });
    node.is_up() && node.configuration().has_quorum(reached, cluster.settings().raft.broken)
}

pub(super) fn servers_where(cluster: &Cluster, predicate: impl Fn(&Node) -> bool) -> ServerSet {
    cluster.nodes().iter().filter(|node| predicate(node)).map(Node::id).collect()
}

fn is_connected(cluster: &Cluster, a: ServerId, b: ServerId) -> bool {
    !cluster.network().is_cut(a, b) && !cluster.network().is_cut(b, a)
}
