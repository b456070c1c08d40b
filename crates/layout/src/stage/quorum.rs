//! Finds the sets of voters that are in use while the servers disagree about the membership (§6).

use cluster::{Cluster, Node};
use diagnosis::{Count, Side, VoterSet};
use raft::{Configuration, Index, Server, ServerId, ServerSet};
use text::{Texts, key};

/// The largest number of voters that the label of a side has room to name.
const MAX_NAMED_VOTERS: usize = 4;

/// The configuration that a quorum belongs to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum QuorumKind {
    /// C-old.
    Old,
    /// C-new.
    New,
    /// One of several configurations that are not the two sides of one change.
    Competing,
}

/// A group of servers in which a majority must agree.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Quorum {
    /// The configuration.
    pub kind: QuorumKind,
    /// Its voters.
    pub members: ServerSet,
    /// The running servers that need a majority of these voters, according to their own logs. A
    /// server that uses C-old,new is a user of both quorums.
    pub users: ServerSet,
    /// Whether it is one half of C-old,new.
    pub is_joint: bool,
}

impl Quorum {
    /// Returns its voters as a set, such as `{S1 S2 S3}`.
    fn voter_names(&self) -> String {
        let names: Vec<String> = self.members.iter().map(|id| id.to_string()).collect();
        format!("{{{}}}", names.join(" "))
    }
}

/// Returns the quorums that are in use, or none if the servers agree on a single one.
#[must_use]
pub fn quorums(cluster: &Cluster) -> Vec<Quorum> {
    let (current, servers) = (cluster.configuration(), servers_with_a_say(cluster));
    let sets = sets_in_use(current, &servers);
    let is_joint =
        current.is_joint() || servers.iter().any(|server| server.configuration().is_joint());
    let quorum = |&(kind, members): &(QuorumKind, ServerSet)| {
        let uses = |server: &&Server| match server.configuration() {
            joint if joint.is_joint() => joint.parts().eq(sets.iter().map(|(_, set)| *set)),
            simple => simple.old() == members,
        };
        let users = servers.iter().copied().filter(uses).map(Server::id).collect();
        Quorum { kind, members, users, is_joint }
    };
    sets.iter().map(quorum).collect()
}

/// Returns a server's tags during a membership change. Under joint consensus, they name the sets that
/// it belongs to. Otherwise each server counts only one set, and its tag says which.
pub(super) fn quorum_tags(texts: &Texts, quorums: &[Quorum], server: ServerId) -> Vec<String> {
    let tag = |quorum: &Quorum| {
        let set = match quorum.kind {
            QuorumKind::Old => VoterSet::Old,
            QuorumKind::New => VoterSet::New,
            QuorumKind::Competing => VoterSet::Only,
        };
        let name = set.label().map_or_else(|| quorum.voter_names(), str::to_owned);
        let (key, servers) = match quorum.is_joint {
            true => (key!("card-member-of"), quorum.members),
            false => (key!("card-uses"), quorum.users),
        };
        servers.contains(server).then(|| texts.with(key, &[("set", name.into())]))
    };
    quorums.iter().filter_map(tag).collect()
}

/// Returns the label that says whether a side of a partition has a majority. The short form has only
/// the numbers. Otherwise, a majority of one of several competing `quorums` names its voters.
#[must_use]
pub fn side_label(texts: &Texts, side: &Side, quorums: &[Quorum], is_short: bool) -> String {
    let Count { set, have, needed, all } = side.count;
    let counted = match set {
        _ if is_short => VoterSet::Only.name(),
        VoterSet::Only if side.has_stopped_servers && have < needed => "up",
        _ => set.name(),
    };
    let key = if have < needed {
        key!("group-minority")
    } else if have * 2 > all {
        key!("group-majority")
    } else {
        // The rule that requires a majority is disabled.
        key!("group-enough")
    };
    let is_counted = |quorum: &&Quorum| {
        quorum.kind == QuorumKind::Competing
            && !quorum.users.intersection(side.up).is_empty()
            && (quorum.members.intersection(side.up).len(), quorum.members.len()) == (have, all)
    };
    let has_room = !is_short && have >= needed && all <= MAX_NAMED_VOTERS;
    let voters = match quorums.iter().find(is_counted) {
        Some(quorum) if has_room => quorum.voter_names().into(),
        _ => all.into(),
    };
    texts.with(key, &[("count", have.into()), ("all", voters), ("set", counted.into())])
}

/// Returns the running servers whose configurations matter: the leaders, the current voters, and the
/// voters according to any of those. A server that was removed long ago is not among them.
fn servers_with_a_say(cluster: &Cluster) -> Vec<&Server> {
    let running = || cluster.nodes().iter().filter_map(Node::up);
    let members = cluster.members();
    let core = running().filter(|server| server.is_leader() || members.contains(server.id()));
    let voters = core.map(|server| server.configuration().voters().with(server.id()));
    let voters = voters.fold(ServerSet::default(), ServerSet::union);
    let has_say = |server: &&Server| {
        let uses_current = server.configuration().parts().eq(cluster.configuration().parts());
        !server.configuration().voters().is_empty()
            && (voters.contains(server.id()) || uses_current)
    };
    running().filter(has_say).collect()
}

/// Names the sets of voters that `servers` use. Returns none if they agree on a single set.
fn sets_in_use(current: Configuration, servers: &[&Server]) -> Vec<(QuorumKind, ServerSet)> {
    let used = || servers.iter().map(|server| server.configuration());
    let configurations = || [current].into_iter().chain(used());
    let mut sets: Vec<ServerSet> = configurations().map(Configuration::old).collect();
    cluster::sort_by_key(&mut sets, |set| *set);
    sets.dedup();
    let joint = configurations().find_map(|joint| Some((joint.old(), joint.new_members()?)));
    let direct_change = |server: &&Server| {
        let before = configuration_index(server).checked_sub(1)?;
        let (previous, _) = server.persistent().configuration_at(server.initial_members(), before);
        let (old, new) = (previous.old(), server.configuration().old());
        (sets == [old, new] || sets == [new, old]).then_some((old, new))
    };
    match joint.or_else(|| servers.iter().find_map(direct_change)) {
        Some((old, new)) => vec![(QuorumKind::Old, old), (QuorumKind::New, new)],
        None if sets.len() == 1 => Vec::new(),
        None => sets.into_iter().map(|set| (QuorumKind::Competing, set)).collect(),
    }
}

fn configuration_index(server: &Server) -> Index {
    let (_, index) = server.persistent().configuration_at(server.initial_members(), Index::MAX);
    index
}
