//! The step inspector's summary of how a server reacted to an input: the messages that it sent and
//! the variables that changed.

use cluster::Envelope;
use raft::{Message, Payload, RoleKind, Rule, Server};
use text::{Texts, key};

use super::fields::{fields, name};
use super::report::Field;
use crate::context::narrator::Narrator;
use crate::context::reaction::{Cause, Effects, Reaction};
use crate::format::servers;

/// Describes what the server did. `waits_for_disk` is set if the server must finish a disk write
/// before it can send its messages.
pub(super) fn result(texts: &Texts, reaction: &Reaction<'_>, waits_for_disk: bool) -> String {
    let effects = &reaction.effects;
    let role = new_role(effects)
        .map(|role| texts.with(key!("step-result-role"), &[("role", role.name().into())]));
    let disk_wait = waits_for_disk.then(|| texts.get(key!("step-result-waits")));
    let skipped = (effects.skipped.first())
        .map(|(id, _)| texts.with(key!("step-result-skips"), &[("index", id.index.into())]));
    let has_no_op = effects.appended.iter().any(|(_, payload)| *payload == Payload::NoOp);
    let no_op = (has_no_op && effects.won.is_some()).then(|| texts.get(key!("step-result-no-op")));
    let parts =
        [role, no_op, skipped, sent(texts, reaction), disk_wait, client_result(texts, reaction)];
    let parts: Vec<String> = parts.into_iter().flatten().collect();
    match effects.ignored {
        _ if !parts.is_empty() => parts.join(" · "),
        Some(_) => texts.get(key!("step-result-ignored")),
        None => texts.get(key!("step-result-nothing")),
    }
}

fn new_role(effects: &Effects<'_>) -> Option<RoleKind> {
    (effects.won.map(|_| RoleKind::Leader))
        .or(effects.candidate_term.map(|_| RoleKind::Candidate))
        .or(effects.pre_vote_term.map(|_| RoleKind::PreCandidate))
        .or(effects.stepped_down.map(|_| RoleKind::Follower))
}

/// Describes the server's reply if it answered a request. Otherwise, describes the first kind of
/// message that it sent, as in "Sends `RequestVote` to S2 and S3".
fn sent(texts: &Texts, reaction: &Reaction<'_>) -> Option<String> {
    let sent = &reaction.effects.sent;
    if let Cause::Envelope(request) = reaction.cause
        && !request.message.kind().is_reply()
        && let Some(reply) = sent.iter().find(|it| it.message.kind().is_reply())
    {
        let args = [("fields", reply_summary(&reply.message).into())];
        return Some(texts.with(key!("step-result-reply"), &args));
    }
    let message = &sent.first()?.message;
    let receivers = sent.iter().filter(|it| it.message.kind() == message.kind()).map(|it| it.to);
    let args = [
        ("name", name(texts, message).into()),
        ("servers", servers(texts, receivers.collect()).into()),
    ];
    Some(texts.with(key!("step-result-sends"), &args))
}

/// Formats a reply's main field and its term, such as `voteGranted = true, term = 1`.
fn reply_summary(reply: &Message) -> String {
    let fields = fields(reply);
    let assignments = fields.iter().take(2).rev().map(|it| format!("{} = {}", it.name, it.value));
    assignments.collect::<Vec<_>>().join(", ")
}

fn client_result(texts: &Texts, reaction: &Reaction<'_>) -> Option<String> {
    let effects = &reaction.effects;
    let is_request =
        matches!(reaction.cause, Cause::Client(_) | Cause::ClientRetry(..) | Cause::Read(_));
    if let Some(leader) = effects.redirected_to {
        Some(texts.with(key!("step-result-redirects"), &[("leader", leader.into())]))
    } else if !effects.answered.is_empty() || !effects.reads_answered.is_empty() {
        Some(texts.get(key!("step-result-client")))
    } else if effects.knows_no_leader
        || effects.is_transferring
        || (is_request && !effects.has_acted)
    {
        Some(texts.get(key!("step-result-retry")))
    } else {
        None
    }
}

/// Says whether a vote request has reset the receiver's election timer, if it has one (Figure 2).
pub(super) fn timer(texts: &Texts, reaction: &Reaction<'_>, receiver: &Server) -> Option<String> {
    let Cause::Envelope(Envelope { message: Message::RequestVote(_), .. }) = reaction.cause else {
        return None;
    };
    let key = match (diagnosis::election_timer(receiver), reaction.effects.restarted_timer) {
        (Some(_), true) => key!("step-timer-reset"),
        (Some(_), false) => key!("step-timer-kept"),
        (None, true) if receiver.is_leader() => key!("step-timer-started"),
        (None, _) => return None,
    };
    Some(texts.get(key))
}

/// Returns the variables from Figure 2 that changed when the server handled the input.
pub(super) fn changes(narrator: &Narrator<'_>, reaction: &Reaction<'_>) -> Vec<Field> {
    let effects = &reaction.effects;
    let term = effects.candidate_term.or(effects.newer_term);
    let vote = effects.candidate_term.map(|_| reaction.server).or(effects.voted_for);
    let mut changes = Vec::new();
    changes.extend(term.map(|term| Field::new("currentTerm", term)));
    changes.extend(vote.map(|vote| Field::new("votedFor", vote)));
    // Moving to a newer term clears the vote from the old term.
    let old_vote = narrator.node(reaction.server).and_then(|node| node.persistent().voted_for);
    if term.is_some() && vote.is_none() && old_vote.is_some() {
        changes.push(Field::new("votedFor", "null"));
    }
    if let (Cause::Envelope(reply), Some(progress)) = (reaction.cause, effects.progress) {
        if progress.rule != Rule::BackUp {
            changes.push(Field::new(&format!("matchIndex[{}]", reply.from), progress.match_index));
        }
        changes.push(Field::new(&format!("nextIndex[{}]", reply.from), progress.next_index));
    }
    changes.extend(effects.appended.last().map(|(id, _)| Field::new("lastLogIndex", id.index)));
    let installed = effects.installed.map(|(last, _)| last.index);
    let commit = effects.commit.map(|(_, to)| to).or(installed);
    changes.extend(commit.map(|index| Field::new("commitIndex", index)));
    changes
}
