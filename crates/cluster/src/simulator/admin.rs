//! Administrative commands: settings, initial state, membership changes, snapshots, leadership
//! transfer and disabled rules.

use raft::{
    BreakableRule, BrokenRules, Input, LearnerChange, Message, Persistent, Server, ServerId,
    ServerSet,
};

use super::validate::check_persistent;
use super::{Cluster, random};
use crate::event::{Event, EventKind, OperatorEvent, SettingsChange};
use crate::node::Node;
use crate::rejection::Rejection;
use crate::settings::Settings;

impl Cluster {
    pub(crate) fn set(
        &mut self,
        settings: Settings,
        events: &mut Vec<Event>,
    ) -> Result<(), Rejection> {
        let Settings { servers, seed, raft, .. } = self.settings;
        let mut settings = Settings { servers, seed, ..settings };
        // Only `Command::Break` and `Command::Restore` change the disabled rules.
        settings.raft.broken = raft.broken;
        settings.validate()?;
        if settings.raft.protects_leases() && !raft.protects_leases() {
            self.unforce_elections();
        }
        let change = SettingsChange { before: self.settings, after: settings };
        self.settings = settings;
        self.reconfigure_servers();
        self.set_up_disks();
        self.log(events, EventKind::Operator(OperatorEvent::Set(Box::new(change))));
        Ok(())
    }

    /// Turns any forced election in progress into an ordinary one. We do this when leases are
    /// turned on, because voters in a forced election would ignore the leader's lease.
    fn unforce_elections(&mut self) {
        let mut unforce = |from: ServerId, message: &mut Message| {
            if let Message::RequestVote(request) = message
                && std::mem::take(&mut request.forced)
            {
                self.corrections.record_unforced(from, request.term);
            }
        };
        self.network.messages_mut().for_each(|(from, message)| unforce(from, message));
        let disks = self.disks.iter_mut().flat_map(|disks| &mut disks.disks);
        for (node, disk) in self.nodes.iter().zip(disks) {
            disk.queued.iter_mut().for_each(|it| unforce(node.id(), &mut it.content.0));
        }
        for server in self.nodes.iter().filter_map(Node::server) {
            if server.role().as_campaigning().is_some_and(|candidate| candidate.forced) {
                self.corrections.record_unforced(server.id(), server.current_term() + 1);
            }
        }
    }

    pub(crate) fn boot(
        &mut self,
        id: ServerId,
        persistent: Persistent,
        events: &mut Vec<Event>,
    ) -> Result<(), Rejection> {
        self.ensure_not_stopped()?;
        let node = self.existing_node(id)?;
        if self.steps > 0 || self.now > 0 {
            return Err(Rejection::AlreadyRunning);
        }
        check_persistent(&persistent, self.servers())?;
        let Node::Crashed { initial_members, random, .. } = node.clone().crashed() else {
            unreachable!("a crash leaves a crashed node");
        };
        let config = self.settings.config_of(id);
        let server = Server::start(id, initial_members, config, persistent, random, self.now);
        if let Some(safety) = &mut self.safety {
            self.violation = safety.reset_log(&server).err();
        }
        self.nodes[id.slot()] = Node::Up(server);
        self.init_disk(id);
        self.log(events, EventKind::Operator(OperatorEvent::Booted(id)));
        if let Some(violation) = self.violation {
            self.log(events, EventKind::Violated(violation));
        }
        Ok(())
    }

    /// Asks the leader with the highest term to change the set of voters (§6).
    pub(crate) fn change_members(
        &mut self,
        target: ServerSet,
        events: &mut Vec<Event>,
    ) -> Result<(), Rejection> {
        self.ensure_not_stopped()?;
        let leader = self.leaders().next().ok_or(Rejection::NoLeader)?;
        if let Some(rejection) = leader.reason_to_reject_change(target) {
            return Err(rejection.into());
        }
        let id = leader.id();
        let added = target.difference(self.servers());
        let expected = ServerSet::first(self.nodes.len() + added.len());
        if let Some(missing) =
            expected.iter().find(|&it| self.node(it).is_none() && !added.contains(it))
        {
            return Err(Rejection::NextServer(missing));
        }
        self.log_step(events, EventKind::Operator(OperatorEvent::MembersRequested(id, target)));
        for server in added.iter() {
            self.add_node(server, events);
        }
        self.observe_join(id, target);
        self.step_server(id, Input::ChangeMembers(target), events);
        Ok(())
    }

