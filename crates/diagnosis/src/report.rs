//! Collects what the page says about a step, and decides for how long that stays true.

use std::rc::Rc;

use cluster::history::Moment;
use cluster::{ClientEvent, Cluster, Event, EventKind, Node, OperatorEvent, ServerEvent};
use raft::{Effect, ServerId, ServerSet};

use crate::batch::Batch;
use crate::election::is_ignored;
use crate::milestone::{Milestone, is_routine};
use crate::outlook::{Obstacle, Outlook};
use crate::quorum::reaches_majority;
use crate::turning_point::{TurningPoint, commit_index, server_events};

/// The number of turning points whose sentences fit in the narration line.
const MAX_TURNING_POINTS: usize = 3;

/// What the narration, the inspector and the highlight show about one step, or about several steps
/// that share a sentence.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Report {
    /// The step, or the first of the steps.
    pub moment: Rc<Moment>,
    /// The cluster just after that step.
    pub after: Rc<Cluster>,
    /// Whether later steps have added to the report.
    pub is_merged: bool,
    /// The servers that acted, crashed or restarted, and the candidates of a split vote.
    pub servers: ServerSet,
    /// The kind of intervention, if the step is one.
    pub intervention: Option<Milestone>,
    /// The turning points.
    pub turning_points: Vec<TurningPoint>,
    /// The reason why the step leads nowhere, if that needs saying. For example, a crash may leave
    /// too few servers for an election.
    pub consequence: Option<Outlook>,
    /// The summary, if the report covers several messages that were handled in one action. `moment`
    /// is then the most important of those steps, and `after` follows the last one.
    pub batch: Option<Batch>,
}

impl Report {
    /// Reports on a step. `after` is the cluster just after the step.
    #[must_use]
    pub fn new(moment: &Rc<Moment>, after: &Rc<Cluster>) -> Self {
        let subject = |event: &Event| match event.kind {
            EventKind::Server(ServerEvent::Acted(id, _))
            | EventKind::Operator(OperatorEvent::Crashed(id) | OperatorEvent::Restarted(id)) => {
                Some(id)
            }
            _ => None,
        };
        let turning_points = TurningPoint::all(moment, after);
        let mut servers: ServerSet = moment.events.iter().filter_map(subject).collect();
        if let Some(TurningPoint::SplitVote(split)) = turning_points.last() {
            servers = servers.union(split.candidates);
        }
        Self {
            moment: moment.clone(),
            after: after.clone(),
            is_merged: false,
            servers,
            intervention: Milestone::of_intervention(moment),
            turning_points,
            consequence: consequence(moment, after),
            batch: None,
        }
    }

    /// Reports on consecutive steps that each delivered or dropped a message. `after` is the cluster
    /// after the last one. Returns `None` if there are no steps.
    #[must_use]
    pub fn of_batch(moments: &[Rc<Moment>], after: &Rc<Cluster>) -> Option<Self> {
        let batch = Batch::new(&moments.first()?.before, moments, after);
        let clusters = moments[1..].iter().map(|it| &it.before).chain([after]);
        let mut steps: Vec<Self> =
            moments.iter().zip(clusters).map(|(it, after)| Self::new(it, after)).collect();
        for step in &mut steps {
            step.turning_points.retain(|point| point.holds(after));
        }
        let rank = |it: &Self| {
            (it.turning_points.iter().map(TurningPoint::milestone).max(), it.is_notable())
        };
        let (nth, main) = steps.iter().enumerate().rev().max_by_key(|(_, it)| rank(it))?;
        let mut report =
            Self { after: after.clone(), is_merged: true, consequence: None, ..main.clone() };
        for step in &steps[nth + 1..] {
            let mut absorb = |later| report.turning_points.iter_mut().any(|it| it.absorb(later));
            if step.turning_points.iter().filter(|it| absorb(it)).count() > 0 {
                report.servers = report.servers.union(step.servers);
            }
        }
        if let [TurningPoint::SteppedDown(_, _, vote)] = &mut report.turning_points[..] {
            // The summary lists this vote with the others.
            *vote = None;
        }
        if matches!(report.turning_points[..], [] | [TurningPoint::SteppedDown(..)]) {
            report.servers = batch.reached;
        }
        Some(Self { batch: Some(batch), ..report })
    }

    /// Returns the most important kind of event in the report.
    #[must_use]
    pub fn milestone(&self) -> Option<Milestone> {
        let timeout = starts_election(&self.moment).then_some(Milestone::Timeout);
        let points = self.turning_points.iter().map(TurningPoint::milestone);
        points.chain(self.intervention).chain(timeout).max()
    }

    /// Returns whether the report says more than that heartbeats or retries went by.
    #[must_use]
    pub fn is_notable(&self) -> bool {
        !self.turning_points.is_empty() || !is_routine(&self.moment.events)
    }

