//! Access to the browser: the URL, storage, clipboard, theme and focus.

use wasm_bindgen::{JsCast, JsValue};
use web_sys::{NavigationType, PerformanceNavigationTiming};

use super::storage::Preference;

/// The theme. `index.html` reads it before the first paint.
const THEME: Preference = Preference("raft-workshop-theme");

/// The locale suffixes of the regions that use US Letter paper.
const LETTER_REGIONS: [&str; 4] = ["-US", "-CA", "-MX", "-PH"];

/// Returns the page's URL without its query and fragment.
#[must_use]
pub fn address() -> String {
    // Avoid `origin`, because some browsers report it as `null` for `file:` URLs.
    let href = web_sys::window().and_then(|window| window.location().href().ok());
    let href = href.unwrap_or_default();
    href.split(['?', '#']).next().unwrap_or_default().to_owned()
}

/// Returns whether a URL refers to a local file.
#[must_use]
pub fn is_file(address: &str) -> bool {
    address.starts_with("file:")
}

/// Copies text to the clipboard. Returns `None` if the clipboard is unavailable.
pub fn copy(text: &str) -> Option<js_sys::Promise> {
    let navigator = web_sys::window()?.navigator();
    // The clipboard exists only in a secure context.
    let clipboard: web_sys::Clipboard = property(&navigator, "clipboard")?.dyn_into().ok()?;
    Some(clipboard.write_text(text))
}

/// Returns a property of a JavaScript object, or `None` if reading it throws.
pub(crate) fn property(object: &JsValue, name: &str) -> Option<JsValue> {
    js_sys::Reflect::get(object, &name.into()).ok()
}

/// Returns whether the URL has the `embed` parameter.
pub(crate) fn is_embedded() -> bool {
    query().is_some_and(|query| query.has("embed"))
}

/// Returns whether the user's locale suggests Letter paper.
pub(crate) fn prefers_letter() -> bool {
    let language = web_sys::window().and_then(|window| window.navigator().language());
    language.is_some_and(|language| LETTER_REGIONS.iter().any(|end| language.ends_with(end)))
}

/// Has `static/render.js` complete a render that Yew has interrupted. It must not be called during a render.
pub(crate) fn finish_rendering() {
    if let Some((window, event)) =
        web_sys::window().zip(web_sys::Event::new("finishrendering").ok())
    {
        // This fails only for an event that is already being dispatched.
        let _ = window.dispatch_event(&event);
    }
}

/// Opens the browser's print dialog.
pub fn print() {
    finish_rendering();
    if let Some(window) = web_sys::window() {
        // If printing is unavailable, there is nothing else to do.
        let _ = window.print();
    }
}

/// Enters or leaves full screen, if the browser allows it.
pub(crate) fn set_full_screen(is_on: bool) {
    // `web_sys` discards the promise, whose rejection would then be logged as an error.
    let call = |object: &JsValue, name: &str, argument: &JsValue| {
        property(object, name)?.dyn_into::<js_sys::Function>().ok()?.call1(object, argument).ok()
    };
    let switch = || {
        let document = web_sys::window()?.document()?;
        let promise = match is_on {
            true => {
                call(&document.document_element()?.into(), "requestFullscreen", &JsValue::UNDEFINED)
            }
            false => call(&document, "exitFullscreen", &JsValue::UNDEFINED),
        };
        call(&promise?, "catch", &property(&js_sys::global(), "Boolean")?)
    };
    // Without full screen, the projector view fills the window.
    let _ = switch();
}

/// Returns the value of a query parameter.
pub(crate) fn query_param(name: &str) -> Option<String> {
    query()?.get(name)
}

/// Sets the URL's fragment without adding a history entry.
pub fn set_fragment(fragment: &str) {
    let rewrite = || {
        let window = web_sys::window().ok_or(JsValue::NULL)?;
        let address = web_sys::Url::new(&window.location().href()?)?;
        address.set_hash(fragment);
        let history = window.history()?;
        history.replace_state_with_url(&history.state()?, "", Some(&address.href()))
    };
    // On failure the URL just stays unchanged.
    let _ = rewrite();
}

/// Sets or removes a query parameter without adding a history entry.
pub(crate) fn set_query_param(name: &str, value: Option<String>) {
    let rewrite = || {
        let window = web_sys::window().ok_or(JsValue::NULL)?;
        let address = web_sys::Url::new(&window.location().href()?)?;
        if address.search_params().get(name) != value {
            match &value {
                Some(value) => address.search_params().set(name, value),
                None => address.search_params().delete(name),
            }
            // Commas need no escaping and are easier to read.
            address.set_search(&address.search().replace("%2C", ","));
            let history = window.history()?;
            history.replace_state_with_url(&history.state()?, "", Some(&address.href()))?;
        }
        Ok::<(), JsValue>(())
    };
    // If this fails, the URL keeps the old value, and a reload will use that.
    let _ = rewrite();
}

