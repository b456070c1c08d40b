//! The simulated network: latency, loss, duplication, partitions and cut links.

use std::fmt;
use std::rc::Rc;

use raft::{MAX_SERVERS, Message, Micros, Reason, Rule, ServerId, ServerSet};
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;

use crate::settings::Settings;

/// The maximum number of messages in flight.
pub const MAX_ENVELOPES: usize = 1_000;

/// The maximum number of messages that wait for one paused server or one slow disk. Like a full
/// socket buffer, a longer backlog loses messages. It must not use up [`MAX_ENVELOPES`], which all
/// servers share.
pub(crate) const MAX_BACKLOG: usize = 100;

/// The ID of a message, displayed as `#12`. IDs increase over time.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct EnvelopeId(pub u64);

impl fmt::Display for EnvelopeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "#{}", self.0)
    }
}

/// A message in flight, with its routing and timing. Each envelope is stored in an `Rc`, so that
/// the network and the events can share it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Envelope {
    /// The message's ID.
    pub id: EnvelopeId,
    /// The sender.
    pub from: ServerId,
    /// The receiver.
    pub to: ServerId,
    /// The message itself.
    pub message: Message,
    /// The reason why the sender rejected a request, if this message is a rejection. The reason is
    /// only for display, and the receiver cannot see it.
    pub reason: Option<Box<Reason>>,
    /// The message's origin.
    pub origin: Origin,
    /// The send time.
    pub sent_at: Micros,
    /// The scheduled arrival time.
    pub arrives_at: Micros,
    /// Whether the message will arrive or be lost, under the current network conditions.
    pub fate: Fate,
}

/// The origin of a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Origin {
    /// A server sent the message because of the given rule.
    Sent(Rule),
    /// The message is a duplicate of the one with the given ID.
    CopyOf(EnvelopeId),
    /// The message was forged.
    Forged,
}

/// The expected outcome for a message in flight.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Fate {
    /// It will arrive.
    Arrives,
    /// It will be lost at random, halfway to its receiver.
    LostAtRandom,
    /// A partition or a cut link will stop it halfway to its receiver.
    LostToPartition,
}

impl Envelope {
    /// Returns the midpoint of the message's flight, which is when a lost message disappears.
    #[must_use]
    pub fn halfway_at(&self) -> Micros {
        self.sent_at.midpoint(self.arrives_at)
    }

    /// Returns the time at which the message arrives or is lost.
    #[must_use]
    pub fn ends_at(&self) -> Micros {
        match self.fate {
            Fate::Arrives => self.arrives_at,
            Fate::LostAtRandom | Fate::LostToPartition => self.halfway_at(),
        }
    }
}

/// The messages in flight and the connectivity between the servers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Network {
    /// The messages in flight, sorted by ID.
    envelopes: Vec<Rc<Envelope>>,
    next_id: u64,
    random: Pcg32,
    /// The groups into which the network is partitioned. Empty if there is no partition.
    sides: Vec<ServerSet>,
    /// For each sender, the set of receivers that it cannot reach because of a cut link. Cut links
    /// are tracked separately from the partition.
    cuts: [ServerSet; MAX_SERVERS],
}

impl Network {
    pub(crate) fn new(random: Pcg32) -> Self {
        Self {
            envelopes: Vec::new(),
            next_id: 1,
            random,
            sides: Vec::new(),
            cuts: [ServerSet::default(); MAX_SERVERS],
        }
    }

    /// Restores a network from the state of another run.
    pub(crate) fn restore(
        random: Pcg32,
        (envelopes, next_id): (Vec<Rc<Envelope>>, u64),
        (sides, cuts): (Vec<ServerSet>, [ServerSet; MAX_SERVERS]),
    ) -> Self {
        Self { envelopes, next_id, random, sides, cuts }
    }

    /// Returns the ID that will be assigned to the next new message.
    pub(crate) fn next_id(&self) -> u64 {
        self.next_id
    }

    /// Returns, for each sender, the receivers that it cannot reach because of a cut link.
    pub(crate) fn cuts(&self) -> [ServerSet; MAX_SERVERS] {
        self.cuts
    }

    /// Returns the messages in flight, oldest first.
    #[must_use]
    pub fn envelopes(&self) -> &[Rc<Envelope>] {
        &self.envelopes
    }

    /// Returns the message with this ID if it is in flight.
    #[must_use]
    pub fn envelope(&self, id: EnvelopeId) -> Option<&Rc<Envelope>> {
        self.position(id).map(|position| &self.envelopes[position])
    }

    fn position(&self, id: EnvelopeId) -> Option<usize> {
        self.envelopes.binary_search_by_key(&id, |envelope| envelope.id).ok()
    }

    /// Returns the groups into which the network is partitioned, or an empty slice if there is no
    /// partition.
    #[must_use]
    pub fn sides(&self) -> &[ServerSet] {
        &self.sides
    }

