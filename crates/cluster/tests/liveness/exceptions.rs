//! The cases in which Raft does not promise progress to a connected majority.
//!
//! Two need a server that can send to the majority but cannot hear the leader or be heard by a
//! quorum. See Howard and Abraham, "Raft does not Guarantee Liveness in the face of Network
//! Faults" (Decentralized Thoughts, 2020), and the dissertation sections named below. A run that
//! misses a deadline is excused only if one of these cases holds at that moment.

use cluster::{Cluster, Node};
use raft::{Server, ServerId, ServerSet};

use super::monitor::Failure;
use super::plan::HEALTHY_DISK;
use super::run::Run;

/// A reason why a run does not have to make progress.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Exception {
    /// Without check quorum (§6.2), a leader that no quorum can answer keeps a follower in the
    /// core from timing out or voting. After a membership change, this needs no failed link.
    LeaderWithoutQuorum,
    /// Without pre-vote (§9.6), a server that gets no heartbeats deposes one leader after another.
    /// Leader stickiness (§4.2.3) protects only members: an outsider adopts the server's term, and
    /// deposes the leader that adds it. Nor does it help if either server has a very slow disk: the
    /// member's heartbeats wait for it, or the other's replies do and then deliver the newer term.
    DisruptiveServer,
    /// If clients write faster than a snapshot is sent, each transfer takes longer than the last.
    /// A deadline allows for one transfer, so a wait that spans several can miss it. Each server
    /// must still catch up in time.
    SlowSnapshot,
}

/// Returns the exception that excuses a missed deadline, if any.
pub fn exception(run: &Run, failure: Failure) -> Option<Exception> {
    let may_span_transfers = matches!(failure, Failure::NeverSettles | Failure::ReadStarved);
    if may_span_transfers && is_sending_slow_snapshot(run) {
        return Some(Exception::SlowSnapshot);
    }
    network_exception(&run.cluster, run.core)
}

fn is_sending_slow_snapshot(run: &Run) -> bool {
    let settings = run.plan.settings;
    let mean_round_trip = settings.latency_min_us + settings.latency_max_us;
    let writes_per_round_trip = mean_round_trip / run.plan.write_interval;
    let is_outpaced = writes_per_round_trip > settings.raft.snapshot_chunk as u64;
    let mut running = run.cluster.nodes().iter().filter_map(Node::up);
    is_outpaced
        && run.cluster.leaders().any(Server::is_sending_superseded_snapshot)
        && running.any(|server| server.volatile().incoming.is_some())
}

fn network_exception(cluster: &Cluster, core: ServerSet) -> Option<Exception> {
    let config = cluster.settings().raft;
    let running = || cluster.nodes().iter().filter_map(Node::up);
    let reaches = |from: ServerId, to: ServerId| !cluster.network().is_cut(from, to);
    let holds_followers = |leader: &Server| {
        let follows = |it: &Server| it.role().known_leader() == Some(leader.id());
        let answering = connected_to(cluster, leader.id());
        running().any(|it| core.contains(it.id()) && follows(it) && reaches(leader.id(), it.id()))
            && !leader.configuration().has_quorum(answering, config.broken)
    };
    if !config.check_quorum && cluster.leaders().any(holds_followers) {
        return Some(Exception::LeaderWithoutQuorum);
    }
    let members = cluster.configuration();
    let disrupts = |server: &Server| {
        let id = server.id();
        let voters = || running().map(Server::id).filter(|&it| it != id && members.contains(it));
        let misses_heartbeats = !members.contains(id) || voters().any(|it| !reaches(it, id));
        let mut listeners = running()
            .map(Server::id)
            .filter(|&peer| server.peers().contains(peer) && reaches(id, peer));
        let is_protected = |peer| {
            members.contains(peer)
                && has_healthy_disk(cluster, peer)
                && has_healthy_disk(cluster, id)
        };
        let is_heard = listeners.any(|peer| !config.leader_stickiness || !is_protected(peer));
        server.may_campaign() && misses_heartbeats && is_heard
    };
    (!config.pre_vote && running().any(disrupts)).then_some(Exception::DisruptiveServer)
}

/// Returns the running servers that can exchange messages with `server`, including itself.
pub fn connected_to(cluster: &Cluster, server: ServerId) -> ServerSet {
    let network = cluster.network();
    let running = cluster.nodes().iter().filter(|node| node.is_up()).map(Node::id);
    running.filter(|&it| !network.is_cut(server, it) && !network.is_cut(it, server)).collect()
}

pub fn has_healthy_disk(cluster: &Cluster, id: ServerId) -> bool {
    cluster.disk_latency(id).is_none_or(|(_, max)| max <= HEALTHY_DISK)
}
