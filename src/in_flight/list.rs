//! The list of the messages in flight, in the order of their delivery.

use app_state::{ClockAction, ClusterAction, UiAction};
use cluster::{Cluster, Command, EnvelopeId};
use presenter_protocol::message::MessageRow;
use raft::{Entry, Message};
use text::{Texts, key};
use yew::prelude::*;

use super::items::{overflow_item, row_item, use_marked_row_in_view};
use super::pointing::use_pointing;
use super::rows::ListState;
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::{Shared, use_shared};
use crate::ui::space::use_space;
use crate::ui::toggle::Toggle;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct MessageListProps {
    pub(super) state: ListState,
    pub(super) skips_routine: bool,
}

#[component]
pub(super) fn MessageList(props: &MessageListProps) -> Html {
    let shared = use_shared();
    let messages: Vec<EnvelopeId> = props.state.messages.iter().map(|message| message.id).collect();
    use_pointing();
    let rows = props.state.rows(&shared.texts);
    // The list's height follows that of the inspector, which can change after this render.
    let list = use_node_ref();
    let space = use_space(&list);
    use_marked_row_in_view(&rows, space);
    let names = [key!("flight-deliver-all"), key!("flight-drop-all")].map(|key| shared.text(key));
    html! {
        <section class="flight" aria-label={shared.text(key!("flight-label"))}>
            <div class="flight-top">
                <h2>{ shared.text(key!("flight-title")) }{ " " }<b>{ messages.len() }</b></h2>
                { props.buttons(&shared, &messages, names, false) }
            </div>
            <ol class="flight-rows" ref={list}>
                { rows.iter().map(|row| props.row(&shared, row)).collect::<Html>() }
                { overflow_item(&shared.texts, &rows, messages.len()) }
            </ol>
            <Toggle name={shared.text(key!("flight-skip"))} on={props.skips_routine} action="skip-heartbeats"
                title={shared.text(key!("flight-skip-help"))}
                onclick={shared.callback(ClockAction::SkipRoutine(!props.skips_routine))} />
        </section>
    }
}

impl MessageListProps {
    fn row(&self, shared: &Shared, row: &MessageRow) -> Html {
        let id = EnvelopeId(row.id);
        let envelope = self.state.messages.iter().find(|message| message.id == id);
        let entries: &[Entry] = match envelope.map(|envelope| &envelope.message) {
            Some(Message::AppendEntries(request)) => &request.entries,
            _ => &[],
        };
        let name = |key| shared.texts.with(key, &[("label", row.label().into())]).into();
        let names = [key!("flight-deliver"), key!("flight-drop")].map(name);
        let onselect = shared.callback(UiAction::SelectMessage(Some(id)));
        row_item(row, entries, onselect, self.buttons(shared, &[id], names, true))
    }

    /// Renders the buttons that deliver and drop `messages`, which are one row or the whole list.
    fn buttons(
        &self,
        shared: &Shared,
        messages: &[EnvelopeId],
        [deliver_name, drop_name]: [AttrValue; 2],
        is_row: bool,
    ) -> Html {
        let reason = |command| {
            rejection(&shared.texts, &self.state.cluster, messages, command).map(AttrValue::from)
        };
        let [deliver, drop] = match *messages {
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
