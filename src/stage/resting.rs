//! The tags and connectors that messages have while the clock is stopped.

use cluster::Origin;
use diagnosis::held_voters;
use layout::{Flight, Point, Rect, Scene, Traffic, text_width};
use text::{Key, Texts, key};
use yew::prelude::*;

use super::network::path;

/// The font size of a tag, in em. It must match `overlay.css`.
const FONT_EM: f64 = 0.85;

/// Gives each message a free spot, and renders their tags and connectors.
pub fn rest(traffic: &mut Traffic, scene: &Scene<'_>, texts: &Texts) -> Html {
    let [next, _] = scene.highlighted;
    let font = scene.layout.small_font(FONT_EM);
    let text = |flight: &Flight, shows_route: bool| {
        let status = tag_key(scene, flight).map(|key| texts.get(key));
        if !shows_route {
            return status;
        }
        let route = format!("{}→{}", flight.envelope.from, flight.envelope.to);
        Some(status.map_or_default(|status| status + " · ") + &route)
    };
    traffic.rest(scene, &|flight, shows_route| {
        Some(((text_width(&text(flight, shows_route)?) + 0.8) * font, 1.25 * font))
    });
    let flights = traffic.flights();
    let tag = |flight: &Flight| {
        let class = classes!("message-tag", (next == Some(flight.envelope.id)).then_some("next"));
        Some(html! {
            <span key={flight.envelope.id.0} {class} style={style(&flight.tag?)} data-tag-of={flight.envelope.id.0.to_string()}>{ text(flight, flight.shows_route())? }</span>
        })
    };
    html! {
        <>
            <svg class="stage-layer" aria-hidden="true">
                { for flights.iter().filter_map(connector) }
            </svg>
            { flights.iter().filter_map(tag).collect::<Html>() }
        </>
    }
}

/// Renders the line from its lane to a message that rests away from it.
fn connector(flight: &Flight) -> Option<Html> {
    let line = flight.connector()?;
    Some(html! {
        <path class={classes!("connector", flight.recedes().then_some("receding"))}
            d={path(&[line.start, line.end])} data-connector-of={flight.envelope.id.0.to_string()} />
    })
}

fn tag_key(scene: &Scene<'_>, flight: &Flight) -> Option<Key> {
    let ([next, _], cluster) = (scene.highlighted, scene.cluster);
    // In a forced split vote, most requests wait only until a rival's has arrived.
    let is_held_for_long = flight.waits
        && (!cluster.is_held_back(&flight.envelope)
            || held_voters(cluster).contains(flight.envelope.to));
    match () {
        () if next == Some(flight.envelope.id) => Some(key!("message-next")),
        () if flight.recedes() => None,
        () if is_held_for_long => Some(key!("message-waiting")),
        () => matches!(flight.envelope.origin, Origin::CopyOf(_))
            .then_some(key!("message-is-duplicate")),
    }
}

fn style(area: &Rect) -> String {
    let (Point { x, y }, Rect { width, height, .. }) = (area.top_left(), area);
    format!("left: {x:.1}px; top: {y:.1}px; width: {width:.1}px; height: {height:.1}px")
}
