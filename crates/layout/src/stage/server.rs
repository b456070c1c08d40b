//! The view model for one server: the state that its card displays. A card is redrawn only when its
//! [`ServerView`] changes.

use cluster::{Cluster, Node, NodeState, Violation};
use raft::{EntryId, Index, Log, RoleKind, Server, ServerId, ServerSet, Term};

use super::quorum::{Quorum, QuorumKind, quorums};

/// The contents of a server's card and of its row in the log table.
#[derive(Clone, PartialEq, Debug)]
pub struct ServerView {
    /// The server's ID.
    pub id: ServerId,
    /// Whether it is up, paused or crashed.
    pub state: NodeState,
    /// Its role. A crashed server has none and is reported as a follower.
    pub role: RoleKind,
    /// Its `currentTerm`.
    pub term: Term,
    /// Its `votedFor`.
    pub voted_for: Option<ServerId>,
    /// Its status in the configuration.
    pub membership: Membership,
    /// The last entry that its snapshot covers (§7).
    pub snapshot: Option<EntryId>,
    /// Its log.
    pub log: Log,
    /// Its `commitIndex`, or `None` if it has crashed.
    pub commit: Option<Index>,
    /// Whether its election timer is running. The remaining time is painted separately in every
    /// frame.
    pub has_timer: bool,
    /// `Some` if it is involved in a safety violation. The inner value is the log index of the
    /// violation, if there is one.
    pub violated: Option<Option<Index>>,
    /// The state that has not reached its disk yet.
    pub unwritten: Unwritten,
    /// Whether the user has made it deviate from Raft.
    pub deviates: bool,
}

/// The changes to persistent state that have not reached the disk yet, and would be lost in a
/// crash.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Unwritten {
    /// Whether `currentTerm` is still unwritten.
    pub term: bool,
    /// Whether `votedFor` is still unwritten.
    pub vote: bool,
    /// The index of the first unwritten log entry, if any.
    pub log_from: Option<Index>,
}

/// A server's status in the configuration (§6).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Membership {
    /// A voter.
    Member,
    /// A server that receives the log but does not vote.
    Learner,
    /// A server that is catching up on the log before it becomes a voter.
    CatchingUp,
    /// A server outside the configuration.
    NonMember,
}

impl ServerView {
    /// Collects the state of one of the cluster's servers.
    #[must_use]
    pub fn new(cluster: &Cluster, node: &Node) -> Self {
        let (persistent, server) = (node.persistent(), node.server());
        Self {
            id: node.id(),
            state: node.state(),
            role: server.map_or(RoleKind::Follower, |server| server.role().kind()),
            term: persistent.current_term,
            voted_for: persistent.voted_for,
            membership: membership(cluster, node.id()),
            snapshot: persistent.snapshot.as_ref().map(|snapshot| snapshot.last),
            log: persistent.log.clone(),
            commit: server.map(|server| server.volatile().commit_index),
            has_timer: server.and_then(diagnosis::election_timer).is_some(),
            violated: cluster.violation().and_then(|violation| involvement(violation, node.id())),
            unwritten: Unwritten::of(cluster, node),
            deviates: cluster.deviators().contains(node.id()),
        }
    }

    /// Returns the log as text for the `data-log` HTML attribute, for example `a@1 b@1`.
    #[must_use]
    pub fn log_text(&self) -> String {
        let entries: Vec<String> = self.log.entries().map(ToString::to_string).collect();
        entries.join(" ")
    }
}

/// Returns a server's membership according to its own configuration or the leader's, whichever is
/// newer. We consult the leader because a server may not know yet that it was added or removed.
/// Until its removal is committed, a server that has not heard of it remains a voter. So does one
/// whose configuration competes with others, because its tag then lists it as a voter.
fn membership(cluster: &Cluster, id: ServerId) -> Membership {
    let leader = cluster.leaders().next();
    let includes = |node: &&Node| node.configuration().contains(id);
    let config_index =
        |node: &Node| node.persistent().configuration_at(ServerSet::default(), Index::MAX).1;
    let server_node = cluster.node(id);
    let leader_node = leader.and_then(|leader| cluster.node(leader.id())).filter(|leader_node| {
        // Use the leader's configuration, unless the server's is newer and the two disagree about
        // whether the server is a member.
        server_node.is_none_or(|server_node| {
            includes(&server_node) == includes(leader_node)
                || config_index(server_node) <= config_index(leader_node)
        })
    });
    let is_catching_up = |leader: &Server| {
        let catch_up = leader.role().as_leader().and_then(|leader| leader.catch_up);
        catch_up.is_some_and(|catch_up| catch_up.learners.contains(id))
    };
    let source = leader_node.or(server_node);
    let is_committed_voter = |leader: &Server| {
        let commit = leader.volatile().commit_index;
        let (committed, _) = leader.persistent().configuration_at(leader.initial_members(), commit);
        committed.contains(id)
    };
    let competes =
        |quorum: &Quorum| quorum.kind == QuorumKind::Competing && quorum.users.contains(id);
    let remains_voter = || {
        server_node.as_ref().is_some_and(includes)
            && (leader.is_some_and(is_committed_voter) || quorums(cluster).iter().any(competes))
    };
    if source.as_ref().is_some_and(includes) || remains_voter() {
        Membership::Member
    } else if source.is_some_and(|node| node.configuration().learners().contains(id)) {
        Membership::Learner
    } else if leader.is_some_and(is_catching_up) {
        Membership::CatchingUp
    } else {
        Membership::NonMember
    }
}

/// Returns `Some` if a server is involved in a violation. The inner value is the log index that the
/// violation is about, if there is one.
fn involvement(violation: &Violation, id: ServerId) -> Option<Option<Index>> {
    let (servers, index) = match *violation {
        Violation::TwoLeaders { first, second, .. } => ([first, second], None),
        Violation::LeaderRewrote { leader, index, .. } => ([leader; 2], Some(index)),
        Violation::LogsDiffer { first, second, id } => ([first, second], Some(id.index)),
        Violation::LeaderLacks { leader, id, .. } => ([leader; 2], Some(id.index)),
        Violation::AppliedDifferently { first, second, index, .. } => {
            ([first, second], Some(index))
        }
        Violation::AppliedTwice { server, second, .. } => ([server; 2], Some(second)),
        Violation::StaleRead { answer, known, .. } => ([answer.server, known.server], None),
    };
    servers.contains(&id).then_some(index)
}

impl Unwritten {
    fn of(cluster: &Cluster, node: &Node) -> Self {
        let Some(disk) = cluster.disk(node.id()) else { return Self::default() };
        let memory = node.persistent();
        let written = cluster.written_index(node.id()).unwrap_or(0);
        let term = memory.current_term != disk.current_term;
        Self {
            term,
            vote: memory.voted_for != disk.voted_for || (term && memory.voted_for.is_some()),
            log_from: (written < memory.log.last_index()).then_some(written + 1),
        }
    }
}
