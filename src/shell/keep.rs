//! The session outlives a reload or a crash of the tab: the browser keeps it as it goes.
//!
//! A tab keeps its own session. The last one of any tab is kept as well, so that it can be brought
//! back when the page is opened anew.

use std::cell::RefCell;

use app_state::{Action, AppState, KeptTrouble, Notice, RunAction, UiAction};
use gloo_events::EventListener;
use script::Sentence;
use share::store::{StoreError, Stored};
use text::key;
use wasm_bindgen::JsCast;
use web_sys::{NavigationType, PerformanceNavigationTiming, Storage};
use yew::prelude::*;

use crate::ui::browser::{local_storage, session_storage};
use crate::ui::shared::Shared;

/// Under which name a session is kept.
const SESSION: &str = "raft-workshop-session";

/// Under which name the last session is kept that is not this one.
const BEFORE: &str = "raft-workshop-session-before";

/// Under which name a session is put aside that can't be read.
const ASIDE: &str = "raft-workshop-session-aside";

/// Under which name it is kept that the story was offered.
const OFFERED: &str = "raft-workshop-story-offered";

/// While the clock runs a session is kept at least so often, in milliseconds; what a person does
/// is kept at once.
const EVERY_MS: f64 = 2_000.0;

/// Whether there is a session of this tab.
pub(super) fn has_run_of_this_tab() -> bool {
    text_of_this_tab().is_some()
}

fn text_of_this_tab() -> Option<String> {
    is_loaded_again().then(|| read(session_storage(), SESSION)).flatten()
}

/// The session of this tab, if the page is loaded again; a notice, if it can't be brought back.
#[must_use]
pub fn of_this_tab() -> Option<Result<AppState, Notice>> {
    Some(bring_back(&text_of_this_tab()?))
}

/// Copies the last session, from whichever tab, to where [`bring_last_back`] finds it, before
/// another one replaces it.
pub fn put_last_away() {
    if let (Some(text), Some(storage)) = (read(local_storage(), SESSION), local_storage()) {
        // What can't be kept can't be brought back; nothing else is lost.
        let _ = storage.set_item(BEFORE, &text);
    }
}

/// Whether there is a session that can be brought back.
#[must_use]
pub fn has_last() -> bool {
    read(local_storage(), BEFORE).is_some()
}

fn bring_back(text: &str) -> Result<AppState, Notice> {
    let unreadable = |sentence: Sentence| {
        if let Some(storage) = local_storage() {
            // Whoever wants to look into it finds it there, if there is room.
            let _ = storage.set_item(ASIDE, text);
        }
        Notice::Kept(KeptTrouble::Unreadable(sentence))
    };
    let stored = Stored::from_text(text).map_err(|error| unreadable(error.sentence()))?;
    let restored = AppState::restored(&stored).map_err(|error| unreadable(error.into()))?;
    let (session, left_out) = restored;
    let notice = Notice::Kept(KeptTrouble::LeftOut(left_out));
    Ok(if left_out > 0 { session.after(UiAction::Tell(notice)) } else { session })
}

/// Brings the last session back; the one that is there becomes the last one, and the other way
/// round if that is taken back.
pub fn bring_last_back(shared: &Shared) {
    if let Some(text) = read(local_storage(), BEFORE) {
        shared.act(match bring_back(&text) {
            Ok(session) => Action::Run(RunAction::Restore(session.into())),
            Err(notice) => Action::Ui(UiAction::Tell(notice)),
        });
    }
}

/// The autosave state: the latest session, and when it was last saved.
#[derive(Default)]
struct Keeper {
    latest: Option<AppState>,
    /// Whether `latest` is not kept yet.
    is_behind: bool,
    kept_at_ms: f64,
    has_warned: bool,
}

