//! Saves all of a learner's progress to a file and opens it again, and warns if the browser cannot
//! store it.

use std::cell::RefCell;

use app_state::{Notice, UiAction};
use saved_work::Homework;
use script::Sentence;
use share::file::FileError;
use text::key;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::status::notice::notice_text;
use crate::trace_viewer::files::{chosen_files, open_progress};
use crate::ui::button::Button;
use crate::ui::close_warning::use_close_warning;
use crate::ui::download;
use crate::ui::presenter::PresenterState;
use crate::ui::shared::{Shared, use_shared};
use crate::ui::storage::homework;

const FILE_NAME: &str = "raft-progress.json";

thread_local! {
    /// The file that this tab has saved last.
    static SAVED_FILE: RefCell<String> = const { RefCell::new(String::new()) };
}

/// Renders the buttons that save and open a progress file.
#[component]
pub(super) fn ProgressFile() -> Html {
    let shared = use_shared();
    let (field, outcome) = (use_node_ref(), use_state_eq(|| None::<Notice>));
    let onopen = {
        let field = field.clone();
        move |_: MouseEvent| field.cast::<HtmlInputElement>().iter().for_each(|field| field.click())
    };
    let onchange = {
        let outcome = outcome.setter();
        move |event: Event| {
            let Some(file) = chosen_files(&event).pop() else { return };
            // Clear the value, so that the same file can be chosen again.
            event.target_unchecked_into::<HtmlInputElement>().set_value("");
            let outcome = outcome.clone();
            spawn_local(async move { outcome.set(Some(open_progress(&file).await)) });
        }
    };
    html! {
        <div class="progress-file">
            <p>{ shared.text(key!("progress-help")) }</p>
            { save_button(&shared) }
            <Button name={shared.text(key!("progress-open"))} onclick={onopen} />
            <input ref={field} type="file" hidden=true aria-label={shared.text(key!("progress-file"))} {onchange} />
            if let Some(notice) = &*outcome { <p role="alert"><b>{ notice_text(&shared.texts, notice) }</b></p> }
        </div>
    }
}

fn save_button(shared: &Shared) -> Html {
    let name = shared.text(key!("progress-save"));
    let shared = shared.clone();
    let onclick = move |_: MouseEvent| {
        let file = homework::read(Homework::to_file);
        if download::save_text(&file, "application/json", FILE_NAME).is_err() {
            let message = Sentence::of(key!("share-not-saved"));
            let error = FileError { path: FILE_NAME.to_owned(), message };
            return shared.dispatch(UiAction::Notify(Notice::File(error)));
        }
        SAVED_FILE.set(file);
    };
    html! { <Button {name} {onclick} /> }
}

/// Renders a warning for as long as closing the tab would lose progress. An audience does not see it.
#[component]
pub(crate) fn UnsavedWarning() -> Html {
    let shared = use_shared();
    let presenter = use_context::<Option<PresenterState>>().flatten();
    use_effect_with((), |()| {
        // There may be room by now for what did not fit before a reload.
        if homework::read(Homework::has_unsaved) {
            homework::change(Homework::retry);
        }
    });
    let revision = homework::use_revision();
    let has_unsaved =
        use_memo(revision, |&revision| revision > 0 && homework::read(Homework::has_unsaved));
    use_close_warning(*has_unsaved, || {
        SAVED_FILE.with_borrow(|file| *file != homework::read(Homework::to_file))
    });
    if !*has_unsaved || presenter.is_some_and(|presenter| presenter.is_projected) {
        return html! {};
    }
    let warning = |class| {
        html! {
            <div class={classes!("deferred", class)} role="alert">
                <p>{ shared.text(key!("progress-unsaved")) }</p>
                { save_button(&shared) }
            </div>
        }
    };
    // The trace viewer covers the page and makes it inert. The second copy is displayed only then.
    let body = web_sys::window().and_then(|window| window.document()?.body());
    html! {
        <>
            { warning("unsaved") }
            { body.map(|body| create_portal(warning("unsaved-in-viewer"), body.into())) }
        </>
    }
}
