//! Checks one run against the rules of Raft, one line at a time. A run is the part of a trace that
//! belongs to one test and one Raft group.

use std::collections::{BTreeMap, BTreeSet};
use std::ptr;

use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use text::{Texts, key};

use super::claims::Claims;
use super::completeness::{Completeness, leads_without_commit};
use super::durability::{self, Durability};
use super::knowledge::{CheckedStep, ClusterKnowledge, KnownServer, LogChange, Losses};
use super::report::{
    Coverage, MISSING_VOTES, SILENT_SERVER, UNPROVEN_LOSS, UNUSABLE_VALUE, UNWRITTEN_VOTE,
};
use super::rules::{
    ANY_ACTION, ANY_OPTION, APPLY_IN_ORDER, CONSISTENCY_CHECK, LEADER_COMPLETENESS,
    ONLY_LEADER_SENDS, RULES, RaftRule, RuleKind, STATE_MACHINE_SAFETY, listed_rules,
};
use super::shown_commits::ShownCommits;
use super::stalls::Stalls;
use super::states::MAX_STATES;
use super::{omitted, timer, voting};
use crate::format::{Applied, LineContent, MAX_NAMES};
use crate::model::location::Position;
use crate::model::observation::{
    FinalState, Observation, ObservedEvent, ObservedRole, ObservedState,
};
use crate::model::options::TraceOptions;
use crate::model::reason::{TraceError, TraceReason};

/// A violation of one of Raft's rules by a step in the trace.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct TraceViolation {
    /// The line number, starting at 1, or 0 if the step did not come from a file.
    pub line: usize,
    /// The server at fault.
    pub server: String,
    /// The violated rule.
    #[serde(serialize_with = "serialize_rule", deserialize_with = "deserialize_rule")]
    pub rule: &'static RaftRule,
    /// How the step violates the rule.
    pub reason: TraceReason,
}

impl TraceViolation {
    /// Returns the index of the log entry that the violation is about, if any.
    #[must_use]
    pub fn entry(&self) -> Option<u64> {
        self.reason.entry()
    }

    /// Describes the violation in a sentence.
    #[must_use]
    pub fn sentence(&self, texts: &Texts) -> String {
        self.reason.clone().with("server", self.server.as_str()).sentence(texts)
    }
}

/// Serializes a rule as its index in [`RULES`].
fn serialize_rule<S: Serializer>(rule: &RaftRule, serializer: S) -> Result<S::Ok, S::Error> {
    rule_index(rule).serialize(serializer)
}

fn rule_index(rule: &RaftRule) -> usize {
    RULES.iter().take_while(|other| !ptr::eq(*other, rule)).count()
}

fn deserialize_rule<'de, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<&'static RaftRule, D::Error> {
    RULES.get(usize::deserialize(deserializer)?).ok_or_else(|| Error::custom("no such rule"))
}

/// The totals from checking a trace, and any limits that the checker hit.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct TraceSummary {
    /// The number of lines that report an event.
    pub lines: usize,
    /// The number of violations.
    pub violations: usize,
    /// Whether the trace is a vector clock log. Such a log has no Raft state to check.
    pub has_clocks: bool,
    /// The largest number of possible states that the checker had to track for one server.
    pub max_states: usize,
    /// The number of the first line that left a server with more than [`MAX_STATES`] possible
    /// states.
    pub out_of_bound: Option<usize>,
    /// The enabled options.
    pub options: TraceOptions,
}

impl TraceSummary {
    /// Adds a line and its violations to the totals. `run` is the summary of the run that the line
    /// belongs to.
    pub(super) fn add_line(&mut self, run: Self, violations: usize, line_number: usize) {
        self.lines += 1;
        self.violations += violations;
        self.has_clocks |= run.has_clocks;
        self.max_states = self.max_states.max(run.max_states);
        if self.max_states > MAX_STATES {
            self.out_of_bound.get_or_insert(line_number);
        }
    }

    /// Returns a warning that says what the checker could not check, or `None` if no warning is
    /// needed.
    #[must_use]
    pub fn caveat(&self, texts: &Texts) -> Option<String> {
        if self.has_clocks {
            return Some(texts.get(key!("trace-clocks-only")));
        }
        let args = [("line", self.out_of_bound?.into()), ("max", MAX_STATES.into())];
        Some(texts.with(key!("trace-out-of-bound"), &args))
    }
}