    /// Returns whether a partition or a cut link blocks messages from `from` to `to`.
    #[must_use]
    pub fn is_cut(&self, from: ServerId, to: ServerId) -> bool {
        let is_partitioned = self.sides.iter().any(|side| side.contains(from) != side.contains(to));
        is_partitioned || self.is_link_cut(from, to)
    }

    /// Returns whether this one-way link is cut, regardless of any partition.
    #[must_use]
    pub fn is_link_cut(&self, from: ServerId, to: ServerId) -> bool {
        self.cuts[from.slot()].contains(to)
    }

    /// Returns whether the network has no partition and no cut link.
    #[must_use]
    pub fn is_whole(&self) -> bool {
        self.sides.is_empty() && self.cuts.iter().all(|cut| cut.is_empty())
    }

    pub(crate) fn split(&mut self, now: Micros, sides: Vec<ServerSet>) {
        self.sides = sides;
        self.update_fates(now);
    }

    pub(crate) fn cut(&mut self, now: Micros, from: ServerId, to: ServerId) {
        self.cuts[from.slot()].insert(to);
        self.update_fates(now);
    }

    pub(crate) fn heal(&mut self, now: Micros) {
        self.sides.clear();
        self.cuts = [ServerSet::default(); MAX_SERVERS];
        self.update_fates(now);
    }

    pub(crate) fn heal_link(&mut self, now: Micros, from: ServerId, to: ServerId) {
        self.cuts[from.slot()].remove(to);
        self.update_fates(now);
    }

    /// Recomputes which messages will be lost, after connectivity has changed. A blocked link stops
    /// only those messages that are not yet past the midpoint of their flight.
    fn update_fates(&mut self, now: Micros) {
        let mut envelopes = std::mem::take(&mut self.envelopes);
        for envelope in envelopes.iter_mut().filter(|envelope| envelope.fate != Fate::LostAtRandom)
        {
            let is_blocked =
                self.is_cut(envelope.from, envelope.to) && now <= envelope.halfway_at();
            let fate = if is_blocked { Fate::LostToPartition } else { Fate::Arrives };
            if envelope.fate != fate {
                Rc::make_mut(envelope).fate = fate;
            }
        }
        self.envelopes = envelopes;
    }

    /// Returns the number of messages in flight to a server.
    pub(crate) fn count_to(&self, receiver: ServerId) -> usize {
        self.envelopes.iter().filter(|envelope| envelope.to == receiver).count()
    }

    /// Puts a new message in flight.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(crate) fn enqueue(
        &mut self,
        now: Micros,
        settings: &Settings,
        (from, to): (ServerId, ServerId),
        (message, reason): (Message, Option<Box<Reason>>),
        origin: Origin,
    ) -> &Rc<Envelope> {
        let id = EnvelopeId(self.next_id);
        self.next_id += 1;
        let latency = self.draw_latency(settings, from, to);
        let fate = if self.is_cut(from, to) {
            Fate::LostToPartition
        } else if self.with_probability(settings.loss_percent) {
            Fate::LostAtRandom
        } else {
            Fate::Arrives
        };
        let arrives_at = now + latency;
        self.envelopes.push_mut(Rc::new(Envelope {
            id,
            from,
            to,
            message,
            reason,
            origin,
            sent_at: now,
            arrives_at,
            fate,
        }))
    }

    /// Draws the latency of a message, within [`Settings::link_latency_us`].
    #[inline]
    fn draw_latency(&mut self, settings: &Settings, from: ServerId, to: ServerId) -> Micros {
        let mut draw = |(min, max)| self.random_between(min, max);
        match (settings.server_latencies.of(from), settings.server_latencies.of(to)) {
            (Some(sender), Some(receiver)) => draw(sender).max(draw(receiver)),
            _ => draw(settings.link_latency_us(from, to)),
        }
    }

    /// Exempts a manually delivered message from random loss. A partition still stops it.
    pub(crate) fn exempt_from_loss(&mut self, id: EnvelopeId) {
        let envelope = self.position(id).map(|position| &mut self.envelopes[position]);
        if let Some(envelope) = envelope.filter(|envelope| envelope.fate == Fate::LostAtRandom) {
            Rc::make_mut(envelope).fate = Fate::Arrives;
        }
    }

    /// Returns the sender of each message in flight, and a mutable reference to the message.
    pub(crate) fn messages_mut(&mut self) -> impl Iterator<Item = (ServerId, &mut Message)> {
        self.envelopes.iter_mut().map(Rc::make_mut).map(|it| (it.from, &mut it.message))
    }

    /// Removes a message from the network.
    pub(crate) fn take(&mut self, id: EnvelopeId) -> Option<Rc<Envelope>> {
        self.position(id).map(|position| self.envelopes.remove(position))
    }

    /// Returns `true` with the given probability, expressed as a percentage.
    pub(crate) fn with_probability(&mut self, percent: u8) -> bool {
        percent > 0 && self.random_between(0, 99) < Micros::from(percent)
    }

    fn random_between(&mut self, min: Micros, max: Micros) -> Micros {
        min + self.random.next_u64() % (max - min + 1)
    }
}
