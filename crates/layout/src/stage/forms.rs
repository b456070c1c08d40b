//! Chooses the form of each message in flight.
//!
//! A new message that may be a card becomes one if a preview of its flight shows that the card can
//! be read, and that it leaves room for the other important messages. A card becomes a dot when it
//! leaves the foreground or crowds its lane, but a flying dot never becomes a card.

use raft::Micros;

use super::lane::Lane;
use super::stretch::Stretch;
use super::traffic::{Flight, Form, Scene, Traffic};

/// The number of instants at which a flight is previewed.
const PREVIEWS: Micros = 6;

/// The number of those instants at which a card must be readable.
const MIN_READABLE: usize = 5;

impl Traffic {
    /// Returns the traffic for a new scene, with all messages flying. Messages that were in the
    /// previous scene continue from where they were.
    #[must_use]
    pub fn updated(&self, scene: &Scene<'_>) -> Self {
        let mut traffic = self.continued(scene);
        if scene.is_readable {
            traffic.arrange_crowd(scene);
            traffic.choose_forms(scene.cluster.now());
        }
        traffic
    }

    /// Turns each speck into a dot or a card.
    fn choose_forms(&mut self, now: Micros) {
        let mut new_cards = Vec::new();
        for (nth, flight) in self.flights.iter_mut().enumerate() {
            if flight.form == Form::Speck && !flight.is_hidden() {
                flight.form = Form::Dot;
                flight.stretch = flight.clear_stretch(&self.servers).unwrap_or(Stretch::WIDEST);
                new_cards.extend(flight.may_be_card.then_some(nth));
            } else if !flight.may_be_card {
                flight.form = Form::Dot;
            }
        }
        for nth in new_cards {
            if !self.try_form(nth, Form::Card, now) {
                self.try_form(nth, Form::Dot, now);
            }
        }
        for nth in self.by_priority.iter().rev().copied() {
            if self.flights[nth].form == Form::Card && !self.leaves_room(&self.flights[nth]) {
                self.flights[nth].form = Form::Dot;
            }
        }
    }

    /// Returns whether a message's card leaves room for the other important messages on its lane.
    fn leaves_room(&self, flight: &Flight) -> bool {
        let (Lane { start, end }, card) = (flight.lane, flight.size(Form::Card));
        let fits_beside = |other: &Flight| {
            let (width, height) = other.size(other.form);
            card.0 + width <= (end.x - start.x).abs() || card.1 + height <= (end.y - start.y).abs()
        };
        let shares_lane =
            |other: &&Flight| other.lane == flight.lane && other.envelope.id != flight.envelope.id;
        let mut neighbors = self.flights.iter().filter(shares_lane);
        neighbors.all(|other| other.is_minor() || other.is_hidden() || fits_beside(other))
    }

    /// Gives a message this form and a stretch on which it is readable. If there is none, changes
    /// nothing and returns false.
    fn try_form(&mut self, nth: usize, form: Form, now: Micros) -> bool {
        let before = self.flights[nth].clone();
        let span = before.envelope.arrives_at.saturating_sub(now);
        self.flights[nth].form = form;
        let clear = self.flights[nth].clear_stretch(&self.servers);
        for stretch in clear.into_iter().flat_map(Stretch::with_halves) {
            self.flights[nth].stretch = stretch;
            let instants = (1..=PREVIEWS).map(|it| now + span * it / (PREVIEWS + 1));
            if instants.filter(|at| self.is_readable_at(nth, *at)).count() >= MIN_READABLE {
                return true;
            }
        }
        self.flights[nth] = before;
        false
    }
}
