//! Explanations for events that are not a server's response to an input: faults, network events,
//! changed settings and safety violations.

use cluster::{
    ClientEvent, Cluster, Command, DiskEvent, Envelope, EnvelopeId, Event, EventKind, Loss,
    NetworkEvent, OperatorEvent, Property, ReadEvent, ServerEvent, Violation,
};
use diagnosis::Side;
use diagnosis::held_voters;
use raft::{BreakableRule, Micros, Persistent, Rule, ServerId, ServerSet, Term};
use text::{Key, key};

use super::{disk, settings};
use crate::context::narrator::Narrator;
use crate::errors::commands;
use crate::explanation::Explanation;
use crate::format::{join_sentences, message_args, ms, server_or_nobody, servers};
use crate::values::values;

/// Explains an external event. `step` holds all the events of the simulation step, including
/// `event`. Returns `None` if the event is covered by the explanation of a server's response.
pub(crate) fn explain(
    narrator: &Narrator<'_>,
    event: &Event,
    step: &[Event],
) -> Option<Explanation> {
    match &event.kind {
        EventKind::Network(event) => network(narrator, event),
        EventKind::Operator(event) => operator(narrator, event, step),
        EventKind::Client(event) => client(narrator, event),
        EventKind::Violated(violation) => Some(violated(narrator, violation)),
        EventKind::Server(ServerEvent::Disk(server, _)) if is_wiped(*server, step) => None,
        EventKind::Server(ServerEvent::Disk(server, disk_event)) => {
            Some(disk::explain_event(narrator, *server, *disk_event))
        }
        EventKind::Server(_) => None,
    }
}

fn network(narrator: &Narrator<'_>, event: &NetworkEvent) -> Option<Explanation> {
    let texts = narrator.texts;
    match event {
        NetworkEvent::Lost(envelope, loss) => Some(lost(narrator, envelope, *loss)),
        NetworkEvent::Sent(envelope) => Some(
            Explanation::new(texts.with(key!("event-forged"), &message_args(envelope))).notable(),
        ),
        NetworkEvent::Duplicated(envelope, _) => duplicated(narrator, *envelope),
        NetworkEvent::Delivered(_) | NetworkEvent::Overflow(..) => None,
    }
}

fn operator(narrator: &Narrator<'_>, event: &OperatorEvent, step: &[Event]) -> Option<Explanation> {
    let texts = narrator.texts;
    let about_server = |key: Key, server: ServerId| {
        Explanation::new(texts.with(key, &[("server", server.into())])).about(server).notable()
    };
    let wiped = |server: ServerId, of_voter: Key, of_other: Key| {
        let is_voter = narrator.before.is_some_and(|before| before.members().contains(server));
        Some(about_server(if is_voter { of_voter } else { of_other }, server))
    };
    match event {
        // Wiping a running server crashes and restarts it, and one sentence covers all three events.
        OperatorEvent::Crashed(server) if is_wiped(*server, step) => {
            wiped(*server, key!("event-wiped-running-voter"), key!("event-wiped-running"))
        }
        OperatorEvent::Restarted(server) | OperatorEvent::Wiped(server)
            if is_wiped(*server, step) =>
        {
            None
        }
        OperatorEvent::Crashed(server) => Some(crashed(narrator, *server, step)),
        OperatorEvent::Restarted(server) => restarted(narrator, *server),
        OperatorEvent::Paused(server) => Some(about_server(key!("event-paused"), *server)),
        OperatorEvent::Resumed(server) => Some(about_server(key!("event-resumed"), *server)),
        OperatorEvent::Set(change) => {
            Some(Explanation::new(settings::describe(narrator, change)).notable())
        }
        OperatorEvent::TimerSet(server, in_us) => Some(timer_set(narrator, *server, *in_us)),
        OperatorEvent::Split(sides) => {
            joined_side(narrator, sides).or_else(|| Some(partitioned(narrator, sides)))
        }
        OperatorEvent::Cut(from, to) => {
            let args = [("from", (*from).into()), ("to", (*to).into())];
            let is_mutual = narrator.before.is_some_and(|it| it.network().is_link_cut(*to, *from));
            let key = if is_mutual { key!("event-cut-both") } else { key!("event-cut") };
            Some(Explanation::new(texts.with(key, &args)).notable())
        }
        OperatorEvent::Healed => Some(Explanation::new(texts.get(key!("event-healed"))).notable()),
        OperatorEvent::LinkHealed(from, to) => {
            let args = [("from", (*from).into()), ("to", (*to).into())];
            Some(Explanation::new(texts.with(key!("event-link-healed"), &args)).notable())
        }
        OperatorEvent::Broken(rule) => Some(rule_toggled(narrator, *rule, key!("event-disabled"))),
        OperatorEvent::Restored(rule) => {
            Some(rule_toggled(narrator, *rule, key!("event-restored")))
        }
        OperatorEvent::SplittingVote(term, candidates) => {
            Some(forced_split_vote(narrator, *term, *candidates))
        }
        OperatorEvent::VoteSplit(term) => Some(split_vote_ended(narrator, *term)),
        OperatorEvent::Deviates(server, _) => Some(about_server(key!("event-deviates"), *server)),
        OperatorEvent::Wiped(server) => {
            wiped(*server, key!("event-wiped-voter"), key!("event-wiped"))
        }
        &OperatorEvent::DiskSet(server, Some((min, max))) => {
            let args =
                [("server", server.into()), ("min", ms(texts, min)), ("max", ms(texts, max))];
            let text = texts.with(key!("event-disk-set"), &args);
            Some(Explanation::new(text).about(server).notable())
        }
        OperatorEvent::DiskSet(server, None) => {
            Some(about_server(key!("event-disk-reset"), *server))
        }
        OperatorEvent::WriteWillFail(server) => {
            Some(about_server(key!("event-write-will-fail"), *server))
        }
        OperatorEvent::Booted(_)
        | OperatorEvent::Joined(_)
        | OperatorEvent::MembersRequested(..)
        | OperatorEvent::LearnerRequested(..)
        | OperatorEvent::TransferRequested(..)
        | OperatorEvent::SnapshotRequested(_) => None,
    }
}

