//! Membership changes, by joint consensus (§6) or one server at a time (dissertation §4.1).
//!
//! New servers first catch up on the log without voting. The leader then appends C-old,new, after
//! which every decision needs a majority of both the old and the new voters. Once C-old,new is
//! committed, the leader appends C-new. Each server uses the latest configuration in its log,
//! committed or not, and falls back to the previous one if that entry is truncated.
//!
//! When only one server is added or removed, every old majority overlaps every new one, so the
//! single-server protocol appends the new configuration directly. It needs one extra rule, which
//! the dissertation originally lacked: the leader must first commit an entry of its own term.
//! Otherwise, a former leader could be reelected under an uncommitted configuration that no other
//! server has seen. Its majority might not overlap the majority that committed entries in the
//! meantime, and those entries could be lost.

mod catch_up;
mod learners;
mod removal;

use std::fmt;

use crate::breakable::BreakableRule;
use crate::event::{CatchUpEnd, Effect, Rule};
use crate::log::Payload;
use crate::quorum::Configuration;
use crate::server::{Server, Step};
use crate::state::Persistent;
use crate::types::{Index, ServerId, ServerSet, Term};

/// The reason a membership change cannot start.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ChangeRejection {
    /// The server is not the leader.
    NotLeader,
    /// The new configuration would have no voters.
    NoMembers,
    /// The new configuration equals the current one.
    NoChange,
    /// Another change is in progress, and these new servers are still catching up.
    CatchingUp(ServerSet),
    /// Another change is in progress, and the given configuration is not committed yet.
    NotCommitted(Configuration),
    /// The leader is transferring leadership and cannot append entries (dissertation §3.10).
    TransferInProgress(ServerId),
    /// The change affects several servers, but single-server changes are on (dissertation §4.1).
    SeveralServers(ServerSet),
    /// The leader must commit an entry from its current term before it makes a single-server
    /// change.
    NothingCommitted(Term),
    /// The server cannot be added as a learner because it is a voter. It has to be demoted instead.
    AlreadyVoter(ServerId),
    /// The server cannot be demoted because it is not a voter.
    NotVoter(ServerId),
    /// The server is not a learner.
    NotLearner(ServerId),
}

impl fmt::Display for ChangeRejection {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotLeader => write!(f, "only the leader can change the membership"),
            Self::NoMembers => write!(f, "a cluster needs at least one member"),
            Self::NoChange => write!(f, "the cluster already has these members"),
            Self::CatchingUp(servers) => write!(
                f,
                "another membership change is in progress: wait for {servers} to catch up, \
                 or cancel it by requesting the current members"
            ),
            Self::NotCommitted(members) => {
                write!(
                    f,
                    "another membership change is in progress: {members} is not committed yet"
                )
            }
            Self::TransferInProgress(target) => {
                write!(f, "a leadership transfer to {target} is in progress: try again afterward")
            }
            Self::SeveralServers(servers) => {
                write!(f, "only one server can change at a time, but this changes {servers}")
            }
            Self::NothingCommitted(term) => {
                write!(f, "the leader must first commit an entry of its own term {term}")
            }
            Self::AlreadyVoter(server) => write!(f, "{server} is a voter: demote it instead"),
            Self::NotVoter(server) => write!(f, "{server} is not a voter"),
            Self::NotLearner(server) => write!(f, "{server} is not a learner"),
        }
    }
}

impl Server {
    /// Returns why the voters cannot be changed to `target`, or `None` if they can. While new
    /// servers are catching up, `target` is allowed to equal the current voters. Such a request
    /// cancels the change in progress.
    #[must_use]
    pub fn reason_to_reject_change(&self, target: ServerSet) -> Option<ChangeRejection> {
        let is_current = self.configuration.old() == target;
        match self.common_change_rejection(target) {
            Some(ChangeRejection::CatchingUp(_)) if is_current => None,
            Some(ChangeRejection::TransferInProgress(_) | ChangeRejection::NothingCommitted(_))
            | None
                if is_current =>
            {
                Some(ChangeRejection::NoChange)
            }
            rejection => rejection,
        }
    }

