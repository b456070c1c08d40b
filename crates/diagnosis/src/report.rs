//! Collects what the page says about a step, and decides for how long that stays true.

use std::rc::Rc;

use cluster::history::RecordedStep;
use cluster::{
    ClientEvent, Cluster, Command, Event, EventKind, Node, OperatorEvent, ReadEvent, ServerEvent,
};
use raft::{Effect, Server, ServerId, ServerSet};

use crate::election::{is_ignored, is_notable_defeat};
use crate::milestone::Milestone;
use crate::outcome::{Outcome, OutcomeKind, is_uneventful};
use crate::outlook::{Isolation, Obstacle, Outlook};
use crate::quorum::reaches_majority;
use crate::reach::{answers_read_soon, commit_index, read_answered_by};
use crate::timing::{ShortTimeout, SlowHeartbeat};
use crate::turning_point::{TurningPoint, server_events};

/// The number of turning points whose sentences fit in the narration line.
const MAX_TURNING_POINTS: usize = 3;

/// The most steps for which [`Report::lasts_from`] looks ahead.
const MAX_STEPS_AHEAD: usize = 40;

/// What the narration, the inspector and the highlight show about one step, or about several steps
/// that share a sentence.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Report {
    /// The step that the inspector shows.
    pub step: Rc<RecordedStep>,
    /// All steps that the report covers, oldest first.
    pub steps: Vec<Rc<RecordedStep>>,
    /// The cluster just after the last of them.
    pub after: Rc<Cluster>,
    /// The servers that acted, crashed or restarted, and the candidates of a split vote.
    pub servers: ServerSet,
    /// The kind of intervention, if the step is one.
    pub intervention: Option<Milestone>,
    /// The turning points.
    pub turning_points: Vec<TurningPoint>,
    /// The outcomes that are narrated after the turning points, or instead of them.
    pub outcomes: Vec<Outcome>,
    /// The reason why the step leads nowhere, if that needs saying. For example, a crash may leave
    /// too few servers for an election.
    pub consequence: Option<Outlook>,
}

impl Report {
    /// Reports on a step. `after` is the cluster just after the step.
    #[must_use]
    pub fn new(step: &Rc<RecordedStep>, after: &Rc<Cluster>) -> Self {
        let subject = |event: &Event| match event.kind {
            EventKind::Server(ServerEvent::Effect(id, _) | ServerEvent::TimedOut(id, _))
            | EventKind::Operator(OperatorEvent::Crashed(id) | OperatorEvent::Restarted(id)) => {
                Some(id)
            }
            _ => None,
        };
        let turning_points = TurningPoint::all(step, after);
        let mut servers: ServerSet = step.events.iter().filter_map(subject).collect();
        if let Some(TurningPoint::SplitVote(split)) = turning_points.last() {
            servers = servers.union(split.candidates);
        }
        Self {
            step: step.clone(),
            after: after.clone(),
            steps: vec![step.clone()],
            servers,
            intervention: Milestone::of_intervention(step),
            outcomes: narrated(&turning_points, &[Outcome::of(step)]),
            turning_points,
            consequence: consequence(step, after),
        }
    }

    /// Reports on consecutive steps that each delivered or dropped a message. `after` is the cluster
    /// after the last one. Returns `None` if there are no steps.
    #[must_use]
    pub fn of_batch(recorded: &[Rc<RecordedStep>], after: &Rc<Cluster>) -> Option<Self> {
        let clusters = recorded.get(1..)?.iter().map(|it| &it.before).chain([after]);
        let mut reports: Vec<Self> =
            recorded.iter().zip(clusters).map(|(it, after)| Self::new(it, after)).collect();
        for report in &mut reports {
            report.turning_points.retain(|point| point.holds(after));
        }
        let outcomes = Outcome::of_batch(recorded);
        let rank = |it: &Self| it.turning_points.iter().map(TurningPoint::milestone).max();
        let (nth, main) = reports.iter().enumerate().rev().max_by_key(|(_, it)| rank(it))?;
        let outcomes = narrated(&main.turning_points, &outcomes);
        let mut report = match main.turning_points.is_empty() {
            true => reports.iter().find(|it| Rc::ptr_eq(&it.step, &outcomes[0].step))?.clone(),
            false => main.clone(),
        };
        for step in &reports[nth + 1..] {
            let mut absorb = |later| report.turning_points.iter_mut().any(|it| it.absorb(later));
            if step.turning_points.iter().filter(|it| absorb(it)).count() > 0 {
                report.servers = report.servers.union(step.servers);
            }
        }
        let arrivals = outcomes.iter().filter(|it| !matches!(it.kind, OutcomeKind::Lost(_)));
        Some(Self {
            steps: recorded.to_vec(),
            after: after.clone(),
            servers: arrivals.fold(report.servers, |all, it| all.union(it.receivers)),
            outcomes,
            consequence: None,
            ..report
        })
    }