/// Returns whether a step wiped the disk of a server that was running.
fn is_wiped(server: ServerId, step: &[Event]) -> bool {
    let has = |event| {
        step.iter()
            .any(|other| matches!(&other.kind, EventKind::Operator(found) if *found == event))
    };
    has(OperatorEvent::Wiped(server)) && has(OperatorEvent::Crashed(server))
}

fn client(narrator: &Narrator<'_>, event: &ClientEvent) -> Option<Explanation> {
    let texts = narrator.texts;
    match event {
        ClientEvent::Unanswered(_, server, value) => {
            let args = [("server", (*server).into()), values(&[*value]).arg(texts)];
            Some(
                Explanation::new(texts.with(key!("event-unanswered"), &args))
                    .about(*server)
                    .notable(),
            )
        }
        ClientEvent::Read(_, server, ReadEvent::Unanswered) => {
            Some(super::client::read_unanswered(narrator, *server))
        }
        _ => None,
    }
}

fn lost(narrator: &Narrator<'_>, envelope: &Envelope, loss: Loss) -> Explanation {
    let key = match loss {
        Loss::Random => key!("event-lost-at-random"),
        Loss::Partition => key!("event-lost-at-partition"),
        Loss::ReceiverCrashed => key!("event-lost-receiver-crashed"),
        Loss::Dropped => key!("event-lost-dropped"),
    };
    let mut args = message_args(envelope).to_vec();
    if let Some(group) = narrator.group.filter(|it| it.steps > 1) {
        let receivers = servers(narrator.texts, group.receivers);
        args.extend([("subjects", "several".into()), ("servers", receivers.into())]);
    }
    let line = Explanation::new(narrator.texts.with(key, &args));
    // A message that the user dropped is notable. Random loss is routine.
    if loss == Loss::Dropped { line.notable() } else { line }
}

fn duplicated(narrator: &Narrator<'_>, envelope: EnvelopeId) -> Option<Explanation> {
    let original = narrator.before?.network().envelope(envelope)?;
    Some(
        Explanation::new(narrator.texts.with(key!("event-duplicated"), &message_args(original)))
            .notable(),
    )
}