    /// Runs the checks shared by voter and learner changes, and returns the reason to reject the
    /// change, if any. `target` is the set of voters after the change.
    pub(crate) fn common_change_rejection(&self, target: ServerSet) -> Option<ChangeRejection> {
        let Some(leader) = self.volatile.role.as_leader() else {
            return Some(ChangeRejection::NotLeader);
        };
        if target.is_empty() {
            return Some(ChangeRejection::NoMembers);
        }
        if self.configuration.is_joint() || !self.is_configuration_committed() {
            return Some(ChangeRejection::NotCommitted(self.configuration));
        }
        match (leader.catch_up, leader.transfer) {
            (Some(catch_up), _) => Some(ChangeRejection::CatchingUp(catch_up.learners)),
            (None, Some(transfer)) => Some(ChangeRejection::TransferInProgress(transfer.target)),
            (None, None) if self.config.single_server_changes => {
                self.single_server_change_rejection(target)
            }
            (None, None) => None,
        }
    }

    /// Returns why `target` cannot be reached with a single-server change (dissertation §4.1, with
    /// the 2015 fix).
    fn single_server_change_rejection(&self, target: ServerSet) -> Option<ChangeRejection> {
        let old = self.configuration.old();
        let changed = old.difference(target).union(target.difference(old));
        if changed.len() > 1 {
            return Some(ChangeRejection::SeveralServers(changed));
        }
        let term = self.persistent.current_term;
        let may_start = self.last_committed_term() == Some(term)
            || self.is_broken(BreakableRule::CommitBeforeChange);
        (!may_start).then_some(ChangeRejection::NothingCommitted(term))
    }

    /// Starts or cancels a membership change. New servers catch up first (§6).
    pub(crate) fn handle_change_members(&mut self, step: &mut Step<'_>, target: ServerSet) {
        if self.reason_to_reject_change(target).is_some() {
            return;
        }
        if self.catch_up().is_some() {
            return self.abort_catch_up(step, CatchUpEnd::Canceled);
        }
        let learners = target.difference(self.configuration.voters());
        self.reset_joining_servers(learners);
        if learners.is_empty() {
            self.begin_change(step, target);
        } else {
            self.start_catch_up(step, target, learners);
        }
    }

    /// Resets the leader's replication state for `servers`, skipping any that it is already
    /// replicating to. A joining server may have been a member before, and its log may have changed
    /// since then, so we cannot trust any leftover state.
    pub(crate) fn reset_joining_servers(&mut self, servers: ServerSet) {
        for server in servers.difference(self.receivers()).without(self.id).iter() {
            if let Some(leader) = self.volatile.role.as_leader_mut() {
                leader.pinned.release(server);
                leader.reset_follower(server);
            }
        }
    }

    /// Begins changing the set of voters to `target`. Learners remain learners unless they are in
    /// `target`.
    pub(crate) fn begin_change(&mut self, step: &mut Step<'_>, target: ServerSet) {
        let learners = self.configuration.learners().difference(target);
        self.begin_change_to(step, target, learners);
    }

