//! Explanations for elections: timeouts, vote requests and votes (§5.2, §5.4.1). A reaction is
//! everything that one server did in response to one input.

use cluster::Envelope;
use diagnosis::missed_leader;
use raft::{BreakableRule, Message, Reason, RoleKind, Rule, ServerId, ServerSet, Term};
use text::{Arg, key};

use super::rejection;
use crate::context::narrator::Narrator;
use crate::context::reaction::{Reaction, VoteCount};
use crate::explanation::Explanation;
use crate::format::{servers, tallies};

/// Explains an election timeout.
pub(crate) fn timeout(narrator: &Narrator<'_>, reaction: &Reaction<'_>) -> Vec<Explanation> {
    if let Some(term) = reaction.effects.pre_vote_term {
        let mut lines = vec![pre_vote_started(narrator, reaction, term)];
        if reaction.effects.won.is_some() {
            lines.extend(won_alone(narrator, reaction, term));
        }
        return lines;
    }
    let Some(term) = reaction.effects.candidate_term else { return Vec::new() };
    if reaction.effects.won.is_some() {
        return won_alone(narrator, reaction, term);
    }
    let was_candidate = narrator.role_of(reaction.server) == Some(RoleKind::Candidate);
    let key = match has_waited(narrator, reaction) {
        true if was_candidate => key!("event-campaigns-again"),
        true => key!("event-campaigns"),
        false => key!("event-campaigns-untimed"),
    };
    let text = narrator.texts.with(key, &timeout_args(narrator, reaction.server, term));
    vec![Explanation::for_rule(Rule::ElectionTimeout, text).notable()]
}

/// Returns the arguments of a sentence about a timeout, which names a leader whose heartbeats were lost.
fn timeout_args(narrator: &Narrator<'_>, server: ServerId, term: Term) -> [(&'static str, Arg); 4] {
    let servers = ServerSet::default().with(server);
    let leader = narrator.before.and_then(|before| missed_leader(before, servers, term));
    [
        ("server", server.into()),
        ("term", term.into()),
        ("cause", if leader.is_some() { "loss" } else { "timer" }.into()),
        ("leader", leader.map_or_default(|id| id.to_string()).into()),
    ]
}

/// Explains an election that the candidate won with only its own vote.
pub(crate) fn won_alone(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    term: Term,
) -> Vec<Explanation> {
    let args = [("server", reaction.server.into()), ("term", term.into())];
    let won = match narrator.election_violation(reaction) {
        Some(violation) => narrator.explain_violations(
            Rule::CountVotes,
            key!("behavior-wins-alone"),
            &args,
            vec![violation],
        ),
        None => {
            let text = narrator.texts.with(key!("event-campaigns-alone"), &args);
            Explanation::for_rule(Rule::CountVotes, text).notable()
        }
    };
    [won].into_iter().chain(super::commit::leader_commit(narrator, reaction, None)).collect()
}

/// Returns whether the server is known to have waited for its timer. A command can cut the wait short.
fn has_waited(narrator: &Narrator<'_>, reaction: &Reaction<'_>) -> bool {
    narrator.waited_us(reaction).is_some_and(|waited_us| waited_us >= 1_000)
        && !narrator.is_forced_timeout(reaction)
}

/// Explains the start of a pre-vote, in which a server asks whether it could win an election.
fn pre_vote_started(narrator: &Narrator<'_>, reaction: &Reaction<'_>, term: Term) -> Explanation {
    let was_pre_candidate = narrator.role_of(reaction.server) == Some(RoleKind::PreCandidate);
    let key = match has_waited(narrator, reaction) {
        true if was_pre_candidate => key!("event-repeats-pre-vote"),
        true => key!("event-starts-pre-vote"),
        false => key!("event-starts-pre-vote-untimed"),
    };
    let text = narrator.texts.with(key, &timeout_args(narrator, reaction.server, term));
    Explanation::for_rule(Rule::PreVote, text).notable()
}

