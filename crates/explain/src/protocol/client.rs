//! Explanations of how a server handles client requests and reads (§8). The functions here work on
//! a [`Reaction`], which is everything that one server did in response to one input.

use cluster::{Envelope, Retry, RetryCause};
use raft::{EntryId, Message, Payload, ReadIndex, ReadIndexReply, Rule, Term, Value};
use text::{Arg, Key, key};

use super::{commit, replication};
use crate::context::disabled_rules::RuleViolation;
use crate::context::narrator::Narrator;
use crate::context::reaction::{Cause, Reaction};
use crate::explanation::Explanation;
use crate::values::Values;

/// Explains how a server handled a client request.
pub(crate) fn request(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    value: Value,
) -> Vec<Explanation> {
    let args = [("server", reaction.server.into()), ("values", value.to_string().into())];
    if let Some((id, payload)) = reaction.effects.appended.first() {
        // A retry that a follower has redirected arrives like a new request. Only its session shows
        // that it is one, because two requests can have the same value.
        let log = narrator.node(reaction.server).map(|node| &node.persistent().log);
        let is_retry = matches!(payload, Payload::Command(..))
            && log.is_some_and(|log| log.entries().any(|entry| entry.payload == *payload));
        let key = if is_retry {
            key!("event-takes-again")
        } else if reaction.effects.cluster_size() == 1 {
            key!("event-takes-alone")
        } else {
            key!("event-takes")
        };
        let mut lines = appended(narrator, reaction, *id, key, value);
        lines[0].is_surprising = is_retry;
        return lines;
    }
    let mut lines = Vec::new();
    let (rule, key) = match reaction.effects.redirected_to {
        Some(_) => (Rule::RedirectClient, key!("event-sends-on")),
        None if reaction.effects.is_transferring => {
            (Rule::TransferLeadership, key!("event-rejects-write-during-transfer"))
        }
        None if reaction.effects.knows_no_leader => {
            (Rule::RedirectClient, key!("event-knows-no-leader"))
        }
        None if reaction.effects.has_cached_reply => {
            (Rule::Deduplicate, key!("event-request-already-applied"))
        }
        None => (Rule::RedirectClient, key!("event-request-unanswered")),
    };
    let [server, values] = args;
    let leader = reaction.effects.redirected_to.map_or_default(|leader| leader.to_string());
    let text = narrator.texts.with(key, &[server, values, ("leader", leader.into())]);
    lines.push(Explanation::for_rule(rule, text).notable());
    lines.extend(unresponsive(narrator, reaction));
    lines
}

/// Explains how a server handled a request that the client retried.
pub(crate) fn retried_request(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    retry: Retry,
    value: Value,
) -> Vec<Explanation> {
    let args = [
        ("server", reaction.server.into()),
        ("values", value.to_string().into()),
        ("session", retry.session.to_string().into()),
        cause_arg(retry.cause),
    ];
    let retry_text = narrator.texts.with(key!("event-client-retries"), &args);
    let mut lines = vec![Explanation::for_rule(Rule::Deduplicate, retry_text).notable()];
    let effects = &reaction.effects;
    if let Some((id, _)) = effects.appended.first() {
        lines.extend(appended(narrator, reaction, *id, key!("event-takes-again"), value));
        return lines;
    }
    let (rule, key) = match effects.redirected_to {
        Some(_) => (Rule::RedirectClient, key!("event-client-sent-on")),
        None if effects.has_cached_reply => (Rule::Deduplicate, key!("event-client-known")),
        None if effects.is_transferring => {
            (Rule::TransferLeadership, key!("event-rejects-client-during-transfer"))
        }
        None if effects.knows_no_leader => (Rule::RedirectClient, key!("event-client-no-leader")),
        None => return lines,
    };
    let leader = effects.redirected_to.map_or_default(|leader| leader.to_string());
    let args = [("server", reaction.server.into()), ("leader", leader.into())];
    lines.push(Explanation::for_rule(rule, narrator.texts.with(key, &args)));
    lines
}

