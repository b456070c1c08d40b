//! Changing the members while the cluster works, by joint consensus (§6) or one server at a time
//! (dissertation §4.1).
//!
//! New servers get the log first, without a vote. Then the leader appends C-old,new, from which
//! point every decision needs a majority of the old and one of the new members. Once that entry
//! is committed it appends C-new. Every server goes by the latest entry with members in its log,
//! committed or not; if that entry is removed, by the one before.
//!
//! Where only one server comes or goes, any majority of the old members has somebody in common with any
//! of the new ones. So the other protocol appends the new members at once. It has a rule of its own, which
//! was missing at first: before that the leader must have committed an entry of its term. Otherwise a
//! leader of an earlier term can come back with a change that nobody else has heard of, and with a
//! majority that knows nothing of what has been committed since.

use std::fmt;

use super::breakable::BreakableRule;
use super::configuration::Configuration;
use super::entry::Payload;
use super::event::{Effect, Rule};
use super::server::{Server, Step};
use super::state::{CatchUp, Persistent};
use super::types::{Index, ServerId, ServerSet, Term};

/// Why a change of members can't begin.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ChangeRefusal {
    /// The server doesn't lead.
    NotLeader,
    /// A cluster needs a member.
    NoMembers,
    /// These are the members.
    NoChange,
    /// One change at a time: new servers are still being brought up to date.
    CatchingUp(ServerSet),
    /// One change at a time: the last one is not committed.
    NotCommitted(Configuration),
    /// The leader is handing over: the end of its log stands still (dissertation §3.10).
    HandingOver(ServerId),
    /// The members change one server at a time (dissertation §4.1), and these are several.
    SeveralServers(ServerSet),
    /// The leader has committed no entry of its term, which comes before any change by single servers.
    NothingCommitted(Term),
    /// The server has a vote: it can be demoted.
    Votes(ServerId),
    /// The server has no vote that could be taken from it.
    HasNoVote(ServerId),
    /// The server is no learner.
    IsNoLearner(ServerId),
}

impl fmt::Display for ChangeRefusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotLeader => write!(f, "only a leader can change the members"),
            Self::NoMembers => write!(f, "a cluster needs at least one member"),
            Self::NoChange => write!(f, "these are the members already"),
            Self::CatchingUp(servers) => write!(
                f,
                "one change at a time: {servers} must catch up first, or the members be set back"
            ),
            Self::NotCommitted(members) => {
                write!(f, "one change at a time: {members} is not committed yet")
            }
            Self::HandingOver(target) => {
                write!(f, "the leader is handing over to {target}: ask again when that has ended")
            }
            Self::SeveralServers(servers) => {
                write!(f, "one server at a time: this would change {servers}")
            }
            Self::NothingCommitted(term) => {
                write!(f, "the leader must first commit an entry of its own term {term}")
            }
            Self::Votes(server) => write!(f, "{server} has a vote; it can be demoted"),
            Self::HasNoVote(server) => write!(f, "{server} has no vote"),
            Self::IsNoLearner(server) => write!(f, "{server} is no learner"),
        }
    }
}

impl Server {
    /// Why these can't become the members; `None` if they can. To name the present members while
    /// new servers catch up is to take the change back.
    #[must_use]
    pub fn reason_to_refuse_change(&self, target: ServerSet) -> Option<ChangeRefusal> {
        let is_present = self.configuration.old() == target;
        match self.reason_to_refuse_any_change(target) {
            Some(ChangeRefusal::CatchingUp(_)) if is_present => None,
            Some(ChangeRefusal::HandingOver(_) | ChangeRefusal::NothingCommitted(_)) | None
                if is_present =>
            {
                Some(ChangeRefusal::NoChange)
            }
            refusal => refusal,
        }
    }

    /// Why no change can begin now after which these would vote.
    pub(super) fn reason_to_refuse_any_change(&self, target: ServerSet) -> Option<ChangeRefusal> {
        let Some(leader) = self.volatile.role.as_leader() else {
            return Some(ChangeRefusal::NotLeader);
        };
        if target.is_empty() {
            return Some(ChangeRefusal::NoMembers);
        }
        if self.configuration.is_joint() || !self.is_configuration_committed() {
            return Some(ChangeRefusal::NotCommitted(self.configuration));
        }
        match (leader.catch_up, leader.transfer) {
            (Some(catch_up), _) => Some(ChangeRefusal::CatchingUp(catch_up.learners)),
            (None, Some(transfer)) => Some(ChangeRefusal::HandingOver(transfer.target)),
            (None, None) if self.config.single_server_changes => {
                self.reason_against_one_entry(target)
            }
            (None, None) => None,
        }
    }

