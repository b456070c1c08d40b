//! Leadership transfer (dissertation §3.10).

use std::fmt;

use crate::event::{Effect, Reason, Rule};
use crate::message::{Message, MessageKind, TimeoutNow};
use crate::server::{Server, Step};
use crate::state::Transfer;
use crate::types::{ServerId, ServerSet};

/// The reason a leadership transfer cannot start.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TransferRejection {
    /// The server is not the leader.
    NotLeader,
    /// The target is the leader itself.
    ToSelf,
    /// The target is not a voter, or will not be one after the current membership change.
    NotAVoter(ServerId),
    /// A transfer to the given server is already in progress.
    InProgress(ServerId),
}

impl fmt::Display for TransferRejection {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotLeader => write!(f, "it is not the leader"),
            Self::ToSelf => write!(f, "the target is already the leader"),
            Self::NotAVoter(target) => write!(f, "{target} is not a voter"),
            Self::InProgress(target) => write!(f, "a transfer to {target} is already in progress"),
        }
    }
}

impl Server {
    /// Returns why leadership cannot be transferred to `target`, or `None` if it can.
    #[must_use]
    pub fn reason_to_reject_transfer(&self, target: ServerId) -> Option<TransferRejection> {
        let Some(leader) = self.volatile.role.as_leader() else {
            return Some(TransferRejection::NotLeader);
        };
        let is_voter = self.configuration.parts().last().is_some_and(|new| new.contains(target));
        if target == self.id {
            Some(TransferRejection::ToSelf)
        } else if !is_voter {
            Some(TransferRejection::NotAVoter(target))
        } else {
            leader.transfer.map(|transfer| TransferRejection::InProgress(transfer.target))
        }
    }

    /// Starts a transfer. The leader stops accepting commands, brings the target's log up to date
    /// and then sends it `TimeoutNow`.
    pub(crate) fn handle_transfer(&mut self, step: &mut Step<'_>, target: ServerId) {
        if self.reason_to_reject_transfer(target).is_some() {
            return;
        }
        let Some(leader) = self.volatile.role.as_leader_mut() else {
            return;
        };
        let ends_at = step.now + self.config.election_timeout_max_us;
        leader.transfer = Some(Transfer { target, ends_at });
        step.emit(Rule::TransferLeadership, Effect::TransferStarted { target });
        if !self.transfer_if_caught_up(step) {
            self.send_append_entries(step, Rule::TransferLeadership, target);
        }
    }

    /// Sends `TimeoutNow` if the target has the leader's entire log, and returns whether the
    /// message was sent. The leader calls this again on every heartbeat in case the message was
    /// lost.
    pub(crate) fn transfer_if_caught_up(&mut self, step: &mut Step<'_>) -> bool {
        let Some((leader, Transfer { target, .. })) =
            self.volatile.role.as_leader().and_then(|leader| Some((leader, leader.transfer?)))
        else {
            return false;
        };
        let is_caught_up =
            leader.progress[target.slot()].match_index == self.persistent.log.last_index();
        if is_caught_up {
            let message = Message::TimeoutNow(TimeoutNow { term: self.persistent.current_term });
            self.send(step, Rule::TransferLeadership, target, message, None);
            self.release_lease();
        }
        is_caught_up
    }

    /// Returns the target of the transfer in progress. The leader must append nothing until the
    /// transfer ends, or the target would fall behind and lose the election.
    pub(crate) fn transfer_target(&self) -> Option<ServerId> {
        self.volatile.role.as_leader()?.transfer.map(|transfer| transfer.target)
    }

    /// Aborts a transfer that has not finished within an election timeout, and resumes any
    /// membership change that was waiting for it.
    pub(crate) fn abort_transfer(&mut self, step: &mut Step<'_>) {
        if let Some(leader) = self.volatile.role.as_leader_mut()
            && let Some(Transfer { target, .. }) = leader.transfer.take()
        {
            step.emit(Rule::TransferLeadership, Effect::TransferEnded { target });
            self.continue_change(step, ServerSet::default());
            self.begin_change_if_caught_up(step);
        }
    }

    /// Starts an election immediately, skipping pre-vote. The election is marked as forced so that
    /// it overrides leader stickiness (dissertation §4.2.3).
    pub(crate) fn handle_timeout_now(
        &mut self,
        step: &mut Step<'_>,
        leader: ServerId,
        TimeoutNow { term }: TimeoutNow,
    ) {
        let kind = MessageKind::TimeoutNow;
        let ours = self.persistent.current_term;
        let reason = if term < ours {
            Some(Reason::StaleTerm { theirs: term, ours })
        } else if self.is_leader() {
            Some(Reason::ReceiverIsLeader)
        } else {
            (!self.may_campaign()).then_some(Reason::NotAVoter)
        };
        match reason {
            Some(reason) => self.ignore(step, leader, kind, reason),
            None => self.campaign(step, Rule::TimeoutNow, true),
        }
    }
}
