//! Explains why a server rejected or ignored a message. The reason can be worded as a full
//! sentence, a caption or a label on the reply.

use cluster::Envelope;
use raft::{Message, Reason, Rule, ServerId};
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
        Reason::AlreadyVoted(_) | Reason::LeadsItself => "§5.2",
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

/// Returns the rule that a reason is based on.
pub(crate) fn rule(reason: Reason) -> Rule {
    match reason {
        Reason::StaleTerm { .. } => Rule::StaleTerm,
        Reason::AlreadyVoted(_) | Reason::LogBehind { .. } => Rule::RefuseVote,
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
        | Reason::LeadsItself => Rule::LateReply,
        Reason::LeaderAlive(_) => Rule::RefusePreVote,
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
    let texts = narrator.texts;
    let common_args = [
        ("server", Arg::from(server)),
        ("from", envelope.from.into()),
        ("term", envelope.message.term().into()),
        ("kind", kind(&envelope.message).into()),
        narrator.role_arg(server),
    ];
    let format = |key: Key, extra_args: &[(&str, Arg)]| {
        let args: Vec<(&str, Arg)> = common_args.iter().chain(extra_args).cloned().collect();
        texts.with(key, &args)
    };
    let text = match reason {
        Reason::StaleTerm { theirs, ours } => {
            let terms = [("theirs", theirs.into()), ("ours", ours.into())];
            let key = match (envelope.message.kind().is_reply(), theirs == ours) {
                (true, true) => key!("tell-late-promise"),
                (true, false) => key!("tell-late-term"),
                (false, true) => key!("tell-refuses-begun"),
                (false, false) => key!("tell-refuses-stale"),
            };
            format(key, &terms)
        }
        Reason::AlreadyVoted(other) if other == server => format(key!("tell-refuses-stands"), &[]),
        Reason::AlreadyVoted(other) => {
            format(key!("tell-refuses-voted"), &[("other", other.into())])
        }
        Reason::LogBehind { theirs, ours } => {
            let (key, theirs, ours) = match theirs.term == ours.term {
                true => (key!("tell-refuses-shorter"), theirs.index, ours.index),
                false => (key!("tell-refuses-older"), theirs.term, ours.term),
            };
            format(key, &[("theirs", theirs.into()), ("ours", ours.into())])
        }
        Reason::PrevEntryMissing { prev, ours } => format(
            key!("tell-refuses-gap"),
            &[("prev", prev.index.into()), ("ours", ours.index.into())],
        ),
        Reason::PrevEntryConflicts { prev, ours } => {
            let (theirs, ours) = (("theirs", prev.term.into()), ("ours", ours.term.into()));
            format(key!("tell-refuses-conflict"), &[("index", prev.index.into()), theirs, ours])
        }
        Reason::NotCandidate => format(key!("tell-late-election"), &[]),
        Reason::NotLeader => format(key!("tell-late-leadership"), &[]),
        Reason::AlreadyMatched(index) => {
            format(key!("tell-late-match"), &[("match", index.into())])
        }
        Reason::AlreadyBackedUp(index) => {
            format(key!("tell-late-place"), &[("index", index.into())])
        }
        // With all rules enabled, a term has at most one leader, so a message from a second leader
        // must be forged.
        Reason::LeadsItself if narrator.all_rules_enabled() => {
            format(key!("tell-leads-itself"), &[])
        }
        Reason::LeadsItself => format(key!("tell-leads-too"), &[]),
        Reason::LeaderAlive(leader) => return leader_alive(narrator, server, envelope, leader),
        Reason::StaleRequest => format(key!("tell-stale-request"), &[]),
        Reason::LeaseMayHold => format(key!("tell-lease-may-hold"), &[]),
        Reason::NotAVoter => format(key!("tell-not-a-voter"), &[]),
        Reason::ChunkMissing { received } => {
            format(key!("tell-chunk-missing"), &[("received", received.into())])
        }
        Reason::OtherSnapshot(last) => {
            format(key!("tell-late-snapshot"), &[("last", narrator.entry(last))])
        }
        Reason::NoSuchRead(_) => format(key!("tell-late-read"), &[]),
    };
    Explanation::for_rule(rule(reason), text).section(section(reason))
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
        ("kind", kind(&envelope.message).into()),
    ];
    let (rule, key) = if is_pre_vote {
        (Rule::RefusePreVote, key!("tell-refuses-leader-alive"))
    } else {
        (Rule::StickToLeader, key!("tell-sticks-to-leader"))
    };
    Explanation::for_rule(rule, narrator.texts.with(key, &args))
}

