//! Reports startup failures on the loading screen that `index.html` draws. The error messages are
//! in `index.html` itself, so they can be shown even if the localized strings failed to load.

use js_sys::{Function, Reflect};
use wasm_bindgen::{JsCast, JsValue};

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
    let show = || {
        let screen = Reflect::get(&web_sys::window()?.into(), &"opening".into()).ok()?;
        let fail: Function = Reflect::get(&screen, &"fail".into()).ok()?.dyn_into().ok()?;
        let status = match error {
            FetchError::HttpStatus(status) => status.into(),
            _ => JsValue::UNDEFINED,
        };
        fail.call3(&screen, &error.name().into(), &file.into(), &status).ok()
    };
    // If the page was not loaded through `index.html`, there is no loading screen, so ignore the
    // failure.
    let _ = show();
}