/// Returns the URL for a presenter's window. `stage` is the name of the window that it will
/// control, which is the one that the audience sees. The URL inherits this page's language and
/// theme.
pub(crate) fn presenter_address(stage: &str) -> String {
    let is_plain =
        |value: &String| value.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'-');
    let param = |name: &str| query_param(name).filter(is_plain).map(|it| format!("&{name}={it}"));
    let inherited_params: String =
        ["lang", "theme"].iter().filter_map(|name| param(name)).collect();
    format!("{}?presenter={stage}{inherited_params}", address())
}

/// Opens a pop-up window, or reuses the window with this name if there is one. Returns `None` if
/// the browser blocks the pop-up.
pub(crate) fn open_window(address: &str, name: &str) -> Option<web_sys::Window> {
    let size = "popup,width=1280,height=720";
    web_sys::window()?.open_with_url_and_target_and_features(address, name, size).ok()?
}

/// Returns a random name for a window.
pub(crate) fn random_name() -> String {
    format!("{:x}", (js_sys::Math::random() * (1_u64 << 53) as f64) as u64)
}

pub(crate) fn query() -> Option<web_sys::UrlSearchParams> {
    let query = web_sys::window()?.location().search().ok()?;
    web_sys::UrlSearchParams::new_with_str(&query).ok()
}

/// Returns a random seed that is short enough to be read aloud.
pub(crate) fn fresh_seed() -> u64 {
    getrandom::u32().map_or(1, |random| u64::from(random % 1_000_000))
}

/// Returns whether the user prefers reduced motion.
pub(crate) fn prefers_reduced_motion() -> bool {
    matches_media("(prefers-reduced-motion: reduce)")
}

fn matches_media(query: &str) -> bool {
    let list = web_sys::window().and_then(|window| window.match_media(query).ok().flatten());
    list.is_some_and(|list| list.matches())
}

/// Returns whether the page uses the dark theme.
#[must_use]
pub fn is_dark() -> bool {
    let document = web_sys::window().and_then(|window| window.document());
    let root = document.and_then(|document| document.document_element());
    match root.and_then(|root| root.get_attribute("data-theme")) {
        Some(theme) => theme == "dark",
        None => matches_media("(prefers-color-scheme: dark)"),
    }
}

/// Toggles between the light and the dark theme and saves the choice.
pub(crate) fn toggle_theme() {
    let window = web_sys::window();
    let Some(root) = window.and_then(|window| window.document()?.document_element()) else {
        return;
    };
    let theme = if is_dark() { "light" } else { "dark" };
    // The attribute's name is valid, so this cannot fail.
    let _ = root.set_attribute("data-theme", theme);
    THEME.set(theme);
}

/// Returns the focused element, unless it is the body.
#[must_use]
pub fn focused() -> Option<web_sys::HtmlElement> {
    let focused = web_sys::window()?.document()?.active_element()?;
    focused.dyn_into().ok().filter(|focused: &web_sys::HtmlElement| focused.tag_name() != "BODY")
}

/// Returns whether the primary input device is a touch screen. The stylesheets use the same media
/// query.
pub(crate) fn has_touch_screen() -> bool {
    matches_media("(pointer: coarse)")
}

/// Returns the root font size in CSS pixels.
#[must_use]
pub fn rem() -> f64 {
    let size = || {
        let window = web_sys::window()?;
        let root = window.document()?.document_element()?;
        let style = window.get_computed_style(&root).ok()??;
        style.get_property_value("font-size").ok()
    };
    // Use the browser's float parser, because Rust's would add 10 KB to the download.
    let pixels = size().map_or(f64::NAN, |size| js_sys::parse_float(&size));
    if pixels.is_finite() { pixels } else { 16.0 }
}

/// Returns whether this page was reloaded, restored after a crash, or reached with Back or Forward.
pub(crate) fn is_reload() -> bool {
    navigation_type().is_some_and(|kind| kind != NavigationType::Navigate)
}

/// Returns how this page was reached.
pub(crate) fn navigation_type() -> Option<NavigationType> {
    let entries = web_sys::window()?.performance()?.get_entries_by_type("navigation");
    Some(entries.get(0).dyn_into::<PerformanceNavigationTiming>().ok()?.type_())
}

/// Scrolls the nearest ancestor whose content overflows until `element` is visible. If the element
/// is too tall to fit, its top stays visible. Unlike `scrollIntoView`, this never scrolls the rest
/// of the page, or the outer page when the app is embedded.
pub fn scroll_into_view(element: &web_sys::Element) {
    /// The margins above and below the element, in rem. The top margin leaves room for the tabs.
    const MARGINS: (f64, f64) = (3.0, 0.5);
    let mut ancestors = std::iter::successors(element.parent_element(), |it| it.parent_element());
    let Some(scroller) = ancestors.find(|it| it.scroll_height() > it.client_height() + 1) else {
        return;
    };
    let (inner, outer) = (element.get_bounding_client_rect(), scroller.get_bounding_client_rect());
    let hidden = inner.bottom() - outer.bottom() + MARGINS.1 * rem();
    let available = inner.top() - outer.top() - MARGINS.0 * rem();
    scroller.set_scroll_top(scroller.scroll_top() + hidden.min(available).max(0.0).ceil() as i32);
}