/// Returns the reason for a rejection as a caption for the sequence diagram.
pub(crate) fn caption(
    texts: &Texts,
    server: ServerId,
    envelope: &Envelope,
    reason: Reason,
) -> String {
    let from = ("from", envelope.from.into());
    match reason {
        Reason::StaleTerm { theirs, ours } => {
            let terms = [from, ("theirs", theirs.into()), ("ours", ours.into())];
            // A pre-vote asks about a term that has not begun yet. If the receiver is already in
            // that term, the message is stale even though the two terms are equal.
            let key = match (envelope.message.kind().is_reply(), theirs == ours) {
                (true, true) => key!("cap-late-promise"),
                (true, false) => key!("cap-late-term"),
                (false, true) => key!("cap-refuses-begun"),
                (false, false) => key!("cap-refuses-stale"),
            };
            texts.with(key, &terms)
        }
        Reason::AlreadyVoted(other) if other == server => {
            texts.with(key!("cap-refuses-stands"), &[from])
        }
        Reason::AlreadyVoted(other) => {
            texts.with(key!("cap-refuses-voted"), &[from, ("other", other.into())])
        }
        Reason::LogBehind { .. } => texts.with(key!("cap-refuses-behind"), &[from]),
        Reason::PrevEntryMissing { prev, .. } => {
            texts.with(key!("cap-refuses-gap"), &[from, ("index", prev.index.into())])
        }
        Reason::PrevEntryConflicts { prev, .. } => {
            texts.with(key!("cap-refuses-conflict"), &[from, ("index", prev.index.into())])
        }
        Reason::NotCandidate => texts.with(key!("cap-late-election"), &[from]),
        Reason::NotLeader => texts.with(key!("cap-late-leadership"), &[from]),
        Reason::AlreadyMatched(index) => {
            texts.with(key!("cap-late-match"), &[from, ("match", index.into())])
        }
        Reason::AlreadyBackedUp(_) => texts.with(key!("cap-late-place"), &[from]),
        Reason::LeadsItself => texts.with(key!("cap-leads-itself"), &[from]),
        Reason::LeaderAlive(leader) => {
            texts.with(key!("cap-leader-alive"), &[from, ("leader", leader.into())])
        }
        Reason::StaleRequest => texts.with(key!("cap-stale-request"), &[from]),
        Reason::LeaseMayHold => texts.with(key!("cap-lease-may-hold"), &[from]),
        Reason::NotAVoter => texts.with(key!("cap-not-a-voter"), &[from]),
        Reason::ChunkMissing { received } => {
            texts.with(key!("cap-chunk-missing"), &[from, ("received", received.into())])
        }
        Reason::OtherSnapshot(_) => texts.with(key!("cap-late-snapshot"), &[from]),
        Reason::NoSuchRead(_) => texts.with(key!("cap-late-read"), &[from]),
    }
}

/// Returns a short label for a reply that says why the request was rejected. Returns `None` if the
/// reason never appears in a reply.
pub(crate) fn detail(texts: &Texts, reason: Reason) -> Option<String> {
    match reason {
        Reason::StaleTerm { theirs, ours } => {
            let key = if theirs == ours { key!("note-why-begun") } else { key!("note-why-stale") };
            Some(texts.with(key, &[("theirs", theirs.into()), ("ours", ours.into())]))
        }
        Reason::AlreadyVoted(other) => {
            Some(texts.with(key!("note-why-voted"), &[("other", other.into())]))
        }
        Reason::LogBehind { .. } => Some(texts.get(key!("note-why-behind"))),
        Reason::PrevEntryMissing { .. } => Some(texts.get(key!("note-why-gap"))),
        Reason::PrevEntryConflicts { .. } => Some(texts.get(key!("note-why-conflict"))),
        Reason::LeaderAlive(leader) => {
            Some(texts.with(key!("note-why-leader"), &[("leader", leader.into())]))
        }
        Reason::ChunkMissing { received } => {
            Some(texts.with(key!("note-why-chunk"), &[("received", received.into())]))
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
        | Reason::LeadsItself => None,
    }
}
