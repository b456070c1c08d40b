//! The box that represents the clients. It sits in a corner of the cluster drawing and lists the
//! pending requests and the latest reply.

use std::rc::Rc;

use app_state::{Panel, UiAction};
use explain::Values;
use layout::{ClientActivity, ClientRpc, Layout};
use raft::{ServerId, Value};
use text::{Texts, key};
use yew::prelude::*;

use crate::ui::icon::Icon;
use crate::ui::shared::use_shared;

/// The maximum number of pending requests that are listed.
pub(super) const MAX_LISTED: usize = 2;

/// The number of characters of a read's result that fit in the label.
const MAX_RESULT_LENGTH: usize = 18;

/// Properties of [`Client`].
#[derive(Clone, PartialEq, Properties)]
pub struct ClientProps {
    /// The latest request or reply.
    pub latest: Option<ClientActivity>,
    /// The oldest pending requests. Each is a pair of the server that holds it, if any, and the
    /// value to append. The value is `None` for a read.
    pub pending: Vec<(Option<ServerId>, Option<Value>)>,
    /// The total number of pending requests.
    pub pending_count: usize,
    /// The arrangement of the servers.
    pub layout: Rc<Layout>,
}

/// Renders the clients' box. A new request or reply appears as a label that moves between the box
/// and the server.
#[component]
pub fn Client(props: &ClientProps) -> Html {
    let shared = use_shared();
    let texts = &*shared.texts;
    let pending = |(server, value): &(Option<ServerId>, Option<Value>)| {
        let key = match (server, value) {
            (Some(_), Some(_)) => key!("client-pending"),
            (Some(_), None) => key!("client-pending-read"),
            (None, Some(_)) => key!("client-will-retry"),
            (None, None) => key!("client-will-retry-read"),
        };
        let server = server.map_or_default(|server| server.to_string());
        let value = value.map_or_default(|value| value.to_string());
        let args = [("server", server.into()), ("value", value.into())];
        html! { <li class="client-pending">{ texts.with(key, &args) }</li> }
    };
    let more = props.pending_count - props.pending.len();
    let reply = props.latest.as_ref().filter(|event| event.message.is_reply());
    html! {
        <>
            <section class="client" aria-label={shared.text(key!("client-label"))}
                data-client="" data-waiting={props.pending_count.to_string()}>
                <ul>
                    <li class="client-name">{ Icon::Person.draw() }<b>{ shared.text(key!("client-name")) }</b></li>
                    { for props.pending.iter().map(pending) }
                    if more > 0 { <li class="client-pending client-more">{ format!("+{more}") }</li> }
                    if let Some(reply) = reply {
                        <li key={format!("{}-{}", reply.key.0, reply.key.1)}
                            class={classes!("client-reply", reply.is_new.then_some("arriving"))}
                            data-said={reply.message.name()}>{ describe(texts, reply) }</li>
                    }
                </ul>
                <button type="button" class="client-open" aria-label={shared.text(key!("client-open"))}
                    title={shared.text(key!("client-open"))}
                    onclick={shared.callback(UiAction::TogglePanel(Panel::Requests))} />
            </section>
            <div class="client-traffic" aria-hidden="true">
                { for props.latest.iter().filter(|event| event.is_new).map(|event| moving_label(texts, &props.layout, event)) }
            </div>
        </>
    }
}

/// Renders a request or reply that moves between the clients and a server. The simulator delivers
/// it instantly, so the movement is only a CSS animation.
fn moving_label(texts: &Texts, layout: &Layout, event: &ClientActivity) -> Html {
    let server = layout.cards.get(event.server.slot()).map_or_default(|card| card.center);
    let style = format!("--client--x: {:.0}px; --client--y: {:.0}px", server.x, server.y);
    html! {
        <span key={format!("{}-{}", event.key.0, event.key.1)} {style}
            class={classes!(event.message.is_reply().then_some("reply"))}>{ describe(texts, event) }</span>
    }
}

fn describe(texts: &Texts, event: &ClientActivity) -> String {
    let fits = |text: &str| layout::text_length(text) <= MAX_RESULT_LENGTH;
    let ending = |result: &Values| result.clone().ending(fits).quoted(texts);
    let (key, value) = match &event.message {
        ClientRpc::Request(value) => (key!("client-request"), value.clone()),
        ClientRpc::Retry(_, value) => (key!("client-request-retried"), value.clone()),
        ClientRpc::Read => (key!("client-reads"), String::new()),
        ClientRpc::Redirect(leader) => (key!("client-sent-on"), leader.to_string()),
        ClientRpc::NoLeader => (key!("client-no-leader"), String::new()),
        ClientRpc::Transferring => (key!("client-transferring"), String::new()),
        ClientRpc::Committed(value) => (key!("client-answered"), value.clone()),
        ClientRpc::ReadResult(result) if result.is_empty() => {
            (key!("client-read-nothing"), String::new())
        }
        ClientRpc::ReadResult(result) => (key!("client-read-answered"), ending(result)),
        ClientRpc::StaleRead(result) if result.is_empty() => {
            (key!("client-read-stale-nothing"), String::new())
        }
        ClientRpc::StaleRead(result) => (key!("client-read-stale"), ending(result)),
        ClientRpc::Lost(value) => (key!("client-lost"), value.clone()),
        ClientRpc::LostRequest(id) => (key!("client-request-lost"), id.to_string()),
        ClientRpc::Unanswered => (key!("client-unanswered"), String::new()),
    };
    let args = [
        ("server", event.server.into()),
        ("leader", value.clone().into()),
        ("value", value.into()),
    ];
    texts.with(key, &args)
}
