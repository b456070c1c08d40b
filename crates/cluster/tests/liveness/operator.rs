//! The requests that an operator makes once the core has recovered. Each must end in time.

use cluster::{Command, Node};
use raft::{Configuration, LearnerChange, ServerId, ServerSet};

use super::exceptions::connected_to;
use super::monitor::{Failure, require};
use super::plan::{HEALTHY_DISK, MS};
use super::run::Run;

impl Run {
    /// Waits until a leader is established and every healthy member has caught up.
    pub fn settle(&mut self) -> Result<(), Failure> {
        self.run_until(Failure::NeverSettles, |cluster, it| it.settled_leader(cluster).is_some())
    }

    /// Makes one random request of a settled cluster, and waits until it has settled again.
    pub fn operate(&mut self) -> Result<(), Failure> {
        let Some(leader) = self.cluster.leader() else { return Ok(()) };
        let members = self.cluster.configuration();
        let Some(voter) = self.random.server(members.voters()) else { return Ok(()) };
        let outsiders = self.cluster.servers().difference(members.voters());
        match self.random.below(10) {
            0..=2 => self.next_server().map_or(Ok(()), |id| self.add_healthy_server(id, leader)),
            3 => self.add_dead_server(),
            4 => self.lose_read_round(),
            5 if self.has_core_quorum(members.voters().without(voter)) => {
                self.request(Command::ChangeMembers(members.voters().without(voter)))
            }
            6 => match self.random.server(outsiders.intersection(self.core)) {
                // With the leader gone, nothing makes the voters ignore the outsider.
                Some(outsider) => {
                    self.apply(Command::Crash(leader));
                    self.apply(Command::Restart(leader));
                    self.expect_new_leader();
                    self.run_for(self.plan.settings.raft.election_timeout_min_us)?;
                    self.request(Command::Timeout(outsider))
                }
                None => Ok(()),
            },
            7 | 8 => self.bring_back(),
            _ => self.request(Command::Transfer(leader, voter)),
        }
    }

    fn expect_new_leader(&mut self) {
        self.monitor.iter_mut().for_each(|monitor| monitor.expect_new_leader());
    }

    fn request(&mut self, command: Command) -> Result<(), Failure> {
        self.expect_new_leader();
        self.apply(command);
        self.settle()
    }

    fn has_core_quorum(&self, voters: ServerSet) -> bool {
        Configuration::simple(voters).has_quorum(self.core, self.plan.settings.raft.broken)
    }

    /// Returns the ID of the next new server, unless the cluster is full.
    fn next_server(&self) -> Option<ServerId> {
        ServerId::new(self.cluster.nodes().len() + 1)
    }

    /// Removes a server unless it has left already, repairs and wipes it, and adds it again later.
    fn bring_back(&mut self) -> Result<(), Failure> {
        let members = self.cluster.configuration();
        let servers = self.cluster.servers().difference(members.learners());
        let is_spare = |id: &ServerId| self.has_core_quorum(members.voters().without(*id));
        let spare = servers.iter().filter(is_spare).collect();
        let Some(id) = self.random.server(spare) else { return Ok(()) };
        self.request(Command::ChangeMembers(members.voters().without(id)))?;
        if self.cluster.members().contains(id) {
            return Ok(());
        }
        // A server that missed the change could win an election with the wiped server's vote.
        let current = self.cluster.configuration();
        for other in self.cluster.servers().difference(self.core).iter() {
            if self.cluster.nodes()[other.slot()].configuration() != current {
                self.apply(Command::Crash(other));
            }
        }
        for outsider in self.cluster.servers().difference(current.everyone()).iter() {
            self.apply(Command::Crash(outsider));
            self.core.remove(outsider);
        }
        // Their last requests for votes may still be in flight.
        self.expect_new_leader();
        self.run_for(100 * MS)?;
        // A server in the core must keep running, but it too may be cut off from the leader.
        let missed_change =
            |node: &Node| node.is_up() && node.configuration().voters().contains(id);
        if self.cluster.nodes().iter().any(missed_change) {
            return Ok(());
        }
        let Some(leader) = self.cluster.leader() else { return Ok(()) };
        for other in connected_to(&self.cluster, leader).union(self.core).iter() {
            self.apply(Command::HealLink(id, other));
            self.apply(Command::HealLink(other, id));
        }
        self.apply(Command::SetDisk(id, None));
        self.apply(Command::Wipe(id));
        self.apply(Command::Restart(id));
        let delay = self.random.pick(&[0, 1_000]);
        self.run_for(delay * MS)?;
        self.add_healthy_server(id, leader)
    }

