//! Separates news from routine: the steps that are worth a press of the clicker, and the refusals
//! that have not been explained yet.

use std::mem::{Discriminant, discriminant};
use std::rc::Rc;

use cluster::history::Moment;
use cluster::{Cluster, Envelope, EventKind, Loss, NetworkEvent, Node, Origin, ServerEvent};
use raft::{Effect, Index, Message, Reason, Rule, ServerId};

use crate::milestone::is_routine;
use crate::outcome::{Outcome, OutcomeKind, message_of};
use crate::report::Report;
use crate::turning_point::{TurningPoint, server_events};

/// The number of earlier steps in which a refusal is looked for. This covers two rounds of heartbeats
/// and retries in the largest cluster.
const REPEAT_STEPS: usize = 100;

/// Returns whether the last of `moments` carries news. `after` is the cluster just after it.
///
/// Heartbeats and their replies do not. Nor do messages that end at a partition or at a crashed
/// server, or resent requests that get the same answer as before. A request that is resent because a
/// message was dropped does.
#[must_use]
pub fn is_news(moments: &[Rc<Moment>], after: &Cluster) -> bool {
    let Some((moment, earlier)) = moments.split_last() else { return false };
    let is_disk = |it: &cluster::Event| matches!(it.kind, EventKind::Server(ServerEvent::Disk(..)));
    if moment.events.iter().any(is_disk) || !TurningPoint::all(moment, after).is_empty() {
        return true;
    }
    let Some(envelope) = message_of(moment) else {
        let mut resent = moment.events.iter().filter_map(|event| match &event.kind {
            EventKind::Network(NetworkEvent::Sent(sent)) => {
                Some(sent).filter(|sent| sent.origin == Origin::Sent(Rule::Retry))
            }
            _ => None,
        });
        return !is_routine(&moment.events) || resent.any(|request| follows_drop(request, earlier));
    };
    let Origin::Sent(rule) = envelope.origin else { return true };
    let (outcome, is_resent) = (Outcome::of(moment), matches!(rule, Rule::Retry | Rule::Heartbeat));
    let is_same = |it: &Rc<Moment>| {
        message_of(it).is_some_and(|it| (it.from, it.to) == (envelope.from, envelope.to))
            && Outcome::of(it).kind == outcome.kind
    };
    let only_refuses = server_events(moment).all(|(_, it)| {
        use Effect::{Ignored, Refused, TimerStarted};
        matches!(it.effect, Refused { .. } | Ignored { .. } | TimerStarted { .. })
    });
    let is_append =
        matches!(envelope.message, Message::AppendEntries(_) | Message::AppendEntriesReply(_));
    match outcome.kind {
        OutcomeKind::Lost(Loss::ByChance) => !is_resent && !moment.before.is_routine(envelope),
        OutcomeKind::Lost(loss) => loss == Loss::Dropped,
        _ if rule == Rule::Retry && follows_drop(envelope, earlier) => true,
        _ if is_leftover_heartbeat(&moment.before, envelope) => false,
        _ if is_repeated_confirmation(&moment.before, envelope) => false,
        OutcomeKind::Refused(_) | OutcomeKind::Voted if is_resent && only_refuses => {
            !earlier.iter().rev().take(REPEAT_STEPS).any(is_same)
        }
        OutcomeKind::Replicated(_) => true,
        kind => kind.is_refusal() || !is_routine(&moment.events) || !(is_append || is_resent),
    }
}

/// Returns whether the last message between the two ends of `envelope` was dropped.
fn follows_drop(envelope: &Envelope, earlier: &[Rc<Moment>]) -> bool {
    let ends = [(envelope.from, envelope.to), (envelope.to, envelope.from)];
    let is_between = |moment: &&Rc<Moment>| {
        message_of(moment).is_some_and(|other| ends.contains(&(other.from, other.to)))
    };
    let last = earlier.iter().rev().take(REPEAT_STEPS).find(is_between);
    last.is_some_and(|moment| Outcome::of(moment).kind == OutcomeKind::Lost(Loss::Dropped))
}

