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
use crate::ui::shared::{Shared, use_shared};

/// Renders the diagram if the user has turned it on, or the current lesson page refers to it.
pub(crate) fn role_strip(state: &AppState) -> Html {
    let is_about_roles = |reading: &&Reading| {
        let page = &reading.lesson().pages[reading.page()];
        !reading.is_closed() && page.targets().contains(&Target::Landmark(Landmark::Roles))
    };
    if !state.ui().shows_roles() && state.lessons().reading().filter(is_about_roles).is_none() {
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
    let index_of =
        |role: RoleKind| nodes.iter().position(|(it, _)| *it == role).unwrap_or_default();
    let span = |arrow: &RoleArrow| arrow.from.map(|from| (index_of(from), index_of(arrow.to)));
    let conditions = |matches: &dyn Fn((usize, usize)) -> bool, symbol: &str| -> Html {
        let matching = transitions.iter().filter(|arrow| span(arrow).is_some_and(matches));
        matching.map(|arrow| condition(&shared, arrow, symbol, &taken)).collect()
    };
    let role_item = |nth: usize, role: RoleKind| {
        html! {
            <>
                if nth > 0 {
                    <li class="role-ways">
                        { conditions(&|it| it == (nth - 1, nth), "→") }
                        { conditions(&|it| it == (nth, nth - 1), "←") }
                    </li>
                }
                <li class="role-place">
                    <b><span aria-hidden="true">{ role_symbol(role) }{ " " }</span>
                        { shared.text(explain::role_key(role)) }</b>
                    <span class="role-servers">{ servers_in(&shared, cluster, role) }</span>
                    { conditions(&|it| it == (nth, nth), "↻") }
                </li>
            </>
        }
    };
    html! {
        <section class="role-strip" aria-label={shared.text(key!("inspector-roles"))}>
            <ol>{ for nodes.iter().enumerate().map(|(nth, (role, _))| role_item(nth, *role)) }</ol>
            <div class="role-long">{ conditions(&|(from, to)| from > to + 1, "↩") }</div>
        </section>
    }
}

/// Renders the servers that are currently in this role.
fn servers_in(shared: &Shared, cluster: &Cluster, role: RoleKind) -> Html {
    let names = layout::role_members(&shared.texts, cluster, role).into_iter();
    names.map(|name| html! { <i>{ name }</i> }).collect()
}

/// Renders the condition for a role transition, highlighted if a server has just made that
/// transition.
fn condition(shared: &Shared, arrow: &RoleArrow, symbol: &str, taken: &[Transition]) -> Html {
    let is_taken = taken.iter().any(|it| it.takes(arrow));
    html! {
        <span class={classes!("role-way", is_taken.then_some("taken"))}>
            <span aria-hidden="true">{ symbol }{ " " }</span>
            <span class="role-why">
                { shared.text(explain::transition_key(arrow.from, arrow.to)) }
            </span>
        </span>
    }
}