    /// Dissertation §4.1, with the repair of 2015: why these can't become the members by one entry.
    fn reason_against_one_entry(&self, target: ServerSet) -> Option<ChangeRefusal> {
        let old = self.configuration.old();
        let changed = old.difference(target).union(target.difference(old));
        if changed.len() > 1 {
            return Some(ChangeRefusal::SeveralServers(changed));
        }
        let term = self.persistent.current_term;
        let may_begin = self.last_committed_term() == Some(term)
            || self.is_broken(BreakableRule::CommitBeforeChange);
        (!may_begin).then_some(ChangeRefusal::NothingCommitted(term))
    }

    /// §6: one change at a time. Whoever is new gets the log first.
    pub(super) fn handle_change_members(&mut self, step: &mut Step<'_>, target: ServerSet) {
        if self.reason_to_refuse_change(target).is_some() {
            return;
        }
        let learners = target.difference(self.configuration.voters());
        self.admit(learners);
        let Some(leader) = self.volatile.role.as_leader_mut() else {
            return;
        };
        if let Some(CatchUp { learners, .. }) = leader.catch_up.take() {
            return step.emit(Rule::CatchUp, Effect::CatchUpEnded { learners });
        }
        if learners.is_empty() {
            return self.begin_change(step, target);
        }
        leader.catch_up = Some(CatchUp { target, learners });
        step.emit(Rule::CatchUp, Effect::CatchUpStarted { learners });
        for learner in learners.iter() {
            self.send_append_entries(step, Rule::CatchUp, learner);
        }
        self.begin_change_if_caught_up(step);
    }

    /// Resets the leader's replication state for those of these servers that do not receive the log
    /// yet. A server that was removed earlier may come back in any state, and messages to it were no
    /// longer retried. Every server joins through here.
    pub(super) fn admit(&mut self, servers: ServerSet) {
        for server in servers.difference(self.receivers()).without(self.id).iter() {
            self.pinned.release(server);
            if let Some(leader) = self.volatile.role.as_leader_mut() {
                leader.reset_follower(server);
            }
        }
    }

    /// A change that waits for new servers is in no log yet: it ends with the leadership.
    #[cold]
    pub(super) fn give_up_catch_up(&self, step: &mut Step<'_>) {
        if let Some(CatchUp { learners, .. }) = self.role().as_leader().and_then(|it| it.catch_up) {
            step.emit(Rule::CatchUp, Effect::CatchUpEnded { learners });
        }
    }

    /// §6: with votes that lag behind, nothing new could be committed for a while. The change
    /// begins once every new server has all that is committed; while the leader hands over it waits.
    pub(super) fn begin_change_if_caught_up(&mut self, step: &mut Step<'_>) {
        if self.hands_over_to().is_some() {
            return;
        }
        let commit_index = self.volatile.commit_index;
        let Some(leader) = self.volatile.role.as_leader_mut() else {
            return;
        };
        let Some(CatchUp { target, learners }) = leader.catch_up else {
            return;
        };
        let has_all = |server: ServerId| {
            let progress = leader.progress[server.slot()];
            progress.match_index >= commit_index && leader.knows_place_of(server)
        };
        if learners.iter().all(has_all) {
            leader.catch_up = None;
            self.begin_change(step, target);
        }
    }

    /// Begins a change to these voters. The learners stay, except those that become voters.
    fn begin_change(&mut self, step: &mut Step<'_>, target: ServerSet) {
        let learners = self.configuration.learners().difference(target);
        self.begin_change_to(step, target, learners);
    }

    /// §6: C-old,new. Where the same servers vote as before, there is one majority, and one entry is
    /// enough; so it is where one server comes or goes, if the cluster changes like that. A change that was
    /// asked for before it did may be larger.
    pub(super) fn begin_change_to(
        &mut self,
        step: &mut Step<'_>,
        target: ServerSet,
        learners: ServerSet,
    ) {
        let old = self.configuration.old();
        let (rule, next) = if self.config.single_server_changes
            && self.reason_against_one_entry(target).is_none()
        {
            (Rule::ChangeOneServer, Configuration::simple(target))
        } else if old == target || self.is_broken(BreakableRule::JointConsensus) {
            (Rule::ChangeMembers, Configuration::simple(target))
        } else {
            (Rule::ChangeMembers, Configuration::joint(old, target))
        };
        self.append_members(step, rule, next.with_learners(learners));
    }

    fn append_members(&mut self, step: &mut Step<'_>, rule: Rule, configuration: Configuration) {
        if self.append_as_leader(step, rule, Payload::Members(configuration)) {
            self.broadcast_append_entries(step, rule);
            // Where the leader alone is a majority, there is nobody to wait for.
            self.advance_commit_index(step);
        }
    }

