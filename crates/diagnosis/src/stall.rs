//! Finds what is stuck although the leader reaches a majority.

use cluster::{Cluster, Node};
use raft::{BreakableRule, Index, Payload, Server, ServerId, ServerSet};

use crate::durability::Survivor;
use crate::quorum::reaches_majority;
use crate::reach::{answers_read_soon, arriving, may_still_reply, reached, servers_where};
use crate::remedy::{Remedy, repairs};

/// Something that does not finish under the current leader unless the user acts.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Stall {
    /// The leader cannot serve a read until it commits an entry of its own term (§8).
    Read,
    /// The leader's log ends at this index with an entry from an earlier term, which it cannot
    /// commit by counting replicas (§5.4.2).
    EarlierTerm(Index, Option<Survivor>),
    /// A request is pending at this leader of an older term, which has no majority.
    AtOldLeader(ServerId),
    /// A request is pending at this paused server.
    AtPaused(ServerId),
    /// A read is pending at this follower, which is cut off from the leader.
    AtFollower(ServerId),
    /// This new server is stopped or cut off, so it cannot catch up.
    Joining(ServerId),
    /// This target of a leadership transfer is stopped or cut off.
    Transfer(ServerId),
    /// These followers have an entry at this index, just past the end of the leader's log. Only a
    /// conflicting entry would remove it (§5.3).
    Leftover(ServerSet, Index),
    /// This server was started for a membership change that never took effect.
    Abandoned(ServerId),
}

impl Stall {
    /// Returns the most pressing stall under a leader that reaches a majority.
    pub(crate) fn under(cluster: &Cluster, leader: &Server) -> Option<Self> {
        let is_idle = !expects_entry(cluster, leader);
        let missing_entry = missing_own_entry(cluster, leader).filter(|_| is_idle);
        unreachable_target(cluster, leader)
            .or(missing_entry.filter(|it| *it == Self::Read))
            .or_else(|| stranded_request(cluster, leader))
            .or(missing_entry)
            .or_else(|| leftover(cluster, leader).filter(|_| is_idle))
            .or_else(|| abandoned(cluster, leader))
    }

    /// Returns the actions that together end the stall.
    pub(crate) fn remedies(self, cluster: &Cluster, leader: ServerId) -> Vec<Remedy> {
        let reconnect = |id| repairs(cluster, |it| reached(it, leader).contains(id));
        match self {
            Self::Read | Self::EarlierTerm(..) | Self::Leftover(..) => vec![Remedy::Request],
            // Without a new entry to overwrite it, the old leader's entry would be left over.
            Self::AtOldLeader(id) if extends_log(cluster, id, leader) => {
                [vec![Remedy::Request], reconnect(id)].concat()
            }
            Self::AtOldLeader(id)
            | Self::AtPaused(id)
            | Self::AtFollower(id)
            | Self::Joining(id)
            | Self::Transfer(id) => reconnect(id),
            Self::Abandoned(id) => {
                // Whoever holds the abandoned configuration keeps starting elections, which raises
                // this server's term. That term would depose any leader that tries to add it.
                let term = |id| cluster.node(id).map(|node| node.persistent().current_term);
                let campaigns =
                    cluster.node(id).and_then(Node::up).is_some_and(Server::may_campaign);
                let wipe = (campaigns || term(id) > term(leader)).then_some(Remedy::Wipe(id));
                wipe.into_iter().chain(reconnect(id)).chain([Remedy::Add(id)]).collect()
            }
        }
    }
}

fn unreachable_target(cluster: &Cluster, leader: &Server) -> Option<Stall> {
    let role = leader.role().as_leader()?;
    let hears = |id| {
        cluster.node(id).is_some_and(Node::is_up)
            && (!cluster.network().is_cut(leader.id(), id)
                || arriving(cluster, leader.id(), id).next().is_some())
    };
    if let Some(transfer) = role.transfer.filter(|it| !hears(it.target)) {
        return Some(Stall::Transfer(transfer.target));
    }
    let awaited = role.catch_up.map_or_default(|catch_up| catch_up.round.waiting_for);
    let is_empty =
        |id: &ServerId| cluster.node(*id).is_some_and(|it| it.persistent().log.last_index() == 0);
    let learners = leader.configuration().learners().difference(leader.configuration().voters());
    let new_learners = learners.iter().filter(is_empty).collect();
    let unreached = awaited.union(new_learners).difference(reached(cluster, leader.id()));
    unreached.iter().find(|id| !may_still_reply(cluster, *id, leader.id())).map(Stall::Joining)
}

