//! Explanations for committing and applying entries (§5.3, §5.4.2).

use cluster::Node;
use raft::{Index, Payload, Rule, ServerId};
use text::{Arg, key};

use crate::context::disabled_rules::has_entry;
use crate::context::narrator::Narrator;
use crate::context::reaction::Reaction;
use crate::explanation::Explanation;
use crate::format::list;
use crate::values::entry_values;

/// The number of separate index ranges that fit in a sentence.
const MAX_RANGES: usize = 3;

/// Returns the arguments for a sentence about a commit. It names the applied values with their own
/// indexes, which leaves out skipped duplicates. If there are only no-ops, or if they are too
/// scattered, it names all committed indexes instead.
fn commit_args(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    (from, to): (Index, Index),
) -> Vec<(&'static str, Arg)> {
    let earlier = narrator.applied_earlier(reaction.server);
    let latest = reaction.effects.applied.iter().filter(|(id, _)| id.index > from);
    let mut applied: Vec<_> = earlier.iter().chain(latest).collect();
    let runs = applied.chunk_by(|a, b| a.0.index + 1 == b.0.index);
    let mut ranges: Vec<_> = runs.map(|it| (it[0].0.index, it[it.len() - 1].0.index)).collect();
    if ranges.len() > MAX_RANGES || applied.iter().all(|(_, payload)| *payload == Payload::NoOp) {
        applied.clear();
        ranges = vec![(earlier.first().map_or(from + 1, |it| it.0.index), to)];
    }
    let count: Index = ranges.iter().map(|(first, last)| last + 1 - first).sum();
    let range = |(first, last): (Index, Index)| match first == last {
        true => first.to_string(),
        false => format!("{first}–{last}"),
    };
    vec![
        ("server", reaction.server.into()),
        ("last", to.into()),
        ("count", count.into()),
        ("index", list(narrator.texts, ranges.into_iter().map(range)).into()),
        ("applied", applied.len().into()),
        entry_values(applied).arg(narrator.texts),
    ]
}

/// Explains that a follower learned the leader's commit index. The sentence says what the follower
/// does, and not that the entries are committed, because it may have been misled.
pub(crate) fn follower_commit(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    leader: ServerId,
) -> Option<Explanation> {
    let mut args = commit_args(narrator, reaction, reaction.effects.commit?);
    if let Some(violation) = narrator.diverged_from_leader(reaction, leader) {
        let behavior = key!("behavior-applies");
        return Some(narrator.explain_violations(
            Rule::FollowCommitIndex,
            behavior,
            &args,
            vec![violation],
        ));
    }
    let key = if reaction.effects.applied.iter().any(|(_, payload)| payload.members().is_some()) {
        args.push(("entries", "configuration".into()));
        key!("event-marks-committed")
    } else if args.contains(&("applied", 0_usize.into())) {
        key!("event-marks-committed")
    } else {
        key!("event-learns-commit")
    };
    let text = narrator.for_receivers(key, &args);
    Some(Explanation::for_rule(Rule::FollowCommitIndex, text).notable())
}

/// Explains a leader's commit. `follower` is the server whose reply completed the majority, or
/// `None` if the leader needed no reply.
pub(crate) fn leader_commit(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    follower: Option<ServerId>,
) -> Option<Explanation> {
    let (rule, effects) = (Rule::AdvanceCommitIndex, &reaction.effects);
    let (known, to) = effects.commit?;
    let violations = narrator.commit_violations(reaction);
    if !violations.is_empty() {
        let args = commit_args(narrator, reaction, (known, to));
        return Some(narrator.explain_violations(
            rule,
            key!("behavior-commits"),
            &args,
            violations,
        ));
    }
    let applied = effects.applied.iter().map(|(id, _)| *id);
    let entries = applied.chain(effects.skipped.iter().map(|(id, _)| *id));
    // A new leader's `commitIndex` also passes the entries that its predecessor has committed.
    let inherited = entries.clone().filter(|id| id.index < to && narrator.was_committed(*id));
    let from = inherited.map(|id| id.index).max().unwrap_or(known);
    let mut args = commit_args(narrator, reaction, (from, to));
    let earlier = narrator.applied_earlier(reaction.server).iter().map(|(id, _)| *id);
    let mut terms = earlier.chain(entries.filter(|id| id.index > from)).map(|id| id.term);
    let term = terms.clone().max().unwrap_or(0);
    let key = match follower {
        None => key!("event-commits-alone"),
        Some(_) if is_misled(narrator, reaction) => key!("event-commits-misled"),
        Some(_) if narrator.was_joint(reaction.server) => key!("event-commits-joint"),
        Some(_) if terms.any(|it| it < term) => key!("event-commits-older"),
        Some(_) if from > known => key!("event-commits-own"),
        Some(_) => key!("event-commits"),
    };
    args.push(("term", term.into()));
    args.extend(follower.map(|it| ("follower", it.into())));
    Some(Explanation::for_rule(rule, narrator.texts.with(key, &args)).notable())
}

/// Returns whether a leader commits an entry that no majority stores, because a reply was false or
/// a disk has lost its copy or never wrote it.
fn is_misled(narrator: &Narrator<'_>, reaction: &Reaction<'_>) -> bool {
    let (Some(before), Some(leader), Some((entry, _))) =
        (narrator.before, narrator.node(reaction.server), reaction.effects.applied.last())
    else {
        return false;
    };
    let is_unwritten = |id| {
        before.settings().disk_lies.contains(id)
            && before.disk(id).is_some_and(|disk| disk.log.last_index() < entry.index)
    };
    let stores = |node: &&Node| has_entry(node, *entry) && !is_unwritten(node.id());
    let holders = before.nodes().iter().filter(stores).map(Node::id);
    !before.is_within_fault_model()
        && !leader.configuration().has_quorum(holders.collect(), before.settings().raft.broken)
}

/// Explains that a leader does not commit an entry from an earlier term (§5.4.2).
pub(crate) fn held_back(narrator: &Narrator<'_>, reaction: &Reaction<'_>) -> Option<Explanation> {
    let (id, term) = reaction.effects.deferred_commit?;
    let too_few = narrator.too_few_replicas(reaction, id);
    let args = [
        ("server", reaction.server.into()),
        ("id", narrator.entry(id)),
        ("term", term.into()),
        ("held", if too_few.is_some() { "few" } else { "most" }.into()),
    ];
    let text = narrator.texts.with(key!("event-holds-back"), &args);
    let violated_rules = too_few.iter().map(|violation| violation.rule).collect();
    Some(Explanation {
        violated_rules,
        ..Explanation::for_rule(Rule::CurrentTermOnly, text).notable()
    })
}