    /// §6: what follows when an entry with members is committed: after C-old,new comes C-new;
    /// after C-new those who leave are told once, so that they don't stand for election, and a
    /// leader that is no member goes. While the leader hands over, C-new waits.
    pub(super) fn go_on_with_change(&mut self, step: &mut Step<'_>, leaving: ServerSet) {
        if !self.is_leader() || !self.is_configuration_committed() {
            return;
        }
        for server in leaving.iter() {
            self.send_append_entries(step, Rule::LeaveCluster, server);
        }
        match self.configuration.new_members() {
            Some(new) => {
                let next = Configuration::simple(new).with_learners(self.configuration.learners());
                self.append_members(step, Rule::LeaveJoint, next);
            }
            None if !self.configuration.contains(self.id) => {
                // The others learn that it is committed before nobody tells them.
                self.broadcast_append_entries(step, Rule::LeaveCluster);
                self.become_follower(step, Rule::LeaveCluster, None);
            }
            None => {}
        }
    }

    /// The other servers that stop being members once the latest configuration is committed.
    pub(super) fn leaving(&self) -> ServerSet {
        if self.is_configuration_committed() {
            return ServerSet::default();
        }
        let (before, _) = self.configuration_at(self.configuration_index - 1);
        before.everyone().difference(self.configuration.everyone()).without(self.id)
    }

    /// §6: a server goes by the latest entry with members in its log, committed or not.
    pub(super) fn adopt_configuration(
        &mut self,
        step: &mut Step<'_>,
        rule: Rule,
        to: Configuration,
        index: Index,
    ) {
        let from = self.configuration;
        self.configuration = to;
        self.configuration_index = index;
        if from != to {
            step.emit(rule, Effect::MembersChanged { from, to });
        }
    }

    /// §6: if the log lost the entry, the one before it holds again.
    pub(super) fn roll_back_configuration(&mut self, step: &mut Step<'_>) {
        if self.configuration_index > self.persistent.log.last_index() {
            let from = self.configuration;
            self.find_configuration();
            let to = self.configuration;
            step.emit(Rule::RollBackMembers, Effect::MembersChanged { from, to });
        }
    }

    /// The latest members that the log names; else those of the snapshot, else the first ones.
    pub(super) fn find_configuration(&mut self) {
        let up_to = self.persistent.log.last_index();
        (self.configuration, self.configuration_index) = self.configuration_at(up_to);
    }

    /// The members as of an entry, and where the entry that names them stands.
    pub(super) fn configuration_at(&self, up_to: Index) -> (Configuration, Index) {
        self.persistent.configuration_at(self.first_members(), up_to)
    }

    /// §6: who has no vote waits to be asked. A server that is removed may still be needed to
    /// lead as long as its removal is not committed: it may be the only one with a log that is up
    /// to date. After a restart it doesn't know, and goes by the members before its removal.
    #[must_use]
    pub fn may_campaign(&self) -> bool {
        let before = || self.configuration_at(self.configuration_index - 1).0;
        self.configuration.contains(self.id)
            || (!self.is_configuration_committed() && before().contains(self.id))
    }

    /// Whether the server does not stand whatever happens: it has been told no members, or learns
    /// (dissertation §4.2.1).
    #[must_use]
    pub fn never_stands(&self) -> bool {
        let learns = self.configuration.learners().contains(self.id);
        (learns || self.configuration.voters().is_empty()) && !self.may_campaign()
    }

    /// The servers that get the leader's log: the other voters, learners, and members-to-be.
    #[must_use]
    pub fn receivers(&self) -> ServerSet {
        let catch_up = self.volatile.role.as_leader().and_then(|leader| leader.catch_up);
        let learners = catch_up.map_or(ServerSet::default(), |catch_up| catch_up.learners);
        self.configuration.everyone().union(learners).without(self.id)
    }
}

impl Persistent {
    /// The members as of the entry at `up_to`, by the latest entry that names some, and where that
    /// stands; else those of the snapshot, else the first ones.
    #[must_use]
    pub fn configuration_at(
        &self,
        first_members: ServerSet,
        up_to: Index,
    ) -> (Configuration, Index) {
        let named = self.log.iter().rev().find_map(|(id, entry)| {
            entry.payload.members().filter(|_| id.index <= up_to).map(|it| (it, id.index))
        });
        named.unwrap_or_else(|| match &self.snapshot {
            Some(snapshot) => (snapshot.configuration, snapshot.last.index),
            None => (Configuration::simple(first_members), 0),
        })
    }
}