fn cause_arg(cause: RetryCause) -> (&'static str, Arg) {
    ("cause", if cause == RetryCause::Rejection { "rejected" } else { "timeout" }.into())
}

fn appended(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    id: EntryId,
    key: Key,
    value: Value,
) -> Vec<Explanation> {
    let args = [
        ("server", reaction.server.into()),
        ("values", value.to_string().into()),
        ("index", id.index.into()),
        ("quorum", if narrator.was_joint(reaction.server) { "joint" } else { "single" }.into()),
    ];
    let duplicate = match reaction.effects.appended.first() {
        Some((_, Payload::Command(session, _))) => {
            narrator.duplicate_request(reaction.server, *session)
        }
        _ => None,
    };
    let mut lines = vec![match duplicate {
        Some(violation) => narrator.explain_violations(
            Rule::ClientRequest,
            key!("behavior-takes-again"),
            &args,
            vec![violation],
        ),
        None => {
            Explanation::for_rule(Rule::ClientRequest, narrator.texts.with(key, &args)).notable()
        }
    }];
    lines.extend(commit::leader_commit(narrator, reaction, None));
    lines.extend(replication::answered(narrator, reaction));
    lines
}

/// Returns one sentence for each unresponsive server that the client was redirected to.
fn unresponsive(narrator: &Narrator<'_>, reaction: &Reaction<'_>) -> Vec<Explanation> {
    let effects = &reaction.effects;
    let values = effects.unanswered.iter().map(|(server, _)| *server);
    let servers = values.chain(effects.reads_unanswered.iter().copied());
    let others = servers.filter(|&server| server != reaction.server);
    let sentence =
        |unresponsive| narrator.texts.with(key!("event-silent"), &[("server", unresponsive)]);
    others.map(|server| Explanation::new(sentence(server.into())).notable()).collect()
}

/// Explains how a server handled a client's read.
pub(crate) fn read(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    retry: Option<RetryCause>,
) -> Vec<Explanation> {
    let effects = &reaction.effects;
    let violates_rule =
        narrator.early_read(reaction).is_some() || narrator.unconfirmed_read(reaction).is_some();
    let (rule, key) = match (effects.read_accepted, effects.redirected_to) {
        (Some(Some(_)), _) if violates_rule || effects.lease_ends_at.is_some() => {
            (Rule::ReadIndex, key!("event-read-requested"))
        }
        (Some(Some(_)), _)
            if !effects.reads_answered.is_empty()
                && narrator.leadership_violation(reaction).is_none() =>
        {
            (Rule::ReadIndex, key!("event-reads-alone"))
        }
        (Some(Some(_)), _) => (Rule::ReadIndex, key!("event-reads")),
        (Some(None), _) => (Rule::ReadIndex, key!("event-reads-later")),
        (None, Some(_)) => (Rule::RedirectClient, key!("event-read-sent-on")),
        (None, None) if effects.read_index_source.is_some() => {
            (Rule::ReadIndex, key!("event-reads-here"))
        }
        (None, None) if effects.knows_no_leader => {
            (Rule::RedirectClient, key!("event-read-no-leader"))
        }
        (None, None) => (Rule::RedirectClient, key!("event-reads-unanswered")),
    };
    let leader = effects.redirected_to.or(effects.read_index_source);
    let leader = leader.map_or_default(|leader| leader.to_string());
    let args = [("server", reaction.server.into()), ("leader", leader.into())];
    let mut lines = Vec::from_iter(retry.map(|cause| {
        let args = [("server", reaction.server.into()), cause_arg(cause)];
        Explanation::for_rule(
            Rule::RedirectClient,
            narrator.texts.with(key!("event-reads-again"), &args),
        )
        .notable()
    }));
    lines.push(Explanation::for_rule(rule, narrator.texts.with(key, &args)).notable());
    lines.extend(unresponsive(narrator, reaction));
    lines
}

