//! Counts the voters that a server can rely on, given crashes, pauses, partitions and cut links.

use std::rc::Rc;

use cluster::{Cluster, Envelope, Fate, Node};
use raft::{
    BreakableRule, Configuration, Index, Message, Payload, Server, ServerSet, Tally, Term,
    is_up_to_date,
};

use crate::reach::{attainable_votes, entries_in_flight, may_win, reached, servers_where};

/// One of the sets of voters in a configuration (§6).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum VoterSet {
    /// The only set, when no joint configuration is in effect.
    Only,
    /// C-old.
    Old,
    /// C-new.
    New,
}

impl VoterSet {
    /// Returns the keyword that selects a variant of a localized text.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Only => "only",
            Self::Old => "old",
            Self::New => "new",
        }
    }

    /// Returns the paper's name for one half of a joint configuration.
    #[must_use]
    pub fn label(self) -> Option<&'static str> {
        match self {
            Self::Only => None,
            Self::Old => Some("C-old"),
            Self::New => Some("C-new"),
        }
    }
}

/// Progress toward a majority. Under joint consensus, it describes the set of voters that is
/// furthest from its majority, because that set decides.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Count {
    /// The set of voters that is counted.
    pub set: VoterSet,
    /// The number of voters that are available or agree.
    pub have: usize,
    /// The size of a majority.
    pub needed: usize,
    /// The number of voters in the set.
    pub all: usize,
}

impl Count {
    /// Counts `servers` toward a majority of `configuration`.
    pub(crate) fn new(cluster: &Cluster, configuration: Configuration, servers: ServerSet) -> Self {
        let mut counts = Self::per_set(cluster, configuration, servers);
        let first = counts.next().unwrap_or_else(|| unreachable!("a configuration has voters"));
        counts.find(|new| new.surplus() < first.surplus()).unwrap_or(first)
    }

    /// Counts `servers` toward a majority of each set of voters in `configuration`.
    pub fn per_set(
        cluster: &Cluster,
        configuration: Configuration,
        servers: ServerSet,
    ) -> impl Iterator<Item = Self> + use<> {
        let tallies = configuration.tallies(servers, cluster.settings().raft.broken);
        let first = if configuration.is_joint() { VoterSet::Old } else { VoterSet::Only };
        let sets = configuration.parts().zip([first, VoterSet::New]);
        sets.zip(tallies).map(|((voters, set), Tally { have, needed })| Self {
            set,
            have,
            needed,
            all: voters.len(),
        })
    }

    /// Returns whether the counted servers are a majority of every set of voters.
    #[must_use]
    pub fn is_majority(self) -> bool {
        self.surplus() >= 0
    }

    fn surplus(self) -> isize {
        self.have as isize - self.needed as isize
    }
}

/// One side of a partition.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Side {
    /// The side's running servers.
    pub up: ServerSet,
    /// Whether the side also has crashed or paused servers.
    pub has_stopped_servers: bool,
    /// The most voters that any server on this side can rely on.
    pub count: Count,
}

impl Side {
    /// Diagnoses the side that consists of `servers`.
    #[must_use]
    pub fn new(cluster: &Cluster, servers: ServerSet) -> Self {
        let up = servers_where(cluster, Node::is_up).intersection(servers);
        let counts = contenders(cluster)
            .filter(|server| up.contains(server.id()))
            .map(|server| support_without(cluster, server, voters_ahead_of(cluster, server)));
        let count = counts
            .max_by_key(|count| count.surplus())
            .unwrap_or_else(|| Count::new(cluster, cluster.configuration(), ServerSet::default()));
        Self { up, has_stopped_servers: up != servers, count }
    }
}

/// Returns whether a running server can rely on a majority. A leader can then commit, and any other
/// server can win an election.
#[must_use]
pub fn reaches_majority(cluster: &Cluster, server: &Server) -> bool {
    support(cluster, server).is_majority()
}

/// Counts the voters that a server reaches. Unless the server is the leader, this excludes the voters
/// that would deny their vote because of its log (§5.4.1).
///
/// Messages that are already in flight can still change the server's log and configuration, or
/// elect it. If that would give it a majority, we count that majority.
#[must_use]
pub fn support(cluster: &Cluster, server: &Server) -> Count {
    support_without(cluster, server, ServerSet::default())
}