/// Explains how a server answered a pre-vote request.
pub(crate) fn pre_vote(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    envelope: &Envelope,
    term: Term,
) -> Explanation {
    if let Some(reason) = reaction.effects.rejected {
        return rejection::sentence(narrator, reaction.server, envelope, reason).notable();
    }
    let args = [
        ("server", reaction.server.into()),
        ("candidate", envelope.from.into()),
        ("term", term.into()),
    ];
    let violations = narrator.vote_violations(reaction.server, envelope);
    if !violations.is_empty() {
        return narrator.explain_violations(
            Rule::GrantPreVote,
            key!("behavior-pre-votes"),
            &args,
            violations,
        );
    }
    Explanation::for_rule(
        Rule::GrantPreVote,
        narrator.for_receivers(key!("event-pre-votes"), &args),
    )
}

/// Explains how a server handled a pre-vote reply.
pub(crate) fn pre_vote_reply(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    envelope: &Envelope,
) -> Vec<Explanation> {
    let mut lines = Vec::from_iter(newer_term(narrator, reaction, envelope));
    if is_explained_by_newer_term(&lines) {
        return lines;
    }
    lines.push(pre_vote_counted(narrator, reaction, envelope));
    lines
}

fn pre_vote_counted(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    envelope: &Envelope,
) -> Explanation {
    if let Some(reason) = reaction.effects.ignored {
        return rejection::sentence(narrator, reaction.server, envelope, reason);
    }
    let args = [("server", reaction.server.into()), ("voter", envelope.from.into())];
    let Some(count) = &reaction.effects.vote_count else {
        return denial(narrator, envelope, Rule::CountPreVotes);
    };
    let [server, voter] = args;
    if let Some(term) = reaction.effects.candidate_term {
        let args = [server, voter, ("term", term.into())];
        if let Some(violation) = narrator.pre_vote_violation(reaction, envelope.from) {
            let behavior = key!("behavior-campaigns-pre-voted");
            return narrator.explain_violations(
                Rule::CountPreVotes,
                behavior,
                &args,
                vec![violation],
            );
        }
        let text = narrator.texts.with(key!("event-campaigns-pre-voted"), &args);
        return Explanation::for_rule(Rule::CountPreVotes, text).notable();
    }
    let is_joint = count.tallies.len() > 1;
    let key =
        if is_joint { key!("event-counts-pre-vote-joint") } else { key!("event-counts-pre-vote") };
    let args: Vec<_> = [server, voter].into_iter().chain(tallies(&count.tallies)).collect();
    Explanation::for_rule(Rule::CountPreVotes, narrator.for_senders("voter", key, &args))
}

/// Explains that a candidate resends its vote or pre-vote request to the servers that have not
/// replied.
pub(crate) fn retry(narrator: &Narrator<'_>, reaction: &Reaction<'_>) -> Explanation {
    let receivers = reaction.effects.receivers();
    let server = ("server", reaction.server.into());
    if receivers.is_empty() {
        return Explanation::for_rule(
            Rule::Retry,
            narrator.texts.with(key!("event-retry-nobody"), &[server]),
        );
    }
    let unresponsive = servers(narrator.texts, receivers).into();
    let args = [server, ("silent", unresponsive), ("count", receivers.len().into())];
    let is_pre_vote = |envelope: &&Envelope| matches!(envelope.message, Message::PreVote(_));
    let is_pre_vote_round = reaction.effects.sent.iter().any(is_pre_vote);
    let key =
        if is_pre_vote_round { key!("event-retry-pre-votes") } else { key!("event-retry-votes") };
    Explanation::for_rule(Rule::Retry, narrator.texts.with(key, &args))
}

