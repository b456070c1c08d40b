//! Finds the fields that a trace line omits. A rule that reads one of them may miss a violation.

use super::knowledge::CheckedStep;
use crate::model::observation::{ObservedEvent, ObservedRpc};

/// A set of fields, with one bit for each.
pub(super) type FieldSet = u16;

pub(super) const TERM: FieldSet = 1;
pub(super) const ROLE: FieldSet = 1 << 1;
pub(super) const VOTE: FieldSet = 1 << 2;
pub(super) const LOG: FieldSet = 1 << 3;
pub(super) const COMMIT: FieldSet = 1 << 4;
pub(super) const TIME: FieldSet = 1 << 5;
pub(super) const NEW_TIMEOUT: FieldSet = 1 << 6;
/// The message's sender, type or outcome, without which the message cannot be used at all.
pub(super) const MESSAGE: FieldSet = 1 << 7;
pub(super) const RPC_TERM: FieldSet = 1 << 8;
const LAST_ENTRY: FieldSet = 1 << 9;
const ENTRIES: FieldSet = 1 << 10;
const MATCH_INDEX: FieldSet = 1 << 11;
/// The start of the log after the server has taken a snapshot.
pub(super) const LOG_FROM: FieldSet = 1 << 12;
/// The indexes and entries in any kind of message.
pub(super) const RPC_LOG: FieldSet = LAST_ENTRY | ENTRIES | MATCH_INDEX;

/// The names of the fields, in the order of their bits.
pub(super) const NAMES: [&str; 13] = [
    "term",
    "role",
    "votedFor",
    "log",
    "commit",
    "time",
    "newTimeout",
    "from, message.type, message.voteGranted | message.success",
    "message.term",
    "message.lastLogIndex, message.lastLogTerm",
    "message.prevLogIndex, message.prevLogTerm, message.entries",
    "message.matchIndex",
    "logFrom",
];

/// Returns the fields that a line of this kind can report, but that this one does not.
pub(super) fn fields(step: &CheckedStep) -> FieldSet {
    let state = if can_change_state(step) { state_fields(step) } else { 0 };
    state | message_fields(step)
}

fn can_change_state(step: &CheckedStep) -> bool {
    use ObservedEvent::{Other, Received, Restarted, TimedOut};
    let is_from_state_machine = step.cluster.line.applied.is_some();
    matches!(step.event, TimedOut | Received(_) | Restarted | Other) && !is_from_state_machine
}

fn state_fields(step: &CheckedStep) -> FieldSet {
    let state = step.after;
    unless(state.term.is_some(), TERM)
        | unless(state.role.is_some() || step.cluster.line.starts_pre_vote, ROLE)
        | unless(state.voted_for.is_some(), VOTE)
        | unless(state.log.is_some(), LOG)
        | unless(state.log.as_ref().is_some_and(|log| log.first > 1), LOG_FROM)
        | unless(state.commit.is_some(), COMMIT)
        | unless(step.cluster.time.is_some(), TIME)
        | unless(state.new_timeout.is_some(), NEW_TIMEOUT)
}

fn message_fields(step: &CheckedStep) -> FieldSet {
    if step.cluster.line.has_unusable_message() {
        return MESSAGE;
    }
    let Some(message) = step.event.message() else { return 0 };
    let arguments = match &message.rpc {
        ObservedRpc::RequestVote { last: None } => LAST_ENTRY,
        ObservedRpc::AppendEntries { prev: None, .. }
        | ObservedRpc::AppendEntries { entries: None, .. } => ENTRIES,
        ObservedRpc::AppendEntriesReply { success: true, match_index: None } => MATCH_INDEX,
        // No rule reads a message that the paper does not define.
        ObservedRpc::Other => return 0,
        _ => 0,
    };
    arguments | unless(message.term.is_some(), RPC_TERM)
}

fn unless(is_reported: bool, field: FieldSet) -> FieldSet {
    if is_reported { 0 } else { field }
}
