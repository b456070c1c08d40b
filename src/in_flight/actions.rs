//! The selected message's Deliver, Drop and Duplicate buttons.

use std::rc::Rc;

use app_state::ClusterAction;
use cluster::{Cluster, Command, EnvelopeId};
use text::key;
use yew::prelude::*;

use crate::ui::button::Button;
use crate::ui::shared::use_shared;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct MessageActionsProps {
    pub(super) cluster: Rc<Cluster>,
    pub(super) message: EnvelopeId,
}

#[component]
pub(super) fn MessageActions(props: &MessageActionsProps) -> Html {
    let shared = use_shared();
    let id = props.message;
    let route = props.cluster.network().envelope(id).map(|it| format!("{}→{}", it.from, it.to));
    let reason = |command: Command| {
        let rejection = props.cluster.check(&command).err()?;
        Some(AttrValue::from(explain::rejection(&shared.texts, &rejection)))
    };
    html! {
        <div class="message-actions" role="group" aria-label={shared.text(key!("flight-selected"))}>
            <b>{ route }</b>
            <Button class="main" name={shared.text(key!("message-deliver"))} key_name="Enter" action="deliver"
                reason={reason(Command::Deliver(id))} onclick={shared.callback(ClusterAction::Deliver(id))} />
            <Button class="main" name={shared.text(key!("message-drop"))} key_name="Delete" action="drop"
                reason={reason(Command::Drop(id))}
                onclick={shared.callback(ClusterAction::Execute(Command::Drop(id)))} />
            <Button class="main" name={shared.text(key!("message-duplicate"))} key_name="Z" action="duplicate"
                reason={reason(Command::Duplicate(id))}
                onclick={shared.callback(ClusterAction::Execute(Command::Duplicate(id)))} />
        </div>
    }
}
