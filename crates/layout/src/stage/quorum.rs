//! Decides which quorums to display (§6 of the paper). Here, a quorum is a group of servers in
//! which a majority must agree. It comes with the servers that use it, and possibly with a count of
//! the voters that have agreed so far.
//!
//! While the servers disagree about the membership, there is one quorum for each set of voters that is
//! in use. Otherwise there is one, which is displayed only if some server is not a voter.

use cluster::{Cluster, Node};
use diagnosis::{Count, Side, VoterSet};
use raft::{Configuration, Index, Role, Server, ServerSet, Tally};
use text::{Texts, key};

/// The largest number of voters that the label of a side has room to name.
const MAX_NAMED_VOTERS: usize = 4;

/// The configuration that a quorum belongs to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum QuorumKind {
    /// The only configuration, when no membership change is in progress.
    Members,
    /// C-old.
    Old,
    /// C-new.
    New,
    /// One of several configurations that are not the two sides of one change.
    Competing,
}

impl QuorumKind {
    /// Returns the value of the `data-quorum` attribute.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Members => "members",
            Self::Old => "old",
            Self::New => "new",
            Self::Competing => "competing",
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
    /// The running servers that need a majority of these voters, according to their own logs. A
    /// server that uses C-old,new is a user of both quorums.
    pub users: ServerSet,
    /// The voters that agree so far, if a decision depends on them. During an election, these are the
    /// voters that granted their vote. Under a leader, they are normally the voters that have stored
    /// its latest configuration entry.
    pub tally: Option<Tally>,
}

impl Quorum {
    /// Returns its voters as a set, such as `{S1 S2 S3}`.
    #[must_use]
    pub fn voter_names(&self) -> String {
        let names: Vec<String> = self.members.iter().map(|id| id.to_string()).collect();
        format!("{{{}}}", names.join(" "))
    }
}

/// Returns the quorums to display. The list is empty if every server is a voter and no membership
/// change is in progress.
#[must_use]
pub fn quorums(cluster: &Cluster) -> Vec<Quorum> {
    let (current, servers) = (cluster.configuration(), servers_with_a_say(cluster));
    let sets = sets_in_use(current, &servers);
    let quorum = |&(kind, members): &(QuorumKind, ServerSet)| {
        let uses = |server: &&Server| match server.configuration() {
            joint if joint.is_joint() => joint.parts().eq(sets.iter().map(|(_, set)| *set)),
            simple => simple.old() == members,
        };
        let users = servers.iter().copied().filter(uses).map(Server::id).collect();
        Quorum { kind, members, users, tally: None }
    };
    let mut quorums: Vec<Quorum> = sets.iter().map(quorum).collect();
    let disabled = cluster.settings().raft.broken;
    for (configuration, supporters) in decisions(cluster) {
        for (members, tally) in
            configuration.parts().zip(configuration.tallies(supporters, disabled))
        {
            let counted = quorums.iter_mut().filter(|quorum| quorum.members == members);
            counted.for_each(|quorum| quorum.tally = Some(tally));
        }
    }
    let has_outsiders = !current.voters().is_empty() && cluster.servers() != current.voters();
    // Each side of a partition has its own count, which may be under another configuration.
    let is_disputed = !sets.is_empty() && !cluster.network().sides().is_empty();
    if has_outsiders && !is_disputed && quorums.iter().all(|quorum| quorum.tally.is_none()) {
        let tally = current.tallies(supporters(cluster), disabled).first().copied();
        quorums.push(Quorum { tally, ..quorum(&(QuorumKind::Members, current.old())) });
    }
    quorums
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

/// Returns the decisions that need more than one count, each with its configuration and its
/// supporters: one under joint consensus, or two rival elections (Figure 10).
fn decisions(cluster: &Cluster) -> Vec<(Configuration, ServerSet)> {
    let current = cluster.configuration();
    if current.is_joint() {
        return vec![(current, supporters(cluster))];
    }
    let term = leaders_and_candidates(cluster).map(Server::current_term).max();
    let newest =
        leaders_and_candidates(cluster).filter(|server| Some(server.current_term()) == term);
    let elections: Vec<_> =
        newest.map(|server| (server.configuration(), votes_for(cluster, server))).collect();
    match elections.iter().find(|(configuration, _)| configuration.is_joint()) {
        Some(joint) => vec![*joint],
        None if elections.windows(2).any(|pair| pair[0].0.old() != pair[1].0.old()) => elections,
        None => Vec::new(),
    }
}

/// Returns the running servers that are leaders or are campaigning.
fn leaders_and_candidates(cluster: &Cluster) -> impl Iterator<Item = &Server> {
    let servers = cluster.nodes().iter().filter_map(|node| node.up());
    servers.filter(|server| !matches!(server.role(), Role::Follower { .. }))
}

/// Returns the votes that a candidate has received, or that were cast for a leader.
fn votes_for(cluster: &Cluster, server: &Server) -> ServerSet {
    let voters = cluster.nodes().iter().filter(|node| {
        let state = node.persistent();
        (state.current_term, state.voted_for) == (server.current_term(), Some(server.id()))
    });
    let received = server.role().as_campaigning().map(|campaign| campaign.votes);
    received.unwrap_or_else(|| voters.map(Node::id).collect())
}

/// Returns the servers that count toward the quorum. During an election, these are the servers that
/// voted for the newest candidate. Under a leader, they are the servers that have stored the
/// leader's latest configuration entry.
fn supporters(cluster: &Cluster) -> ServerSet {
    let newest = leaders_and_candidates(cluster).max_by_key(|server| server.current_term());
    newest.map_or_else(ServerSet::default, |server| match server.role().as_campaigning() {
        Some(campaign) => campaign.votes,
        None => server.replicas(configuration_index(server)),
    })
}

fn configuration_index(server: &Server) -> Index {
    let (_, index) = server.persistent().configuration_at(server.initial_members(), Index::MAX);
    index
}
