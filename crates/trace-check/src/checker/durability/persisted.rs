//! Finds what a line proves to be on a server's disk.

use super::disk::{KnownDisk, Prefix, Witness};
use super::evidence::Evidence;
use super::unanswered::UnansweredRequests;
use crate::checker::knowledge::CheckedStep;
use crate::model::observation::{ObservedEntryId, ObservedMessage, ObservedRpc};
use crate::model::options::TraceOption;

/// Records the parts of a line's state that are certainly on the disk.
pub(super) fn record_state(disk: &mut KnownDisk, step: &CheckedStep) {
    let (after, line) = (step.after, &step.cluster.line);
    // A server leads only with its peers' votes, and gets a reply only to a request that has left.
    let has_peers =
        || step.reported_members().is_none_or(|sets| sets.iter().any(|set| set.len() > 1));
    let is_answered = step.received().is_some_and(|reply| {
        reply.term == after.term && reply.rpc == ObservedRpc::RequestVoteReply { granted: true }
    });
    if let Some(term) = after.term.filter(|_| line.may_be_unwritten()) {
        if step.is_restart() {
            disk.record_vote(term, after.voted_for.as_ref().and_then(Option::as_deref));
        } else if is_answered || step.is_leader() && has_peers() {
            disk.record_vote(term, Some(step.server));
        }
    }
    if !step.is_restart() && !step.cluster.writes_before_logging() {
        return;
    }
    let commit = after.commit.max(step.applied_index()).unwrap_or_default();
    let Some(log) = &after.log else { return disk.record_committed(commit) };
    let snapshot = if line.lists_entries { log.first - 1 } else { 0 };
    disk.record_committed(commit.min(log.last_index()).max(snapshot));
    disk.record_log(log, after.term.or(step.before.last_known.term).unwrap_or_default());
    // A leader's log is that of its term, and the first term has no entries of an earlier one.
    if let Some(term) = after.term.filter(|term| step.is_leader() || *term == 1) {
        let index = log.last_index();
        disk.acknowledge(term, Prefix { index, term: log.term_at(index) }, Witness::Itself);
    }
}

/// Records a received `AppendEntries`, unless the line shows that it was rejected.
pub(super) fn record_request(requests: &mut UnansweredRequests, step: &CheckedStep) {
    if step.cluster.line.has_unusable_message() {
        requests.give_up(step.term().or(step.before.last_known.term).unwrap_or_default());
    }
    let Some(request) = step.received() else { return };
    // etcd answers a snapshot like an `AppendEntries`.
    if let (ObservedRpc::InstallSnapshot(_), Some(term)) =
        (&request.rpc, request.term.or(step.term()))
    {
        requests.push(term, Prefix::default());
    }
    let ObservedRpc::AppendEntries { prev, .. } = request.rpc else { return };
    let is_rejected = prev.zip(step.after.log.as_ref()).is_some_and(|(prev, log)| !log.has(prev));
    // A request without a term can succeed only in the receiver's.
    if let Some(term) = request.term.or(step.term()).or(step.before.last_known.term)
        && !is_rejected
    {
        // A request that extends the log ends with the log's new last entry.
        let logs = step.before.previous_line.log.as_ref().zip(step.after.log.as_ref());
        let end = match logs.map(|(before, after)| (before.last_index(), after.last_index())) {
            Some((before, index)) if prev.is_none() && index > before => {
                Prefix { index, term: None }
            }
            _ => request_end(&request.rpc),
        };
        requests.push(term, end);
    }
}