/// Returns whether a heartbeat from before an election reaches a server that takes part in it. If the rejection
/// deposes the sender, that step gives the reason.
fn is_leftover_heartbeat(before: &Cluster, envelope: &Envelope) -> bool {
    let Message::AppendEntries(request) = &envelope.message else { return false };
    let receiver = before.node(envelope.to).and_then(Node::up);
    request.entries.is_empty()
        && receiver.is_some_and(|server| {
            server.current_term() > request.term && server.known_leader().is_none()
        })
}

/// Returns whether a follower confirms its leader, but has already done so for every waiting read.
fn is_repeated_confirmation(before: &Cluster, envelope: &Envelope) -> bool {
    let Message::ReadIndexReply(reply) = envelope.message else { return false };
    let receiver = before.node(envelope.to).and_then(Node::up);
    let leader = receiver.filter(|server| server.current_term() == reply.term);
    leader.and_then(|server| server.role().as_leader()).is_some_and(|leader| {
        let mut confirmed =
            leader.reads.iter().filter(|read| (1..=reply.round).contains(&read.round));
        confirmed.all(|read| read.confirmed_by.contains(envelope.from))
    })
}

/// A series of like refusals, which takes one press of the clicker and one sentence.
#[derive(Clone, Debug)]
pub struct Refusals(Outcome);

impl Refusals {
    /// Returns the series that a step starts, if the step does no more than refuse or ignore a message.
    /// `after` is the cluster just after it.
    #[must_use]
    pub fn of(moment: &Rc<Moment>, after: &Cluster) -> Option<Self> {
        use OutcomeKind::{Denied, Late, Refused};
        let outcome = Outcome::of(moment);
        let is_refusal = matches!(outcome.kind, Denied(_) | Late(_) | Refused(_));
        (is_refusal && TurningPoint::all(moment, after).is_empty()).then_some(Self(outcome))
    }

    /// Returns whether another series continues this one. Refusals that the audience expects are all
    /// alike. Any other refusal is alike only if it has the same reason.
    #[must_use]
    pub fn is_like(&self, other: &Self) -> bool {
        let is_expected = |series: &Self| !series.0.kind.needs_explaining();
        (is_expected(self) && is_expected(other)) || self.0.is_like(&other.0)
    }
}

/// The subject of a refusal, without the details that change from one repetition to the next.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Topic {
    Request(ServerId, Discriminant<Reason>),
    Defeat(ServerId),
    Duplicate(Index),
}

/// The refusals that have been explained while the clock runs.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Explained(Vec<Topic>);

impl Explained {
    /// Returns whether a report only repeats refusals that have been explained.
    #[must_use]
    pub fn covers(&self, report: &Report) -> bool {
        topics(report).all(|topic| topic.is_some_and(|it| self.0.contains(&it)))
    }

    /// Records that a report is shown. After an election, every refusal is news again.
    pub fn add(&mut self, report: &Report) {
        if report.turning_points.iter().any(|it| matches!(it, TurningPoint::Elected(..))) {
            self.0.clear();
        }
        for topic in topics(report).flatten() {
            if !self.0.contains(&topic) {
                self.0.push(topic);
            }
        }
    }
}

/// Returns the topic of each sentence of a report, or `None` for one that is not about a refusal.
fn topics(report: &Report) -> impl Iterator<Item = Option<Topic>> {
    let of_point = |point: &TurningPoint| match *point {
        TurningPoint::Defeated(id, _) => Some(Topic::Defeat(id)),
        _ => None,
    };
    let of_outcome = |outcome: &Outcome| {
        let (callers, reason) = match outcome.kind {
            OutcomeKind::Refused(reason) => (outcome.senders, reason),
            OutcomeKind::Denied(reason) => (outcome.receivers, reason?),
            OutcomeKind::SkippedDuplicate(index) => return index.map(Topic::Duplicate),
            _ => return None,
        };
        Some(Topic::Request(callers.iter().next()?, discriminant(&reason)))
    };
    report.turning_points.iter().map(of_point).chain(report.outcomes.iter().map(of_outcome))
}
