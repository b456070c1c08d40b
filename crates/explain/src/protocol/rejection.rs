//! Explains why a server rejected or ignored a message. The reason can be worded as a full
//! sentence or as a label on the reply.

use cluster::{Envelope, Node};
use raft::{EntryId, Message, Reason, Rule, ServerId, Term};
use text::{Arg, Key, Texts, key};

use crate::context::narrator::Narrator;
use crate::explanation::Explanation;
use crate::format::kind;

/// Returns the section of the paper that a reason is based on.
pub(crate) fn section(reason: Reason) -> &'static str {
    match reason {
        Reason::StaleTerm { .. }
        | Reason::StaleRequest
        | Reason::NotCandidate
        | Reason::NotLeader => "§5.1",
        Reason::AlreadyVoted(_) | Reason::ReceiverIsLeader => "§5.2",
        Reason::LogBehind { .. } => "§5.4.1",
        Reason::PrevEntryMissing { .. }
        | Reason::PrevEntryConflicts { .. }
        | Reason::AlreadyMatched(_)
        | Reason::AlreadyBackedUp(_) => "§5.3",
        Reason::LeaderAlive(_) | Reason::NotAVoter => "§6",
        Reason::LeaseMayHold => "diss. §6.4.1",
        Reason::ChunkMissing { .. } | Reason::OtherSnapshot(_) => "§7",
        Reason::NoSuchRead(_) => "§8",
    }
}

/// Returns whether a message was ignored by a rule that is not in the paper. Leader stickiness (§6)
/// covers only vote requests, and the simulator extends it to some replies.
pub(crate) fn is_own_rule(envelope: &Envelope, reason: Reason) -> bool {
    matches!(reason, Reason::LeaderAlive(_)) && envelope.message.kind().is_reply()
}

/// Returns the rule that a reason is based on.
pub(crate) fn rule(reason: Reason) -> Rule {
    match reason {
        Reason::StaleTerm { .. } => Rule::StaleTerm,
        Reason::AlreadyVoted(_) | Reason::LogBehind { .. } => Rule::DenyVote,
        Reason::PrevEntryMissing { .. } | Reason::PrevEntryConflicts { .. } => {
            Rule::ConsistencyCheck
        }
        Reason::NotCandidate
        | Reason::NotLeader
        | Reason::AlreadyMatched(_)
        | Reason::AlreadyBackedUp(_)
        | Reason::NotAVoter
        | Reason::OtherSnapshot(_)
        | Reason::NoSuchRead(_)
        | Reason::StaleRequest
        | Reason::ReceiverIsLeader => Rule::LateReply,
        Reason::LeaderAlive(_) => Rule::DenyPreVote,
        Reason::LeaseMayHold => Rule::StickToLeader,
        Reason::ChunkMissing { .. } => Rule::InstallSnapshot,
    }
}

/// Explains why `server` rejected or ignored a message.
pub(crate) fn sentence(
    narrator: &Narrator<'_>,
    server: ServerId,
    envelope: &Envelope,
    reason: Reason,
) -> Explanation {
    let common_args = [
        ("server", Arg::from(server)),
        ("from", envelope.from.into()),
        ("term", envelope.message.term().into()),
        ("kind", kind(&envelope.message).into()),
        narrator.role_arg(server),
    ];
    let format = |key: Key, extra_args: &[(&str, Arg)]| {
        let args: Vec<(&str, Arg)> = common_args.iter().chain(extra_args).cloned().collect();
        narrator.for_receivers(key, &args)
    };
    let text = match reason {
        Reason::StaleTerm { theirs, ours } => {
            let terms = [("theirs", theirs.into()), ("ours", ours.into())];
            format(stale_term_key(envelope, theirs, ours), &terms)
        }
        Reason::AlreadyVoted(other) if other == server => {
            format(key!("event-rejects-campaigns"), &[])
        }
        Reason::AlreadyVoted(other) => {
            format(key!("event-rejects-voted"), &[("other", other.into())])
        }
        Reason::LogBehind { theirs, ours } => log_behind(narrator, envelope, (theirs, ours)),
        Reason::PrevEntryMissing { prev, ours } => format(
            key!("event-rejects-gap"),
            &[("prev", prev.index.into()), ("ours", ours.index.into())],
        ),
        Reason::PrevEntryConflicts { prev, ours } => {
            let (theirs, ours) = (("theirs", prev.term.into()), ("ours", ours.term.into()));
            format(key!("event-rejects-conflict"), &[("index", prev.index.into()), theirs, ours])
        }
        Reason::NotCandidate => format(key!("event-late-election"), &[]),
        Reason::NotLeader => format(key!("event-late-leadership"), &[]),
        Reason::AlreadyMatched(index) => {
            format(key!("event-late-match"), &[("match", index.into())])
        }
        Reason::AlreadyBackedUp(index) => {
            format(key!("event-outdated-rejection"), &[("index", index.into())])
        }
        // With all rules enabled, a term has at most one leader, so a message from a second leader
        // must be forged.
        Reason::ReceiverIsLeader if narrator.all_rules_enabled() => {
            format(key!("event-leads-itself"), &[])
        }
        Reason::ReceiverIsLeader => format(key!("event-leads-too"), &[]),
        Reason::LeaderAlive(leader) => return leader_alive(narrator, server, envelope, leader),
        Reason::StaleRequest => format(key!("event-stale-request"), &[]),
        Reason::LeaseMayHold => format(key!("event-lease-may-hold"), &[]),
        Reason::NotAVoter => format(key!("event-not-a-voter"), &[]),
        Reason::ChunkMissing { .. } => format(key!("event-chunk-missing"), &[]),
        Reason::OtherSnapshot(last) => {
            format(key!("event-late-snapshot"), &[("last", narrator.entry(last))])
        }
        Reason::NoSuchRead(read) if is_reading(narrator, server, read) => {
            format(key!("event-late-read-index"), &[])
        }
        Reason::NoSuchRead(_) => format(key!("event-late-read"), &[]),
    };
    Explanation::for_rule(rule(reason), text).section(section(reason))
}