/// Explains how a server answered a vote request.
pub(crate) fn request_vote(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    envelope: &Envelope,
    term: Term,
) -> Vec<Explanation> {
    let mut lines = Vec::new();
    let effects = &reaction.effects;
    // A follower that grants its vote needs no separate sentence about the new term, because the
    // sentence about the vote mentions it.
    let kept_role = narrator.missed_step_down(reaction).is_some();
    if effects.stepped_down.is_some() || effects.rejected.is_some() || kept_role {
        lines.extend(newer_term(narrator, reaction, envelope));
    }
    if let Some(reason) = effects.rejected.or(effects.ignored) {
        lines.push(rejection::sentence(narrator, reaction.server, envelope, reason).notable());
        return lines;
    }
    let args = [
        ("server", reaction.server.into()),
        ("candidate", envelope.from.into()),
        ("term", term.into()),
    ];
    let violations = narrator.vote_violations(reaction.server, envelope);
    if !violations.is_empty() {
        lines.push(narrator.explain_violations(
            Rule::GrantVote,
            key!("behavior-votes"),
            &args,
            violations,
        ));
        return lines;
    }
    let is_first_vote = effects.voted_for.is_some();
    // The usual sentence states these rules, so it needs all of them.
    let rules = [BreakableRule::PersistVote, BreakableRule::VoteOnce, BreakableRule::UpToDateCheck];
    let key = match is_first_vote {
        true if rules.into_iter().any(|rule| narrator.is_disabled(rule)) => {
            key!("event-votes-remembered")
        }
        true => key!("event-votes"),
        false => key!("event-votes-again"),
    };
    let line = match vote_for_later_term(narrator, envelope) {
        Some(text) if is_first_vote => {
            Explanation { is_surprising: true, ..Explanation::for_rule(Rule::GrantVote, text) }
        }
        _ => Explanation::for_rule(Rule::GrantVote, narrator.for_receivers(key, &args)),
    };
    lines.push(if is_first_vote { line.notable() } else { line });
    lines
}

/// Words a vote for a candidate whose log is no longer than the voter's, but ends in a later term.
fn vote_for_later_term(narrator: &Narrator<'_>, envelope: &Envelope) -> Option<String> {
    let raft::Message::RequestVote(request) = envelope.message else { return None };
    let (theirs, ours) = (request.last, narrator.node(envelope.to)?.persistent().log.last());
    let is_alone = narrator.group.is_none_or(|group| group.receivers.len() == 1);
    let args = [
        ("server", envelope.to.into()),
        ("candidate", envelope.from.into()),
        ("theirs", theirs.term.into()),
        ("ours", ours.term.into()),
    ];
    (is_alone && theirs.term > ours.term && theirs.index <= ours.index)
        .then(|| narrator.texts.with(key!("event-votes-later-term"), &args))
}

/// Explains how a current or former candidate handled a vote reply.
pub(crate) fn request_vote_reply(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    envelope: &Envelope,
) -> Vec<Explanation> {
    let mut lines = Vec::from_iter(newer_term(narrator, reaction, envelope));
    if is_explained_by_newer_term(&lines) {
        return lines;
    }
    if let Some(reason) = reaction.effects.ignored {
        lines.push(rejection::sentence(narrator, reaction.server, envelope, reason));
        return lines;
    }
    match (&reaction.effects.vote_count, reaction.effects.won) {
        (Some(count), Some((term, _))) => lines.extend(won(narrator, reaction, count, term)),
        (Some(count), None) => lines.push(vote_counted(narrator, reaction, count)),
        (None, _) => lines.push(denial(narrator, envelope, Rule::CountVotes)),
    }
    lines
}

