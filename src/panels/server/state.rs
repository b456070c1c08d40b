//! A server's persistent and volatile state.

use std::rc::Rc;

use cluster::Cluster;
use explain::StateVariable;
use raft::ServerId;
use text::key;
use yew::prelude::*;

use crate::ui::shared::use_shared;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct StateProps {
    pub(super) cluster: Rc<Cluster>,
    pub(super) server: ServerId,
}

/// Renders each variable with its value.
#[component]
pub(super) fn ServerState(props: &StateProps) -> Html {
    let shared = use_shared();
    let Some(node) = props.cluster.node(props.server) else {
        return html! {};
    };
    let (persistent, volatile): (Vec<StateVariable>, Vec<StateVariable>) =
        explain::state_variables(&shared.texts, node)
            .into_iter()
            .partition(|variable| variable.is_persistent);
    let timer = node.up().and_then(|server| server.role().election_timer());
    let remaining = timer.map(|timer| {
        let ms = timer.ends_at.saturating_sub(props.cluster.now()).div_ceil(1_000);
        shared.texts.with(key!("inspector-timer-left"), &[("ms", ms.into())])
    });
    html! {
        <>
            <h3>{ shared.text(key!("inspector-written")) }</h3>
            { list(&persistent) }
            <h3>{ shared.text(key!("inspector-volatile")) }</h3>
            { list(&volatile) }
            if node.is_crashed() {
                <p class="panel-reason">{ shared.text(key!("inspector-forgotten")) }</p>
            }
            if let Some(remaining) = remaining {
                <p class="panel-reason">{ remaining }</p>
            }
        </>
    }
}

fn list(variables: &[StateVariable]) -> Html {
    let row = |variable: &StateVariable| {
        html! { <><dt>{ &variable.name }</dt><dd>{ &variable.value }</dd></> }
    };
    html! { <dl class="holds">{ for variables.iter().map(row) }</dl> }
}
