//! Commands that crash, restart, pause and resume servers.

use raft::ServerId;

use crate::event::{Event, EventKind, OperatorEvent};
use crate::node::Node;
use crate::rejection::Rejection;
use crate::simulator::Cluster;

impl Cluster {
    pub(crate) fn crash(&mut self, id: ServerId, events: &mut Vec<Event>) -> Result<(), Rejection> {
        if self.existing_node(id)?.is_crashed() {
            return Err(Rejection::IsCrashed(id));
        }
        self.steps += 1;
        self.crash_node(id, events);
        self.end_split_vote(events);
        Ok(())
    }

    /// Crashes a server, leaving only its durable state.
    pub(crate) fn crash_node(&mut self, id: ServerId, events: &mut Vec<Event>) {
        let before = self.nodes[id.slot()].persistent().clone();
        self.update_node(id, Node::crashed);
        self.log(events, EventKind::Operator(OperatorEvent::Crashed(id)));
        self.discard_unpersisted(id, &before, events);
        for unanswered in self.clients.abandon_all(id) {
            self.log(events, unanswered);
        }
    }

    pub(crate) fn restart(
        &mut self,
        id: ServerId,
        events: &mut Vec<Event>,
    ) -> Result<(), Rejection> {
        if !self.existing_node(id)?.is_crashed() {
            return Err(Rejection::IsNotCrashed(id));
        }
        self.steps += 1;
        self.restart_node(id, events);
        Ok(())
    }

    pub(crate) fn restart_node(&mut self, id: ServerId, events: &mut Vec<Event>) {
        let (config, now) = (self.settings.config_of(id), self.now);
        self.update_node(id, |node| node.restarted(config, now));
        self.wiped.remove(id);
        self.init_disk(id);
        self.log(events, EventKind::Operator(OperatorEvent::Restarted(id)));
    }

    pub(crate) fn pause(&mut self, id: ServerId, events: &mut Vec<Event>) -> Result<(), Rejection> {
        match self.existing_node(id)? {
            Node::Crashed { .. } => return Err(Rejection::IsCrashed(id)),
            Node::Paused(_) => return Err(Rejection::IsPaused(id)),
            Node::Up(_) => {}
        }
        self.update_node(id, Node::paused);
        self.log_step(events, EventKind::Operator(OperatorEvent::Paused(id)));
        Ok(())
    }

    pub(crate) fn resume(
        &mut self,
        id: ServerId,
        events: &mut Vec<Event>,
    ) -> Result<(), Rejection> {
        if !self.existing_node(id)?.is_paused() {
            return Err(Rejection::IsNotPaused(id));
        }
        self.update_node(id, Node::resumed);
        self.log_step(events, EventKind::Operator(OperatorEvent::Resumed(id)));
        Ok(())
    }

    pub(crate) fn update_node(&mut self, id: ServerId, change: impl FnOnce(Node) -> Node) {
        let node = &mut self.nodes[id.slot()];
        let is_running_leader = |node: &Node| node.is_up() && node.is_leader();
        let was_running_leader = is_running_leader(node);
        *node = change(node.clone());
        if was_running_leader && !is_running_leader(node) {
            self.leader_lost_at = Some(self.now);
        }
    }
}