    /// Returns whether the step would only distract from a summary that explains what is stuck. That
    /// is any step in a cluster that cannot make progress, and any part of a hopeless election.
    #[must_use]
    pub fn is_distraction(&self) -> bool {
        let cluster = &*self.after;
        let is_hopeless = |id| {
            let server =
                cluster.node(id).and_then(Node::up).filter(|it| it.known_leader().is_none());
            server.is_some_and(|it| {
                !it.is_leader() && (!reaches_majority(cluster, it) || is_ignored(cluster, it))
            })
        };
        let is_stuck = || {
            matches!(
                Outlook::of(cluster),
                Outlook::Leads { stall: Some(_), .. } | Outlook::CutOff(..)
            )
        };
        Obstacle::of(cluster).is_some() || (self.servers.iter().any(is_hopeless) && is_stuck())
    }

    /// Returns the candidate and the voter, if the step is the arrival of a vote.
    #[must_use]
    pub fn counted_vote(&self) -> Option<(ServerId, ServerId)> {
        server_events(&self.moment).find_map(|(id, event)| match event.effect {
            Effect::VoteCounted { voter, .. } if voter != id => Some((id, voter)),
            _ => None,
        })
    }

    /// Returns whether the report still matches the screen after later steps have led to `now`.
    ///
    /// The sentence about an ordinary step may mention anything on its server's card, so any change
    /// to that card ends it.
    #[must_use]
    pub fn holds(&self, now: &Cluster) -> bool {
        let counts_votes = server_events(&self.moment)
            .any(|(_, event)| matches!(event.effect, Effect::VoteCounted { .. }));
        let card = |cluster: &Cluster, id: ServerId| {
            let (node, role) = cluster.node(id).map(|it| (it, it.server().map(|it| it.role())))?;
            let votes = role.and_then(|it| it.as_campaigning()).filter(|_| counts_votes);
            let state = node.persistent();
            let role = (role.map(|it| it.kind()), votes.map(|it| it.votes));
            Some((
                role,
                state.current_term,
                state.voted_for,
                state.log.last(),
                commit_index(Some(node)),
            ))
        };
        let is_unchanged = |id| card(now, id) == card(&self.after, id);
        (!self.turning_points.is_empty() || self.servers.iter().all(is_unchanged))
            && self.turning_points.iter().all(|point| point.holds(now))
    }

    /// Returns a report that also covers a later step, if the two belong together. They do if the
    /// later turning points repeat earlier ones for other servers, or happen at the same instant.
    #[must_use]
    pub fn merged(&self, later: &Self) -> Option<Self> {
        let is_mergeable = |it: &Self| {
            it.intervention.is_none()
                && it.batch.is_none()
                && it.turning_points.first().is_some_and(|it| *it != TurningPoint::Violation)
        };
        if !is_mergeable(self) || !is_mergeable(later) || !self.holds(&later.after) {
            return None;
        }
        let mut points = self.turning_points.clone();
        for point in &later.turning_points {
            if !points.iter_mut().any(|earlier| earlier.absorb(point)) {
                if later.after.now() != self.after.now() || points.len() >= MAX_TURNING_POINTS {
                    return None;
                }
                points.push(point.clone());
            }
        }
        Some(Self {
            is_merged: self.is_merged || points != self.turning_points,
            servers: self.servers.union(later.servers),
            turning_points: points,
            ..self.clone()
        })
    }
}

fn starts_election(moment: &Moment) -> bool {
    server_events(moment).any(|(_, event)| {
        matches!(event.effect, Effect::BecameCandidate { .. } | Effect::BecamePreCandidate { .. })
    })
}

fn consequence(moment: &Moment, after: &Cluster) -> Option<Outlook> {
    let mut affects_progress = starts_election(moment);
    let mut asked = None;
    for event in moment.events.iter() {
        match event.kind {
            EventKind::Client(ClientEvent::Asked(id, _)) => asked = after.node(id),
            EventKind::Operator(
                OperatorEvent::Crashed(_)
                | OperatorEvent::Restarted(_)
                | OperatorEvent::Paused(_)
                | OperatorEvent::Resumed(_)
                | OperatorEvent::Cut(..)
                | OperatorEvent::LinkHealed(..)
                | OperatorEvent::Healed,
            ) => affects_progress = true,
            _ => {}
        }
    }
    let outlook = match asked.filter(|node| node.is_leader()).and_then(Node::up) {
        Some(leader) => Outlook::under(after, leader),
        None if affects_progress && Obstacle::of(after).is_some() => Outlook::of(after),
        None => return None,
    };
    matches!(outlook, Outlook::CutOff(..) | Outlook::Blocked(_)).then_some(outlook)
}
