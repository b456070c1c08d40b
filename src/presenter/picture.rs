//! A live picture of the room's screen, for a presenter who has it at their back.
//!
//! It is a copy of the stage's elements in a frame as large as the stage's window, made small: whatever the stage can
//! show looks here as it does there, and no second cluster has to keep in step.

use gloo_timers::callback::Interval;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Document, Element, HtmlIFrameElement, Window};
use yew::prelude::*;

/// How often the picture is made anew, in milliseconds. The stage shares its thread with this window.
const PAUSE_MS: u32 = 250;

/// The frame's initial document. It disables animations, which would restart with every copy.
const EMPTY: &str = "<!doctype html><style>* { animation: none !important; }</style>";

/// Properties of [`LivePicture`]: its accessible name.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct LivePictureProps {
    pub(super) name: AttrValue,
}

/// The picture; hidden where the browser does not let this window look into the one that opened it.
#[component]
pub(super) fn LivePicture(props: &LivePictureProps) -> Html {
    let node = use_node_ref();
    let is_seen = use_state_eq(|| false);
    {
        let (node, is_seen) = (node.clone(), is_seen.setter());
        use_effect_with((), move |()| {
            let look = move || is_seen.set(node.cast().and_then(|frame| mirror(&frame)).is_some());
            let looks = Interval::new(PAUSE_MS, look);
            move || drop(looks)
        });
    }
    html! {
        <div class="presenter-picture" role="img" aria-label={&props.name} hidden={!*is_seen}>
            <iframe ref={node} srcdoc={EMPTY} title={&props.name} inert=true />
        </div>
    }
}

fn mirror(frame: &HtmlIFrameElement) -> Option<()> {
    // What belongs to another window is no instance of this one's classes.
    let stage: Window =
        web_sys::window()?.opener().ok().filter(JsValue::is_object)?.unchecked_into();
    // This comes first: it fails for a window of another origin, where asking for the document would throw.
    let size = stage.inner_width().ok()?.as_f64().zip(stage.inner_height().ok()?.as_f64())?;
    copy(&stage.document()?, &frame.content_document()?)?;
    fit(frame, size)
}

/// Copies the page if it has changed, and its styles the first time.
fn copy(from: &Document, to: &Document) -> Option<()> {
    let (page, body) = (from.query_selector(".app").ok()??, to.body()?);
    let (root, own_root) = (from.document_element()?, to.document_element()?);
    for name in ["lang", "data-theme"] {
        own_root.set_attribute(name, &root.get_attribute(name).unwrap_or_default()).ok()?;
    }
    if !body.has_child_nodes() {
        let styles = from.query_selector_all("head > style").ok()?;
        for style in (0..styles.length()).filter_map(|nth| styles.item(nth)) {
            own_root.first_child()?.append_child(&style.clone_node_with_deep(true).ok()?).ok()?;
        }
    }
    if !page.is_equal_node(body.first_child().as_ref()) {
        body.replace_children_with_node_1(&page.clone_node_with_deep(true).ok()?);
    }
    scroll_alike(from, to)
}

/// Copies are scrolled to their beginning, but a diagram or a long log is read at its end.
fn scroll_alike(from: &Document, to: &Document) -> Option<()> {
    let parts = |page: &Document| page.query_selector_all("main, main > *, main > * > *").ok();
    let (parts, copies) = (parts(from)?, parts(to)?);
    for nth in 0..parts.length() {
        let part: Element = parts.item(nth)?.unchecked_into();
        let copy: Element = copies.item(nth)?.unchecked_into();
        copy.scroll_to_with_x_and_y(part.scroll_left().into(), part.scroll_top().into());
    }
    Some(())
}

/// Gives the frame this size in pixels, and makes it as small as its place is.
fn fit(frame: &HtmlIFrameElement, (width, height): (f64, f64)) -> Option<()> {
    let place = frame.parent_element()?.get_bounding_client_rect();
    let per_mille = ((place.width() / width).min(place.height() / height) * 1000.0) as u32;
    let (width, height) = (width as u32, height as u32);
    let style = format!("width: {width}px; height: {height}px; scale: calc({per_mille} / 1000)");
    frame.set_attribute("style", &style).ok()
}
