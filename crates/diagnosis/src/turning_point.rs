//! Finds the turning points of a step: the events that the audience must have time to read about.

use cluster::history::RecordedStep;
use cluster::{Cluster, Event, EventKind, NetworkEvent, Node, ServerEvent};
use raft::{
    Effect, Index, Micros, Payload, Reason, RoleKind, Rule, Server, ServerId, ServerSet, StepEvent,
    Term,
};

use crate::durability::Survivor;
use crate::election::{SplitVote, is_ignored};
use crate::milestone::Milestone;
use crate::protection::committed_term;
use crate::quorum::{Count, reaches_majority};
use crate::reach::{commit_index, may_win, reached};
use crate::timing::ShortTimeout;

/// An event that changes the course of a run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TurningPoint {
    /// These servers, which can win, took this role in this term: candidate or pre-candidate.
    TimedOut(ServerSet, RoleKind, Term),
    /// This server became the leader of this term, with the previous leader's write if it survived,
    /// and with the time for which no server led if the run had a leader before.
    Elected(ServerId, Term, Option<Survivor>, Option<Micros>),
    /// This leader stepped down, possibly on seeing this higher term.
    SteppedDown(ServerId, Option<Term>),
    /// The first server, which was a leader until it crashed or gave up, now follows the second one in
    /// this higher term.
    Rejoined(ServerId, ServerId, Term),
    /// This candidate can no longer win this term, because a voter found its log outdated.
    Defeated(ServerId, Term),
    /// An election ended in a tie.
    SplitVote(SplitVote),
    /// This leader committed its log up to this index.
    Committed(ServerId, Index),
    /// The last server learned that the log is committed up to this index, including these
    /// payloads.
    CommittedEverywhere(Index, Vec<Payload>),
    /// This leader learned that a majority stores this index, but did not commit it,
    /// because the entry is from an earlier term (§5.4.2).
    CommitHeldBack(ServerId, Index, Option<Survivor>),
    /// This leader appended a configuration in which these servers vote, now that they have caught up (§6).
    CaughtUp(ServerId, ServerSet),
    /// A leader committed the configuration that ends a change of the voters (§6).
    MembersCommitted {
        /// The voters.
        voters: ServerSet,
        /// The new ones among them.
        added: ServerSet,
        /// The size of their majority.
        count: Count,
    },
    /// Followers replaced conflicting entries.
    Overwritten {
        /// The followers.
        servers: ServerSet,
        /// The first index that they replaced.
        index: Index,
        /// The deleted payloads.
        old: Vec<Payload>,
        /// The new payloads.
        new: Vec<Payload>,
        /// Whether the first deleted entry was committed, which takes a broken rule.
        was_committed: bool,
    },
    /// A safety property was violated.
    Violation,
}

impl TurningPoint {
    /// Returns a step's turning points, in the order in which they happened.
    pub(crate) fn all(step: &RecordedStep, after: &Cluster) -> Vec<Self> {
        if step.events.iter().any(|event| matches!(event.kind, EventKind::Violated(_))) {
            return vec![Self::Violation];
        }
        let mut all: Vec<Self> = Vec::new();
        // The sentence about an intervention already covers its immediate effects.
        if Milestone::of_intervention(step).is_none() {
            for (id, event) in server_events(step) {
                let point = Self::of_event(step, after, id, event).filter(|it| it.holds(after));
                all.extend(point.filter(|it| !all.contains(it)));
            }
            if let Some(change) = members_committed(step, after) {
                let has_writes = applied(step).iter().any(|payload| payload.value().is_some());
                all.retain(|point| has_writes || !matches!(point, Self::Committed(..)));
                all.insert(0, change);
            }
            all.extend(committed_everywhere(step, after).filter(|_| all.is_empty()));
        }
        let was_split = |term| SplitVote::of(&step.before).is_some_and(|old| old.term == term);
        all.extend(SplitVote::of(after).filter(|it| !was_split(it.term)).map(Self::SplitVote));
        all
    }

