//! Members that change, snapshots, leaders that hand over, rules that are switched off.

use raft::{
    BreakableRule, BrokenRules, Input, LearnerChange, Persistent, Server, ServerId, ServerSet,
};

use super::event::OperatorEvent;
use super::{Cluster, Event, EventKind, Node, Refusal, random};

impl Cluster {
    /// §6: the leader of the newest term is asked for other members.
    pub(super) fn change_members(
        &mut self,
        target: ServerSet,
        events: &mut Vec<Event>,
    ) -> Result<(), Refusal> {
        self.refuse_if_stopped()?;
        let leader = self.leaders().next().ok_or(Refusal::NoLeader)?;
        if let Some(refusal) = leader.reason_to_refuse_change(target) {
            return Err(refusal.into());
        }
        let id = leader.id();
        let added = target.difference(self.servers());
        let known = ServerSet::first(self.nodes.len() + added.len());
        if let Some(missing) =
            known.iter().find(|&it| self.node(it).is_none() && !added.contains(it))
        {
            return Err(Refusal::NextServer(missing));
        }
        self.log_step(events, EventKind::Operator(OperatorEvent::MembersAsked(id, target)));
        for server in added.iter() {
            self.add_node(server, events);
        }
        self.observe_join(id, target);
        self.act(id, Input::ChangeMembers(target), events);
        Ok(())
    }

    /// The leader of the newest term is asked to change who gets the log without a vote.
    pub(super) fn change_learner(
        &mut self,
        change: LearnerChange,
        server: ServerId,
        events: &mut Vec<Event>,
    ) -> Result<(), Refusal> {
        self.refuse_if_stopped()?;
        let leader = self.leaders().next().ok_or(Refusal::NoLeader)?;
        if let Some(refusal) = leader.reason_to_refuse_learner(change, server) {
            return Err(refusal.into());
        }
        let (id, is_new) = (leader.id(), self.node(server).is_none());
        let next = ServerId::new(self.nodes.len() + 1);
        if let Some(next) = next.filter(|&next| is_new && next != server) {
            return Err(Refusal::NextServer(next));
        }
        self.log_step(events, EventKind::Operator(OperatorEvent::LearnerAsked(id, change, server)));
        if is_new {
            self.add_node(server, events);
        }
        self.observe_join(id, ServerSet::from_iter([server]));
        self.act(id, Input::ChangeLearner(change, server), events);
        Ok(())
    }

    fn observe_join(&mut self, leader: ServerId, servers: ServerSet) {
        if let Some(leader) = self.nodes[leader.slot()].server() {
            self.corrections.observe_join(leader, servers);
        }
    }

    /// A new server knows nobody: it waits to be told who is a member.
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
        self.start_with_disk(id);
        self.log(events, EventKind::Operator(OperatorEvent::Joined(id)));
    }

    pub(super) fn take_snapshot(
        &mut self,
        id: ServerId,
        events: &mut Vec<Event>,
    ) -> Result<(), Refusal> {
        if self.running(id)?.last_to_compact().is_none() {
            return Err(Refusal::NothingToCompact(id));
        }
        self.log_step(events, EventKind::Operator(OperatorEvent::SnapshotAsked(id)));
        self.act(id, Input::TakeSnapshot, events);
        Ok(())
    }

    pub(super) fn transfer(
        &mut self,
        from: ServerId,
        to: ServerId,
        events: &mut Vec<Event>,
    ) -> Result<(), Refusal> {
        self.existing(to)?;
        if let Some(refusal) = self.running(from)?.reason_to_refuse_transfer(to) {
            return Err(Refusal::Transfer(from, refusal));
        }
        self.log_step(events, EventKind::Operator(OperatorEvent::TransferAsked(from, to)));
        self.act(from, Input::Transfer(to), events);
        Ok(())
    }

    pub(super) fn break_rule(
        &mut self,
        rule: BreakableRule,
        events: &mut Vec<Event>,
    ) -> Result<(), Refusal> {
        if self.settings.raft.broken.contains(rule) {
            return Err(Refusal::IsBroken(rule));
        }
        self.go_by(self.settings.raft.broken.with(rule));
        self.log(events, EventKind::Operator(OperatorEvent::Broken(rule)));
        Ok(())
    }

    pub(super) fn mend_rule(
        &mut self,
        rule: BreakableRule,
        events: &mut Vec<Event>,
    ) -> Result<(), Refusal> {
        if !self.settings.raft.broken.contains(rule) {
            return Err(Refusal::IsNotBroken(rule));
        }
        self.go_by(self.settings.raft.broken.without(rule));
        self.log(events, EventKind::Operator(OperatorEvent::Mended(rule)));
        Ok(())
    }

    /// Everybody goes by the rules that are not broken.
    fn go_by(&mut self, broken: BrokenRules) {
        self.settings.raft.broken = broken;
        self.reconfigure_servers();
    }

    pub(super) fn reconfigure_servers(&mut self) {
        let (now, settings) = (self.now, self.settings);
        let servers = self.nodes.iter_mut().filter_map(Node::server_mut);
        for server in servers {
            let config = settings.config_of(server.id());
            self.corrections.observe_settings(server, &config);
            server.reconfigure(now, config);
        }
    }
}