/// Explains the reads that a server answered in this reaction. Also explains when the server
/// resumes a delayed read and starts to confirm that it is still the leader. `is_new_read` is set
/// if a client's read caused the reaction.
pub(crate) fn reads(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    is_new_read: bool,
) -> Vec<Explanation> {
    let mut lines = Vec::new();
    if let Some(violation) = narrator.early_read(reaction) {
        let args = [("server", reaction.server.into())];
        lines.push(narrator.explain_violations(
            Rule::ReadIndex,
            key!("behavior-knows-commit"),
            &args,
            vec![violation],
        ));
    }
    let unconfirmed = narrator.unconfirmed_read(reaction);
    let was_waiting = !is_new_read && !is_about_follower_read(reaction);
    if reaction.effects.read_accepted.is_some() && was_waiting && unconfirmed.is_none() {
        let args = [("server", reaction.server.into())];
        let text = narrator.texts.with(key!("event-reads-at-last"), &args);
        lines.push(Explanation::for_rule(Rule::ReadIndex, text));
    }
    let mut violations = Vec::from_iter(unconfirmed);
    if reaction.effects.read_ready {
        violations.extend(narrator.leadership_violation(reaction));
    }
    if let Some(result) = reaction.effects.reads_answered.last() {
        lines.push(read_answered(narrator, reaction, result, violations));
    } else if !violations.is_empty() {
        // The client has given up, so there is no answer to attach the violation to.
        let (behavior, args) = (key!("behavior-believes"), [("server", reaction.server.into())]);
        lines.push(narrator.explain_violations(Rule::ReadIndex, behavior, &args, violations));
    }
    if reaction.effects.reads_unanswered.contains(&reaction.server) && !is_new_read {
        lines.push(read_unanswered(narrator, reaction.server));
    }
    lines
}

/// Explains why a server may return the `result` of a read, or which rules forbid that.
fn read_answered(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    result: &str,
    violations: Vec<RuleViolation>,
) -> Explanation {
    let applied = reaction.effects.applied.iter().map(|(_, payload)| payload).collect();
    let result = Values::of_result(narrator.before, reaction.server, applied, result);
    let contents = if result.is_empty() { "nothing" } else { "something" };
    let mut args = vec![
        ("server", reaction.server.into()),
        ("holds", contents.into()),
        result.arg(narrator.texts),
        ("count", reaction.effects.reads_answered.len().into()),
    ];
    if !violations.is_empty() {
        let behavior = key!("behavior-answers-read");
        return narrator.explain_violations(Rule::ReadIndex, behavior, &args, violations);
    }
    let key = match reaction.effects.lease_ends_at {
        Some(until) => {
            args.push(("until", (until / 1_000).into()));
            key!("event-read-by-lease")
        }
        None if is_answered_by_follower(reaction) => {
            args.push(("check", leadership_check(narrator).into()));
            key!("event-read-answered-here")
        }
        None => key!("event-read-answered"),
    };
    Explanation::for_rule(Rule::ReadIndex, narrator.texts.with(key, &args)).notable()
}

