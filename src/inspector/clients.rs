//! The inspector tab that lists the clients' requests and their states.

use std::rc::Rc;

use cluster::{Cluster, Request, RequestState, WriteFate};
use text::{Texts, key};
use yew::prelude::*;

use crate::ui::shared::use_shared;

/// Properties of [`Clients`].
#[derive(Clone, Properties)]
pub struct ClientsProps {
    /// The cluster on screen.
    pub cluster: Rc<Cluster>,
}

impl PartialEq for ClientsProps {
    /// Compares only what the list shows, so that most steps do not render it again.
    fn eq(&self, other: &Self) -> bool {
        let (ours, theirs) = (&self.cluster, &other.cluster);
        let has_same_fate = |request| ours.write_fate(&request) == theirs.write_fate(&request);
        ours.clients() == theirs.clients() && ours.clients().requests().all(has_same_fate)
    }
}

/// Renders every request of the run, pending ones first.
#[component]
pub fn Clients(ClientsProps { cluster }: &ClientsProps) -> Html {
    let shared = use_shared();
    let requests = || cluster.clients().requests();
    let row = |request| row(&shared.texts, &request, cluster.write_fate(&request));
    html! {
        <>
            if requests().next().is_none() {
                <p class="step-remark">{ shared.text(key!("step-clients-empty")) }</p>
            }
            <ol class="step-requests">{ for requests().map(row) }</ol>
        </>
    }
}

fn row(texts: &Texts, request: &Request, fate: Option<WriteFate>) -> Html {
    let class = match request.state {
        RequestState::Pending(_) | RequestState::AwaitsRetry => "pending",
        RequestState::Committed | RequestState::Returned(_) => "passed",
        RequestState::Stale(_) | RequestState::Rejected | RequestState::Unanswered(_) => "failed",
    };
    let operation = explain::request_operation(texts, request);
    html! {
        <li class={classes!("step-request", class)}>
            <small>{ explain::time(texts, request.at) }</small>
            <span>{ format!("#{} {operation} → {}", request.id, request.server) }</span>
            <b>
                { explain::request_state(texts, request) }
                if let Some(fate) = fate {
                    <span class="step-fate">{ explain::write_fate(texts, fate) }</span>
                }
            </b>
        </li>
    }
}