    /// Returns the most important kind of event in the report.
    #[must_use]
    pub fn milestone(&self) -> Option<Milestone> {
        let timeout = starts_election(&self.step).then_some(Milestone::Timeout);
        let points = self.turning_points.iter().map(TurningPoint::milestone);
        points.chain(self.intervention).chain(timeout).max()
    }

    /// Returns whether the report says more than that heartbeats or retries went by.
    #[must_use]
    pub fn is_notable(&self) -> bool {
        self.needs_reading() || !is_uneventful(&self.step.events)
    }

    /// Returns whether the report has a turning point, or a rejection that needs its reason.
    #[must_use]
    pub fn needs_reading(&self) -> bool {
        !self.turning_points.is_empty() || self.outcomes.iter().any(|it| it.kind.needs_explaining())
    }

    /// Returns whether the report must be shown even while the clock runs. That leaves out the votes
    /// denied to an outdated candidate, of which only [the first](crate::Explained::is_first_denial) must.
    #[must_use]
    pub fn is_urgent(&self) -> bool {
        let is_urgent_point = |point: &TurningPoint| match *point {
            TurningPoint::Defeated(id, _) => is_notable_defeat(&self.after, id),
            _ => true,
        };
        let is_urgent_rejection =
            |outcome: &Outcome| outcome.kind.needs_explaining() && !outcome.denies_vote_for_log();
        self.turning_points.iter().any(is_urgent_point)
            || self.outcomes.iter().any(is_urgent_rejection)
            || self.step.events.iter().any(|event| read_answered_by(event).is_some())
    }

    /// Returns whether this report and a later one both start an election, and can share this one's
    /// caption. They can if the later candidate cannot win, or times out before this one's requests
    /// can arrive.
    #[must_use]
    pub fn covers_timeout(&self, later: &Self) -> bool {
        let (min_latency, _) = self.after.settings().latency_bounds_us();
        let first_arrival = self.after.now() + min_latency;
        // The cluster's clock may have run on to the end of the frame, but the events have the step's time.
        let is_close = later.step.events.iter().all(|event| event.at < first_arrival);
        self.milestone() == Some(Milestone::Timeout)
            && starts_election(&later.step)
            && matches!(later.milestone(), Some(Milestone::Timeout | Milestone::SplitVote))
            && (!later.is_urgent() || is_close)
            && self.holds(&later.after)
    }

    /// Returns the number of sentences that it takes to narrate the report.
    #[must_use]
    pub fn sentences(&self) -> usize {
        self.turning_points.len() + self.outcomes.len() + usize::from(self.consequence.is_some())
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
        Obstacle::of(cluster).is_some()
            || is_timing_out(cluster)
            || (self.servers.iter().any(is_hopeless) && is_stuck())
    }

    /// Returns whether the report concludes an election, a write or a membership change.
    #[must_use]
    pub fn is_conclusion(&self) -> bool {
        use Milestone::{Committed, Elected, Reconfigured, SplitVote};
        let mut milestones = self.turning_points.iter().map(TurningPoint::milestone);
        milestones.any(|kind| matches!(kind, Committed | Elected | Reconfigured | SplitVote))
    }

    /// Returns whether the report says that a write was committed, survived or was overwritten.
    #[must_use]
    pub fn settles_write(&self) -> bool {
        use TurningPoint::{Committed, CommittedEverywhere, Elected, Overwritten};
        self.turning_points.iter().any(|point| {
            matches!(
                point,
                Committed(..)
                    | CommittedEverywhere(..)
                    | Elected(_, _, Some(_), _)
                    | Overwritten { .. }
            )
        })
    }

