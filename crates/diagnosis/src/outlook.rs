//! Decides whether a cluster can elect a leader and commit, and if not, why.

use std::rc::Rc;

use cluster::{Cluster, Envelope, Fate, Node};
use raft::{Index, Message, RoleKind, Server, ServerId, ServerSet, Term};

use crate::election::{SplitVote, candidates, is_ignored};
use crate::quorum::{Count, contenders, reaches_majority, support};
use crate::reach::{answers_read_soon, entries_in_flight, may_win, reached, servers_where};
use crate::stall::Stall;
use crate::timing::{ShortTimeout, SlowHeartbeat};

/// The state of a cluster's leadership.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Outlook {
    /// A leader reaches a majority, so it can commit.
    Leads {
        /// The leader.
        leader: ServerId,
        /// Its term.
        term: Term,
        /// The voters that it reaches.
        count: Count,
        /// Its last index, if that entry is from its own term and is not committed yet.
        replicating: Option<Index>,
        /// A server that still acts as the leader of an older term, and that term.
        stale: Option<(ServerId, Term)>,
        /// What is stuck nevertheless.
        stall: Option<Stall>,
    },
    /// This leader does not reach a majority, so it cannot commit new commands. If there is an
    /// obstacle, no other server can be elected either.
    CutOff(ServerId, Isolation, Option<Obstacle>),
    /// This leader reaches a server that is in this higher term.
    Outdated(ServerId, Term),
    /// These servers, in this role, are requesting votes or pre-votes, and may win. The count is that
    /// of the first one.
    Election(ServerSet, RoleKind, Count),
    /// The current election is a tie.
    SplitVote(SplitVote),
    /// No running server leads, and this paused one was the last to do so.
    Paused(ServerId),
    /// No server leads, and nothing prevents an election.
    NoLeader,
    /// No server leads, and elections time out before the votes return.
    TimingOut(ShortTimeout),
    /// The followers can time out between two heartbeats. Only a [`Summary`](crate::Summary) or the
    /// report on such a timeout says so.
    SlowHeartbeat(SlowHeartbeat),
    /// No server leads, and none can be elected.
    Blocked(Obstacle),
    /// The network is set to lose every message.
    TotalLoss,
}

/// What the audience sees of a leader that has lost its majority.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Isolation {
    /// Its messages reach too few voters.
    Unheard,
    /// Its messages reach a majority, but too few replies come back.
    Unanswered,
    /// It holds back a read, because it cannot confirm its leadership (§8).
    Reading,
}

impl Isolation {
    fn of(cluster: &Cluster, leader: &Server) -> Self {
        let listeners = servers_where(cluster, |node| {
            node.is_up()
                && node.persistent().current_term <= leader.current_term()
                && !cluster.network().is_cut(leader.id(), node.id())
        });
        let mut pending =
            cluster.clients().pending().filter(|(id, _)| *id == leader.id()).peekable();
        if pending.peek().is_some()
            && pending.all(|(_, value)| value.is_none())
            && !answers_read_soon(cluster, leader.id())
        {
            Self::Reading
        } else if Count::new(cluster, leader.configuration(), listeners).is_majority() {
            Self::Unanswered
        } else {
            Self::Unheard
        }
    }
}

/// The reason why no server can win an election.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Obstacle {
    /// Too few voters are running.
    TooFewUp(Count),
    /// Enough voters are running, but no side of the partition has a majority of them.
    Partition,
    /// Cut links keep every server from reaching a majority.
    CutLinks,
    /// Each server that reaches a majority has an outdated log or may not campaign.
    NoEligibleCandidate,
}

