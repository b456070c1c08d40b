//! The Client request button and the field for its value.

use app_state::{AppState, ClusterAction, Notice, UiAction, parse_typed_value};
use text::key;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::status::notice::NOTICE;
use crate::ui::button::Button;
use crate::ui::draft::use_draft;
use crate::ui::shared::use_shared;

/// What the field shows.
#[derive(Clone, PartialEq)]
pub(super) struct Field {
    /// The text that the user has typed.
    typed: String,
    /// The default value, which is sent if the field is empty.
    next_letter: String,
    /// Whether a notice is shown. Typing dismisses it.
    has_notice: bool,
    /// Whether that notice refuses the text.
    is_refused: bool,
}

impl Field {
    pub(super) fn of(state: &AppState) -> Self {
        let ui = state.ui();
        Self {
            typed: ui.typed_value().to_owned(),
            next_letter: ui.next_letter(),
            has_notice: ui.notice().is_some(),
            is_refused: ui.notice().is_some_and(Notice::is_about_value),
        }
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct RequestProps {
    pub(super) field: Field,
    /// The reason why the button is disabled.
    pub(super) reason: Option<AttrValue>,
}

/// Renders the field and its button. Sending a valid text gives the keyboard back to the page's
/// shortcuts, and an invalid one keeps it. The stylesheets never hide a field with invalid text.
#[component]
pub(super) fn Request(props: &RequestProps) -> Html {
    let shared = use_shared();
    let node = use_node_ref();
    let Field { ref typed, ref next_letter, has_notice, is_refused } = props.field;
    let value = use_draft(shared.draft(), typed);
    // A server's own button and the shortcut send the text too.
    use_effect_with((node.clone(), is_refused), |(node, is_refused)| {
        if *is_refused {
            set_focus(node, true);
        }
    });
    let send = {
        let (shared, node) = (shared.clone(), node.clone());
        Callback::from(move |()| {
            let text = node.cast::<HtmlInputElement>().map(|field| field.value());
            set_focus(&node, parse_typed_value(&text.unwrap_or_default()).is_err());
            shared.dispatch(ClusterAction::Request(None));
        })
    };
    let oninput = {
        let shared = shared.clone();
        Callback::from(move |event: InputEvent| {
            let field: HtmlInputElement = event.target_unchecked_into();
            if has_notice {
                shared.dispatch(UiAction::SetRequestValue(field.value()));
            } else {
                shared.draft().set(field.value());
            }
        })
    };
    let onkeydown = {
        let (send, node) = (send.clone(), node.clone());
        Callback::from(move |event: KeyboardEvent| match event.key().as_str() {
            "Enter" => send.emit(()),
            "Escape" => set_focus(&node, false),
            _ => {}
        })
    };
    let style = format!("--request--length: {}", layout::text_length(&value));
    let is_invalid = parse_typed_value(&value).is_err();
    html! {
        <span class="request">
            <input class="request-value" type="text" autocomplete="off" autocapitalize="off" spellcheck="false"
                aria-label={shared.text(key!("request-value"))}
                aria-invalid={is_invalid.then_some("true")}
                aria-describedby={is_refused.then_some(NOTICE)}
                ref={node} {style} {value} placeholder={next_letter.clone()}
                {oninput} {onkeydown} />
            <Button name={shared.text(key!("button-request"))} key_name="R" action="request"
                reason={props.reason.clone()} onclick={send.reform(|_| ())} />
        </span>
    }
}

fn set_focus(field: &NodeRef, has_focus: bool) {
    if let Some(field) = field.cast::<HtmlInputElement>() {
        // Both fail only for an element that cannot take the focus.
        let _ = if has_focus { field.focus() } else { field.blur() };
    }
}
