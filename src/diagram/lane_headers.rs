//! The column headers of the space-time diagram. Above each server's lane, they show the server's
//! name and its state at the current position in the run.

use std::rc::Rc;

use cluster::{Cluster, Node};
use layout::diagram::Geometry;
use text::key;
use yew::prelude::*;

use super::run::DiagramRun;
use crate::ui::names::term_class;
use crate::ui::shared::{Shared, use_shared};

/// Properties of [`LaneHeaders`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct LaneHeadersProps {
    /// The run.
    pub run: DiagramRun,
    /// The positions of the lanes.
    pub geometry: Geometry,
    /// The left edge of this run's diagram, in pixels. Two runs may be drawn side by side.
    pub left: f64,
    /// The current position in the run, as a number of simulation steps.
    pub position: u64,
    /// Whether to show the branch's name.
    pub shows_name: bool,
    /// The cluster at this position. If this is `None`, we compute the cluster by replaying the
    /// run.
    pub cluster: Option<Rc<Cluster>>,
}

/// Renders the lane headers.
#[component]
pub fn LaneHeaders(props: &LaneHeadersProps) -> Html {
    let shared = use_shared();
    let position = props.position.min(props.run.0.len());
    let replayed = use_memo((props.run.key(), position, props.cluster.is_some()), |_| {
        props.cluster.is_none().then(|| props.run.0.seek(position))
    });
    let cluster = props.cluster.as_ref().or(replayed.as_ref().as_ref());
    let style = format!("left: {:.0}px; width: {:.0}px", props.left, props.geometry.width);
    let lane = |x: f64, content: Html| {
        let style = format!("left: {x:.0}px; max-width: {:.0}px", props.geometry.pitch);
        html! { <span class="lane-head" {style}>{ content }</span> }
    };
    html! {
        <div class="diagram-run" {style}>
            <small class="diagram-time">{ shared.text(key!("diagram-time")) }</small>
            if props.shows_name {
                <b class="diagram-name">{ explain::branch_name(&shared.texts, &props.run.0) }</b>
            }
            if let Some(cluster) = cluster {
                { for cluster.nodes().iter().map(|node| {
                    lane(props.geometry.lane(node.id()), header(&shared, node))
                }) }
            }
            { lane(props.geometry.clients(), html! { <b>{ shared.text(key!("client-label")) }</b> }) }
        </div>
    }
}

fn header(shared: &Shared, node: &Node) -> Html {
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
