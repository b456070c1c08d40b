//! The Bookmarks panel, where the user names points in the history, puts them in the order of a talk
//! and returns to them.

use app_state::{AppState, Bookmark, BookmarkAction, MAX_NAME_CHARS, TravelAction};
use raft::Micros;
use share::MAX_BOOKMARKS;
use text::key;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::ui::button::Button;
use crate::ui::field::{hand_back_keys, on_enter};
use crate::ui::icon::Icon;
use crate::ui::kept_text::{KeptText, use_kept_input};
use crate::ui::shared::use_shared;

/// The name of the bookmark that has not been added yet.
const NEW_NAME: KeptText = KeptText("raft-workshop-typed-bookmark");

#[derive(Clone, PartialEq, Properties)]
pub(super) struct BookmarksProps {
    bookmarks: app_state::Bookmarks,
    /// The index of the bookmark that is on the screen.
    on_screen: Option<usize>,
    /// The current virtual time.
    now: Micros,
    name_requests: u32,
}

impl BookmarksProps {
    pub(super) fn of(state: &AppState) -> Self {
        let (bookmarks, now) = (state.timeline().bookmarks().clone(), state.cluster().now());
        let name_requests = state.ui().name_requests();
        Self { bookmarks, on_screen: state.bookmark_on_screen(), now, name_requests }
    }
}

/// Renders the list of bookmarks and a form for bookmarking the current position.
#[component]
pub(super) fn Bookmarks(props: &BookmarksProps) -> Html {
    let shared = use_shared();
    let field = use_node_ref();
    let oninput = use_kept_input(&field, NEW_NAME);
    use_effect_with((field.clone(), props.name_requests), |(field, requests)| {
        if let Some(field) = field.cast::<HtmlInputElement>().filter(|_| *requests > 0) {
            // It does no harm if the field cannot be focused.
            let _ = field.focus();
        }
    });
    let bookmarks = props.bookmarks.list();
    let existing = props.on_screen.map(|index| &bookmarks[index]);
    let suggested =
        existing.map_or_else(|| next_number(bookmarks), |existing| existing.name.to_string());
    let is_full = existing.is_none() && bookmarks.len() >= MAX_BOOKMARKS;
    let limit_message = is_full
        .then(|| shared.texts.with(key!("notice-bookmarks"), &[("most", MAX_BOOKMARKS.into())]));
    let onsubmit = {
        let (shared, field, suggested) = (shared.clone(), field.clone(), suggested.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let field = field.cast::<HtmlInputElement>();
            let typed = field.as_ref().map(HtmlInputElement::value).unwrap_or_default();
            let name = if typed.trim().is_empty() { suggested.clone() } else { typed };
            shared.dispatch(BookmarkAction::Add(name));
            NEW_NAME.set("");
            if let Some(field) = field {
                field.set_value("");
            }
            hand_back_keys();
        })
    };
    html! {
        <>
            <form class="panel-row" {onsubmit}>
                <input class="bookmark-name" ref={field} type="text" autocomplete="off"
                    autofocus={props.name_requests > 0} {oninput} maxlength={MAX_NAME_CHARS.to_string()}
                    aria-label={shared.text(key!("bookmark-name"))} placeholder={suggested} />
                <button type="submit" class="button main" disabled={is_full}
                    aria-description={limit_message.clone()} title={limit_message.clone()}>
                    { shared.text(key!("bookmark-add")) }
                </button>
                <span>{ explain::time(&shared.texts, props.now) }</span>
            </form>
            if let Some(limit_message) = limit_message {
                <p class="panel-reason">{ limit_message }</p>
            }
            <p class="panel-reason">
                { shared.text(if bookmarks.is_empty() { key!("bookmark-none") } else { key!("bookmark-keys") }) }
            </p>
            <ol>
                { for bookmarks.iter().enumerate().map(|(index, bookmark)| html! {
                    <BookmarkRow {index} bookmark={bookmark.clone()} is_last={index + 1 == bookmarks.len()}
                        is_current={props.bookmarks.current() == Some(index)} />
                }) }
            </ol>
        </>
    }
}

/// Returns the lowest number that is not yet used as a name.
fn next_number(bookmarks: &[Bookmark]) -> String {
    let is_free = |name: &String| bookmarks.iter().all(|bookmark| *bookmark.name != **name);
    (1..).map(|number: u32| number.to_string()).find(is_free).unwrap_or_default()
}

#[derive(Clone, PartialEq, Properties)]
struct BookmarkRowProps {
    index: usize,
    bookmark: Bookmark,
    is_current: bool,
    is_last: bool,
}

/// Renders a bookmark with a text field in which the user can rename it.
#[component]
fn BookmarkRow(props: &BookmarkRowProps) -> Html {
    let shared = use_shared();
    let BookmarkRowProps { index, ref bookmark, is_current, is_last } = *props;
    let named = |key| shared.texts.with(key, &[("name", bookmark.name.to_string().into())]);
    let titled = |key| shared.texts.with(key, &[("title", bookmark.name.to_string().into())]);
    let onchange = {
        let shared = shared.clone();
        Callback::from(move |event: Event| {
            let field: HtmlInputElement = event.target_unchecked_into();
            shared.dispatch(BookmarkAction::Rename(index, field.value()));
        })
    };
    let number = [("number", (index + 1).into())];
    html! {
        <li class="bookmark" aria-current={is_current.then_some("true")}>
            <Button compact=true icon={Icon::Deliver} name={named(key!("bookmark-go"))}
                onclick={shared.callback(TravelAction::Bookmark(index))} />
            <input class="bookmark-name" type="text" autocomplete="off" value={bookmark.name.to_string()}
                maxlength={MAX_NAME_CHARS.to_string()} {onchange} onkeydown={on_enter(|_| true)}
                aria-label={shared.texts.with(key!("bookmark-rename"), &number)} />
            <Button compact=true icon={Icon::Up} name={titled(key!("plan-earlier"))}
                reason={(index == 0).then(|| shared.text(key!("bookmark-first")))}
                onclick={shared.callback(BookmarkAction::MoveDown(index.saturating_sub(1)))} />
            <Button compact=true icon={Icon::Down} name={titled(key!("plan-later"))}
                reason={is_last.then(|| shared.text(key!("bookmark-last")))}
                onclick={shared.callback(BookmarkAction::MoveDown(index))} />
            <Button compact=true icon={Icon::Cross} name={named(key!("bookmark-remove"))}
                onclick={shared.callback(BookmarkAction::Remove(index))} />
        </li>
    }
}