/// Returns whether the leader is going to append an entry, for a membership change or a retried write.
#[must_use]
pub fn expects_entry(cluster: &Cluster, leader: &Server) -> bool {
    let retries = cluster.settings().client_retry_us.is_some();
    leader.catch_up().is_some()
        || (retries && cluster.clients().pending().any(|(_, value)| value.is_some()))
}

fn missing_own_entry(cluster: &Cluster, leader: &Server) -> Option<Stall> {
    let last = leader.persistent().log.last();
    let role = leader.role().as_leader()?;
    if last.term == leader.current_term() {
        return None;
    }
    // The leader keeps the read of a follower that has crashed, but no client waits for it.
    let has_waiting_reader = cluster.clients().pending().any(|(_, value)| value.is_none());
    if has_waiting_reader && role.reads.iter().any(|read| read.index.is_none()) {
        return Some(Stall::Read);
    }
    let is_held_back = last.index > leader.volatile().commit_index
        && !leader.config().broken.contains(BreakableRule::CurrentTermCommit);
    is_held_back.then(|| Stall::EarlierTerm(last.index, Survivor::unmarked(cluster, leader)))
}

fn stranded_request(cluster: &Cluster, leader: &Server) -> Option<Stall> {
    // A client that retries finds the leader by itself.
    if cluster.settings().client_retry_us.is_some() {
        return None;
    }
    let connected = reached(cluster, leader.id());
    let mut stranded = cluster.clients().pending().filter(|(id, _)| !connected.contains(*id));
    stranded.find_map(|(id, _)| match cluster.node(id)? {
        Node::Paused(_) => Some(Stall::AtPaused(id)),
        Node::Up(server) if !server.is_leader() => {
            (!answers_read_soon(cluster, id)).then_some(Stall::AtFollower(id))
        }
        Node::Up(server) if !reaches_majority(cluster, server) => Some(Stall::AtOldLeader(id)),
        _ => None,
    })
}

/// Returns whether a server stores the leader's whole log, and more entries after it.
fn extends_log(cluster: &Cluster, server: ServerId, leader: ServerId) -> bool {
    cluster.node(server).zip(cluster.node(leader)).is_some_and(|(server, leader)| {
        let (log, last) = (&server.persistent().log, leader.persistent().log.last());
        log.last_index() > last.index && log.term_at(last.index) == Some(last.term)
    })
}

fn leftover(cluster: &Cluster, leader: &Server) -> Option<Stall> {
    let last = leader.persistent().log.last();
    let is_longer = |node: &Node| extends_log(cluster, node.id(), leader.id());
    // With a rule disabled, the entry may be committed, or a heartbeat may delete it.
    if !leader.config().broken.is_empty() {
        return None;
    }
    let followers = reached(cluster, leader.id()).intersection(leader.receivers());
    let holders = servers_where(cluster, is_longer).intersection(followers);
    (!holders.is_empty()).then_some(Stall::Leftover(holders, last.index + 1))
}

/// Finds a running server that was started later than the cluster and has never been a member.
fn abandoned(cluster: &Cluster, leader: &Server) -> Option<Stall> {
    // This stall can last for the rest of the run, so it must not hide what is going on now.
    let is_busy = cluster.leaders().count() > 1
        || leader.catch_up().is_some()
        || leader.persistent().log.last_index() > leader.volatile().commit_index;
    let safety = cluster.safety().filter(|_| !is_busy)?;
    let has_never_joined = |node: &&Node| {
        let adds_it =
            |it: &Payload| it.members().is_some_and(|it| it.everyone().contains(node.id()));
        node.is_up() && node.initial_members().is_empty() && !safety.committed().any(adds_it)
    };
    let outsiders = cluster.servers().difference(leader.configuration().everyone());
    let server = outsiders.iter().filter_map(|id| cluster.node(id)).find(has_never_joined)?;
    Some(Stall::Abandoned(server.id()))
}
