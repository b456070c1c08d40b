//! The context of an explanation: the texts, and the cluster before the step.

use cluster::{Cluster, Envelope, Node, Origin};
use raft::{Micros, Role, RoleKind, ServerId, ServerSet};
use text::{Arg, Texts, key};

use super::reaction::Reaction;

/// The context in which a step is explained.
pub(crate) struct Teller<'a> {
    pub(crate) texts: &'a Texts,
    pub(crate) before: Option<&'a Cluster>,
    /// The servers that have already acted in this step, so that their state in `before` is outdated.
    pub(crate) acted: ServerSet,
}

impl<'a> Teller<'a> {
    /// Where a note comes from, if not simply from its sender.
    pub(crate) fn remark(&self, note: &Envelope) -> Option<String> {
        match note.origin {
            Origin::Sent(_) => None,
            Origin::CopyOf(_) => Some(self.texts.get(key!("tell-is-copy"))),
            Origin::Forged => Some(self.texts.get(key!("tell-is-forged"))),
        }
    }

    pub(crate) fn node(&self, server: ServerId) -> Option<&'a Node> {
        let before = self.before.filter(|_| !self.acted.contains(server))?;
        before.node(server)
    }

    /// Whether every rule holds, as far as anybody saw.
    pub(crate) fn is_raft(&self) -> bool {
        self.before.is_none_or(|before| before.settings().raft.broken.is_empty())
    }

    /// The role that a server had; `None` if nobody saw.
    pub(crate) fn role_of(&self, server: ServerId) -> Option<RoleKind> {
        self.node(server).and_then(Node::server).map(|server| server.role().kind())
    }

    /// The role that a server had, for texts that choose by it.
    pub(crate) fn role_arg(&self, server: ServerId) -> (&'static str, Arg) {
        ("role", self.role_of(server).map_or("unknown", RoleKind::name).into())
    }

    /// How long an election timer has run.
    pub(crate) fn waited_us(&self, reaction: &Reaction<'_>) -> Option<Micros> {
        let timer = self.node(reaction.server)?.server()?.role().election_timer()?;
        reaction.at.checked_sub(timer.started_at)
    }

    /// Whether a candidate had this vote already.
    pub(crate) fn had_vote_of(&self, candidate: ServerId, voter: ServerId) -> bool {
        let role = self.node(candidate).and_then(Node::server).map(|server| server.role());
        role.and_then(Role::as_candidate).is_some_and(|role| role.votes.contains(voter))
    }

    /// Whether what conflicts with this note can't have been committed: its sender was elected in
    /// its term, so by Leader Completeness it has all that was committed before, and no server has
    /// reached a later term, in which more could have been. Where a rule is broken, nothing follows.
    pub(crate) fn speaks_for_all(&self, note: &Envelope) -> bool {
        let term = note.message.term();
        self.is_raft()
            && self.before.is_some_and(|before| {
                before.safety().and_then(|safety| safety.leader_of(term)) == Some(note.from)
                    && before.nodes().iter().all(|node| node.persistent().current_term <= term)
            })
    }
}
