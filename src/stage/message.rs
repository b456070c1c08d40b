//! Renders an in-flight message, either as a labeled card or as a small dot.

use std::rc::Rc;

use app_state::{ClusterAction, UiAction};
use cluster::{Command, Envelope, Origin};
use explain::MessageLabel;
use layout::Form;
use raft::{AppendEntries, Entry, Message};
use text::{Texts, key, letters};
use yew::prelude::*;

use super::entry::{entry, short_value};
use crate::ui::button::Button;
use crate::ui::names::term_class;
use crate::ui::shared::use_shared;

/// The maximum number of log entries shown on a message's card.
const MAX_ENTRIES: usize = 3;

/// The symbol for a heartbeat. The variation selector prevents emoji rendering.
pub(super) const HEARTBEAT: &str = "♥\u{fe0e}";

/// A message and its localized labels, cached so that they are formatted only once.
#[derive(PartialEq, Debug)]
pub struct LabeledMessage {
    /// The message.
    pub envelope: Rc<Envelope>,
    /// Its labels.
    pub label: MessageLabel,
}

impl LabeledMessage {
    /// Formats a message's labels.
    #[must_use]
    pub fn new(texts: &Texts, envelope: &Rc<Envelope>) -> Self {
        Self { envelope: envelope.clone(), label: explain::message_label(texts, envelope) }
    }

    /// Estimates the size of the card, in em.
    #[must_use]
    pub fn size(&self) -> (f64, f64) {
        let MessageLabel { title, short, .. } = &self.label;
        let entries = self.entries().len().min(MAX_ENTRIES + 1) as f64;
        let second_line_width =
            if entries > 0.0 { entries * 1.7 } else { letters(short) as f64 * 0.41 };
        let height = match () {
            () if entries > 0.0 => 3.2,
            () if short.is_empty() => 1.7,
            () => 2.6,
        };
        (second_line_width.max(letters(title) as f64 * 0.5) + 1.3, height)
    }

    fn entries(&self) -> &[Entry] {
        match &self.envelope.message {
            Message::AppendEntries(AppendEntries { entries, .. }) => entries,
            _ => &[],
        }
    }
}

/// Returns the CSS classes for a request, a positive reply or a negative reply.
#[must_use]
pub fn outcome_class(outcome: Option<bool>) -> Option<&'static str> {
    outcome.map(|is_positive| if is_positive { "reply positive" } else { "reply negative" })
}

/// Renders the inside of a card: the RPC's name and, below it, the log entries that the message
/// carries. If the message has no entries, `detail` is shown instead.
pub fn card_content(
    title: &str,
    detail: &str,
    entries: impl ExactSizeIterator<Item = Html>,
) -> Html {
    let more = entries.len().saturating_sub(MAX_ENTRIES);
    html! {
        <>
            <b>{ title.to_owned() }</b>
            if entries.len() > 0 {
                <span class="message-entries">
                    { for entries.take(MAX_ENTRIES) }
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
    /// The message's shape, or `None` if the message moves too fast for any text to be readable.
    pub form: Option<Form>,
    /// Whether the Step button will deliver this message next.
    #[prop_or_default]
    pub is_next: bool,
    /// Whether the message is selected.
    #[prop_or_default]
    pub is_selected: bool,
    /// Whether the Tab key stops at this message. Only one message is a tab stop, and the others
    /// are reached with the arrow keys.
    #[prop_or_default]
    pub is_tab_stop: bool,
    /// Whether the message has to wait before it can be delivered.
    #[prop_or_default]
    pub is_waiting: bool,
    /// Whether to show the Deliver, Drop and Duplicate buttons.
    #[prop_or_default]
    pub has_actions: bool,
    /// The reason why the message cannot be delivered, if there is one.
    #[prop_or_default]
    pub deliver_rejection: Option<AttrValue>,
    /// The CSS classes that shift the message's buttons away from a nearby edge of the stage, so
    /// that they stay visible.
    #[prop_or_default]
    pub edge_classes: Classes,
}

/// Renders a message. Its position is set in every frame by the [`Painter`](super::paint::Painter).
#[component]
pub fn MessageView(props: &MessageViewProps) -> Html {
    let shared = use_shared();
    let Envelope { id, from, to, ref message, origin, .. } = *props.message.envelope;
    let MessageLabel { title, short, is_positive, label, .. } = &props.message.label;
    let entries = props.message.entries();
    let (class, content) = match props.form {
        Some(Form::Card) => {
            let cell = |it: &Entry| entry(&short_value(&it.payload), Some(it.term), classes!());
            ("as-card", card_content(title, short, entries.iter().map(cell)))
        }
        Some(Form::Dot) if matches!(message, Message::AppendEntries(_)) && entries.is_empty() => {
            ("as-dot", HEARTBEAT.into())
        }
        Some(Form::Dot) => ("as-dot", explain::short_name(message.kind(), *is_positive).into()),
        None => ("as-speck", html! {}),
    };
    let tag = match () {
        () if props.is_next => Some(key!("message-next")),
        () if props.form != Some(Form::Card) => None,
        () if props.is_waiting => Some(key!("message-waiting")),
        () => matches!(origin, Origin::CopyOf(_)).then_some(key!("message-copy")),
    };
    let is_forced = matches!(message, Message::RequestVote(request) if request.forced);
    let select = shared.callback::<()>(UiAction::SelectMessage(Some(id)));
    html! {
        <article class={classes!("message", class, outcome_class(*is_positive), term_class(message.term()),
                props.is_selected.then_some("selected"), props.edge_classes.clone())}
            tabindex={if props.is_tab_stop { "0" } else { "-1" }} aria-label={label.clone()}
            data-note={id.0.to_string()} data-kind={message.kind().name()}
            data-from={from.to_string()} data-to={to.to_string()}
            data-term={message.term().to_string()} data-forced={is_forced.then_some("true")}
            data-next={props.is_next.then_some("true")}
            onclick={select.reform(|_| ())} onfocus={select.reform(|_| ())}>
            { content }
            if let Some(tag) = tag { <span class="message-tag">{ shared.text(tag) }</span> }
            if props.has_actions {
                <span class="message-actions" onclick={|event: MouseEvent| event.stop_propagation()}>
                    <Button name={shared.text(key!("note-deliver"))} key_name="Enter" action="deliver"
                        reason={props.deliver_rejection.clone()} onclick={shared.callback(ClusterAction::Deliver(id))} />
                    <Button name={shared.text(key!("note-drop"))} key_name="Delete" action="drop"
                        onclick={shared.callback(ClusterAction::Execute(Command::Drop(id)))} />
                    <Button name={shared.text(key!("note-duplicate"))} key_name="Z" action="duplicate"
                        onclick={shared.callback(ClusterAction::Execute(Command::Duplicate(id)))} />
                </span>
            }
        </article>
    }
}
