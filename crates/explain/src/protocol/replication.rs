//! Explanations for log replication: entries, heartbeats and their replies (§5.3, §5.4.2). A
//! reaction is everything that one server did in response to one input.

use cluster::{Envelope, Fate, Node, Origin};
use raft::{
    AppendEntriesReply, BackUpHint, Entry, EntryId, Message, Payload, Rule, ServerId, ServerSet,
    Term,
};
use text::{Arg, Texts, key};

use super::election::{is_explained_by_newer_term, newer_term};
use super::{commit, rejection};
use crate::context::narrator::Narrator;
use crate::context::reaction::{ProgressUpdate, Reaction};
use crate::explanation::Explanation;
use crate::format::{join_sentences, servers};
use crate::values::{entry_values, values};

/// Explains a leader's heartbeat.
pub(crate) fn heartbeat(narrator: &Narrator<'_>, reaction: &Reaction<'_>) -> Explanation {
    let server = ("server", reaction.server.into());
    let Some(envelope) = reaction.effects.sent.first() else {
        let text = narrator.texts.with(key!("event-heartbeat-nobody"), &[server]);
        return Explanation::for_rule(Rule::Heartbeat, text);
    };
    let term = ("term", envelope.message.term().into());
    let has_entries = |envelope: &&&Envelope| match &envelope.message {
        Message::AppendEntries(request) => !request.entries.is_empty(),
        _ => false,
    };
    let lagging: ServerSet =
        reaction.effects.sent.iter().filter(has_entries).map(|envelope| envelope.to).collect();
    let mut arriving = reaction.effects.sent.iter().filter_map(|envelope| {
        let Message::AppendEntries(request) = &envelope.message else { return None };
        let follower = narrator.node(envelope.to)?.server()?;
        (envelope.fate != Fate::LostToPartition)
            .then_some((request, follower.volatile().commit_index))
    });
    let brings_entries = arriving.clone().any(|(request, _)| !request.entries.is_empty());
    let new_commit = arriving.find(|(request, known)| !brings_entries && *known < request.commit);
    let text = if let Some(commit) = new_commit.map(|(request, _)| request.commit) {
        narrator.texts.with(key!("event-heartbeat-commit"), &[server, ("index", commit.into())])
    } else if lagging.is_empty() {
        narrator.texts.with(key!("event-heartbeat"), &[server, term])
    } else {
        let lagging = ("lacking", servers(narrator.texts, lagging).into());
        narrator.texts.with(key!("event-heartbeat-entries"), &[server, term, lagging])
    };
    Explanation::for_rule(Rule::Heartbeat, text)
}

/// Explains that a leader resends unacknowledged entries.
pub(crate) fn retry(narrator: &Narrator<'_>, reaction: &Reaction<'_>) -> Explanation {
    let unresponsive = reaction.effects.receivers();
    let args = [
        ("server", reaction.server.into()),
        ("silent", servers(narrator.texts, unresponsive).into()),
        ("count", unresponsive.len().into()),
    ];
    Explanation::for_rule(Rule::Retry, narrator.texts.with(key!("event-retry-entries"), &args))
}

