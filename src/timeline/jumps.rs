//! The timeline buttons that jump to the previous or next event of a selected kind, such as an
//! election or a commit.

use std::rc::Rc;

use app_state::{Goal, TravelAction, goal_from};
use cluster::history::Branch;
use raft::ServerId;
use text::key;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::{Shared, use_shared};

/// Properties of [`Jumps`].
#[derive(Clone, PartialEq, Properties)]
pub(super) struct JumpsProps {
    pub(super) branch: Rc<Branch>,
    pub(super) position: u64,
    /// The server whose events the user can jump to.
    pub(super) server: ServerId,
}

/// Renders the two buttons and the drop-down that selects the kind of event.
#[component]
pub(super) fn Jumps(props: &JumpsProps) -> Html {
    let shared = use_shared();
    let chosen = use_state(|| 1_usize);
    let goals = [Goal::EventOf(props.server), Goal::Election, Goal::Commit, Goal::Violation];
    let goal = goals[*chosen];
    let onchange = {
        let chosen = chosen.clone();
        Callback::from(move |event: Event| {
            let select: HtmlSelectElement = event.target_unchecked_into();
            chosen.set((select.selected_index().max(0) as usize).min(goals.len() - 1));
        })
    };
    let option = |(nth, goal): (usize, Goal)| {
        html! { <option selected={nth == *chosen}>{ name(&shared, goal) }</option> }
    };
    let button = |forward: bool| {
        let (key, nothing, key_name, icon, class) = if forward {
            (key!("jump-next"), key!("jump-nothing-after"), "]", Icon::Next, "jump-next")
        } else {
            (
                key!("jump-previous"),
                key!("jump-nothing-before"),
                "[",
                Icon::Previous,
                "jump-previous",
            )
        };
        let args = || [("what", name(&shared, goal).into())];
        let reason = (!may_have_target(props, goal, forward))
            .then(|| AttrValue::from(shared.texts.with(nothing, &args())));
        html! {
            <Button {class} compact=true {icon} {key_name} {reason}
                name={shared.texts.with(key, &args())}
                onclick={shared.callback(TravelAction::Jump(goal, forward))} />
        }
    };
    html! {
        <span class="timeline-jumps">
            { button(false) }
            <select class="timeline-goal" aria-label={shared.text(key!("jump-what"))} {onchange}>
                { for goals.into_iter().enumerate().map(option) }
            </select>
            { button(true) }
        </span>
    }
}

/// Returns whether there may be an event to jump to. Finding a particular server's events would
/// require a replay, so in that case this only checks whether the run continues in the given
/// direction.
fn may_have_target(props: &JumpsProps, goal: Goal, forward: bool) -> bool {
    match goal {
        Goal::EventOf(_) if forward => props.position < props.branch.len(),
        Goal::EventOf(_) => props.position > 0,
        _ => goal_from(&props.branch, props.position, goal, forward).is_some(),
    }
}

fn name(shared: &Shared, goal: Goal) -> String {
    match goal {
        Goal::EventOf(server) => {
            shared.texts.with(key!("jump-event-of"), &[("server", server.into())])
        }
        Goal::Election => shared.texts.get(key!("jump-election")),
        Goal::Commit => shared.texts.get(key!("jump-commit")),
        Goal::Violation => shared.texts.get(key!("jump-violation")),
    }
}
