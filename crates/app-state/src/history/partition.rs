//! Predefined network partitions, and a prediction of the first election.

use std::cmp::Reverse;

use cluster::{Cluster, Command, Node, Rejection, Settings};
use diagnosis::Side;
use raft::{BrokenRules, ServerId, ServerSet, is_up_to_date};

use crate::notice::{Notice, Unattainable};

/// A predefined network partition.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Preset {
    /// The leader is isolated.
    LeaderAlone,
    /// The leader is in the largest possible minority, and the other side can elect a second leader.
    LeaderInMinority,
    /// The voters are divided as equally as possible.
    Halves,
}

impl Preset {
    /// All presets, in the order in which the page offers them.
    pub const ALL: [Self; 3] = [Self::LeaderAlone, Self::LeaderInMinority, Self::Halves];

    /// Returns the two sides of the partition. The first side contains the leader, if there is one.
    ///
    /// # Errors
    /// Fails if no partition of this cluster fits the preset.
    pub fn sides(self, cluster: &Cluster) -> Result<Vec<ServerSet>, Notice> {
        let servers = cluster.servers();
        let side = match self {
            _ if servers.len() == 1 => return Err(Notice::Rejected(Rejection::OneSideOnly)),
            Self::Halves => half(cluster),
            _ if cluster.leader().is_none() => return Err(Notice::Rejected(Rejection::NoLeader)),
            Self::LeaderAlone => from_leader(cluster).take(1).collect(),
            Self::LeaderInMinority => {
                minority(cluster).ok_or(Notice::Unattainable(Unattainable::NoOtherMajority))?
            }
        };
        Ok(vec![side, servers.difference(side)])
    }
}

/// Iterates over the servers in their order on screen, starting with the leader.
fn from_leader(cluster: &Cluster) -> impl Iterator<Item = ServerId> {
    let servers = cluster.servers();
    servers.iter().cycle().skip(cluster.leader().map_or(0, ServerId::slot)).take(servers.len())
}

/// Returns every group of the leader and some voters, starting with its neighbors on screen. If there
/// is no leader, S1 is used instead.
fn groups_with_leader(cluster: &Cluster) -> Vec<ServerSet> {
    let voters = cluster.members();
    let mut groups: Vec<ServerSet> = vec![from_leader(cluster).take(1).collect()];
    for id in from_leader(cluster).skip(1).filter(|id| voters.contains(*id)) {
        for nth in 0..groups.len() {
            groups.push(groups[nth].with(id));
        }
    }
    groups
}

/// Returns the leader's half of the voters, rounded up. During joint consensus, it halves both the
/// old and the new voters.
fn half(cluster: &Cluster) -> ServerSet {
    let configuration = cluster.configuration();
    let imbalance = |group: ServerSet| -> usize {
        configuration.parts().map(|it| (2 * it.intersection(group).len()).abs_diff(it.len())).sum()
    };
    let groups = groups_with_leader(cluster).into_iter().filter(|it| *it != cluster.servers());
    groups.min_by_key(|it| (imbalance(*it), Reverse(it.len()))).unwrap_or_default()
}

/// Returns the leader and as many voters as the other side can spare, which includes the stopped
/// ones. Among equally large groups, it prefers the leader's neighbors on screen.
fn minority(cluster: &Cluster) -> Option<ServerSet> {
    let configuration = cluster.configuration();
    let up: ServerSet = cluster.nodes().iter().filter(|it| it.is_up()).map(Node::id).collect();
    let mut groups = groups_with_leader(cluster);
    groups.retain(|it| configuration.has_quorum(up.difference(*it), BrokenRules::default()));
    cluster::sort_by_key(&mut groups, |group| Reverse(group.len()));
    groups.into_iter().find(|group| leaves_majority(cluster, *group))
}

/// Returns whether the servers outside `minority` are sure to elect a leader without it.
fn leaves_majority(cluster: &Cluster, minority: ServerSet) -> bool {
    let others = cluster.servers().difference(minority);
    let voters = others.intersection(cluster.members());
    // A voter that only some others can hear may disrupt every election.
    let is_cut = |from| voters.iter().any(|to| cluster.network().is_link_cut(from, to));
    if voters.iter().any(is_cut) {
        return false;
    }
    // Each campaigns under its own configuration, and a server with a newer log denies its vote.
    let running = || others.iter().filter_map(|id| cluster.node(id)).filter(|node| node.is_up());
    let can_win = |candidate: &Node| {
        let last = candidate.persistent().log.last();
        let willing = running().filter(|voter| is_up_to_date(last, voter.persistent().log.last()));
        candidate
            .configuration()
            .has_quorum(willing.map(Node::id).collect(), BrokenRules::default())
    };
    if !running().any(can_win) {
        return false;
    }
    let mut after = cluster.clone();
    after.apply(&Command::Split(vec![minority, others]), &mut Vec::new()).is_ok()
        && Side::new(&after, others).count.is_majority()
}

/// Returns whether the first election of a cluster with these settings has a single candidate, which
/// wins it.
#[must_use]
pub fn elects_unopposed(settings: Settings) -> bool {
    let Ok(mut cluster) = Cluster::new(settings) else {
        return false;
    };
    loop {
        let terms = || cluster.nodes().iter().map(|node| node.persistent().current_term);
        let has_campaigned = |node: &&cluster::Node| node.persistent().voted_for == Some(node.id());
        if cluster.nodes().iter().filter(has_campaigned).count() > 1 || terms().any(|term| term > 1)
        {
            return false;
        }
        if cluster.leader().is_some() && terms().all(|term| term == 1) {
            return true;
        }
        if cluster.apply(&Command::Step, &mut Vec::new()).is_err() {
            return false;
        }
    }
}
