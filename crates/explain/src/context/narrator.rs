//! [`Narrator`] holds the context for explaining a simulation step: the localized texts and the
//! cluster's state before the step. Several of its methods take a [`Reaction`], which is everything
//! that one server did in response to one input.

use cluster::{Cluster, Deviation, Envelope, Node, Origin};
use diagnosis::{Outcome, OutcomeKind, committed_term, is_longer_but_older};
use raft::{EntryId, Micros, Payload, Role, RoleKind, ServerId, ServerSet};
use text::{Arg, Key, Texts, key};

use super::reaction::{Cause, Reaction};
use crate::format::{index_and_term, join_sentences, servers};

/// The context in which a step is explained.
pub(crate) struct Narrator<'a> {
    pub(crate) texts: &'a Texts,
    /// The cluster just before the step, or `None` if the caller has only the events.
    pub(crate) before: Option<&'a Cluster>,
    /// The servers that have already acted in this step. Their state in `before` is out of date.
    pub(crate) acted: ServerSet,
    /// The equal steps that this one speaks for. Their servers become the plural subject.
    pub(crate) group: Option<&'a Outcome>,
    /// A leader and the entries that it applied in earlier steps, if one sentence covers its commits.
    pub(crate) earlier_commits: Option<(ServerId, &'a [(EntryId, Payload)])>,
}

impl<'a> Narrator<'a> {
    /// Creates the context for a step on its own.
    pub(crate) fn new(texts: &'a Texts, before: Option<&'a Cluster>) -> Self {
        Self { texts, before, acted: ServerSet::default(), group: None, earlier_commits: None }
    }