/// Explains how a server handled an AppendEntries request.
pub(crate) fn append_entries(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    envelope: &Envelope,
    term: Term,
    prev: EntryId,
    entries: &[Entry],
) -> Vec<Explanation> {
    let effects = &reaction.effects;
    let mut lines = leader_contact(narrator, reaction, envelope, term);
    if let Some(reason) = effects.rejected.or(effects.ignored) {
        lines.push(rejection::sentence(narrator, reaction.server, envelope, reason).notable());
        return lines;
    }
    if let Some(truncated) = effects.truncated {
        match narrator.needless_truncation(truncated.0, prev, entries) {
            Some(violation) => {
                // The entries in the request are appended again, so only those after them are gone.
                let (first, last) = truncated;
                let index = prev.index + entries.len() as u64 + 1;
                let is_shorter = index <= last.index;
                let first = if is_shorter { EntryId { index, ..first } } else { first };
                let args = truncation_args(narrator.texts, reaction, envelope.from, (first, last));
                let behavior =
                    if is_shorter { key!("behavior-removes") } else { key!("behavior-rewrites") };
                lines.push(narrator.explain_violations(
                    Rule::TruncateConflict,
                    behavior,
                    &args,
                    vec![violation],
                ));
                if !is_shorter {
                    lines.push(appended_entries(narrator, reaction, prev));
                }
            }
            None => lines.push(truncated_entries(narrator, reaction, envelope, truncated)),
        }
    } else if !effects.appended.is_empty() {
        lines.push(appended_entries(narrator, reaction, prev));
    } else if !entries.is_empty() {
        let args = [("server", reaction.server.into()), ("count", entries.len().into())];
        let text = narrator.texts.with(key!("event-holds-already"), &args);
        lines.push(Explanation::for_rule(Rule::AppendEntries, text));
    } else if let Some(contact) = lines.first_mut().filter(|line| !line.is_notable) {
        contact.brief = kept_entries(narrator, reaction, term, prev);
    }
    if let Some(violation) = narrator.skipped_consistency_check(reaction.server, prev) {
        let args = [("server", reaction.server.into()), ("leader", envelope.from.into())];
        let behavior = key!("behavior-accepts");
        lines.push(narrator.explain_violations(
            Rule::ConsistencyCheck,
            behavior,
            &args,
            vec![violation],
        ));
    }
    lines.extend(commit::follower_commit(narrator, reaction, envelope.from));
    let args = [("server", reaction.server.into()), ("leader", envelope.from.into())];
    if lines.is_empty() {
        lines.push(Explanation::for_rule(
            Rule::Heartbeat,
            narrator.for_receivers(key!("event-receives-heartbeat"), &args),
        ));
    }
    if lines.iter().all(|line| !line.is_notable) && is_last_from_leader(narrator, envelope) {
        lines[0].text = narrator.texts.with(key!("event-receives-last-heartbeat"), &args);
    }
    lines
}

/// Explains that a new leader's heartbeat leaves a follower's entries from an earlier term in place.
fn kept_entries(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    term: Term,
    prev: EntryId,
) -> Option<String> {
    let leader = reaction.effects.found_leader?;
    let last = narrator.node(reaction.server)?.persistent().log.last();
    let is_single = narrator.group.is_none_or(|group| group.steps == 1);
    (is_single && last.index > prev.index && last.term < term).then(|| {
        let args = [
            ("server", reaction.server.into()),
            ("leader", leader.into()),
            ("count", (last.index - prev.index).into()),
        ];
        narrator.texts.with(key!("event-keeps-extra"), &args)
    })
}

/// Returns whether a sentence is about one request, after which the receiver has no leader to hear from.
fn is_last_from_leader(narrator: &Narrator<'_>, envelope: &Envelope) -> bool {
    narrator.group.is_none_or(|group| group.steps == 1)
        && envelope.origin != Origin::Forged
        && narrator.before.is_some_and(|before| diagnosis::is_last_heartbeat(before, envelope))
}

/// Explains that a server learned of a new leader or a newer term. This can happen whenever it
/// receives a message from a leader.
pub(crate) fn leader_contact(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    envelope: &Envelope,
    term: Term,
) -> Vec<Explanation> {
    match reaction.effects.found_leader {
        Some(leader) => vec![found_leader(narrator, reaction, leader, term)],
        // The server found no new leader, but it may still have adopted a newer term.
        None => newer_term(narrator, reaction, envelope).into_iter().collect(),
    }
}

fn found_leader(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    leader: ServerId,
    term: Term,
) -> Explanation {
    let args = [
        ("server", reaction.server.into()),
        ("leader", leader.into()),
        ("term", term.into()),
        narrator.role_arg(reaction.server),
    ];
    match reaction.effects.stepped_down {
        Some(rule) => {
            Explanation::for_rule(rule, narrator.texts.with(key!("event-becomes-follower"), &args))
                .notable()
        }
        None => Explanation::for_rule(
            Rule::RecognizeLeader,
            narrator.for_receivers(key!("event-follows"), &args),
        ),
    }
}

