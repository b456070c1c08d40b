//! Decides what a card shows below its role and term: the votes or the copies that its server is
//! waiting for, or else its own vote while that matters.

use cluster::{Cluster, Node, Violation};
use diagnosis::{Count, committed_term};
use raft::{BreakableRule, Entry, Index, Payload, Role, Server, ServerId, ServerSet, Term};
use text::{Texts, key};

/// The part of a card that depends on what its server is doing.
#[derive(Clone, PartialEq, Debug, Default)]
pub enum CardDetail {
    /// Nothing is being decided.
    #[default]
    Nothing,
    /// The server's `votedFor`.
    Vote(Option<ServerId>),
    /// The votes that the server has received, with one tally for each set of voters.
    Votes(Vec<Tally>),
    /// The copies of one of the leader's entries.
    Copies(Copies),
}

/// The progress toward a majority of one set of voters.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Tally {
    /// The numbers.
    pub count: Count,
    /// The voters that are counted.
    pub agreed: ServerSet,
    /// The number of voters that have denied their vote.
    pub denied: usize,
}

/// The copies of an entry that a leader knows of (§5.3).
#[derive(Clone, PartialEq, Debug)]
pub struct Copies {
    /// The entry's index.
    pub index: Index,
    /// The entry.
    pub entry: Entry,
    /// What the copies amount to.
    pub state: CopiesState,
    /// One tally for each set of voters.
    pub tallies: Vec<Tally>,
}

/// What the copies of an entry amount to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CopiesState {
    /// A majority will commit the entry.
    Pending,
    /// A later leader has committed another entry at its index.
    Superseded,
    /// The leader has committed the entry.
    Committed,
    /// No number of copies commits the entry, because it is older than this term (§5.4.2).
    EarlierThan(Term),
}

impl CardDetail {
    /// Returns the detail of a server's card. `shows_vote` asks for its vote in any state.
    #[must_use]
    pub fn of(cluster: &Cluster, node: &Node, shows_vote: bool) -> Self {
        let is_disputed = matches!(cluster.violation(), Some(Violation::TwoLeaders { .. }));
        let vote = Self::Vote(node.persistent().voted_for);
        match node.server().map(|server| (server, server.role())) {
            Some((server, Role::PreCandidate(campaign) | Role::Candidate(campaign))) => {
                Self::Votes(tallies(cluster, server, campaign.votes, campaign.rejections))
            }
            Some((server, Role::Leader(leader)))
                if is_disputed && vote == Self::Vote(Some(node.id())) =>
            {
                Self::Votes(tallies(cluster, server, leader.votes, ServerSet::default()))
            }
            _ if shows_vote || is_disputed => vote,
            Some((server, Role::Leader(_))) => {
                Copies::of(cluster, server).map_or_default(Self::Copies)
            }
            _ if is_in_election(cluster, node) => vote,
            _ => Self::Nothing,
        }
    }
}

/// Returns the text of a server's vote.
#[must_use]
pub fn vote_text(texts: &Texts, candidate: Option<ServerId>) -> String {
    match candidate {
        Some(candidate) => texts.with(key!("card-voted"), &[("server", candidate.into())]),
        None => texts.get(key!("card-voted-nobody")),
    }
}

/// Returns whether the election of a server's term is open. It ends for all servers together, when
/// the winner's first message arrives or it gets a request.
fn is_in_election(cluster: &Cluster, node: &Node) -> bool {
    let term = node.persistent().current_term;
    let mut in_term =
        cluster.nodes().iter().filter(|other| other.persistent().current_term == term);
    let Some(winner) = cluster.safety().and_then(|safety| safety.leader_of(term)) else {
        return in_term.any(Node::is_candidate);
    };
    let Some(leader) =
        cluster.leaders().find(|leader| (leader.id(), leader.current_term()) == (winner, term))
    else {
        return false;
    };
    let last = leader.persistent().log.iter().next_back();
    let has_request =
        last.is_some_and(|(id, entry)| id.term == term && entry.payload != Payload::NoOp);
    let has_reply = leader
        .role()
        .as_leader()
        .is_some_and(|role| role.progress.iter().any(|follower| follower.match_index > 0));
    let is_heard = in_term
        .filter_map(Node::server)
        .any(|other| other.id() != winner && other.known_leader().is_some());
    !(has_request || has_reply || is_heard)
}

fn tallies(cluster: &Cluster, server: &Server, agreed: ServerSet, denied: ServerSet) -> Vec<Tally> {
    let configuration = server.configuration();
    let tally = |(count, voters): (Count, ServerSet)| Tally {
        count,
        agreed: agreed.intersection(voters),
        denied: denied.intersection(voters).difference(agreed).len(),
    };
    Count::per_set(cluster, configuration, agreed).zip(configuration.parts()).map(tally).collect()
}

impl Copies {
    /// Counts the copies of the first entry that a majority would commit, or else of the last entry.
    /// Returns `None` if the count would be beside the point: another leader has committed that
    /// entry, a snapshot holds it, or a read has followed its commit.
    fn of(cluster: &Cluster, leader: &Server) -> Option<Self> {
        let (log, term) = (&leader.persistent().log, leader.current_term());
        let commit = leader.volatile().commit_index;
        let counts_any_term = leader.config().broken.contains(BreakableRule::CurrentTermCommit);
        let is_countable = |index: &Index| counts_any_term || log.term_at(*index) == Some(term);
        let last = log.last_index();
        let is_uncommitted = |index: &Index| {
            *index > commit && committed_term(cluster, *index) != log.term_at(*index)
        };
        let index = (commit + 1..=last).filter(is_countable).find(is_uncommitted).unwrap_or(last);
        let (entry, replicas) = (*log.get(index)?, leader.replicas(index));
        let state = if !is_uncommitted(&index) {
            let is_counted = is_countable(&index)
                && leader.configuration().has_quorum(replicas, leader.config().broken);
            let latest = cluster.clients().requests().next();
            let is_reading = latest.is_some_and(|request| request.value.is_none());
            (index == commit && is_counted && !is_reading).then_some(CopiesState::Committed)?
        } else if !is_countable(&index) {
            CopiesState::EarlierThan(term)
        } else if committed_term(cluster, index).is_some() {
            CopiesState::Superseded
        } else {
            CopiesState::Pending
        };
        let tallies = tallies(cluster, leader, replicas, ServerSet::default());
        Some(Self { index, entry, state, tallies })
    }

    /// Returns the words below the tally, which say what the commit still needs. Two tallies take their place.
    #[must_use]
    pub fn remark(&self, texts: &Texts) -> Option<String> {
        let [Tally { count, .. }] = self.tallies[..] else { return None };
        let missing = count.needed.saturating_sub(count.have);
        match self.state {
            CopiesState::Pending => (missing > 0)
                .then(|| texts.with(key!("card-copies-missing"), &[("count", missing.into())])),
            CopiesState::Committed => Some(texts.get(key!("card-copies-committed"))),
            CopiesState::EarlierThan(term) => (missing == 0)
                .then(|| texts.with(key!("card-copies-earlier-term"), &[("term", term.into())])),
            CopiesState::Superseded => None,
        }
    }
}
