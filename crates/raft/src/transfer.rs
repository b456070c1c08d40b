//! Handing the leadership over (dissertation §3.10).

use std::fmt;

use super::event::{Effect, Reason, Rule};
use super::message::{Message, MessageKind, TimeoutNow};
use super::server::{Server, Step};
use super::state::Transfer;
use super::types::{ServerId, ServerSet};

/// Why a leadership can't be handed over.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TransferRefusal {
    /// The server doesn't lead.
    NotLeader,
    /// The server leads already.
    ToItself,
    /// The other has no vote, or will have none.
    NotAVoter(ServerId),
    /// Another handing over has not ended.
    UnderWay(ServerId),
}

impl fmt::Display for TransferRefusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotLeader => write!(f, "only a leader can hand over"),
            Self::ToItself => write!(f, "it leads already"),
            Self::NotAVoter(target) => write!(f, "{target} is not a member"),
            Self::UnderWay(target) => write!(f, "it is handing over to {target} already"),
        }
    }
}

impl Server {
    /// Why the leadership can't go to this server; `None` if it can.
    #[must_use]
    pub fn reason_to_refuse_transfer(&self, target: ServerId) -> Option<TransferRefusal> {
        let Some(leader) = self.volatile.role.as_leader() else {
            return Some(TransferRefusal::NotLeader);
        };
        let is_voter = self.configuration.parts().last().is_some_and(|new| new.contains(target));
        if target == self.id {
            Some(TransferRefusal::ToItself)
        } else if !is_voter {
            Some(TransferRefusal::NotAVoter(target))
        } else {
            leader.transfer.map(|transfer| TransferRefusal::UnderWay(transfer.target))
        }
    }

    /// §3.10: the leader takes no more requests, brings the other's log up to date, and tells it
    /// to stand at once.
    pub(super) fn handle_transfer(&mut self, step: &mut Step<'_>, target: ServerId) {
        if self.reason_to_refuse_transfer(target).is_some() {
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

    /// §3.10: who has everything may lead. Whether it was told to. It is told again with each
    /// heartbeat: a message may be lost.
    pub(super) fn transfer_if_caught_up(&mut self, step: &mut Step<'_>) -> bool {
        let Some((leader, Transfer { target, .. })) =
            self.volatile.role.as_leader().and_then(|leader| Some((leader, leader.transfer?)))
        else {
            return false;
        };
        let has_all =
            leader.progress[target.slot()].match_index == self.persistent.log.last_index();
        if has_all {
            let message = Message::TimeoutNow(TimeoutNow { term: self.persistent.current_term });
            self.send(step, Rule::TransferLeadership, target, message, None);
            self.give_up_lease();
        }
        has_all
    }

    /// §3.10: to whom the leader hands over. Meanwhile the end of its log stands still, whatever
    /// would be appended: the other would lack it, and lose.
    pub(super) fn hands_over_to(&self) -> Option<ServerId> {
        self.volatile.role.as_leader()?.transfer.map(|transfer| transfer.target)
    }

    /// §3.10: if the other has not taken over within an election timeout, the leader goes on, also
    /// with a change of members that has waited meanwhile.
    pub(super) fn give_up_transfer(&mut self, step: &mut Step<'_>) {
        if let Some(leader) = self.volatile.role.as_leader_mut()
            && let Some(Transfer { target, .. }) = leader.transfer.take()
        {
            step.emit(Rule::TransferLeadership, Effect::TransferEnded { target });
            self.go_on_with_change(step, ServerSet::default());
            self.begin_change_if_caught_up(step);
        }
    }

    /// §3.10: stand at once, without asking whether it would be won. Its calls for votes say that
    /// its leader wants it so (dissertation §4.2.3).
    pub(super) fn handle_timeout_now(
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
            Some(Reason::LeadsItself)
        } else {
            (!self.may_campaign()).then_some(Reason::NotAVoter)
        };
        match reason {
            Some(reason) => self.ignore(step, leader, kind, reason),
            None => self.campaign(step, Rule::TimeoutNow, true),
        }
    }
}
