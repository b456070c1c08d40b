//! Explains what a step of a walkthrough means. The narration says what happened in it.

use std::rc::Rc;

use app_state::AppState;
use cluster::history::RecordedStep;
use cluster::{
    ClientEvent, Cluster, Event, EventKind, NetworkEvent, Node, OperatorEvent, Property, Violation,
};
use raft::{BreakableRule, BrokenRules, EntryId, ServerSet};
use text::{Arg, Texts, key};

use super::outline::{Frame, Outline};

/// Joins the text that `word` gives for each of the rules.
pub(super) fn list(
    rules: BrokenRules,
    separator: &str,
    word: impl Fn(BreakableRule) -> String,
) -> String {
    rules.iter().map(word).collect::<Vec<_>>().join(separator)
}

/// Returns the note about the rule, if the frame is the start or the step at which the rule matters.
pub(super) fn rule_note(texts: &Texts, outline: &Outline, frame: Frame) -> Option<String> {
    let statement = list(outline.acting, " ", |rule| explain::rule_sentences(texts, rule).0);
    if frame.step == 0 {
        return Some(list(outline.rules, " ", |rule| explain::rule_sentences(texts, rule).1));
    }
    let key = if frame.has_rule { key!("walkthrough-acts") } else { key!("walkthrough-would-act") };
    frame.is_difference.then(|| texts.with(key, &[("statement", statement.into())]))
}

/// Returns what a violation or the last frame of a part shows: what was lost, or what the rule has saved.
pub(super) fn conclusion(
    texts: &Texts,
    outline: &Outline,
    frame: Frame,
    cluster: &Cluster,
) -> String {
    let is_about_liveness =
        outline.property.is_none() && outline.rules.contains(BreakableRule::RandomTimeouts);
    let key = match (cluster.violation(), outline.property) {
        (Some(&Violation::LeaderLacks { id, .. }), _) if frame.is_overwrite => {
            return loss(texts, id, cluster);
        }
        (Some(violation), _) => return damage(texts, violation, cluster),
        _ if is_about_liveness && frame.has_rule && cluster.leader().is_some() => {
            key!("walkthrough-saved-liveness")
        }
        _ if is_about_liveness
            && !frame.has_rule
            && outline.frames.iter().any(|other| other.has_rule) =>
        {
            key!("walkthrough-lost-liveness")
        }
        _ if !frame.has_rule => key!("walkthrough-reached"),
        (None, Some(Property::ElectionSafety)) => key!("walkthrough-saved-election"),
        (None, Some(Property::LeaderCompleteness)) if frame.is_overwrite => {
            key!("walkthrough-saved-uncommitted")
        }
        (None, Some(Property::LeaderCompleteness)) => key!("walkthrough-saved-entry"),
        (None, Some(Property::StateMachineSafety)) => key!("walkthrough-saved-state"),
        (None, Some(Property::ExactlyOnce)) => key!("walkthrough-saved-once"),
        (None, Some(Property::Linearizability)) => key!("walkthrough-saved-read"),
        (None, _) => key!("walkthrough-saved"),
    };
    texts.get(key)
}

/// Says that the leader has erased a committed entry, and names the servers that still have it. Those
/// are outside the leader's configuration.
fn loss(texts: &Texts, id: EntryId, cluster: &Cluster) -> String {
    let leader = ("leader", cluster.leader().map_or_else(|| "".into(), Arg::from));
    let has_entry = |node: &&Node| node.persistent().log.term_at(id.index) == Some(id.term);
    let holders: ServerSet = cluster.nodes().iter().filter(has_entry).map(Node::id).collect();
    let (key, subject) = match value_of(cluster, id) {
        _ if !holders.is_empty() => {
            (key!("walkthrough-erased-members"), ("index", id.index.into()))
        }
        Some(value) => (key!("walkthrough-erased-write"), ("value", value.into())),
        None => (key!("walkthrough-erased-entry"), ("index", id.index.into())),
    };
    texts.with(key, &[leader, subject, ("servers", explain::servers(texts, holders).into())])
}

