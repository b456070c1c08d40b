//! Places the messages while the clock is stopped.
//!
//! They choose in order of importance, and each stays in its place for as long as that is free. A card
//! rests on its own lane and covers no server or message, or else it becomes a dot. Only a dot or a
//! highlighted card may rest beside its lane, and a dot that finds no room there is hidden.

use super::flight::{Flight, Form};
use super::floor::Floor;
use super::lane::cut_links;
use super::traffic::{Scene, Traffic};
use crate::geometry::{Rect, Size};

/// The maximum number of messages for which we search for a place. Later ones are hidden.
const MAX_PLACED: usize = 100;

/// The part of its lane on which a message prefers to rest, as fractions of the lane.
const RESTING_RANGE: (f64, f64) = (0.42, 0.7);

/// The maximum distance of a receding dot from the middle of its lane, in em.
const RECEDING_REACH_EM: f64 = 4.0;
/// That distance for any other dot.
const DOT_REACH_EM: f64 = 10.0;
/// That distance for a highlighted card.
const CARD_REACH_EM: f64 = 25.0;

/// The size of the cross on a cut link, in em.
const CROSS_EM: f64 = 1.3;

/// A function that returns the size of a message's tag, if it has one. Its second argument says
/// whether the tag must include the route, because the message is a card away from its lane.
type MeasureTag<'a> = &'a dyn Fn(&Flight, bool) -> Option<Size>;

impl Traffic {
    /// Stops the messages and gives each a free place. `measure_tag` returns the size of a message's
    /// tag, if it has one, given whether it [shows its route](Flight::shows_route).
    pub fn rest(&mut self, scene: &Scene<'_>, measure_tag: MeasureTag<'_>) {
        if scene.is_readable {
            self.stack(&|_| true, scene.layout);
        }
        self.place_all(scene, measure_tag, Form::Card);
        let is_crowded_out = |flight: &Flight| flight.may_be_card && flight.is_hidden();
        if self.flights.iter().any(is_crowded_out) {
            self.place_all(scene, measure_tag, Form::Dot);
        }
    }

    /// Places the messages. Only the highlighted ones may be larger than `largest`.
    fn place_all(&mut self, scene: &Scene<'_>, measure_tag: MeasureTag<'_>, largest: Form) {
        let (em, mut taken) = (scene.layout.em, obstacles(scene));
        for flight in &mut self.flights {
            (flight.is_resting, flight.area, flight.tag) = (true, None, None);
            flight.form = flight.form.min(Form::Dot);
        }
        let mut order = self.by_priority.clone();
        order.retain(|nth| self.flights[*nth].count > 0);
        order.truncate(MAX_PLACED);
        for &nth in &order {
            let flight = &self.flights[nth];
            taken.push(flight.lane.head_area(em));
            let others = order.iter().filter(|other| **other != nth);
            let others = others.map(|other| &self.flights[*other]).collect();
            let floor = Floor { flight, others, taken: &taken, em };
            let wanted =
                flight.progress(scene.cluster.now()).clamp(RESTING_RANGE.0, RESTING_RANGE.1);
            let Some((form, area)) = place(&floor, wanted, measure_tag, largest) else { continue };
            let placed = Flight { form, area: Some(area), ..flight.clone() };
            let tag = measure_tag(&placed, placed.shows_route());
            let tag = tag.and_then(|size| floor.tag_area(&area, size));
            taken.push(area);
            taken.extend(tag);
            self.flights[nth] = Flight { tag, ..placed };
        }
    }
}

impl Flight {
    /// Returns whether the message is a card away from its lane, so that its tag names both ends.
    #[must_use]
    pub fn shows_route(&self) -> bool {
        self.form == Form::Card && self.connector().is_some()
    }
}

/// Returns the form and the area of a message that would like to rest at the fraction `wanted` of
/// its lane.
fn place(
    floor: &Floor<'_>,
    wanted: f64,
    measure_tag: MeasureTag<'_>,
    largest: Form,
) -> Option<(Form, Rect)> {
    let flight = floor.flight;
    let tag = measure_tag(flight, false);
    let on_lane = |form| {
        let with_tag = tag.and_then(|size| floor.on_lane(form, Some(size), wanted));
        with_tag.or_else(|| floor.on_lane(form, None, wanted))
    };
    let card = match () {
        () if !flight.may_be_card => None,
        () if flight.is_highlighted => on_lane(Form::Card)
            .or_else(|| floor.near_lane(Form::Card, measure_tag(flight, true), CARD_REACH_EM)),
        () if largest == Form::Card => on_lane(Form::Card),
        () => None,
    };
    if let Some(area) = card {
        return Some((Form::Card, area));
    }
    let reach_em = if flight.recedes() { RECEDING_REACH_EM } else { DOT_REACH_EM };
    let area = on_lane(flight.form).or_else(|| floor.near_lane(flight.form, None, reach_em))?;
    Some((flight.form, area))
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