/// Returns the keyword for what a leader needs before it gives a follower the read index.
fn leadership_check(narrator: &Narrator<'_>) -> &'static str {
    match narrator.before {
        _ if narrator.is_disabled(raft::BreakableRule::ReadConfirmation) => "none",
        Some(before) if before.settings().raft.lease => "lease",
        _ => "quorum",
    }
}

/// Explains that a client's read went unanswered.
pub(crate) fn read_unanswered(narrator: &Narrator<'_>, server: raft::ServerId) -> Explanation {
    let text = narrator.texts.with(key!("event-read-unanswered"), &[("server", server.into())]);
    Explanation::new(text).about(server).notable()
}

/// Returns whether the reaction was caused by a message about a follower read.
fn is_about_follower_read(reaction: &Reaction<'_>) -> bool {
    let Cause::Envelope(envelope) = reaction.cause else { return false };
    matches!(
        envelope.message,
        Message::ReadIndex(ReadIndex { follower: true, .. })
            | Message::ReadIndexReply(ReadIndexReply { commit: Some(_), .. })
    )
}

/// Returns whether the server that answered a read is a follower. We treat the server as a follower
/// if it was reacting to a message from a leader.
pub(crate) fn is_answered_by_follower(reaction: &Reaction<'_>) -> bool {
    let Cause::Envelope(envelope) = reaction.cause else { return false };
    matches!(
        envelope.message,
        Message::AppendEntries(_)
            | Message::InstallSnapshot(_)
            | Message::ReadIndexReply(ReadIndexReply { commit: Some(_), .. })
    )
}

/// Explains a follower's request for the leader's commit index.
fn read_index_request(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    envelope: &Envelope,
) -> Vec<Explanation> {
    let mut lines = Vec::from_iter(super::election::newer_term(narrator, reaction, envelope));
    if super::election::is_explained_by_newer_term(&lines) {
        return lines;
    }
    if let Some(reason) = reaction.effects.rejected.or(reaction.effects.ignored) {
        lines.push(
            super::rejection::sentence(narrator, reaction.server, envelope, reason).notable(),
        );
        return lines;
    }
    let key = match reaction.effects.read_accepted {
        Some(None) => key!("event-read-index-requested-early"),
        _ => key!("event-read-index-requested"),
    };
    let check = ("check", leadership_check(narrator).into());
    let args = [("server", reaction.server.into()), ("follower", envelope.from.into()), check];
    lines.push(Explanation::for_rule(Rule::ReadIndex, narrator.texts.with(key, &args)).notable());
    lines
}

/// Explains a `ReadIndex` request. A leader sends one to confirm that it is still the leader, and a
/// follower sends one to ask for the leader's commit index.
pub(crate) fn read_index(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    envelope: &Envelope,
    term: Term,
) -> Vec<Explanation> {
    if is_about_follower_read(reaction) {
        return read_index_request(narrator, reaction, envelope);
    }
    let mut lines = replication::leader_contact(narrator, reaction, envelope, term);
    if let Some(reason) = reaction.effects.rejected.or(reaction.effects.ignored) {
        lines.push(
            super::rejection::sentence(narrator, reaction.server, envelope, reason).notable(),
        );
        return lines;
    }
    // A leader that the server has only just found is not "still" its leader.
    if reaction.effects.found_leader.is_some() {
        return lines;
    }
    let args = [("server", reaction.server.into()), ("leader", envelope.from.into())];
    lines.push(Explanation::for_rule(
        Rule::ReadIndex,
        narrator.for_receivers(key!("event-confirms"), &args),
    ));
    lines
}

/// Explains a `ReadIndex` reply. A follower sends one to confirm that it still recognizes the
/// leader, and a leader sends one to report its commit index.
pub(crate) fn read_index_reply(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    envelope: &Envelope,
) -> Vec<Explanation> {
    let mut lines = Vec::from_iter(super::election::newer_term(narrator, reaction, envelope));
    if super::election::is_explained_by_newer_term(&lines) {
        return lines;
    }
    lines.push(match (reaction.effects.ignored, &envelope.message) {
        (Some(reason), _) => {
            super::rejection::sentence(narrator, reaction.server, envelope, reason)
        }
        (None, Message::ReadIndexReply(ReadIndexReply { commit: Some(index), .. })) => {
            let (server, leader) = (reaction.server.into(), envelope.from.into());
            let args = [("server", server), ("leader", leader), ("index", (*index).into())];
            let text = narrator.texts.with(key!("event-index-received"), &args);
            Explanation::for_rule(Rule::ReadIndex, text)
        }
        (None, _) => {
            let args = [("server", reaction.server.into()), ("follower", envelope.from.into())];
            let text = narrator.texts.with(key!("event-confirmed"), &args);
            Explanation::for_rule(Rule::ReadIndex, text)
        }
    });
    lines
}
