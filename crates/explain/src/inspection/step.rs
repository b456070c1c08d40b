//! Builds the contents of the step inspector for a simulation step or for a message in flight.

use std::rc::Rc;

use cluster::history::RecordedStep;
use cluster::{
    Cluster, DiskEvent, Envelope, Event, EventKind, Fate, Loss, NetworkEvent, Node, OperatorEvent,
    ServerEvent,
};
use diagnosis::{OutcomeKind, Report, message_of};
use raft::{Message, Rule, Server, ServerId, Timer};
use text::{Texts, key};

use super::checklist::Checklist;
use super::condition::Condition;
use super::report::{Check, Field, Inspection, Verdict};
use super::{fields, outcome};
use crate::context::narrator::Narrator;
use crate::context::reaction::{self, Cause, Reaction, StepPart};
use crate::explanation::Explanation;
use crate::format::{capitalized, join_sentences, servers};
use crate::protocol::rejection;
use crate::protocol::step::explain_step_with_state;

/// Returns the inspector's contents for a message that is still in flight, including its fields.
#[must_use]
pub fn inspect_message(texts: &Texts, cluster: &Cluster, envelope: &Envelope) -> Inspection {
    let invitation = || texts.with(key!("step-not-delivered"), &[("server", envelope.to.into())]);
    Inspection {
        remark: crossing_remark(texts, cluster, envelope).unwrap_or_else(invitation),
        ..message_inspection(texts, envelope)
    }
}

/// Explains why a message arrives although its link is blocked, if that is the case.
fn crossing_remark(texts: &Texts, cluster: &Cluster, envelope: &Envelope) -> Option<String> {
    let is_blocked = cluster.network().is_cut(envelope.from, envelope.to);
    (is_blocked && envelope.fate == Fate::Arrives).then(|| texts.get(key!("step-past-the-cut")))
}

/// Explains why a server that has a leader answers a vote request despite leader stickiness.
fn forced_remark(texts: &Texts, server: &Server, envelope: &Envelope) -> Option<String> {
    let Message::RequestVote(request) = envelope.message else { return None };
    let has_leader = server.is_leader() || server.known_leader().is_some();
    let is_challenge = has_leader && request.term > server.current_term();
    (is_challenge && request.forced && server.config().leader_stickiness)
        .then(|| texts.get(key!("step-forced-election")))
}

/// Returns the checks and the result of a step. `before` is the cluster's state just before the
/// step.
#[must_use]
pub fn inspect_step(texts: &Texts, before: &Cluster, events: &[Event]) -> Inspection {
    let narrator = Narrator::new(texts, Some(before));
    let parts = reaction::parts(events);
    let lines = explain_step_with_state(texts, before, events);
    // A client that is redirected contacts several servers in one step. We inspect the last server,
    // because it determines the outcome.
    let last_reaction = parts.iter().rev().find_map(|part| match part {
        StepPart::Reaction(reaction) => Some(reaction),
        StepPart::External(_) => None,
    });
    let inspection = match parts.first() {
        Some(StepPart::Reaction(_)) => last_reaction
            .and_then(|reaction| reaction_inspection(&narrator, reaction, events, &lines)),
        Some(StepPart::External(Event {
            kind: EventKind::Network(NetworkEvent::Lost(envelope, loss)),
            ..
        })) => Some(loss_inspection(texts, envelope, *loss)),
        // The first explanation already names the candidates.
        Some(StepPart::External(Event {
            kind: EventKind::Operator(OperatorEvent::SplittingVote(..)),
            ..
        })) => Some(command_inspection(texts, &lines[..1])),
        _ => None,
    };
    inspection.unwrap_or_else(|| command_inspection(texts, &lines))
}

/// Inspects the main step of a report. If several messages had the same outcome, the result also names
/// the other servers.
#[must_use]
pub fn inspect_report(texts: &Texts, report: &Report) -> Inspection {
    // A sentence about several commits names the reply that completed the last one.
    let commits = |step: &&Rc<RecordedStep>| {
        step.events.iter().any(|event| {
            matches!(&event.kind, EventKind::Server(ServerEvent::Effect(_, effect)) if effect.rule == Rule::AdvanceCommitIndex)
        })
    };
    let last_commit = report.steps.iter().rfind(commits).filter(|_| commits(&&report.step));
    let step = last_commit.unwrap_or(&report.step);
    let mut inspection = inspect_step(texts, &step.before, &step.events);
    let group = report.outcomes.first().filter(|it| {
        report.turning_points.is_empty() && it.steps > 1 && !matches!(it.kind, OutcomeKind::Lost(_))
    });
    if let Some((group, shown)) = group.zip(message_of(&report.step)) {
        let others = group.receivers.union(group.senders).without(shown.from).without(shown.to);
        if !others.is_empty() {
            let args =
                [("first", inspection.result.into()), ("servers", servers(texts, others).into())];
            inspection.result = texts.with(key!("step-result-likewise"), &args);
        }
    }
    inspection
}

fn message_inspection(texts: &Texts, envelope: &Envelope) -> Inspection {
    Inspection {
        title: fields::title(texts, envelope),
        fields: fields::fields(&envelope.message),
        ..Inspection::default()
    }
}