/// An incremental trace checker.
#[derive(Clone, Debug, Default)]
pub struct TraceChecker {
    servers: BTreeMap<String, Box<KnownServer>>,
    pub(super) cluster: ClusterKnowledge,
    summary: TraceSummary,
    pub(super) stalls: Stalls,
    /// For each file, the number of gaps so far where lines were left out or are damaged.
    omissions: BTreeMap<usize, usize>,
    /// The violations already reported, identified by rule, server and term. This is used only for
    /// the rules that are reported once.
    reported: BTreeSet<(&'static str, String, Option<u64>)>,
    pub(super) coverage: Coverage,
    durability: Durability,
    /// Whether a line has shown a term and a vote that may never have reached the disk.
    has_unwritten_lines: bool,
    /// Whether a complete trace has had a message that cannot be read.
    has_lost_message: bool,
    claims: Claims,
    completeness: Completeness,
    /// The kind and the text of each warning about the latest line.
    pub(super) warnings: Vec<(&'static str, TraceReason)>,
}

impl TraceChecker {
    /// Declares the trace complete: from now on, a state change without a reported cause is a
    /// violation.
    pub fn expect_every_step(&mut self) {
        let cluster = &mut self.cluster;
        (cluster.is_complete, cluster.reports_votes, cluster.reports_acks) = (true, true, true);
    }

    /// Enables these options and disables all others, starting with the next line.
    pub fn allow(&mut self, options: TraceOptions) {
        (self.cluster.options, self.summary.options) = (options, options);
    }

    /// Returns the summary of the lines checked so far.
    pub(crate) fn summary(&self) -> TraceSummary {
        self.summary
    }

    /// Returns the names of all servers seen so far.
    pub(super) fn names(&self) -> &BTreeSet<String> {
        &self.cluster.names
    }

    /// Returns each server's name and last known state.
    pub(super) fn final_states(&self) -> Vec<(String, FinalState)> {
        self.servers
            .iter()
            .map(|(name, it)| (name.clone(), it.final_state(self.cluster.may_reject_snapshots)))
            .collect()
    }

    /// Applies the settings that hold for the whole trace.
    pub(super) fn configure(&mut self, options: TraceOptions, is_complete: bool) {
        self.allow(options);
        if is_complete && !self.cluster.has_gap && !self.has_lost_message {
            self.expect_every_step();
        }
    }

    /// Checks a line and returns the violations that it reveals. Each violation comes with the
    /// position of the line at fault, which may be an earlier line.
    pub(super) fn check_line(
        &mut self,
        content: &LineContent,
        position: Position,
    ) -> Result<Vec<(Position, TraceViolation)>, TraceError> {
        let too_many = || {
            TraceReason::new(key!("trace-names-many"))
                .with("max", MAX_NAMES)
                .at(position.location.line)
        };
        let members = |it: &Observation| it.state.members.iter().flatten().count();
        // Joint consensus lists two configurations, so allow twice as many names.
        if content.observations.iter().any(|it| members(it) > 2 * MAX_NAMES) {
            return Err(too_many());
        }
        self.prepare_for(content, position);
        let found = content.observations.iter().flat_map(|it| self.locate_violations(it)).collect();
        content.metadata.reply.iter().for_each(|reply| self.cluster.record_sent(reply));
        if self.cluster.names.len() > MAX_NAMES { Err(too_many()) } else { Ok(found) }
    }

    /// Applies the metadata that controls how the line is checked.
    fn prepare_for(&mut self, content: &LineContent, position: Position) {
        let metadata = &content.metadata;
        if let Some(first) = content.observations.first().filter(|_| metadata.rolls_back) {
            self.servers.remove(&first.server);
            self.durability.forget_disk(&first.server);
        }
        let gaps = metadata.omissions + metadata.final_gaps;
        if gaps > 0 && self.omissions.insert(position.location.file, gaps) != Some(gaps) {
            self.skip_gap(content);
        }
        self.has_unwritten_lines |= metadata.may_be_unwritten();
        let cluster = &mut self.cluster;
        // A message that cannot be read may be the cause of any change, and of a later message.
        let is_lost = |step: &Observation| matches!(step.event, ObservedEvent::Lost(_));
        if metadata.has_unusable_message()
            && cluster.is_complete
            && !content.observations.iter().any(is_lost)
        {
            (cluster.is_complete, self.has_lost_message) = (false, true);
            self.warnings.push((UNUSABLE_VALUE, TraceReason::new(key!("trace-complete-ended"))));
        }
        (cluster.line, cluster.position) = (metadata.clone(), position);
        cluster.time = content.time.as_ref().and_then(|time| time.parse().ok());
        // `raft.tla` specifies only basic Raft, and needs every step.
        if cluster.options != TraceOptions::NONE || cluster.has_gap {
            cluster.line.tla_error = None;
        }
    }

    /// Forgets what the lines missing before `resumed` could have changed.
    pub(super) fn skip_gap(&mut self, resumed: &LineContent) {
        let known_terms = self.servers.values().filter_map(|server| server.last_known.term);
        self.durability.skip_gap(known_terms.max().unwrap_or_default());
        let may_be_unwritten = self.has_unwritten_lines || resumed.metadata.may_be_unwritten();
        for (name, server) in &mut self.servers {
            server.forget_recent_steps();
            if may_be_unwritten {
                self.durability.roll_back_vote(name, server, &ObservedState::default());
            }
        }
        self.claims = Claims::default();
        let cluster = &mut self.cluster;
        (cluster.is_complete, cluster.has_gap, cluster.has_lost_members) = (false, true, true);
    }

    /// Checks one event and returns its violations.
    pub fn observe(&mut self, observation: &Observation) -> Vec<TraceViolation> {
        self.locate_violations(observation).into_iter().map(|(_, violation)| violation).collect()
    }

    fn locate_violations(&mut self, observation: &Observation) -> Vec<(Position, TraceViolation)> {
        let Observation { server, event, .. } = observation;
        // A lost message is no server's step: its line may be the test network's, and an earlier test's. Only
        // `raft.tla` can reject it.
        if matches!(event, ObservedEvent::Lost(_)) {
            let reason = self.cluster.line.tla_error.take();
            let reason = reason.map(|reason| reason.with("server", server.as_str()));
            let at = self.cluster.position;
            return reason
                .and_then(|reason| violation(ANY_ACTION, at, reason))
                .into_iter()
                .collect();
        }
        self.cluster.register(observation);
        if matches!(event, ObservedEvent::FreeText { .. }) {
            self.summary.has_clocks = true;
            return Vec::new();
        }
        let known = self.servers.remove_entry(server);
        let (name, mut known) = known.unwrap_or_else(|| (server.clone(), Box::default()));
        let mut violations = self.step(observation, &mut known);
        let states = known.possible.count();
        self.summary.max_states = self.summary.max_states.max(states);
        if states > MAX_STATES || !violations.is_empty() {
            known.possible.reset_to(&observation.state);
        }
        self.servers.insert(name, known);
        let term = event.message().and_then(|it| it.term).or(observation.state.term);
        violations.retain(|(_, TraceViolation { rule, server, .. })| {
            !rule.is_reported_once || self.reported.insert((rule.name, server.clone(), term))
        });
        violations
    }

    /// Updates what is known about a server before the rules compare it with the line.
    fn begin_step(
        &mut self,
        observation: &Observation,
        after: &ObservedState,
        known: &mut KnownServer,
    ) {
        let (Observation { server, event, .. }, cluster) = (observation, &mut self.cluster);
        let is_restart = *event == ObservedEvent::Restarted;
        if cluster.line.may_be_unwritten() && (is_restart || cluster.line.precedes_restart) {
            let warning = self.durability.roll_back_vote(server, known, after);
            self.warnings.extend(warning.map(|reason| (UNWRITTEN_VOTE, reason)));
        }
        // Members that cannot be read may have changed, and need not be all the servers.
        if cluster.line.has_unusable(&["members", "newMembers"]) {
            known.last_known.members.clear();
            cluster.has_lost_members = true;
            self.durability.doubt_members();
        }
        // A `send` line may be late, so its message's term does not date an earlier line's vote.
        if known.is_vote_undated && cluster.line.sends_message && observation.state.term.is_none() {
            known.last_known.voted_for = None;
        }
        known.timer.take_if(|_| cluster.line.has_unusable(&["newTimeout"]));
        known.enter_term(after.term, event);
        if cluster.line.sends_message {
            known.may_have_other_peers |= event.message().is_none();
            let may_lead = after
                .role
                .or(known.last_known.role)
                .is_none_or(|role| role == ObservedRole::Leader);
            let unknown = cluster.unknown_message(event).filter(|_| may_lead);
            known.unknown_peers.receivers.extend(unknown.map(|message| message.to.clone()));
        } else if cluster.line.has_unusable_message() {
            // It may be the vote or the acknowledgment that makes a majority.
            (known.saw_term_start, known.watched_after) = (false, None);
        }
        let own_answers = cluster.line.is_out_of_order.then_some(known.max_answered_index);
        cluster.requests.register(event, own_answers);
        match event {
            ObservedEvent::Received(message) if cluster.unknown_message(event).is_some() => {
                known.receive_unknown(&message.from);
            }
            ObservedEvent::Received(message) => known.receive(message, after),
            ObservedEvent::Answered(_, index) => {
                known.max_answered_index = known.max_answered_index.max(*index);
            }
            ObservedEvent::Restarted => {
                known.restart(after.applied);
                let on_disk = self.durability.restart(server, after.term, cluster);
                known.forget_commits_after(on_disk);
                known.possible.forget_log();
            }
            _ => {}
        }
        if let Some(log) = &after.log {
            known.unknown_peers.limit_to(log.last_index());
        }
        cluster.register_snapshots(event, after);
    }

    fn step(
        &mut self,
        observation: &Observation,
        known: &mut KnownServer,
    ) -> Vec<(Position, TraceViolation)> {
        let Observation { server, event, .. } = observation;
        let after = &*observation.implied_state(known.last_known.term);
        self.begin_step(observation, after, known);
        let unexplained = known.possible.advance(observation, self.cluster.is_complete).err();
        let unexplained = unexplained.or(self.cluster.line.tla_error.take());
        let change = LogChange::between(known.last_known.log.as_deref(), after.log.as_deref());
        let (before, cluster, others, losses) =
            (&*known, &self.cluster, &self.servers, Losses::default());
        let mut step = CheckedStep {
            server,
            event,
            before,
            after,
            change,
            cluster,
            unexplained,
            losses,
            others,
        };
        let commits = ShownCommits::of(&step, event);
        step.losses = self.durability.observe(&step, commits);
        let mut violations = evaluate_rules(&step, &mut self.coverage);
        // These two are symptoms, so they yield to a rule that names the cause.
        let symptoms = [
            (LEADER_COMPLETENESS, self.completeness.observe(&step)),
            (STATE_MACHINE_SAFETY, step.losses.majority.take()),
        ];
        for (rule, reason) in symptoms {
            if let Some(reason) = reason.filter(|_| violations.is_empty()) {
                violations.extend(violation(rule, cluster.position, reason));
            }
        }
        if let Some(entry) = step.losses.unproven.filter(|_| violations.is_empty()) {
            self.warnings
                .push((UNPROVEN_LOSS, durability::unproven_loss(server, entry, cluster.options)));
        }
        self.warnings.extend(timer::silent_server(&step).map(|reason| (SILENT_SERVER, reason)));
        self.warnings.extend(voting::missing_votes(&step).map(|reason| (MISSING_VOTES, reason)));
        if let Some((at, reason)) = self.claims.observe(&step) {
            violations.extend(violation(CONSISTENCY_CHECK, at, reason));
        }
        self.stalls.observe(&step);
        // A leader commits only entries of its own term (§5.4.2).
        let own_entry = step.new_leader_commit().zip(step.term());
        let applied_index = step.applied_index();
        let reached = applied_index.and_then(|index| step.reached_before(index));
        let first_term = if step.may_be_first() { Some(0) } else { after.term };
        known.first_term = known.first_term.or(first_term);
        known.track_sender_log(after);
        known.track_snapshots(event, after, &self.cluster.line, self.cluster.reports_restores);
        self.cluster.learn(server, known, after, change);
        self.cluster.record_append_sender(event);
        if let Some((index, term)) = own_entry {
            self.cluster.record_committed(index, term, server);
        }
        violations.extend(self.review_earlier_lines(observation, commits, known));
        violations.retain(|(_, found)| {
            found.rule.name != LEADER_COMPLETENESS
                || self.completeness.is_first_report(&found.reason)
        });
        for (_, found) in &violations {
            self.coverage.checked |= 1 << rule_index(found.rule);
        }
        self.end_step(event, after, known, (applied_index, reached), &violations);
        violations
    }

    /// Records a line's commits, and checks the restarts and the leader that followed them although
    /// their lines came first.
    fn review_earlier_lines(
        &mut self,
        observation: &Observation,
        commits: ShownCommits,
        known: &KnownServer,
    ) -> Vec<(Position, TraceViolation)> {
        let committed = &mut self.cluster.committed;
        let term = self.durability.date_commits(observation, commits, committed);
        let losses = self.durability.review_loaded_logs(observation, term, committed);
        let losses =
            losses.into_iter().filter_map(|(rule, at, reason)| violation(rule, at, reason));
        let leader =
            term.and_then(|term| self.check_later_leader(term, &observation.server, known));
        losses.chain(leader).collect()
    }

    /// Checks the next leader after `term` against a commit that the trace shows only now.
    fn check_later_leader(
        &self,
        term: u64,
        server: &str,
        known: &KnownServer,
    ) -> Option<(Position, TraceViolation)> {
        let (&term, name) = self.cluster.leaders.range(term.checked_add(1)?..).next()?;
        let leader = if name == server { known } else { self.servers.get(name)? };
        let log = leader.log_as(ObservedRole::Leader, term)?;
        let reason = leads_without_commit(log, term, &self.cluster.committed)?;
        let reason = reason.with("server", name.as_str());
        violation(LEADER_COMPLETENESS, self.cluster.position, reason)
    }

    /// Adds a checked line to what is known about its server.
    fn end_step(
        &mut self,
        event: &ObservedEvent,
        after: &ObservedState,
        known: &mut KnownServer,
        (applied_index, reached): (Option<u64>, Option<u64>),
        violations: &[(Position, TraceViolation)],
    ) {
        let position = self.cluster.position;
        // An `apply` line without state fields comes from the state machine, so it leaves the known
        // Raft state unchanged.
        let is_apply_only = *after == ObservedState::default()
            && (applied_index.is_some() || self.cluster.line.applied.is_some());
        known.learn(after, is_apply_only || matches!(event, ObservedEvent::Sent(_)));
        known.just_applied =
            applied_index.or(known.just_applied).filter(|_| after.commit.is_none());
        if let Some(index) = applied_index {
            known.applied_entries.apply(index, reached, position);
            self.cluster.applied_indexes.insert(index);
        }
        if violations.iter().any(|(at, it)| {
            it.rule.name == APPLY_IN_ORDER && at.event_index == position.event_index
        }) {
            match self.cluster.line.applied {
                Some(Applied::Snapshot(index)) => known.applied_entries.rewind(index),
                _ => known.applied_entries.mark_reported(),
            }
        }
        known.update_timer(event, self.cluster.time);
        self.cluster.line.used_options.clear();
    }
}

/// Returns a violation of the rule called `name` by the server that `reason` names.
fn violation(name: &str, at: Position, reason: TraceReason) -> Option<(Position, TraceViolation)> {
    let (rule, server) =
        (listed_rules().find(|rule| rule.name == name)?, reason.server()?.to_owned());
    Some((at, TraceViolation { line: at.location.line, server, rule, reason }))
}

/// Evaluates every rule on a step, and records in `coverage` whether the step has the data for it.
fn evaluate_rules(step: &CheckedStep, coverage: &mut Coverage) -> Vec<(Position, TraceViolation)> {
    let mut found: Vec<(Position, TraceViolation)> = Vec::new();
    let omitted = omitted::fields(step);
    for (index, rule) in RULES.iter().enumerate() {
        let bit = 1 << index;
        let reason = (rule.check)(step);
        coverage.record_omitted(bit, rule.inputs_among(omitted, step));
        let could_miss = coverage.missed & bit == 0 && rule.is_about(step);
        if coverage.checked & bit == 0 || could_miss {
            if reason.is_some() || rule.has_data(step) {
                coverage.checked |= bit;
            } else if could_miss {
                coverage.missed |= bit;
            }
        }
        let Some(reason) = reason else { continue };
        if found.iter().any(|(_, it)| it.rule.name == rule.name) {
            continue;
        }
        let gap = step.applied_index().filter(|_| rule.name == APPLY_IN_ORDER);
        let gap = gap.and_then(|index| step.before.applied_entries.gap_at(index));
        let at = gap.map_or(step.cluster.position, |gap| gap.at);
        let server = reason.server().unwrap_or(step.server).to_owned();
        found.push((at, TraceViolation { line: at.location.line, server, rule, reason }));
    }
    // A follower is not at fault for obeying a server that poses as the leader.
    let is_forged = |(_, it): &(Position, TraceViolation)| it.rule.name == ONLY_LEADER_SENDS;
    if step.received().is_some() && !step.is_leader() && found.iter().any(is_forged) {
        found.retain(is_forged);
    }
    for catch_all in [ANY_OPTION, ANY_ACTION] {
        if found.len() > 1 {
            found.retain(|(_, violation)| {
                violation.rule.name != catch_all || violation.rule.kind != RuleKind::CatchAll
            });
        }
    }
    found
}
