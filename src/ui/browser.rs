//! Access to the browser: its URL, its storage, its clock.

use wasm_bindgen::{JsCast, JsValue};
use web_sys::Storage;

/// Where the choice of the theme is kept; `index.html` reads it before anything is drawn.
const THEME: &str = "raft-workshop-theme";

/// How the languages of those end who print on paper of North American size.
const LETTER_REGIONS: [&str; 4] = ["-US", "-CA", "-MX", "-PH"];

/// The page's address without what comes after the path.
#[must_use]
pub fn address() -> String {
    // The origin of a file is called `null` by some browsers.
    let href = web_sys::window().and_then(|window| window.location().href().ok());
    let href = href.unwrap_or_default();
    href.split(['?', '#']).next().unwrap_or_default().to_owned()
}

/// Whether an address is that of a file on this computer, and no place on the network.
#[must_use]
pub fn is_file(address: &str) -> bool {
    address.starts_with("file:")
}

/// Puts a text where it can be pasted from; `None` where the browser lets nobody do that.
pub fn copy(text: &str) -> Option<js_sys::Promise> {
    let navigator = web_sys::window()?.navigator();
    // Only a page that came over a safe way has a clipboard.
    let clipboard = js_sys::Reflect::get(&navigator, &"clipboard".into()).ok()?;
    let clipboard: web_sys::Clipboard = clipboard.dyn_into().ok()?;
    Some(clipboard.write_text(text))
}

/// Whether the address says that the page is a part of another one: `?embed`.
#[must_use]
pub fn is_embedded() -> bool {
    query().is_some_and(|query| query.has("embed"))
}

/// Whether paper is of North American size where this person seems to live.
#[must_use]
pub fn prefers_letter() -> bool {
    let language = web_sys::window().and_then(|window| window.navigator().language());
    language.is_some_and(|language| LETTER_REGIONS.iter().any(|end| language.ends_with(end)))
}

/// Opens the browser's print dialog.
pub fn print() {
    if let Some(window) = web_sys::window() {
        // Where nothing can be printed, nothing happens.
        let _ = window.print();
    }
}

/// The value of this query parameter in the URL.
#[must_use]
pub fn query_param(name: &str) -> Option<String> {
    query()?.get(name)
}

/// The address has this behind `#` from now on. The browser's Back knows nothing of it.
pub fn set_fragment(fragment: &str) {
    let rewrite = || {
        let window = web_sys::window().ok_or(JsValue::NULL)?;
        let address = web_sys::Url::new(&window.location().href()?)?;
        address.set_hash(fragment);
        let history = window.history()?;
        history.replace_state_with_url(&history.state()?, "", Some(&address.href()))
    };
    // Where the address can't be changed it stays as it is.
    let _ = rewrite();
}

/// The address has this value behind a name in it from now on, or none: so it is found after a reload. The
/// browser's Back knows nothing of it.
pub fn set_query_param(name: &str, value: Option<String>) {
    let rewrite = || {
        let window = web_sys::window().ok_or(JsValue::NULL)?;
        let address = web_sys::Url::new(&window.location().href()?)?;
        if address.search_params().get(name) != value {
            match &value {
                Some(value) => address.search_params().set(name, value),
                None => address.search_params().delete(name),
            }
            // A comma needs no other spelling, and is easier to read.
            address.set_search(&address.search().replace("%2C", ","));
            let history = window.history()?;
            history.replace_state_with_url(&history.state()?, "", Some(&address.href()))?;
        }
        Ok::<(), JsValue>(())
    };
    // Where the address can't be changed a reload asks for what it had.
    let _ = rewrite();
}

/// The address of a window for the presenter of the stage of this name; it looks as the page does.
#[must_use]
pub fn presenter_address(stage: &str) -> String {
    let kept = |name: &str| query_param(name).map(|value| format!("&{name}={value}"));
    let kept_params: String = ["lang", "theme"].iter().filter_map(|name| kept(name)).collect();
    format!("{}?presenter={stage}{kept_params}", address())
}