/// Returns the servers whose logs are more up to date than any that `server` can get while it keeps
/// its configuration. They neither follow it nor vote for it, even if it considers itself the leader.
pub(crate) fn voters_ahead_of(cluster: &Cluster, server: &Server) -> ServerSet {
    if cluster.settings().raft.broken.contains(BreakableRule::UpToDateCheck) {
        return ServerSet::default();
    }
    let id = server.id();
    let sends_entries = |leader: &&Server| {
        leader.receivers().with(leader.id()).contains(id)
            && !cluster.network().is_cut(leader.id(), id)
            && leader.configuration() == server.configuration()
    };
    let incoming = entries_in_flight(cluster).filter(|envelope| envelope.to == id);
    let leader_terms = cluster.leaders().filter(sends_entries).map(Server::current_term);
    let newest_term = incoming.map(|envelope| envelope.message.term()).chain(leader_terms).max();
    let ahead_of_term = |term: Option<Term>| {
        servers_where(cluster, |voter| {
            let last = voter.persistent().log.last();
            Some(last.term) > term && !is_up_to_date(server.persistent().log.last(), last)
        })
    };
    // A candidate that can win without those servers goes on to append entries of its own term.
    let votes = attainable_votes(cluster, server).difference(ahead_of_term(newest_term));
    let may_lead = may_win(cluster, server)
        && Count::new(cluster, server.configuration(), votes).is_majority();
    ahead_of_term(newest_term.max(may_lead.then(|| server.current_term())))
}

/// Counts a server's [`support`], leaving out the `excluded` voters.
fn support_without(cluster: &Cluster, server: &Server, excluded: ServerSet) -> Count {
    let incoming = || entries_in_flight(cluster).filter(|it| it.to == server.id());
    // Even a leader that cannot commit brings the servers that it reaches up to date.
    let updates = |leader: &Server| {
        leader.current_term() >= server.current_term()
            && reached(cluster, leader.id()).intersection(leader.receivers()).contains(server.id())
    };
    let ignores_logs = server.is_leader()
        || cluster.leaders().any(updates)
        || cluster.settings().raft.broken.contains(BreakableRule::UpToDateCheck)
        || incoming().next().is_some()
        || may_win(cluster, server);
    let last = server.persistent().log.last();
    let willing = servers_where(cluster, |it| {
        ignores_logs || is_up_to_date(last, it.persistent().log.last())
    });
    let voters = reached(cluster, server.id()).intersection(willing).difference(excluded);
    let sent = incoming().filter_map(|it| configuration_sent(cluster, it));
    let configurations = [server.configuration()]
        .into_iter()
        .chain(sent)
        .chain(next_configuration(cluster, server))
        .chain(after_single_change(cluster, server));
    let mut counts = configurations.map(|configuration| Count::new(cluster, configuration, voters));
    counts
        .find(|count| count.is_majority())
        .unwrap_or_else(|| Count::new(cluster, server.configuration(), voters))
}

/// Returns the latest configuration in a message, or else the sender's. The two differ if the sender
/// crashed before it had written the entry to its own disk.
fn configuration_sent(cluster: &Cluster, envelope: &Envelope) -> Option<Configuration> {
    if let Message::AppendEntries(request) = &envelope.message {
        for entry in request.entries.iter().rev() {
            if let Payload::Members(configuration) = entry.payload {
                return Some(configuration);
            }
        }
    }
    Some(cluster.node(envelope.from)?.configuration())
}

/// Returns C-new if the server is a leader that has replicated C-old,new far enough to commit it,
/// counting the acknowledgments that are still on their way.
fn next_configuration(cluster: &Cluster, server: &Server) -> Option<Configuration> {
    let (leader, joint, id) = (server.role().as_leader()?, server.configuration(), server.id());
    let new = joint.new_members()?;
    let (_, index) = server.persistent().configuration_at(server.initial_members(), Index::MAX);
    let acknowledges = |it: &Rc<Envelope>| {
        matches!(it.message, Message::AppendEntriesReply(reply) if reply.accepted && reply.match_index >= index)
            && (it.to, it.fate) == (id, Fate::Arrives)
    };
    let stores = servers_where(cluster, |node| {
        let voter = node.id();
        let is_writing = node.configuration() == joint && cluster.writing().any(|it| it == voter);
        let may_reply = is_writing || entries_in_flight(cluster).any(|it| it.to == voter);
        leader.progress[voter.slot()].match_index >= index
            || cluster.network().envelopes().iter().any(|it| it.from == voter && acknowledges(it))
            || (may_reply && !cluster.network().is_cut(voter, id))
    });
    let is_committable =
        Count::new(cluster, joint, stores.union(reached(cluster, id))).is_majority();
    is_committable.then(|| Configuration::simple(new))
}

/// Returns the configuration that a leader adopts once a new server has caught up, if that takes no
/// joint consensus (dissertation §4.1). The new server may then complete a majority.
fn after_single_change(cluster: &Cluster, server: &Server) -> Option<Configuration> {
    let catch_up = server.role().as_leader()?.catch_up?;
    let is_reached = catch_up.learners.difference(reached(cluster, server.id())).is_empty();
    (server.config().single_server_changes && is_reached)
        .then(|| Configuration::simple(catch_up.target))
}

/// Iterates over the running servers that lead or may start an election.
pub(crate) fn contenders(cluster: &Cluster) -> impl Iterator<Item = &Server> {
    cluster.nodes().iter().filter_map(Node::up).filter(|it| it.is_leader() || it.may_campaign())
}
