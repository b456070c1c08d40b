//! The messages on the stage (the main drawing of the cluster), and the form that each one takes.
//!
//! While the clock runs, a message moves along its lane, which is the path from sender to receiver
//! (see [`Flight::pose`]). While the clock is stopped, each message *rests* at a free spot (see
//! [`Traffic::rest`]). Both cases depend on the previous frame, so
//! [`Traffic`] is updated rather than rebuilt.
//!
//! A message's [`Weight`] decides how much attention it gets (see [`crowd`](super::crowd)).

use std::rc::Rc;

use cluster::{Cluster, Envelope, EnvelopeId, Fate};
use diagnosis::arrival_order;
use raft::ServerSet;

use super::flight::{Flight, Form};
use super::ring::Layout;
use super::weight::{Weight, weights};
use crate::geometry::{Rect, Size};

/// The maximum number of messages that a lesson's page can put in the foreground. If it is about
/// more, they keep their own weights.
const MAX_SUBJECTS: usize = 4;

/// The width and height of a speck, in em.
const SPECK_EM: f64 = 0.7;

/// The scale of a dot under [`Emphasis::Symbols`]. It must match `story.css`.
const SYMBOL_SCALE: f64 = 1.3;

/// The messages that get the attention.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub enum Emphasis {
    /// Those that decide something.
    #[default]
    Notable,
    /// These, which a lesson's page is about.
    Only(Vec<EnvelopeId>),
    /// All alike, as large dots, for someone who does not know the RPCs yet.
    Symbols,
}

/// The input for arranging the messages at one point in time.
#[derive(Clone, Copy)]
pub struct Scene<'a> {
    /// The cluster.
    pub cluster: &'a Cluster,
    /// The servers whose responses the user has to work out, so the picture must not predict them.
    pub undisclosed: ServerSet,
    /// The arrangement of the servers.
    pub layout: &'a Layout,
    /// Whether there is time to read a message. If not, all messages are specks.
    pub is_readable: bool,
    /// The message that will be delivered next and the message that the user selected. At rest,
    /// both are cards if a card fits anywhere.
    pub highlighted: [Option<EnvelopeId>; 2],
    /// The messages that the narration is about. They get cards before any others.
    pub subjects: &'a [EnvelopeId],
    /// A function that returns the size of a message's dot and of its card.
    pub measure: &'a dyn Fn(&Envelope) -> [Size; 2],
}

/// All messages on the stage.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Traffic {
    pub(super) flights: Vec<Flight>,
    /// The indexes of the messages, most important first.
    pub(super) by_priority: Vec<usize>,
    emphasis: Emphasis,
}

impl Traffic {
    /// Sets the emphasis for all later updates.
    pub fn emphasize(traffic: &mut Rc<Self>, emphasis: &Emphasis) {
        if traffic.emphasis != *emphasis {
            Rc::make_mut(traffic).emphasis.clone_from(emphasis);
        }
    }

    /// Returns [`Scene::highlighted`]. If no message is next, the newest of those that a lesson's
    /// page is about takes its place.
    fn highlighted(&self, scene: &Scene<'_>) -> [Option<EnvelopeId>; 2] {
        let [next, selected] = scene.highlighted;
        let subject =
            if let Emphasis::Only(ids) = &self.emphasis { ids.last().copied() } else { None };
        [next.or(subject), selected]
    }

    /// Returns the number of resting messages for which the stage has no room.
    pub(crate) fn overflow(&self) -> usize {
        self.flights.iter().filter(|flight| flight.is_hidden()).map(|flight| flight.count).sum()
    }

    /// Returns the messages, oldest first.
    #[must_use]
    pub fn flights(&self) -> &[Flight] {
        &self.flights
    }

