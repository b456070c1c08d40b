//! Explanations for committing and applying entries (§5.3, §5.4.2).

use raft::{Index, Payload, Rule, ServerId};
use text::{Arg, key};

use crate::context::narrator::Narrator;
use crate::context::reaction::Reaction;
use crate::explanation::Explanation;
use crate::format::entry_values;

/// Returns the arguments for a sentence about the entries that were committed and applied.
fn commit_args(reaction: &Reaction<'_>, (from, to): (Index, Index)) -> [(&'static str, Arg); 6] {
    // A no-op means nothing to a client, so the sentence does not list it.
    let applied = || reaction.effects.applied.iter().filter(|(_, it)| *it != Payload::NoOp);
    [
        ("server", reaction.server.into()),
        ("first", (from + 1).into()),
        ("last", to.into()),
        ("count", (to - from).into()),
        ("applied", applied().count().into()),
        ("values", entry_values(applied()).into()),
    ]
}

/// Explains that a follower advanced its commit index after learning the leader's commit index.
pub(crate) fn follower_commit(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    leader: ServerId,
) -> Option<Explanation> {
    let args = commit_args(reaction, reaction.effects.commit?);
    if let Some(violation) = narrator.diverged_from_leader(reaction, leader) {
        let behavior = key!("behavior-commits");
        return Some(narrator.explain_violations(
            Rule::FollowCommitIndex,
            behavior,
            &args,
            vec![violation],
        ));
    }
    let text = narrator.texts.with(key!("event-learns-commit"), &args);
    Some(Explanation::for_rule(Rule::FollowCommitIndex, text).notable())
}

/// Explains a leader's commit. `follower` is the server whose reply completed the majority, or
/// `None` if the leader needed no reply.
pub(crate) fn leader_commit(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    follower: Option<ServerId>,
) -> Option<Explanation> {
    let (from, to) = reaction.effects.commit?;
    let violations = narrator.commit_violations(reaction);
    if !violations.is_empty() {
        let (rule, args) = (Rule::AdvanceCommitIndex, commit_args(reaction, (from, to)));
        return Some(narrator.explain_violations(
            rule,
            key!("behavior-commits"),
            &args,
            violations,
        ));
    }
    let [server, first, last, count, applied, values] = commit_args(reaction, (from, to));
    let Some(follower) = follower else {
        let args = [server, first, last, count, applied, values];
        let text = narrator.texts.with(key!("event-commits-alone"), &args);
        return Some(Explanation::for_rule(Rule::AdvanceCommitIndex, text).notable());
    };
    let term = reaction.effects.applied.last().map_or(0, |(id, _)| id.term);
    let commits_older_terms = reaction.effects.applied.iter().any(|(id, _)| id.term < term);
    let key = match commits_older_terms {
        true => key!("event-commits-older"),
        false if narrator.was_joint(reaction.server) => key!("event-commits-joint"),
        false => key!("event-commits"),
    };
    let follower = ("follower", follower.into());
    let args = [server, first, last, count, applied, values, follower, ("term", term.into())];
    Some(Explanation::for_rule(Rule::AdvanceCommitIndex, narrator.texts.with(key, &args)).notable())
}
