//! The headers of the lanes: each server and its state at the current place in the run.

use std::rc::Rc;

use cluster::{Cluster, Node};
use layout::diagram::Geometry;
use text::key;
use yew::prelude::*;

use super::run::DrawnRun;
use crate::ui::names::term_class;
use crate::ui::shared::{Shared, use_shared};

/// Properties of [`Heads`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct HeadsProps {
    /// The run.
    pub run: DrawnRun,
    /// The positions of the lanes.
    pub geometry: Geometry,
    /// The left edge of the run, in pixels.
    pub left: f64,
    /// The current place in the run, as a number of moments.
    pub place: u64,
    /// Whether to show the branch's name.
    pub named: bool,
    /// The cluster at this place, if it is known.
    pub cluster: Option<Rc<Cluster>>,
}

/// Renders the lane headers.
#[component]
pub fn Heads(props: &HeadsProps) -> Html {
    let shared = use_shared();
    let place = props.place.min(props.run.0.len());
    let known = use_memo((props.run.key(), place, props.cluster.is_some()), |_| {
        props.cluster.is_none().then(|| props.run.0.seek(place))
    });
    let cluster = props.cluster.as_ref().or(known.as_ref().as_ref());
    let style = format!("left: {:.0}px; width: {:.0}px", props.left, props.geometry.width);
    let lane = |x: f64, inside: Html| {
        let style = format!("left: {x:.0}px; max-width: {:.0}px", props.geometry.pitch);
        html! { <span class="lane-head" {style}>{ inside }</span> }
    };
    html! {
        <div class="diagram-run" {style}>
            <small class="diagram-time">{ shared.text(key!("diagram-time")) }</small>
            if props.named {
                <b class="diagram-name">{ explain::branch_name(&shared.texts, &props.run.0) }</b>
            }
            if let Some(cluster) = cluster {
                { for cluster.nodes().iter().map(|node| {
                    lane(props.geometry.lane(node.id()), head(&shared, node))
                }) }
            }
            { lane(props.geometry.clients(), html! { <b>{ shared.text(key!("client-label")) }</b> }) }
        </div>
    }
}

fn head(shared: &Shared, node: &Node) -> Html {
    let term = node.persistent().current_term;
    let role = match node {
        Node::Crashed { .. } => shared.text(key!("state-crashed")),
        Node::Paused(_) => shared.text(key!("state-paused")),
        Node::Up(server) => shared.text(explain::role_key(server.role().kind())),
    };
    html! {
        <span class={classes!("lane-name", term_class(term), node.is_leader().then_some("leads"))}>
            <b>{ node.id().to_string() }</b>
            <small>{ role }</small>
        </span>
    }
}