    fn of_event(
        step: &RecordedStep,
        after: &Cluster,
        id: ServerId,
        event: &StepEvent,
    ) -> Option<Self> {
        let (before, server) = (step.before.node(id)?, after.node(id)?.server()?);
        let term = server.current_term();
        Some(match event.effect {
            Effect::BecameCandidate { .. } | Effect::BecamePreCandidate { .. }
                if server.role().as_campaigning().is_some()
                    && reaches_majority(after, server)
                    && !is_ignored(after, server)
                    && ShortTimeout::of(after).is_none() =>
            {
                Self::TimedOut([id].into_iter().collect(), server.role().kind(), term)
            }
            Effect::BecameLeader { term, .. } => {
                // Nobody doubts a write whose leader is still there.
                let is_in_doubt = |write: &Survivor| {
                    let author =
                        after.safety().and_then(|safety| safety.leader_of(write.entry.term));
                    !author
                        .is_some_and(|author| author != id && reached(after, id).contains(author))
                };
                let survivor = Survivor::of_failover(after, server).filter(is_in_doubt);
                // The cluster's clock may have run on, but the events have the step's time.
                let Event { at: elected_at, kind: cause, .. } = step.events.first()?;
                let is_early = matches!(cause, EventKind::Network(NetworkEvent::Delivered(vote)) if *elected_at < vote.arrives_at);
                let since = step.before.leaderless_since().filter(|_| !is_early);
                let vacancy = since.map(|since| elected_at - since);
                Self::Elected(id, term, survivor, vacancy)
            }
            Effect::MembersChanged { from, to }
                if matches!(event.rule, Rule::ChangeMembers | Rule::ChangeOneServer) =>
            {
                let added = to.voters().difference(from.voters());
                return (!added.is_empty()).then_some(Self::CaughtUp(id, added));
            }
            Effect::SteppedDown { .. } if before.is_leader() => {
                let newer = (term > before.persistent().current_term).then_some(term);
                Self::SteppedDown(id, newer)
            }
            Effect::FoundLeader { .. } if is_former_leader(after, before, term) => {
                Self::Rejoined(id, server.known_leader()?, term)
            }
            Effect::RejectionCounted { .. }
                if is_denial_for_log(step) && may_win(&step.before, before.server()?) =>
            {
                Self::Defeated(id, term)
            }
            Effect::CommitAdvanced { .. } if event.rule == Rule::AdvanceCommitIndex => {
                Self::Committed(id, server.volatile().commit_index)
            }
            Effect::CommitHeldBack { id: entry, .. }
                if !knows_majority(before.server()?, entry.index) =>
            {
                let survivor = Survivor::unmarked(after, server);
                // An old write that is safe must not interrupt the replication of a new one.
                if survivor.is_some() && server.persistent().log.last().term == term {
                    return None;
                }
                Self::CommitHeldBack(id, entry.index, survivor)
            }
            Effect::Truncated { first, .. } => {
                let old = before.persistent().log.iter().filter(|(it, _)| it.index >= first.index);
                Self::Overwritten {
                    servers: [id].into_iter().collect(),
                    index: first.index,
                    old: old.map(|(_, entry)| entry.payload).collect(),
                    new: payloads(step, |effect| match effect {
                        Effect::Appended { payload, .. } => Some(*payload),
                        _ => None,
                    }),
                    was_committed: committed_term(&step.before, first.index) == Some(first.term),
                }
            }
            _ => return None,
        })
    }

    /// Returns whether a sentence about this turning point still matches the server cards.
    pub(crate) fn holds(&self, now: &Cluster) -> bool {
        let role = |id| {
            let server = now.node(id)?.server()?;
            Some((server.role().kind(), server.current_term()))
        };
        match self {
            Self::TimedOut(servers, kind, term) => {
                servers.iter().all(|id| role(id) == Some((*kind, *term)))
            }
            Self::Elected(id, term, ..) => role(*id) == Some((RoleKind::Leader, *term)),
            Self::Rejoined(id, _, term) => role(*id) == Some((RoleKind::Follower, *term)),
            Self::Defeated(id, term) => {
                role(*id) == Some((RoleKind::Candidate, *term))
                    && now.node(*id).and_then(Node::server).is_some_and(|it| !may_win(now, it))
            }
            Self::SteppedDown(id, term) => role(*id).is_some_and(|(kind, current)| {
                kind == RoleKind::Follower && term.is_none_or(|term| term == current)
            }),
            Self::SplitVote(split) => SplitVote::of(now).as_ref() == Some(split),
            Self::CommitHeldBack(id, index, _) => {
                commit_index(now.node(*id)).is_some_and(|commit| commit < *index)
            }
            Self::CaughtUp(id, added) => now
                .node(*id)
                .is_some_and(|node| added.difference(node.configuration().voters()).is_empty()),
            Self::Committed(..)
            | Self::CommittedEverywhere(..)
            | Self::MembersCommitted { .. }
            | Self::Overwritten { .. }
            | Self::Violation => true,
        }
    }

