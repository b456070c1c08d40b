//! Reports startup failures and panics on the loading screen that `index.html` draws. The messages
//! are in `index.html` itself, so they can be shown even if the localized strings failed to load.

use wasm_bindgen::prelude::*;

/// The reason why one of the site's files cannot be used.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FetchError {
    /// The request timed out.
    TimedOut,
    /// The network is down or the request was blocked.
    Blocked,
    /// The server responded with this error status.
    HttpStatus(u16),
    /// The file belongs to another version of the page.
    Stale,
}

impl FetchError {
    /// Returns the name that `index.html` uses for this error.
    fn name(self) -> &'static str {
        match self {
            Self::TimedOut | Self::Blocked => "blocked",
            Self::HttpStatus(_) => "missing",
            Self::Stale => "stale",
        }
    }
}

/// Shows an error on the loading screen, with advice on how to fix it.
pub(crate) fn show_error(error: FetchError, file: &str) {
    let status = if let FetchError::HttpStatus(status) = error { status } else { 0 };
    // A page that was not loaded through `index.html` has no loading screen.
    let _ = fail(error.name(), file, status);
}

/// Removes the loading screen of a room. If the participant has used its form, that happens once they
/// submit it, and `join` then gets the code and the name.
pub(crate) fn hand_over(join: impl FnOnce(String, String) + 'static) {
    let _ = hand_over_to(&Closure::once_into_js(join));
}

/// Makes a panic in this binary cover the window with its message and a Reload button.
pub(crate) fn report_panics() {
    yew::set_custom_panic_hook(Box::new(|panic| drop(stop(&panic.to_string()))));
}

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(catch, js_namespace = opening)]
    fn fail(reason: &str, file: &str, status: u16) -> Result<(), JsValue>;

    #[wasm_bindgen(catch, js_namespace = opening)]
    fn stop(error: &str) -> Result<(), JsValue>;

    #[wasm_bindgen(catch, js_namespace = opening, js_name = handOver)]
    fn hand_over_to(join: &JsValue) -> Result<(), JsValue>;
}
