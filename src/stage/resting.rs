//! The parts of the stage that appear while the clock is stopped or a message is selected: the
//! tags of the messages, and the selected message's buttons.

use std::rc::Rc;

use app_state::ClusterAction;
use cluster::{Cluster, Command, EnvelopeId, Origin};
use layout::{Flight, Layout, Point, Rect, Scene, Traffic};
use text::{Key, Texts, key};
use yew::prelude::*;

use super::message::text_width;
use super::network::connector;
use crate::ui::button::Button;
use crate::ui::shared::use_shared;

/// The font size of tags and buttons, in em. It must match `overlay.css`.
const FONT_EM: f64 = 0.85;

/// The height of a button on a touch screen, in CSS pixels.
const TOUCH_TARGET_PX: f64 = 44.0;

/// Gives each message a free spot, and renders their tags and connectors.
pub fn rest(traffic: &mut Traffic, scene: &Scene<'_>, texts: &Texts) -> Html {
    let [next, _] = scene.highlighted;
    let font = scene.layout.small_font(FONT_EM);
    let text = |flight: &Flight| tag_key(flight, next).map(|key| texts.get(key));
    traffic.rest(scene, &|it| text(it).map(|it| ((text_width(&it) + 0.8) * font, 1.25 * font)));
    let flights = traffic.flights();
    let tag = |flight: &Flight| {
        let class = classes!("message-tag", (next == Some(flight.envelope.id)).then_some("next"));
        Some(html! {
            <span {class} style={style(&flight.tag?)} data-tag-of={flight.envelope.id.0.to_string()}>{ text(flight)? }</span>
        })
    };
    let hidden = flights.iter().filter(|it| it.is_hidden()).count();
    html! {
        <>
            <svg class="stage-layer" aria-hidden="true">
                { for flights.iter().filter_map(Flight::connector).map(connector) }
            </svg>
            { for flights.iter().filter_map(tag) }
            if hidden > 0 {
                <p class="hidden-messages">{ texts.with(key!("overflow-messages"), &[("count", hidden.into())]) }</p>
            }
        </>
    }
}

fn tag_key(flight: &Flight, next: Option<EnvelopeId>) -> Option<Key> {
    match () {
        () if next == Some(flight.envelope.id) => Some(key!("message-next")),
        () if flight.waits => Some(key!("message-waiting")),
        () => matches!(flight.envelope.origin, Origin::CopyOf(_)).then_some(key!("message-copy")),
    }
}

fn style(area: &Rect) -> String {
    let (Point { x, y }, Rect { width, height, .. }) = (area.top_left(), area);
    format!("left: {x:.1}px; top: {y:.1}px; width: {width:.1}px; height: {height:.1}px")
}

/// Properties of [`MessageActions`].
#[derive(Clone, PartialEq, Properties)]
pub struct MessageActionsProps {
    /// The cluster.
    pub cluster: Rc<Cluster>,
    /// The selected message.
    pub message: EnvelopeId,
}

/// Renders the Deliver, Drop and Duplicate buttons in free space near the selected message. If
/// there is none, or if the message is moving, they appear below the stage.
#[component]
pub fn MessageActions(props: &MessageActionsProps) -> Html {
    let shared = use_shared();
    let id = props.message;
    let names = [key!("message-deliver"), key!("message-drop"), key!("message-duplicate")];
    let names = names.map(|key| shared.text(key));
    let stage = use_context::<(Rc<Layout>, Rc<Traffic>)>();
    let area = stage.and_then(|(layout, traffic)| {
        let font = layout.small_font(FONT_EM);
        let min = if layout.space.is_touch { TOUCH_TARGET_PX } else { 2.0 * font };
        let width = names.iter().map(|it| ((text_width(it) + 1.2) * font).max(min + font)).sum();
        traffic.free_area_near(id, (width, min), &layout)
    });
    let rejection = props.cluster.check(&Command::Deliver(id)).err();
    let reason = rejection.map(|it| AttrValue::from(explain::rejection(&shared.texts, &it)));
    let [deliver, drop, duplicate] = names;
    html! {
        <div class={classes!("message-actions", area.is_none().then_some("docked"))} style={area.as_ref().map(style)}>
            <Button name={deliver} key_name="Enter" action="deliver" {reason}
                onclick={shared.callback(ClusterAction::Deliver(id))} />
            <Button name={drop} key_name="Delete" action="drop"
                onclick={shared.callback(ClusterAction::Execute(Command::Drop(id)))} />
            <Button name={duplicate} key_name="Z" action="duplicate"
                onclick={shared.callback(ClusterAction::Execute(Command::Duplicate(id)))} />
        </div>
    }
}
