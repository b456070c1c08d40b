//! The Bookmarks panel, where the user names points in the simulation's history and returns to
//! them.

use std::rc::Rc;

use app_state::{BranchAction, MAX_NAME_CHARS, TravelAction};
use cluster::history::{Bookmark, Branch, MAX_BOOKMARKS};
use raft::Micros;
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
    pub(super) branch: Rc<Branch>,
    /// The current position in the history, counted in steps from the start.
    pub(super) position: u64,
    /// The current virtual time.
    pub(super) now: Micros,
}

/// Renders the list of bookmarks and a form for bookmarking the current position.
#[component]
pub(super) fn Bookmarks(props: &BookmarksProps) -> Html {
    let shared = use_shared();
    let field = use_node_ref();
    let oninput = use_kept_input(&field, NEW_NAME);
    let bookmarks = props.branch.bookmarks();
    let existing = bookmarks.iter().find(|bookmark| bookmark.position == props.position);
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
            shared.dispatch(BranchAction::Bookmark(name));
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
                    autofocus=true {oninput} maxlength={MAX_NAME_CHARS.to_string()}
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
            if bookmarks.is_empty() {
                <p class="panel-reason">{ shared.text(key!("bookmark-none")) }</p>
            }
            <ul>
                { for bookmarks.iter().map(|bookmark| html! {
                    <BookmarkRow key={bookmark.position} bookmark={bookmark.clone()} />
                }) }
            </ul>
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
    bookmark: Bookmark,
}

/// Renders a bookmark with a text field in which the user can rename it.
#[component]
fn BookmarkRow(props: &BookmarkRowProps) -> Html {
    let shared = use_shared();
    let Bookmark { position, at, ref name } = props.bookmark;
    let name_arg = || [("name", name.to_string().into())];
    let onchange = {
        let shared = shared.clone();
        Callback::from(move |event: Event| {
            let field: HtmlInputElement = event.target_unchecked_into();
            shared.dispatch(BranchAction::RenameBookmark(position, field.value()));
        })
    };
    html! {
        <li class="bookmark">
            <input class="bookmark-name" type="text" autocomplete="off" value={name.to_string()}
                maxlength={MAX_NAME_CHARS.to_string()} {onchange} onkeydown={on_enter(|_| true)}
                aria-label={shared.texts.with(key!("bookmark-rename"), &[("time", explain::time(&shared.texts, at).into())])} />
            <span class="bookmark-time">{ explain::time(&shared.texts, at) }</span>
            <Button compact=true icon={Icon::Deliver}
                name={shared.texts.with(key!("bookmark-go"), &name_arg())}
                onclick={shared.callback(TravelAction::Seek(position))} />
            <Button compact=true icon={Icon::Cross}
                name={shared.texts.with(key!("bookmark-remove"), &name_arg())}
                onclick={shared.callback(BranchAction::RemoveBookmark(position))} />
        </li>
    }
}