fn crashed(narrator: &Narrator<'_>, server: ServerId, step: &[Event]) -> Explanation {
    let args = [("server", server.into())];
    if let Some(violation) = narrator.lost_vote(server) {
        let key = key!("behavior-loses-vote");
        return narrator.explain_violations(Rule::Start, key, &args, vec![violation]).about(server);
    }
    super::side_effects::crash_with_pending_change(narrator, server).unwrap_or_else(|| {
        // If the crash loses data, a separate explanation reports the loss. In that case, choose
        // wording here that does not contradict it.
        let loses_data = step.iter().any(|event| {
            matches!(event.kind, EventKind::Server(ServerEvent::Disk(id, DiskEvent::Lost(_))) if id == server)
        });
        let key = if loses_data { key!("event-crashed-losing-data") } else { key!("event-crashed") };
        Explanation::new(narrator.texts.with(key, &args)).about(server).notable()
    })
}

fn restarted(narrator: &Narrator<'_>, server: ServerId) -> Option<Explanation> {
    let persistent = narrator.before?.node(server)?.persistent();
    let args = [
        ("server", server.into()),
        ("term", persistent.current_term.into()),
        ("voted", server_or_nobody(persistent.voted_for)),
        ("count", persistent.log.last_index().into()),
    ];
    let started = narrator.texts.with(key!("event-restarted"), &args);
    let commit = match &persistent.snapshot {
        None => narrator.texts.with(key!("event-restarted-forgot"), &args),
        Some(snapshot) => {
            let commit = [("commit", snapshot.last.index.into())];
            narrator.texts.with(key!("event-restarted-snapshot"), &commit)
        }
    };
    let text = join_sentences(narrator.texts, started, commit);
    let is_usual = persistent.snapshot.is_none() && keeps_data(narrator.before?, persistent);
    let brief = is_usual.then(|| narrator.texts.with(key!("narration-restarted"), &args));
    Some(Explanation { brief, ..Explanation::for_rule(Rule::Start, text).about(server).notable() })
}

/// Returns whether servers persist what they must, and this `state` may not be that of a wiped disk.
fn keeps_data(cluster: &Cluster, state: &Persistent) -> bool {
    let settings = cluster.settings();
    let rules = [BreakableRule::PersistVote, BreakableRule::PersistLog];
    !rules.into_iter().any(|rule| settings.raft.broken.contains(rule))
        && settings.disk_lies.is_empty()
        && (state.current_term > 0 || cluster.is_within_fault_model())
}

/// Explains that a rule was disabled or restored.
fn rule_toggled(narrator: &Narrator<'_>, rule: BreakableRule, key: Key) -> Explanation {
    let (requirement, instead) = commands::rule_sentences(narrator.texts, rule);
    let args = [
        ("rule", commands::rule_name(narrator.texts, rule).into()),
        ("demand", requirement.into()),
        ("instead", instead.into()),
    ];
    Explanation::new(narrator.texts.with(key, &args)).section(rule.section()).notable()
}

fn timer_set(narrator: &Narrator<'_>, server: ServerId, in_us: Micros) -> Explanation {
    let args = [("server", server.into()), ("ms", ms(narrator.texts, in_us))];
    Explanation::new(narrator.texts.with(key!("event-timer-set"), &args)).about(server).notable()
}

/// Explains that a term ended without a leader. If randomized timeouts are disabled, the text warns
/// that the next election may also end in a split vote.
fn split_vote_ended(narrator: &Narrator<'_>, term: Term) -> Explanation {
    let rule = BreakableRule::RandomTimeouts;
    let is_disabled = narrator.is_disabled(rule);
    let key = if is_disabled { key!("event-vote-split-again") } else { key!("event-vote-split") };
    let text = narrator.texts.with(key, &[("term", term.into())]);
    let violated_rules = is_disabled.then_some(rule).into_iter().collect();
    Explanation { violated_rules, ..Explanation::new(text).section("§5.2").notable() }
}

fn partitioned(narrator: &Narrator<'_>, sides: &[ServerSet]) -> Explanation {
    let side_names: Vec<String> = sides.iter().map(ToString::to_string).collect();
    let rule = BreakableRule::Majority;
    if narrator.is_disabled(rule) {
        let text = narrator
            .texts
            .with(key!("event-split-half"), &[("sides", side_names.join(" | ").into())]);
        return Explanation {
            violated_rules: [rule].into_iter().collect(),
            ..Explanation::new(text).notable()
        };
    }
    let majority = majority_side(narrator.before, sides);
    if sides.iter().filter(|side| !side.intersection(majority).is_empty()).count() > 1 {
        let args = [("sides", side_names.join(" | ").into())];
        return Explanation::new(narrator.texts.with(key!("event-split-disputed"), &args))
            .notable();
    }
    let is_joint = narrator.before.is_some_and(|before| before.configuration().is_joint());
    let is_usual = !majority.is_empty() && !is_joint;
    let brief = is_usual.then(|| narrator.texts.get(key!("narration-partitioned")));
    let majority =
        if majority.is_empty() { "none".into() } else { servers(narrator.texts, majority) };
    let text = narrator.texts.with(key!("event-split"), &[("majority", majority.into())]);
    Explanation { brief, ..Explanation::new(text).notable() }
}

