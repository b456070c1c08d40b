//! Loads the *texts*, which are the page's localized strings, and switches the page's language.
//!
//! The WebAssembly module does not embed any texts. `index.html` chooses the language before the
//! first paint, and preloads that language's texts alongside the module. The texts are generated
//! from the Fluent files at build time. Each language has two tables: one that the first paint
//! needs, and one with the remaining texts.

use std::rc::Rc;

use app_state::{Notice, UiAction};
use futures_util::future::join;
use gloo_timers::callback::Timeout;
use js_sys::Promise;
use text::{Locale, Texts, key};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{AbortController, RequestInit, Response, Url};
use yew::prelude::*;

use crate::ui::loading_screen::{self, FetchError};
use crate::ui::shared::Shared;
use crate::ui::storage::Preference;

/// The local storage key for the chosen language. `index.html` reads it too.
const LANGUAGE: Preference = Preference("raft-workshop-language");

/// How long the first render waits for the texts in the chosen language, in milliseconds. If they
/// take longer, the page starts in English and switches when they arrive.
const INITIAL_TIMEOUT_MS: u32 = 4_000;

/// The timeout for fetching a file, in milliseconds.
const TIMEOUT_MS: u32 = 60_000;

/// The texts that the page starts with.
pub struct InitialTexts {
    /// The texts in the requested language, or in English as a fallback.
    pub texts: Texts,
    /// The requested language, if it failed to load.
    pub failed_language: Option<Locale>,
    /// The requested language, if it is still loading.
    pub pending_language: Option<Locale>,
}

/// Loads the texts for the first paint. If even the English fallback fails to load, shows the error
/// on the loading screen and returns `None`.
pub(crate) async fn load_initial_texts() -> Option<InitialTexts> {
    let root = web_sys::window().and_then(|window| window.document()?.document_element());
    let tag = root.and_then(|root| root.get_attribute("lang")).unwrap_or_default();
    let language = Locale::from_tag(&tag).unwrap_or(Locale::English);
    let (mut failed_language, mut pending_language) = (None, None);
    if language != Locale::English {
        match texts_within(language, INITIAL_TIMEOUT_MS).await {
            Ok(texts) => return Some(InitialTexts { texts, failed_language, pending_language }),
            Err(FetchError::TimedOut) => pending_language = Some(language),
            Err(_) => failed_language = Some(language),
        }
    }
    match texts_within(Locale::English, TIMEOUT_MS).await {
        Ok(texts) => Some(InitialTexts { texts, failed_language, pending_language }),
        Err(failure) => {
            loading_screen::show_error(failure, &file(Locale::English));
            None
        }
    }
}

/// Loads the texts for the first paint and then all the remaining ones. The presenter's window and
/// the trace viewer use this, because they do not load in stages. Failures are handled as in
/// [`load_initial_texts`].
pub(crate) async fn load_all_texts() -> Option<InitialTexts> {
    let initial = load_initial_texts().await?;
    if let Err(failure) = complete(&initial.texts).await {
        loading_screen::show_error(failure, &deferred_file(Locale::of(&initial.texts)));
        return None;
    }
    Some(initial)
}

/// Loads all the texts for a language.
pub(crate) async fn texts(language: Locale) -> Result<Texts, FetchError> {
    let deferred = deferred_file(language);
    let (texts, deferred) = join(texts_within(language, TIMEOUT_MS), fetch(&deferred)).await;
    let texts = texts?;
    texts.complete(deferred?).map_err(|_| FetchError::Stale)?;
    Ok(texts)
}

/// Downloads the texts that the first paint did not need, and adds them to `texts`.
pub(crate) async fn complete(texts: &Texts) -> Result<(), FetchError> {
    let table = fetch(&deferred_file(Locale::of(texts))).await?;
    texts.complete(table).map_err(|_| FetchError::Stale)
}

/// Loads a language's texts for the first paint, with a timeout.
async fn texts_within(language: Locale, timeout_ms: u32) -> Result<Texts, FetchError> {
    let table = fetch_within(&file(language), timeout_ms).await?;
    Texts::from_table(table).map_err(|_| FetchError::Stale)
}

/// Returns the path of a language's texts for the first paint.
fn file(language: Locale) -> String {
    format!("texts/{}.txt", language.code())
}

/// Returns the path of a language's remaining texts.
fn deferred_file(language: Locale) -> String {
    format!("texts/{}-later.txt", language.code())
}

