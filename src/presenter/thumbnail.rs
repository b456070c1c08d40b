//! A live thumbnail of the audience's screen, for a presenter who faces away from it.
//!
//! The thumbnail is a scaled-down iframe. We copy into it the DOM of the window that the audience
//! sees (the *stage*). Every view therefore looks the same as on the stage, and no second simulator
//! has to be kept in sync.

use gloo_timers::callback::Interval;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Document, Element, HtmlIFrameElement, Window};
use yew::prelude::*;

/// The refresh interval, in milliseconds. It is fairly long because the stage runs on the same
/// thread as this window.
const REFRESH_MS: u32 = 250;

/// The frame's initial document. It disables animations, which would restart with every copy.
const EMPTY: &str = "<!doctype html><style>* { animation: none !important; }</style>";

#[derive(Clone, PartialEq, Properties)]
pub(super) struct ThumbnailProps {
    pub(super) name: AttrValue,
}

/// Renders the thumbnail. The audience's window is the one that opened this window. If the browser
/// denies access to it, the thumbnail is hidden.
#[component]
pub(super) fn Thumbnail(props: &ThumbnailProps) -> Html {
    let node = use_node_ref();
    let is_available = use_state_eq(|| false);
    {
        let (node, is_available) = (node.clone(), is_available.setter());
        use_effect_with((), move |()| {
            let refresh =
                move || is_available.set(node.cast().and_then(|frame| mirror(&frame)).is_some());
            let timer = Interval::new(REFRESH_MS, refresh);
            move || drop(timer)
        });
    }
    html! {
        <div class="presenter-picture" role="img" aria-label={&props.name} hidden={!*is_available}>
            <iframe ref={node} srcdoc={EMPTY} title={&props.name} inert=true />
        </div>
    }
}

fn mirror(frame: &HtmlIFrameElement) -> Option<()> {
    // Objects from another window fail `instanceof` checks, so the cast must be unchecked.
    let stage: Window =
        web_sys::window()?.opener().ok().filter(JsValue::is_object)?.unchecked_into();
    // Read the size first. If the window is cross-origin, reading its size returns an error,
    // whereas calling `document()` would throw.
    let size = stage.inner_width().ok()?.as_f64().zip(stage.inner_height().ok()?.as_f64())?;
    copy(&stage.document()?, &frame.content_document()?)?;
    fit(frame, size)
}

/// Copies the page if it has changed. The styles are copied only once.
fn copy(from: &Document, to: &Document) -> Option<()> {
    let (page, body) = (from.query_selector(".app").ok()??, to.body()?);
    let (root, copy_root) = (from.document_element()?, to.document_element()?);
    for name in ["lang", "data-theme"] {
        copy_root.set_attribute(name, &root.get_attribute(name).unwrap_or_default()).ok()?;
    }
    if !body.has_child_nodes() {
        let styles = from.query_selector_all("head > style").ok()?;
        for style in (0..styles.length()).filter_map(|nth| styles.item(nth)) {
            copy_root.first_child()?.append_child(&style.clone_node_with_deep(true).ok()?).ok()?;
        }
    }
    if !page.is_equal_node(body.first_child().as_ref()) {
        // A copy of a field with `autofocus` would otherwise take the keys from this window.
        body.set_attribute("inert", "").ok()?;
        body.replace_children_with_node_1(&page.clone_node_with_deep(true).ok()?);
    }
    copy_scroll_positions(from, to)
}

/// Copies the scroll positions, because a diagram or long log is usually scrolled to its end.
fn copy_scroll_positions(from: &Document, to: &Document) -> Option<()> {
    let parts = |page: &Document| page.query_selector_all("main, main > *, main > * > *").ok();
    let (parts, copies) = (parts(from)?, parts(to)?);
    for nth in 0..parts.length() {
        let part: Element = parts.item(nth)?.unchecked_into();
        let copy: Element = copies.item(nth)?.unchecked_into();
        copy.scroll_to_with_x_and_y(part.scroll_left().into(), part.scroll_top().into());
    }
    Some(())
}

/// Resizes the frame to `width` by `height` pixels, then scales it down to fit its container.
fn fit(frame: &HtmlIFrameElement, (width, height): (f64, f64)) -> Option<()> {
    let container = frame.parent_element()?.get_bounding_client_rect();
    let per_mille = ((container.width() / width).min(container.height() / height) * 1000.0) as u32;
    let (width, height) = (width as u32, height as u32);
    let style = format!("width: {width}px; height: {height}px; scale: calc({per_mille} / 1000)");
    frame.set_attribute("style", &style).ok()
}
