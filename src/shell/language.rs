//! The language of the page: how its texts come, and what else of the page goes by it.
//!
//! `index.html` chooses it before anything is drawn, and has the browser fetch its texts beside the
//! program, which has none in it: the texts of each language are a table, made from its file of Fluent
//! when the page is built.

use std::rc::Rc;

use app_state::{Notice, UiAction};
use futures_util::future::join;
use gloo_timers::callback::Timeout;
use js_sys::Promise;
use text::{Language, Texts, key};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{AbortController, RequestInit, Response, Url};
use yew::prelude::*;

use crate::ui::browser;
use crate::ui::opening::{self, FileTrouble};
use crate::ui::shared::Shared;

/// Where the person's choice is kept; `index.html` reads it.
const CHOICE: &str = "raft-workshop-language";

/// How long nothing is drawn while the page waits for the texts of its language, in milliseconds.
/// After that English stands in until they come: a slow network and a busy machine are no reason to
/// go without.
const FIRST_PATIENCE_MS: u32 = 4_000;

/// How long a file may take to come before it counts as missing, in milliseconds.
const PATIENCE_MS: u32 = 60_000;

/// The texts that the page begins with.
pub struct FirstTexts {
    /// In the language that was asked for, or in English.
    pub texts: Texts,
    /// The language that can't be had, if English stands in for it.
    pub missing: Option<Language>,
    /// The language that may still come, if English stands in until then.
    pub late: Option<Language>,
}

/// The texts that the page begins with. `None` if there are none, English ones neither: what is in the
/// way is told then, where `index.html` tells of a program that doesn't come.
pub async fn first_texts() -> Option<FirstTexts> {
    let root = web_sys::window().and_then(|window| window.document()?.document_element());
    let tag = root.and_then(|root| root.get_attribute("lang")).unwrap_or_default();
    let language = Language::from_tag(&tag).unwrap_or(Language::English);
    let (mut missing, mut late) = (None, None);
    if language != Language::English {
        match texts_within(language, FIRST_PATIENCE_MS).await {
            Ok(texts) => return Some(FirstTexts { texts, missing, late }),
            Err(FileTrouble::Late) => late = Some(language),
            Err(_) => missing = Some(language),
        }
    }
    match texts_within(Language::English, PATIENCE_MS).await {
        Ok(texts) => Some(FirstTexts { texts, missing, late }),
        Err(trouble) => {
            opening::fail(trouble, &file(Language::English));
            None
        }
    }
}

/// The texts that a program begins with which has no first picture: all of them. `None` as above.
pub async fn whole_texts() -> Option<FirstTexts> {
    let first = first_texts().await?;
    if let Err(trouble) = complete(&first.texts).await {
        opening::fail(trouble, &later_file(Language::of(&first.texts)));
        return None;
    }
    Some(first)
}

/// All texts of a language.
pub(crate) async fn texts(language: Language) -> Result<Texts, FileTrouble> {
    let later = later_file(language);
    let (texts, later) = join(texts_within(language, PATIENCE_MS), fetch(&later)).await;
    let texts = texts?;
    texts.complete(later?).map_err(|_| FileTrouble::Stale)?;
    Ok(texts)
}

/// Adds the texts that the first picture does without.
pub(crate) async fn complete(texts: &Texts) -> Result<(), FileTrouble> {
    let table = fetch(&later_file(Language::of(texts))).await?;
    texts.complete(table).map_err(|_| FileTrouble::Stale)
}

/// The texts of a language for the first picture, if they come in time.
async fn texts_within(language: Language, patience_ms: u32) -> Result<Texts, FileTrouble> {
    let table = fetch_within(&file(language), patience_ms).await?;
    Texts::from_table(table).map_err(|_| FileTrouble::Stale)
}

/// Where the texts of a language are.
fn file(language: Language) -> String {
    format!("texts/{}.txt", language.code())
}

/// Where the rest of them is.
fn later_file(language: Language) -> String {
    format!("texts/{}-later.txt", language.code())
}

/// A file that lies beside the page.
pub(crate) async fn fetch(path: &str) -> Result<String, FileTrouble> {
    fetch_within(path, PATIENCE_MS).await
}