    /// Asks the leader with the highest term to add, remove or promote a learner, or to demote a
    /// voter to a learner.
    pub(crate) fn change_learner(
        &mut self,
        change: LearnerChange,
        server: ServerId,
        events: &mut Vec<Event>,
    ) -> Result<(), Rejection> {
        self.ensure_not_stopped()?;
        let leader = self.leaders().next().ok_or(Rejection::NoLeader)?;
        if let Some(rejection) = leader.reason_to_reject_learner(change, server) {
            return Err(rejection.into());
        }
        let (id, is_new) = (leader.id(), self.node(server).is_none());
        let next = ServerId::new(self.nodes.len() + 1);
        if let Some(next) = next.filter(|&next| is_new && next != server) {
            return Err(Rejection::NextServer(next));
        }
        self.log_step(
            events,
            EventKind::Operator(OperatorEvent::LearnerRequested(id, change, server)),
        );
        if is_new {
            self.add_node(server, events);
        }
        self.observe_join(id, ServerSet::from_iter([server]));
        self.step_server(id, Input::ChangeLearner(change, server), events);
        Ok(())
    }

    fn observe_join(&mut self, leader: ServerId, servers: ServerSet) {
        if let Some(leader) = self.nodes[leader.slot()].server() {
            self.corrections.observe_join(leader, servers);
        }
    }

    /// Starts a new server with an empty configuration. The server will learn the cluster's
    /// configuration from the leader.
    fn add_node(&mut self, id: ServerId, events: &mut Vec<Event>) {
        let server = Server::start(
            id,
            ServerSet::default(),
            self.settings.config_of(id),
            Persistent::default(),
            random(&self.settings, id.number()),
            self.now,
        );
        self.nodes.push(Node::Up(server));
        self.init_disk(id);
        self.log(events, EventKind::Operator(OperatorEvent::Joined(id)));
    }

    pub(crate) fn take_snapshot(
        &mut self,
        id: ServerId,
        events: &mut Vec<Event>,
    ) -> Result<(), Rejection> {
        let server = self.running_server(id)?;
        if server.volatile().last_applied <= server.persistent().log.start().index {
            return Err(Rejection::NothingToCompact(id));
        }
        if server.last_to_compact().is_none() {
            return Err(Rejection::NoConfiguration(id));
        }
        self.log_step(events, EventKind::Operator(OperatorEvent::SnapshotRequested(id)));
        self.step_server(id, Input::TakeSnapshot, events);
        Ok(())
    }

    pub(crate) fn transfer(
        &mut self,
        from: ServerId,
        to: ServerId,
        events: &mut Vec<Event>,
    ) -> Result<(), Rejection> {
        self.existing_node(to)?;
        if let Some(rejection) = self.running_server(from)?.reason_to_reject_transfer(to) {
            return Err(Rejection::Transfer(from, rejection));
        }
        self.log_step(events, EventKind::Operator(OperatorEvent::TransferRequested(from, to)));
        self.step_server(from, Input::Transfer(to), events);
        Ok(())
    }

    pub(crate) fn disable_rule(
        &mut self,
        rule: BreakableRule,
        events: &mut Vec<Event>,
    ) -> Result<(), Rejection> {
        if self.settings.raft.broken.contains(rule) {
            return Err(Rejection::IsBroken(rule));
        }
        self.set_broken_rules(self.settings.raft.broken.with(rule));
        self.log(events, EventKind::Operator(OperatorEvent::Broken(rule)));
        Ok(())
    }

    pub(crate) fn restore_rule(
        &mut self,
        rule: BreakableRule,
        events: &mut Vec<Event>,
    ) -> Result<(), Rejection> {
        if !self.settings.raft.broken.contains(rule) {
            return Err(Rejection::IsNotBroken(rule));
        }
        self.set_broken_rules(self.settings.raft.broken.without(rule));
        self.log(events, EventKind::Operator(OperatorEvent::Restored(rule)));
        Ok(())
    }

    /// Applies a new set of disabled rules to every server.
    fn set_broken_rules(&mut self, broken: BrokenRules) {
        self.settings.raft.broken = broken;
        self.reconfigure_servers();
    }

    pub(crate) fn reconfigure_servers(&mut self) {
        let (now, settings) = (self.now, self.settings);
        let servers = self.nodes.iter_mut().filter_map(Node::server_mut);
        for server in servers {
            let config = settings.config_of(server.id());
            self.corrections.observe_settings(server, &config);
            server.reconfigure(now, config);
        }
    }
}