    /// Returns whether the report will be replaced within a round trip, which is too soon to read it.
    #[must_use]
    pub fn is_fleeting(&self) -> bool {
        !self.lasts_from(&self.after)
    }

    /// Returns whether the report matches the cluster `now`, and will not be replaced for a round trip.
    #[must_use]
    pub fn lasts_from(&self, now: &Rc<Cluster>) -> bool {
        let end = now.now() + 2 * now.settings().latency_max_us;
        let mut before = now.clone();
        for position in (self.step.position + 1..).take(MAX_STEPS_AHEAD) {
            let (mut after, mut events) = (Cluster::clone(&before), Vec::new());
            if after.apply(&Command::Step, &mut events).is_err() || after.now() > end {
                break;
            }
            let step = Rc::new(RecordedStep { position, before, events: events.into() });
            let later = Self::new(&step, &Rc::new(after));
            if later.is_urgent() || !self.holds(&later.after) {
                return false;
            }
            before = later.after;
        }
        self.holds(now)
    }

    /// Returns whether the report still matches the screen after later steps have led to `now`.
    ///
    /// The sentence about an ordinary step may mention anything on its server's card, so any change
    /// to that card ends it. Only a denial because of the log outlasts a vote for another candidate.
    #[must_use]
    pub fn holds(&self, now: &Cluster) -> bool {
        let counts_votes = server_events(&self.step)
            .any(|(_, event)| matches!(event.effect, Effect::VoteCounted { .. }));
        let is_about_log = matches!(&self.outcomes[..], [only] if only.denies_vote_for_log());
        let card = |cluster: &Cluster, id: ServerId| {
            let (node, role) = cluster.node(id).map(|it| (it, it.server().map(|it| it.role())))?;
            let votes = role.and_then(|it| it.as_campaigning()).filter(|_| counts_votes);
            let state = node.persistent();
            let role = (role.map(|it| it.kind()), votes.map(|it| it.votes));
            Some((
                role,
                state.current_term,
                state.voted_for.filter(|_| !is_about_log),
                state.log.last(),
                commit_index(Some(node)),
            ))
        };
        let is_unchanged = |id| card(now, id) == card(&self.after, id);
        (!self.turning_points.is_empty() || self.servers.iter().all(is_unchanged))
            && self.turning_points.iter().all(|point| point.holds(now))
    }

    /// Returns a report that also covers a later step, if the two belong together. They do if the
    /// later step repeats a turning point or a rejection for another server, or if its turning
    /// points happen at the same instant.
    #[must_use]
    pub fn merged(&self, later: &Self) -> Option<Self> {
        if later.turning_points.is_empty() {
            return self.with_same_rejection(later);
        }
        let is_mergeable = |it: &Self| {
            it.intervention.is_none()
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
            outcomes: narrated(&points, &[&self.outcomes[..], &later.outcomes].concat()),
            turning_points: points,
            ..self.extended(later)
        })
    }

    /// Adds a later step to the rejection that this report ends with, if it has the same reason.
    fn with_same_rejection(&self, later: &Self) -> Option<Self> {
        let mut report = self.extended(later);
        let rejection = report.outcomes.last_mut().filter(|it| it.kind.is_rejection())?;
        let named = (rejection.receivers, rejection.senders);
        let is_added = rejection.absorb(later.outcomes.first()?)
            && named != (rejection.receivers, rejection.senders);
        (is_added && self.holds(&later.after)).then_some(report)
    }

    fn extended(&self, later: &Self) -> Self {
        Self {
            steps: [&self.steps[..], &later.steps].concat(),
            after: later.after.clone(),
            servers: self.servers.union(later.servers),
            ..self.clone()
        }
    }
}

