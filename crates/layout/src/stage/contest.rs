//! Finds the rivals in a contested election and the servers that voted for each, and the leaders
//! that have been replaced.

use cluster::{Cluster, Node};
use diagnosis::received_votes;
use raft::{Server, ServerId, ServerSet, Term};

use super::lane::Lane;
use super::ring::Layout;

/// An election with several candidates and no winner yet.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Contest {
    /// The term.
    pub term: Term,
    /// The rivals.
    pub candidates: ServerSet,
    /// The votes that they have received from other servers, as pairs of voter and candidate.
    pub votes: Vec<(ServerId, ServerId)>,
}

impl Contest {
    /// Returns the newest election, if it is contested.
    #[must_use]
    pub fn of(cluster: &Cluster) -> Option<Self> {
        let term_of = |node: &Node| node.persistent().current_term;
        let running = || cluster.nodes().iter().filter(|node| node.is_candidate());
        let term = running().map(term_of).max()?;
        let in_term = || cluster.nodes().iter().filter(|node| term_of(node) == term);
        let candidates: ServerSet =
            in_term().filter(|node| node.is_candidate()).map(Node::id).collect();
        if candidates.len() < 2 || in_term().any(Node::is_leader) {
            return None;
        }
        let mut votes = Vec::new();
        for server in in_term().filter_map(Node::up) {
            let voters = received_votes(server).intersection(server.configuration().voters());
            votes.extend(voters.without(server.id()).iter().map(|voter| (voter, server.id())));
        }
        Some(Self { term, candidates, votes })
    }

    /// Returns the line from each voter to its candidate, unless a partition separates them.
    #[must_use]
    pub fn lines(&self, layout: &Layout) -> Vec<Lane> {
        let line = |&(voter, candidate): &(ServerId, ServerId)| {
            (layout.group_of(voter) == layout.group_of(candidate))
                .then(|| layout.link(voter, candidate))
        };
        self.votes.iter().filter_map(line).collect()
    }
}

/// Returns the running leaders that do not know yet that another leads a later term.
#[must_use]
pub fn outdated_leaders(cluster: &Cluster) -> ServerSet {
    let newest = cluster.leaders().next().map(Server::current_term);
    let outdated = cluster.leaders().filter(|leader| Some(leader.current_term()) < newest);
    outdated.map(Server::id).collect()
}
