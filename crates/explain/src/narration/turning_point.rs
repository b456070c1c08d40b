//! The sentences about turning points.

use cluster::history::RecordedStep;
use cluster::{Cluster, EventKind, ServerEvent, Violation};
use diagnosis::{Report, Survivor, TurningPoint, committed_term, message_of};
use raft::{
    BreakableRule, Effect, EntryId, Micros, Payload, RoleKind, Rule, ServerId, ServerSet, Term,
};
use text::{Texts, key};

use super::outlook::{count_args, split_vote_text};
use super::stall::survivor_text;
use crate::context::narrator::Narrator;
use crate::errors::commands::violation;
use crate::explanation::{Explanation, headline_only};
use crate::format::{join_sentences, servers};
use crate::protocol::step::explain;
use crate::values::Values;

/// The space for a list of values, in characters. The line may hold two lists and another sentence.
const MAX_VALUE_CHARS: usize = 20;

/// Returns the sentence for one of a report's turning points.
pub(super) fn turning_point_line(
    texts: &Texts,
    report: &Report,
    point: &TurningPoint,
) -> Option<Explanation> {
    let (cluster, by) = (&*report.after, |id, rules: &[Rule]| step_line(texts, report, id, rules));
    let values = |all: &[Payload]| Values::of_entries(all, MAX_VALUE_CHARS);
    let names =
        |set: ServerSet| vec![("servers", servers(texts, set).into()), ("count", set.len().into())];
    let (key, args) = match point {
        TurningPoint::TimedOut(set, ..) if set.len() == 1 => {
            let rules =
                [Rule::ElectionTimeout, Rule::PreVote, Rule::CountPreVotes, Rule::TimeoutNow];
            return by(set.iter().next()?, &rules);
        }
        TurningPoint::TimedOut(set, role, term) => {
            return Some(timeouts_line(texts, &report.step, *set, *role, *term));
        }
        TurningPoint::Elected(id, term, survivor, vacancy) => {
            let line = by(*id, &[Rule::CountVotes])?;
            let winner = (*id, *term);
            return Some(with_election_remarks(texts, cluster, winner, *survivor, *vacancy, line));
        }
        TurningPoint::Defeated(id, term) => {
            (key!("narration-defeated"), vec![("server", (*id).into()), ("term", (*term).into())])
        }
        TurningPoint::SteppedDown(id, _) => {
            let rules =
                [Rule::NewerTerm, Rule::RecognizeLeader, Rule::LeaveCluster, Rule::CheckQuorum];
            return by(*id, &rules);
        }
        TurningPoint::Rejoined(id, leader, term) => {
            return Some(rejoined_line(texts, &report.step, *id, (*leader, *term)));
        }
        TurningPoint::SplitVote(split) => {
            let text = split_vote_text(texts, cluster, split, message_of(&report.step));
            return Some(Explanation::new(text));
        }
        TurningPoint::Committed(id, _) => return by(*id, &[Rule::AdvanceCommitIndex]),
        TurningPoint::CommittedEverywhere(_, applied) => {
            let last = ("server", message_of(&report.step)?.to.into());
            let count = ("count", cluster.nodes().len().into());
            let applied = values(applied);
            let args = vec![count, applied.arg(texts), applied.number_arg(), last];
            (key!("narration-committed-everywhere"), args)
        }
        TurningPoint::CommitHeldBack(id, _, None) => return by(*id, &[Rule::CurrentTermOnly]),
        TurningPoint::CommitHeldBack(id, _, Some(survivor)) => {
            return Some(Explanation::new(survivor_text(texts, *id, *survivor)));
        }
        TurningPoint::CaughtUp(id, added) => {
            let line = by(*id, &[Rule::ChangeMembers, Rule::ChangeOneServer])?;
            let cause = texts.with(key!("narration-caught-up"), &names(*added));
            return Some(with_cause(texts, cause, line));
        }
        TurningPoint::MembersCommitted { voters, added, count } => {
            let mut args = names(*added);
            args.push(("voters", servers(texts, *voters).into()));
            (key!("narration-members-committed"), [&args, &count_args(*count)[..]].concat())
        }
        TurningPoint::Overwritten { old, new, .. } if is_needless(cluster, old, new) => {
            return None;
        }
        TurningPoint::Overwritten { servers, index, old, new, was_committed } => {
            let committed = ("committed", if *was_committed { "yes" } else { "no" }.into());
            let (old, index) = (values(old), ("index", (*index).into()));
            let new = ("new", values(new).quoted(texts).into());
            let change =
                vec![("old", old.quoted(texts).into()), old.number_arg(), new, index, committed];
            (key!("narration-overwrites"), [names(*servers), change].concat())
        }
        TurningPoint::Violation => return Some(Explanation::new(violation_text(texts, cluster))),
    };
    Some(Explanation::new(texts.with(key, &args)))
}

/// Returns the sentence about a former leader that has heard from the leader of a later term.
fn rejoined_line(
    texts: &Texts,
    step: &RecordedStep,
    id: ServerId,
    (leader, term): (ServerId, Term),
) -> Explanation {
    let commit = if applied_in(step).next().is_some() { "learned" } else { "unchanged" };
    let args = [
        ("server", id.into()),
        ("leader", leader.into()),
        ("term", term.into()),
        ("commit", commit.into()),
    ];
    Explanation::new(texts.with(key!("narration-rejoined"), &args))
}