/// Records a received `InstallSnapshot`. A reply acknowledges the snapshot only if the line shows it
/// installed, because a server also replies to a chunk, and to a snapshot that it does not need.
pub(super) fn record_snapshot(snapshots: &mut UnansweredRequests, step: &CheckedStep) {
    let received = step.received();
    let request_term = received.and_then(|request| request.term);
    let term = || step.term().or(step.before.last_known.term).max(request_term).unwrap_or_default();
    match step.snapshot_request() {
        Some(request) if received.is_some() => {
            let is_installed = |index: &u64| {
                let has_snapshot = step.after.log.as_ref().is_some_and(|log| log.first > *index);
                has_snapshot && step.cluster.line.lists_entries && request_term == step.term()
            };
            let index = request.last_index.filter(is_installed);
            let end = index.map(|index| Prefix { index, term: request.last_term });
            snapshots.push(term(), end.unwrap_or_default());
        }
        _ if step.cluster.line.has_unusable_message() => snapshots.give_up(term()),
        _ => {}
    }
}

/// Returns the shortest prefix of the leader's log that an `AppendEntries` can cover.
pub(super) fn request_end(rpc: &ObservedRpc) -> Prefix {
    let ObservedRpc::AppendEntries { prev: Some(ObservedEntryId { term, index }), entries, .. } =
        rpc
    else {
        return Prefix::default();
    };
    let entries = entries.as_deref().unwrap_or_default();
    Prefix { index: index + entries.len() as u64, term: Some(*entries.last().unwrap_or(term)) }
}

/// Records what a message of `term` proves about its sender, which persists its state before it
/// sends.
pub(super) fn record_message(
    sender: &mut Evidence,
    step: &CheckedStep,
    (message, term): (&ObservedMessage, u64),
) {
    let Evidence { disk, presumed_disk, requests, snapshots, .. } = sender;
    let witness = if message.from == step.server { Witness::Itself } else { Witness::Peer };
    let is_ordered = step.cluster.is_ordered();
    let is_earlier = witness == Witness::Itself || is_ordered;
    if is_earlier {
        disk.record_vote(term, implied_vote(message));
    }
    // A reply may answer a request that was logged under another name.
    let knows_requests =
        is_earlier && !step.cluster.has_unknown_message(&message.to, &message.from);
    match message.rpc {
        ObservedRpc::AppendEntriesReply { success: true, match_index: Some(index) } => {
            requests.give_up(term);
            let entry_term = requests.term_at(term, index).or_else(|| leader_term_at(step, index));
            disk.acknowledge(term, Prefix { index, term: entry_term }, witness);
        }
        ObservedRpc::AppendEntriesReply { success: true, .. } if knows_requests => {
            if let Some(prefix) = requests.answer(term, message, witness, is_ordered) {
                disk.acknowledge(term, prefix, witness);
            }
        }
        ObservedRpc::InstallSnapshotReply if knows_requests => {
            if let Some(prefix) = snapshots.answer(term, message, witness, is_ordered) {
                disk.acknowledge(term, prefix, witness);
            }
        }
        ObservedRpc::AppendEntries { .. } => {
            // The `etcd` option lets a leader send entries that it is still writing.
            let disk =
                if step.cluster.options.has(TraceOption::Etcd) { presumed_disk } else { disk };
            disk.acknowledge(term, request_end(&message.rpc), witness);
        }
        _ => {}
    }
}

/// Returns the term of the entry at `index` in the log of the leader whom the line's reply is for.
fn leader_term_at(step: &CheckedStep, index: u64) -> Option<u64> {
    let reply = step.event.message()?;
    if let Some(log) = step.leader_log(reply.term?) {
        return if index > log.last_index() { reply.term } else { log.term_at(index) };
    }
    let has_leaders_log =
        step.term() == reply.term && (reply.from == step.server || step.is_leader());
    step.after.log.as_ref().filter(|_| has_leaders_log)?.term_at(index)
}

/// Returns the server that the sender of a message has voted for in the message's term.
fn implied_vote(message: &ObservedMessage) -> Option<&str> {
    match message.rpc {
        ObservedRpc::RequestVoteReply { granted: true } => Some(&message.to),
        ObservedRpc::RequestVote { .. } | ObservedRpc::AppendEntries { .. } => Some(&message.from),
        _ => None,
    }
}
