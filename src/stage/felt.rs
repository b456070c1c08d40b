//! The stage's background layer: partitions, cut links, and the votes around each candidate.

use std::rc::Rc;

use cluster::{Cluster, Envelope};
use layout::{CutLink, Lane, Layout, Pieces, Pip, Point, Ring, Sheet};
use raft::ServerId;
use text::key;
use yew::prelude::*;

use crate::ui::names::term_class;
use crate::ui::shared::{Shared, use_shared};

/// Properties of [`Table`].
#[derive(Clone, PartialEq, Properties)]
pub struct TableProps {
    /// The cluster.
    pub cluster: Rc<Cluster>,
    /// Where everything lies.
    pub layout: Rc<Layout>,
    /// The sheets, for the votes.
    pub sheets: Vec<Rc<Sheet>>,
    /// The notes that were lost a moment ago.
    pub pieces: Vec<Pieces>,
    /// The note that the latest step handed over.
    pub delivered: Option<Rc<Envelope>>,
    /// The lane of each note under way; empty when nobody could follow them.
    pub routes: Vec<Lane>,
}

/// The table.
#[component]
pub fn Table(props: &TableProps) -> Html {
    let shared = use_shared();
    let Layout { space, center, ref places, .. } = *props.layout;
    let bottom = places.iter().map(|place| place.center.y).fold(center.y, f64::max);
    let radius = Point { x: space.width / 2.0 - space.rem, y: bottom - center.y + space.rem * 4.0 };
    let routes = props.cluster.network().envelopes().iter().zip(&props.routes).enumerate();
    // Many notes share a line.
    let routes = routes.filter(|(nth, (_, lane))| !props.routes[..*nth].contains(lane));
    let rings = layout::rings(&props.cluster);
    let cuts = layout::cut_links(&props.cluster, &props.layout);
    html! {
        <svg class="table" width={space.width.to_string()} height={space.height.to_string()}
            role="img" aria-label={label(&shared, &cuts)}>
            <ellipse class="felt" cx={px(center.x)} cy={px(center.y)} rx={px(radius.x)}
                ry={px(radius.y.min(center.y - space.rem / 2.0).max(0.0))} />
            { for rings.iter().map(|ring| ring_area(&props.layout, ring)) }
            { for empty_places(&props.layout) }
            { for walls(&props.cluster, &props.layout).into_iter().map(wall) }
            { for cuts.iter().map(|link| cut(&props.layout, link)) }
            { for props.delivered.iter().map(|note| route_of_latest(&props.layout, note)) }
            { for routes.map(|(_, (note, lane))| route(&props.layout, note, lane)) }
            { for props.sheets.iter().flat_map(|sheet| votes(&props.layout, sheet)) }
            { for props.pieces.iter().map(|pieces| broken(&props.layout, pieces)) }
        </svg>
    }
}

/// The table's label for screen readers, including the links that are cut.
fn label(shared: &Shared, cuts: &[CutLink]) -> String {
    let ways = cuts.iter().flat_map(|link| {
        let back = link.both_ways.then_some((link.to, link.from));
        [Some((link.from, link.to)), back].into_iter().flatten()
    });
    let cut = ways.map(|(from, to)| {
        shared.texts.with(key!("mark-cut"), &[("from", from.into()), ("to", to.into())])
    });
    let parts: Vec<String> =
        [shared.texts.get(key!("table-label"))].into_iter().chain(cut).collect();
    parts.join(". ")
}

fn ring_area(layout: &Layout, ring: &Ring) -> Html {
    let corners = ring.outline(layout);
    let points: Vec<String> = corners.iter().map(|at| format!("{:.1},{:.1}", at.x, at.y)).collect();
    html! {
        <polygon class={classes!("quorum", ring.kind.name())} points={points.join(" ")}
            data-ring={ring.kind.name()} data-members={ring.members.to_string()}
            data-have={ring.have.to_string()} data-needed={ring.needed.to_string()} />
    }
}

/// Where a server's sheet has been taken from its place, to be read.
fn empty_places(layout: &Layout) -> Vec<Html> {
    let taken = layout.places.iter().zip(&layout.sheets).zip(1..);
    let taken = taken.filter(|((place, sheet), _)| place != sheet);
    taken
        .map(|((place, _), number)| {
            html! {
                <g class="empty-place">
                    <rect x={px(place.corner().x)} y={px(place.corner().y)}
                        width={px(place.width)} height={px(place.height)} rx="8" />
                    <text x={px(place.center.x)} y={px(place.center.y)}>
                        { format!("S{number} ↓") }
                    </text>
                </g>
            }
        })
        .collect()
}

fn px(length: f64) -> String {
    format!("{length:.1}")
}

