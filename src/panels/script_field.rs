//! The field of the Share panel in which the user types or corrects a script.

use std::rc::Rc;

use app_state::{Notice, Program, RunAction};
use text::key;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::status::notice::notice_text;
use crate::ui::button::Button;
use crate::ui::field::keep_keys;
use crate::ui::kept_text::KeptText;
use crate::ui::shared::use_shared;

/// The text that has been typed but not run.
const DRAFT: KeptText = KeptText("raft-workshop-typed-script");

/// The script that was loaded when the field was last filled.
const DRAFT_BASE: KeptText = KeptText("raft-workshop-typed-over");

/// The draft that a newer script has replaced in the field.
const OLDER_DRAFT: KeptText = KeptText("raft-workshop-older-script");

/// The text that was last run from the field.
const LAST_RUN: KeptText = KeptText("raft-workshop-run-script");

#[derive(Clone, PartialEq, Properties)]
pub(super) struct ScriptFieldProps {
    /// The source of the loaded script.
    pub(super) loaded: Option<Rc<str>>,
}

/// Renders the field. It starts with the draft, or else with the loaded script, or else with the
/// script that it ran last. A script that is newer than the draft comes first, and a button then
/// restores the draft.
#[component]
pub(super) fn ScriptField(props: &ScriptFieldProps) -> Html {
    let shared = use_shared();
    let node = use_node_ref();
    let error = use_state_eq(|| None::<(Notice, String)>);
    let starts_open = use_state_eq(|| false);
    let older_draft = use_state_eq(|| None::<String>);
    {
        let (node, starts_open, older_draft) =
            (node.clone(), starts_open.setter(), older_draft.setter());
        use_effect_with(props.loaded.clone(), move |loaded| {
            let text = current_draft(loaded.as_deref()).or(loaded.as_deref().map(String::from));
            older_draft.set(OLDER_DRAFT.get());
            starts_open.set(text.is_some());
            if let Some(field) = node.cast::<HtmlTextAreaElement>() {
                field.set_value(&text.or_else(|| LAST_RUN.get()).unwrap_or_default());
            }
        });
    }
    let restore = {
        let (node, draft) = (node.clone(), older_draft.clone());
        Callback::from(move |_| {
            if let Some((field, text)) = node.cast::<HtmlTextAreaElement>().zip(draft.as_ref()) {
                field.set_value(text);
                OLDER_DRAFT.set(&DRAFT.get().unwrap_or_default());
                DRAFT.set(text);
            }
            draft.set(OLDER_DRAFT.get());
        })
    };
    let oninput = |event: InputEvent| {
        DRAFT.set(&event.target_unchecked_into::<HtmlTextAreaElement>().value());
    };
    let play = {
        let (shared, node, error) = (shared.clone(), node.clone(), error.setter());
        Callback::from(move |_| {
            let text = node.cast::<HtmlTextAreaElement>().map_or_default(|it| it.value());
            match checked(&text) {
                Ok(program) => {
                    LAST_RUN.set(&text);
                    DRAFT.set("");
                    error.set(None);
                    shared.dispatch(RunAction::PlayScript(program));
                }
                Err(cause) => {
                    let line = Program::source_line(&text, cause.line).unwrap_or_default();
                    error.set(Some((Notice::Script(cause), line.to_owned())));
                    keep_keys(&node);
                }
            }
        })
    };
    html! {
        <details class="share-script" open={*starts_open}>
            <summary>{ shared.text(key!("share-paste")) }</summary>
            <textarea ref={node} class="script" rows="6" spellcheck="false" {oninput}
                aria-label={shared.text(key!("share-script"))} aria-invalid={error.as_ref().map(|_| "true")}
                placeholder={"cluster 3\nuntil leader\nrequest \"x\""} />
            <p class="mistake" role="alert">{ error.as_ref().map(|it| notice_text(&shared.texts, &it.0)) }</p>
            if let Some((_, line)) = &*error {
                <p><code class="script-line">{ line.clone() }</code></p>
            }
            <Button name={shared.text(key!("share-play"))} onclick={play} />
            if older_draft.is_some() { <Button name={shared.text(key!("share-draft"))} onclick={restore} /> }
        </details>
    }
}

/// Returns the draft, unless `loaded` is newer. The draft then moves to [`OLDER_DRAFT`].
fn current_draft(loaded: Option<&str>) -> Option<String> {
    let is_newer = loaded.is_some() && loaded != DRAFT_BASE.get().as_deref();
    DRAFT_BASE.set(loaded.unwrap_or_default());
    if let Some(draft) = DRAFT.get().filter(|_| is_newer) {
        OLDER_DRAFT.set(&draft);
        DRAFT.set("");
    }
    DRAFT.get()
}

/// Parses a script and tries its setup, so that an error is shown beside the text that caused it.
fn checked(text: &str) -> Result<Program, script::Error> {
    // Text that was copied from a file may still have its byte order mark.
    let program = Program::new(text.trim_start_matches('\u{feff}'))?;
    program.clone().run_setup().map(|_| program)
}