/// Fetches a file relative to the page.
pub(crate) async fn fetch(path: &str) -> Result<String, FetchError> {
    fetch_within(path, TIMEOUT_MS).await
}

/// Fetches a file relative to the page, with a timeout.
async fn fetch_within(path: &str, timeout_ms: u32) -> Result<String, FetchError> {
    fn failure(error: JsValue) -> FetchError {
        let error = error.dyn_ref::<js_sys::Error>();
        let is_timeout = error.is_some_and(|error| error.name() == "AbortError");
        if is_timeout { FetchError::TimedOut } else { FetchError::Blocked }
    }
    let controller = AbortController::new().map_err(failure)?;
    let request = RequestInit::new();
    request.set_signal(Some(&controller.signal()));
    let _timeout = Timeout::new(timeout_ms, move || controller.abort());
    let response = JsFuture::from(fetch_with_retries(path, &request).map_err(failure)?);
    let response: Response = response.await.and_then(JsCast::dyn_into).map_err(failure)?;
    if !response.ok() {
        return Err(FetchError::HttpStatus(response.status()));
    }
    let text = JsFuture::from(response.text().map_err(failure)?).await.map_err(failure)?;
    text.as_string().ok_or(FetchError::Blocked)
}

#[wasm_bindgen]
extern "C" {
    /// Fetches a file and retries after a network error. It is defined in `index.html`.
    #[wasm_bindgen(catch, js_name = fetchPatiently)]
    fn fetch_with_retries(path: &str, options: &RequestInit) -> Result<Promise, JsValue>;
}

/// Returns a callback that changes the page's language and remembers the choice for later visits.
/// The new texts are applied when they arrive, unless the user has chosen another language in the
/// meantime.
#[hook]
pub fn use_language_switch(
    shared: &Shared,
    set_texts: UseStateSetter<Rc<Texts>>,
    pending_language: Option<Locale>,
) -> Callback<Locale> {
    let wanted = use_mut_ref(|| None::<Locale>);
    let switch_to = {
        let shared = shared.clone();
        use_callback((), move |(language, is_choice), ()| {
            let (wanted, shared, set_texts) = (wanted.clone(), shared.clone(), set_texts.clone());
            *wanted.borrow_mut() = Some(language);
            spawn_local(async move {
                let texts = texts(language).await;
                // Discard the result if the user has chosen another language in the meantime.
                if *wanted.borrow() != Some(language) {
                    return;
                }
                match texts {
                    Ok(texts) => {
                        if is_choice {
                            save_choice(language);
                        }
                        set_texts.set(Rc::new(texts));
                    }
                    Err(_) => shared.dispatch(UiAction::Notify(Notice::NoTexts(language))),
                }
            });
        })
    };
    {
        let switch_to = switch_to.clone();
        use_effect_with((), move |()| {
            if let Some(language) = pending_language {
                switch_to.emit((language, false));
            }
        });
    }
    switch_to.reform(|language| (language, true))
}

/// Saves the choice for the next visit and updates the URL's `lang` parameter, if it has one.
fn save_choice(language: Locale) {
    let Some(window) = web_sys::window() else {
        return;
    };
    LANGUAGE.set(language.code());
    let rewrite = || {
        let address = Url::new(&window.location().href()?)?;
        if address.search_params().has("lang") {
            address.search_params().set("lang", language.code());
            let history = window.history()?;
            history.replace_state_with_url(&history.state()?, "", Some(&address.href()))?;
        }
        Ok::<(), JsValue>(())
    };
    // An embedded page may not be allowed to change its URL.
    let _ = rewrite();
}

/// Sets the document's language, title and description.
#[hook]
pub fn use_document_language(texts: &Rc<Texts>) {
    use_effect_with(texts.clone(), |texts| {
        let Some(document) = web_sys::window().and_then(|window| window.document()) else {
            return;
        };
        document.set_title(&texts.get(key!("app-title")));
        let set = |selector: &str, name: &str, value: &str| {
            if let Ok(Some(element)) = document.query_selector(selector) {
                // This cannot fail, because both attribute names are valid.
                let _ = element.set_attribute(name, value);
            }
        };
        set("html", "lang", Locale::of(texts).tag());
        set("meta[name=description]", "content", &texts.get(key!("page-description")));
    });
}
