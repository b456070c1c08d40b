//! Detects a split vote, and whether an election is decided (§5.2).

use cluster::{Cluster, Node};
use raft::{BreakableRule, EntryId, Server, ServerId, ServerSet, Term};

use crate::quorum::{Count, reaches_majority, voters_ahead_of};
use crate::reach::{attainable_votes, may_win, reached, received_votes, servers_where};
use crate::timing::ShortTimeout;

/// A tie among candidates that reach a majority, and so could have elected a leader.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SplitVote {
    /// The term that nobody can win.
    pub term: Term,
    /// The rival candidates.
    pub candidates: ServerSet,
    /// The votes that a winner would need, counted for one of the candidates.
    pub count: Count,
    /// The voters who could break the tie, if the simulator did not hold their requests.
    pub held: ServerSet,
    /// The voters who are stopped or cut off, if their votes could give a rival a majority.
    pub unreachable: ServerSet,
}

impl SplitVote {
    /// Returns the split vote, once the candidates have received every vote that they can get. An
    /// election that fails because too few servers can take part, or because its timeout is too
    /// short, is not a split vote.
    #[must_use]
    pub fn of(cluster: &Cluster) -> Option<Self> {
        let may_vote_twice = cluster.settings().raft.broken.contains(BreakableRule::VoteOnce)
            || !cluster.about_to_deviate().is_empty();
        if may_vote_twice || ShortTimeout::of(cluster).is_some() {
            return None;
        }
        candidates(cluster).find_map(|it| Self::around(cluster, it))
    }

    fn around(cluster: &Cluster, candidate: &Server) -> Option<Self> {
        let (term, group) = (candidate.current_term(), reached(cluster, candidate.id()));
        let in_term = || candidates(cluster).filter(|it| it.current_term() == term);
        let rivals = in_term().map(Server::id).collect::<ServerSet>().intersection(group);
        let held = held_voters(cluster).intersection(group);
        // A voter that has not voted makes the tie look open, so everyone else must have answered.
        let has_all_answers = |rival: &Server| {
            let denials = rival.role().as_candidate().map_or_default(|role| role.rejections);
            let asked = rival.configuration().voters().intersection(group).difference(held);
            asked.difference(received_votes(rival).union(denials)).is_empty()
        };
        let has_lost = |rival: &Server| {
            let is_final = attainable_votes(cluster, rival) == received_votes(rival)
                && (held.is_empty() || has_all_answers(rival));
            !may_win(cluster, rival) && (is_final || !group.contains(rival.id()))
        };
        let is_over =
            |node: &Node| group.contains(node.id()) && node.persistent().current_term > term;
        let is_split = rivals.len() > 1
            && reaches_majority(cluster, candidate)
            && !cluster.nodes().iter().any(is_over)
            && cluster.safety().is_none_or(|safety| safety.leader_of(term).is_none())
            && in_term().all(has_lost);
        let count = Count::new(cluster, candidate.configuration(), received_votes(candidate));
        let present = || in_term().filter(|rival| rivals.contains(rival.id()));
        let counted = present().map(received_votes).fold(group, ServerSet::union);
        let absent = candidate.configuration().voters().difference(counted);
        let could_decide = present().any(|rival| {
            let votes = received_votes(rival).union(absent);
            Count::new(cluster, rival.configuration(), votes).is_majority()
        });
        let unreachable = if could_decide { absent } else { ServerSet::default() };
        is_split.then_some(Self { term, candidates: rivals, count, held, unreachable })
    }
}

/// Returns the voters whose requests a forced split vote holds until its term is over.
#[must_use]
pub fn held_voters(cluster: &Cluster) -> ServerSet {
    let Some(forced) = cluster.split_vote() else { return ServerSet::default() };
    let Some(candidate) = forced.candidates.iter().next() else { return ServerSet::default() };
    let unassigned = servers_where(cluster, |voter| {
        forced.first_candidate[voter.id().slot()].is_none() && can_still_vote(voter, forced.term)
    });
    let voters = unassigned.difference(forced.candidates).intersection(cluster.members());
    voters.intersection(reached(cluster, candidate))
}

/// Returns whether no request of this candidate can change the result of its election in `term`:
/// the term has a winner, or all votes are cast.
pub(crate) fn is_decided(cluster: &Cluster, candidate: ServerId, term: Term) -> bool {
    let is_running = |server: &&Server| (server.id(), server.current_term()) == (candidate, term);
    let Some(server) = candidates(cluster).find(is_running) else { return true };
    let undecided = servers_where(cluster, |voter| can_still_vote(voter, term));
    let voters = server.configuration().voters().intersection(reached(cluster, candidate));
    undecided.intersection(voters).is_empty()
        || cluster.leaders().any(|leader| leader.current_term() == term)
        || SplitVote::of(cluster).is_some_and(|split| split.term == term)
}

/// Returns whether a log that ends with `last` is longer than another server's, and yet less
/// up to date, because the last entry's term counts first (§5.4.1).
#[must_use]
pub fn is_longer_but_older(cluster: &Cluster, last: EntryId) -> bool {
    let mut ends = cluster.nodes().iter().map(|node| node.persistent().log.last());
    ends.any(|end| end.index < last.index && end.term > last.term)
}

/// Returns whether a candidate's defeat is worth reading about. While a rival may win, it is only if
/// the loser's log is the longer one.
pub(crate) fn is_notable_defeat(cluster: &Cluster, loser: ServerId) -> bool {
    let last = cluster.node(loser).map(|node| node.persistent().log.last());
    last.is_some_and(|last| is_longer_but_older(cluster, last))
        || !candidates(cluster).any(|rival| may_win(cluster, rival))
}

fn can_still_vote(voter: &Node, term: Term) -> bool {
    let state = voter.persistent();
    (state.current_term, state.voted_for.is_some()) < (term, true)
}

pub(crate) fn candidates(cluster: &Cluster) -> impl Iterator<Item = &Server> {
    cluster.nodes().iter().filter(|node| node.is_candidate()).filter_map(Node::up)
}

/// Returns whether a server campaigns in vain, because the voters that it needs keep hearing from a
/// leader and so ignore it (§6). If that leader never learns of the campaign, this goes on forever.
pub(crate) fn is_ignored(cluster: &Cluster, server: &Server) -> bool {
    let Some(campaign) = server.role().as_campaigning().filter(|it| !it.forced) else {
        return false;
    };
    let is_pre_vote = server.role().as_candidate().is_none();
    let holds_voters = |leader: &Server| {
        let loyal = servers_where(cluster, |node| match node.up() {
            Some(voter) if voter.id() == leader.id() => reaches_majority(cluster, leader),
            Some(voter) => {
                voter.known_leader() == Some(leader.id())
                    && leader.receivers().contains(voter.id())
                    && !cluster.network().is_cut(leader.id(), voter.id())
            }
            None => false,
        });
        let asked = reached(cluster, server.id());
        let unwilling = loyal.union(voters_ahead_of(cluster, server));
        let free = asked.difference(unwilling).union(campaign.votes);
        !reached(cluster, leader.id()).intersection(leader.receivers()).contains(server.id())
            && reaches_majority(cluster, server)
            && !loyal.intersection(asked).is_empty()
            && !Count::new(cluster, server.configuration(), free).is_majority()
    };
    (is_pre_vote || cluster.settings().raft.leader_stickiness)
        && cluster.leaders().any(holds_voters)
}