/// Returns the sentence about several servers that start an election or a pre-vote in `term`.
fn timeouts_line(
    texts: &Texts,
    step: &RecordedStep,
    set: ServerSet,
    role: RoleKind,
    term: Term,
) -> Explanation {
    let (key, term) = match role {
        RoleKind::PreCandidate => (key!("narration-pre-votes"), term + 1),
        _ => (key!("narration-timeouts"), term),
    };
    let leader = diagnosis::missed_leader(&step.before, set, term);
    let cause = match (message_of(step), leader) {
        (Some(_), _) => "message",
        (None, Some(_)) => "loss",
        (None, None) => "timer",
    };
    let args = [
        ("servers", servers(texts, set).into()),
        ("term", term.into()),
        ("cause", cause.into()),
        ("leader", leader.map_or_default(|id| id.to_string()).into()),
    ];
    Explanation::new(texts.with(key, &args))
}

/// Returns whether entries were deleted without a conflict. Only a disabled rule does that, and its
/// sentence says so.
fn is_needless(cluster: &Cluster, old: &[Payload], new: &[Payload]) -> bool {
    let is_disabled =
        cluster.settings().raft.broken.contains(BreakableRule::TruncateOnlyOnConflict);
    new.is_empty() || (is_disabled && old.first() == new.first())
}

/// Returns the sentence about the safety property that a cluster has violated.
pub(super) fn violation_text(texts: &Texts, cluster: &Cluster) -> String {
    let found = cluster.violation().map(|found| violation(texts, found));
    let text =
        texts.with(key!("event-violated"), &[("violation", found.unwrap_or_default().into())]);
    let Some(value) = write_after_missing_entry(cluster) else { return text };
    let loss = texts.with(key!("narration-lacks-write"), &[("value", value.into())]);
    join_sentences(texts, text, loss)
}

/// Returns the first committed write that a leader lacks, if the violation names only an entry that
/// means nothing to a client, such as a no-op.
fn write_after_missing_entry(cluster: &Cluster) -> Option<String> {
    let Violation::LeaderLacks { id, .. } = cluster.violation()? else { return None };
    let mut missing = cluster.safety()?.committed().skip(id.index as usize - 1);
    if missing.next()?.value().is_some() {
        return None;
    }
    missing.find_map(|payload| payload.value().map(ToString::to_string))
}

/// Returns the last explanation in a report's steps in which a server acts on one of `rules`.
fn step_line(texts: &Texts, report: &Report, id: ServerId, rules: &[Rule]) -> Option<Explanation> {
    let is_wanted = |line: &Explanation| {
        line.is_notable
            && line.server == Some(id)
            && line.rule.is_some_and(|it| rules.contains(&it))
    };
    let (mut found, mut applied) = (None, Vec::new());
    for step in &report.steps {
        let earlier_commits = Some((id, &applied[..]));
        let narrator = Narrator { earlier_commits, ..Narrator::new(texts, Some(&step.before)) };
        if let Some(line) = explain(narrator, &step.events).into_iter().find(is_wanted) {
            found = Some(line);
            let is_new = |id: EntryId| committed_term(&step.before, id.index) != Some(id.term);
            applied.extend(applied_in(step).filter(|(id, _)| is_new(*id)));
        }
    }
    found
}

fn applied_in(step: &RecordedStep) -> impl Iterator<Item = (EntryId, Payload)> {
    step.events.iter().filter_map(|event| match &event.kind {
        EventKind::Server(ServerEvent::Effect(_, effect)) => match effect.effect {
            Effect::Applied { id, payload } => Some((id, payload)),
            _ => None,
        },
        _ => None,
    })
}

/// Adds to the `line` about an election that the winner appends a no-op, for how long no server led,
/// and that an earlier leader remains or else that its last write survived.
fn with_election_remarks(
    texts: &Texts,
    cluster: &Cluster,
    (winner, term): (ServerId, Term),
    survivor: Option<Survivor>,
    vacancy: Option<Micros>,
    line: Explanation,
) -> Explanation {
    let mut predecessor = match cluster.leaders().find(|leader| leader.current_term() < term) {
        Some(old) => {
            let args = [("other", old.id().into()), ("old", old.current_term().into())];
            Some(texts.with(key!("narration-still-leads"), &args))
        }
        None => survivor.map(|write| {
            texts.with(
                key!("narration-write-survived"),
                &[("value", write.value.to_string().into())],
            )
        }),
    };
    let last = cluster.node(winner).and_then(|node| node.persistent().log.iter().next_back());
    let has_no_op =
        last.is_some_and(|(id, entry)| id.term == term && entry.payload == Payload::NoOp);
    let mut text = line.text;
    if has_no_op && line.violated_rules.is_empty() {
        // The line has no room for three sentences with their reasons.
        let election = if predecessor.is_some() { headline_only(text) } else { text };
        text = join_sentences(texts, election, texts.get(key!("narration-no-op")));
    }
    // While messages are held, a whole election can take no time.
    if let Some(ms) = vacancy.map(|span| (span + 500) / 1_000).filter(|ms| *ms > 0) {
        let remark = texts.with(key!("narration-vacancy"), &[("ms", ms.into())]);
        text = join_sentences(texts, text, remark);
        if has_no_op {
            // Four sentences leave no room for any reason.
            predecessor = predecessor.map(headline_only);
        }
    }
    if let Some(remark) = predecessor {
        text = join_sentences(texts, text, remark);
    }
    Explanation { text, ..line }
}

/// Puts `cause` before a sentence, unless Raft forbids its event, which then keeps the headline.
fn with_cause(texts: &Texts, cause: String, line: Explanation) -> Explanation {
    if !line.violated_rules.is_empty() {
        return line;
    }
    Explanation { text: join_sentences(texts, cause, line.text), ..line }
}
