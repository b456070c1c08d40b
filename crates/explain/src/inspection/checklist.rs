//! [`Checklist`]: collects the conditions that a server checked while it handled one input, for
//! display in the step inspector. This file has the checks that several kinds of input share.

use std::cmp::Ordering;

use diagnosis::VoterSet;
use raft::{BreakableRule, BrokenRules, EntryId, Index, RoleKind, Rule, Server, ServerSet};
use text::{Arg, Key, key};

use super::condition::Condition;
use super::report::{Check, Verdict};
use crate::context::narrator::Narrator;
use crate::context::reaction::{Effects, Reaction};
use crate::panels::server_state::role_key;

/// The checks that a server made while it handled one input.
pub(super) struct Checklist<'a> {
    pub(super) narrator: &'a Narrator<'a>,
    pub(super) reaction: &'a Reaction<'a>,
    pub(super) effects: &'a Effects<'a>,
    /// The server's state before the step.
    pub(super) server: &'a Server,
    checks: Vec<Check>,
}

/// Formats two numbers with the comparison operator between them, such as `1 < 2`.
pub(super) fn comparison(left: u64, right: u64) -> String {
    let operator = match left.cmp(&right) {
        Ordering::Less => '<',
        Ordering::Equal => '=',
        Ordering::Greater => '>',
    };
    format!("{left} {operator} {right}")
}

impl<'a> Checklist<'a> {
    pub(super) fn new(
        narrator: &'a Narrator<'a>,
        reaction: &'a Reaction<'a>,
        server: &'a Server,
    ) -> Self {
        Self { narrator, reaction, effects: &reaction.effects, server, checks: Vec::new() }
    }

    pub(super) fn text(&self, key: Key, args: &[(&str, Arg)]) -> String {
        self.narrator.texts.with(key, args)
    }

    pub(super) fn add(&mut self, condition: Condition, verdict: Verdict, values: String) {
        let finding = self.finding(condition, verdict);
        self.checks.push(Check { condition, finding, values, verdict, is_deciding: false });
    }

    /// Words a check by its outcome.
    fn finding(&self, condition: Condition, verdict: Verdict) -> String {
        let key = match (condition, verdict) {
            // The disabled rule lets the server truncate although there is no conflict.
            (Condition::NoConflict, Verdict::Bypassed) => condition.key(true),
            (Condition::TermIsCurrent, Verdict::Passed) if self.effects.newer_term.is_some() => {
                key!("step-check-higher-term")
            }
            (Condition::IsCandidate | Condition::IsLeader, Verdict::Bypassed) => {
                key!("step-check-keeps-role")
            }
            (Condition::IsLeader, Verdict::Failed) if self.server.is_leader() => {
                key!("step-check-stepped-down")
            }
            _ => condition.key(verdict == Verdict::Passed),
        };
        let conflict = self.effects.truncated.map(|(first, _)| ("index", first.index.into()));
        self.text(key, conflict.as_slice())
    }

    /// Adds a check that did not stop the server. If `is_violated` is set, the condition was false,
    /// and the server proceeded only because the rule was disabled or overridden.
    pub(super) fn add_enforced(&mut self, condition: Condition, is_violated: bool, values: String) {
        let values = match is_violated {
            true => self.text(key!("step-value-disabled"), &[("values", values.into())]),
            false => values,
        };
        self.add(condition, Verdict::bypassed_if(is_violated), values);
    }

    /// Returns the checks, after marking the one that decided the outcome. We mark the term if it
    /// made the server step down, and otherwise the failed check or the first bypassed one. Failing that,
    /// we mark the check that caused the main state change, and as a last resort the final check.
    pub(super) fn finish(mut self) -> Vec<Check> {
        let find = |condition, verdict| {
            self.checks.iter().position(|it| (it.condition, it.verdict) == (condition, verdict))
        };
        let find_verdict = |verdict| self.checks.iter().position(|check| check.verdict == verdict);
        let deciding = find(Condition::TermIsCurrent, Verdict::Passed)
            .filter(|_| self.is_about_stepping_down())
            .or_else(|| find_verdict(Verdict::Failed))
            .or_else(|| find_verdict(Verdict::Bypassed))
            .or_else(|| find(Condition::NoConflict, Verdict::Unmet))
            .or_else(|| find(Condition::OwnTerm, Verdict::Unmet))
            .or_else(|| find(Condition::Replicated, Verdict::Passed))
            .or_else(|| find(Condition::NewEntries, Verdict::Passed))
            .or_else(|| find(Condition::LeaderCommit, Verdict::Passed))
            .or_else(|| find(Condition::LogMatches, Verdict::Passed))
            .or_else(|| self.checks.len().checked_sub(1));
        if let Some(deciding) = deciding {
            self.checks[deciding].is_deciding = true;
        }
        self.checks
    }

    /// Returns whether the server yielded to a message's term, and that is the main news of the step.
    /// For a candidate, it is so only if the message had no other effect.
    fn is_about_stepping_down(&self) -> bool {
        let effects = self.effects;
        let has_other_news = effects.rejected.is_some()
            || effects.voted_for.is_some()
            || !effects.appended.is_empty();
        matches!(effects.stepped_down, Some(Rule::NewerTerm | Rule::RecognizeLeader))
            && (self.server.is_leader() || !has_other_news)
    }

