//! Detects steps that rely on an extension of basic Raft, such as pre-vote or batching.

use text::{Key, key};

use super::knowledge::CheckedStep;
use crate::model::observation::ObservedRole::Follower;
use crate::model::observation::{ObservedEntryId, ObservedEvent, ObservedRpc};
use crate::model::options::TraceOption;
use crate::model::reason::TraceReason;

/// Returns whether a step uses an extension, or `None` if the trace has too little data to tell.
type Detector = fn(&CheckedStep) -> Option<bool>;

/// The detectors that recognize an extension from a server's behavior. Other uses of an extension
/// show in the name of a message or role, such as `MsgPreVote`, and the parsers detect those.
const DETECTORS: [(TraceOption, Detector, Key); 12] = [
    (TraceOption::PreVote, campaigns_in_same_term, key!("trace-uses-same-term")),
    (TraceOption::NoOp, appends_on_election, key!("trace-uses-no-op")),
    (TraceOption::Batches, carries_multiple_entries, key!("trace-uses-batch")),
    (TraceOption::SingleServer, changes_members_directly, key!("trace-uses-single-server")),
    (
        TraceOption::JointConsensus,
        |step| Some(step.after.members.len() > 1),
        key!("trace-uses-joint"),
    ),
    (TraceOption::CheckQuorum, steps_down_in_same_term, key!("trace-uses-step-down")),
    (TraceOption::CheckQuorum, ignores_vote_request, key!("trace-uses-ignored-vote")),
    (TraceOption::CheckQuorum, withholds_vote, key!("trace-uses-withheld-vote")),
    (
        TraceOption::Etcd,
        |step| step.event.message().map(|it| it.from == it.to),
        key!("trace-uses-self-message"),
    ),
    (TraceOption::Etcd, ignores_entries, key!("trace-uses-ignored-entries")),
    (TraceOption::Etcd, ignores_entries_after_snapshot, key!("trace-uses-ignored-after-snapshot")),
    (TraceOption::Etcd, persists_commit_index, key!("trace-uses-persisted-commit")),
];

/// Reports a violation if the step uses an extension whose option is switched off.
pub(crate) fn option_is_on(step: &CheckedStep) -> Option<TraceReason> {
    let is_off = |option: &TraceOption| !step.cluster.options.has(*option);
    let detected =
        DETECTORS.iter().filter(|(option, uses, _)| is_off(option) && uses(step) == Some(true));
    let implied =
        step.cluster.line.used_options.iter().copied().filter(is_off).map(|option| match option {
            TraceOption::PreVote => (option, key!("trace-uses-pre-vote")),
            TraceOption::Snapshots => (option, key!("trace-uses-snapshot")),
            TraceOption::Batches => (option, key!("trace-uses-batch")),
            _ => (option, key!("trace-uses-heartbeat")),
        });
    let (option, key) = implied.chain(detected.map(|(option, _, key)| (*option, *key))).next()?;
    Some(TraceReason::new(key).with("option", option.name()))
}

fn campaigns_in_same_term(step: &CheckedStep) -> Option<bool> {
    let timed_out = *step.event == ObservedEvent::TimedOut;
    Some(timed_out && step.is_same_term() && step.before.last_known.role? == Follower)
}

fn appends_on_election(step: &CheckedStep) -> Option<bool> {
    let (before, after) = (step.before.previous_line.log.as_ref()?, step.after.log.as_ref()?);
    Some(step.wins_election() && after.last_index() > before.last_index())
}

fn carries_multiple_entries(step: &CheckedStep) -> Option<bool> {
    let ObservedRpc::AppendEntries { entries, .. } = &step.event.message()?.rpc else {
        return None;
    };
    Some(entries.as_ref()?.len() > 1)
}

/// Detects a membership change that skips joint consensus. Only leaders are checked, because a
/// follower can receive both entries of a joint consensus in one message.
fn changes_members_directly(step: &CheckedStep) -> Option<bool> {
    let ([before], [after]) = (&step.before.last_known.members[..], &step.after.members[..]) else {
        return None;
    };
    Some(step.was_leader() && before != after)
}

/// Detects a leader that steps down without seeing a newer term. A leader that was removed from the
/// cluster is exempt, because it steps down in basic Raft too (§6).
fn steps_down_in_same_term(step: &CheckedStep) -> Option<bool> {
    let mut members = step.after.members.iter().chain(&step.before.last_known.members);
    let is_member = members.all(|members| members.contains(step.server));
    Some(
        step.was_leader()
            && step.after.role? == Follower
            && is_member
            && *step.event != ObservedEvent::Crashed,
    )
}

/// Returns the term and the last entry of a received `RequestVote`. Returns `None` if the `etcd`
/// option is on, because that option lets a server ignore any request.
fn vote_request(step: &CheckedStep) -> Option<(u64, Option<ObservedEntryId>)> {
    let message = step.received().filter(|_| !step.cluster.options.has(TraceOption::Etcd))?;
    let ObservedRpc::RequestVote { last } = message.rpc else { return None };
    Some((message.term?, last))
}

/// Detects a server that ignores the term of a `RequestVote`.
fn ignores_vote_request(step: &CheckedStep) -> Option<bool> {
    let (term, _) = vote_request(step)?;
    Some(term > step.term()?)
}

/// Detects a server that has not voted after a `RequestVote` that Figure 2 grants.
fn withholds_vote(step: &CheckedStep) -> Option<bool> {
    let (term, last) = vote_request(step)?;
    let has_not_voted = term == step.term()? && step.after.voted_for == Some(None);
    Some(has_not_voted && last? >= step.after.log.as_ref()?.last()?)
}

/// Detects a server that does not append the entries of a valid `AppendEntries`.
fn ignores_entries(step: &CheckedStep) -> Option<bool> {
    let message = step.received()?;
    let must_append =
        matches!(message.rpc, ObservedRpc::AppendEntries { .. }) && message.term? == step.term()?;
    let lacks_entries = || {
        let log = step.after.log.as_deref()?;
        Some(log.appended(&message.rpc)? != *log)
    };
    Some(must_append && lacks_entries()?)
}

/// Detects a server that does not append the entries that directly follow its snapshot.
fn ignores_entries_after_snapshot(step: &CheckedStep) -> Option<bool> {
    let message = step.received()?;
    let ObservedRpc::AppendEntries { prev: Some(prev), .. } = message.rpc else { return None };
    let log = step
        .after
        .log
        .as_ref()
        .filter(|log| step.cluster.line.lists_entries && log.first == prev.index + 1)?;
    let received = step.before.received_snapshots.get(&prev.index).copied();
    let term = received.or_else(|| step.term_at(prev.index))?;
    Some(
        message.term? == step.term()? && term == prev.term && !log.has_all_entries_of(&message.rpc),
    )
}

/// Detects a commit index that survives a restart. Entries in a snapshot are always committed, so
/// only a commit index beyond the snapshot counts. If snapshots are enabled and the log has exactly
/// one entry, we cannot tell where the snapshot ends, because the parser may have built that log
/// from the `lastIndex` and `lastTerm` fields.
fn persists_commit_index(step: &CheckedStep) -> Option<bool> {
    let has_snapshots = step.cluster.options.has(TraceOption::Snapshots);
    let log = step.after.log.as_ref().filter(|log| log.terms.len() != 1);
    let first = if has_snapshots { log?.first } else { 1 };
    Some(*step.event == ObservedEvent::Restarted && step.after.commit? >= first)
}
