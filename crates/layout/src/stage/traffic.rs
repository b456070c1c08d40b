//! Decides where each in-flight message appears on the stage (the main drawing of the cluster), and
//! whether it takes the form of a labeled card or a small dot.
//!
//! While the clock runs, a message keeps the form that it started with and moves along its lane,
//! which is the path from sender to receiver. While the clock is stopped, each message *rests* at a
//! free spot on its lane and stays there until it is delivered. Both cases depend on the previous
//! frame, so [`Traffic`] is updated rather than rebuilt.
//!
//! Cards are mainly for *important* messages. A message is important unless it is routine (such as
//! a heartbeat) or cannot be delivered.

use std::rc::Rc;

use cluster::{Cluster, Envelope, EnvelopeId, Fate};
use raft::Micros;

use super::lane::Lane;
use super::ring::Layout;
use crate::geometry::{Point, Rect};

/// The number of important messages that can rest on the stage before it counts as crowded. On a
/// crowded stage, only the newest messages and those in [`Scene::highlighted`] are drawn as cards.
const CROWDING_THRESHOLD: usize = 6;

/// The maximum number of message cards when the server cards are full-size.
const MAX_CARDS: usize = 8;
/// The maximum number of message cards when the server cards are compact.
const MAX_COMPACT_CARDS: usize = 4;

/// The maximum number of messages for which we search for a free spot. Beyond that, the stage is
/// full anyway.
const MAX_SEARCHED: usize = 48;

/// The size of a dot, in em.
const DOT_EM: (f64, f64) = (1.7, 1.3);

/// How quickly a message leaves its sender, as (fraction of the flight time, fraction of the path).
/// It covers the first 28% of its path in the first 10% of the time. It speeds up in the same way
/// when it arrives, so it spends most of its time clear of both servers' cards.
const DEPARTURE: (f64, f64) = (0.1, 0.28);

/// The preferred resting spot for a new message, as a fraction of its path.
const RESTING_FRACTION: f64 = 0.42;

/// The way in which a message is drawn.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Form {
    /// A card with the RPC's name and its most important value.
    Card,
    /// A small symbol that shows what kind of message it is.
    Dot,
}

/// A message on the stage.
#[derive(Clone, PartialEq, Debug)]
pub struct Flight {
    /// The message.
    pub envelope: Rc<Envelope>,
    /// Its path.
    pub lane: Lane,
    /// Its form.
    pub form: Form,
    /// Whether it was unimportant when it appeared: either undeliverable or routine, such as a
    /// heartbeat.
    pub is_minor: bool,
    /// Whether it cannot be delivered yet, and so stops short of its receiver.
    pub waits: bool,
    /// The time at which it last started moving, and the fraction of its path that it had already
    /// covered at that time.
    origin: (Micros, f64),
    is_resting: bool,
    /// The size of its card in CSS pixels.
    size: (f64, f64),
}

impl Flight {
    /// Returns the fraction of the path that the message has covered at this time.
    #[must_use]
    pub fn progress(&self, now: Micros) -> f64 {
        let (since, fraction) = self.origin;
        if self.is_resting {
            return fraction;
        }
        let envelope = &self.envelope;
        let until = if envelope.fate == Fate::LostAtWall {
            envelope.ends_at()
        } else {
            envelope.arrives_at
        };
        let elapsed = now.saturating_sub(since) as f64 / until.saturating_sub(since).max(1) as f64;
        let (time, departure_length) = DEPARTURE;
        let start = ease(fraction, (departure_length, time));
        let progress = ease(start + (1.0 - start) * elapsed.min(1.0), DEPARTURE);
        if self.waits { progress.min(fraction.max(1.0 - departure_length)) } else { progress }
    }

    /// Returns the scale at which to draw the message when it is `fraction` of the way along its
    /// path. A message grows as it leaves its sender and shrinks as it reaches its receiver.
    #[must_use]
    pub fn scale(&self, fraction: f64) -> f64 {
        if self.is_resting && fraction <= self.origin.1 {
            return 1.0;
        }
        (0.3 + 0.7 * fraction.min(1.0 - fraction) / DEPARTURE.1).min(1.0)
    }

