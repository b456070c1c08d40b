//! Autosave, which lets the state survive a reload or a tab crash.
//!
//! Each tab saves its own state in session storage. The most recent state that the user has worked
//! on in any tab is also saved in local storage, so that it can be restored on a later visit.

use std::cell::RefCell;
use std::mem::{Discriminant, discriminant, replace};

use app_state::{Action, AppState, Notice, RunAction, Speed, StorageError, UiAction};
use gloo_events::EventListener;
use saved_work::StorageArea;
use saved_work::runs::{self, BACKUP_KEY, SESSION_KEY, SessionWriter};
use script::Sentence;
use share::store::StoreError;
use text::key;
use yew::prelude::*;

use crate::ui::browser::is_reload;
use crate::ui::kept_text::KeptText;
use crate::ui::shared::Shared;
use crate::ui::storage::Area;

/// The session that this tab set aside for a fresh start after a panic.
const STOPPED_SESSION: KeptText = KeptText(BACKUP_KEY);

/// The tab's speed, such as `20` or `auto 50`.
const SPEED: KeptText = KeptText("raft-workshop-speed");

/// Whether the tab skips routine messages: `true` or `false`.
const SKIPS_ROUTINE: KeptText = KeptText("raft-workshop-skips-routine");

/// The tab's [other controls](AppState::stored_controls).
const CONTROLS: KeptText = KeptText("raft-workshop-controls");

/// The autosave interval while the clock is running, in milliseconds. User actions are saved
/// immediately.
const INTERVAL_MS: f64 = 2_000.0;

/// Returns whether this tab has a saved state.
pub(crate) fn has_tab_session() -> bool {
    tab_session_text().is_some()
}

fn tab_session_text() -> Option<String> {
    is_reload().then(|| KeptText(SESSION_KEY).get()).flatten()
}

/// Returns this tab's state after a reload, or a notice if it cannot be restored.
pub(crate) fn restore_tab_session() -> Option<Result<AppState, Notice>> {
    let restored = restore(&tab_session_text()?);
    Some(restored.map(|state| state.with_controls(&CONTROLS.get().unwrap_or_default())))
}

/// Returns the speed that this tab had before it was reloaded.
pub(crate) fn tab_speed() -> Option<Speed> {
    let text = SPEED.get().filter(|_| has_tab_session())?;
    let auto = text.strip_prefix("auto ");
    Some(Speed { slowdown: auto.unwrap_or(&text).parse().ok()?, is_auto: auto.is_some() })
}

/// Returns whether this tab skipped routine messages before it was reloaded.
pub(crate) fn tab_skips_routine() -> Option<bool> {
    SKIPS_ROUTINE.get().filter(|_| has_tab_session())?.parse().ok()
}

/// Moves the most recently saved state to the key that [`restore_previous`] reads. Call this
/// before the next autosave overwrites that state.
pub(crate) fn save_as_previous() {
    runs::retire_session(&Area::Shared, &Area::Tab);
}

/// Returns whether there is a previous state to restore.
#[must_use]
pub fn has_previous() -> bool {
    previous_text().is_some()
}

fn previous_text() -> Option<String> {
    STOPPED_SESSION.get().or_else(|| runs::previous_session(&Area::Shared, &Area::Tab))
}

fn restore(text: &str) -> Result<AppState, Notice> {
    // The next autosave overwrites the text, so keep a copy if it could not be replayed exactly.
    let back_up = || Area::Shared.set(BACKUP_KEY, text);
    let on_restore_error = |sentence: Sentence| {
        back_up();
        Notice::Storage(StorageError::Unreadable(sentence))
    };
    let opened = share::store::open(text).map_err(|error| on_restore_error(error.sentence()))?;
    let restored =
        AppState::restored(&opened.stored).map_err(|error| on_restore_error(error.into()))?;
    let (state, left_out) = restored;
    if state.ui().notice().is_some() || left_out > 0 {
        back_up();
    }
    let notice = match opened.notice() {
        Some(warning) => {
            back_up();
            Notice::Replay { warning, skipped_branches: left_out }
        }
        None if left_out > 0 => Notice::Storage(StorageError::SkippedBranches(left_out)),
        None => return Ok(state),
    };
    Ok(state.after(UiAction::Notify(notice)))
}