    /// Appends the first entry of a membership change, which is normally C-old,new (§6). If the
    /// voters stay the same, or this is a valid single-server change, appends the final
    /// configuration directly.
    ///
    /// A change that was requested before single-server changes were enabled may affect several
    /// servers, so it can still need joint consensus.
    pub(crate) fn begin_change_to(
        &mut self,
        step: &mut Step<'_>,
        target: ServerSet,
        learners: ServerSet,
    ) {
        let old = self.configuration.old();
        let (rule, next) = if self.config.single_server_changes
            && self.single_server_change_rejection(target).is_none()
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
            // If the leader alone forms a majority, the entry commits immediately.
            self.advance_commit_index(step);
        }
    }

    /// Takes the next step after a configuration entry commits (§6).
    ///
    /// If C-old,new has committed, the leader appends C-new, unless a leadership transfer is in
    /// progress. If C-new has committed, the leader notifies the removed servers (`leaving`) so
    /// that they do not start elections. It then steps down if it was itself removed.
    pub(crate) fn continue_change(&mut self, step: &mut Step<'_>, leaving: ServerSet) {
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
                // Announce the new `commitIndex` before stepping down.
                self.broadcast_append_entries(step, Rule::LeaveCluster);
                self.become_follower(step, Rule::LeaveCluster, None);
            }
            None => {}
        }
    }

    /// Returns the other servers that leave the cluster once the latest configuration commits.
    pub(crate) fn leaving_servers(&self) -> ServerSet {
        if self.is_configuration_committed() {
            return ServerSet::default();
        }
        let (before, _) = self.configuration_at(self.configuration_index - 1);
        before.everyone().difference(self.configuration.everyone()).without(self.id)
    }

    /// Switches to a configuration as soon as its entry is in the log, committed or not (§6).
    pub(crate) fn adopt_configuration(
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

    /// Reverts to the previous configuration if the entry that held the current configuration was
    /// truncated (§6).
    pub(crate) fn roll_back_configuration(&mut self, step: &mut Step<'_>) {
        if self.configuration_index > self.persistent.log.last_index() {
            let from = self.configuration;
            self.find_configuration();
            let to = self.configuration;
            step.emit(Rule::RollBackMembers, Effect::MembersChanged { from, to });
        }
    }

    /// Recomputes the current configuration from the log, the snapshot or the initial members.
    pub(crate) fn find_configuration(&mut self) {
        let up_to = self.persistent.log.last_index();
        (self.configuration, self.configuration_index) = self.configuration_at(up_to);
    }

    /// Returns the configuration in effect at index `up_to`, and the index of its entry.
    pub(crate) fn configuration_at(&self, up_to: Index) -> (Configuration, Index) {
        self.persistent.configuration_at(self.initial_members(), up_to)
    }

    /// Returns whether this server may start an election (§6).
    ///
    /// Normally only voters can start elections. However, a removed server could be the only one
    /// with an up-to-date log, so it can keep starting elections until it learns that its removal
    /// is committed. A server forgets its `commitIndex` when it restarts, so after a restart it can
    /// campaign again if it was a voter in the previous configuration.
    #[must_use]
    pub fn may_campaign(&self) -> bool {
        let before = || self.configuration_at(self.configuration_index - 1).0;
        self.configuration.contains(self.id)
            || (!self.is_configuration_committed() && before().contains(self.id))
    }

    /// Returns whether this server never starts an election, even if an operator triggers one. This
    /// is the case for a learner (dissertation §4.2.1) and for a server that does not know the
    /// configuration yet.
    #[must_use]
    pub fn never_campaigns(&self) -> bool {
        let is_learner = self.configuration.learners().contains(self.id);
        (is_learner || self.configuration.voters().is_empty()) && !self.may_campaign()
    }

    /// Returns the servers that a leader replicates to: the other voters, the learners, and new
    /// servers that are catching up.
    #[must_use]
    pub fn receivers(&self) -> ServerSet {
        let learners = self.catch_up().map_or(ServerSet::default(), |catch_up| catch_up.learners);
        self.configuration.everyone().union(learners).without(self.id)
    }
}

impl Persistent {
    /// Returns the configuration in effect at index `up_to`, and the index of its entry. If the log
    /// has no configuration entry at or before `up_to`, returns the snapshot's configuration, or
    /// `initial_members` if there is no snapshot either.
    #[must_use]
    pub fn configuration_at(
        &self,
        initial_members: ServerSet,
        up_to: Index,
    ) -> (Configuration, Index) {
        let latest = self.log.iter().rev().find_map(|(id, entry)| {
            entry.payload.members().filter(|_| id.index <= up_to).map(|it| (it, id.index))
        });
        latest.unwrap_or_else(|| match &self.snapshot {
            Some(snapshot) => (snapshot.configuration, snapshot.last.index),
            None => (Configuration::simple(initial_members), 0),
        })
    }
}
