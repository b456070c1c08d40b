//! Detects server reactions that are possible only because the user has disabled a Raft rule. A
//! reaction is everything that one server did in response to one input.
//!
//! If a reaction violates a rule, the usual explanation would be false. We instead say what the
//! server did and why Raft forbids it, for example because the candidate's log is out of date.

use cluster::{DiskEvent, Envelope, Node, PendingWrite};
use raft::{
    AppendEntries, BreakableRule, BrokenRules, ClientSession, Configuration, Entry, EntryId, Index,
    Message, Payload, PreVote, RequestVote, RequestVoteReply, Role, Rule, ServerId, ServerSet,
    Term, Timer,
};
use text::{Arg, Key, key};

use super::narrator::Narrator;
use super::reaction::{Cause, ConfigChange, Reaction};
use crate::explanation::Explanation;

/// A violation of a disabled rule.
#[derive(Debug)]
pub(crate) struct RuleViolation {
    pub(crate) rule: BreakableRule,
    /// The reason why Raft forbids the reaction. It is worded as a clause that follows "because".
    reason: String,
}

impl Narrator<'_> {
    /// Explains a reaction that violates one or more rules. `behavior` is the key of the text that
    /// says what the server did, and `args` are the arguments for that text.
    pub(crate) fn explain_violations(
        &self,
        rule: Rule,
        behavior: Key,
        args: &[(&str, Arg)],
        violations: Vec<RuleViolation>,
    ) -> Explanation {
        let violated_rules = violations.iter().map(|violation| violation.rule).collect();
        let join_reasons = |first: String, second: String| {
            self.texts
                .with(key!("event-and"), &[("first", first.into()), ("second", second.into())])
        };
        let reason =
            violations.into_iter().map(|it| it.reason).reduce(join_reasons).unwrap_or_default();
        let behavior = self.texts.with(behavior, args);
        let text = self
            .texts
            .with(key!("event-though"), &[("behavior", behavior.into()), ("why", reason.into())]);
        Explanation { violated_rules, ..Explanation::for_rule(rule, text).notable() }
    }

    /// Returns whether `rule` is disabled in this run. Returns `false` if the cluster's state
    /// before the step is not available.
    pub(crate) fn is_disabled(&self, rule: BreakableRule) -> bool {
        self.before.is_some_and(|before| before.settings().raft.broken.contains(rule))
    }

    /// Returns whether a reaction would be impossible with all rules enabled. This is cheaper than
    /// formatting the reaction's explanations and looking for a violation among them.
    pub(crate) fn breaks_rule(&self, reaction: &Reaction<'_>) -> bool {
        let effects = &reaction.effects;
        let by_message = match reaction.cause {
            Cause::Envelope(envelope)
                if effects.rejected.is_none() && effects.ignored.is_none() =>
            {
                self.breaks_rule_on_message(reaction, envelope)
            }
            Cause::Timer(Timer::CheckQuorum) if effects.stepped_down.is_none() => {
                self.leadership_violation(reaction).is_some()
            }
            _ => false,
        };
        let accepts_duplicate = effects.appended.iter().any(|(_, payload)| match payload {
            Payload::Command(session, _) => {
                !matches!(reaction.cause, Cause::Envelope(_))
                    && self.duplicate_request(reaction.server, *session).is_some()
            }
            _ => false,
        });
        by_message
            || accepts_duplicate
            || self.missed_step_down(reaction).is_some()
            || self.election_violation(reaction).is_some()
            || effects
                .deferred_commit
                .is_some_and(|(id, _)| self.too_few_replicas(reaction, id).is_some())
            || self.applied_twice(reaction).is_some()
            || effects.latest_config().is_some_and(ConfigChange::skips_joint_consensus)
            || self.early_change(reaction).is_some()
            || (effects.read_ready && self.leadership_violation(reaction).is_some())
            || self.unconfirmed_read(reaction).is_some()
            || self.early_read(reaction).is_some()
            || self.breaks_rule_on_commit(reaction)
    }

    fn breaks_rule_on_message(&self, reaction: &Reaction<'_>, envelope: &Envelope) -> bool {
        let effects = &reaction.effects;
        match &envelope.message {
            Message::RequestVote(_) | Message::PreVote(_) => {
                !self.vote_violations(reaction.server, envelope).is_empty()
            }
            Message::PreVoteReply(_) => {
                effects.candidate_term.is_some()
                    && self.pre_vote_violation(reaction, envelope.from).is_some()
            }
            Message::AppendEntries(AppendEntries { prev, entries, .. }) => {
                let is_needless =
                    |(first, _)| self.needless_truncation(first, *prev, entries).is_some();
                self.skipped_consistency_check(reaction.server, *prev).is_some()
                    || effects.truncated.is_some_and(is_needless)
            }
            Message::AppendEntriesReply(_) => effects.progress.is_some_and(|progress| {
                progress.rule != Rule::BackUp
                    && effects.commit.is_none()
                    && self.false_match(reaction, envelope.from, progress.match_index).is_some()
            }),
            _ => false,
        }
    }

    fn breaks_rule_on_commit(&self, reaction: &Reaction<'_>) -> bool {
        if reaction.effects.commit.is_none() {
            return false;
        }
        match reaction.cause {
            Cause::Envelope(envelope) if !envelope.message.kind().is_reply() => {
                self.diverged_from_leader(reaction, envelope.from).is_some()
            }
            _ => !self.commit_violations(reaction).is_empty(),
        }
    }

    fn violation(&self, rule: BreakableRule, reason: Key, args: &[(&str, Arg)]) -> RuleViolation {
        RuleViolation { rule, reason: self.texts.with(reason, args) }
    }

    /// Returns the rules that `voter` violates by granting the requested vote or pre-vote.
    pub(crate) fn vote_violations(
        &self,
        voter: ServerId,
        envelope: &Envelope,
    ) -> Vec<RuleViolation> {
        let (is_vote, last) = match envelope.message {
            Message::RequestVote(RequestVote { last, .. }) => (true, last),
            Message::PreVote(PreVote { last, .. }) => (false, last),
            _ => return Vec::new(),
        };
        let double_vote_violation = is_vote.then(|| self.double_vote(voter, envelope)).flatten();
        double_vote_violation
            .into_iter()
            .chain(self.outdated_log(voter, envelope.from, last))
            .collect()
    }

    /// Returns a violation if `voter` has already voted for another server in this term.
    fn double_vote(&self, voter: ServerId, envelope: &Envelope) -> Option<RuleViolation> {
        let term = envelope.message.term();
        let persistent = self.node(voter)?.persistent();
        let recorded = persistent.voted_for.filter(|_| persistent.current_term == term);
        let (rule, key, other) = match recorded {
            Some(other) if other == voter => {
                (BreakableRule::VoteOnce, key!("explanation-voted-itself"), other)
            }
            Some(other) => (BreakableRule::VoteOnce, key!("explanation-voted"), other),
            None => {
                let forgotten = self.forgotten_vote(voter, term)?;
                (BreakableRule::PersistVote, key!("explanation-forgot-vote"), forgotten)
            }
        };
        (other != envelope.from).then(|| self.violation(rule, key, &[("other", other.into())]))
    }

    /// Returns the candidate that `voter` voted for in this term before a crash erased its vote. We
    /// can find that vote only if the candidate has counted it or a message in flight reveals it.
    fn forgotten_vote(&self, voter: ServerId, term: Term) -> Option<ServerId> {
        let before = self.before.filter(|_| self.is_disabled(BreakableRule::PersistVote))?;
        let has_counted = |node: &&Node| {
            let votes = match node.server().map(|server| server.role()) {
                Some(Role::Candidate(candidate)) => candidate.votes,
                Some(Role::Leader(leader)) => leader.votes,
                _ => return false,
            };
            node.persistent().current_term == term && votes.contains(voter)
        };
        let in_flight = || {
            let mut envelopes =
                before.network().envelopes().iter().filter(|envelope| envelope.from == voter);
            envelopes.find_map(|envelope| match envelope.message {
                Message::RequestVoteReply(RequestVoteReply { term: sent_term, granted: true }) => {
                    (sent_term == term).then_some(envelope.to)
                }
                Message::RequestVote(RequestVote { term: sent_term, .. }) => {
                    (sent_term == term).then_some(voter)
                }
                _ => None,
            })
        };
        before.nodes().iter().find(has_counted).map(Node::id).or_else(in_flight)
    }

    fn outdated_log(
        &self,
        voter: ServerId,
        candidate: ServerId,
        last: EntryId,
    ) -> Option<RuleViolation> {
        let ours = self.node(voter)?.persistent().log.last();
        let args = [("candidate", candidate.into())];
        (!raft::is_up_to_date(last, ours)).then(|| {
            self.violation(BreakableRule::UpToDateCheck, key!("explanation-log-behind"), &args)
        })
    }

    /// Returns a violation if a leader or candidate adopted a newer term without stepping down.
    pub(crate) fn missed_step_down(&self, reaction: &Reaction<'_>) -> Option<RuleViolation> {
        let role = self.node(reaction.server)?.server()?.role();
        let kept_role = reaction.effects.newer_term.is_some()
            && reaction.effects.stepped_down.is_none()
            && !matches!(role, Role::Follower { .. });
        kept_role.then(|| {
            self.violation(BreakableRule::StepDownOnNewerTerm, key!("explanation-newer-term"), &[])
        })
    }

    /// Returns a violation if the servers in `agreed` are not a majority of `server`'s
    /// configuration. `why` is the key of the text that describes the violation.
    fn majority_violation(
        &self,
        server: ServerId,
        agreed: ServerSet,
        reason: Key,
    ) -> Option<RuleViolation> {
        self.majority_violation_in(self.node(server)?.configuration(), agreed, reason)
    }

    fn majority_violation_in(
        &self,
        members: Configuration,
        agreed: ServerSet,
        reason: Key,
    ) -> Option<RuleViolation> {
        let is_majority = members.has_quorum(agreed, BrokenRules::default());
        (self.is_disabled(BreakableRule::Majority) && !is_majority)
            .then(|| self.violation(BreakableRule::Majority, reason, &[]))
    }

    /// Returns a violation if the server just won an election without a majority. A removed server
    /// that wins steps down instead of becoming the leader.
    pub(crate) fn election_violation(&self, reaction: &Reaction<'_>) -> Option<RuleViolation> {
        let effects = &reaction.effects;
        let votes_of_removed = || {
            let candidate = self.node(reaction.server)?.server()?.role().as_candidate()?;
            let latest = effects.vote_count.iter().map(|count| count.voter).collect();
            (effects.stepped_down == Some(Rule::LeaveCluster))
                .then(|| candidate.votes.union(latest))
        };
        let votes = effects.won.map(|(_, votes)| votes).or_else(votes_of_removed)?;
        self.majority_violation(reaction.server, votes, key!("explanation-no-majority"))
    }

    /// Returns a violation if the pre-votes so far, including `voter`'s, are not a majority.
    pub(crate) fn pre_vote_violation(
        &self,
        reaction: &Reaction<'_>,
        voter: ServerId,
    ) -> Option<RuleViolation> {
        let role = self.node(reaction.server)?.server()?.role();
        let mut granted = role.as_campaigning()?.votes;
        granted.insert(voter);
        self.majority_violation(reaction.server, granted, key!("explanation-no-majority"))
    }

    /// Returns a violation if a leader treats its leadership as confirmed without replies from a
    /// majority. Such a leader may already have been deposed.
    pub(crate) fn leadership_violation(&self, reaction: &Reaction<'_>) -> Option<RuleViolation> {
        let server = self.node(reaction.server)?.server()?;
        let leader = server.role().as_leader()?;
        // Of the reads that a step answers, the newest has the fewest confirmations.
        let confirmed_by = |envelope: &Envelope| {
            let round = match envelope.message {
                Message::ReadIndexReply(reply) => reply.round,
                _ => leader.read_round,
            };
            let reads = leader.reads.iter().filter(|read| (1..=round).contains(&read.round));
            let mut confirmations = reads.map(|read| read.confirmed_by.with(envelope.from));
            let suffices = |servers: &ServerSet| {
                server.configuration().has_quorum(*servers, server.config().broken)
            };
            confirmations
                .rfind(suffices)
                .unwrap_or(ServerSet::from_iter([reaction.server, envelope.from]))
        };
        let answered = match reaction.cause {
            Cause::Envelope(envelope) if reaction.effects.read_accepted.is_none() => {
                confirmed_by(envelope)
            }
            Cause::Timer(_) => {
                let timeout = self.before?.settings().raft.election_timeout_max_us;
                let since = reaction.at.saturating_sub(timeout);
                leader.quorum_watch?.replied_after(since).with(reaction.server)
            }
            _ => ServerSet::from_iter([reaction.server]),
        };
        self.majority_violation(reaction.server, answered, key!("explanation-no-answers"))
    }

    /// Returns the rules that a leader violated when it advanced its commit index. The index can
    /// advance several times in one reaction. For example, committing C-old,new makes the leader
    /// append C-new, and the new configuration may let it commit that entry immediately.
    pub(crate) fn commit_violations(&self, reaction: &Reaction<'_>) -> Vec<RuleViolation> {
        let Some(node) = self.node(reaction.server) else { return Vec::new() };
        let persistent = node.persistent();
        let entry_at = |&index: &Index| {
            let appended = reaction.effects.appended.iter().find(|(id, _)| id.index == index);
            let term = appended.map(|(id, _)| id.term).or_else(|| persistent.log.term_at(index));
            term.map(|term| EntryId { index, term })
        };
        let counted: Vec<EntryId> =
            reaction.effects.commit_steps.iter().filter_map(entry_at).collect();
        let new_term = reaction.effects.candidate_term.or(reaction.effects.newer_term);
        let ours = new_term.unwrap_or(persistent.current_term);
        let older_term = counted.iter().find(|id| id.term != ours).map(|&id| {
            let args = [("id", self.entry(id))];
            self.violation(BreakableRule::CurrentTermCommit, key!("explanation-older-term"), &args)
        });
        let too_few = counted.iter().find_map(|&id| self.too_few_replicas(reaction, id));
        older_term.into_iter().chain(too_few).collect()
    }

    /// Returns a violation if the entry has not been acknowledged by a majority, or is not actually
    /// stored on a majority.
    pub(crate) fn too_few_replicas(
        &self,
        reaction: &Reaction<'_>,
        id: EntryId,
    ) -> Option<RuleViolation> {
        let too_few = key!("explanation-few-replicas");
        // A configuration takes effect at the entry that contains it.
        let appended = reaction.effects.appended.iter().filter(|(at, _)| at.index <= id.index);
        let members = match appended.filter_map(|(_, payload)| payload.members()).next_back() {
            Some(members) => members,
            None => self.node(reaction.server)?.configuration(),
        };
        let acknowledged = self.acknowledged(reaction, id.index);
        self.majority_violation_in(members, acknowledged, too_few).or_else(|| {
            let rule = self.disabled_log_check()?;
            let nodes = self.before?.nodes().iter();
            let stores_entry = |node: &&Node| node.id() == reaction.server || has_entry(node, id);
            let replicas: ServerSet = nodes.filter(stores_entry).map(Node::id).collect();
            let is_majority = members.has_quorum(replicas, BrokenRules::default());
            let follower = acknowledged.difference(replicas).iter().next()?;
            let args = [("follower", follower.into())];
            (!is_majority).then(|| self.violation(rule, key!("explanation-lacks-it"), &args))
        })
    }

    /// Returns the disabled rule, if any, that lets a follower acknowledge entries it does not
    /// have.
    fn disabled_log_check(&self) -> Option<BreakableRule> {
        let rules = [BreakableRule::LogMatchingCheck, BreakableRule::TruncateOnlyOnConflict];
        rules.into_iter().find(|&rule| self.is_disabled(rule))
    }

    /// Returns the servers whose copies of the entry at `index` the leader counts in this reaction.
    pub(crate) fn acknowledged(&self, reaction: &Reaction<'_>, index: Index) -> ServerSet {
        let (id, effects) = (reaction.server, &reaction.effects);
        let leader = self.node(id).and_then(Node::server);
        let earlier = leader.map_or(ServerSet::from_iter([id]), |leader| leader.replicas(index));
        match reaction.cause {
            Cause::Envelope(reply)
                if effects.progress.is_some_and(|new| new.match_index >= index) =>
            {
                earlier.with(reply.from)
            }
            Cause::Disk(_) if self.before.is_some_and(|before| is_writing(before, id, index)) => {
                earlier.with(id)
            }
            _ => earlier,
        }
    }

    /// Returns a violation if a follower just applied an entry that is not in its leader's log.
    pub(crate) fn diverged_from_leader(
        &self,
        reaction: &Reaction<'_>,
        leader: ServerId,
    ) -> Option<RuleViolation> {
        let rule = self.disabled_log_check()?;
        let node = self.node(leader)?;
        let has_diverged = reaction.effects.applied.iter().any(|(id, _)| !has_entry(node, *id));
        let args = [("leader", leader.into())];
        has_diverged.then(|| self.violation(rule, key!("explanation-other-entry"), &args))
    }

    /// Returns a violation if the leader wrongly believes that `follower`'s log matches its own up
    /// to `index`.
    pub(crate) fn false_match(
        &self,
        reaction: &Reaction<'_>,
        follower: ServerId,
        index: Index,
    ) -> Option<RuleViolation> {
        let rule = self.disabled_log_check()?;
        let term = self.node(reaction.server)?.persistent().log.term_at(index)?;
        let lacks_entry = !has_entry(self.node(follower)?, EntryId { index, term });
        let args = [("follower", follower.into())];
        lacks_entry.then(|| self.violation(rule, key!("explanation-lacks-it"), &args))
    }

    /// Returns a violation if `follower` accepted entries even though its log does not contain
    /// `prev`.
    pub(crate) fn skipped_consistency_check(
        &self,
        follower: ServerId,
        prev: EntryId,
    ) -> Option<RuleViolation> {
        let node = self.node(follower).filter(|node| !has_entry(node, prev))?;
        let key = match node.persistent().log.term_at(prev.index) {
            None => key!("explanation-gap"),
            Some(_) => key!("explanation-conflict"),
        };
        let args = [("follower", follower.into()), ("prev", self.entry(prev))];
        Some(self.violation(BreakableRule::LogMatchingCheck, key, &args))
    }

    /// Returns a violation if a follower truncated its log at an entry that does not conflict with
    /// the request.
    pub(crate) fn needless_truncation(
        &self,
        first: EntryId,
        prev: EntryId,
        entries: &[Entry],
    ) -> Option<RuleViolation> {
        let theirs = (prev.index + 1..).zip(entries).find(|(index, _)| *index == first.index);
        let conflicts = theirs.is_some_and(|(_, entry)| entry.term != first.term);
        let rule = BreakableRule::TruncateOnlyOnConflict;
        (self.is_disabled(rule) && !conflicts)
            .then(|| self.violation(rule, key!("explanation-no-conflict"), &[]))
    }

    /// Returns a violation if the server accepted a client command that it has already applied.
    pub(crate) fn duplicate_request(
        &self,
        server: ServerId,
        session: ClientSession,
    ) -> Option<RuleViolation> {
        let applied = &self.node(server)?.server()?.volatile().state_machine;
        let args = [("session", session.to_string().into())];
        applied.has_applied(session).then(|| {
            self.violation(BreakableRule::SessionDedup, key!("explanation-applied"), &args)
        })
    }

    /// Looks for a client command that the server had already applied and that it applied again in
    /// this reaction. Returns the first entry with such a command, together with the violation.
    pub(crate) fn applied_twice(
        &self,
        reaction: &Reaction<'_>,
    ) -> Option<(EntryId, Payload, RuleViolation)> {
        let mut seen = Vec::new();
        reaction.effects.applied.iter().find_map(|&(id, payload)| {
            let Payload::Command(session, _) = payload else { return None };
            let args = [("session", session.to_string().into())];
            let in_this_step = seen.contains(&session).then(|| {
                self.violation(BreakableRule::SessionDedup, key!("explanation-applied"), &args)
            });
            seen.push(session);
            let violation =
                in_this_step.or_else(|| self.duplicate_request(reaction.server, session))?;
            Some((id, payload, violation))
        })
    }

    /// Returns a violation if the server answered a read without first confirming that the leader
    /// has not been deposed.
    pub(crate) fn unconfirmed_read(&self, reaction: &Reaction<'_>) -> Option<RuleViolation> {
        let rule = BreakableRule::ReadConfirmation;
        let (only_itself, node) =
            (ServerSet::from_iter([reaction.server]), self.node(reaction.server)?);
        let is_sole_voter = node.is_leader()
            && node.configuration().has_quorum(only_itself, BrokenRules::default());
        let reason = if node.is_leader() {
            key!("explanation-leadership-unconfirmed")
        } else {
            key!("explanation-no-read-index")
        };
        // A follower that has waited for a message asked its leader before the rule was disabled.
        let has_asked = !node.is_leader() && matches!(reaction.cause, Cause::Envelope(_));
        (self.is_disabled(rule) && reaction.effects.read_ready && !is_sole_voter && !has_asked)
            .then(|| self.violation(rule, reason, &[]))
    }

    /// Returns a violation if a leader serves a read before it has committed an entry from its own
    /// term.
    pub(crate) fn early_read(&self, reaction: &Reaction<'_>) -> Option<RuleViolation> {
        let rule = BreakableRule::CommitBeforeRead;
        let index = reaction.effects.read_accepted??;
        let persistent = self.node(reaction.server)?.persistent();
        let is_older = persistent.log.term_at(index)? != persistent.current_term;
        (self.is_disabled(rule) && is_older)
            .then(|| self.violation(rule, key!("explanation-nothing-of-term"), &[]))
    }

    /// Returns the violation for a membership change that skipped joint consensus.
    pub(crate) fn skipped_joint_consensus(&self) -> RuleViolation {
        self.violation(BreakableRule::JointConsensus, key!("explanation-no-joint"), &[])
    }

    /// Returns a violation if a leader began a single-server change before committing an entry from
    /// its own term.
    pub(crate) fn early_change(&self, reaction: &Reaction<'_>) -> Option<RuleViolation> {
        let rule = BreakableRule::CommitBeforeChange;
        let is_single_server = self.before?.settings().raft.single_server_changes;
        let recorded = reaction.effects.latest_config().map(|members| members.rule);
        let starts_change =
            reaction.effects.catch_up.is_some() || recorded == Some(Rule::ChangeOneServer);
        if !(self.is_disabled(rule) && is_single_server && starts_change) {
            return None;
        }
        let node = self.node(reaction.server)?;
        let (commit_index, persistent) =
            (node.server()?.volatile().commit_index, node.persistent());
        let committed = reaction.effects.commit_before_change.unwrap_or(commit_index);
        let args = [("term", persistent.current_term.into())];
        (persistent.log.term_at(committed) != Some(persistent.current_term))
            .then(|| self.violation(rule, key!("explanation-nothing-committed"), &args))
    }

    /// Returns a violation if a crash erased the server's term and vote.
    pub(crate) fn lost_vote(&self, server: ServerId) -> Option<RuleViolation> {
        let persistent = self.node(server)?.persistent();
        let had_state = persistent.current_term > 0 || persistent.voted_for.is_some();
        (had_state && self.is_disabled(BreakableRule::PersistVote))
            .then(|| self.violation(BreakableRule::PersistVote, key!("explanation-on-paper"), &[]))
    }

    /// Returns a violation if a crash erased log entries that should have been persisted.
    pub(crate) fn lost_log(&self, disk_event: DiskEvent) -> Option<RuleViolation> {
        let lost_entries = matches!(disk_event, DiskEvent::Lost(PendingWrite::Entries(..)));
        (lost_entries && self.is_disabled(BreakableRule::PersistLog))
            .then(|| self.violation(BreakableRule::PersistLog, key!("explanation-on-disk"), &[]))
    }
}

/// Returns whether a server has this entry in its log or its snapshot.
pub(crate) fn has_entry(node: &Node, id: EntryId) -> bool {
    let log = &node.persistent().log;
    id.index < log.start().index || log.term_at(id.index) == Some(id.term)
}

/// Returns whether a server's log is on disk up to `index` once its current write completes.
fn is_writing(cluster: &cluster::Cluster, id: ServerId, index: Index) -> bool {
    let is_instant =
        cluster.disk_latency(id).is_none() || cluster.settings().disk_lies.contains(id);
    is_instant || cluster.write_in_progress(id).is_some_and(|state| state.log.last_index() >= index)
}
