//! The servers arranged in a circle, with the current line's message between them.

use std::rc::Rc;

use layout::{Layout, Lettering, Point, Rect, Space};
use observed::{ObservedEvent, ObservedMoment, ObservedState, short_names};
use raft::{MAX_SERVERS, ServerId};
use text::Texts;
use yew::prelude::*;

use super::message_card::message_card;
use super::server_card::ServerCard;
use crate::ui::space::use_space;

/// The size of the message card in em. The small size is used between compact server cards.
const MESSAGE_EM: (f64, f64) = (15.5, 6.0);
const SMALL_MESSAGE_EM: (f64, f64) = (11.0, 4.6);

/// The maximum font size of the message card relative to the page, and the small card's font size
/// relative to the stage.
const MESSAGE_REM: f64 = 1.35;
const SMALL_MESSAGE_REM: f64 = 0.85;

/// The number of grid steps per axis in the search for a free spot.
const STEPS: u8 = 40;

/// Properties of [`TraceStage`]: the servers and the moment to show.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct TraceStageProps {
    pub(crate) texts: Rc<Texts>,
    /// The names of all servers in the trace.
    pub(crate) names: Rc<Vec<String>>,
    pub(crate) moment: Rc<ObservedMoment>,
}

/// Renders the stage. A cluster larger than the simulator's limit is laid out in rows, without an
/// arrow.
#[component]
pub(crate) fn TraceStage(props: &TraceStageProps) -> Html {
    let TraceStageProps { texts, names, moment } = props;
    let node = use_node_ref();
    let space = use_space(&node);
    let actor = names.iter().position(|name| *name == moment.server).unwrap_or_default();
    let layout = use_memo((space, names.len(), actor), |&(space, servers, actor)| {
        let fits_circle = (1..=MAX_SERVERS).contains(&servers);
        let large = ServerId::new(actor + 1).filter(|_| fits_circle)?;
        // The event is described in the side panel, so the cards can use large text.
        Some(Layout::new(space, servers, large, Lettering::Large))
    });
    let change = moment.change();
    let before = moment.before.log.as_deref();
    let labels = short_names(names);
    let unknown = ObservedState::default();
    let card = |(nth, name): (usize, &String)| {
        let has_acted = *name == moment.server;
        let place = layout.as_ref().as_ref().zip(ServerId::new(nth + 1));
        let card = ServerCard {
            name,
            label: &labels[nth],
            state: moment.state(name).unwrap_or(&unknown),
            change: has_acted.then_some((&change, before)),
            style: place.map(|(layout, _)| position_style(&layout.sheets[nth])),
            is_crashed: moment.is_crashed(name),
            chip: place.is_some_and(|(layout, id)| layout.is_chip(id)),
        };
        card.draw(texts)
    };
    let sheets: Html = names.iter().enumerate().map(card).collect();
    let (class, drawn, style) = match &*layout {
        Some(layout) => {
            let message_rem = message_rem(layout, space);
            let spot = spot(layout, message_rem);
            let style = format!(
                "left: {:.1}px; top: {:.1}px; font-size: {message_rem:.2}px",
                spot.x, spot.y
            );
            let class =
                classes!(layout.narrow.then_some("narrow"), layout.compact.then_some("compact"));
            let drawn = html! {
                <>
                    { arrow(layout, spot, names, moment) }
                    <div class="sheets">{ sheets }</div>
                </>
            };
            (class, drawn, Some(style))
        }
        None => (classes!("crowd"), sheets, None),
    };
    let label = |name: &str| {
        names.iter().position(|it| it == name).map_or(name, |nth| &labels[nth]).to_owned()
    };
    let rem = layout.as_ref().as_ref().map_or(space.rem, |layout| layout.space.rem);
    html! {
        <div class={classes!("trace-table", class)} ref={node} style={format!("font-size: {rem:.2}px")}
            tabindex="0" role="group" aria-label={moment.sentence(texts)}>
            { drawn }
            { message_card(texts, moment, style, &label) }
        </div>
    }
}

fn position_style(rect: &Rect) -> String {
    let Point { x, y } = rect.corner();
    let (width, height) = (rect.width, rect.height);
    format!("transform: translate({x:.1}px, {y:.1}px); width: {width:.1}px; height: {height:.1}px")
}

/// Returns the message card's font size in CSS pixels.
fn message_rem(layout: &Layout, page: Space) -> f64 {
    let rem = layout.space.rem;
    if layout.narrow { rem * SMALL_MESSAGE_REM } else { rem.min(page.rem * MESSAGE_REM) }
}

/// Returns the free spot for the message card that is closest to the center.
fn spot(layout: &Layout, message_rem: f64) -> Point {
    let middle = layout.center;
    let (width, height) = if layout.narrow { SMALL_MESSAGE_EM } else { MESSAGE_EM };
    let is_free = |center: &Point| {
        let message_card =
            Rect { center: *center, width: width * message_rem, height: height * message_rem };
        layout.space.holds(&message_card)
            && !layout.sheets.iter().any(|card| card.overlaps(&message_card))
    };
    let shares = || (0..=STEPS).map(|step| f64::from(step) / f64::from(STEPS));
    let Space { width: table_width, height: table_height, .. } = layout.space;
    let points = shares()
        .flat_map(|x| shares().map(move |y| Point { x: x * table_width, y: y * table_height }));
    let far = |point: &Point| (point.x - middle.x).hypot(point.y - middle.y);
    let free = points.chain([middle]).filter(is_free);
    free.min_by(|a, b| far(a).total_cmp(&far(b))).unwrap_or(middle)
}

/// Renders the message's arrow through the card's position.
fn arrow(layout: &Layout, middle: Point, names: &[String], moment: &ObservedMoment) -> Html {
    let place = |name: &str| {
        let nth = names.iter().position(|it| it == name)?;
        layout.sheets.get(nth)
    };
    let ends = moment.message().and_then(|it| place(&it.from).zip(place(&it.to)));
    let Some((from, to)) = ends else {
        return html! {};
    };
    let (start, end) = (edge(from, middle), edge(to, middle));
    // The control point that makes the curve pass through the card.
    let through = |middle: f64, start: f64, end: f64| 2.0 * middle - start.midpoint(end);
    let control = (through(middle.x, start.x, end.x), through(middle.y, start.y, end.y));
    let is_received = matches!(moment.event, ObservedEvent::Received(_));
    let path = format!(
        "M{:.1} {:.1}Q{:.1} {:.1} {:.1} {:.1}",
        start.x, start.y, control.0, control.1, end.x, end.y
    );
    html! {
        <svg class={classes!("trace-arrow", is_received.then_some("come"))} aria-hidden="true">
            <marker id="trace-head" viewBox="0 0 10 10" refX="9" refY="5" markerWidth="5" markerHeight="5"
                orient="auto"><path d="M0 0 10 5 0 10z" /></marker>
            <path d={path} marker-end="url(#trace-head)" />
        </svg>
    }
}

/// Returns the point where a line from the rectangle's center to `to` crosses its edge.
fn edge(place: &Rect, to: Point) -> Point {
    let Point { x, y } = place.center;
    let (far_x, far_y) = (to.x - x, to.y - y);
    let share = (place.width / 2.0 / far_x.abs()).min(place.height / 2.0 / far_y.abs()).min(1.0);
    Point { x: x + far_x * share, y: y + far_y * share }
}