    /// Carries the messages over into a new scene. Those that have no form yet are specks.
    pub(super) fn continued(&self, scene: &Scene<'_>) -> Self {
        let mut flights: Vec<Flight> = Vec::new();
        let weights =
            if scene.is_readable { weights(scene.cluster, scene.undisclosed) } else { Vec::new() };
        for (nth, envelope) in scene.cluster.network().envelopes().iter().enumerate() {
            let weight = weights.get(nth).copied().unwrap_or(Weight::Routine);
            let mut flight = new_flight(scene, envelope, weight);
            flight.is_highlighted = self.highlighted(scene).contains(&Some(envelope.id));
            match &self.emphasis {
                Emphasis::Notable if weight == Weight::Idle => {}
                Emphasis::Notable if scene.subjects.contains(&envelope.id) && !flight.waits => {
                    flight.weight = Weight::Decisive;
                }
                Emphasis::Notable => {}
                Emphasis::Only(ids) if !ids.contains(&envelope.id) => {
                    flight.weight = Weight::Routine;
                }
                Emphasis::Only(ids) if ids.len() > MAX_SUBJECTS => {}
                Emphasis::Only(_) if flight.waits => flight.weight = Weight::Secondary,
                Emphasis::Only(_) => {
                    (flight.weight, flight.is_lesson_subject) = (Weight::Decisive, true)
                }
                Emphasis::Symbols => {
                    let (width, height) = flight.size(Form::Dot);
                    flight.sizes[Form::Dot as usize] =
                        (width * SYMBOL_SCALE, height * SYMBOL_SCALE);
                    flight.weight = Weight::Secondary;
                }
            }
            if let Some(previous) = self.find(envelope) {
                continue_from(previous, &mut flight, scene);
            }
            flights.push(flight);
        }
        Self { by_priority: (0..flights.len()).collect(), flights, emphasis: self.emphasis.clone() }
    }

    fn find(&self, envelope: &Envelope) -> Option<&Flight> {
        let nth = self.flights.binary_search_by_key(&envelope.id.0, |it| it.envelope.id.0).ok()?;
        // IDs are reused in other branches and runs, so check that this really is the same message.
        let key = |it: &Envelope| (it.from, it.to, it.sent_at, it.message.kind());
        Some(&self.flights[nth]).filter(|previous| key(&previous.envelope) == key(envelope))
    }
}

/// Returns the flight of a message that is new on the stage.
fn new_flight(scene: &Scene<'_>, envelope: &Rc<Envelope>, weight: Weight) -> Flight {
    let layout = scene.layout;
    let speck = (SPECK_EM * layout.em, SPECK_EM * layout.em);
    let [dot, card] = if scene.is_readable { (scene.measure)(envelope) } else { [speck; 2] };
    let lane = layout.path_of(envelope, scene.cluster);
    let end = match envelope.fate {
        Fate::LostToPartition => Rect::around(lane.end, (0.0, 0.0)),
        Fate::Arrives | Fate::LostAtRandom => layout.outline(envelope.to),
    };
    let waits = scene.cluster.is_blocked(envelope);
    Flight {
        envelope: envelope.clone(),
        lane,
        form: Form::Speck,
        weight,
        is_highlighted: false,
        count: 1,
        is_mixed: false,
        may_be_card: false,
        waits,
        area: None,
        tag: None,
        shows_route: false,
        is_lesson_subject: false,
        arrival: (waits, arrival_order(scene.cluster, envelope)),
        previous_area: None,
        is_resting: false,
        origin: None,
        ends: [layout.outline(envelope.from), end],
        bounds: layout.bounds_of(envelope),
        sizes: [speck, dot, card],
    }
}

/// Gives a message the form and the place that it had in the previous scene.
fn continue_from(previous: &Flight, flight: &mut Flight, scene: &Scene<'_>) {
    let now = scene.cluster.now();
    let is_rewound = !previous.is_resting && previous.origin.is_some_and(|(since, _)| now < since);
    if previous.is_hidden() || is_rewound {
        return;
    }
    if scene.is_readable {
        flight.form = previous.form;
    }
    if previous.lane == flight.lane {
        let area = Rect::around(previous.center(now), previous.size(previous.form));
        flight.origin = Some((now, area.center));
        // A speck is too fast to be followed, so its place is not worth keeping.
        flight.previous_area = (previous.form != Form::Speck).then_some(area);
    } else {
        flight.origin = Some((now, flight.lane.at(previous.progress(now))));
    }
}