    /// Returns the entries that a sentence about this server's commit covers from earlier steps.
    pub(crate) fn applied_earlier(&self, server: ServerId) -> &'a [(EntryId, Payload)] {
        self.earlier_commits
            .filter(|(leader, _)| *leader == server)
            .map_or(&[], |(_, entries)| entries)
    }

    /// Returns whether an entry was committed before this step, whether or not any server knew that.
    pub(crate) fn was_committed(&self, id: EntryId) -> bool {
        self.before.is_some_and(|before| committed_term(before, id.index) == Some(id.term))
    }

    /// Returns the entries that a sentence about a follower's append covers, including those from
    /// earlier steps of a batch.
    pub(crate) fn appended(&self, reaction: &Reaction<'_>) -> Vec<(EntryId, Payload)> {
        let latest = &reaction.effects.appended;
        let mut all = Vec::new();
        if let Some(&Outcome { kind: OutcomeKind::Appended(first, _), .. }) = self.group
            && let Some((node, (next, _))) = self.node(reaction.server).zip(latest.first())
        {
            let stored = node.persistent().log.iter().map(|(id, entry)| (id, entry.payload));
            all.extend(stored.filter(|(id, _)| (first..next.index).contains(&id.index)));
        }
        all.extend(latest.iter().copied());
        all
    }

    /// Formats a text that has a plural form for several receivers, which `$server` then lists.
    pub(crate) fn for_receivers(&self, key: Key, args: &[(&str, Arg)]) -> String {
        self.for_all("server", self.group.map(|it| it.receivers), key, args)
    }

    /// Formats a text that has a plural form for several senders, which the variable `name` then lists.
    pub(crate) fn for_senders(&self, name: &str, key: Key, args: &[(&str, Arg)]) -> String {
        self.for_all(name, self.group.map(|it| it.senders), key, args)
    }

    fn for_all(
        &self,
        name: &str,
        all: Option<ServerSet>,
        key: Key,
        args: &[(&str, Arg)],
    ) -> String {
        let Some(all) = all.filter(|it| it.len() > 1) else { return self.texts.with(key, args) };
        // The first argument with a name wins.
        let plural = [(name, servers(self.texts, all).into()), ("subjects", "several".into())];
        self.texts.with(key, &[&plural, args].concat())
    }

    /// Returns a remark that points out a duplicated or forged message, or `None` for an ordinary
    /// message.
    pub(crate) fn remark(&self, envelope: &Envelope) -> Option<String> {
        match envelope.origin {
            Origin::Sent(_) => None,
            Origin::CopyOf(_) => Some(self.texts.get(key!("event-is-duplicate"))),
            Origin::Forged => Some(self.texts.get(key!("event-is-forged"))),
        }
    }

    /// Returns a server's state before the step. Returns `None` if that state is unknown, or is out
    /// of date because the server has already acted in this step.
    pub(crate) fn node(&self, server: ServerId) -> Option<&'a Node> {
        let before = self.before.filter(|_| !self.acted.contains(server))?;
        before.node(server)
    }

    /// Returns whether all rules are enabled. If `before` is `None`, we assume that they are.
    pub(crate) fn all_rules_enabled(&self) -> bool {
        self.before.is_none_or(|before| before.settings().raft.broken.is_empty())
    }

    /// Returns the server's role before the step, if known.
    pub(crate) fn role_of(&self, server: ServerId) -> Option<RoleKind> {
        self.node(server).and_then(Node::server).map(|server| server.role().kind())
    }

    /// Returns the `role` argument for a localized text. Its value is the server's role before the
    /// step.
    pub(crate) fn role_arg(&self, server: ServerId) -> (&'static str, Arg) {
        ("role", self.role_of(server).map_or("unknown", RoleKind::name).into())
    }

    /// Returns how long the server's election timer has been running.
    pub(crate) fn waited_us(&self, reaction: &Reaction<'_>) -> Option<Micros> {
        let timer = self.node(reaction.server)?.server()?.role().election_timer()?;
        reaction.at.checked_sub(timer.started_at)
    }

    /// Returns whether a command forced the election timeout before the timer expired.
    pub(crate) fn is_forced_timeout(&self, reaction: &Reaction<'_>) -> bool {
        let server = self.node(reaction.server).and_then(Node::server);
        let timer = server.and_then(|server| server.role().election_timer());
        // If the server has already acted in this step, only a command can have made it time out.
        self.acted.contains(reaction.server) || timer.is_some_and(|it| it.ends_at > reaction.at)
    }

    /// Returns how the user forced the server to respond to a request: by rejecting it or by
    /// staying silent. In both cases the server skipped Raft's rules. If the user forced it to
    /// accept the request, this returns `None`, because the server then runs the usual rules with
    /// fewer checks.
    pub(crate) fn forced_reply(&self, reaction: &Reaction<'_>) -> Option<Deviation> {
        let Cause::Envelope(request) = reaction.cause else { return None };
        let effects = &reaction.effects;
        if effects.has_acted || request.message.kind().is_reply() {
            return None;
        }
        let is_forced = self.before.is_some_and(|it| it.about_to_deviate().contains(request.to));
        match effects.sent.first() {
            Some(reply) => (reply.origin == Origin::Forged).then_some(Deviation::No),
            None => is_forced.then_some(Deviation::Silence),
        }
    }

    /// Returns the number of voters in the server's configuration.
    pub(crate) fn voters(&self, reaction: &Reaction<'_>) -> usize {
        let node = self.node(reaction.server);
        node.map_or(reaction.effects.cluster_size(), |node| node.configuration().voters().len())
    }

    /// Formats an entry's index and term as an argument for a localized text.
    pub(crate) fn entry(&self, id: EntryId) -> Arg {
        index_and_term(self.texts, id)
    }

    /// Returns whether `candidate` had already counted `voter`'s vote before this step.
    pub(crate) fn had_counted_vote(&self, candidate: ServerId, voter: ServerId) -> bool {
        let role = self.node(candidate).and_then(Node::server).map(|server| server.role());
        role.and_then(Role::as_candidate).is_some_and(|role| role.votes.contains(voter))
    }

    /// Adds to a sentence about denied votes that the last term counts first, if the candidate's log,
    /// which ends with `last`, is longer than one that is more up to date.
    pub(crate) fn with_log_order(&self, text: String, last: EntryId) -> String {
        match self.before.is_some_and(|before| is_longer_but_older(before, last)) {
            true => join_sentences(self.texts, text, self.texts.get(key!("event-term-first"))),
            false => text,
        }
    }

    /// Returns whether the entries that conflict with this message are certainly uncommitted.
    ///
    /// They are uncommitted if the sender was elected leader in the message's term and no server
    /// has reached a later term. In that case, Leader Completeness guarantees that the sender has
    /// every committed entry. This reasoning does not hold if any rule is disabled.
    pub(crate) fn conflicts_are_uncommitted(&self, envelope: &Envelope) -> bool {
        let term = envelope.message.term();
        self.all_rules_enabled()
            && self.before.is_some_and(|before| {
                before.safety().and_then(|safety| safety.leader_of(term)) == Some(envelope.from)
                    && before.nodes().iter().all(|node| node.persistent().current_term <= term)
            })
    }
}