    /// Returns the area that the message would cover in the given form, `fraction` of the way along
    /// its path.
    #[must_use]
    pub fn rect(&self, fraction: f64, form: Form, layout: &Layout) -> Rect {
        let (width, height) = match form {
            Form::Card => self.size,
            Form::Dot => (DOT_EM.0 * layout.em, DOT_EM.1 * layout.em),
        };
        Rect { center: self.position(fraction), width, height }
    }

    /// Returns the center of the message when it is `fraction` of the way along its path.
    #[must_use]
    pub fn position(&self, fraction: f64) -> Point {
        self.lane.at(fraction)
    }

    /// Returns the area that is reserved for a resting message.
    fn reserved_area(&self, layout: &Layout) -> Rect {
        self.rect(self.origin.1, if self.is_minor { Form::Dot } else { Form::Card }, layout)
    }
}

/// Applies a symmetric, piecewise linear easing to a value in 0..=1. The first of its three
/// segments ends at `(x, y)`.
fn ease(value: f64, (x, y): (f64, f64)) -> f64 {
    if value < x {
        value * y / x
    } else if value > 1.0 - x {
        1.0 - (1.0 - value) * y / x
    } else {
        y + (value - x) * (1.0 - 2.0 * y) / (1.0 - 2.0 * x)
    }
}

/// The input for arranging the messages at one point in time.
#[derive(Clone, Copy)]
pub struct Scene<'a> {
    /// The cluster.
    pub cluster: &'a Cluster,
    /// The cluster as it was before the latest simulation step. We compare against it to find the
    /// messages that this step sent.
    pub before: Option<&'a Cluster>,
    /// The arrangement of the servers.
    pub layout: &'a Layout,
    /// Whether the clock is stopped, in which case the messages rest.
    pub is_resting: bool,
    /// The message that will be delivered next and the message that the user selected. Both are
    /// drawn as cards even if there is little room.
    pub highlighted: [Option<EnvelopeId>; 2],
    /// A function that returns the size of a message's card, in em.
    pub measure: &'a dyn Fn(&Envelope) -> (f64, f64),
}

/// All messages on the stage.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Traffic {
    flights: Vec<Flight>,
}

impl Traffic {
    /// Returns the messages, oldest first.
    #[must_use]
    pub fn flights(&self) -> &[Flight] {
        &self.flights
    }

    /// Returns the traffic for a new scene. Messages that are still in flight keep their position.
    #[must_use]
    pub fn updated(&self, scene: &Scene<'_>) -> Self {
        let envelopes = scene.cluster.network().envelopes();
        let previous: Vec<Option<&Flight>> = envelopes.iter().map(|it| self.find(it)).collect();
        let flight = |(envelope, previous)| continue_flight(scene, envelope, previous);
        let mut next =
            Self { flights: envelopes.iter().zip(previous.clone()).map(flight).collect() };
        if scene.is_resting {
            next.settle(scene);
            next.choose_resting_forms(scene);
        } else {
            next.choose_flying_forms(scene, &previous);
        }
        next
    }

    fn find(&self, envelope: &Envelope) -> Option<&Flight> {
        let nth = self.flights.binary_search_by_key(&envelope.id.0, |it| it.envelope.id.0).ok()?;
        // IDs are reused in other branches and runs, so check that this really is the same message.
        let key = |it: &Envelope| (it.from, it.to, it.sent_at, it.message.kind());
        Some(&self.flights[nth]).filter(|previous| key(&previous.envelope) == key(envelope))
    }

