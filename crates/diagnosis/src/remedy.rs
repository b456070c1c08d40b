//! Finds the user actions that would free something that is stuck.

use cluster::{Cluster, Command, Node};
use raft::{ServerId, ServerSet};

use crate::reach::servers_where;

/// An action that the user can take.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Remedy {
    /// Healing the network.
    Heal,
    /// Restarting these crashed servers.
    Restart(ServerSet),
    /// Resuming these paused servers.
    Resume(ServerSet),
    /// Sending a write to the leader.
    Request,
    /// Erasing the disk of this server, which is not a member.
    Wipe(ServerId),
    /// Asking the leader to add this server.
    Add(ServerId),
    /// Lowering the network's loss rate.
    LowerLoss,
}

/// Returns repairs that together make `is_freed` true, leaving out those that are not needed. The
/// list is empty if even repairing every fault does not help.
pub(crate) fn repairs(cluster: &Cluster, is_freed: impl Fn(&Cluster) -> bool) -> Vec<Remedy> {
    let paused = servers_where(cluster, Node::is_paused);
    let suffices = |heals: bool, servers: ServerSet| {
        let revive =
            |id| if paused.contains(id) { Command::Resume(id) } else { Command::Restart(id) };
        let mut commands = servers.iter().map(revive).chain(heals.then_some(Command::Heal));
        let mut copy = cluster.clone();
        commands.all(|it| copy.apply(&it, &mut Vec::new()).is_ok()) && is_freed(&copy)
    };
    let is_broken = !cluster.network().is_whole();
    let mut servers = servers_where(cluster, |node| !node.is_up());
    if !suffices(is_broken, servers) {
        return Vec::new();
    }
    for id in servers.iter().rev() {
        if suffices(is_broken, servers.without(id)) {
            servers.remove(id);
        }
    }
    let non_empty = |servers: ServerSet| (!servers.is_empty()).then_some(servers);
    let remedies = [
        (is_broken && !suffices(false, servers)).then_some(Remedy::Heal),
        non_empty(servers.difference(paused)).map(Remedy::Restart),
        non_empty(servers.intersection(paused)).map(Remedy::Resume),
    ];
    remedies.into_iter().flatten().collect()
}
