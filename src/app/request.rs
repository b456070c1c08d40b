//! The Client request button and the field for its value.

use app_state::{AppState, ClusterAction, Notice, UiAction, parse_typed_value};
use text::key;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::status::notice::NOTICE;
use crate::ui::button::Button;
use crate::ui::draft::use_draft;
use crate::ui::field::{hand_back_keys, keep_keys, leave_request_field, on_enter};
use crate::ui::shared::{Shared, use_shared};

/// What the field shows.
#[derive(Clone, PartialEq)]
pub(super) struct Field {
    /// The text that the user has typed.
    typed: String,
    /// The default value, which is sent if the field is empty.
    next_letter: String,
    /// Whether a notice is shown. Typing dismisses it.
    has_notice: bool,
    /// Whether that notice rejects the text. Leaving the field then dismisses it too.
    is_rejected: bool,
    /// The open lesson's ID and page index.
    lesson_page: Option<(String, usize)>,
}

impl Field {
    pub(super) fn of(state: &AppState) -> Self {
        let (ui, reading) = (state.ui(), state.lessons().open_reading());
        Self {
            typed: ui.typed_value().to_owned(),
            next_letter: ui.next_letter(),
            has_notice: ui.notice().is_some(),
            is_rejected: ui.notice().is_some_and(Notice::is_about_value),
            lesson_page: reading.map(|reading| (reading.lesson().slug.clone(), reading.page())),
        }
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct RequestProps {
    pub(super) field: Field,
    /// The reason why the button is disabled.
    pub(super) reason: Option<AttrValue>,
}

/// Renders the field and its button. The stylesheets never hide a field with invalid text.
#[component]
pub(super) fn Request(props: &RequestProps) -> Html {
    let shared = use_shared();
    let node = use_node_ref();
    let Field { ref typed, ref next_letter, has_notice, is_rejected, ref lesson_page } =
        props.field;
    let value = use_draft(shared.draft(), typed);
    // A server's own button and the shortcut send the text too, so the focus follows the notice.
    use_effect_with((node.clone(), is_rejected), |(node, is_rejected)| {
        if *is_rejected {
            keep_keys(node);
        }
    });
    // A new page may put its own value into the field, and the arrows must go on through the lesson.
    use_effect_with(lesson_page.clone(), |_| leave_request_field());
    let is_invalid = parse_typed_value(&value).is_err();
    let onblur = is_rejected.then(|| {
        let shared = shared.clone();
        Callback::from(move |event: FocusEvent| {
            let field: HtmlInputElement = event.target_unchecked_into();
            shared.dispatch(UiAction::SetRequestValue(field.value()));
        })
    });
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
        let shared = shared.clone();
        on_enter(move |field| send(&shared, field))
    };
    let onclick = {
        let (shared, node) = (shared.clone(), node.clone());
        Callback::from(move |_: MouseEvent| {
            if node.cast().is_some_and(|field| send(&shared, &field)) {
                hand_back_keys();
            }
        })
    };
    let style = format!("--request--length: {}", layout::text_length(&value));
    html! {
        <span class="request" onmousedown={keep_focus_until_sent}>
            <input class="request-value" type="text" autocomplete="off" autocapitalize="off" spellcheck="false"
                aria-label={shared.text(key!("request-value"))}
                aria-invalid={is_invalid.then_some("true")}
                aria-describedby={is_rejected.then_some(NOTICE)}
                data-keeps-focus="" ref={node} {style} {value} placeholder={next_letter.clone()}
                {oninput} {onkeydown} {onblur} />
            <Button name={shared.text(key!("button-request"))} key_name="R" action="request"
                reason={props.reason.clone()} {onclick} />
        </span>
    }
}

/// Sends the field's text, and returns whether it is valid.
fn send(shared: &Shared, field: &HtmlInputElement) -> bool {
    let is_valid = parse_typed_value(&field.value()).is_ok();
    shared.dispatch(ClusterAction::Request(None));
    // On a busy page, the next letter can arrive before the render that empties the field.
    if let Some(text) = shared.draft().committed() {
        field.set_value(&text);
    }
    is_valid
}

/// Leaves the focus in the field while the button is pressed. On a phone, the toolbar would otherwise
/// be rearranged before the release.
fn keep_focus_until_sent(event: MouseEvent) {
    if event.target_dyn_into::<HtmlInputElement>().is_none() {
        event.prevent_default();
        event.stop_propagation();
    }
}
