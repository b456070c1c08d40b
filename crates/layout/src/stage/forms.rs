//! Chooses the form of each new message in flight.
//!
//! Every message starts as a dot. An important one becomes a card if a preview of its flight shows
//! that the card can be read, and that it leaves room for the other important messages.

use raft::Micros;

use super::stretch::Stretch;
use super::traffic::{Form, Scene, Traffic};

/// The number of instants at which a flight is previewed.
const PREVIEWS: Micros = 6;

/// The number of those instants at which a card must be readable.
const MIN_READABLE: usize = 5;

/// The maximum number of flights that one update previews, which bounds its cost.
const MAX_PREVIEWED: usize = 12;

impl Traffic {
    /// Returns the traffic for a new scene, with all messages flying. Messages that were in the
    /// previous scene continue from where they were.
    #[must_use]
    pub fn updated(&self, scene: &Scene<'_>) -> Self {
        let mut traffic = self.continued(scene);
        if scene.is_readable {
            traffic.choose_forms(scene);
        }
        traffic
    }

    /// Turns each speck into a dot or a card.
    fn choose_forms(&mut self, scene: &Scene<'_>) {
        let mut important = Vec::new();
        for (nth, flight) in self.flights.iter_mut().enumerate() {
            if flight.form == Form::Speck {
                flight.form = Form::Dot;
                flight.stretch = flight.clear_stretch(&self.servers).unwrap_or(Stretch::WIDEST);
                important.extend((!flight.is_minor).then_some(nth));
            }
        }
        for nth in important.into_iter().take(MAX_PREVIEWED) {
            let cards = self.flights.iter().filter(|it| it.form == Form::Card).count();
            let now = scene.cluster.now();
            if cards >= scene.max_cards() || !self.try_form(nth, Form::Card, now) {
                self.try_form(nth, Form::Dot, now);
            }
        }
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