    /// Adds a server, directly or as a learner. This must succeed and must not cost the leader
    /// its office, even if the server's disk is slower than the others.
    fn add_healthy_server(&mut self, id: ServerId, leader: ServerId) -> Result<(), Failure> {
        let voters = self.cluster.members().with(id);
        let is_learner_first = self.random.one_in(3);
        let command = if is_learner_first {
            Command::ChangeLearner(LearnerChange::Add, id)
        } else {
            Command::ChangeMembers(voters)
        };
        if !self.apply(command) {
            return Ok(());
        }
        self.connect_to_core(id, leader);
        if self.random.one_in(2) {
            self.apply(Command::SetDisk(id, Some((HEALTHY_DISK, HEALTHY_DISK))));
        }
        if is_learner_first {
            self.finish_change()?;
            self.apply(Command::ChangeLearner(LearnerChange::Promote, id));
        }
        self.finish_change()?;
        require(self.cluster.members() == voters, Failure::HealthyServerRejected)?;
        self.settle()
    }

    /// Adds a new server to the core, and cuts it off from the servers that the leader cannot reach.
    fn connect_to_core(&mut self, id: ServerId, leader: ServerId) {
        self.core.insert(id);
        let connected = connected_to(&self.cluster, leader).union(self.core);
        for other in self.cluster.servers().difference(connected).iter() {
            self.apply(Command::Cut(id, other));
            self.apply(Command::Cut(other, id));
        }
    }

    /// Asks the leader to add or promote a server that has crashed. The change must be abandoned.
    fn add_dead_server(&mut self) -> Result<(), Failure> {
        let Some(id) = self.next_server() else { return Ok(()) };
        let voters = self.cluster.members();
        if self.random.one_in(2) {
            self.apply(Command::ChangeMembers(voters.with(id)));
            self.apply(Command::Crash(id));
        } else if self.apply(Command::ChangeLearner(LearnerChange::Add, id)) {
            self.finish_change()?;
            self.settle()?;
            self.apply(Command::Crash(id));
            self.run_for(50 * MS)?;
            self.apply(Command::ChangeLearner(LearnerChange::Promote, id));
        }
        require(self.cluster.members() == voters, Failure::DeadServerPromoted)?;
        self.finish_change()?;
        require(self.cluster.members() == voters, Failure::DeadServerPromoted)
    }

    /// Waits until the leader would accept another change.
    fn finish_change(&mut self) -> Result<(), Failure> {
        self.run_until(Failure::ChangeNeverEnds, |cluster, _| {
            cluster.leaders().next().is_some_and(|leader| {
                leader.role().as_leader().is_some_and(|it| it.catch_up.is_none())
                    && leader.is_configuration_committed()
                    && !leader.configuration().is_joint()
            })
        })
    }

    /// Sends a read and loses the messages that it causes. The read must still be answered.
    fn lose_read_round(&mut self) -> Result<(), Failure> {
        let sent_before = self.cluster.network().envelopes().last().map(|it| it.id);
        let connected = self.cluster.leader().map(|leader| connected_to(&self.cluster, leader));
        let readers = self.cluster.members().intersection(connected.unwrap_or_default());
        let reader = self.random.server(readers.intersection(self.core));
        self.apply(reader.map_or(Command::Read(None), Command::FollowerRead));
        let in_flight = self.cluster.network().envelopes().iter().map(|it| it.id);
        for id in in_flight.filter(|id| Some(*id) > sent_before).collect::<Vec<_>>() {
            self.apply(Command::Drop(id));
        }
        let read = self.last_read;
        self.run_until(Failure::ReadStarved, |_, monitor| !monitor.is_read_pending(read))
    }
}
