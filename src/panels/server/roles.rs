//! The server state diagram from Figure 4 of the Raft paper, with the server's current role and
//! last transition highlighted.

use layout::{ROLES_WIDTH, Rect, RoleArrow, Roles, Transition};
use raft::RoleKind;
use text::key;
use yew::prelude::*;

use super::server_props::ServerProps;
use crate::ui::names::role_symbol;
use crate::ui::shared::{Shared, use_shared};

/// Renders the state diagram for one server.
#[component]
pub(super) fn RolesDiagram(props: &ServerProps) -> Html {
    let shared = use_shared();
    let ServerProps { ref cluster, ref past, server: id } = *props;
    let server = cluster.node(id).and_then(|node| node.server());
    let role = server.map(|server| server.role().kind());
    let steps = past.iter().rev().map(|step| (&*step.before, &*step.events));
    let last = layout::last_transition(steps, id);
    let roles =
        Roles::new(cluster.settings().raft.pre_vote || role == Some(RoleKind::PreCandidate));
    let arrow = |arrow: &RoleArrow| {
        let taken = last.is_some_and(|last| last.takes(arrow));
        html! { <polyline class={classes!("way", taken.then_some("taken"))} points={points(arrow)} /> }
    };
    html! {
        <section aria-labelledby="inspector-roles">
            <h3 id="inspector-roles">{ shared.text(key!("inspector-roles")) }</h3>
            <div class="roles" style={format!("aspect-ratio: {ROLES_WIDTH} / {}", roles.height)}>
                <svg viewBox={format!("0 0 {ROLES_WIDTH} {}", roles.height)} aria-hidden="true">
                    { for roles.arrows.iter().map(arrow) }
                    { for roles.arrows.iter().map(|arrow| arrowhead(arrow, last)) }
                </svg>
                <ul>{ for roles.nodes.iter().map(|node| self::node(&shared, node, &roles, role)) }</ul>
                <ul>
                    { for roles.arrows.iter().map(|arrow| condition(&shared, arrow, &roles, last)) }
                </ul>
            </div>
            <p class="panel-reason">{ describe_transition(&shared, last) }</p>
        </section>
    }
}

fn points(arrow: &RoleArrow) -> String {
    let point = |at: &layout::Point| format!("{:.1},{:.1}", at.x, at.y);
    arrow.line.iter().map(point).collect::<Vec<_>>().join(" ")
}

/// Renders the head of an arrow, and highlights it if the arrow represents the `last` transition.
fn arrowhead(arrow: &RoleArrow, last: Option<Transition>) -> Html {
    let [.., before, end] = &arrow.line[..] else {
        return html! {};
    };
    let degrees = (end.y - before.y).atan2(end.x - before.x).to_degrees();
    let taken = last.is_some_and(|last| last.takes(arrow));
    html! {
        <path class={classes!("way-head", taken.then_some("taken"))} d="M0 0 L-3.2 -1.7 L-3.2 1.7 z"
            transform={format!("translate({:.1} {:.1}) rotate({degrees:.0})", end.x, end.y)} />
    }
}

fn position_style(rect: Rect, roles: &Roles) -> String {
    let corner = rect.top_left();
    let part = |length: f64, whole: f64| 100.0 * length / whole;
    format!(
        "left: {:.2}%; top: {:.2}%; width: {:.2}%; height: {:.2}%",
        part(corner.x, ROLES_WIDTH),
        part(corner.y, roles.height),
        part(rect.width, ROLES_WIDTH),
        part(rect.height, roles.height)
    )
}

fn node(
    shared: &Shared,
    &(role, rect): &(RoleKind, Rect),
    roles: &Roles,
    current: Option<RoleKind>,
) -> Html {
    let is_current = current == Some(role);
    html! {
        <li class={classes!("role", is_current.then_some("present"))}
            style={position_style(rect, roles)}
            aria-current={is_current.then_some("true")}>
            <span aria-hidden="true">{ role_symbol(role) }{ " " }</span>{ shared.text(explain::role_key(role)) }
        </li>
    }
}

/// Renders the label that says what triggers a transition.
fn condition(shared: &Shared, arrow: &RoleArrow, roles: &Roles, last: Option<Transition>) -> Html {
    let key = explain::transition_key(arrow.from, arrow.to);
    let taken = last.is_some_and(|last| last.takes(arrow));
    let description = arrow.from.map(|from| change(shared, from, arrow.to));
    html! {
        <li class={classes!("condition", arrow.is_left.then_some("left"), taken.then_some("taken"))}
            style={position_style(arrow.label, roles)}>
            <span>
                <span class="visually-hidden">{ description }{ ": " }</span>{ shared.text(key) }
            </span>
        </li>
    }
}

fn change(shared: &Shared, from: RoleKind, to: RoleKind) -> String {
    let name = |role: RoleKind| shared.texts.get(explain::role_key(role));
    shared
        .texts
        .with(key!("inspector-change"), &[("from", name(from).into()), ("to", name(to).into())])
}

/// Describes the server's most recent role change.
fn describe_transition(shared: &Shared, last: Option<Transition>) -> String {
    let Some(Transition { at, from, to, rule }) = last else {
        return shared.texts.get(key!("inspector-no-change"));
    };
    let change = match from {
        Some(from) => change(shared, from, to),
        None => shared.texts.get(key!("transition-starts")),
    };
    let args = [
        ("time", explain::time(&shared.texts, at).into()),
        ("change", change.into()),
        ("section", rule.section().into()),
    ];
    shared.texts.with(key!("inspector-last-change"), &args)
}
