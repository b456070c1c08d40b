//! The liveness requirements and their bounds.
//!
//! Every deadline allows [`ELECTIONS`] election timeouts, plus two round trips for each entry in
//! the longest log when the wait began. A leader may have to back up one entry per round trip, and
//! then send a snapshot one value per round trip.

use std::collections::BTreeMap;

use cluster::{ClientEvent, Cluster, Event, EventKind, Node, ReadEvent, ServerEvent};
use raft::{Effect, Index, MAX_SERVERS, Message, Micros, Server, ServerId, ServerSet};

use super::exceptions::{connected_to, has_healthy_disk};
use super::plan::round_trip;

/// The number of maximum election timeouts that every deadline allows.
const ELECTIONS: Micros = 40;

/// A requirement that a run did not meet.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Failure {
    /// A safety property was violated.
    Unsafe,
    /// No recent write was acknowledged.
    WritesStalled,
    /// A healthy member neither answered nor rejected a read.
    ReadStarved,
    /// No read was answered, although clients kept sending them.
    ReadsStalled,
    /// A healthy member did not come within an election timeout of the leader's commit index.
    ServerLags,
    /// A leader stepped down although every server that it could reach was following it.
    LeaderDeposed,
    /// A server was leading although it knew that its removal was committed.
    RemovedServerLeads,
    /// The cluster did not settle on a leader with a committed configuration and nothing pending.
    NeverSettles,
    /// A membership change was neither completed nor abandoned.
    ChangeNeverEnds,
    /// A healthy server did not become a voter, although the leader stayed in office.
    HealthyServerRejected,
    /// An unreachable server became a voter.
    DeadServerPromoted,
}

/// Returns the deadline for something that begins now.
pub fn deadline(cluster: &Cluster) -> Micros {
    let entries = cluster.nodes().iter().map(|node| node.persistent().log.last_index()).max();
    let settings = cluster.settings();
    cluster.now()
        + ELECTIONS * settings.raft.election_timeout_max_us
        + 2 * entries.unwrap_or(0) * round_trip(settings)
}

/// Returns the deadline for a wait that may include a membership change. A new server with a slow
/// disk gets ten rounds to catch up, and each may take ten election timeouts.
pub fn change_deadline(cluster: &Cluster) -> Micros {
    let is_healthy = cluster.servers().iter().all(|id| has_healthy_disk(cluster, id));
    let timeouts = if is_healthy { 0 } else { 10 * 10 };
    deadline(cluster) + timeouts * cluster.settings().raft.election_timeout_max_us
}

/// Returns the running leader with the newest term, if a quorum can answer it.
pub fn working_leader(cluster: &Cluster) -> Option<&Server> {
    let broken = cluster.settings().raft.broken;
    let leader = cluster.leaders().next()?;
    leader.configuration().has_quorum(connected_to(cluster, leader.id()), broken).then_some(leader)
}

/// Returns the servers that the leader replicates to and can reach, including the leader itself.
fn reachable_members(cluster: &Cluster, leader: &Server) -> ServerSet {
    leader.receivers().with(leader.id()).intersection(connected_to(cluster, leader.id()))
}

/// Checks the requirements from the moment at which the faults become permanent.
pub struct Monitor {
    write_due: Micros,
    /// The deadline for answering any read, if one was sent since the last answer.
    answer_due: Option<Micros>,
    /// The pending reads, each with the server that it was last sent to and its deadline.
    reads: BTreeMap<u64, (ServerId, Micros)>,
    catch_up_due: [Micros; MAX_SERVERS],
    /// The leader's commit index at the last two checkpoints, which are at least an election
    /// timeout apart, and the time of the newer one.
    checkpoints: ([Index; 2], Micros),
    /// The time by which every timer that was started before the faults became permanent has expired.
    timers_expire_at: Micros,
    /// The leader that must stay in office.
    established: Option<ServerId>,
    /// Whether writes have been acknowledged, and every healthy member was caught up at the last
    /// check.
    is_caught_up: bool,
    has_written: bool,
    failure: Option<Failure>,
}

impl Monitor {
    pub fn new(cluster: &Cluster) -> Self {
        Self {
            write_due: deadline(cluster),
            answer_due: None,
            reads: BTreeMap::new(),
            catch_up_due: [deadline(cluster); MAX_SERVERS],
            checkpoints: ([Index::MAX; 2], cluster.now()),
            timers_expire_at: cluster.now() + 2 * cluster.settings().raft.election_timeout_max_us,
            established: None,
            is_caught_up: false,
            has_written: false,
            failure: None,
        }
    }

    /// Allows the leader to step down, because an operator's request may require that.
    pub fn expect_new_leader(&mut self) {
        self.established = None;
    }