    /// Finds a spot for each message that is not resting yet.
    fn settle(&mut self, scene: &Scene<'_>) {
        let layout = scene.layout;
        for nth in 0..self.flights.len() {
            let flight = &self.flights[nth];
            if flight.is_resting {
                continue;
            }
            let progress = flight.progress(scene.cluster.now());
            let departure_length = DEPARTURE.1;
            let preferred = if progress < departure_length {
                RESTING_FRACTION
            } else {
                progress.min(1.0 - departure_length)
            };
            let spot = (nth < MAX_SEARCHED).then(|| self.free_spot(flight, preferred, layout));
            let is_clear = |it: &f64| !hides_server(flight.rect(*it, Form::Dot, layout), layout);
            let spot = spot.flatten().or_else(|| spots_near(preferred).find(is_clear));
            let flight = &mut self.flights[nth];
            flight.origin = (scene.cluster.now(), spot.unwrap_or(preferred));
            flight.is_resting = true;
        }
    }

    /// Returns the spot nearest to `preferred` with room for a card, or at least for a dot. Any
    /// message can become the next one, so we first look for a spot where its card and tag would
    /// not cover a server.
    fn free_spot(&self, flight: &Flight, preferred: f64, layout: &Layout) -> Option<f64> {
        let others = || self.flights.iter().take(MAX_SEARCHED).filter(|it| it.is_resting);
        let reserved: Vec<Rect> = others().map(|it| it.reserved_area(layout)).collect();
        let dots: Vec<Rect> = others().map(|it| it.rect(it.origin.1, Form::Dot, layout)).collect();
        let spares_servers = |fraction: &f64| {
            let card = flight.rect(*fraction, Form::Card, layout);
            let tag = tag_area(card, layout.em);
            !layout.cards.iter().any(|server| server.overlaps(&card) || server.overlaps(&tag))
        };
        let search = |form, taken: &[Rect]| {
            let best = spots_near(preferred).filter(spares_servers);
            best.chain(spots_near(preferred)).find(|fraction| {
                let rect = flight.rect(*fraction, form, layout);
                !taken.iter().chain(&layout.cards).any(|other| other.overlaps(&rect))
            })
        };
        let as_card = (!flight.is_minor).then(|| search(Form::Card, &reserved)).flatten();
        as_card.or_else(|| search(Form::Dot, &reserved)).or_else(|| search(Form::Dot, &dots))
    }

    /// Chooses the form of each resting message. The messages in [`Scene::highlighted`] have
    /// priority as cards. Other important messages become cards if there is room.
    fn choose_resting_forms(&mut self, scene: &Scene<'_>) {
        let layout = scene.layout;
        let is_important = |it: &Flight| !it.is_minor && !it.waits;
        let is_sparse =
            self.flights.iter().filter(|it| is_important(it)).count() <= CROWDING_THRESHOLD;
        let card = |it: &Flight| it.rect(it.origin.1, Form::Card, layout);
        // The selected message may cover a server, because the user can deselect it. The message
        // that will be delivered next becomes a card only if the user can still tap every server.
        let [next, selected] = scene.highlighted;
        let is_highlighted = |it: &Flight| {
            let id = Some(it.envelope.id);
            id == selected || (id == next && !hides_server(card(it), layout))
        };
        let is_new = |it: &Flight| {
            scene.before.is_some_and(|before| before.network().envelope(it.envelope.id).is_none())
        };
        let mut cards: Vec<Rect> =
            self.flights.iter().filter(|it| is_highlighted(it)).map(card).collect();
        for flight in self.flights.iter_mut().rev() {
            let deserves_card = is_important(flight) && (is_sparse || is_new(flight));
            // A card may touch a server, but not hide its text.
            let core = card(flight).expanded(-layout.em, -layout.em * 0.6);
            let has_room = || {
                cards.len() < max_cards(layout)
                    && !cards.iter().any(|other| other.overlaps(&card(flight)))
                    && !layout.cards.iter().any(|server| server.overlaps(&core))
            };
            let gets_card = !is_highlighted(flight) && deserves_card && has_room();
            cards.extend(gets_card.then(|| card(flight)));
            flight.form = if gets_card || is_highlighted(flight) { Form::Card } else { Form::Dot };
        }
    }