/// Returns the arguments for a sentence about the truncated entries.
fn truncation_args(
    texts: &Texts,
    reaction: &Reaction<'_>,
    leader: ServerId,
    (first, last): (EntryId, EntryId),
) -> [(&'static str, Arg); 7] {
    [
        ("server", reaction.server.into()),
        ("leader", leader.into()),
        ("first", first.index.into()),
        ("last", last.index.into()),
        ("term", first.term.into()),
        ("count", (last.index + 1 - first.index).into()),
        entry_values(&reaction.effects.appended).arg(texts),
    ]
}

fn truncated_entries(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    envelope: &Envelope,
    (first, last): (EntryId, EntryId),
) -> Explanation {
    let count = last.index + 1 - first.index;
    let args = truncation_args(narrator.texts, reaction, envelope.from, (first, last));
    let mut text = narrator.texts.with(key!("event-removes"), &args);
    if narrator.conflicts_are_uncommitted(envelope) {
        let remark =
            narrator.texts.with(key!("event-removes-uncommitted"), &[("count", count.into())]);
        text = join_sentences(narrator.texts, text, remark);
    }
    Explanation::for_rule(Rule::TruncateConflict, text).notable()
}

fn appended_entries(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    prev: EntryId,
) -> Explanation {
    let appended = &narrator.appended(reaction);
    let index_of = |entry: Option<&(EntryId, Payload)>| entry.map_or(0, |(id, _)| id.index);
    let first = index_of(appended.first());
    let skipped_check = narrator.skipped_consistency_check(reaction.server, prev);
    let before = match skipped_check {
        // The logs do not match at `prev`, so the sentence must not claim that they do. A separate
        // sentence reports the skipped check.
        Some(_) => "unchecked".into(),
        None => first.saturating_sub(1).into(),
    };
    let args = [
        ("server", reaction.server.into()),
        ("before", before),
        ("first", first.into()),
        ("last", index_of(appended.last()).into()),
        ("count", appended.len().into()),
        entry_values(appended).arg(narrator.texts),
    ];
    let has_configuration = appended.iter().any(|(_, payload)| payload.members().is_some());
    let brief = has_configuration
        .then(|| narrator.for_receivers(key!("narration-stores-configuration"), &args));
    let is_single = narrator.group.is_none_or(|group| group.steps == 1);
    let text = match is_single && first > prev.index + 1 && skipped_check.is_none() {
        true => narrator.texts.with(key!("event-writes-rest"), &args),
        false => narrator.for_receivers(key!("event-writes"), &args),
    };
    Explanation { brief, ..Explanation::for_rule(Rule::AppendEntries, text).notable() }
}

/// Explains how a leader handled an AppendEntries reply.
pub(crate) fn append_entries_reply(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    envelope: &Envelope,
    accepted: bool,
) -> Vec<Explanation> {
    let mut lines = Vec::from_iter(newer_term(narrator, reaction, envelope));
    if is_explained_by_newer_term(&lines) {
        return lines;
    }
    if let Some(reason) = reaction.effects.ignored {
        lines.push(rejection::sentence(narrator, reaction.server, envelope, reason));
        return lines;
    }
    match (
        commit::leader_commit(narrator, reaction, Some(envelope.from)),
        reaction.effects.progress,
    ) {
        (Some(line), _) => lines.push(line),
        (None, Some(progress)) => {
            lines.push(updated_progress(narrator, reaction, envelope, progress))
        }
        (None, None) if accepted => {
            lines.push(unchanged_progress(narrator, reaction, envelope.from))
        }
        (None, None) => {}
    }
    lines.extend(answered(narrator, reaction));
    lines
}

/// Returns whether the rejected request was pipelined, that is, sent before earlier entries were
/// acknowledged.
fn was_pipelined(narrator: &Narrator<'_>, envelope: &Envelope) -> bool {
    let leader = narrator.node(envelope.to).and_then(Node::server);
    let leader = leader.and_then(|server| server.role().as_leader());
    leader.is_some_and(|leader| leader.inflights.iter().any(|it| it.follower == envelope.from))
}

/// Returns the hint from an AppendEntries rejection, if there is one. The hint lets the leader move
/// `nextIndex` back by several entries at once.
fn back_up_hint(envelope: &Envelope) -> Option<BackUpHint> {
    match envelope.message {
        Message::AppendEntriesReply(AppendEntriesReply { hint, .. }) => hint,
        _ => None,
    }
}

/// Explains that a leader moves `nextIndex` back by a whole term.
fn backed_up_by_term(
    narrator: &Narrator<'_>,
    envelope: &Envelope,
    hint: BackUpHint,
    progress: ProgressUpdate,
) -> Explanation {
    let (follower, leader) = (envelope.from, envelope.to);
    let (hint, term, index) = match hint {
        BackUpHint::Conflict(first) => ("conflict", first.term, first.index),
        BackUpHint::End(last) => ("end", 0, last),
    };
    let args = [
        ("server", leader.into()),
        ("follower", follower.into()),
        ("hint", hint.into()),
        ("term", term.into()),
        ("place", index.into()),
        ("next", progress.next_index.into()),
    ];
    let text = narrator.texts.with(key!("event-backs-up-far"), &args);
    Explanation::for_rule(Rule::BackUp, text).notable()
}

/// Returns the variant of `event-replica` that says why an acknowledgment commits nothing.
fn acknowledgment_reason(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    follower: ServerId,
    progress: ProgressUpdate,
) -> &'static str {
    let continues = |sent: &&Envelope| {
        let has_entries =
            matches!(&sent.message, Message::AppendEntries(request) if !request.entries.is_empty());
        has_entries && sent.to == follower
    };
    let leader = narrator.node(reaction.server).and_then(Node::server);
    let commit_index = leader.map_or(0, |leader| leader.volatile().commit_index);
    let is_unwritten =
        !narrator.acknowledged(reaction, progress.match_index).contains(reaction.server);
    let is_learner =
        leader.is_some_and(|leader| !leader.configuration().voters().contains(follower));
    let acknowledged_term =
        leader.and_then(|leader| leader.persistent().log.term_at(progress.match_index));
    let is_older =
        reaction.effects.deferred_commit.is_some_and(|(_, term)| acknowledged_term != Some(term));
    match reaction.effects.sent.iter().any(continues) {
        true => "yes",
        false if progress.match_index <= commit_index => "committed",
        false if is_learner => "learner",
        false if is_older => "older",
        false if narrator.was_joint(reaction.server) => "joint",
        false if is_unwritten => "unwritten",
        false => "no",
    }
}

