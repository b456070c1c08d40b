//! Servers that are made to answer otherwise than Raft: what a reader at a seat would do, carried out.
//!
//! One that says yes acts as if nothing had spoken against it. One that says no, or nothing, leaves its
//! persistent state as it is.

use std::rc::Rc;

use raft::{
    AppendEntriesReply, BreakableRule, Config, Input, Message, PreVoteReply, RequestVoteReply,
    ServerId, ServerSet, Term,
};

use super::{Cluster, Deviation, Envelope, Event, EventKind, OperatorEvent, Origin, Refusal};

impl Cluster {
    /// The servers that have answered otherwise than Raft: what they hold proves nothing any more.
    #[must_use]
    pub fn deviators(&self) -> ServerSet {
        self.deviations.past
    }

    /// The servers that will answer the next call otherwise than Raft.
    #[must_use]
    pub fn about_to_deviate(&self) -> ServerSet {
        self.deviations.next.iter().map(|(server, _)| *server).collect()
    }

    pub(super) fn deviate(
        &mut self,
        id: ServerId,
        deviation: Deviation,
        events: &mut Vec<Event>,
    ) -> Result<(), Refusal> {
        self.refuse_if_stopped()?;
        self.running(id)?;
        self.deviations.next.retain(|(server, _)| *server != id);
        self.deviations.next.push((id, deviation));
        self.log_step(events, EventKind::Operator(OperatorEvent::Deviates(id, deviation)));
        Ok(())
    }

    /// Whether the receiver answers this message otherwise than Raft; then it has.
    pub(super) fn deviates(&mut self, envelope: &Rc<Envelope>, events: &mut Vec<Event>) -> bool {
        if self.deviations.next.is_empty() || envelope.message.kind().is_reply() {
            return false;
        }
        match self.deviations.take(envelope.to) {
            None => return false,
            Some(Deviation::Yes) => self.say_yes(envelope, events),
            Some(Deviation::No) => {
                let term = self.nodes[envelope.to.slot()].persistent().current_term;
                if let Some(reply) =
                    refusal_of(&envelope.message, term.max(envelope.message.term()))
                {
                    self.send((envelope.to, envelope.from), (reply, None), Origin::Forged, events);
                }
            }
            Some(Deviation::Silence) => {}
        }
        true
    }

    /// The server takes a step in which no rule speaks against a yes.
    fn say_yes(&mut self, envelope: &Envelope, events: &mut Vec<Event>) {
        let (now, config) = (self.now, self.settings.config_of(envelope.to));
        let reasons = [
            BreakableRule::VoteOnce,
            BreakableRule::UpToDateCheck,
            BreakableRule::LogMatchingCheck,
        ];
        let broken = config.broken.iter().chain(reasons).collect();
        let lenient = Config { broken, leader_stickiness: false, ..config };
        let reconfigure = |cluster: &mut Self, config| {
            if let Some(server) = cluster.nodes[envelope.to.slot()].up_mut() {
                server.reconfigure(now, config);
            }
        };
        reconfigure(self, lenient);
        let input = Input::Receive { from: envelope.from, message: &envelope.message };
        self.act(envelope.to, input, events);
        reconfigure(self, config);
    }
}

/// The answer of a server that refuses; none where a call can't be refused.
fn refusal_of(call: &Message, term: Term) -> Option<Message> {
    Some(match call {
        Message::RequestVote(_) => RequestVoteReply { term, granted: false }.into(),
        Message::PreVote(_) => PreVoteReply { term, granted: false }.into(),
        Message::AppendEntries(call) => {
            let match_index = call.prev.index;
            AppendEntriesReply { term, accepted: false, match_index, hint: None }.into()
        }
        _ => return None,
    })
}
