//! The rules of the Raft paper that a trace can violate. Each rule is a function that looks at one
//! step (one event at one server) and returns a reason if the step violates the rule.
//!
//! A trace may omit any field, so `?` in a rule means "not enough data to find a violation".

use std::mem::discriminant;

use text::{Key, key};

use self::RuleKind::{CatchAll, Ordinary, SpecialCase};
use super::applying::{apply_in_order, restores_snapshot};
use super::completeness::leader_completeness;
use super::coverage::{self as needs, Needs};
use super::extensions::option_is_on;
use super::knowledge::{CheckedStep, newly_committed};
use super::omitted::FieldSet;
use super::replication::{append_entries, only_leader_appends};
use super::timer::timer_expires;
use super::{requests, snapshots, voting};
use crate::model::observation::{
    ObservedEntryId, ObservedEvent, ObservedLog, ObservedRole, ObservedRpc,
};
use crate::model::options::TraceOption;
use crate::model::reason::TraceReason;

/// A rule of Raft, or a special case of one.
#[derive(Debug)]
pub struct RaftRule {
    /// The stable identifier under which a violation is reported.
    pub name: &'static str,
    /// The section of the Raft paper that the rule comes from.
    pub section: &'static str,
    /// The ID of the lesson that teaches the rule.
    pub lesson: &'static str,
    /// The key, in the text catalog, of the sentence that states the rule.
    pub description_key: Key,
    pub(crate) kind: RuleKind,
    /// Whether a violation is reported only once per server and term, rather than for each message.
    pub(super) is_reported_once: bool,
    needs: Needs,
    /// Checks a step and returns the reason if it violates the rule.
    pub(super) check: fn(&CheckedStep) -> Option<TraceReason>,
}

/// How an entry of [`RULES`] relates to the others.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum RuleKind {
    Ordinary,
    /// A case that is reported and counted under the name of a more general rule. If a step
    /// violates both, the special case is reported.
    SpecialCase,
    /// A rule that is reported only if the step violates no other.
    CatchAll,
}

impl RaftRule {
    const fn of_kind(self, kind: RuleKind) -> Self {
        Self { kind, ..self }
    }

    const fn reported_once(self) -> Self {
        Self { is_reported_once: true, ..self }
    }

    /// Returns the events and fields that a trace must have for this rule to be checked. In the
    /// result, `(2×)` means that a field must appear in two lines, and `|` separates alternatives.
    #[must_use]
    pub fn needs(&self) -> &'static str {
        self.needs.fields
    }

    pub(super) fn has_data(&self, step: &CheckedStep) -> bool {
        (self.needs.are_met)(step) == Some(true)
    }

    /// Returns those of `fields` that the rule reads in this step's line.
    pub(super) fn inputs_among(&self, fields: FieldSet, step: &CheckedStep) -> FieldSet {
        let inputs = self.needs.inputs.iter();
        let inputs = inputs.filter(|(read, applies)| read & fields != 0 && applies(step));
        inputs.fold(0, |all, (read, _)| all | read) & fields
    }

    pub(super) fn is_about(&self, step: &CheckedStep) -> bool {
        (self.needs.is_subject)(step)
    }
}

/// Returns the rules that a report lists and counts. There is one for each name.
pub fn listed_rules() -> impl Iterator<Item = &'static RaftRule> {
    RULES.iter().filter(|rule| rule.kind != SpecialCase)
}