/// Between neighbors on different sides a wall runs from the middle of the table outward.
fn walls(cluster: &Cluster, layout: &Layout) -> Vec<(Point, Point)> {
    let members: Vec<ServerId> = cluster.servers().iter().collect();
    let side = |id: &ServerId| cluster.network().sides().iter().position(|side| side.contains(*id));
    let next = members.iter().cycle().skip(1);
    let parted = members.iter().zip(next).filter(|(a, b)| side(a) != side(b));
    parted
        .map(|(a, b)| {
            let (a, b) = (layout.places[a.slot()].center, layout.places[b.slot()].center);
            let between = Point { x: a.x.midpoint(b.x), y: a.y.midpoint(b.y) };
            (layout.center, far_beyond(layout, between))
        })
        .collect()
}

/// From the middle of the table through a point, on to where no sheet lies any more.
fn far_beyond(layout: &Layout, point: Point) -> Point {
    let Layout { center, space, .. } = *layout;
    let (x, y) = (point.x - center.x, point.y - center.y);
    let longest = space.width.max(space.height) / x.hypot(y).max(1.0);
    Point { x: center.x + x * longest, y: center.y + y * longest }
}

/// A link that was cut: an arrow from whose notes don't arrive to where they break; without a point, a line
/// that is cut for both.
fn cut(layout: &Layout, link: &CutLink) -> Html {
    let CutLink { from, to, both_ways, before, beyond, bars } = link;
    let class = if *both_ways { "both-ways" } else { "one-way" };
    html! {
        <g class={classes!("cut", class)} data-cut={format!("{from}-{to}")}>
            <path class="cut-before" d={before.path()} />
            <path class="cut-beyond" d={beyond.path()} />
            if !both_ways {
                { arrow_head("cut-head", before, layout.space.rem * 0.6) }
            }
            { for bars.iter().map(|bar| wall(*bar)) }
        </g>
    }
}

/// The point of an arrow at the end of a way, so large.
fn arrow_head(class: &'static str, lane: &Lane, size: f64) -> Html {
    let (tip, degrees) = (lane.at(1.0), lane.final_degrees());
    html! {
        <path {class} d={format!("M0 0L{:.1} {size:.1}V{:.1}Z", -size * 1.6, -size)}
            transform={format!("translate({:.1} {:.1}) rotate({degrees:.0})", tip.x, tip.y)} />
    }
}

fn wall((from, to): (Point, Point)) -> Html {
    html! {
        <line class="wall" x1={px(from.x)} y1={px(from.y)} x2={px(to.x)} y2={px(to.y)} />
    }
}

/// A note's route: a line from its sender to its receiver.
fn route(layout: &Layout, note: &Envelope, lane: &Lane) -> Html {
    html! {
        <g class={term_class(note.message.term())}>
            <path class={classes!("route", note.message.kind().is_reply().then_some("reply"))} d={lane.path()} />
            { arrow_head("route-end", lane, layout.note_rem() * 0.4) }
        </g>
    }
}

/// The way on which the note came that made a server act.
fn route_of_latest(layout: &Layout, note: &Envelope) -> Html {
    html! { <path class="route latest" d={layout.lane(note.from, note.to, (0.0, 0.0)).path()} /> }
}

/// A dot a peer, where the lane to it leaves the candidate's sheet.
fn votes(layout: &Layout, sheet: &Sheet) -> Vec<Html> {
    let dot = |&(peer, pip): &(ServerId, Pip)| {
        let radius = layout.space.rem * if layout.narrow { 0.45 } else { 0.62 };
        let lane = layout.lane(sheet.id, peer, (radius * 2.0, radius * 2.0));
        let at = lane.at(0.0);
        let (class, sign) = match pip {
            Pip::Have => ("have", "✓"),
            Pip::InFlight => ("under-way", "…"),
            Pip::Refused => ("refused", "✗"),
            Pip::Open => ("open", ""),
        };
        html! {
            <g class={classes!("pip", class, term_class(sheet.term))}>
                <circle cx={px(at.x)} cy={px(at.y)} r={px(radius)} />
                <text x={px(at.x)} y={px(at.y)}>{ sign }</text>
            </g>
        }
    };
    sheet.pips.iter().map(dot).collect()
}

/// The two halves of a note that was lost.
fn broken(layout: &Layout, pieces: &Pieces) -> Html {
    let Point { x, y } = pieces.at;
    let rem = layout.space.rem;
    let half = |turn: f64, shift: f64| {
        html! {
            <rect x={px(-rem * 0.9)} y={px(-rem * 0.8)} width={px(rem * 1.8)} height={px(rem * 1.6)}
                rx="4" transform={format!("translate({:.1} {:.1}) rotate({turn})", x + shift * rem, y)} />
        }
    };
    html! {
        <g class={classes!("pieces", term_class(pieces.note.message.term()))}>
            { half(-18.0, -1.2) }
            { half(16.0, 1.2) }
            <text x={px(x)} y={px(y)}>{ "✗" }</text>
        </g>
    }
}
