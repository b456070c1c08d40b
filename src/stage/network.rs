//! Draws the network behind the server cards: the links between servers, cut links, partitions, and
//! the arrows along which messages travel.

use std::rc::Rc;

use cluster::Cluster;
use diagnosis::Side;
use layout::{CutLink, Group, Lane, Layout, Point, Quorum, side_label};
use raft::ServerId;
use yew::prelude::*;

use crate::ui::shared::use_shared;

/// The faint lines between servers are drawn only in clusters of up to this many servers. In a
/// larger cluster, they would clutter the drawing.
const MAX_SERVERS_WITH_LINKS: usize = 5;

/// Properties of [`Network`].
#[derive(Clone, PartialEq, Properties)]
pub struct NetworkProps {
    /// The arrangement of the servers.
    pub layout: Rc<Layout>,
    /// The voter count for each side of the partition, in the order of the layout's groups.
    #[prop_or_default]
    pub votes: Vec<Side>,
    /// The sets of voters that are in use.
    #[prop_or_default]
    pub quorums: Vec<Quorum>,
    /// The links that are cut.
    #[prop_or_default]
    pub cuts: Vec<CutLink>,
}

impl NetworkProps {
    /// Collects the state of a cluster's network.
    #[must_use]
    pub(crate) fn of(cluster: &Cluster, layout: &Rc<Layout>) -> Self {
        let votes = layout.groups.iter().map(|it| Side::new(cluster, it.servers)).collect();
        Self {
            layout: layout.clone(),
            votes,
            quorums: layout::quorums(cluster),
            cuts: layout::cut_links(cluster),
        }
    }
}

/// Renders the links between servers, the cut links, and each side of a partition.
#[component]
pub fn Network(props: &NetworkProps) -> Html {
    let shared = use_shared();
    let layout = &*props.layout;
    let group = |(group, side): (&Group, &Side)| {
        let (Point { x, y }, area) = (group.area.top_left(), group.area);
        let style = format!(
            "left: {x:.0}px; top: {y:.0}px; width: {:.0}px; height: {:.0}px",
            area.width, area.height
        );
        html! {
            <div class={classes!("group", side.count.is_majority().then_some("majority"))} {style}
                role="group" aria-label={explain::servers(&shared.texts, group.servers)}>
                <b>{ side_label(&shared.texts, side, &props.quorums, layout.is_compact) }</b>
            </div>
        }
    };
    html! {
        <>
            { for layout.groups.iter().zip(&props.votes).map(group) }
            <svg class="stage-layer" aria-hidden="true">
                { links(layout) }
                { for layout.partition_lines().iter().map(|line| html! { <path class="crack" d={path(line)} /> }) }
                { for props.cuts.iter().map(|link| cut(layout, *link)) }
            </svg>
        </>
    }
}

/// Renders a faint line between each pair of servers that are not separated by a partition.
pub fn links(layout: &Layout) -> Html {
    let count = if layout.cards.len() <= MAX_SERVERS_WITH_LINKS { layout.cards.len() } else { 0 };
    let servers = || (1..=count).filter_map(ServerId::new);
    let is_linked = |&(from, to): &(ServerId, ServerId)| {
        let is_together = |it: &Group| it.servers.contains(from) == it.servers.contains(to);
        from < to && layout.groups.iter().all(is_together)
    };
    let pairs = servers().flat_map(|from| servers().map(move |to| (from, to))).filter(is_linked);
    let lines = pairs.map(|(from, to)| layout.link(from, to)).map(|it| path(&[it.start, it.end]));
    html! { <path class="link" d={lines.collect::<String>()} /> }
}

/// Renders a cut link. If only one direction is cut, the link gets an arrow that stops halfway.
fn cut(layout: &Layout, link: CutLink) -> Html {
    let (CutLink { from, to, .. }, lane) = (link, link.line(layout));
    html! {
        <g class="cut" data-cut={format!("{from}-{to}")}>
            <path class="cut-line" d={path(&[lane.start, lane.end])} />
            { link.arrow(layout).map(|lane| arrow(layout, lane, classes!("negative"))) }
            { mark(lane.at(0.5), "✕".to_owned()) }
        </g>
    }
}

/// Renders the arrow along which messages travel.
pub fn arrow(layout: &Layout, lane: Lane, class: Classes) -> Html {
    html! { <g class={classes!("arrow", class)}>{ arrow_paths(lane, layout.em) }</g> }
}

/// Renders the line and the head of an arrow. The head is sized for the font size `em`.
pub(super) fn arrow_paths(lane: Lane, em: f64) -> Html {
    let head = lane.arrowhead(em);
    let base = Point { x: head[1].x.midpoint(head[2].x), y: head[1].y.midpoint(head[2].y) };
    html! {
        <>
            <path class="arrow-line" d={path(&[lane.start, base])} />
            <path d={path(&head)} />
        </>
    }
}

/// Renders the label of a lost message, at the end of the path that it has traveled.
pub(super) fn loss(traveled: Lane, label: String) -> Html {
    html! { <g class="loss"><path d={path(&[traveled.start, traveled.end])} />{ mark(traveled.end, label) }</g> }
}

/// Renders the text that marks where messages are lost.
fn mark(Point { x, y }: Point, text: String) -> Html {
    html! { <text class="lost" x={format!("{x:.0}")} y={format!("{y:.0}")}>{ text }</text> }
}

pub(super) fn path(points: &[Point]) -> String {
    let points = points.iter().map(|Point { x, y }| format!("{x:.0} {y:.0} "));
    format!("M{}", points.collect::<String>())
}
