//! Downloads the deferred code, which is everything that the page does not need for its first paint.

use std::pin::Pin;
use std::rc::Rc;

use futures_util::future::join;
use gloo_timers::callback::Timeout;
use js_sys::Promise;
use text::Texts;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

use super::part::{DeferredPart, Scope};
use crate::app::start::is_joining_room;
use crate::ui::language;

/// The pause before a failed download is retried, in milliseconds.
const RETRY_MS: u32 = 1_000;

/// How often a tab in a room retries a download. A whole class joins at once, on one network.
const ROOM_RETRIES: usize = 10;

/// The function that starts a download. The download resolves to `None` on failure.
pub type Fetch = fn(Scope) -> Pin<Box<dyn Future<Output = Option<&'static DeferredPart>>>>;

/// Fetches the deferred code and the localized strings that it uses. Returns `None` if either
/// download fails.
pub async fn fetch_with_texts(
    fetch: Fetch,
    scope: Scope,
    texts: &Texts,
) -> Option<&'static DeferredPart> {
    let mut retries = if is_joining_room() { ROOM_RETRIES } else { 0 };
    loop {
        if let (Some(part), Ok(())) = join(fetch(scope), language::complete(texts)).await {
            return Some(part);
        }
        retries = retries.checked_sub(1)?;
        let pause = Promise::new(&mut |resolve, _| {
            Timeout::new(RETRY_MS, move || drop(resolve.call0(&JsValue::NULL))).forget();
        });
        JsFuture::from(pause).await.ok()?;
    }
}

/// The source of the deferred code.
#[derive(Clone, Copy)]
pub enum Source {
    /// All of the code is already loaded.
    Loaded(&'static DeferredPart),
    /// The function that fetches the code, and the code that it has fetched so far.
    Remote(Fetch, Option<&'static DeferredPart>),
}

impl PartialEq for Source {
    fn eq(&self, other: &Self) -> bool {
        std::mem::discriminant(self) == std::mem::discriminant(other)
    }
}

/// The download status of the code that the page needs at the moment.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Status {
    Loading,
    Loaded,
    Failed,
}

/// The deferred code that has loaded, and the status of the rest.
#[derive(Clone, Copy, PartialEq)]
pub struct DeferredState {
    pub(super) code: Option<&'static DeferredPart>,
    pub(super) status: Status,
}

impl DeferredState {
    /// Returns the value of the `data-deferred` attribute.
    pub(crate) fn name(self) -> &'static str {
        match self.status {
            Status::Loading => "coming",
            Status::Loaded => "here",
            Status::Failed => "missing",
        }
    }
}

/// Downloads the rest of the code as soon as the loaded code does not cover `needed`. Returns the
/// download's status and a callback for retrying the download.
#[hook]
pub fn use_deferred(
    source: Source,
    needed: Scope,
    prefetches_games: bool,
    texts: &Rc<Texts>,
) -> (DeferredState, Callback<MouseEvent>) {
    let code = use_state_eq(|| match source {
        Source::Loaded(code) => Some(code),
        Source::Remote(_, code) => code,
    });
    let has_failed = use_state_eq(|| false);
    let status = match *code {
        Some(code) if code.scope >= needed => Status::Loaded,
        _ if *has_failed => Status::Failed,
        _ => Status::Loading,
    };
    let (set_code, set_failed, texts) = (code.setter(), has_failed.setter(), texts.clone());
    // Only a participant starts with some of the code. They get the rest one scope at a time.
    let next = match code.map(|code| code.scope) {
        Some(Scope::Participant) => Scope::Games,
        _ => Scope::Everything,
    };
    let is_wanted = status == Status::Loading || prefetches_games && next == Scope::Games;
    // A download ahead of need is not reported if it fails, and starts again.
    let is_retry_due = *has_failed && status == Status::Loaded;
    use_effect_with(
        (is_wanted && !*has_failed, is_retry_due, next),
        move |&(is_wanted, is_retry_due, scope)| {
            if is_retry_due {
                set_failed.set(false);
            } else if let (true, Source::Remote(fetch, _)) = (is_wanted, source) {
                spawn_local(async move {
                    match fetch_with_texts(fetch, scope, &texts).await {
                        None => set_failed.set(true),
                        code => set_code.set(code),
                    }
                });
            }
        },
    );
    let set_failed = has_failed.setter();
    (DeferredState { code: *code, status }, Callback::from(move |_| set_failed.set(false)))
}