/// Explains a partition that only puts new servers, which had no side yet, on the leader's side.
fn joined_side(narrator: &Narrator<'_>, sides: &[ServerSet]) -> Option<Explanation> {
    let before = narrator.before?;
    let leader = before.leader()?;
    let old = before.network().sides();
    let new_servers = old.iter().copied().fold(before.servers(), ServerSet::difference);
    let extended =
        old.iter().map(|it| if it.contains(leader) { it.union(new_servers) } else { *it });
    (!new_servers.is_empty() && extended.eq(sides.iter().copied())).then(|| {
        let args =
            [("server", leader.into()), ("newcomers", servers(narrator.texts, new_servers).into())];
        Explanation::new(narrator.texts.with(key!("event-joins-side"), &args)).notable()
    })
}

/// Returns the running servers on the side of a new partition that has a majority. If the cluster
/// is unknown, we assume that every server is a running voter.
fn majority_side(before: Option<&Cluster>, sides: &[ServerSet]) -> ServerSet {
    let Some(mut cluster) = before.cloned() else {
        let all = sides.iter().copied().fold(ServerSet::default(), ServerSet::union);
        return sides.iter().copied().find(|side| side.len() >= all.majority()).unwrap_or_default();
    };
    // The command has succeeded on this cluster before.
    let _ = cluster.apply(&Command::Split(sides.to_vec()), &mut Vec::new());
    let sides = sides.iter().map(|side| Side::new(&cluster, *side));
    let up = sides.filter(|side| side.count.is_majority()).flat_map(|side| side.up.iter());
    let is_learner =
        |id| cluster.node(id).is_some_and(|node| node.configuration().learners().contains(id));
    up.filter(|id| !is_learner(*id)).collect()
}

fn forced_split_vote(narrator: &Narrator<'_>, term: Term, candidates: ServerSet) -> Explanation {
    // Only the cluster after the command knows how the requests are delayed.
    let mut after = narrator.before.cloned();
    after.take_if(|cluster| cluster.apply(&Command::SplitVote, &mut Vec::new()).is_err());
    let held = after.as_ref().map_or_default(held_voters);
    let plan = after.as_ref().and_then(Cluster::split_vote);
    let is_ordered = plan.is_some_and(|plan| plan.first_candidate.iter().any(Option::is_some));
    let delays = match narrator.before {
        _ if !held.is_empty() => "held",
        Some(before) if is_ordered && before.may_elect_despite_a_tie() => "winnable",
        _ if is_ordered => "ordered",
        _ => "none",
    };
    let args = [
        ("term", term.into()),
        ("servers", servers(narrator.texts, candidates).into()),
        ("count", candidates.len().into()),
        ("delays", delays.into()),
        ("held", servers(narrator.texts, held).into()),
    ];
    let has_pre_vote = narrator.before.is_some_and(|before| before.settings().raft.pre_vote);
    let key = if has_pre_vote { key!("event-splitting-pre-vote") } else { key!("event-splitting") };
    let delays_requests = !has_pre_vote && delays != "none";
    let brief = delays_requests.then(|| narrator.texts.with(key!("narration-splitting"), &args));
    let line = Explanation::new(narrator.texts.with(key, &args)).section("§5.2").notable();
    Explanation { brief, ..line }
}

fn violated(narrator: &Narrator<'_>, violation: &Violation) -> Explanation {
    let violation_text = commands::violation(narrator.texts, violation);
    let text = narrator.texts.with(key!("event-violated"), &[("violation", violation_text.into())]);
    Explanation::new(text).section(section(violation.property())).notable()
}

fn section(property: Property) -> &'static str {
    match property {
        Property::ElectionSafety => "§5.2",
        Property::LeaderAppendOnly | Property::LogMatching => "§5.3",
        Property::LeaderCompleteness => "§5.4",
        Property::StateMachineSafety => "§5.4.3",
        Property::ExactlyOnce | Property::Linearizability => "§8",
    }
}