/// Opens a window, or brings the one of this name to the front; `None` where the browser doesn't let it.
#[must_use]
pub fn open_window(address: &str, name: &str) -> Option<web_sys::Window> {
    let size = "popup,width=1280,height=720";
    web_sys::window()?.open_with_url_and_target_and_features(address, name, size).ok()?
}

/// A name that no other window has.
#[must_use]
pub fn random_name() -> String {
    format!("{:x}", (js_sys::Math::random() * (1_u64 << 53) as f64) as u64)
}

pub(crate) fn query() -> Option<web_sys::UrlSearchParams> {
    let query = web_sys::window()?.location().search().ok()?;
    web_sys::UrlSearchParams::new_with_str(&query).ok()
}

/// A seed that nobody can guess, and short enough to be read out.
#[must_use]
pub fn fresh_seed() -> u64 {
    getrandom::u32().map_or(1, |random| u64::from(random % 1_000_000))
}

pub(crate) fn media(query: &str) -> bool {
    let answer = web_sys::window().and_then(|window| window.match_media(query).ok().flatten());
    answer.is_some_and(|answer| answer.matches())
}

/// Whether the page has the dark theme.
#[must_use]
pub fn is_dark() -> bool {
    let document = web_sys::window().and_then(|window| window.document());
    let root = document.and_then(|document| document.document_element());
    match root.and_then(|root| root.get_attribute("data-theme")) {
        Some(theme) => theme == "dark",
        None => media("(prefers-color-scheme: dark)"),
    }
}

/// Changes between the light and the dark theme, for this visit and the next.
pub fn toggle_theme() {
    let window = web_sys::window();
    let Some(root) = window.and_then(|window| window.document()?.document_element()) else {
        return;
    };
    let theme = if is_dark() { "light" } else { "dark" };
    // Nothing is lost if the browser keeps nothing: the choice then holds for this visit.
    let _ = root.set_attribute("data-theme", theme);
    if let Some(storage) = local_storage() {
        let _ = storage.set_item(THEME, theme);
    }
}

/// The storage that lasts across visits; `None` if the browser offers none.
#[must_use]
pub fn local_storage() -> Option<Storage> {
    web_sys::window()?.local_storage().ok()?
}

/// The storage of this tab, which survives a reload.
#[must_use]
pub fn session_storage() -> Option<Storage> {
    web_sys::window()?.session_storage().ok()?
}

/// The focused element, unless that is the page's body.
#[must_use]
pub fn focused() -> Option<web_sys::HtmlElement> {
    let focused = web_sys::window()?.document()?.active_element()?;
    focused.dyn_into().ok().filter(|focused: &web_sys::HtmlElement| focused.tag_name() != "BODY")
}

/// A click leaves the focus where it was, so that a presenter's Space goes on to mean play and
/// pause; who comes by keyboard moves the focus as ever.
pub fn leave_focus(event: web_sys::MouseEvent) {
    let target = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok());
    let button = target.and_then(|target| target.closest("button, [role=slider]").ok().flatten());
    if button.is_some() {
        event.prevent_default();
    }
}

/// Whether the page is used with thumbs: the same as in the stylesheets.
#[must_use]
pub fn has_thumbs() -> bool {
    media("(pointer: coarse)")
}

/// The font size of the page in CSS pixels.
#[must_use]
pub fn rem() -> f64 {
    let size = || {
        let window = web_sys::window()?;
        let root = window.document()?.document_element()?;
        let style = window.get_computed_style(&root).ok()??;
        style.get_property_value("font-size").ok()
    };
    // The browser's own reader of decimals; Rust's alone would be 10 KB of the page.
    let pixels = size().map_or(f64::NAN, |size| js_sys::parse_float(&size));
    if pixels.is_finite() { pixels } else { 16.0 }
}