/// Chooses the outcomes to narrate: the most important one unless a turning point outranks it, and
/// a rejection that the audience would otherwise wonder about.
fn narrated(points: &[TurningPoint], outcomes: &[Outcome]) -> Vec<Outcome> {
    let best = |is_eligible: &dyn Fn(OutcomeKind) -> bool| {
        let eligible = outcomes.iter().filter(|it| is_eligible(it.kind));
        eligible.max_by_key(|it| (it.kind.weight(), it.kind.needs_explaining(), it.steps))
    };
    let rejection = best(&|kind| match points {
        // The verdict on an election makes its denials irrelevant.
        [.., TurningPoint::Elected(..) | TurningPoint::SplitVote(_)] => false,
        [.., TurningPoint::Defeated(..)] => {
            matches!(kind, OutcomeKind::Denied(_)) && kind.needs_explaining()
        }
        _ => kind.needs_explaining(),
    });
    let main = best(&|kind| match points {
        [] => !kind.is_rejection() || rejection.is_none(),
        [TurningPoint::SteppedDown(..)] => kind == OutcomeKind::Voted,
        [TurningPoint::CommittedEverywhere(..) | TurningPoint::Rejoined(..)] => {
            matches!(kind, OutcomeKind::Appended(..))
        }
        _ => false,
    });
    let main = main.filter(|it| rejection.is_none_or(|no| it.kind.weight() > no.kind.weight()));
    // A server that has gone on to append entries is past its rejection.
    let is_past = |rejection: &&Outcome| {
        main.is_some_and(|main| {
            matches!(main.kind, OutcomeKind::Appended(..))
                && main.step.position > rejection.step.position
                && rejection.receivers.difference(main.receivers).is_empty()
        })
    };
    let rejection = rejection.filter(|rejection| !is_past(rejection));
    // Votes are only half of the picture if a rival gets some too, and so are entries if other
    // servers append different ones.
    let is_rival = |other: &&Outcome| {
        main.is_some_and(|main| match (main.kind, other.kind) {
            (OutcomeKind::Voted, OutcomeKind::Voted) => main.senders != other.senders,
            (OutcomeKind::Appended(..), OutcomeKind::Appended(..)) => {
                main.receivers.intersection(other.receivers).is_empty()
            }
            _ => false,
        })
    };
    let rival = outcomes.iter().find(is_rival).filter(|_| rejection.is_none());
    [rival, main, rejection].into_iter().flatten().cloned().collect()
}

fn is_timing_out(cluster: &Cluster) -> bool {
    ShortTimeout::of(cluster).is_some() && cluster.leader().is_none()
}

fn starts_election(step: &RecordedStep) -> bool {
    server_events(step).any(|(_, event)| {
        matches!(event.effect, Effect::BecameCandidate { .. } | Effect::BecamePreCandidate { .. })
    })
}

fn consequence(step: &RecordedStep, after: &Cluster) -> Option<Outlook> {
    if let Some(timing) = SlowHeartbeat::behind(step) {
        return Some(Outlook::SlowHeartbeat(timing));
    }
    let mut affects_progress = starts_election(step);
    let mut asked = None;
    for event in step.events.iter() {
        match event.kind {
            EventKind::Client(
                ClientEvent::Requested(_, id, _)
                | ClientEvent::Read(_, id, ReadEvent::Requested(_)),
            ) => asked = after.node(id),
            EventKind::Client(ClientEvent::Read(_, _, ReadEvent::Answered(_))) => asked = None,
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
    // A leader that is transferring leadership has rejected the request for that reason.
    let accepts =
        |server: &&Server| server.role().as_leader().is_some_and(|role| role.transfer.is_none());
    let outlook = match asked.and_then(Node::up).filter(accepts) {
        Some(leader) => match Outlook::under(after, leader) {
            // The sentence is about the newest request, whatever else is pending.
            Outlook::CutOff(id, _, obstacle)
                if after.clients().pending().last() == Some((id, None))
                    && !answers_read_soon(after, id) =>
            {
                Outlook::CutOff(id, Isolation::Reading, obstacle)
            }
            outlook => outlook,
        },
        None if affects_progress && (Obstacle::of(after).is_some() || is_timing_out(after)) => {
            Outlook::of(after)
        }
        None => return None,
    };
    matches!(outlook, Outlook::CutOff(..) | Outlook::Blocked(_) | Outlook::TimingOut(_))
        .then_some(outlook)
}
