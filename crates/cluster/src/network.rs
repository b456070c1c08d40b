//! Messages between the servers: under way, late, lost, doubled, stopped at a wall.

use std::fmt;
use std::rc::Rc;

use raft::{MAX_SERVERS, Message, Micros, Reason, Rule, ServerId, ServerSet};
use rand_pcg::Pcg32;
use rand_pcg::rand_core::Rng;

use super::settings::Settings;

/// The most messages that can be in flight at once.
pub const MAX_ENVELOPES: usize = 1_000;

/// The number of a message; a later message has a higher one. Printed `#12`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct EnvelopeId(pub u64);

impl fmt::Display for EnvelopeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "#{}", self.0)
    }
}

/// A message under way. It is made once: the network and the events that tell of it share it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Envelope {
    /// Its number.
    pub id: EnvelopeId,
    /// The sender.
    pub from: ServerId,
    /// The receiver.
    pub to: ServerId,
    /// Its content.
    pub message: Message,
    /// In a refusal: why. For those who watch; the receiver doesn't learn it.
    pub reason: Option<Box<Reason>>,
    /// How it came about.
    pub origin: Origin,
    /// When it left.
    pub sent_at: Micros,
    /// When it is to arrive.
    pub arrives_at: Micros,
    /// Its fate, as things stand.
    pub fate: Fate,
}

/// How a message came about.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Origin {
    /// A server sent it, by this rule.
    Sent(Rule),
    /// The network, or somebody, copied another message.
    CopyOf(EnvelopeId),
    /// Nobody sent it; a script forged it.
    Forged,
}

/// The fate of a message under way.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Fate {
    /// It will arrive.
    Arrives,
    /// The network will lose it half-way.
    LostByChance,
    /// It will break at the wall of a split, half-way.
    LostAtWall,
}

impl Envelope {
    /// Half of its way: where it breaks if it is to be lost.
    #[must_use]
    pub fn halfway_at(&self) -> Micros {
        self.sent_at.midpoint(self.arrives_at)
    }

    /// When it arrives or breaks.
    #[must_use]
    pub fn ends_at(&self) -> Micros {
        match self.fate {
            Fate::Arrives => self.arrives_at,
            Fate::LostByChance | Fate::LostAtWall => self.halfway_at(),
        }
    }
}

/// The messages in flight and the walls between the servers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Network {
    /// In the order of their numbers.
    envelopes: Vec<Rc<Envelope>>,
    next_id: u64,
    random: Pcg32,
    /// The sides of a split, none if there is no split.
    sides: Vec<ServerSet>,
    /// By sender: to whom its messages are cut off, besides the split.
    cuts: [ServerSet; MAX_SERVERS],
}

impl Network {
    pub(super) fn new(random: Pcg32) -> Self {
        Self {
            envelopes: Vec::new(),
            next_id: 1,
            random,
            sides: Vec::new(),
            cuts: [ServerSet::default(); MAX_SERVERS],
        }
    }

    /// As in another run.
    pub(super) fn resumed(
        random: Pcg32,
        (envelopes, next_id): (Vec<Rc<Envelope>>, u64),
        (sides, cuts): (Vec<ServerSet>, [ServerSet; MAX_SERVERS]),
    ) -> Self {
        Self { envelopes, next_id, random, sides, cuts }
    }

    /// The number of the next message.
    pub(super) fn next_id(&self) -> u64 {
        self.next_id
    }

    /// By sender: to whom its messages are cut off, besides the split.
    pub(super) fn cuts(&self) -> [ServerSet; MAX_SERVERS] {
        self.cuts
    }

    /// The messages in flight, the oldest first.
    #[must_use]
    pub fn envelopes(&self) -> &[Rc<Envelope>] {
        &self.envelopes
    }

    /// The message with this number, if it is in flight.
    #[must_use]
    pub fn envelope(&self, id: EnvelopeId) -> Option<&Rc<Envelope>> {
        self.place(id).map(|place| &self.envelopes[place])
    }

    fn place(&self, id: EnvelopeId) -> Option<usize> {
        self.envelopes.binary_search_by_key(&id, |envelope| envelope.id).ok()
    }

    /// The sides of a split, none if there is no split.
    #[must_use]
    pub fn sides(&self) -> &[ServerSet] {
        &self.sides
    }

