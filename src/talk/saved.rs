//! Keeps the open talk in the browser's storage, offers the latest one on a new visit, and lists the
//! others. [`saved_work::talks`] has the rules.

use std::cell::RefCell;

use app_state::{Notice, Panel, TalkAction, UiAction};
use js_sys::Date;
use saved_work::StorageArea;
use saved_work::talks::{self, ListedTalk, TalkWriter};
use share::Talk;
use text::key;
use wasm_bindgen::JsValue;
use yew::prelude::*;

use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::kept_text::KeptText;
use crate::ui::shared::{Shared, use_shared};
use crate::ui::storage::{Area, homework};

/// A flag that is set once this tab has had a talk open, or has declined the offer of one.
const IS_OFFER_ANSWERED: KeptText = KeptText("raft-workshop-talk-offered");

/// The key under which this tab has listed its open talk.
const LISTED_KEY: KeptText = KeptText("raft-workshop-talk-key");

thread_local! {
    static WRITER: RefCell<TalkWriter> = RefCell::new(TalkWriter::after_reload(LISTED_KEY.get()));
}

#[derive(PartialEq, Properties)]
pub(super) struct KeeperProps {
    /// The open talk, without its current scene.
    pub(super) talk: Talk,
    pub(super) number: u32,
    /// Whether the stage is free for the offer of a saved talk.
    pub(super) may_offer: bool,
}

/// Saves the open talk whenever it changes. Renders the offer, or a warning if the talk is not saved.
#[component]
pub(super) fn TalkKeeper(props: &KeeperProps) -> Html {
    let shared = use_shared();
    let (offered, is_saved) = (use_state_eq(|| None::<ListedTalk>), use_state_eq(|| true));
    let decline = {
        let offered = offered.setter();
        Callback::from(move |()| {
            IS_OFFER_ANSWERED.set("1");
            offered.set(None);
        })
    };
    let offer = offered.setter();
    use_effect_with((), move |()| {
        talks::import_from_sessions(&Area::Shared, Date::now() as u64);
        if IS_OFFER_ANSWERED.get().is_none() {
            offer.set(talks::list(&Area::Shared).into_iter().next());
        }
    });
    let (set_saved, answer) = (is_saved.setter(), decline.clone());
    use_effect_with((props.talk.clone(), props.number), move |(talk, number)| {
        let now_ms = Date::now() as u64;
        let had_talk = WRITER.with_borrow(|writer| writer.key().is_some());
        set_saved.set(
            WRITER.with_borrow_mut(|writer| writer.save(&Area::Shared, talk, *number, now_ms)),
        );
        if had_talk || !talk.scenes.is_empty() {
            WRITER.with_borrow(|writer| LISTED_KEY.set(writer.key().unwrap_or_default()));
            answer.emit(());
            homework::announce_change();
        }
    });
    html! {
        <>
            if !*is_saved {
                <div class="deferred unsaved talk-unsaved" role="alert">
                    <p>{ shared.text(key!("talk-unsaved")) }</p>
                    <Button name={shared.text(key!("button-share"))} onclick={shared.callback(UiAction::Open(Panel::Share))} />
                </div>
            }
            if let Some(talk) = offered.as_ref().filter(|_| props.may_offer) {
                <section class="talk-bar talk-offer" aria-label={shared.text(key!("talk-saved"))}>
                    { describe(&shared, talk) }
                    <Button class="main" name={shared.text(key!("talk-open-offered"))} onclick={open(&shared, talk)} />
                    <Button name={shared.text(key!("button-close"))} icon={Icon::Cross} compact=true
                        onclick={decline.reform(|_| ())} />
                </section>
            }
        </>
    }
}

/// Renders the saved talks other than the open one. A deleted one keeps its row, from which it can be
/// restored, until the panel closes.
#[component]
pub(super) fn SavedTalks() -> Html {
    let shared = use_shared();
    let deleted = use_state(Vec::<ListedTalk>::new);
    let revision = homework::use_revision();
    let stored = use_memo(revision, |revision| {
        // The first render may not be in a browser.
        if *revision > 0 { talks::list(&Area::Shared) } else { Vec::new() }
    });
    let is_stored = |talk: &ListedTalk| stored.iter().any(|other| other.key == talk.key);
    let mut rows: Vec<_> =
        stored.iter().chain(deleted.iter().filter(|talk| !is_stored(talk))).collect();
    rows.retain(|talk| WRITER.with_borrow(|writer| writer.key() != Some(&talk.key)));
    cluster::sort_by_key(&mut rows, |talk| (u64::MAX - talk.saved_at_ms, talk.key.clone()));
    let row = |talk: &ListedTalk| {
        let named = |key| shared.texts.with(key, &[("name", talk.title.clone().into())]);
        let (is_stored, deleted, kept) = (is_stored(talk), deleted.clone(), talk.clone());
        let toggle = move |_| {
            let others = deleted.iter().filter(|other| other.key != kept.key);
            deleted.set(others.chain([&kept]).cloned().collect());
            if is_stored {
                Area::Shared.remove(&kept.key);
            } else {
                kept.store(&Area::Shared);
            }
            homework::announce_change();
        };
        let (name, icon) = if is_stored {
            (key!("talk-delete-saved"), Icon::Cross)
        } else {
            (key!("talk-restore"), Icon::Undo)
        };
        html! {
            <li key={talk.key.clone()} class={classes!("saved-talk", (!is_stored).then_some("deleted"))}>
                { describe(&shared, talk) }
                if is_stored {
                    <Button name={named(key!("talk-open-named"))} short={shared.text(key!("talk-open"))} onclick={open(&shared, talk)} />
                }
                <Button name={named(name)} {icon} compact=true onclick={toggle} />
            </li>
        }
    };
    html! {
        if !rows.is_empty() {
            <h3>{ shared.text(key!("talk-saved")) }</h3>
            <ul>{ for rows.into_iter().map(row) }</ul>
        }
    }
}

/// Renders a talk's first scene, its numbers of scenes and notes, and the time at which it was last used.
fn describe(shared: &Shared, talk: &ListedTalk) -> Html {
    let saved_at = Date::new(&JsValue::from_f64(talk.saved_at_ms as f64));
    let time = String::from(saved_at.to_locale_string(shared.texts.lang(), &JsValue::UNDEFINED));
    let details = [
        ("count", talk.scene_count.into()),
        ("notes", talk.note_count.into()),
        ("time", time.into()),
    ];
    html! { <p><b>{ &talk.title }</b>{ " " }<span>{ shared.texts.with(key!("talk-details"), &details) }</span></p> }
}

/// Returns the callback that opens a saved talk at its first scene.
fn open(shared: &Shared, talk: &ListedTalk) -> Callback<MouseEvent> {
    let (shared, talk) = (shared.clone(), talk.clone());
    Callback::from(move |_| match talk.open() {
        Ok(opened) => {
            shared.dispatch(TalkAction::Open(opened.saved.talk()));
            if let Some(warning) = opened.notice() {
                shared.dispatch(UiAction::Notify(Notice::Replay { warning, skipped_branches: 0 }));
            }
        }
        Err(error) => shared.dispatch(UiAction::Notify(Notice::File(error))),
    })
}
