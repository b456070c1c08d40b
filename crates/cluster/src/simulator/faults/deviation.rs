//! Deviations: forced responses that may violate the protocol. When a user plays the part of a
//! server and answers a request incorrectly, the simulator uses a deviation to make that server
//! accept, reject or ignore the request.
//!
//! If the server is forced to accept, it processes the request without checking whether it has
//! already voted, whether the candidate's log is up-to-date, or whether the logs match. Leader
//! stickiness does not apply either, but a request from a stale term is still rejected. If the
//! server is forced to reject or ignore the request, its persistent state does not change.

use std::rc::Rc;

use raft::{
    AppendEntriesReply, BreakableRule, Config, Input, Message, PreVoteReply, RequestVoteReply,
    ServerId, ServerSet, Term,
};

use crate::command::Deviation;
use crate::event::{Event, EventKind, OperatorEvent};
use crate::network::{Envelope, Origin};
use crate::rejection::Rejection;
use crate::simulator::Cluster;

impl Cluster {
    /// Returns the servers that have deviated from the protocol. Raft's guarantees no longer cover
    /// their state.
    #[must_use]
    pub fn deviators(&self) -> ServerSet {
        self.deviations.past
    }

    /// Returns the servers that will deviate from the protocol on the next request they receive.
    #[must_use]
    pub fn about_to_deviate(&self) -> ServerSet {
        self.deviations.next.iter().map(|(server, _)| *server).collect()
    }

    pub(crate) fn deviate(
        &mut self,
        id: ServerId,
        deviation: Deviation,
        events: &mut Vec<Event>,
    ) -> Result<(), Rejection> {
        self.ensure_not_stopped()?;
        self.running_server(id)?;
        self.deviations.next.retain(|(server, _)| *server != id);
        self.deviations.next.push((id, deviation));
        self.log_step(events, EventKind::Operator(OperatorEvent::Deviates(id, deviation)));
        Ok(())
    }

    /// Applies the receiver's pending deviation to this message. Returns `false` if no deviation
    /// applies, in which case the caller should process the message normally.
    pub(crate) fn apply_deviation(
        &mut self,
        envelope: &Rc<Envelope>,
        events: &mut Vec<Event>,
    ) -> bool {
        if self.deviations.next.is_empty() || envelope.message.kind().is_reply() {
            return false;
        }
        match self.deviations.take(envelope.to) {
            None => return false,
            Some(Deviation::Yes) => self.force_accept(envelope, events),
            Some(Deviation::No) => {
                let term = self.nodes[envelope.to.slot()].persistent().current_term;
                if let Some(reply) =
                    rejection_of(&envelope.message, term.max(envelope.message.term()))
                {
                    self.send((envelope.to, envelope.from), (reply, None), Origin::Forged, events);
                }
            }
            Some(Deviation::Silence) => {}
        }
        true
    }

    /// Makes the receiver accept a request by temporarily disabling the voting rules and the log
    /// matching check.
    fn force_accept(&mut self, envelope: &Envelope, events: &mut Vec<Event>) {
        let (now, config) = (self.now, self.settings.config_of(envelope.to));
        let checks = [
            BreakableRule::VoteOnce,
            BreakableRule::UpToDateCheck,
            BreakableRule::LogMatchingCheck,
        ];
        let broken = config.broken.iter().chain(checks).collect();
        let lenient = Config { broken, leader_stickiness: false, ..config };
        let reconfigure = |cluster: &mut Self, config| {
            if let Some(server) = cluster.nodes[envelope.to.slot()].up_mut() {
                server.reconfigure(now, config);
            }
        };
        reconfigure(self, lenient);
        let input = Input::Receive { from: envelope.from, message: &envelope.message };
        self.step_server(envelope.to, input, events);
        reconfigure(self, config);
    }
}

/// Returns a reply that rejects the request, or `None` if this kind of request has no such reply.
fn rejection_of(request: &Message, term: Term) -> Option<Message> {
    Some(match request {
        Message::RequestVote(_) => RequestVoteReply { term, granted: false }.into(),
        Message::PreVote(_) => PreVoteReply { term, granted: false }.into(),
        Message::AppendEntries(request) => {
            let match_index = request.prev.index;
            AppendEntriesReply { term, accepted: false, match_index, hint: None }.into()
        }
        _ => return None,
    })
}
