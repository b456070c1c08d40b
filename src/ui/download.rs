//! Saves files through the browser's download feature.

use js_sys::Array;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, BlobPropertyBag, HtmlAnchorElement, Url};

/// How long a download's data stays in memory, in milliseconds.
const RETAIN_MS: u32 = 60_000;

/// Downloads a text file with the MIME type `kind`.
///
/// # Errors
/// Fails if the browser rejects the download.
pub(crate) fn save_text(text: &str, kind: &str, name: &str) -> Result<(), JsValue> {
    let bag = BlobPropertyBag::new();
    bag.set_type(kind);
    let parts = Array::of1(&JsValue::from_str(text));
    save(&Blob::new_with_str_sequence_and_options(&parts, &bag)?, name)
}

/// Downloads a blob.
///
/// # Errors
/// Fails if the browser rejects the download.
pub fn save(blob: &Blob, name: &str) -> Result<(), JsValue> {
    let window = web_sys::window().ok_or(JsValue::NULL)?;
    let document = window.document().ok_or(JsValue::NULL)?;
    let url = Url::create_object_url_with_blob(blob)?;
    let link: HtmlAnchorElement = document.create_element("a")?.dyn_into()?;
    link.set_href(&url);
    link.set_download(name);
    link.click();
    gloo_timers::callback::Timeout::new(RETAIN_MS, move || {
        // It does not matter if the URL has already been revoked.
        let _ = Url::revoke_object_url(&url);
    })
    .forget();
    Ok(())
}