    /// Chooses the form of the messages that have just appeared. All messages of one broadcast get
    /// the same form, so that they do not look like different kinds of message.
    fn choose_flying_forms(&mut self, scene: &Scene<'_>, previous: &[Option<&Flight>]) {
        let broadcast = |it: &Flight| (it.envelope.from, it.envelope.sent_at);
        let mut cards = self.flights.iter().filter(|it| it.form == Form::Card).count();
        let first_new = previous.iter().rposition(Option::is_some).map_or(0, |last| last + 1);
        for batch in self.flights[first_new..].chunk_by_mut(|a, b| broadcast(a) == broadcast(b)) {
            let count = batch.iter().filter(|it| !it.is_minor).count();
            if cards + count <= max_cards(scene.layout) {
                cards += count;
                batch.iter_mut().filter(|it| !it.is_minor).for_each(|it| it.form = Form::Card);
            }
        }
        let is_highlighted = |it: &&mut Flight| scene.highlighted.contains(&Some(it.envelope.id));
        self.flights.iter_mut().filter(is_highlighted).for_each(|it| it.form = Form::Card);
    }
}

/// Returns the spots where a message may rest, as fractions of its lane. The spots nearest to
/// `preferred` come first.
fn spots_near(preferred: f64) -> impl Iterator<Item = f64> {
    let offsets = (0..40).map(|nth| f64::from((nth + 1) / 2 * (1 - nth % 2 * 2)) * 0.035);
    offsets.map(move |it| preferred + it).filter(|it| (0.1..0.86).contains(it))
}

/// Returns the area of the "next" tag, which sits on the top right corner of a message's card.
fn tag_area(card: Rect, em: f64) -> Rect {
    let center = card.center.offset(card.width / 2.0 - em, -card.height / 2.0);
    Rect { center, width: 3.0 * em, height: 2.0 * em }
}

/// Returns whether a message drawn in `area` would cover the center of a server. The tag above the
/// message counts as part of it.
fn hides_server(area: Rect, layout: &Layout) -> bool {
    let area = area.expanded(2.0 * layout.em, 2.0 * layout.em);
    layout.cards.iter().any(|server| area.overlaps(&Rect { width: 1.0, height: 1.0, ..*server }))
}

fn is_minor(cluster: &Cluster, envelope: &Envelope) -> bool {
    let is_undeliverable = envelope.fate == Fate::LostAtWall
        || cluster.node(envelope.to).is_none_or(|node| node.is_crashed());
    is_undeliverable || cluster.is_routine(envelope)
}

fn max_cards(layout: &Layout) -> usize {
    if layout.is_compact { MAX_COMPACT_CARDS } else { MAX_CARDS }
}

/// Returns a message's flight in the new scene. If the message was in the previous frame, it
/// continues from its `previous` flight.
fn continue_flight(
    scene: &Scene<'_>,
    envelope: &Rc<Envelope>,
    previous: Option<&Flight>,
) -> Flight {
    let (cluster, layout) = (scene.cluster, scene.layout);
    let lane = layout.path_of(envelope);
    let (width, height) = (scene.measure)(envelope);
    let mut flight = Flight {
        envelope: envelope.clone(),
        lane,
        form: previous.map_or(Form::Dot, |previous| previous.form),
        is_minor: previous
            .map_or_else(|| is_minor(cluster, envelope), |previous| previous.is_minor),
        waits: cluster.waits(envelope),
        origin: (envelope.sent_at, 0.0),
        is_resting: false,
        size: (width * layout.em, height * layout.em),
    };
    match previous {
        Some(previous) if previous.is_resting => {
            flight.origin = (cluster.now(), previous.origin.1);
            // If the servers have moved, the old spot may no longer be free.
            flight.is_resting = scene.is_resting && previous.lane == lane;
        }
        Some(previous) if previous.origin.0 <= cluster.now() => flight.origin = previous.origin,
        _ => {}
    }
    flight
}
