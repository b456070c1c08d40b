//! Renders an in-flight message, as a labeled card, a small dot or a plain speck. A dot that
//! represents several messages shows their number.

use std::rc::Rc;

use app_state::{AppState, UiAction};
use cluster::Envelope;
use explain::MessageLabel;
pub use layout::LabeledMessage;
use layout::{Emphasis, Form, MAX_CARD_ENTRIES};
use raft::{Entry, Message};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::entry::payload_entry;
use crate::ui::names::term_class;
use crate::ui::shared::use_shared;

/// Returns the CSS classes for a request, a positive reply or a negative reply.
pub(crate) fn outcome_class(outcome: Option<bool>) -> Option<&'static str> {
    outcome.map(|is_positive| if is_positive { "reply positive" } else { "reply negative" })
}

/// Returns the messages that get the attention in this state.
#[must_use]
pub fn emphasis(state: &AppState) -> Emphasis {
    let lessons = state.lessons();
    if lessons.is_telling_story() {
        return Emphasis::Symbols;
    }
    let reading = lessons.open_reading().filter(|_| lessons.is_guided());
    reading
        .and_then(|it| it.subject_messages(state.cluster()))
        .map_or(Emphasis::Notable, Emphasis::Only)
}

/// Renders the inside of a card: the RPC's name and, below it, the log entries that the message
/// carries. If the message has no entries, `detail` is shown instead.
pub(crate) fn card_content(
    title: &str,
    detail: &str,
    entries: impl ExactSizeIterator<Item = Html>,
) -> Html {
    let more = entries.len().saturating_sub(MAX_CARD_ENTRIES);
    html! {
        <>
            <b>{ title.to_owned() }</b>
            if entries.len() > 0 {
                <span class="message-entries">
                    { for entries.take(MAX_CARD_ENTRIES) }
                    if more > 0 { { format!("+{more}") } }
                </span>
            } else if !detail.is_empty() {
                <small>{ detail.to_owned() }</small>
            }
        </>
    }
}

/// Properties of [`MessageView`].
#[derive(Clone, PartialEq, Properties)]
pub struct MessageViewProps {
    /// The message.
    pub message: Rc<LabeledMessage>,
    /// The message's shape.
    pub form: Form,
    /// The number of messages that it represents.
    #[prop_or(1)]
    pub count: usize,
    /// Whether those messages have different symbols.
    #[prop_or_default]
    pub is_mixed: bool,
    /// Whether the message is a heartbeat or its reply in an idle cluster.
    #[prop_or_default]
    pub is_idle: bool,
    /// Whether the message is in the background.
    #[prop_or_default]
    pub recedes: bool,
    /// Whether the Step button will deliver this message next.
    #[prop_or_default]
    pub is_next: bool,
    /// Whether the message is selected.
    #[prop_or_default]
    pub is_selected: bool,
    /// Whether the Tab key stops at this message. At most one message is a tab stop, and the
    /// others are reached with the arrow keys.
    #[prop_or_default]
    pub is_tab_stop: bool,
}

/// Renders a message. The [`Painter`](super::paint::Painter) sets its size and position.
#[component]
pub fn MessageView(props: &MessageViewProps) -> Html {
    let shared = use_shared();
    let node = use_node_ref();
    use_effect_with(node.clone(), |node| {
        let node = node.clone();
        move || pass_focus_to_parent(&node)
    });
    let Envelope { id, from, to, ref message, .. } = *props.message.envelope;
    let LabeledMessage { title, symbol, label, .. } = &*props.message;
    let MessageLabel { short, is_positive, label, .. } = label;
    let max_length = match props.form {
        Form::Card => layout::card_cell_length(props.message.entries().len()),
        Form::Dot | Form::Speck => layout::USUAL_LENGTH,
    };
    let cell = |(nth, carried): (usize, &Entry)| {
        let class = classes!(props.message.commits_entry(nth).then_some("committed"));
        payload_entry(&carried.payload, carried.term, max_length, class)
    };
    let is_stack = props.count > 1;
    let (class, content) = match props.form {
        Form::Card => (
            "as-card",
            card_content(title, short, props.message.entries().iter().enumerate().map(cell)),
        ),
        Form::Dot if is_stack => {
            ("as-dot", props.message.stack_text(props.count, props.is_mixed).into())
        }
        Form::Dot => match props.message.dot_entry() {
            Some(entry) => (
                "as-dot with-entry",
                html! { <>{ cell((0, entry)) }if !symbol.is_empty() { <b>{ symbol.clone() }</b> }</> },
            ),
            None => ("as-dot", symbol.clone().into()),
        },
        Form::Speck => ("as-speck", html! {}),
    };
    let is_forced = matches!(message, Message::RequestVote(request) if request.forced);
    // The press selects the message, because it may have moved away by the release. Assistive
    // technology may send only a click.
    let select = shared.callback::<()>(UiAction::SelectMessage(Some(id)));
    html! {
        <article class={classes!("message", class, outcome_class(*is_positive), term_class(message.term()),
                props.is_selected.then_some("selected"), props.recedes.then_some("receding"),
                props.is_idle.then_some("idle"), is_stack.then_some("stack"))}
            ref={node}
            tabindex={if props.is_tab_stop { "0" } else { "-1" }} aria-label={label.clone()}
            data-note={id.0.to_string()} data-kind={message.kind().name()}
            data-from={from.to_string()} data-to={to.to_string()}
            data-term={message.term().to_string()} data-forced={is_forced.then_some("true")}
            data-next={props.is_next.then_some("true")}
            onmousedown={select.reform(|_| ())} onclick={select.reform(|_| ())} onfocus={select.reform(|_| ())}>
            { content }
        </article>
    }
}

/// Keeps the keyboard focus on the stage when the message that has it is removed.
fn pass_focus_to_parent(node: &NodeRef) {
    let focused = node.cast::<Element>().filter(|message| message.matches(":focus") == Ok(true));
    if let Some(parent) = focused.and_then(|message| message.parent_element()) {
        // This fails only for an element that cannot take the focus.
        let _ = parent.unchecked_ref::<HtmlElement>().focus();
    }
}