impl Keeper {
    /// Keeps the session. What is not kept, if not all is.
    fn keep(&mut self) -> Result<(), KeptTrouble> {
        let Some(session) = self.latest.as_ref().filter(|_| self.is_behind) else {
            return Ok(());
        };
        self.is_behind = false;
        self.kept_at_ms = now_ms();
        let stored = session.stored();
        let not_kept = |error: StoreError| KeptTrouble::NotKept(error.sentence());
        let kept = stored.to_text().map_err(not_kept)?;
        let (text, trouble) = (&kept.text, kept.trouble(stored.here));
        let write = |storage: Option<Storage>| {
            storage.is_some_and(|storage| storage.set_item(SESSION, text).is_ok())
        };
        // One of the two is enough to come back.
        let kept = [write(session_storage()), write(local_storage())];
        if !kept.contains(&true) {
            return Err(KeptTrouble::NotKept(Sentence::of(key!("store-no-room"))));
        }
        trouble.map_or(Ok(()), |sentence| Err(KeptTrouble::InPart(sentence)))
    }
}

/// Offers the story to whoever is here for the first time and asks for nothing: once, whatever comes of it.
/// To be used before [`use_keeper`], which keeps something of this visit.
#[hook]
pub fn use_story_offer(shared: &Shared, embedded: bool) {
    let shared = shared.clone();
    use_effect_with((), move |()| {
        if !embedded && is_first_visit() && has_kept_offer() {
            shared.act(UiAction::OfferStory);
        }
    });
}

/// Whether the address is bare and this browser has kept nothing of the page.
fn is_first_visit() -> bool {
    let location = web_sys::window().map(|window| window.location());
    let is_bare = |location: web_sys::Location| {
        [location.search(), location.hash()].iter().all(|part| part.as_deref() == Ok(""))
    };
    let has_nothing = |name| local_storage().is_some_and(|it| it.get_item(name) == Ok(None));
    location.is_some_and(is_bare) && [SESSION, OFFERED].into_iter().all(has_nothing)
}

/// Keeps that the story was offered. Where nothing can be kept it would be offered again and again.
fn has_kept_offer() -> bool {
    local_storage().is_some_and(|storage| storage.set_item(OFFERED, "1").is_ok())
}

/// Keeps the session as it goes, unless it is embedded: a frame in slides is nobody's last session.
#[hook]
pub fn use_keeper(session: &AppState, shared: &Shared, embedded: bool) {
    let keeper = use_memo((), |()| RefCell::new(Keeper::default()));
    {
        let (keeper, shared) = (keeper.clone(), shared.clone());
        use_effect_with(session.clone(), move |session| {
            let mut keeper = keeper.borrow_mut();
            let is_another = |latest: &AppState| latest.number() != session.number();
            if keeper.latest.as_ref().is_some_and(is_another) && keeper.keep().is_ok() {
                put_last_away();
            }
            let before = keeper.latest.replace(session.clone());
            keeper.is_behind = !embedded;
            if session.is_scrubbing {
                return;
            }
            let is_due = !session.is_playing()
                || before.is_none_or(|before| somebody_acted(&before, session))
                || now_ms() - keeper.kept_at_ms > EVERY_MS;
            if let Err(trouble) = if is_due { keeper.keep() } else { Ok(()) }
                && !std::mem::replace(&mut keeper.has_warned, true)
            {
                shared.act(UiAction::Tell(Notice::Kept(trouble)));
            }
        });
    }
    use_effect_with((), move |()| {
        let listener = web_sys::window().map(|window| {
            EventListener::new(&window, "pagehide", move |_| {
                // Nobody is there any more to be told.
                let _ = keeper.borrow_mut().keep();
            })
        });
        move || drop(listener)
    });
}

fn somebody_acted(before: &AppState, now: &AppState) -> bool {
    let done = |session: &AppState| {
        let branch = session.history().branch();
        (branch.id(), branch.acts().len(), session.is_playing(), session.choices().seats)
    };
    done(before) != done(now)
}

fn read(storage: Option<Storage>, name: &str) -> Option<String> {
    storage?.get_item(name).ok()?.filter(|text| !text.is_empty())
}

fn now_ms() -> f64 {
    web_sys::window().and_then(|window| window.performance()).map_or(0.0, |clock| clock.now())
}

/// Whether this page was here before: after a reload, a crash, or on the way back.
pub(crate) fn is_loaded_again() -> bool {
    let navigation = || {
        let entries = web_sys::window()?.performance()?.get_entries_by_type("navigation");
        entries.get(0).dyn_into::<PerformanceNavigationTiming>().ok()
    };
    navigation().is_some_and(|navigation| navigation.type_() != NavigationType::Navigate)
}