/// Explains that a server denies a vote or a pre-vote because of the last entries of the candidate's log
/// and of its own.
fn log_behind(
    narrator: &Narrator<'_>,
    request: &Envelope,
    (theirs, ours): (EntryId, EntryId),
) -> String {
    let is_plural = narrator.group.is_some_and(|group| group.receivers.len() > 1);
    let names = [("server", Arg::from(request.to)), ("from", request.from.into())];
    let is_pre_vote = matches!(request.message, Message::PreVote(_));
    if is_pre_vote || is_plural {
        let key =
            if is_pre_vote { key!("event-rejects-behind") } else { key!("event-rejects-outdated") };
        return narrator.with_log_order(narrator.for_receivers(key, &names), theirs);
    }
    let (key, theirs, ours) = match theirs.term == ours.term {
        true => (key!("event-rejects-shorter"), theirs.index, ours.index),
        false => (key!("event-rejects-older"), theirs.term, ours.term),
    };
    let ends = [("theirs", theirs.into()), ("ours", ours.into())];
    narrator.texts.with(key, &[names, ends].concat())
}

/// Returns whether a follower has yet to answer the read with this ID.
fn is_reading(narrator: &Narrator<'_>, server: ServerId, id: u64) -> bool {
    let server = narrator.node(server).and_then(Node::server);
    server.is_some_and(|server| server.volatile().reads.iter().any(|read| read.id == id))
}

/// Returns the text for a message with a stale term. A pre-vote is stale even if the terms are equal.
fn stale_term_key(envelope: &Envelope, theirs: Term, ours: Term) -> Key {
    match (envelope.message.kind().is_reply(), theirs == ours) {
        (true, true) => key!("event-late-pre-vote"),
        (true, false) => key!("event-late-term"),
        (false, true) => key!("event-rejects-begun"),
        (false, false) => key!("event-rejects-stale"),
    }
}

/// Explains that a server denies a pre-vote or ignores a vote request because it has recently heard
/// from a leader.
fn leader_alive(
    narrator: &Narrator<'_>,
    server: ServerId,
    envelope: &Envelope,
    leader: ServerId,
) -> Explanation {
    let is_pre_vote = matches!(envelope.message, Message::PreVote(_));
    let is_leader = if leader == server { "yes" } else { "no" };
    let args = [
        ("server", Arg::from(server)),
        ("from", envelope.from.into()),
        ("leader", leader.into()),
        ("leads", is_leader.into()),
        ("term", envelope.message.term().into()),
        ("kind", kind(&envelope.message).into()),
    ];
    let is_early = |before| diagnosis::stickiness_ends_in_flight(before, envelope).is_some();
    let key = match is_pre_vote {
        _ if narrator.before.is_some_and(is_early) => key!("event-request-early"),
        true => key!("event-rejects-leader-alive"),
        false => key!("event-sticks-to-leader"),
    };
    let rule = if is_pre_vote { Rule::DenyPreVote } else { Rule::StickToLeader };
    let line = Explanation::for_rule(rule, narrator.for_receivers(key, &args));
    if is_own_rule(envelope, Reason::LeaderAlive(leader)) { line.section("cf. §6") } else { line }
}

/// Returns a short label for a reply that says why the request was rejected. Returns `None` if the
/// reason never appears in a reply.
pub(crate) fn detail(texts: &Texts, reason: Reason) -> Option<String> {
    match reason {
        Reason::StaleTerm { theirs, ours } => {
            let key =
                if theirs == ours { key!("message-why-begun") } else { key!("message-why-stale") };
            Some(texts.with(key, &[("theirs", theirs.into()), ("ours", ours.into())]))
        }
        Reason::AlreadyVoted(other) => {
            Some(texts.with(key!("message-why-voted"), &[("other", other.into())]))
        }
        Reason::LogBehind { .. } => Some(texts.get(key!("message-why-behind"))),
        Reason::PrevEntryMissing { .. } => Some(texts.get(key!("message-why-gap"))),
        Reason::PrevEntryConflicts { .. } => Some(texts.get(key!("message-why-conflict"))),
        Reason::LeaderAlive(leader) => {
            Some(texts.with(key!("message-why-leader"), &[("leader", leader.into())]))
        }
        Reason::ChunkMissing { received } => {
            Some(texts.with(key!("message-why-chunk"), &[("received", received.into())]))
        }
        Reason::NotCandidate
        | Reason::NotLeader
        | Reason::AlreadyMatched(_)
        | Reason::AlreadyBackedUp(_)
        | Reason::NotAVoter
        | Reason::LeaseMayHold
        | Reason::StaleRequest
        | Reason::OtherSnapshot(_)
        | Reason::NoSuchRead(_)
        | Reason::ReceiverIsLeader => None,
    }
}