fn loss_inspection(texts: &Texts, envelope: &Envelope, loss: Loss) -> Inspection {
    let loss = match loss {
        Loss::Random => "chance",
        Loss::Partition => "partition",
        Loss::ReceiverCrashed => "crash",
        Loss::Dropped => "dropped",
    };
    let args = [("server", envelope.to.into()), ("loss", loss.into())];
    Inspection {
        checks: vec![failure(
            texts,
            Condition::Delivered,
            texts.with(key!("step-value-loss"), &args),
        )],
        result: texts.with(key!("step-result-lost"), &args),
        ..message_inspection(texts, envelope)
    }
}

fn failure(texts: &Texts, condition: Condition, values: String) -> Check {
    let finding = texts.get(condition.key(false));
    Check { condition, finding, values, verdict: Verdict::Failed, is_deciding: true }
}

/// Builds an inspection from a step's explanations. This is for steps that have no checks, such as
/// a crash or a partition.
fn command_inspection(texts: &Texts, lines: &[Explanation]) -> Inspection {
    let Some((first, rest)) = lines.split_first() else { return Inspection::default() };
    let (headline, reason) = first.headline_and_reason();
    let join = |all, line: &Explanation| join_sentences(texts, all, line.text.clone());
    Inspection {
        title: headline.trim_end_matches([':', '.', '：', '。']).to_owned(),
        section: first.section,
        remark: rest.iter().fold(capitalized(&reason), join).trim_start().to_owned(),
        ..Inspection::default()
    }
}

/// Inspects a server's reaction to an input. Returns `None` for an operator's request, such as a
/// membership change, because no checks are listed for those.
fn reaction_inspection(
    narrator: &Narrator<'_>,
    reaction: &Reaction<'_>,
    events: &[Event],
    lines: &[Explanation],
) -> Option<Inspection> {
    let mut inspection = cause_inspection(narrator.texts, reaction)?;
    match narrator.node(reaction.server).and_then(Node::up) {
        Some(server) => {
            let mut list = Checklist::new(narrator, reaction, server);
            match reaction.cause {
                Cause::Envelope(envelope) => {
                    let remark = narrator
                        .before
                        .and_then(|it| crossing_remark(narrator.texts, it, envelope))
                        .or_else(|| forced_remark(narrator.texts, server, envelope));
                    inspection.remark = remark.unwrap_or_default();
                    list.add_message(envelope);
                }
                Cause::Timer(timer) => list.add_timer(timer),
                Cause::Read(_) => list.add_client_read(),
                Cause::Disk(data) => list.add_write(data),
                _ => list.add_command(),
            }
            inspection.checks = list.finish();
            inspection.timer = outcome::timer(narrator.texts, reaction, server).unwrap_or_default();
        }
        None => {
            inspection.checks = vec![failure(narrator.texts, Condition::Available, String::new())]
        }
    }
    match (reaction.cause, reaction.effects.ignored) {
        (Cause::Envelope(envelope), Some(reason)) if rejection::is_own_rule(envelope, reason) => {
            inspection.remark = narrator.texts.get(key!("step-own-rule"));
        }
        _ => inspection.section = section(reaction, lines),
    }
    Some(Inspection {
        result: outcome::result(narrator.texts, reaction, waits_for_disk(reaction.server, events)),
        changes: outcome::changes(narrator, reaction),
        ..inspection
    })
}

/// Returns the title and the fields that describe the input that the server reacted to.
fn cause_inspection(texts: &Texts, reaction: &Reaction<'_>) -> Option<Inspection> {
    let (key, fields) = match reaction.cause {
        Cause::Envelope(envelope) => return Some(message_inspection(texts, envelope)),
        Cause::Timer(Timer::Election) => (key!("step-election-timeout"), Vec::new()),
        Cause::Timer(Timer::Heartbeat) => (key!("step-heartbeat-timer"), Vec::new()),
        Cause::Timer(Timer::Retry) => (key!("step-retry-timer"), Vec::new()),
        Cause::Timer(Timer::CheckQuorum) => (key!("step-quorum-timer"), Vec::new()),
        Cause::Timer(Timer::Transfer) => (key!("step-transfer-timer"), Vec::new()),
        Cause::Client(value) => (key!("step-request"), vec![Field::new("command", value)]),
        Cause::ClientRetry(retry, value) => (
            key!("step-request"),
            vec![Field::new("command", value), Field::new("id", retry.session)],
        ),
        Cause::Read(_) => (key!("step-read"), Vec::new()),
        Cause::Disk(_) => (key!("step-disk"), Vec::new()),
        Cause::Members(_) | Cause::Learner(..) | Cause::Transfer(_) | Cause::Snapshot => {
            return None;
        }
    };
    let title = texts.with(key, &[("server", reaction.server.into())]);
    Some(Inspection { title, fields, ..Inspection::default() })
}

/// Returns the section of the paper to cite. If the server rejected or ignored a message, the
/// section depends on the reason. Otherwise it comes from the main explanation of what the server
/// did.
fn section(reaction: &Reaction<'_>, lines: &[Explanation]) -> &'static str {
    if let Some(reason) = reaction.effects.rejected.or(reaction.effects.ignored) {
        return rejection::section(reason);
    }
    let server_lines =
        || lines.iter().filter(|it| it.server == Some(reaction.server) && it.rule.is_some());
    server_lines()
        .find(|line| line.is_notable)
        .or_else(|| server_lines().next())
        .map_or("", |line| line.section)
}

fn waits_for_disk(server: ServerId, events: &[Event]) -> bool {
    events.iter().any(|event| {
        matches!(
            event.kind,
            EventKind::Server(ServerEvent::Disk(id, DiskEvent::WriteStarted { blocks_reply: true, .. }))
                if id == server
        )
    })
}
