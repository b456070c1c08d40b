//! The list of the messages in flight, in the order of their delivery.

use std::rc::Rc;

use app_state::{ClockAction, ClusterAction, UiAction};
use cluster::{Cluster, Command, Envelope, EnvelopeId};
use explain::MessageLabel;
use layout::Weight;
use raft::{Entry, Message, ServerSet};
use text::{Texts, key};
use yew::prelude::*;

use super::pointing::{reveal_row, use_pointing};
use super::rows::{Row, rows};
use crate::stage::entry::payload_entry;
use crate::stage::message::{card_content, outcome_class};
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::{Shared, use_shared};
use crate::ui::space::use_space;
use crate::ui::toggle::Toggle;

/// The maximum number of rows. Deliver all and Drop all cover the other messages too.
const MAX_ROWS: usize = 80;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct MessageListProps {
    pub(super) cluster: Rc<Cluster>,
    pub(super) messages: Vec<Rc<Envelope>>,
    pub(super) selected: Option<EnvelopeId>,
    /// The message that Step delivers.
    pub(super) next: Option<EnvelopeId>,
    /// The servers that the user plays, whose responses the list must not predict.
    pub(super) seats: ServerSet,
    pub(super) skips_routine: bool,
}

#[component]
pub(super) fn MessageList(props: &MessageListProps) -> Html {
    let shared = use_shared();
    let messages = &props.messages;
    use_pointing();
    let marked = props.selected.or(props.next);
    let rows = rows(&props.cluster, messages, marked);
    let marked_row = rows.iter().position(|row| Some(row.message.id) == marked);
    // The list's height follows that of the inspector, which can change after this render.
    let list = use_node_ref();
    let space = use_space(&list);
    use_effect_with((marked, marked_row, space), |(marked, ..)| {
        marked.and_then(reveal_row);
    });
    let weights = layout::weights(&props.cluster, props.seats);
    let is_routine = |row: &Row<'_>| {
        let mut weighed = props.cluster.network().envelopes().iter().zip(&weights);
        weighed
            .all(|(message, weight)| *weight == Weight::Routine || !row.ids.contains(&message.id))
    };
    let (mut shown, mut hidden) = (Vec::new(), 0_usize);
    for (nth, row) in rows.iter().enumerate() {
        if nth < MAX_ROWS || marked_row == Some(nth) {
            shown.push(props.row(&shared, row, marked_row != Some(nth) && is_routine(row)));
        } else {
            hidden += row.ids.len();
        }
    }
    let names = [key!("flight-deliver-all"), key!("flight-drop-all")].map(|key| shared.text(key));
    html! {
        <section class="flight" aria-label={shared.text(key!("flight-label"))}>
            <div class="flight-top">
                <h2>{ shared.text(key!("flight-title")) }{ " " }<b>{ messages.len() }</b></h2>
                { props.buttons(&shared, messages, names, false) }
            </div>
            <ol class="flight-rows" ref={list}>
                { Html::from_iter(shown) }
                if hidden > 0 {
                    <li>{ shared.texts.with(key!("overflow-messages"), &[("count", hidden.into())]) }</li>
                }
            </ol>
            <Toggle name={shared.text(key!("flight-skip"))} on={props.skips_routine} action="skip-heartbeats"
                title={shared.text(key!("flight-skip-help"))}
                onclick={shared.callback(ClockAction::SkipRoutine(!props.skips_routine))} />
        </section>
    }
}

impl MessageListProps {
    fn row(&self, shared: &Shared, row: &Row<'_>, is_routine: bool) -> Html {
        let message = row.message;
        let ids: Vec<String> = row.ids.iter().map(|id| id.0.to_string()).collect();
        let (texts, id) = (&*shared.texts, message.id);
        let label = short_label(texts, message);
        let (is_next, is_selected) = (self.next == Some(id), self.selected == Some(id));
        let name = |key| texts.with(key, &[("label", label.as_str().into())]).into();
        html! {
            <li key={row.ids[row.ids.len() - 1].0} class={classes!(is_next.then_some("next"), is_selected.then_some("chosen"), is_routine.then_some("routine"))}
                data-message-row={id.0.to_string()} data-message-ids={ids.join(" ")}>
                <button type="button" class="flight-select" title={label.clone()}
                    aria-pressed={is_selected.to_string()}
                    onclick={shared.callback(UiAction::SelectMessage(Some(id)))}>{ Self::content(texts, row) }</button>
                { self.buttons(shared, std::slice::from_ref(message), [key!("flight-deliver"), key!("flight-drop")].map(name), true) }
            </li>
        }
    }

    fn content(texts: &Texts, row: &Row<'_>) -> Html {
        let (envelope, tag) = (row.message, row.tag);
        let MessageLabel { title, short, is_positive, .. } =
            explain::message_label(texts, envelope);
        let entries: &[Entry] = match &envelope.message {
            Message::AppendEntries(request) => &request.entries,
            _ => &[],
        };
        let cell = |entry: &Entry| payload_entry(&entry.payload, entry.term, classes!());
        html! {
            <>
                <b>{ format!("{}→{}", envelope.from, envelope.to) }</b>
                <span class={classes!("flight-load", outcome_class(is_positive), tag.map(|_| "tagged"))}>
                    { card_content(&title, &short, entries.iter().map(cell)) }
                </span>
                if row.ids.len() > 1 { <b>{ format!("×{}", row.ids.len()) }</b> }
                if let Some(key) = tag { <em>{ texts.with(key, &[("server", envelope.to.into())]) }</em> }
            </>
        }
    }

    /// Renders the buttons that deliver and drop `messages`, which are one row or the whole list.
    fn buttons(
        &self,
        shared: &Shared,
        messages: &[Rc<Envelope>],
        [deliver_name, drop_name]: [AttrValue; 2],
        is_row: bool,
    ) -> Html {
        let ids: Vec<EnvelopeId> = messages.iter().map(|it| it.id).collect();
        let reason =
            |command| rejection(&shared.texts, &self.cluster, &ids, command).map(AttrValue::from);
        let [deliver, drop] = match ids[..] {
            [one] if is_row => [ClusterAction::Deliver(one), ClusterAction::DropEach(vec![one])],
            _ => [ClusterAction::DeliverAll, ClusterAction::DropAll],
        };
        html! {
            <>
                <Button name={deliver_name} icon={Icon::Deliver} compact={is_row} action={(!is_row).then_some("deliver-all")}
                    reason={reason(Command::Deliver)} onclick={shared.callback(deliver)} />
                <Button name={drop_name} icon={Icon::Cross} compact={is_row} action={(!is_row).then_some("drop-all")}
                    reason={reason(Command::Drop)} onclick={shared.callback(drop)} />
            </>
        }
    }
}

/// Returns the reason why `command` applies to none of the messages, which are in delivery order.
fn rejection(
    texts: &Texts,
    cluster: &Cluster,
    messages: &[EnvelopeId],
    command: fn(EnvelopeId) -> Command,
) -> Option<String> {
    match messages.first() {
        Some(first) => Some(explain::rejection(texts, &cluster.check(&command(*first)).err()?)),
        None => Some(texts.get(key!("flight-none"))),
    }
}

/// Names a message by its link, its kind and what it carries.
pub(crate) fn short_label(texts: &Texts, envelope: &Envelope) -> String {
    let MessageLabel { title, short, .. } = explain::message_label(texts, envelope);
    let separator = if short.is_empty() { "" } else { " · " };
    format!("{}→{} {title}{separator}{short}", envelope.from, envelope.to)
}
