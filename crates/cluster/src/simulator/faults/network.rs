//! Commands that deliver, drop, duplicate or forge messages, and that partition the network.

use raft::{MAX_SERVERS, Message, ServerId, ServerSet};

use crate::event::{Event, EventKind, Loss, OperatorEvent};
use crate::network::{EnvelopeId, MAX_ENVELOPES, Origin};
use crate::rejection::Rejection;
use crate::simulator::validate::check_forgery;
use crate::simulator::{Cluster, Next};

impl Cluster {
    pub(crate) fn deliver(
        &mut self,
        id: EnvelopeId,
        events: &mut Vec<Event>,
    ) -> Result<(), Rejection> {
        self.ensure_not_stopped()?;
        let envelope = self.network.envelope(id).ok_or(Rejection::NoSuchEnvelope(id))?;
        if self.is_blocked(envelope) {
            let paused = self.nodes[envelope.to.slot()].is_paused();
            let rejection = if paused {
                Rejection::ReceiverPaused(id, envelope.to)
            } else {
                Rejection::HeldBack(id)
            };
            return Err(rejection);
        }
        if self.is_deliverable(envelope) {
            self.network.exempt_from_loss(id);
        }
        self.process(self.now, Next::Envelope(id), events);
        Ok(())
    }

    pub(crate) fn drop_envelope(
        &mut self,
        id: EnvelopeId,
        events: &mut Vec<Event>,
    ) -> Result<(), Rejection> {
        let envelope = self.network.take(id).ok_or(Rejection::NoSuchEnvelope(id))?;
        self.steps += 1;
        self.lose(envelope, Loss::Dropped, events);
        Ok(())
    }

    pub(crate) fn duplicate(
        &mut self,
        id: EnvelopeId,
        events: &mut Vec<Event>,
    ) -> Result<(), Rejection> {
        self.network.envelope(id).ok_or(Rejection::NoSuchEnvelope(id))?;
        if self.network.envelopes().len() >= MAX_ENVELOPES {
            return Err(Rejection::TooManyEnvelopes);
        }
        self.steps += 1;
        self.duplicate_envelope(id, events);
        Ok(())
    }

    pub(crate) fn forge(
        &mut self,
        from: ServerId,
        to: ServerId,
        message: &Message,
        events: &mut Vec<Event>,
    ) -> Result<(), Rejection> {
        self.existing_node(from)?;
        self.existing_node(to)?;
        check_forgery(message, self.servers())?;
        if self.network.envelopes().len() >= MAX_ENVELOPES {
            return Err(Rejection::TooManyEnvelopes);
        }
        self.steps += 1;
        self.send((from, to), (message.clone(), None), Origin::Forged, events);
        Ok(())
    }

    pub(crate) fn split(
        &mut self,
        sides: &[ServerSet],
        events: &mut Vec<Event>,
    ) -> Result<(), Rejection> {
        let sides = normalize_partition(sides, self.servers())?;
        self.network.split(self.now, sides.clone());
        self.log_step(events, EventKind::Operator(OperatorEvent::Split(sides)));
        Ok(())
    }

    pub(crate) fn cut(
        &mut self,
        from: ServerId,
        to: ServerId,
        events: &mut Vec<Event>,
    ) -> Result<(), Rejection> {
        self.existing_node(from)?;
        self.existing_node(to)?;
        if from == to || self.network.is_link_cut(from, to) {
            return Err(Rejection::AlreadyCut);
        }
        self.network.cut(self.now, from, to);
        self.log_step(events, EventKind::Operator(OperatorEvent::Cut(from, to)));
        Ok(())
    }

    pub(crate) fn heal(&mut self, events: &mut Vec<Event>) -> Result<(), Rejection> {
        if self.network.is_whole() {
            return Err(Rejection::NothingToHeal);
        }
        self.network.heal(self.now);
        self.log_step(events, EventKind::Operator(OperatorEvent::Healed));
        Ok(())
    }

    pub(crate) fn heal_link(
        &mut self,
        from: ServerId,
        to: ServerId,
        events: &mut Vec<Event>,
    ) -> Result<(), Rejection> {
        self.existing_node(from)?;
        self.existing_node(to)?;
        if !self.network.is_link_cut(from, to) {
            return Err(Rejection::IsNotCut);
        }
        self.network.heal_link(self.now, from, to);
        self.log_step(events, EventKind::Operator(OperatorEvent::LinkHealed(from, to)));
        Ok(())
    }
}

/// Validates the groups of a partition, and puts any unlisted servers in an extra group.
fn normalize_partition(
    sides: &[ServerSet],
    servers: ServerSet,
) -> Result<Vec<ServerSet>, Rejection> {
    let mut unlisted = servers;
    for server in sides.iter().flat_map(|side| side.iter()) {
        if !servers.contains(server) {
            return Err(Rejection::NoSuchServer(server));
        }
        if !unlisted.contains(server) {
            return Err(Rejection::OnTwoSides(server));
        }
        unlisted.remove(server);
    }
    let sides: Vec<ServerSet> =
        sides.iter().copied().chain([unlisted]).filter(|side| !side.is_empty()).collect();
    debug_assert!(sides.len() <= MAX_SERVERS);
    if sides.len() < 2 { Err(Rejection::OneSideOnly) } else { Ok(sides) }
}