/// Restores the previous visit's state, and keeps the current state as the new previous state. Undo
/// swaps the two back.
pub(crate) fn restore_previous(shared: &Shared) {
    if let Some(text) = previous_text() {
        shared.dispatch(match restore(&text) {
            Ok(state) => RunAction::Restore(state.into()).into(),
            Err(notice) => Action::Ui(UiAction::Notify(notice)),
        });
    }
}

/// The latest state, and when it was last saved.
#[derive(Default)]
struct Autosave {
    latest: Option<AppState>,
    /// Whether `latest` has unsaved changes.
    is_dirty: bool,
    /// The amount of the user's work in `latest`.
    work_count: u64,
    writer: SessionWriter,
    saved_at_ms: f64,
    /// The kind of error that was reported last, which is not reported again.
    warned: Option<Discriminant<StorageError>>,
}

impl Autosave {
    /// Saves the state. Returns an error if any part of it could not be saved.
    fn save(&mut self) -> Result<(), StorageError> {
        let Some(state) = self.latest.as_ref().filter(|_| self.is_dirty) else {
            return Ok(());
        };
        self.is_dirty = false;
        self.saved_at_ms = now_ms();
        let Speed { slowdown, is_auto } = state.playback().speed();
        SPEED.set(&format!("{}{slowdown}", if is_auto { "auto " } else { "" }));
        SKIPS_ROUTINE.set(&state.playback().skips_routine().to_string());
        CONTROLS.set(&state.stored_controls());
        let stored = state.stored();
        let to_save_error = |error: StoreError| StorageError::NotSaved(error.sentence());
        let encoded = stored.to_text(Some(state.history())).map_err(to_save_error)?;
        let (text, error) = (&encoded.text, encoded.warning(stored.current_branch));
        let is_in_tab = Area::Tab.set(SESSION_KEY, text);
        let lacks_room = !self.writer.save(&Area::Shared, text);
        if !is_in_tab && (lacks_room || self.work_count == 0) {
            return Err(StorageError::NotSaved(Sentence::of(key!("store-no-room"))));
        }
        if error.is_none() && lacks_room {
            return Err(StorageError::OnlyInTab);
        }
        error.map_or(Ok(()), |sentence| Err(StorageError::PartlySaved(sentence)))
    }
}

/// Saves the state as it changes. Nothing is saved when the app is embedded in another page, so
/// that a demo in a slide deck never overwrites the user's own work.
#[hook]
pub fn use_autosave(state: &AppState, shared: &Shared, work_count: u64, embedded: bool) {
    let autosave = use_memo((), |()| RefCell::new(Autosave::default()));
    {
        let (autosave, shared) = (autosave.clone(), shared.clone());
        use_effect_with(state.clone(), move |state| {
            let mut autosave = autosave.borrow_mut();
            let is_other_session = |latest: &AppState| latest.generation() != state.generation();
            if autosave.latest.as_ref().is_some_and(is_other_session) && autosave.save().is_ok() {
                save_as_previous();
                STOPPED_SESSION.set("");
            }
            let before = autosave.latest.replace(state.clone());
            autosave.is_dirty = !embedded;
            let has_new_work = replace(&mut autosave.work_count, work_count) != work_count;
            if has_new_work {
                autosave.writer.record_work();
            }
            if state.timeline().is_scrubbing() {
                return;
            }
            let is_due = !state.is_playing()
                || has_new_work
                || before.is_none_or(|before| user_acted(&before, state))
                || now_ms() - autosave.saved_at_ms > INTERVAL_MS;
            if let Err(error) = if is_due { autosave.save() } else { Ok(()) }
                && autosave.warned.replace(discriminant(&error)) != Some(discriminant(&error))
            {
                shared.dispatch(UiAction::Notify(Notice::Storage(error)));
            }
        });
    }
    use_effect_with((), move |()| {
        let listener = web_sys::window().map(|window| {
            EventListener::new(&window, "pagehide", move |_| {
                // The page is unloading, so an error cannot be shown.
                let _ = autosave.borrow_mut().save();
            })
        });
        move || drop(listener)
    });
}

fn user_acted(before: &AppState, now: &AppState) -> bool {
    let summary = |state: &AppState| {
        let branch = state.history().branch();
        (branch.id(), branch.commands().len(), state.is_playing(), state.seats().taken())
    };
    summary(before) != summary(now)
}

fn now_ms() -> f64 {
    web_sys::window().and_then(|window| window.performance()).map_or(0.0, |clock| clock.now())
}