impl Outlook {
    /// Diagnoses a cluster.
    #[must_use]
    pub fn of(cluster: &Cluster) -> Self {
        if cluster.settings().loss_percent == 100
            && cluster.members().len() > 1
            && cluster
                .network()
                .envelopes()
                .iter()
                .all(|it| it.fate != Fate::Arrives || cluster.is_blocked(it))
        {
            return Self::TotalLoss;
        }
        let leader = cluster.leaders().next();
        if let Some(split) = SplitVote::of(cluster) {
            return Self::SplitVote(split);
        }
        if let Some(timing) = ShortTimeout::of(cluster)
            && leader.is_none()
            && Obstacle::of(cluster).is_none()
        {
            return Self::TimingOut(timing);
        }
        let is_hopeful = |it: &&Server| {
            it.role().as_campaigning().is_some()
                && (reaches_majority(cluster, it) || may_win(cluster, it))
                && !is_ignored(cluster, it)
                && leader.is_none_or(|leader| {
                    it.current_term() > leader.current_term() || !reaches_majority(cluster, leader)
                })
        };
        let hopeful = || cluster.nodes().iter().filter_map(Node::up).filter(is_hopeful);
        // A pre-vote is of no interest while an election is in progress.
        if let Some(first) = hopeful().min_by_key(|server| server.role().as_candidate().is_none()) {
            let role = first.role().kind();
            let rivals = hopeful().filter(|server| server.role().kind() == role).map(Server::id);
            return Self::Election(rivals.collect(), role, support(cluster, first));
        }
        if let Some(leader) = leader {
            return Self::under(cluster, leader);
        }
        if let Some(obstacle) = Obstacle::of(cluster) {
            return Self::Blocked(obstacle);
        }
        let paused = cluster.nodes().iter().filter(|node| node.is_leader());
        let paused = paused.max_by_key(|node| node.persistent().current_term);
        paused.map_or(Self::NoLeader, |node| Self::Paused(node.id()))
    }

    /// Returns whether there is nothing to report but a single working leader.
    #[must_use]
    pub fn is_healthy(&self) -> bool {
        matches!(self, Self::Leads { stale: None, stall: None, .. })
    }

    /// Diagnoses a cluster from the point of view of one running leader.
    pub(crate) fn under(cluster: &Cluster, leader: &Server) -> Self {
        let (id, term, count) = (leader.id(), leader.current_term(), support(cluster, leader));
        if !count.is_majority() {
            return Self::CutOff(id, Isolation::of(cluster, leader), Obstacle::of(cluster));
        }
        let followers = reached(cluster, id).intersection(leader.receivers());
        let terms =
            followers.iter().filter_map(|it| Some(cluster.node(it)?.persistent().current_term));
        if let Some(newer) = terms.max().filter(|newer| *newer > term) {
            return Self::Outdated(id, newer);
        }
        let last = leader.persistent().log.last();
        let is_replicating = last.term == term && last.index > leader.volatile().commit_index;
        let stale = cluster.leaders().find(|other| other.current_term() < term);
        Self::Leads {
            leader: id,
            term,
            count,
            replicating: is_replicating.then_some(last.index),
            stale: stale.map(|other| (other.id(), other.current_term())),
            stall: Stall::under(cluster, leader),
        }
    }
}

impl Obstacle {
    /// Returns what keeps the cluster from making progress, or `None` if a leader can commit or a
    /// server can be elected.
    #[must_use]
    pub(crate) fn of(cluster: &Cluster) -> Option<Self> {
        let configuration = |id| cluster.node(id).map(Node::configuration);
        let asks_for_entries = |message: &&Rc<Envelope>| {
            matches!(message.message, Message::AppendEntriesReply(_))
                && message.fate == Fate::Arrives
                && cluster.leader() == Some(message.to)
                && !cluster.network().is_cut(message.to, message.from)
        };
        let replies = cluster.network().envelopes().iter().filter(asks_for_entries);
        let mut replication = entries_in_flight(cluster).chain(replies);
        if contenders(cluster).any(|it| reaches_majority(cluster, it))
            // A configuration that is in flight, or about to be sent, may have a different majority.
            || replication.any(|message| configuration(message.from) != configuration(message.to))
            || candidates(cluster).any(|it| may_win(cluster, it))
        {
            return None;
        }
        let count = |servers| Count::new(cluster, cluster.configuration(), servers);
        let up = servers_where(cluster, Node::is_up);
        let sides = cluster.network().sides();
        Some(if !count(up).is_majority() {
            Self::TooFewUp(count(up))
        } else if !sides.is_empty()
            && !sides.iter().any(|it| count(it.intersection(up)).is_majority())
        {
            Self::Partition
        } else if !up.iter().any(|it| count(reached(cluster, it)).is_majority()) {
            Self::CutLinks
        } else {
            Self::NoEligibleCandidate
        })
    }
}