/// Explains that a candidate was denied a vote or a pre-vote, with the voter's reason.
fn denial(narrator: &Narrator<'_>, reply: &Envelope, rule: Rule) -> Explanation {
    let (reason, other) = match reply.reason.as_deref() {
        Some(Reason::LogBehind { .. }) => ("behind", reply.from),
        Some(&Reason::AlreadyVoted(other)) if other == reply.from => ("rival", other),
        Some(&Reason::AlreadyVoted(other)) => ("voted", other),
        Some(&Reason::LeaderAlive(leader)) => ("leader", leader),
        Some(Reason::LeaseMayHold) => ("lease", reply.from),
        Some(Reason::StaleTerm { .. }) => ("stale", reply.from),
        _ => ("unknown", reply.from),
    };
    let args = [
        ("server", reply.to.into()),
        ("voter", reply.from.into()),
        ("kind", if rule == Rule::CountVotes { "vote" } else { "promise" }.into()),
        ("why", reason.into()),
        ("other", other.into()),
    ];
    let mut text = narrator.for_senders("voter", key!("event-denied"), &args);
    if let Some(&Reason::LogBehind { theirs, .. }) = reply.reason.as_deref() {
        text = narrator.with_log_order(text, theirs);
    }
    Explanation::for_rule(rule, text)
}

fn vote_counted(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    count: &VoteCount,
) -> Explanation {
    let key = match narrator.had_counted_vote(reaction.server, count.voter) {
        true if narrator.group.is_none_or(|it| it.senders.len() == 1) => key!("event-counts-again"),
        _ if count.tallies.len() > 1 => key!("event-counts-joint"),
        _ => key!("event-counts"),
    };
    let names = [("server", reaction.server.into()), ("voter", count.voter.into())];
    let args: Vec<_> = names.into_iter().chain(tallies(&count.tallies)).collect();
    Explanation::for_rule(Rule::CountVotes, narrator.for_senders("voter", key, &args))
}

fn won(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    count: &VoteCount,
    term: Term,
) -> Vec<Explanation> {
    let names = [
        ("server", reaction.server.into()),
        ("voter", count.voter.into()),
        ("members", narrator.voters(reaction).into()),
        ("term", term.into()),
    ];
    let args: Vec<_> = names.into_iter().chain(tallies(&count.tallies)).collect();
    let key = if count.tallies.len() > 1 { key!("event-wins-joint") } else { key!("event-wins") };
    let won = match narrator.election_violation(reaction) {
        Some(violation) => narrator.explain_violations(
            Rule::CountVotes,
            key!("behavior-wins"),
            &args,
            vec![violation],
        ),
        None => Explanation::for_rule(Rule::CountVotes, narrator.texts.with(key, &args)).notable(),
    };
    let server = ("server", reaction.server.into());
    let text = match reaction.effects.appended.first() {
        None => narrator.texts.with(key!("event-announces"), &[server]),
        Some((id, _)) => {
            narrator.texts.with(key!("event-opens"), &[server, ("id", narrator.entry(*id))])
        }
    };
    vec![won, Explanation::for_rule(Rule::BecomeLeader, text)]
}

/// Returns whether the sentence from [`newer_term`] is all that we need to say about a reply.
/// Normally it is, because a server that sees a newer term steps down and discards the reply. But
/// if the rule that makes it step down is disabled, the server goes on to process the reply, and we
/// must explain that too.
pub(crate) fn is_explained_by_newer_term(newer_term: &[Explanation]) -> bool {
    newer_term.first().is_some_and(|line| line.violated_rules.is_empty())
}

/// Explains that a server learned of a newer term from a message.
pub(crate) fn newer_term(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    envelope: &Envelope,
) -> Option<Explanation> {
    let term = reaction.effects.newer_term?;
    let args = [
        ("server", reaction.server.into()),
        ("from", envelope.from.into()),
        ("term", term.into()),
        ("via", if envelope.message.kind().is_reply() { "reply" } else { "request" }.into()),
        narrator.role_arg(reaction.server),
    ];
    if let Some(violation) = narrator.missed_step_down(reaction) {
        return Some(narrator.explain_violations(
            Rule::NewerTerm,
            key!("behavior-keeps-role"),
            &args,
            vec![violation],
        ));
    }
    Some(if reaction.effects.stepped_down.is_some() {
        Explanation::for_rule(Rule::NewerTerm, narrator.texts.with(key!("event-steps-down"), &args))
            .notable()
    } else {
        Explanation::for_rule(Rule::NewerTerm, narrator.texts.with(key!("event-adopts"), &args))
    })
}