    /// Whether messages can't get from one to the other.
    #[must_use]
    pub fn is_cut(&self, from: ServerId, to: ServerId) -> bool {
        let split = self.sides.iter().any(|side| side.contains(from) != side.contains(to));
        split || self.is_link_cut(from, to)
    }

    /// Whether this one direction is cut, besides the split.
    #[must_use]
    pub fn is_link_cut(&self, from: ServerId, to: ServerId) -> bool {
        self.cuts[from.slot()].contains(to)
    }

    /// Whether every message gets through to where it should.
    #[must_use]
    pub fn is_whole(&self) -> bool {
        self.sides.is_empty() && self.cuts.iter().all(|cut| cut.is_empty())
    }

    pub(super) fn split(&mut self, now: Micros, sides: Vec<ServerSet>) {
        self.sides = sides;
        self.decide_fates(now);
    }

    pub(super) fn cut(&mut self, now: Micros, from: ServerId, to: ServerId) {
        self.cuts[from.slot()].insert(to);
        self.decide_fates(now);
    }

    pub(super) fn heal(&mut self, now: Micros) {
        self.sides.clear();
        self.cuts = [ServerSet::default(); MAX_SERVERS];
        self.decide_fates(now);
    }

    pub(super) fn heal_link(&mut self, now: Micros, from: ServerId, to: ServerId) {
        self.cuts[from.slot()].remove(to);
        self.decide_fates(now);
    }

    /// A wall stops the messages that haven't passed the middle of their way yet.
    fn decide_fates(&mut self, now: Micros) {
        let mut envelopes = std::mem::take(&mut self.envelopes);
        for envelope in envelopes.iter_mut().filter(|envelope| envelope.fate != Fate::LostByChance)
        {
            let stopped = self.is_cut(envelope.from, envelope.to) && now <= envelope.halfway_at();
            let fate = if stopped { Fate::LostAtWall } else { Fate::Arrives };
            if envelope.fate != fate {
                Rc::make_mut(envelope).fate = fate;
            }
        }
        self.envelopes = envelopes;
    }

    /// Puts a new message in flight; `None` if there are [`MAX_ENVELOPES`] already.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(super) fn put(
        &mut self,
        now: Micros,
        settings: &Settings,
        (from, to): (ServerId, ServerId),
        (message, reason): (Message, Option<Box<Reason>>),
        origin: Origin,
    ) -> Option<&Rc<Envelope>> {
        if self.envelopes.len() >= MAX_ENVELOPES {
            return None;
        }
        let id = EnvelopeId(self.next_id);
        self.next_id += 1;
        let latency = self.draw(settings.latency_min_us, settings.latency_max_us);
        let fate = if self.is_cut(from, to) {
            Fate::LostAtWall
        } else if self.chance(settings.loss_percent) {
            Fate::LostByChance
        } else {
            Fate::Arrives
        };
        let arrives_at = now + latency;
        self.envelopes.push(Rc::new(Envelope {
            id,
            from,
            to,
            message,
            reason,
            origin,
            sent_at: now,
            arrives_at,
            fate,
        }));
        self.envelopes.last()
    }

    /// A message that is handed over by hand isn't lost by chance; a wall stops it all the same.
    pub(super) fn spare(&mut self, id: EnvelopeId) {
        let envelope = self.place(id).map(|place| &mut self.envelopes[place]);
        if let Some(envelope) = envelope.filter(|envelope| envelope.fate == Fate::LostByChance) {
            Rc::make_mut(envelope).fate = Fate::Arrives;
        }
    }

    /// Returns the messages in flight for editing, each with its sender.
    pub(super) fn messages_mut(&mut self) -> impl Iterator<Item = (ServerId, &mut Message)> {
        self.envelopes.iter_mut().map(Rc::make_mut).map(|it| (it.from, &mut it.message))
    }

    /// Takes a message out of the network.
    pub(super) fn take(&mut self, id: EnvelopeId) -> Option<Rc<Envelope>> {
        self.place(id).map(|place| self.envelopes.remove(place))
    }

    /// Whether something happens that does so in `percent` of a hundred cases.
    pub(super) fn chance(&mut self, percent: u8) -> bool {
        percent > 0 && self.draw(0, 99) < Micros::from(percent)
    }

    fn draw(&mut self, min: Micros, max: Micros) -> Micros {
        min + self.random.next_u64() % (max - min + 1)
    }
}
