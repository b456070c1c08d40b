//! The role diagram from Figure 4 of the paper, which is shown above the cluster on request and
//! during lessons about roles. It shows each server's current role and highlights the latest transitions.

use std::rc::Rc;

use app_state::{AppState, Reading};
use cluster::Cluster;
use cluster::history::RecordedStep;
use layout::{RoleArrow, Roles, Transition};
use lesson::{Landmark, Target};
use raft::RoleKind;
use text::key;
use yew::prelude::*;

use crate::ui::names::role_symbol;
use crate::ui::shared::use_shared;

/// Renders the diagram if the user has turned it on, or the current lesson page refers to it.
pub(crate) fn role_strip(state: &AppState) -> Html {
    let is_about_roles = |reading: &&Reading| {
        let page = &reading.lesson().pages[reading.page()];
        !reading.is_closed() && page.targets().contains(&Target::Landmark(Landmark::Roles))
    };
    if !state.ui().scene_view().shows_roles
        && state.lessons().reading().filter(is_about_roles).is_none()
    {
        return html! {};
    }
    html! { <RoleStrip cluster={state.cluster().clone()} latest={state.timeline().latest().cloned()} /> }
}

#[derive(Clone, PartialEq, Properties)]
struct RoleStripProps {
    cluster: Rc<Cluster>,
    latest: Option<Rc<RecordedStep>>,
}

/// Renders the roles from left to right, with the transitions between them. Each role lists the
/// servers that are currently in it.
#[component]
fn RoleStrip(props: &RoleStripProps) -> Html {
    let shared = use_shared();
    let cluster = &props.cluster;
    let latest = || props.latest.iter().map(|moment| (&*moment.before, &*moment.events));
    let taken: Vec<Transition> =
        cluster.servers().iter().filter_map(|id| layout::last_transition(latest(), id)).collect();
    let Roles { nodes, arrows: transitions, .. } = Roles::of(cluster);
    let index_of = |role: RoleKind| nodes.iter().position(|(other, _)| *other == role);
    let way = |arrow: &RoleArrow| {
        let (shape, columns) = placement(index_of(arrow.from?)?, index_of(arrow.to)?);
        let is_taken = taken.iter().any(|transition| transition.takes(arrow));
        let name = |role| shared.texts.get(explain::role_key(role)).into();
        let roles = [("from", name(arrow.from?)), ("to", name(arrow.to))];
        Some(html! {
            <li class={classes!("role-way", shape, is_taken.then_some("taken"))} style={columns}>
                <span class="visually-hidden">{ shared.texts.with(key!("inspector-change"), &roles) }{ ": " }</span>
                <span class="role-why">{ shared.text(explain::transition_key(arrow.from, arrow.to)) }</span>
            </li>
        })
    };
    let place = |(nth, role): (usize, RoleKind)| {
        let members = layout::role_members(&shared.texts, cluster, role);
        html! {
            <li class={classes!("role-place", (!members.is_empty()).then_some("occupied"))} style={grid_columns(3 * nth + 1, 3 * nth + 3)}>
                <b><span aria-hidden="true">{ role_symbol(role) }{ " " }</span>
                    { shared.text(explain::role_key(role)) }</b>
                <span class="role-servers">{ for members.into_iter().map(|name| html! { <i>{ name }</i> }) }</span>
            </li>
        }
    };
    html! {
        <section class="role-strip" aria-label={shared.text(key!("inspector-roles"))}
            style={format!("--roles--gaps: {}", nodes.len() - 1)}>
            <ul>
                { for transitions.iter().filter_map(way) }
                { for nodes.iter().map(|(role, _)| *role).enumerate().map(place) }
            </ul>
        </section>
    }
}

/// Returns the class that draws the arrow between the roles at two positions, and its grid columns. A
/// role takes two columns, so that an arrow can end at its middle, and the gap after it takes one.
fn placement(from: usize, to: usize) -> (&'static str, String) {
    let (shape, start, end) = match () {
        () if to == from => ("role-loop", 3 * from + 2, 3 * from + 4),
        () if to > from => ("role-forward", 3 * to, 3 * to + 1),
        () if to + 1 == from => ("role-back", 3 * from, 3 * from + 1),
        () => ("role-return", 3 * to + 2, 3 * from + 2),
    };
    (shape, grid_columns(start, end))
}

fn grid_columns(start: usize, end: usize) -> String {
    format!("grid-column: {start} / {end}")
}
