//! Places the messages while the clock is stopped.
//!
//! They choose in order of importance, and each stays where it was last seen for as long as that place
//! is free. A card rests plainly on its own lane, behind the cards that arrive earlier, and covers no
//! server or message. Otherwise it becomes a dot, or names its route if it must be read. A dot may rest
//! beside its lane, and is hidden if it finds no room there.

use super::flight::{Flight, Form};
use super::floor::Floor;
use super::lane::cut_links;
use super::traffic::{Scene, Traffic};
use crate::geometry::{Rect, Size};

/// The maximum number of messages for which we search for a place. Later ones are hidden.
const MAX_PLACED: usize = 100;

/// The maximum distance of a receding dot from the middle of its lane, in em.
const RECEDING_REACH_EM: f64 = 4.0;
/// That distance for any other dot.
const DOT_REACH_EM: f64 = 10.0;
/// That distance for a card that a lesson's page is about.
const SUBJECT_REACH_EM: f64 = 5.0;
/// That distance for a highlighted card.
const CARD_REACH_EM: f64 = 25.0;

/// The size of the cross on a cut link, in em.
const CROSS_EM: f64 = 1.3;

/// A function that returns the size of a message's tag, if it has one. Its second argument says
/// whether the tag must include the route.
type MeasureTag<'a> = &'a dyn Fn(&Flight, bool) -> Option<Size>;

impl Traffic {
    /// Stops the messages and gives each a free place. `measure_tag` returns the size of a message's
    /// tag, if it has one, given whether it [shows its route](Flight::shows_route).
    pub fn rest(&mut self, scene: &Scene<'_>, measure_tag: MeasureTag<'_>) {
        if scene.is_readable {
            self.stack(&|_| true, scene.layout);
        }
        self.make_room_on_shared_lanes(scene, measure_tag);
        self.place_first(MAX_PLACED, scene, measure_tag, Form::Card);
        let is_crowded_out = |flight: &Flight| flight.may_be_card && flight.is_hidden();
        if self.flights.iter().any(is_crowded_out) {
            self.place_first(MAX_PLACED, scene, measure_tag, Form::Dot);
        }
    }

    /// Spreads the cards of a lane evenly along it, wherever that lets more cards rest on their lanes.
    fn make_room_on_shared_lanes(&mut self, scene: &Scene<'_>, measure_tag: MeasureTag<'_>) {
        let mut cards = self.by_priority.clone();
        cards.retain(|nth| self.flights[*nth].may_be_card);
        for &first in &cards {
            let mut queue = cards.clone();
            queue.retain(|nth| self.flights[*nth].lane == self.flights[first].lane);
            if queue.len() < 2 || queue[0] != first {
                continue;
            }
            let mut spread = self.clone();
            for &nth in &queue {
                let flight = &mut spread.flights[nth];
                let later =
                    queue.iter().filter(|other| self.flights[**other].arrival > flight.arrival);
                let center = flight.lane.at((later.count() as f64 + 0.5) / queue.len() as f64);
                flight.previous_area = Some(Rect::around(center, flight.size(Form::Card)));
            }
            if spread.cards_on_lanes(scene, measure_tag) > self.cards_on_lanes(scene, measure_tag) {
                *self = spread;
            }
        }
    }

    /// Returns the number of cards that would rest plainly on their lanes.
    fn cards_on_lanes(&self, scene: &Scene<'_>, measure_tag: MeasureTag<'_>) -> usize {
        let last_card = self.by_priority.iter().rposition(|nth| self.flights[*nth].may_be_card);
        let mut trial = self.clone();
        trial.place_first(last_card.map_or(0, |last| last + 1), scene, measure_tag, Form::Card);
        trial
            .flights
            .iter()
            .filter(|flight| flight.form == Form::Card && !flight.shows_route)
            .count()
    }

    /// Places the `count` most important messages. Only the highlighted ones may be larger than `largest`.
    fn place_first(
        &mut self,
        count: usize,
        scene: &Scene<'_>,
        measure_tag: MeasureTag<'_>,
        largest: Form,
    ) {
        let (em, mut taken) = (scene.layout.em, obstacles(scene));
        for flight in &mut self.flights {
            (flight.is_resting, flight.area, flight.tag) = (true, None, None);
            (flight.form, flight.shows_route) = (flight.form.min(Form::Dot), false);
        }
        let mut order = self.by_priority.clone();
        order.retain(|nth| self.flights[*nth].count > 0);
        order.truncate(MAX_PLACED);
        for &nth in order.iter().take(count) {
            let flight = &self.flights[nth];
            taken.push(flight.lane.head_area(em));
            let others = order.iter().filter(|other| **other != nth);
            let others = others.map(|other| &self.flights[*other]).collect();
            let floor = Floor { flight, others, taken: &taken, em, now: scene.cluster.now() };
            let Some(Place { form, area, shows_route }) = place(&floor, measure_tag, largest)
            else {
                continue;
            };
            let placed = Flight { form, area: Some(area), shows_route, ..flight.clone() };
            let tag = measure_tag(&placed, shows_route);
            let tag = tag.and_then(|size| floor.tag_area(&area, size));
            taken.push(area);
            taken.extend(tag);
            self.flights[nth] = Flight { tag, ..placed };
        }
    }
}

impl Flight {
    /// Returns whether the message is a card that is not plainly on its lane, so that its tag names
    /// both ends.
    #[must_use]
    pub fn shows_route(&self) -> bool {
        self.shows_route
    }
}

/// How and where a message rests.
struct Place {
    form: Form,
    area: Rect,
    shows_route: bool,
}

/// Returns the best place that is left for a message.
fn place(floor: &Floor<'_>, measure_tag: MeasureTag<'_>, largest: Form) -> Option<Place> {
    let flight = floor.flight;
    let tag = measure_tag(flight, false);
    let on_lane = |form| {
        let with_tag = tag.and_then(|size| floor.on_lane(form, Some(size)));
        with_tag.or_else(|| floor.on_lane(form, None))
    };
    if flight.may_be_card && (flight.is_highlighted || largest == Form::Card) {
        if let Some(area) = on_lane(Form::Card) {
            return Some(Place { form: Form::Card, area, shows_route: false });
        }
        let reach_em = if flight.is_highlighted { CARD_REACH_EM } else { SUBJECT_REACH_EM };
        if (flight.is_highlighted || flight.is_lesson_subject)
            && let Some(area) = floor.near_lane(Form::Card, measure_tag(flight, true), reach_em)
        {
            return Some(Place {
                form: Form::Card,
                area,
                shows_route: !floor.is_plainly_on_lane(&area),
            });
        }
    }
    let reach_em = if flight.recedes() { RECEDING_REACH_EM } else { DOT_REACH_EM };
    let area = on_lane(flight.form).or_else(|| floor.near_lane(flight.form, None, reach_em))?;
    Some(Place { form: flight.form, area, shows_route: false })
}

/// Returns the areas that no message may cover: the servers, the labels and the marks of cut links.
fn obstacles(scene: &Scene<'_>) -> Vec<Rect> {
    let layout = scene.layout;
    let mut areas = layout.reserved_areas();
    areas.extend(scene.cluster.servers().iter().map(|server| layout.outline(server)));
    for link in cut_links(scene.cluster) {
        let size = CROSS_EM * layout.em;
        areas.push(Rect::around(link.line(layout).at(0.5), (size, size)));
        areas.extend(link.arrow(layout).map(|arrow| arrow.head_area(layout.em)));
    }
    areas
}