/// Says what had to happen in the latest step before the leader could overwrite the entry.
pub(super) fn before_overwrite(texts: &Texts, state: &AppState, frame: Frame) -> Vec<String> {
    let line_start = state.timeline().line_start().filter(|_| frame.has_rule);
    let start = line_start.unwrap_or(state.position());
    let steps = state.past().iter().filter(|step| frame.is_overwrite && step.position >= start);
    let sentence = |event: &Event| match &event.kind {
        EventKind::Operator(OperatorEvent::Healed) => Some(texts.get(key!("walkthrough-heals"))),
        EventKind::Operator(OperatorEvent::Restarted(server) | OperatorEvent::Resumed(server)) => {
            Some(texts.with(key!("walkthrough-returns"), &[("server", (*server).into())]))
        }
        EventKind::Client(ClientEvent::Requested(_, _, value)) => {
            Some(texts.with(key!("walkthrough-writes"), &[("value", Arg::of(value))]))
        }
        _ => None,
    };
    steps.flat_map(|step| step.events.iter()).filter_map(sentence).collect()
}

/// Says what a violation means for the users of the cluster.
fn damage(texts: &Texts, violation: &Violation, cluster: &Cluster) -> String {
    match *violation {
        Violation::TwoLeaders { term, first, second } => {
            let args = [("term", term.into()), ("first", first.into()), ("second", second.into())];
            texts.with(key!("walkthrough-lost-election"), &args)
        }
        Violation::LeaderLacks { leader, id, .. } => {
            let value = value_of(cluster, id);
            let is_divided = cluster
                .nodes()
                .windows(2)
                .any(|pair| pair[0].configuration() != pair[1].configuration());
            let key = match value {
                Some(_) => key!("walkthrough-lost-write"),
                None if is_divided => key!("walkthrough-lost-members"),
                None => key!("walkthrough-lost-entry"),
            };
            let value = value.unwrap_or_default();
            texts.with(
                key,
                &[
                    ("leader", leader.into()),
                    ("index", id.index.into()),
                    ("term", id.term.into()),
                    ("value", value.into()),
                ],
            )
        }
        Violation::AppliedDifferently { first, second, index, .. } => {
            let args =
                [("first", first.into()), ("second", second.into()), ("index", index.into())];
            texts.with(key!("walkthrough-lost-state"), &args)
        }
        Violation::AppliedTwice { server, .. } => {
            texts.with(key!("walkthrough-lost-once"), &[("server", server.into())])
        }
        Violation::StaleRead { lacking, .. } => {
            texts.with(key!("walkthrough-lost-read"), &[("value", lacking.to_string().into())])
        }
        Violation::LeaderRewrote { .. } | Violation::LogsDiffer { .. } => {
            explain::violation(texts, violation)
        }
    }
}

/// Returns the client's value in a committed entry.
fn value_of(cluster: &Cluster, id: EntryId) -> Option<String> {
    let payload = cluster.safety()?.committed().nth(id.index as usize - 1)?;
    Some(payload.value()?.to_string())
}

/// Says so if the latest step delivered a message that a newer one had overtaken.
pub(super) fn late_message(texts: &Texts, state: &AppState) -> Option<String> {
    let delivered = |step: &Rc<RecordedStep>| {
        step.events.iter().find_map(|event| match &event.kind {
            EventKind::Network(NetworkEvent::Delivered(message)) => {
                Some((message.from, message.to, message.id))
            }
            _ => None,
        })
    };
    let (from, to, id) = delivered(state.timeline().latest()?)?;
    let mut earlier = state.past().iter().filter_map(delivered);
    let is_late =
        earlier.any(|(sender, receiver, other)| (sender, receiver) == (from, to) && other > id);
    is_late.then(|| texts.with(key!("walkthrough-late"), &[("from", from.into())]))
}

/// Says what survives if the latest step is a crash. Its narration is about what the crash stops.
pub(super) fn surviving_state(texts: &Texts, state: &AppState) -> Option<String> {
    state.timeline().latest()?.events.iter().find_map(|event| match event.kind {
        EventKind::Operator(OperatorEvent::Crashed(server)) => {
            Some(texts.with(key!("walkthrough-survives"), &[("server", server.into())]))
        }
        _ => None,
    })
}
