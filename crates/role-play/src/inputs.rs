//! Decides which input each server in a role-play game has to handle next.
//!
//! People are far too slow for Raft's timeouts, so the virtual clock never advances. Instead, a
//! leader is asked to send heartbeats only when a follower needs one. A server's election timer
//! runs only while the server cannot reach a leader and no election is in progress.

use std::rc::Rc;

use cluster::{Cluster, Command, Envelope, Node};
use raft::{Index, Server, ServerId, ServerSet, Term, Value};

use crate::game::Game;

/// An input that a server has to handle.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Input {
    /// The first message in the server's inbox.
    Message(Rc<Envelope>),
    /// The expiry of the server's election timer.
    Timeout,
    /// A client's command for the leader.
    Request(Value),
    /// The leader's turn to send heartbeats.
    Heartbeat,
    /// A request from an operator to change the voters to this set.
    ChangeMembers(ServerSet),
}

impl Input {
    /// Returns the command that gives this input to a server.
    pub(crate) fn command(&self, server: ServerId) -> Command {
        match self {
            Self::Message(envelope) => Command::Deliver(envelope.id),
            Self::Timeout => Command::Timeout(server),
            Self::Request(value) => Command::Request(Some(server), *value),
            Self::Heartbeat => Command::Heartbeat(server),
            Self::ChangeMembers(target) => Command::ChangeMembers(*target),
        }
    }
}

/// Returns a server's unhandled messages, in the order in which it must handle them.
pub(crate) fn inbox(game: Game, cluster: &Cluster, id: ServerId) -> Vec<&Rc<Envelope>> {
    let mut inbox: Vec<_> = cluster.network().envelopes().iter().filter(|it| it.to == id).collect();
    let first_sender = game.first_sender(id);
    inbox.sort_by_key(|it| !(Some(it.from) == first_sender && it.message.term() == 1));
    inbox
}

/// Returns the input that a server has to handle now, if any.
pub(crate) fn next_input(game: Game, cluster: &Cluster, id: ServerId) -> Option<Input> {
    let server = cluster.node(id)?.up()?;
    if let Some(envelope) = inbox(game, cluster, id).first() {
        return Some(Input::Message(Rc::clone(envelope)));
    }
    if server.is_leader() {
        return leader_input(game, cluster, server);
    }
    let is_quiet = |other: &Server| !other.is_leader() && !has_traffic(cluster, other.id());
    (server.may_campaign() && reachable(cluster, id).all(is_quiet)).then_some(Input::Timeout)
}

fn leader_input(game: Game, cluster: &Cluster, leader: &Server) -> Option<Input> {
    if let Some(target) = game.target_members()
        && cluster.leader() == Some(leader.id())
        && leader.configuration().voters() != target
        && leader.reason_to_reject_change(target).is_none()
    {
        return Some(Input::ChangeMembers(target));
    }
    let log = &leader.persistent().log;
    let is_idle = !has_traffic(cluster, leader.id());
    let is_committed = leader.volatile().commit_index == log.last_index();
    if let Some(value) = game.next_request(leader).filter(|_| is_committed || is_idle) {
        return Some(Input::Request(value));
    }
    let followers =
        || reachable(cluster, leader.id()).filter(|it| leader.receivers().contains(it.id()));
    let is_acknowledged = |follower: &Server| {
        let progress = leader.role().as_leader().map(|it| it.progress[follower.id().slot()]);
        is_committed || progress.is_some_and(|it| it.match_index == log.last_index())
    };
    let is_due = is_idle && !followers().all(|it| is_caught_up(it, leader) && is_acknowledged(it));
    is_due.then_some(Input::Heartbeat)
}

/// Returns whether a server has caught up, meaning that it knows who the leader is and has the
/// leader's entries and `commitIndex`. The server may also have extra uncommitted entries, because
/// a follower removes entries only when they conflict with the leader's (§5.3).
pub(crate) fn is_caught_up(server: &Server, leader: &Server) -> bool {
    let last = leader.persistent().log.last();
    server.current_term() == leader.current_term()
        && (server.id() == leader.id() || server.known_leader() == Some(leader.id()))
        && server.persistent().log.term_at(last.index).unwrap_or(0) == last.term
        && server.volatile().commit_index == leader.volatile().commit_index
}

/// Iterates over the running servers that are not cut off from server `id` by a partition,
/// including `id` itself.
pub(crate) fn reachable(cluster: &Cluster, id: ServerId) -> impl Iterator<Item = &Server> + Clone {
    let running = cluster.nodes().iter().filter_map(Node::up);
    running.filter(move |other| !cluster.network().is_cut(id, other.id()))
}

fn has_traffic(cluster: &Cluster, id: ServerId) -> bool {
    cluster.network().envelopes().iter().any(|it| it.from == id || it.to == id)
}

/// Returns whether the simulator should start an election on server `id`, which has no player.
///
/// Of the servers that `id` can reach, only the one with the most up-to-date log starts an
/// election, and only if it can reach a quorum. `played` is the set of servers that have a player.
/// If one of them ties for the most up-to-date log, the simulator leaves the election to that
/// player.
pub(crate) fn should_campaign(cluster: &Cluster, id: ServerId, played: ServerSet) -> bool {
    let side = reachable(cluster, id);
    let candidates = side.clone().filter(|it| it.may_campaign());
    let best = candidates.max_by_key(|it| (freshness(it), played.contains(it.id())));
    best.is_some_and(|best| {
        let voters = side.map(Server::id).collect();
        best.id() == id && best.configuration().has_quorum(voters, cluster.settings().raft.broken)
    })
}

/// Returns whether server `id` cannot win an election because its log is outdated (§5.4.1), while
/// the server with the best log on its side of the network can.
pub(crate) fn is_sure_to_lose(cluster: &Cluster, id: ServerId) -> bool {
    let side = reachable(cluster, id);
    let can_win = |candidate: &Server| {
        let voters = side.clone().filter(|voter| freshness(voter) <= freshness(candidate));
        let voters = voters.map(Server::id).collect();
        candidate.configuration().has_quorum(voters, cluster.settings().raft.broken)
    };
    let is_best = |server: &Server| should_campaign(cluster, server.id(), ServerSet::default());
    side.clone().any(|server| server.id() == id && !can_win(server))
        && side.clone().any(|server| is_best(server) && can_win(server))
}

/// Returns the key by which one log is more up-to-date than another (§5.4.1).
fn freshness(server: &Server) -> (Term, Index) {
    let last = server.persistent().log.last();
    (last.term, last.index)
}
