//! Determines which servers can still hear from each other, and which votes can still arrive.

use std::rc::Rc;

use cluster::{ClientEvent, Cluster, Command, Envelope, Event, EventKind, Fate, Node, ReadEvent};
use raft::{Index, Message, Server, ServerId, ServerSet};

/// The most steps for which [`answers_read_soon`] looks ahead.
const MAX_STEPS_AHEAD: usize = 400;

/// Returns the running servers that can answer an RPC from `from`, which takes an open link in each
/// direction. The set includes `from`.
pub(crate) fn reached(cluster: &Cluster, from: ServerId) -> ServerSet {
    let network = cluster.network();
    servers_where(cluster, |to| {
        to.is_up() && !network.is_cut(from, to.id()) && !network.is_cut(to.id(), from)
    })
}

/// Iterates over the messages that are going to bring entries or a snapshot to a running server.
pub(crate) fn entries_in_flight(cluster: &Cluster) -> impl Iterator<Item = &Rc<Envelope>> {
    cluster.network().envelopes().iter().filter(|it| {
        let carries_entries = match &it.message {
            Message::AppendEntries(request) => !request.entries.is_empty(),
            other => matches!(other, Message::InstallSnapshot(_)),
        };
        let accepts = |to: &Node| to.is_up() && to.persistent().current_term <= it.message.term();
        carries_entries && it.fate == Fate::Arrives && cluster.node(it.to).is_some_and(accepts)
    })
}

/// Returns whether `caller` may get a reply from `callee` without sending another request.
pub(crate) fn may_still_reply(cluster: &Cluster, callee: ServerId, caller: ServerId) -> bool {
    let is_in_flight =
        |from, to, is_reply| arriving(cluster, from, to).any(|it| it.kind().is_reply() == is_reply);
    let can_reply =
        cluster.node(callee).is_some_and(Node::is_up) && !cluster.network().is_cut(callee, caller);
    let has_request =
        || is_in_flight(caller, callee, false) || cluster.writing().any(|it| it == callee);
    is_in_flight(callee, caller, true) || (can_reply && has_request())
}

/// Returns the server that answers a read in this event.
pub(crate) fn read_answered_by(event: &Event) -> Option<ServerId> {
    let EventKind::Client(ClientEvent::Read(_, server, read)) = &event.kind else { return None };
    matches!(read, ReadEvent::Answered(_) | ReadEvent::Stale(_)).then_some(*server)
}

/// Returns whether a server that is cut off still answers a read within an election timeout. That
/// depends on messages in flight and pending disk writes, so this simulates a copy of the cluster.
pub(crate) fn answers_read_soon(cluster: &Cluster, server: ServerId) -> bool {
    let (mut copy, mut events) = (cluster.clone(), Vec::new());
    // This is rejected if the messages are already flowing.
    let _ = copy.apply(&Command::Flow, &mut events);
    let end = cluster.now() + cluster.settings().raft.election_timeout_max_us;
    let is_answer = |event: &Event| read_answered_by(event) == Some(server);
    for _ in 0..MAX_STEPS_AHEAD {
        events.clear();
        if copy.now() > end || copy.apply(&Command::Step, &mut events).is_err() {
            break;
        }
        if events.iter().any(is_answer) {
            return true;
        }
    }
    false
}

/// Iterates over the messages on a link that the network is not going to lose.
pub(crate) fn arriving(
    cluster: &Cluster,
    from: ServerId,
    to: ServerId,
) -> impl Iterator<Item = &Message> {
    let all = cluster.network().envelopes().iter();
    all.filter(move |it| (it.from, it.to, it.fate) == (from, to, Fate::Arrives))
        .map(|it| &it.message)
}

pub(crate) fn commit_index(node: Option<&Node>) -> Option<Index> {
    node?.server().map(|server: &Server| server.volatile().commit_index)
}

pub(crate) fn servers_where(cluster: &Cluster, predicate: impl Fn(&Node) -> bool) -> ServerSet {
    cluster.nodes().iter().filter(|node| predicate(node)).map(Node::id).collect()
}

/// Returns whether a candidate might still win its current election. It may do so without reaching
/// a majority, with votes that were cast before a crash or a partition.
pub(crate) fn may_win(cluster: &Cluster, candidate: &Server) -> bool {
    let votes = || attainable_votes(cluster, candidate);
    let disabled_rules = cluster.settings().raft.broken;
    candidate.role().as_candidate().is_some()
        && candidate.configuration().has_quorum(votes(), disabled_rules)
}

/// Returns the voters whose votes a candidate has received.
#[must_use]
pub fn received_votes(candidate: &Server) -> ServerSet {
    candidate.role().as_candidate().map_or_default(|it| it.votes)
}

/// Returns the voters whose votes a candidate has received or may still receive in its term.
pub(crate) fn attainable_votes(cluster: &Cluster, candidate: &Server) -> ServerSet {
    let (id, term, network) = (candidate.id(), candidate.current_term(), cluster.network());
    let denied = candidate.role().as_candidate().map_or_default(|it| it.rejections);
    let is_in_flight = |from: ServerId, to: ServerId| {
        let is_vote_or_request = |it: &Envelope| match it.message {
            Message::RequestVote(request) => request.term == term && from == id,
            Message::RequestVoteReply(reply) => reply.term == term && reply.granted && to == id,
            _ => false,
        };
        let mut on_link = network.envelopes().iter().filter(|it| (it.from, it.to) == (from, to));
        on_link.any(|it| it.fate == Fate::Arrives && is_vote_or_request(it))
    };
    let can_vote = |voter: &Node| {
        let (state, voter_id) = (voter.persistent(), voter.id());
        let is_held_back = cluster.split_vote().is_some_and(|forced| {
            forced.term == term && forced.first_candidate[voter_id.slot()] != Some(id)
        });
        let is_undecided = (state.current_term, state.voted_for.is_some()) < (term, true);
        let has_voted = (state.current_term, state.voted_for) == (term, Some(id));
        let gets_request = !network.is_cut(id, voter_id) || is_in_flight(id, voter_id);
        // A vote that waits for the voter's disk is sent without another request.
        // That holds even if the voter has since moved to a later term and forgotten the vote.
        let may_be_unsent = cluster.disk(voter_id).is_some_and(|disk| {
            (has_voted && disk != state) || (disk.current_term..state.current_term).contains(&term)
        });
        let replies = may_be_unsent
            || (has_voted && gets_request)
            || (is_undecided && gets_request && !is_held_back && !denied.contains(voter_id));
        voter.is_up() && replies && !network.is_cut(voter_id, id)
    };
    servers_where(cluster, |voter| can_vote(voter) || is_in_flight(voter.id(), id))
        .intersection(candidate.configuration().voters())
        .union(received_votes(candidate))
}
