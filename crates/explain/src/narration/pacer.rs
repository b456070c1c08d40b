//! Decides which simulation step the narration line describes during playback. The narration line
//! is the sentence under the drawing of the cluster.
//!
//! Steps can follow each other faster than anyone can read. The [`Pacer`] therefore shows each step
//! for a minimum amount of real time. It queues at most one other step, so that the narration does
//! not fall far behind the simulation. A sentence that is no longer true is removed immediately.

use std::collections::VecDeque;
use std::rc::Rc;

use cluster::history::Moment;
use cluster::{Cluster, EventKind, NodeState, OperatorEvent, ServerEvent};
use raft::{RoleKind, ServerId, Term};

use super::milestone::{Milestone, is_routine};
use super::situation::split_vote;

/// A step that is worth narrating.
#[derive(Clone, Debug)]
pub struct NarratedStep {
    /// The step.
    pub moment: Rc<Moment>,
    /// The cluster just after the step.
    pub after: Rc<Cluster>,
    /// The step's milestone, if any.
    pub milestone: Option<Milestone>,
    /// The wall-clock time at which the step was queued. When the step appears on screen, this is
    /// reset to the current time.
    since_ms: u64,
}

impl NarratedStep {
    /// Returns whether this step's narration is still true of `now`, the cluster's current state.
    /// For a split vote, the vote must still be split. If the step partitioned or healed the
    /// network, the servers must still be grouped the same way. For any other step, the server
    /// involved must still have the same role, term and status (up, paused or crashed).
    fn is_still_true(&self, now: &Cluster) -> bool {
        match self.milestone {
            Some(Milestone::SplitVote) => {
                split_vote(now).map(|it| it.term) == split_vote(&self.after).map(|it| it.term)
            }
            Some(Milestone::Partition | Milestone::Healed) => {
                now.network().sides() == self.after.network().sides()
            }
            _ => self
                .subject()
                .is_none_or(|id| server_status(now, id) == server_status(&self.after, id)),
        }
    }

    fn subject(&self) -> Option<ServerId> {
        self.moment.events.iter().find_map(|event| match event.kind {
            EventKind::Server(ServerEvent::Acted(id, _))
            | EventKind::Operator(OperatorEvent::Crashed(id)) => Some(id),
            _ => None,
        })
    }

    /// Returns whether the step is shown immediately instead of being queued. This applies to the
    /// user's commands, split votes and safety violations.
    fn is_urgent(&self) -> bool {
        let is_request = matches!(
            self.moment.events.first().map(|event| &event.kind),
            Some(EventKind::Client(cluster::ClientEvent::Asked(..)))
        );
        is_request || self.milestone.is_some_and(|it| it >= Milestone::Intervention)
    }

    /// Returns the earliest wall-clock time at which `next` may replace this step. If `next` is
    /// `None`, a summary of the cluster replaces the step.
    fn replaceable_at_ms(&self, next: Option<&Self>) -> u64 {
        self.since_ms
            + match (self.milestone, next.map(|next| next.milestone)) {
                // A milestone immediately replaces a step that is not a milestone.
                (None, Some(Some(_))) => 0,
                // Move on early. The overwritten entry is on screen only briefly, and the user
                // already knows that the network was healed.
                (Some(Milestone::Healed), Some(Some(Milestone::Overwritten))) => Pacer::MIN_MS / 3,
                (None, Some(None)) | (Some(_), Some(Some(_))) => Pacer::MIN_MS,
                (_, None) | (Some(_), Some(None)) => Pacer::MAX_MS,
            }
    }
}

fn server_status(cluster: &Cluster, id: ServerId) -> Option<(NodeState, Option<RoleKind>, Term)> {
    let node = cluster.node(id)?;
    let role = node.server().map(|server| server.role().kind());
    Some((node.state(), role, node.persistent().current_term))
}

/// A scheduler for the narration line. It holds the step being shown and at most one queued step.
#[derive(Default, Debug)]
pub struct Pacer {
    /// The last step that `advance` has processed.
    last_seen: Option<Rc<Moment>>,
    current: Option<NarratedStep>,
    queued: Option<NarratedStep>,
}

impl Pacer {
    /// How long a step normally stays on screen before a queued step replaces it, in wall-clock
    /// milliseconds.
    pub const MIN_MS: u64 = 2_000;

    /// How long a step stays on screen if nothing is queued, in wall-clock milliseconds. A
    /// milestone also stays this long if the queued step is not a milestone.
    pub const MAX_MS: u64 = 4_000;

    /// Processes the new steps and returns the step to show at wall-clock time `now_ms`. Returns
    /// `None` if a summary of the cluster should be shown instead. `past` holds the recent steps
    /// that led to `cluster`.
    pub fn advance(
        &mut self,
        past: &VecDeque<Rc<Moment>>,
        cluster: &Rc<Cluster>,
        now_ms: u64,
    ) -> Option<&NarratedStep> {
        let first_unseen = self.first_unseen(past);
        self.last_seen = past.back().cloned();
        self.current.take_if(|step| !step.is_still_true(cluster));
        self.queued.take_if(|step| {
            let has_expired = step.milestone.is_none() && now_ms > step.since_ms + Self::MIN_MS;
            has_expired || !step.is_still_true(cluster)
        });
        for nth in (first_unseen..past.len()).filter(|&nth| !is_routine(&past[nth].events)) {
            let moment = past[nth].clone();
            let after = past.get(nth + 1).map_or(cluster, |next| &next.before).clone();
            let milestone = Milestone::of(&moment, &after);
            let step = NarratedStep { moment, after, milestone, since_ms: now_ms };
            if step.is_still_true(cluster) {
                self.show_or_queue(step);
            }
        }
        if self.next_change_ms().is_none_or(|at| at <= now_ms) {
            self.current = self.queued.take().map(|step| NarratedStep { since_ms: now_ms, ..step });
        }
        self.current.as_ref()
    }

    /// Returns the wall-clock time at which the narration line will next change if no more steps
    /// occur.
    #[must_use]
    pub fn next_change_ms(&self) -> Option<u64> {
        Some(self.current.as_ref()?.replaceable_at_ms(self.queued.as_ref()))
    }

    /// Returns the index in `past` of the first new step. After a jump to another position or run,
    /// the pacer resets and starts at the latest step.
    fn first_unseen(&mut self, past: &VecDeque<Rc<Moment>>) -> usize {
        if let Some((last_seen, first)) = self.last_seen.as_ref().zip(past.front()) {
            match last_seen.place.checked_sub(first.place).map(|nth| nth as usize) {
                None => return 0,
                Some(nth) if past.get(nth).is_some_and(|it| it.events == last_seen.events) => {
                    return nth + 1;
                }
                Some(_) => {}
            }
        }
        *self = Self::default();
        past.len().saturating_sub(1)
    }

    fn show_or_queue(&mut self, step: NarratedStep) {
        if step.is_urgent() {
            (self.current, self.queued) = (Some(step), None);
        } else if self.queued.as_ref().is_none_or(|queued| queued.milestone <= step.milestone) {
            self.queued = Some(step);
        }
    }
}