    /// Returns the established leader if it has nothing left to do but serve new requests.
    pub fn settled_leader<'a>(&self, cluster: &'a Cluster) -> Option<&'a Server> {
        let is_idle = self.is_caught_up && self.established.is_some();
        working_leader(cluster).filter(|_| is_idle)
    }

    pub fn is_read_pending(&self, id: u64) -> bool {
        self.reads.contains_key(&id)
    }

    /// Records events that have just happened.
    pub fn observe(&mut self, cluster: &Cluster, events: &[Event]) {
        for event in events {
            match &event.kind {
                EventKind::Client(ClientEvent::Answered(..)) => {
                    (self.write_due, self.has_written) = (deadline(cluster), true);
                }
                EventKind::Client(ClientEvent::Read(id, server, news)) => {
                    self.observe_read(cluster, *id, *server, news);
                }
                EventKind::Server(ServerEvent::Effect(server, event))
                    if matches!(event.effect, Effect::SteppedDown { .. })
                        && self.established == Some(*server) =>
                {
                    self.failure = Some(Failure::LeaderDeposed);
                }
                _ => {}
            }
        }
    }

    fn observe_read(&mut self, cluster: &Cluster, id: u64, server: ServerId, news: &ReadEvent) {
        match news {
            ReadEvent::Requested(_) => {
                self.reads.entry(id).or_insert_with(|| (server, deadline(cluster))).0 = server;
                if cluster.leader() == Some(server) {
                    self.answer_due.get_or_insert_with(|| deadline(cluster));
                }
            }
            ReadEvent::Answered(_) | ReadEvent::Stale(_) => {
                self.reads.remove(&id);
                self.answer_due = None;
            }
            ReadEvent::Redirected(_) | ReadEvent::NoLeaderKnown | ReadEvent::Unanswered => {
                self.reads.remove(&id);
            }
        }
    }

    /// Checks every requirement. `keeps_reading` says whether clients send new reads regularly.
    pub fn check(&mut self, cluster: &Cluster, keeps_reading: bool) -> Result<(), Failure> {
        let now = cluster.now();
        let is_removed = |it: &Server| it.is_configuration_committed() && !it.may_campaign();
        require(cluster.violation().is_none(), Failure::Unsafe)?;
        self.failure.map_or(Ok(()), Err)?;
        require(!cluster.leaders().any(is_removed), Failure::RemovedServerLeads)?;
        require(now <= self.write_due, Failure::WritesStalled)?;
        let is_overdue = self.answer_due.is_some_and(|due| now > due);
        require(!(keeps_reading && is_overdue), Failure::ReadsStalled)?;
        self.is_caught_up = false;
        let Some(leader) = working_leader(cluster) else { return Ok(()) };
        let members = reachable_members(cluster, leader);
        let healthy: ServerSet =
            members.iter().filter(|&it| has_healthy_disk(cluster, it)).collect();
        // A read that is stranded on any other server is that client's problem.
        self.reads.retain(|_, (server, due)| now <= *due || healthy.contains(*server));
        require(self.reads.values().all(|(_, due)| now <= *due), Failure::ReadStarved)?;
        self.check_lag(cluster, leader, healthy)?;
        if self.established.is_none()
            && now > self.timers_expire_at
            && is_established(cluster, leader, members)
        {
            self.established = Some(leader.id());
        }
        Ok(())
    }

    fn check_lag(
        &mut self,
        cluster: &Cluster,
        leader: &Server,
        healthy: ServerSet,
    ) -> Result<(), Failure> {
        let (now, due) = (cluster.now(), deadline(cluster));
        let ([_, newer], taken_at) = self.checkpoints;
        let commit = leader.volatile().commit_index;
        if now >= taken_at + leader.config().election_timeout_max_us {
            self.checkpoints = ([newer, commit], now);
        }
        let needed = self.checkpoints.0[0].min(commit);
        self.is_caught_up = self.has_written;
        for id in ServerSet::first(MAX_SERVERS).iter() {
            let server = cluster.node(id).and_then(Node::up).filter(|_| healthy.contains(id));
            let slot = id.slot();
            if server.is_some_and(|it| it.volatile().last_applied < needed) {
                self.is_caught_up = false;
                require(now <= self.catch_up_due[slot], Failure::ServerLags)?;
            } else {
                self.catch_up_due[slot] = due;
            }
        }
        Ok(())
    }
}

/// Returns whether nothing that began earlier can still depose the leader: no change, transfer or election that
/// the voters would heed is in progress, and every reachable member follows it and has its term on disk.
fn is_established(cluster: &Cluster, leader: &Server, members: ServerSet) -> bool {
    let term = leader.current_term();
    let is_idle =
        leader.role().as_leader().is_some_and(|it| it.catch_up.is_none() && it.transfer.is_none());
    let is_quiet = |node: &Node| {
        let Some(server) = node.up() else { return true };
        let is_written =
            cluster.disk(node.id()).is_none_or(|it| it.current_term == server.current_term());
        if members.contains(node.id()) {
            (server.current_term(), server.known_leader()) == (term, Some(leader.id()))
                && is_written
        } else {
            let is_forced = server.role().as_campaigning().is_some_and(|it| it.forced);
            // A candidate that passed its pre-vote asks for votes only when its term is on disk.
            let is_about_to_ask = server.config().pre_vote && !is_written;
            !(server.may_campaign() && (is_forced || is_about_to_ask))
        }
    };
    let may_depose = |message: &Message| match message {
        Message::TimeoutNow(request) => request.term >= term,
        Message::RequestVote(request) => {
            (request.forced || !leader.config().leader_stickiness) && request.term > term
        }
        _ => false,
    };
    let mut in_flight = cluster.network().envelopes().iter().filter(|it| !cluster.is_blocked(it));
    is_idle
        && leader.is_configuration_committed()
        && !leader.configuration().is_joint()
        && cluster.nodes().iter().all(is_quiet)
        && !in_flight.any(|it| may_depose(&it.message))
}

pub fn require(holds: bool, failure: Failure) -> Result<(), Failure> {
    holds.ok_or(failure)
}