    /// Extends this turning point with a later one if one sentence can describe both. Returns
    /// whether it did.
    pub(crate) fn absorb(&mut self, later: &Self) -> bool {
        match (self, later) {
            (Self::TimedOut(servers, kind, term), Self::TimedOut(more, later_kind, later_term))
                if (*kind, *term) == (*later_kind, *later_term) =>
            {
                *servers = servers.union(*more);
            }
            (Self::Committed(leader, index), Self::Committed(same, last)) if leader == same => {
                *index = *last;
            }
            (
                Self::Overwritten { servers, index, old, new, .. },
                Self::Overwritten { servers: more, index: at, old: deleted, new: added, .. },
            ) if (*index, &*old, &*new) == (*at, deleted, added) => *servers = servers.union(*more),
            (earlier, _) => return earlier == later,
        }
        true
    }

    pub(crate) fn milestone(&self) -> Milestone {
        match self {
            Self::TimedOut(..) => Milestone::Timeout,
            Self::Defeated(..) => Milestone::Defeated,
            Self::Elected(..) => Milestone::Elected,
            Self::SteppedDown(..) | Self::Rejoined(..) => Milestone::Deposed,
            Self::SplitVote(_) => Milestone::SplitVote,
            Self::Committed(..) | Self::CommittedEverywhere(..) => Milestone::Committed,
            Self::CaughtUp(..) | Self::MembersCommitted { .. } => Milestone::Reconfigured,
            Self::CommitHeldBack(..) => Milestone::CommitHeldBack,
            Self::Overwritten { .. } => Milestone::Overwritten,
            Self::Violation => Milestone::Violation,
        }
    }
}

/// Iterates over what the servers did in a step.
pub(crate) fn server_events(step: &RecordedStep) -> impl Iterator<Item = (ServerId, &StepEvent)> {
    step.events.iter().filter_map(|event| match &event.kind {
        EventKind::Server(ServerEvent::Effect(id, event)) => Some((*id, event)),
        _ => None,
    })
}

/// Returns whether a follower is still in a term before `term` that it once led.
fn is_former_leader(cluster: &Cluster, node: &Node, term: Term) -> bool {
    let own_term = node.persistent().current_term;
    own_term < term
        && node.server().is_some_and(|server| server.role().kind() == RoleKind::Follower)
        && cluster.safety().and_then(|safety| safety.leader_of(own_term)) == Some(node.id())
}

/// Returns whether a leader knows that a majority stores its log up to `index`.
fn knows_majority(server: &Server, index: Index) -> bool {
    let replicas = server.replicas(index);
    !replicas.without(server.id()).is_empty()
        && server.configuration().has_quorum(replicas, server.config().broken)
}

fn is_denial_for_log(step: &RecordedStep) -> bool {
    step.events.iter().any(|event| {
        matches!(&event.kind, EventKind::Network(NetworkEvent::Delivered(reply))
            if matches!(reply.reason.as_deref(), Some(Reason::LogBehind { .. })))
    })
}

fn payloads(step: &RecordedStep, select: fn(&Effect) -> Option<Payload>) -> Vec<Payload> {
    server_events(step).filter_map(|(_, event)| select(&event.effect)).collect()
}

/// Returns the payloads that the step applied. No-ops are left out, since they mean nothing to a
/// client.
fn applied(step: &RecordedStep) -> Vec<Payload> {
    payloads(step, |effect| match effect {
        Effect::Applied { payload, .. } if *payload != Payload::NoOp => Some(*payload),
        _ => None,
    })
}

fn committed_everywhere(step: &RecordedStep, after: &Cluster) -> Option<TurningPoint> {
    // The answer to a read is the more important news.
    let answers_read = |effect: &Effect| {
        matches!(effect, Effect::ReadReady { .. } | Effect::ReadFromApplied { .. })
    };
    if server_events(step).any(|(_, event)| answers_read(&event.effect)) {
        return None;
    }
    let payloads = applied(step);
    let index = commit_index(after.nodes().first())?;
    let is_everywhere = after.nodes().iter().all(|node| commit_index(Some(node)) == Some(index));
    (is_everywhere && payloads.iter().any(|it| it.value().is_some()))
        .then_some(TurningPoint::CommittedEverywhere(index, payloads))
}

/// Returns the change of the voters that a step completed by committing its last configuration.
fn members_committed(step: &RecordedStep, after: &Cluster) -> Option<TurningPoint> {
    let was_committed = step.before.safety()?.committed_len() as Index;
    let (leader, index, members) = server_events(step).find_map(|(leader, event)| {
        let Effect::Applied { id, payload } = event.effect else { return None };
        let members = payload.members().filter(|members| !members.is_joint())?;
        (id.index > was_committed).then_some((leader, id.index, members))
    })?;
    let leader = step.before.node(leader)?;
    let (previous, _) = leader.persistent().configuration_at(leader.initial_members(), index - 1);
    let voters = members.voters();
    (voters != previous.old()).then(|| TurningPoint::MembersCommitted {
        voters,
        added: voters.difference(previous.old()),
        count: Count::new(after, members, voters),
    })
}