fn updated_progress(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    envelope: &Envelope,
    progress: ProgressUpdate,
) -> Explanation {
    let follower = envelope.from;
    let args = [
        ("server", reaction.server.into()),
        ("follower", follower.into()),
        ("next", progress.next_index.into()),
        ("match", progress.match_index.into()),
        ("more", acknowledgment_reason(narrator, reaction, follower, progress).into()),
    ];
    if progress.rule == Rule::BackUp && was_pipelined(narrator, envelope) {
        let args = [
            ("server", reaction.server.into()),
            ("follower", follower.into()),
            ("next", progress.next_index.into()),
        ];
        let text = narrator.texts.with(key!("event-falls-back"), &args);
        return Explanation::for_rule(Rule::BackUp, text).notable();
    }
    if let Some(hint) = back_up_hint(envelope).filter(|_| progress.rule == Rule::BackUp) {
        return backed_up_by_term(narrator, envelope, hint, progress);
    }
    if progress.rule == Rule::BackUp {
        return Explanation::for_rule(
            Rule::BackUp,
            narrator.texts.with(key!("event-backs-up"), &args),
        )
        .notable();
    }
    if let Some(violation) = narrator.false_match(reaction, follower, progress.match_index) {
        return narrator.explain_violations(
            Rule::CountReplica,
            key!("behavior-counts-copy"),
            &args,
            vec![violation],
        );
    }
    Explanation::for_rule(
        Rule::CountReplica,
        narrator.for_senders("follower", key!("event-replica"), &args),
    )
}

fn unchanged_progress(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    follower: ServerId,
) -> Explanation {
    let args = [("server", reaction.server.into()), ("follower", follower.into())];
    Explanation::for_rule(
        Rule::CountReplica,
        narrator.for_senders("follower", key!("event-answer"), &args),
    )
}

/// Explains that a leader replied to the clients whose commands it just applied.
pub(crate) fn answered(narrator: &Narrator<'_>, reaction: &Reaction<'_>) -> Option<Explanation> {
    let answered = &reaction.effects.answered;
    if answered.is_empty() {
        return None;
    }
    let args = [
        ("server", reaction.server.into()),
        ("count", answered.len().into()),
        values(answered).arg(narrator.texts),
    ];
    Some(
        Explanation::for_rule(Rule::Apply, narrator.texts.with(key!("event-answers"), &args))
            .notable(),
    )
}
