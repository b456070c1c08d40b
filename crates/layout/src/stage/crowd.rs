//! Gives any number of messages, flying or resting, a foreground.
//!
//! The few most important messages may be cards, and all others are dots. A flying card becomes a
//! dot when it leaves the foreground, but a flying dot never becomes a card. If a lane has more than
//! two messages, its dots form a *stack*, which is a single dot with a count.

use std::cmp::Reverse;

use diagnosis::arrival_order;
use raft::Message;

use super::contest::Contest;
use super::flight::{Flight, Form};
use super::ring::Layout;
use super::traffic::{Scene, Traffic};
use super::weight::Weight;
use crate::geometry::Rect;

/// The maximum number of cards, which is enough for a broadcast in the largest cluster.
const MAX_CARDS: usize = 8;

/// The maximum number of cards in a contested election, and on a small stage.
const FEW_CARDS: usize = 4;

/// The width below which a stage with compact servers is small, in em.
const MIN_WIDTH_EM: f64 = 46.0;

/// The number of markers that a lane has room for.
const MARKERS_PER_LANE: usize = 2;

/// The width of the symbol of a mixed stack, in multiples of the font size.
const MIXED_WIDTH: f64 = 1.9;

/// The width of a stack's count without its digits, and of each digit, in multiples of the font size.
const COUNT_WIDTH: (f64, f64) = (0.8, 0.55);

/// The fraction of a card's width and height that its text takes.
const TEXT_FRACTION: f64 = 0.8;

impl Traffic {
    /// Returns the traffic for a new scene, with all messages flying. Messages that were in the
    /// previous scene continue from where they were.
    #[must_use]
    pub fn updated(&self, scene: &Scene<'_>) -> Self {
        let mut traffic = self.continued(scene);
        if !scene.is_readable {
            return traffic;
        }
        traffic.sort_by_priority(scene);
        traffic.choose_cards(scene);
        // A message that joined a stack on its way would look lost.
        traffic.stack(&|flight| flight.form == Form::Speck || flight.waits, scene.layout);
        for flight in &mut traffic.flights {
            let is_card = flight.may_be_card
                && (flight.form == Form::Card
                    || (flight.form == Form::Speck && has_room_for_card(flight, scene.layout)));
            flight.form = if is_card { Form::Card } else { Form::Dot };
        }
        traffic
    }

    /// Orders the messages: the highlighted ones first, and then by weight. Among equals, the
    /// narration's subjects come first, then cards stay cards, and new messages come next.
    fn sort_by_priority(&mut self, scene: &Scene<'_>) {
        let key = |nth: usize| {
            let flight = &self.flights[nth];
            let seniority = match flight.form {
                _ if flight.weight < Weight::Idle => 0,
                Form::Card => 0,
                Form::Speck => 1,
                Form::Dot => 2,
            };
            let is_subject = scene.subjects.contains(&flight.envelope.id);
            (
                Reverse((flight.is_highlighted, flight.weight, is_subject)),
                seniority,
                arrival_order(scene.cluster, &flight.envelope),
            )
        };
        let mut order: Vec<usize> = (0..self.flights.len()).collect();
        cluster::sort_by_key(&mut order, |nth| key(*nth));
        self.by_priority = order;
    }

    /// Decides which messages may be cards. A crowded lane gets one, besides the highlighted ones.
    fn choose_cards(&mut self, scene: &Scene<'_>) {
        let is_narrow = scene.layout.space.width < MIN_WIDTH_EM * scene.layout.em;
        let is_few = (scene.layout.is_compact && is_narrow) || Contest::of(scene.cluster).is_some();
        let mut cards_left = if is_few { FEW_CARDS } else { MAX_CARDS };
        for &nth in &self.by_priority {
            let flight = &self.flights[nth];
            let may_be_card = flight.is_highlighted
                || (flight.weight >= Weight::Idle
                    && cards_left > 0
                    && self.crowd_around(flight).first().is_none_or(|first| *first == nth));
            cards_left -= usize::from(may_be_card);
            self.flights[nth].may_be_card = may_be_card;
        }
    }

    /// Moves the dots that `may_join` a stack into the first dot of their lane, if that is crowded.
    pub(super) fn stack(&mut self, may_join: &dyn Fn(&Flight) -> bool, layout: &Layout) {
        let font = layout.small_font(0.8);
        let count_width = |count: usize| match count {
            ..=1 => 0.0,
            _ => (COUNT_WIDTH.0 + f64::from(count.ilog10() + 1) * COUNT_WIDTH.1) * font,
        };
        for nth in 0..self.flights.len() {
            let flight = &self.flights[nth];
            if flight.may_be_card || flight.count != 1 || !may_join(flight) {
                continue;
            }
            let mut crowd = self.crowd_around(flight).into_iter();
            let first_dot = crowd.find(|other| !self.flights[*other].may_be_card);
            let Some(top) = first_dot.filter(|top| *top != nth) else { continue };
            let is_alike = match (&flight.envelope.message, &self.flights[top].envelope.message) {
                (Message::RequestVote(_), Message::RequestVote(_)) => true,
                (Message::AppendEntries(request), _) if !request.entries.is_empty() => false,
                (one, other) => one == other,
            };
            self.flights[nth].count = 0;
            let stack = &mut self.flights[top];
            stack.is_mixed |= !is_alike;
            let (width, _) = &mut stack.sizes[Form::Dot as usize];
            let symbol_width =
                if stack.is_mixed { MIXED_WIDTH * font } else { *width - count_width(stack.count) };
            stack.count += 1;
            *width = symbol_width + count_width(stack.count);
        }
    }

    /// Returns the indexes of the messages on a message's lane, most important first, or none if the
    /// lane has room for them all. Highlighted messages do not count.
    fn crowd_around(&self, flight: &Flight) -> Vec<usize> {
        let mut crowd = self.by_priority.clone();
        crowd.retain(|nth| {
            self.flights[*nth].lane == flight.lane && !self.flights[*nth].is_highlighted
        });
        if crowd.len() > MARKERS_PER_LANE { crowd } else { Vec::new() }
    }
}

/// Returns whether the servers leave room to read a message's card near the middle of its lane.
fn has_room_for_card(flight: &Flight, layout: &Layout) -> bool {
    let (width, height) = flight.size(Form::Card);
    [0.4, 0.5, 0.6].into_iter().any(|fraction| {
        let text =
            Rect::around(flight.lane.at(fraction), (width * TEXT_FRACTION, height * TEXT_FRACTION));
        flight.bounds.contains(&text) && !layout.cards.iter().any(|server| server.overlaps(&text))
    })
}
