//! Predefined network partitions, and functions that predict the outcome of an election by running
//! the simulation ahead.

use cluster::{Cluster, Command, Settings};
use raft::{Micros, ServerId, ServerSet};
use script::MAX_UNTIL_US;

/// A predefined network partition.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Preset {
    /// The leader is isolated.
    LeaderAlone,
    /// The leader is in the largest possible minority.
    LeaderInMinority,
    /// The two sides are as equal as possible.
    Halves,
}

impl Preset {
    /// Returns the two sides of the partition. If there is no leader, the first running server is
    /// treated as the leader.
    #[must_use]
    pub fn sides(self, cluster: &Cluster) -> Vec<ServerSet> {
        let members = cluster.servers();
        let up = cluster.nodes().iter().find(|node| node.is_up()).map(|node| node.id());
        let first = cluster.leader().or(up).or_else(|| members.iter().next());
        let size = match self {
            Self::LeaderAlone => 1,
            Self::LeaderInMinority => (members.len().saturating_sub(1) / 2).max(1),
            Self::Halves => members.len().div_ceil(2),
        };
        // Pick servers that are next to each other on screen, so that the partition can be drawn as
        // one straight line.
        let start = first.map_or(0, ServerId::slot);
        let neighbor = |step: usize| ServerId::new((start + step) % members.len() + 1);
        let side: ServerSet = (0..size).filter_map(neighbor).collect();
        vec![side, members.iter().filter(|&server| !side.contains(server)).collect()]
    }
}

/// Returns the side of a partition that has a quorum but does not contain the leader.
pub(crate) fn leaderless_majority(cluster: &Cluster) -> Option<ServerSet> {
    let leader = cluster.leader().filter(|_| cluster.violation().is_none())?;
    let disabled_rules = cluster.settings().raft.broken;
    let up = cluster.nodes().iter().filter(|node| node.is_up()).map(|node| node.id());
    let up: ServerSet = up.collect();
    let can_elect = |side: &&ServerSet| {
        !side.contains(leader)
            && cluster.configuration().has_quorum(side.intersection(up), disabled_rules)
    };
    cluster.network().sides().iter().find(can_elect).copied()
}

/// Returns the time at which one of `servers` becomes leader if no command intervenes.
pub(crate) fn next_election_at(servers: ServerSet, cluster: &Cluster) -> Option<Micros> {
    let mut simulation = cluster.clone();
    simulation.apply(&Command::Flow, &mut Vec::new()).ok()?;
    let end = simulation.now() + MAX_UNTIL_US;
    loop {
        if simulation.leaders().any(|leader| servers.contains(leader.id())) {
            return Some(simulation.now());
        }
        simulation.next().filter(|(at, _)| *at <= end)?;
        simulation.apply(&Command::Step, &mut Vec::new()).ok()?;
    }
}

/// Returns whether a cluster with these settings elects a leader in its first term.
#[must_use]
pub fn elects_in_first_term(settings: Settings) -> bool {
    let Ok(mut cluster) = Cluster::new(settings) else {
        return false;
    };
    let in_first_term =
        |cluster: &Cluster| cluster.nodes().iter().all(|node| node.persistent().current_term <= 1);
    while cluster.leader().is_none() && in_first_term(&cluster) {
        if cluster.apply(&Command::Step, &mut Vec::new()).is_err() {
            return false;
        }
    }
    cluster.leader().is_some()
}
