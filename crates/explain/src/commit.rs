//! Sentences for committing and applying entries (§5.3, §5.4.2).

use raft::{Index, Rule, ServerId};
use text::{Arg, key};

use super::explanation::Explanation;
use super::reaction::Reaction;
use super::teller::Teller;
use super::words::named;

/// The text arguments that describe the committed and applied entries.
fn commit_args(reaction: &Reaction<'_>, (from, to): (Index, Index)) -> [(&'static str, Arg); 6] {
    [
        ("server", reaction.server.into()),
        ("first", (from + 1).into()),
        ("last", to.into()),
        ("count", (to - from).into()),
        ("applied", reaction.effects.applied.len().into()),
        ("values", named(&reaction.effects.applied).into()),
    ]
}

/// A follower heard from its leader what is committed.
pub(super) fn learned(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    leader: ServerId,
) -> Option<Explanation> {
    let args = commit_args(reaction, reaction.effects.commit?);
    if let Some(breach) = teller.other_than_leaders(reaction, leader) {
        let behavior = key!("behavior-commits");
        return Some(teller.though(Rule::FollowCommitIndex, behavior, &args, vec![breach]));
    }
    let text = teller.texts.with(key!("tell-learns-commit"), &args);
    Some(Explanation::by(Rule::FollowCommitIndex, text).key())
}

/// A leader committed, after this follower's answer or, where it is alone, by itself.
pub(super) fn committed(
    teller: &Teller<'_>,
    reaction: &Reaction<'_>,
    follower: Option<ServerId>,
) -> Option<Explanation> {
    let (from, to) = reaction.effects.commit?;
    let breaches = teller.breaches_of_commit(reaction);
    if !breaches.is_empty() {
        let (rule, args) = (Rule::AdvanceCommitIndex, commit_args(reaction, (from, to)));
        return Some(teller.though(rule, key!("behavior-commits"), &args, breaches));
    }
    let [server, first, last, count, applied, values] = commit_args(reaction, (from, to));
    let Some(follower) = follower else {
        let args = [server, first, last, count, applied, values];
        let text = teller.texts.with(key!("tell-commits-alone"), &args);
        return Some(Explanation::by(Rule::AdvanceCommitIndex, text).key());
    };
    let term = reaction.effects.applied.last().map_or(0, |(id, _)| id.term);
    let older = reaction.effects.applied.iter().any(|(id, _)| id.term < term);
    let key = match older {
        true => key!("tell-commits-older"),
        false if teller.was_joint(reaction.server) => key!("tell-commits-joint"),
        false => key!("tell-commits"),
    };
    let follower = ("follower", follower.into());
    let args = [server, first, last, count, applied, values, follower, ("term", term.into())];
    Some(Explanation::by(Rule::AdvanceCommitIndex, teller.texts.with(key, &args)).key())
}