    /// Returns the name of the role that the server has once it has processed the message's term.
    pub(super) fn role(&self) -> String {
        let has_stepped_down = self.effects.newer_term.and(self.effects.stepped_down).is_some();
        let role = if has_stepped_down { RoleKind::Follower } else { self.server.role().kind() };
        self.text(role_key(role), &[])
    }

    /// Formats the number of voters in `agreed` and the number needed for a majority. During joint
    /// consensus there is one count for each of the two configurations.
    pub(super) fn tally(&self, agreed: ServerSet) -> String {
        let members = self.server.configuration();
        let tallies = members.parts().zip(members.tallies(agreed, BrokenRules::default()));
        let counts = tallies.zip([VoterSet::Old, VoterSet::New]).map(|((part, tally), set)| {
            let args = [
                ("have", tally.have.into()),
                ("members", part.len().into()),
                ("needed", tally.needed.into()),
            ];
            let count = self.text(key!("step-value-count"), &args);
            match set.label().filter(|_| members.is_joint()) {
                Some(set) => format!("{set}: {count}"),
                None => count,
            }
        });
        counts.collect::<Vec<_>>().join("; ")
    }

    /// Adds the check that a candidate's `votes` are a majority. A majority does not always win at
    /// once: the candidate may have been removed, or may be waiting for a lease to end.
    pub(super) fn add_election(&mut self, votes: ServerSet, has_won: bool) {
        let values = self.tally(votes);
        let is_majority = self.server.configuration().has_quorum(votes, BrokenRules::default());
        match has_won || is_majority {
            true => self.add_enforced(Condition::Elected, !is_majority, values),
            false => self.add(Condition::Elected, Verdict::Unmet, values),
        }
        if !has_won && self.effects.stepped_down == Some(Rule::LeaveCluster) {
            self.add(Condition::IsVoter, Verdict::Unmet, String::new());
        }
    }

    /// Adds the leader's two commit checks: that a majority stores the entry, and that the entry is
    /// from the current term. If no entry has reached a majority, we add only the first check. It
    /// then refers to the entry at `pending_index` and is marked as unmet.
    pub(super) fn add_commit(&mut self, pending_index: Option<Index>) {
        let committed = self.effects.commit_steps.first().copied();
        let deferred = self.effects.deferred_commit.map(|(id, _)| id.index);
        let Some(index) = committed.or(deferred).or(pending_index) else { return };
        let replicas = self.narrator.acknowledged(self.reaction, index);
        let args = [("index", index.into()), ("tally", self.tally(replicas).into())];
        let values = self.text(key!("step-value-replicas"), &args);
        if committed.or(deferred).is_none() {
            return self.add(Condition::Replicated, Verdict::Unmet, values);
        }
        let ours = self.effects.newer_term.unwrap_or(self.server.current_term());
        let term = self.server.persistent().log.term_at(index).unwrap_or(ours);
        let too_few = self.narrator.too_few_replicas(self.reaction, EntryId { index, term });
        match too_few.map(|violation| violation.rule) {
            None => self.add(Condition::Replicated, Verdict::Passed, values),
            Some(BreakableRule::Majority) => self.add_enforced(Condition::Replicated, true, values),
            // The leader counts a majority, but a follower has acknowledged an entry that it lacks.
            Some(_) => {
                let values = self.text(key!("step-value-false-match"), &[("index", index.into())]);
                self.add(Condition::Replicated, Verdict::Bypassed, values);
            }
        }
        match committed {
            Some(_) => self.add_enforced(Condition::OwnTerm, term != ours, comparison(term, ours)),
            None => self.add(Condition::OwnTerm, Verdict::Unmet, comparison(term, ours)),
        }
    }

    /// Adds the checks that a leader makes before it serves a new read (§8).
    pub(super) fn add_read(&mut self) {
        let Some(index) = self.effects.read_accepted else { return };
        let commit_index = self.server.volatile().commit_index;
        let term = self.server.persistent().log.term_at(commit_index).unwrap_or_default();
        let compared = comparison(term, self.server.current_term());
        let args = [("index", commit_index.into()), ("comparison", compared.into())];
        let values = self.text(key!("step-value-entry-term"), &args);
        if index.is_none() {
            return self.add(Condition::CommittedInTerm, Verdict::Unmet, values);
        }
        let is_early = self.narrator.early_read(self.reaction).is_some();
        self.add_enforced(Condition::CommittedInTerm, is_early, values);
        self.add_confirmation(ServerSet::from_iter([self.reaction.server]));
    }

    /// Adds the check that the server is still the leader, which it must confirm before it answers
    /// a read. The confirmation comes either from the servers in `confirmed_by` or from a lease.
    pub(super) fn add_confirmation(&mut self, confirmed_by: ServerSet) {
        if let Some(until) = self.effects.lease_ends_at {
            let values =
                self.text(key!("step-value-lease-until"), &[("ms", (until / 1_000).into())]);
            return self.add(Condition::Confirmed, Verdict::Passed, values);
        }
        let values = self.tally(confirmed_by);
        let is_majority =
            self.server.configuration().has_quorum(confirmed_by, BrokenRules::default());
        if self.effects.read_ready {
            return self.add_enforced(Condition::Confirmed, !is_majority, values);
        }
        // When the leader answers a follower's request for a read index, the only sign of it is the
        // reply message, so we look for that.
        let is_answered = self.effects.sent.iter().any(|it| it.message.kind().is_reply());
        let values = if is_answered && !is_majority { String::new() } else { values };
        self.add(Condition::Confirmed, Verdict::met_if(is_answered || is_majority), values);
    }
}
