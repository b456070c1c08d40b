//! Highlights a message's row, card and arrow together while the pointer is on one of them. This
//! works on the DOM, so that moving the mouse renders nothing.

use cluster::EnvelopeId;
use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

const POINTED: &str = "data-pointed";

fn all(selector: &str) -> Vec<Element> {
    let found = || web_sys::window()?.document()?.query_selector_all(selector).ok();
    let Some(nodes) = found() else { return Vec::new() };
    (0..nodes.length()).filter_map(|nth| nodes.get(nth)?.dyn_into().ok()).collect()
}

/// Highlights exactly the messages with these IDs, which are separated by spaces.
fn point_at(ids: &str) {
    // The attribute's name is valid, so neither call can fail.
    for element in all("[data-pointed]") {
        let _ = element.remove_attribute(POINTED);
    }
    for id in ids.split_whitespace() {
        for element in
            all(&format!("[data-note='{id}'], [data-arrow~='{id}'], [data-message-ids~='{id}']"))
        {
            let _ = element.set_attribute(POINTED, "");
        }
    }
}

fn follow_pointer() {
    let hovered = all("[data-note]:hover, [data-message-ids]:hover").pop();
    let ids = |it: Element| it.get_attribute("data-note").or(it.get_attribute("data-message-ids"));
    point_at(&hovered.and_then(ids).unwrap_or_default());
}

/// Follows the pointer while the calling component is mounted.
#[hook]
pub(super) fn use_pointing() {
    // A render can reuse a highlighted element for another message.
    use_effect(follow_pointer);
    use_effect_with((), |()| {
        let listen = |window| EventListener::new(window, "mouseover", |_| follow_pointer());
        let listener = web_sys::window().as_deref().map(listen);
        move || {
            drop(listener);
            point_at("");
        }
    });
}

/// Scrolls the list just far enough to show a message's row. Unlike `scrollIntoView`, this never
/// scrolls a page that embeds this one.
pub(super) fn reveal_row(id: EnvelopeId) -> Option<()> {
    let row = all(&format!("[data-message-ids~='{}']", id.0)).pop()?;
    let list = row.parent_element()?;
    let [inner, outer] = [&row, &list].map(Element::get_bounding_client_rect);
    // The shadow at the bottom of the list must not fall on the row.
    let bottom = inner.bottom() + inner.height() / 3.0;
    let distance = (bottom - outer.bottom()).max(0.0).min(inner.top() - outer.top());
    list.set_scroll_top(list.scroll_top() + distance.round() as i32);
    Some(())
}
