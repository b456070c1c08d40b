//! The inspector tab that lists the clients' requests and their states.

use std::collections::VecDeque;
use std::rc::Rc;

use cluster::Cluster;
use cluster::history::{Branch, RecordedStep};
use explain::{Request, RequestLog, RequestState};
use text::key;
use yew::prelude::*;

use crate::ui::shared::{Shared, use_shared};

/// Properties of [`Clients`].
#[derive(Clone, Properties)]
pub struct ClientsProps {
    /// The current branch of the simulation's history.
    pub branch: Rc<Branch>,
    /// The most recent simulation steps, oldest first.
    pub past: Rc<VecDeque<Rc<RecordedStep>>>,
    /// The cluster after those steps.
    pub cluster: Rc<Cluster>,
}

impl PartialEq for ClientsProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.past, &other.past) && self.cluster.clients() == other.cluster.clients()
    }
}

/// Renders the requests, pending ones first.
#[component]
pub fn Clients(props: &ClientsProps) -> Html {
    let shared = use_shared();
    let log = use_mut_ref(RequestLog::default);
    let mut log = log.borrow_mut();
    log.update(&props.branch, &props.past, &props.cluster);
    let listed = log.requests().filter(|request| request.is_pending()).count();
    let earlier = props.cluster.clients().waiting().saturating_sub(listed);
    html! {
        <>
            if earlier > 0 {
                <p class="step-remark">
                    { shared.texts.with(key!("step-clients-earlier"), &[("count", earlier.into())]) }
                </p>
            } else if log.requests().next().is_none() {
                <p class="step-remark">{ shared.text(key!("step-clients-empty")) }</p>
            }
            <ol class="step-requests">{ for log.requests().map(|it| request(&shared, it)) }</ol>
        </>
    }
}

fn request(shared: &Shared, request: &Request) -> Html {
    let class = match request.state {
        RequestState::Pending(_) | RequestState::AwaitsRetry => "pending",
        RequestState::Committed | RequestState::Returned(_) => "passed",
        RequestState::Stale(_) | RequestState::Rejected | RequestState::Unanswered => "failed",
    };
    html! {
        <li class={classes!("step-request", class)}>
            <small>{ explain::time(&shared.texts, request.at) }</small>
            <span>{ format!("{} → {}", request.operation_text(&shared.texts), request.server) }</span>
            <b>{ request.state_text(&shared.texts) }</b>
        </li>
    }
}
