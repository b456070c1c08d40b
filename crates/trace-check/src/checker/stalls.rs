//! Detects stalls: periods in which the traced cluster makes no progress. A stall breaks no safety
//! rule, and a bad enough network can cause one, so stalls are warnings rather than violations.

use std::collections::{BTreeMap, BTreeSet};

use text::key;

use super::knowledge::CheckedStep;
use crate::format::System;
use crate::model::location::Position;
use crate::model::observation::{ObservedEvent, ObservedRole, ObservedRpc};
use crate::model::reason::TraceReason;

/// The threshold for a stall that lasts until the end of the trace. It counts failed elections, or
/// rounds of `AppendEntries` that made no progress.
const MIN_ROUNDS_AT_END: usize = 10;

/// The threshold for a stall that ends before the trace does, in the same units as
/// [`MIN_ROUNDS_AT_END`].
const MIN_ROUNDS_MID_TRACE: usize = 30;

/// The maximum number of stalls kept per run.
const MAX_STALLS: usize = 20;

/// The kind of the warnings about elections without a winner.
pub(super) const NO_LEADER: &str = "no-leader";

/// The kind of a warning about a run, its first line and its description.
pub(super) type RunWarning = (&'static str, Position, TraceReason);

/// The evidence of stalls in one run.
#[derive(Clone, Debug, Default)]
pub(super) struct Stalls {
    /// For each follower, the AppendEntries that it keeps rejecting.
    rejections: BTreeMap<String, Rejections>,
    /// For each leader, the entry that it could have committed but has not.
    uncommitted: BTreeMap<String, Uncommitted>,
    /// The line at which each term's first election started.
    elections: BTreeMap<u64, Position>,
    terms_with_leader: BTreeSet<u64>,
    /// For each term, the servers that received a `RequestVote` for that term.
    vote_request_receivers: BTreeMap<u64, BTreeSet<String>>,
    /// The terms that each server is known to have been in. A server that reports none has an empty
    /// set, so that it still counts toward the size of the cluster.
    terms: BTreeMap<String, BTreeSet<u64>>,
    /// For each server, the rounds of pre-vote that it has started since it last had a leader.
    pre_votes: BTreeMap<String, PreVotes>,
    found: Vec<RunWarning>,
}

#[derive(Clone, Debug)]
struct PreVotes {
    since: Position,
    /// The term, if the first round reports it.
    term: Option<u64>,
    rounds: usize,
    /// Whether the rounds come from an application log. An operator wants to know even about one
    /// isolated server, but a test isolates servers on purpose.
    is_in_production: bool,
}

#[derive(Clone, Debug)]
struct Rejections {
    since: Position,
    leader: String,
    term: u64,
    prev_index: u64,
    count: usize,
    /// The number of times that the leader repeated the request after receiving a rejection.
    /// Requests sent in a burst count as one, because they do not prove that the leader is ignoring
    /// rejections.
    rounds: usize,
    leader_saw_rejection: bool,
}

#[derive(Clone, Debug)]
struct Uncommitted {
    since: Position,
    term: u64,
    index: u64,
    /// The leader and the peers that had stored the entry by then.
    holders: BTreeSet<String>,
    /// The number of acknowledgments that the leader has received since the entry became ready to
    /// commit.
    replies: usize,
}

impl Stalls {
    pub(super) fn observe(&mut self, step: &CheckedStep) {
        self.track_terms(step);
        self.track_rejections(step);
        self.track_commits(step);
        self.track_pre_votes(step);
    }

    fn saw_leader(&mut self, term: u64) {
        self.terms_with_leader.insert(term);
    }

    /// Ends the run and returns its stalls.
    pub(super) fn finish(mut self) -> Vec<RunWarning> {
        let rejections =
            self.rejections.iter().filter_map(|(name, it)| it.stall(name, MIN_ROUNDS_AT_END));
        let commits =
            self.uncommitted.iter().filter_map(|(name, it)| it.stall(name, MIN_ROUNDS_AT_END));
        let is_long = |it: &&PreVotes| it.rounds >= MIN_ROUNDS_AT_END;
        let is_majority = self.pre_votes.values().filter(is_long).count() * 2 > self.terms.len();
        let pre_votes = self.pre_votes.iter().filter(|(_, it)| is_majority || it.is_in_production);
        let pre_votes = pre_votes.filter_map(|(name, it)| it.stall(name, MIN_ROUNDS_AT_END));
        let at_end: Vec<RunWarning> =
            rejections.chain(commits).chain(self.leaderless()).chain(pre_votes).collect();
        at_end.into_iter().for_each(|stall| self.add(Some(stall)));
        self.found
    }

    fn add(&mut self, stall: Option<RunWarning>) {
        self.found.extend(stall.filter(|_| self.found.len() < MAX_STALLS));
    }

    fn track_terms(&mut self, step: &CheckedStep) {
        if !self.terms.contains_key(step.server) {
            self.terms.insert(step.server.to_owned(), BTreeSet::new());
        }
        if let Some(term) = step.term() {
            if !step.is_same_term() {
                self.terms.entry(step.server.to_owned()).or_default().insert(term);
            }
            if *step.event == ObservedEvent::TimedOut {
                self.elections.entry(term).or_insert(step.cluster.position);
            }
        }
        // A log may give the term only when an election starts.
        if let Some(term) = step.term().or(step.before.last_known.term)
            && step.is_leader()
            && !step.was_leader()
        {
            self.saw_leader(term);
        }
        if let Some(message) = step.received()
            && let (ObservedRpc::RequestVote { .. }, Some(term)) = (&message.rpc, message.term)
        {
            self.vote_request_receivers.entry(term).or_default().insert(step.server.to_owned());
        }
        let named = step.cluster.line.known_leader.as_ref().map(|(term, _)| *term);
        if let Some(term) = step.leader_request().and_then(|(message, _)| message.term).or(named) {
            self.saw_leader(term);
        }
    }

    /// Counts the elections that are logged as pre-votes, or whose term is known and unchanged.
    fn track_pre_votes(&mut self, step: &CheckedStep) {
        let line = &step.cluster.line;
        let term = step.term();
        let is_election = *step.event == ObservedEvent::TimedOut && !line.starts_pre_vote;
        let is_round = line.starts_pre_vote || (is_election && term.is_some());
        let may_have_new_term = if term.is_some() { !step.is_same_term() } else { is_election };
        // etcd also becomes a follower when it loses a pre-vote, but it logs who the leader is.
        let is_back = line.system.is_some_and(|it| it != System::Etcd)
            && step.after.role == Some(ObservedRole::Follower);
        let has_leader = !is_round
            && (is_back
                || step.is_leader()
                || line.known_leader.is_some()
                || step.leader_request().is_some());
        if has_leader || may_have_new_term {
            let ended = self.pre_votes.remove(step.server).filter(|it| it.is_in_production);
            self.add(ended.and_then(|it| it.stall(step.server, MIN_ROUNDS_MID_TRACE)));
        }
        if is_round {
            let is_in_production = line.system.is_some();
            let first =
                PreVotes { since: step.cluster.position, term, rounds: 0, is_in_production };
            self.pre_votes.entry(step.server.to_owned()).or_insert(first).rounds += 1;
        }
    }

    /// Returns a stall for each long series of failed elections. A series counts only if a majority
    /// took part in it, because failed elections are normal in a partitioned minority.
    fn leaderless(&self) -> Vec<RunWarning> {
        let failed =
            self.elections.iter().filter(|(term, _)| !self.terms_with_leader.contains(term));
        let failed: Vec<(u64, Position)> = failed.map(|(term, at)| (*term, *at)).collect();
        let next_leader = |term: u64| self.terms_with_leader.range(term..).next();
        let stall = |stretch: &[(u64, Position)]| {
            let (&(first, since), &(last, _)) = (stretch.first()?, stretch.last()?);
            // If a leader was elected afterwards, a partition may have caused these failed
            // elections. In that case, count only the elections whose vote requests reached a
            // majority.
            let reached_majority = |(term, _): &&(u64, Position)| {
                let receivers = self.vote_request_receivers.get(term).map_or(0, BTreeSet::len);
                self.vote_request_receivers.is_empty() || (receivers + 1) * 2 > self.terms.len()
            };
            let is_long = match next_leader(last) {
                Some(_) => stretch.iter().filter(reached_majority).count() >= MIN_ROUNDS_MID_TRACE,
                None => stretch.len() >= MIN_ROUNDS_AT_END,
            };
            let active = self.terms.values().filter(|it| it.range(first..=last).nth(2).is_some());
            (is_long && active.count() * 2 > self.terms.len()).then(|| {
                let reason =
                    TraceReason::new(key!("trace-stall-elections")).with("count", stretch.len());
                (NO_LEADER, since, reason.with("first", first).with("last", last))
            })
        };
        failed
            .chunk_by(|one, next| next_leader(one.0) == next_leader(next.0))
            .filter_map(stall)
            .collect()
    }

    fn track_rejections(&mut self, step: &CheckedStep) -> Option<()> {
        let message = step.received()?;
        let term = message.term.filter(|term| step.term().is_none_or(|own| own == *term))?;
        match message.rpc {
            ObservedRpc::AppendEntries { prev: Some(prev), .. } => {
                let has_prev = step.after.log.as_ref().map(|log| log.has(prev));
                let earlier = self.rejections.remove(step.server);
                let (earlier, superseded) = match earlier {
                    Some(it) if it.term != term => {
                        (None, it.stall(step.server, MIN_ROUNDS_MID_TRACE))
                    }
                    other => (other.filter(|it| it.prev_index == prev.index), None),
                };
                self.add(superseded);
                (has_prev != Some(true)).then_some(())?;
                let mut streak = earlier.unwrap_or_else(|| Rejections {
                    since: step.cluster.position,
                    leader: message.from.clone(),
                    term,
                    prev_index: prev.index,
                    count: 0,
                    rounds: 0,
                    leader_saw_rejection: false,
                });
                // If the trace does not report replies, assume that the leader sees every second
                // rejection.
                let is_assumed =
                    !step.cluster.reports_acks && has_prev.is_some() && streak.count % 2 == 1;
                streak.rounds +=
                    usize::from(std::mem::take(&mut streak.leader_saw_rejection) || is_assumed);
                streak.count += 1;
                self.rejections.insert(step.server.to_owned(), streak);
            }
            ObservedRpc::AppendEntriesReply { success, .. } => {
                let streak = self.rejections.get_mut(&message.from).filter(|it| it.term == term)?;
                streak.leader_saw_rejection = true;
                if success {
                    self.rejections.remove(&message.from);
                }
            }
            _ => {}
        }
        Some(())
    }

    fn track_commits(&mut self, step: &CheckedStep) -> Option<()> {
        let is_ack = matches!(
            step.received().map(|it| &it.rpc),
            Some(ObservedRpc::AppendEntriesReply { success: true, .. })
        );
        if let Some(pending) = self.uncommitted.get_mut(step.server) {
            pending.replies += usize::from(is_ack);
            let is_deposed =
                step.term() > Some(pending.term) || step.after.role == Some(ObservedRole::Follower);
            let is_committed = step.after.commit >= Some(pending.index);
            if is_deposed || is_committed {
                let stall =
                    pending.stall(step.server, MIN_ROUNDS_MID_TRACE).filter(|_| !is_committed);
                self.uncommitted.remove(step.server);
                self.add(stall);
            } else if is_ack
                && !step.has_unknown_members()
                && !step.is_certain_majority(&pending.holders)
            {
                // The trace has shown more members since.
                self.uncommitted.remove(step.server);
            }
            return None;
        }
        let (log, term) =
            (step.after.log.as_ref().filter(|_| is_ack && step.is_still_leader())?, step.term()?);
        let (index, _) =
            log.entries_from(step.after.commit?.saturating_add(1)).find(|(_, it)| *it == term)?;
        let holders = step.before.match_indexes.iter().filter(|(name, acked)| match **acked {
            u64::MAX => step.peer_has_entry(name, index) == Some(true),
            acked => acked >= index,
        });
        let holders =
            holders.map(|(name, _)| name.clone()).chain([step.server.to_owned()]).collect();
        if step.is_certain_majority(&holders) {
            let pending =
                Uncommitted { since: step.cluster.position, term, index, holders, replies: 0 };
            self.uncommitted.insert(step.server.to_owned(), pending);
        }
        Some(())
    }
}

impl PreVotes {
    fn stall(&self, server: &str, rounds: usize) -> Option<RunWarning> {
        (self.rounds >= rounds).then(|| {
            let reason = match self.term {
                Some(term) => TraceReason::new(key!("trace-stall-pre-vote")).with("term", term),
                None => TraceReason::new(key!("trace-stall-pre-vote-no-term")),
            };
            (NO_LEADER, self.since, reason.with("server", server).with("count", self.rounds))
        })
    }
}

impl Rejections {
    fn stall(&self, follower: &str, rounds: usize) -> Option<RunWarning> {
        (self.rounds >= rounds).then(|| {
            let reason = TraceReason::new(key!("trace-stall-rejections")).with("server", follower);
            let reason = reason.with("index", self.prev_index).with("count", self.count);
            (
                "repeated-rejection",
                self.since,
                reason.with("other", self.leader.as_str()).with("term", self.term),
            )
        })
    }
}

impl Uncommitted {
    fn stall(&self, leader: &str, rounds: usize) -> Option<RunWarning> {
        // With three or more servers, each round of heartbeats gets at least two replies.
        (self.replies >= 2 * rounds).then(|| {
            let reason = TraceReason::new(key!("trace-stall-commit")).with("server", leader);
            let reason = reason.with("entry", self.index).with("term", self.term);
            ("never-committed", self.since, reason.with("count", self.replies))
        })
    }
}