/// A file that lies beside the page, if it comes in time.
async fn fetch_within(path: &str, patience_ms: u32) -> Result<String, FileTrouble> {
    fn trouble(error: JsValue) -> FileTrouble {
        let error = error.dyn_ref::<js_sys::Error>();
        let is_late = error.is_some_and(|error| error.name() == "AbortError");
        if is_late { FileTrouble::Late } else { FileTrouble::Blocked }
    }
    let controller = AbortController::new().map_err(trouble)?;
    let request = RequestInit::new();
    request.set_signal(Some(&controller.signal()));
    let _patience = Timeout::new(patience_ms, move || controller.abort());
    let response = JsFuture::from(fetch_patiently(path, &request).map_err(trouble)?);
    let response: Response = response.await.and_then(JsCast::dyn_into).map_err(trouble)?;
    if !response.ok() {
        return Err(FileTrouble::Missing(response.status()));
    }
    let text = JsFuture::from(response.text().map_err(trouble)?).await.map_err(trouble)?;
    text.as_string().ok_or(FileTrouble::Blocked)
}

#[wasm_bindgen]
extern "C" {
    /// Fetches a file, once more where the network broke off; `index.html` has it.
    #[wasm_bindgen(catch, js_name = fetchPatiently)]
    fn fetch_patiently(path: &str, how: &RequestInit) -> Result<Promise, JsValue>;
}

/// Returns a callback that changes the page's language, for this visit and the next. Texts that
/// load late are applied when they arrive, unless another language has been chosen meanwhile.
#[hook]
pub fn use_choice(
    shared: &Shared,
    speak: UseStateSetter<Rc<Texts>>,
    late: Option<Language>,
) -> Callback<Language> {
    let wanted = use_mut_ref(|| None::<Language>);
    let fetch_and_speak = {
        let shared = shared.clone();
        use_callback((), move |(language, is_choice), ()| {
            let (wanted, shared, speak) = (wanted.clone(), shared.clone(), speak.clone());
            *wanted.borrow_mut() = Some(language);
            spawn_local(async move {
                let texts = texts(language).await;
                // Whoever has chosen another one since then waits for that.
                if *wanted.borrow() != Some(language) {
                    return;
                }
                match texts {
                    Ok(texts) => {
                        if is_choice {
                            keep(language);
                        }
                        speak.set(Rc::new(texts));
                    }
                    Err(_) => shared.act(UiAction::Tell(Notice::NoTexts(language))),
                }
            });
        })
    };
    {
        let fetch_and_speak = fetch_and_speak.clone();
        use_effect_with((), move |()| {
            if let Some(late) = late {
                fetch_and_speak.emit((late, false));
            }
        });
    }
    fetch_and_speak.reform(|language| (language, true))
}

/// Keeps the choice for the next visit. An address that asks for a language asks for this one.
fn keep(language: Language) {
    let Some(window) = web_sys::window() else {
        return;
    };
    // Nothing is lost if the browser keeps nothing: the choice then holds for this visit.
    if let Some(storage) = browser::local_storage() {
        let _ = storage.set_item(CHOICE, language.code());
    }
    let rewrite = || {
        let address = Url::new(&window.location().href()?)?;
        if address.search_params().has("lang") {
            address.search_params().set("lang", language.code());
            let history = window.history()?;
            history.replace_state_with_url(&history.state()?, "", Some(&address.href()))?;
        }
        Ok::<(), JsValue>(())
    };
    // An embedded page may not be allowed to; its address then asks for the language as before.
    let _ = rewrite();
}

/// Tells the browser in which language the page speaks, and what it is called and about.
#[hook]
pub fn use_announcement(texts: &Rc<Texts>) {
    use_effect_with(texts.clone(), |texts| {
        let Some(document) = web_sys::window().and_then(|window| window.document()) else {
            return;
        };
        document.set_title(&texts.get(key!("app-title")));
        let set = |selector: &str, name: &str, value: &str| {
            if let Ok(Some(element)) = document.query_selector(selector) {
                // Both names are those of attributes.
                let _ = element.set_attribute(name, value);
            }
        };
        set("html", "lang", Language::of(texts).tag());
        set("meta[name=description]", "content", &texts.get(key!("page-description")));
    });
}
