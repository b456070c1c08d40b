//! Decides which quorums to display (§6 of the paper). Here, a quorum is a group of servers in
//! which a majority must agree. Each quorum comes with a count of the servers that have agreed so
//! far.
//!
//! During joint consensus there are two groups, the old members and the new members. There are also
//! two groups if the membership was changed in a single step and two servers campaign under
//! different configurations (Figure 10). Otherwise there is one group, which is displayed only if
//! some server in the simulation is not a voter.

use cluster::{Cluster, Node};
use raft::{Index, Role, Server, ServerId, ServerSet};

/// The configuration that a quorum belongs to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum QuorumKind {
    /// The only configuration, when no membership change is in progress.
    Members,
    /// C-old.
    Old,
    /// C-new.
    New,
}

impl QuorumKind {
    /// Returns the value of the `data-quorum` attribute.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Members => "members",
            Self::Old => "old",
            Self::New => "new",
        }
    }
}

/// A group of servers in which a majority must agree.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Quorum {
    /// The configuration.
    pub kind: QuorumKind,
    /// Its voters.
    pub members: ServerSet,
    /// The servers that are labeled with this configuration. In joint consensus, these are its
    /// voters. If two configurations compete, each server has the label of the one that it uses.
    pub labeled: ServerSet,
    /// The number of voters that agree so far. During an election, these are the voters that
    /// granted their vote. Under a leader, they are normally the voters that have stored its latest
    /// configuration entry.
    pub have: usize,
    /// The size of a majority.
    pub needed: usize,
}

/// Returns the quorums to display. The list is empty if every server is a voter and no membership
/// change is in progress.
#[must_use]
pub fn quorums(cluster: &Cluster) -> Vec<Quorum> {
    if let Some([old, new]) = rivals_with_different_configs(cluster) {
        return vec![
            quorum_of(cluster, old, QuorumKind::Old),
            quorum_of(cluster, new, QuorumKind::New),
        ];
    }
    let configuration = cluster.configuration();
    let all_are_voters = cluster.servers() == configuration.old();
    if configuration.voters().is_empty() || (all_are_voters && !configuration.is_joint()) {
        return Vec::new();
    }
    let tallies = configuration.tallies(supporters(cluster), cluster.settings().raft.broken);
    let kinds: &[QuorumKind] = if configuration.is_joint() {
        &[QuorumKind::Old, QuorumKind::New]
    } else {
        &[QuorumKind::Members]
    };
    let parts = configuration.parts().zip(tallies).zip(kinds);
    parts
        .map(|((members, tally), &kind)| Quorum {
            kind,
            members,
            labeled: members,
            have: tally.have,
            needed: tally.needed,
        })
        .collect()
}

/// Returns the running servers that are leaders or are campaigning.
fn leaders_and_candidates(cluster: &Cluster) -> impl Iterator<Item = &Server> {
    let servers = cluster.nodes().iter().filter_map(|node| node.up());
    servers.filter(|server| !matches!(server.role(), Role::Follower { .. }))
}

/// Finds two leaders or candidates that are both in the newest term but use different
/// configurations. The server with the older configuration comes first.
fn rivals_with_different_configs(cluster: &Cluster) -> Option<[&Server; 2]> {
    let term = leaders_and_candidates(cluster).map(Server::current_term).max()?;
    let mut newest = leaders_and_candidates(cluster)
        .filter(|server| server.current_term() == term && !server.configuration().is_joint());
    let first = newest.next()?;
    let second =
        newest.find(|server| server.configuration().old() != first.configuration().old())?;
    let mut both = [first, second];
    both.sort_by_key(|server| configuration_index(server));
    Some(both)
}

/// Returns the quorum for the configuration that `server` uses. The tally counts the votes that a
/// candidate has received, or that were cast for a leader.
fn quorum_of(cluster: &Cluster, server: &Server, kind: QuorumKind) -> Quorum {
    let configuration = server.configuration();
    let term = server.current_term();
    let voters = cluster.nodes().iter().filter(|node| {
        let persistent = node.persistent();
        (persistent.current_term, persistent.voted_for) == (term, Some(server.id()))
    });
    let received = server.role().as_campaigning().map(|campaign| campaign.votes);
    let supporters = received.unwrap_or_else(|| voters.map(Node::id).collect());
    let tally =
        configuration.tallies(supporters, cluster.settings().raft.broken).into_iter().next();
    let (have, needed) = tally.map_or((0, 0), |tally| (tally.have, tally.needed));
    let running = cluster.nodes().iter().filter_map(Node::up);
    let users = running.filter(|other| other.configuration() == configuration);
    Quorum {
        kind,
        members: configuration.voters(),
        labeled: users.map(Server::id).collect(),
        have,
        needed,
    }
}

/// Returns the servers that count toward the quorum. During an election, these are the servers that
/// voted for the newest candidate. Under a leader, they are the servers that have stored the
/// leader's latest configuration entry.
fn supporters(cluster: &Cluster) -> ServerSet {
    let newest = leaders_and_candidates(cluster).max_by_key(|server| server.current_term());
    newest.map_or_else(ServerSet::default, |server| supporters_of(cluster, server))
}

fn supporters_of(cluster: &Cluster, server: &Server) -> ServerSet {
    match server.role() {
        Role::Leader(leader) => {
            let index = configuration_index(server);
            let has_entry = |id: ServerId| leader.progress[id.slot()].match_index >= index;
            let servers = cluster.servers().iter();
            servers.filter(|&id| id == server.id() || has_entry(id)).collect()
        }
        role => role.as_campaigning().map_or_else(ServerSet::default, |it| it.votes),
    }
}

fn configuration_index(server: &Server) -> Index {
    let (_, index) = server.persistent().configuration_at(server.first_members(), Index::MAX);
    index
}