const fn rule(
    (name, section, lesson): (&'static str, &'static str, &'static str),
    description_key: Key,
    needs: Needs,
    check: fn(&CheckedStep) -> Option<TraceReason>,
) -> RaftRule {
    let (kind, is_reported_once) = (Ordinary, false);
    RaftRule { name, section, lesson, description_key, kind, is_reported_once, needs, check }
}

/// The catch-all rule for a step that uses an extension whose option is off.
pub(super) const ANY_OPTION: &str = "option-is-on";

/// The catch-all rule for a step that no action in Figure 2 explains.
pub(super) const ANY_ACTION: &str = "figure-2";

// The names that special cases share, or that the engine refers to.
pub(super) const ONLY_LEADER_SENDS: &str = "only-leader-sends";
pub(super) const APPLY_IN_ORDER: &str = "apply-in-order";
pub(super) const LEADER_COMPLETENESS: &str = "leader-completeness";
pub(super) const CONSISTENCY_CHECK: &str = "consistency-check";
pub(super) const LOG_PERSISTED: &str = "log-persisted";
pub(super) const STATE_MACHINE_SAFETY: &str = "state-machine-safety";
pub(crate) const TIMER_RUNS_OUT: &str = "timer-runs-out";
const MESSAGE_WAS_SENT: &str = "message-was-sent";
const APPEND_ENTRIES: &str = "append-entries";

/// Every rule, in the order of evaluation. The special cases come first, because they find the
/// cause of what the other rules would report. The ordinary rules follow the order of the paper.
pub static RULES: &[RaftRule] = &[
    rule(
        (MESSAGE_WAS_SENT, "§5.4.1", "leader-completeness"),
        key!("trace-rule-vote-request-matches"),
        needs::CANDIDATE_LOG,
        requests::vote_request_matches,
    )
    .of_kind(SpecialCase)
    .reported_once(),
    rule(
        (MESSAGE_WAS_SENT, "§5.3", "log-matching"),
        key!("trace-rule-append-matches"),
        needs::LEADER_LOG,
        requests::append_matches,
    )
    .of_kind(SpecialCase)
    .reported_once(),
    rule(
        (MESSAGE_WAS_SENT, "§7", "snapshots"),
        key!("trace-rule-snapshot-matches"),
        needs::LEADER_SNAPSHOT,
        requests::snapshot_matches,
    )
    .of_kind(SpecialCase)
    .reported_once(),
    rule(
        (APPEND_ENTRIES, "§7", "snapshots"),
        key!("trace-rule-install-snapshot"),
        needs::SNAPSHOT_LOG,
        snapshots::install_snapshot,
    )
    .of_kind(SpecialCase),
    rule(
        (APPLY_IN_ORDER, "§7", "snapshots"),
        key!("trace-rule-restore"),
        needs::APPLY,
        restores_snapshot,
    )
    .of_kind(SpecialCase),
    rule(
        (ANY_ACTION, "§5.2", "candidate"),
        key!("trace-rule-vote-in-term"),
        needs::TWO_STATES,
        voting::vote_belongs_to_term,
    )
    .of_kind(SpecialCase),
    rule(
        (ANY_ACTION, "§5.3", "log-matching"),
        key!("trace-rule-only-leader-appends"),
        needs::TWO_STATES,
        only_leader_appends,
    )
    .of_kind(SpecialCase),
    rule(
        ("term-never-falls", "§5.1", "terms"),
        key!("trace-rule-term-never-decreases"),
        needs::TWO_TERMS,
        term_never_decreases,
    ),
    rule(
        ("newer-term-is-taken", "§5.1", "terms"),
        key!("trace-rule-newer-term-is-taken"),
        needs::MESSAGE_TERM,
        adopts_newer_term,
    ),
    rule(
        ("step-down-on-newer-term", "§5.1", "deposed"),
        key!("trace-rule-step-down-on-newer-term"),
        needs::STEP_DOWN,
        step_down_on_newer_term,
    ),
    rule(
        ("vote-once", "§5.2", "restart"),
        key!("trace-rule-vote-once"),
        needs::TWO_VOTES,
        vote_once,
    ),
    rule(
        ("majority-elects", "§5.2", "quorums"),
        key!("trace-rule-majority-elects"),
        needs::VOTE_REPLIES,
        majority_elects,
    ),
    rule(
        ("election-safety", "§5.2", "election-safety"),
        key!("trace-rule-election-safety"),
        needs::LEADER,
        election_safety,
    ),
    rule(
        (ONLY_LEADER_SENDS, "§5.2", "deposed"),
        key!("trace-rule-only-leader-sends"),
        needs::APPEND_SENDER,
        only_leader_sends,
    )
    .reported_once(),
    rule(
        ("candidate-steps-down", "§5.2", "candidate"),
        key!("trace-rule-candidate-steps-down"),
        needs::APPEND_ROLE,
        candidate_steps_down,
    )
    .reported_once(),
    rule(
        ("timer-restarts", "§5.2", "candidate"),
        key!("trace-rule-timer-restarts"),
        needs::TIMER_RESET,
        timer_restarts,
    ),
    rule(
        (TIMER_RUNS_OUT, "§5.2", "leader-fails"),
        key!("trace-rule-timer-runs-out"),
        needs::TIMER,
        timer_expires,
    ),
    rule(
        (APPEND_ENTRIES, "§5.3", "log-matching"),
        key!("trace-rule-append-entries"),
        needs::APPEND_LOG,
        append_entries,
    ),
    rule(
        (CONSISTENCY_CHECK, "§5.3", "log-matching"),
        key!("trace-rule-consistency-check"),
        needs::MATCH_INDEX,
        consistency_check,
    ),
    rule(
        ("follower-commit", "§5.3", "log-matching"),
        key!("trace-rule-follower-commit"),
        needs::FOLLOWER_COMMIT,
        follower_commit,
    ),
    rule(
        ("majority-commits", "§5.3", "quorums"),
        key!("trace-rule-majority-commits"),
        needs::REPLICAS,
        majority_commits,
    ),
    rule(
        ("commit-never-falls", "§5.3", "state-machine-safety"),
        key!("trace-rule-commit-never-decreases"),
        needs::TWO_COMMITS,
        commit_never_decreases,
    ),
    rule(
        ("commit-within-log", "§5.3", "state-machine-safety"),
        key!("trace-rule-commit-within-log"),
        needs::COMMIT_AND_LOG,
        commit_within_log,
    ),
    rule(
        ("apply-committed", "§5.3", "state-machine-safety"),
        key!("trace-rule-apply-committed"),
        needs::APPLIED,
        apply_committed,
    ),
    rule(
        (APPLY_IN_ORDER, "§5.3", "state-machine-safety"),
        key!("trace-rule-apply-in-order"),
        needs::APPLY,
        apply_in_order,
    ),
    rule(
        ("leader-append-only", "§5.3", "leader-append-only"),
        key!("trace-rule-leader-append-only"),
        needs::LEADER_LOGS,
        leader_append_only,
    ),
    rule(
        ("log-matching", "§5.3", "log-matching"),
        key!("trace-rule-log-matching"),
        needs::SHARED_ENTRY,
        log_matching,
    ),
    rule(
        (LOG_PERSISTED, "§5.3", "restart"),
        key!("trace-rule-log-persisted"),
        needs::RESTART_LOG,
        log_persisted,
    ),
    rule(
        ("next-index", "§5.3", "back-up"),
        key!("trace-rule-next-index"),
        needs::NEXT_INDEX,
        next_index,
    ),
    rule(
        ("up-to-date-vote", "§5.4.1", "leader-completeness"),
        key!("trace-rule-up-to-date-vote"),
        needs::VOTE_REQUEST,
        up_to_date_vote,
    ),
    rule(
        ("current-term-commit", "§5.4.2", "old-term"),
        key!("trace-rule-current-term-commit"),
        needs::LEADER_COMMIT_AND_LOG,
        current_term_commit,
    ),
    rule(
        (LEADER_COMPLETENESS, "§5.4.3", "leader-completeness"),
        key!("trace-rule-leader-completeness"),
        needs::LATER_LEADER,
        leader_completeness,
    ),
    rule(
        (STATE_MACHINE_SAFETY, "§5.4.3", "state-machine-safety"),
        key!("trace-rule-state-machine-safety"),
        needs::COMMITTED_TWICE,
        state_machine_safety,
    ),
    rule(
        ("members-change", "§6", "members"),
        key!("trace-rule-members-change"),
        needs::MEMBERS,
        members_change,
    ),
    rule(
        ("exactly-once", "§8", "exactly-once"),
        key!("trace-rule-exactly-once"),
        needs::COMMAND,
        exactly_once,
    ),
    rule(
        ("linearizability", "§8", "reads"),
        key!("trace-rule-linearizability"),
        needs::READ,
        linearizability,
    ),
    rule(
        (MESSAGE_WAS_SENT, "§2", "byzantine"),
        key!("trace-rule-message-was-sent"),
        needs::COMPLETE,
        message_was_sent,
    ),
    rule(
        (ANY_OPTION, "§5", "your-sheet"),
        key!("trace-rule-option-is-on"),
        needs::OPTIONS,
        option_is_on,
    )
    .of_kind(CatchAll),
    rule(
        (ANY_ACTION, "§5", "your-sheet"),
        key!("trace-rule-figure-2"),
        needs::TWO_STATES,
        follows_figure_2,
    )
    .of_kind(CatchAll),
];

/// Checks that some action of Figure 2 explains the step. None deletes an acknowledged entry that
/// the leader has.
fn follows_figure_2(step: &CheckedStep) -> Option<TraceReason> {
    let lacks = |lost: u64| TraceReason::new(key!("trace-lacks-persisted")).with("entry", lost);
    step.unexplained.clone().or_else(|| step.losses.while_running.map(lacks))
}

/// Checks that the term never decreases, even across a crash (Figure 2: currentTerm is persistent).
fn term_never_decreases(step: &CheckedStep) -> Option<TraceReason> {
    let (before, after) = (step.before.last_known.term?, step.after.term?);
    let is_restart = step.is_restart() || step.cluster.line.precedes_restart;
    let key = if is_restart { key!("trace-restart-term") } else { key!("trace-term-decreases") };
    (after < before).then(|| TraceReason::new(key).with("before", before).with("after", after))
}

/// Checks that a server adopts a newer term when it sees one in a message. `RequestVote` is exempt,
/// because a server may ignore it while there is a current leader (§6). For the same reason, a
/// follower may ignore a late reply to a campaign that it has given up.
fn adopts_newer_term(step: &CheckedStep) -> Option<TraceReason> {
    let message = step.received().filter(|it| match it.rpc {
        ObservedRpc::RequestVote { .. } => false,
        ObservedRpc::RequestVoteReply { .. } => {
            step.after.role.is_some_and(|role| role != ObservedRole::Follower)
        }
        _ => true,
    })?;
    let (received, after) = (message.term?, step.after.term?);
    (after < received).then(|| {
        TraceReason::new(key!("trace-term-ignored")).with("actual", received).with("after", after)
    })
}

/// Checks that a server becomes a follower when it sees a newer term.
fn step_down_on_newer_term(step: &CheckedStep) -> Option<TraceReason> {
    let (received, before) = (step.received()?.term?, step.before.last_known.term?);
    let is_not_follower = step.after.role.is_some_and(|role| role != ObservedRole::Follower);
    // A server that voted for itself reached this term through its own election timeout.
    let voted_for = step.after.voted_for.as_ref()?.as_deref();
    let has_adopted =
        received > before && step.term() == Some(received) && voted_for != Some(step.server);
    (is_not_follower && has_adopted)
        .then(|| TraceReason::new(key!("trace-stays")).with("actual", received))
}

/// Checks that a server votes for at most one candidate per term, even across a crash (Figure 2:
/// `votedFor` is persistent).
fn vote_once(step: &CheckedStep) -> Option<TraceReason> {
    let before = step.before.last_known.voted_for.as_ref()?.as_ref()?;
    let after = step.after.voted_for.as_ref()?;
    if !step.is_same_term() || after.as_ref() == Some(before) {
        return None;
    }
    let term = step.term()?;
    let reason = match after {
        Some(after) if step.is_restart() => {
            TraceReason::new(key!("trace-restart-other-vote")).with("after", after.as_str())
        }
        None if step.is_restart() => TraceReason::new(key!("trace-restart-vote")),
        Some(after) => TraceReason::new(key!("trace-votes-twice")).with("after", after.as_str()),
        None => TraceReason::new(key!("trace-forgets-vote")),
    };
    Some(reason.with("before", before.as_str()).with("term", term))
}

/// Checks that a new leader has received votes from a majority.
fn majority_elects(step: &CheckedStep) -> Option<TraceReason> {
    let term = step.term().filter(|_| step.lacks_votes() && !step.may_have_unlogged_votes())?;
    // `step_down_on_newer_term` already reports a leader that kept its role in a new term.
    if step_down_on_newer_term(step).is_some() {
        return None;
    }
    let (votes, stale_votes) = (&step.before.votes, &step.before.stale_votes);
    let reason = match stale_votes.iter().find(|(voter, _)| !votes.contains(*voter)) {
        Some((voter, old_term))
            if step.may_be_majority(votes.iter().chain(stale_votes.keys()), 0) =>
        {
            let reason = TraceReason::new(key!("trace-counts-stale-vote"));
            reason.with("other", voter.as_str()).with("before", *old_term)
        }
        _ => {
            let others = votes.iter().map(String::as_str).filter(|voter| *voter != step.server);
            let voters: Vec<&str> = [step.server].into_iter().chain(others).collect();
            TraceReason::new(key!("trace-no-majority")).with("voters", voters.join(", "))
        }
    };
    Some(reason.with("term", term))
}

/// Checks that a term has at most one leader (Figure 3). A server counts as a leader if it says so
/// itself, or if another server names it.
fn election_safety(step: &CheckedStep) -> Option<TraceReason> {
    let (term, later) = (step.term()?, step.leader()?);
    let earlier = step.cluster.leaders.get(&term).filter(|earlier| *earlier != later)?;
    if step.cluster.rival_leaders.contains(&(term, later.to_owned())) {
        return None;
    }
    let reason = match later == step.server {
        true => TraceReason::new(key!("trace-two-leaders")),
        false => TraceReason::new(key!("trace-follows-rival")).with("leader", later),
    };
    Some(reason.with("term", term).with("other", earlier.as_str()))
}

/// Checks that only the leader of a term sends `AppendEntries` or `InstallSnapshot` in that term. A
/// violation is attributed to the sender, even if the receiver logged the message.
fn only_leader_sends(step: &CheckedStep) -> Option<TraceReason> {
    let (cluster, reason) = (step.cluster, |key, sender: &str, term: u64, rpc: &str| {
        TraceReason::new(key).with("server", sender).with("term", term).with("rpc", rpc)
    });
    let sender_not_leader = |sender, term, rpc, leader: &str| {
        reason(key!("trace-sender-not-leader"), sender, term, rpc).with("other", leader)
    };
    // A server may send `AppendEntries` before the trace shows who won the term. So when a term's
    // first leader appears, check that the term's first `AppendEntries` did not come from another
    // server.
    if let Some(term) =
        step.term().filter(|term| step.is_leader() && !cluster.leaders.contains_key(term))
    {
        let sender = cluster.append_senders.get(&term).filter(|it| *it != step.server)?;
        return Some(sender_not_leader(sender, term, "AppendEntries", step.server));
    }
    let (message, rpc) = step.leader_request()?;
    let (sender, term) = (message.from.as_str(), message.term?);
    let state = if sender == step.server {
        Some(step.after)
    } else {
        step.others.get(sender).map(|it| &it.last_known)
    };
    let state = state.filter(|state| state.term == Some(term));
    match cluster.leaders.get(&term) {
        Some(leader) if leader == sender => None,
        // If the sender claims to be a second leader, the Election Safety rule reports it.
        _ if state.is_some_and(|it| it.role == Some(ObservedRole::Leader)) => None,
        _ if cluster.rival_leaders.contains(&(term, sender.to_owned())) => None,
        Some(leader) => Some(sender_not_leader(sender, term, rpc, leader)),
        None if step.may_sender_reuse_term() => None,
        // After a line without a term, the sender's role and vote may belong to a later term.
        None if step.others.get(sender).is_some_and(|it| it.previous_line.term.is_none()) => None,
        // A follower that voted for itself may have been the leader earlier in this term without
        // logging it.
        None => {
            let vote =
                state.filter(|it| it.role == Some(ObservedRole::Follower))?.voted_for.as_ref()?;
            (vote.as_deref() != Some(sender))
                .then(|| reason(key!("trace-sender-follower"), sender, term, rpc))
        }
    }
}

/// Checks that a candidate steps down when it hears from the leader of its current term.
/// With the `etcd` option, the candidate may ignore the message instead, but then its log and
/// commit index must not change.
fn candidate_steps_down(step: &CheckedStep) -> Option<TraceReason> {
    let (message, rpc) = step.received().and(step.leader_request())?;
    let term = step.term().filter(|term| message.term == Some(*term))?;
    let before = step.before.before_compaction.as_ref().unwrap_or(&step.before.previous_line);
    let after = step.after;
    let log_changed = before.log.is_some() && after.log.is_some() && before.log != after.log;
    let commit_advanced = before.commit.is_some() && after.commit > before.commit;
    let may_ignore = step.cluster.options.has(TraceOption::Etcd)
        && !(step.is_same_term() && (log_changed || commit_advanced));
    (after.role? == ObservedRole::Candidate && !may_ignore).then(|| {
        let reason = TraceReason::new(key!("trace-candidate-stays")).with("term", term);
        reason.with("other", message.from.as_str()).with("rpc", rpc)
    })
}

/// Checks that a server resets its election timer for only two kinds of messages: a
/// request from the current leader, and a vote request that the server grants (Figure 2). A
/// role change may also reset the timer, and etcd resets it in every new term.
fn timer_restarts(step: &CheckedStep) -> Option<TraceReason> {
    let message =
        step.received().filter(|_| step.after.new_timeout.is_some() && !step.is_leader())?;
    let is_current = message.term? == step.term()?;
    let has_cause = match message.rpc {
        ObservedRpc::AppendEntries { .. } | ObservedRpc::InstallSnapshot(_) => is_current,
        ObservedRpc::RequestVote { .. } => {
            is_current && step.after.voted_for.as_ref()?.as_ref() == Some(&message.from)
        }
        ObservedRpc::RequestVoteReply { .. }
        | ObservedRpc::AppendEntriesReply { .. }
        | ObservedRpc::InstallSnapshotReply => false,
        ObservedRpc::Other => true,
    };
    let has_other_cause = step.before.previous_line.role? != step.after.role?
        || !step.is_same_term() && step.cluster.options.has(TraceOption::Etcd);
    (!has_cause && !has_other_cause).then(|| {
        TraceReason::new(key!("trace-timer-restarted")).with("from", message.from.as_str())
    })
}

/// Checks that `nextIndex` is "reinitialized after election" to the last log index + 1 (Figure 2).
/// The new leader may have appended a no-op after it set `nextIndex`. If its last entry could be
/// that no-op, we also accept a value that is one lower.
fn next_index(step: &CheckedStep) -> Option<TraceReason> {
    let log = step.after.log.as_ref().filter(|_| step.wins_election())?;
    let has_no_op = log.last().is_none_or(|last| Some(last.term) == step.term());
    let next = log.last_index() + 1;
    let allowed = next - u64::from(has_no_op)..=next;
    let (other, reported) = step.initial_next_index().find(|(_, next)| !allowed.contains(next))?;
    let reason = TraceReason::new(key!("trace-next-index-kept")).with("other", other.as_str());
    Some(reason.with("actual", *reported).with("expected", next))
}

/// Checks that a follower acknowledges an index only if its entry at that index matches the
/// leader's. The entries are compared only while both servers are still in the reply's term.
fn consistency_check(step: &CheckedStep) -> Option<TraceReason> {
    let message = step.received()?;
    let ObservedRpc::AppendEntriesReply { success: true, match_index: Some(index) } = message.rpc
    else {
        return None;
    };
    let is_current = message.term? == step.term()? && step.is_leader();
    let own = step.after.log.as_ref().filter(|_| is_current)?;
    // Other rules report a leader that has just removed the entry, and a forged reply.
    if index > own.last_index() && step.change.lost.is_none() && message_was_sent(step).is_none() {
        let reason = TraceReason::new(key!("trace-ack-beyond-log")).with("entry", index);
        return Some(reason.with("other", message.from.as_str()).with("last", own.last_index()));
    }
    // If the follower's lines may be behind or ahead, `claims.rs` waits until they have left the term.
    let theirs = step.current_sender_log()?;
    let term = own.term_at(index)?;
    // The entry may be in the follower's snapshot.
    (index >= theirs.first && theirs.term_at(index) != Some(term)).then(|| {
        let reason = TraceReason::new(key!("trace-accepts-all")).with("entry", index);
        reason.with("server", message.from.as_str()).with("other", step.server)
    })
}

/// Checks that a follower does not advance its commit index past `leaderCommit` or past the last
/// entry in the message.
fn follower_commit(step: &CheckedStep) -> Option<TraceReason> {
    let ObservedRpc::AppendEntries {
        prev: Some(prev),
        entries: Some(entries),
        commit: Some(commit),
    } = &step.received()?.rpc
    else {
        return None;
    };
    // The server may have committed as the leader, on replies that the trace omits.
    let roles = [step.before.last_known.role, step.after.role];
    let may_have_led = roles.into_iter().flatten().any(|role| role != ObservedRole::Follower);
    if may_have_led && !step.cluster.reports_acks {
        return None;
    }
    let (before, after) = (step.before.previous_line.commit?, step.after.commit?);
    let last_new_index = prev.index + entries.len() as u64;
    (after > before.max(last_new_index.min(*commit))).then(|| {
        TraceReason::new(key!("trace-commits-unseen"))
            .with("after", after)
            .with("commit", *commit)
            .with("compared", last_new_index)
    })
}

/// Checks that a leader commits only entries that are stored on a majority of servers. We use the
/// `matchIndex` in each follower's replies to learn what it stores. If the replies have no
/// `matchIndex`, we look at the follower's log.
fn majority_commits(step: &CheckedStep) -> Option<TraceReason> {
    // The entry may have been committed before the membership changed.
    let commit = step.new_leader_commit().filter(|_| !step.before.gains_members(step.after))?;
    let acked = |name: &str| step.before.match_indexes.get(name).copied().unwrap_or_default();
    let peers = || step.members().iter().flatten().filter(|name| *name != step.server);
    let has_acked =
        |name: &&String| !step.has_all_acks() || step.before.possibly_acknowledged(name) >= commit;
    let has_index = |name: &str| (commit..u64::MAX).contains(&acked(name));
    let may_store =
        |name: &&String| has_index(name) || step.peer_has_entry(name, commit) != Some(false);
    if step.may_be_majority(peers().filter(has_acked).filter(may_store), commit) {
        return None;
    }
    let is_known = peers().all(|name| step.peer_has_entry(name, commit).is_some());
    let stale_ack = step.received().filter(|it| {
        matches!(it.rpc, ObservedRpc::AppendEntriesReply { success: true, .. })
            && it.term < step.term()
    });
    if let Some((ack, old_term)) = stale_ack.and_then(|it| Some((it, it.term?))) {
        let reason = TraceReason::new(key!("trace-counts-stale-ack")).with("entry", commit);
        return Some(reason.with("other", ack.from.as_str()).with("before", old_term));
    }
    let reason = match step.members() {
        [members] if is_known && !step.may_be_majority(peers().filter(may_store), commit) => {
            let count =
                peers().filter(may_store).count() + usize::from(members.contains(step.server));
            TraceReason::new(key!("trace-commits-minority"))
                .with("count", count)
                .with("all", members.len())
        }
        _ => TraceReason::new(key!("trace-commits-alone")),
    };
    Some(reason.with("entry", commit))
}

/// Checks that commitIndex "increases monotonically" (Figure 2).
fn commit_never_decreases(step: &CheckedStep) -> Option<TraceReason> {
    let (before, after) = (step.before.last_known.commit?, step.after.commit?);
    (after < before).then(|| {
        TraceReason::new(key!("trace-commit-decreases")).with("before", before).with("after", after)
    })
}

/// Checks that commitIndex does not exceed the last log index.
fn commit_within_log(step: &CheckedStep) -> Option<TraceReason> {
    let (commit, last) = (step.after.commit?, step.after.log.as_ref()?.last_index());
    (commit > last).then(|| {
        TraceReason::new(key!("trace-commit-beyond")).with("commit", commit).with("last", last)
    })
}

/// Checks that only committed entries are applied. An `apply` line is compared with the next commit
/// index that the server reports, because the previous one may be out of date.
fn apply_committed(step: &CheckedStep) -> Option<TraceReason> {
    let (applied, commit) = (step.after.applied.max(step.before.just_applied)?, step.after.commit?);
    (applied > commit).then(|| {
        TraceReason::new(key!("trace-applies-early"))
            .with("applied", applied)
            .with("commit", commit)
    })
}

/// Checks that a restart preserves the entries that were on the server's disk (Figure 2: the log is
/// persistent).
fn log_persisted(step: &CheckedStep) -> Option<TraceReason> {
    let lost = step.losses.in_restart.filter(|_| loses_committed(step).is_none());
    lost.map(|lost| lost_in_restart(step, lost)).or_else(|| step.cluster.line.lost_entries.clone())
}

/// Describes entries that are missing after a restart.
fn lost_in_restart(step: &CheckedStep, lost: u64) -> TraceReason {
    let before = step.before.last_known.log.as_ref().filter(|_| step.before.lists_entries);
    let snapshot = before.map_or(0, |log| log.first - 1);
    match snapshot > 0 && step.after.log.as_ref().is_some_and(|log| log.first == 1) {
        true => TraceReason::new(key!("trace-restart-snapshot")).with("entry", snapshot),
        false => TraceReason::new(key!("trace-restart-log")).with("entry", lost),
    }
}

/// Checks that a leader never overwrites or deletes entries in its log (Figure 3).
fn leader_append_only(step: &CheckedStep) -> Option<TraceReason> {
    let before = step.before.last_known.log.as_ref().filter(|_| step.before.has_log_in_term)?;
    let after = step.after.log.as_ref()?;
    let first_truncated = Some(after.last_index() + 1).filter(|next| *next <= before.last_index());
    let lost = step.change.lost.or(first_truncated).filter(|_| step.is_still_leader())?;
    Some(TraceReason::new(key!("trace-leader-removes")).with("entry", lost))
}

/// Checks that two logs with a common entry are identical up to that entry (Figure 3).
fn log_matching(step: &CheckedStep) -> Option<TraceReason> {
    let log = step.after.log.as_ref()?;
    step.change.new_entries(log).find_map(|(index, term)| {
        let own = log.term_at(index - 1)?;
        let other = *step.cluster.previous_terms.get(&(index, term))?;
        (own != other).then(|| {
            let entry = TraceReason::new(key!("trace-logs-differ")).with("entry", index);
            entry.with("term", term).with("own", own).with("other", other)
        })
    })
}

/// Checks that a server votes only for a candidate whose log is at least as up-to-date as its own.
fn up_to_date_vote(step: &CheckedStep) -> Option<TraceReason> {
    let candidate = step.after.voted_for.as_ref()?.as_ref()?;
    let previous = &step.before.previous_line;
    let is_new = previous.term.is_some() && previous.term < step.term()
        || previous.voted_for.as_ref().is_some_and(|before| before.as_ref() != Some(candidate));
    let (term, theirs) = step.before.vote_requests.get(candidate)?;
    let own = previous.log.as_ref()?.last()?;
    let is_stale = is_new && term.is_some() && *term == step.term() && *theirs < own;
    is_stale.then(|| {
        let vote = TraceReason::new(key!("trace-vote-behind")).with("other", candidate.as_str());
        let reason = vote.with("theirs", theirs.term).with("index", theirs.index);
        reason.with("own", own.term).with("last", own.index)
    })
}

/// Checks that a leader never commits an entry from an earlier term by counting replicas
/// (Figure 8).
fn current_term_commit(step: &CheckedStep) -> Option<TraceReason> {
    let commit = step.new_leader_commit()?;
    let (entry, term) = (step.after.log.as_ref()?.term_at(commit)?, step.term()?);
    (entry < term).then(|| {
        let reason = TraceReason::new(key!("trace-commits-old")).with("term", term);
        reason.with("entry", commit).with("own", entry)
    })
}

/// Returns the first entry that the server had committed and that the line's log no longer has.
fn loses_committed(step: &CheckedStep) -> Option<u64> {
    // Suppose the commit index advanced on a line that omitted the log, and a later line shows that
    // an entry was replaced. We cannot know whether the old entry or the new one was committed.
    let next = step.after.log.as_ref()?.last_index() + 1;
    let is_short = next <= step.before.committed;
    let committed = if is_short { step.before.committed } else { step.before.compared_up_to };
    let replaced = step.change.lost.map(|lost| lost.min(next)).filter(|lost| *lost <= committed);
    replaced.or_else(|| ends_below_committed(step))
}

/// Returns an entry that the server had committed, if its log now ends after that entry with a
/// lower term.
fn ends_below_committed(step: &CheckedStep) -> Option<u64> {
    let (log, committed) = (step.after.log.as_ref()?, step.before.compared_up_to);
    let (&index, entry) = step.cluster.committed.entries.range(..=committed).next_back()?;
    let is_lower = |log: &ObservedLog| {
        log.last().is_some_and(|last| last.index > index && last.term < entry.term)
    };
    let is_new = !step.before.last_known.log.as_deref().is_some_and(is_lower);
    // A line about a message that has left may be late.
    let is_current = !matches!(step.event, ObservedEvent::Sent(_));
    (is_lower(log) && is_new && is_current).then_some(index)
}

/// Checks that no server loses a committed entry, and that no two servers commit different entries
/// at the same index (Figure 3). `durability` checks that a majority keeps each entry.
fn state_machine_safety(step: &CheckedStep) -> Option<TraceReason> {
    if let Some(lost) = loses_committed(step) {
        return Some(match step.is_restart() {
            true => lost_in_restart(step, lost),
            false => TraceReason::new(key!("trace-loses-committed")).with("entry", lost),
        });
    }
    if let ObservedEvent::Applied(request, index) = step.event
        && let Some(other) = step.cluster.requests.commands.get(index).filter(|it| *it != request)
    {
        let reason = TraceReason::new(key!("trace-applies-another")).with("entry", *index);
        return Some(reason.with("request", request.as_str()).with("other", other.as_str()));
    }
    newly_committed(step.before, step.after).find_map(|(index, term)| {
        let other =
            step.cluster.committed.entries.get(&index).filter(|other| other.term != term)?;
        let reason = TraceReason::new(key!("trace-commits-another")).with("entry", index);
        Some(reason.with("own", term).with("other", other.by.as_str()).with("term", other.term))
    })
}

/// Checks the rules for membership changes without joint consensus. The leader must add or remove
/// one server at a time, and only after it has committed an entry from its own term (§4.1 of
/// Ongaro's dissertation, with the 2015 fix).
fn members_change(step: &CheckedStep) -> Option<TraceReason> {
    let ([before], [after]) = (&step.before.last_known.members[..], &step.after.members[..]) else {
        return None;
    };
    let log = step
        .after
        .log
        .as_ref()
        .filter(|_| step.cluster.is_complete && step.was_leader() && step.is_leader())?;
    step.change.new_entries(log).next()?;
    let key = match before.symmetric_difference(after).count() {
        0 => return None,
        1 if log.has(ObservedEntryId::of(step.term(), step.after.commit)?)
            && step.after.commit > Some(0) =>
        {
            return None;
        }
        1 => key!("trace-changes-early"),
        _ => key!("trace-changes-several"),
    };
    Some(TraceReason::new(key))
}

/// Checks that a command is applied at one index only, even if the log contains it several times.
fn exactly_once(step: &CheckedStep) -> Option<TraceReason> {
    let ObservedEvent::Applied(request, index) = step.event else {
        return None;
    };
    let first = step.cluster.requests.indexes.get(request).filter(|first| *first != index)?;
    let reason = TraceReason::new(key!("trace-applies-twice")).with("request", request.as_str());
    Some(reason.with("entry", *index).with("other", *first))
}

/// Checks that a read reflects every reply that any client received before the read arrived.
fn linearizability(step: &CheckedStep) -> Option<TraceReason> {
    let ObservedEvent::Answered(request, index) = step.event else {
        return None;
    };
    let min_index =
        step.cluster.requests.reads.get(request).filter(|min_index| *min_index > index)?;
    let reason = TraceReason::new(key!("trace-reads-stale")).with("request", request.as_str());
    Some(reason.with("entry", *index).with("other", *min_index))
}

/// Checks that every received message was actually sent. The network may lose, delay and duplicate
/// messages, but it cannot invent them. This can be checked only if the trace reports every step.
/// If the trace has `send` lines for this RPC type, the message must match one of them. Otherwise
/// the message must be consistent with the sender's state.
fn message_was_sent(step: &CheckedStep) -> Option<TraceReason> {
    let message = step.received().filter(|message| message.rpc.is_in_figure_2())?;
    if !step.cluster.is_complete {
        return None;
    }
    let known = step.others.get(&message.from)?;
    let sender = &known.previous_line;
    let grants = message.rpc == ObservedRpc::RequestVoteReply { granted: true };
    let has_other_vote = matches!(&sender.voted_for, Some(Some(vote)) if *vote != message.to);
    let is_refuted =
        grants && has_other_vote && message.term.is_some() && sender.term == message.term;
    // The line that sends the message may precede an excerpt. Out of order, it may still follow until
    // its term has ended.
    let may_precede = known.first_term.is_none_or(|first| first > 0 && message.term <= Some(first));
    let may_follow =
        !step.cluster.is_ordered() && (message.term.is_none() || sender.term <= message.term);
    let may_be_unseen =
        may_precede || may_follow || step.cluster.has_unknown_message(&message.from, &message.to);
    let was_sent = if may_be_unseen && !is_refuted {
        true
    } else if let Some(sent) = step.cluster.sent.get(&discriminant(&message.rpc)) {
        sent.may_include(message)
    } else {
        let (term, sender_term) = (message.term?, sender.term?);
        let has_voted = sender.voted_for.as_ref().is_none_or(|it| it.as_ref() == Some(&message.to));
        term < sender_term || term == sender_term && (has_voted || !grants)
    };
    (!was_sent)
        .then(|| TraceReason::new(key!("trace-never-sent")).with("from", message.from.as_str()))
}
