//! The toolbar of the space-time diagram: auto-scrolling, branch comparison, legend and export.

use std::ops::Range;

use cluster::history::BranchId;
use layout::diagram::Difference;
use text::key;
use wasm_bindgen::JsCast;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::export::Export;
use super::legend::Legend;
use super::run::DiagramRun;
use super::strip::SharedRowCache;
use crate::ui::button::Button;
use crate::ui::shared::{Shared, use_shared};

/// Properties of [`Toolbar`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct ToolbarProps {
    /// All branches.
    pub runs: Vec<DiagramRun>,
    /// The current branch.
    pub current: DiagramRun,
    /// The branch to compare it with.
    pub other: Option<DiagramRun>,
    /// The first difference between the two branches.
    pub difference: Option<Difference>,
    /// Whether the view scrolls with the current position.
    pub follows: bool,
    /// The current position in the run, as a number of simulation steps.
    pub position: u64,
    /// Whether there is room for only one of the two runs, so the user has to switch between them.
    pub can_swap: bool,
    /// The callback that selects the branch to compare with.
    pub on_compare: Callback<Option<BranchId>>,
    /// The callback that turns auto-scrolling on or off.
    pub on_follow: Callback<bool>,
    /// The callback that switches to the other run.
    pub on_swap: Callback<()>,
    /// The callback that scrolls to a row.
    pub on_scroll_to: Callback<u64>,
    /// The function that returns the visible rows.
    pub view: Callback<(), Range<u64>>,
    /// The leftmost run.
    pub shown: DiagramRun,
    /// The row cache.
    pub cache: SharedRowCache,
}

/// The tool that is expanded below the toolbar.
#[derive(Clone, Copy, PartialEq, Eq)]
enum OpenTool {
    Legend,
    Export,
}

/// Renders the toolbar.
#[component]
pub fn Toolbar(props: &ToolbarProps) -> Html {
    let shared = use_shared();
    let open = use_state_eq(|| None::<OpenTool>);
    let toggle = |tool: OpenTool| {
        let open = open.clone();
        Callback::from(move |_: MouseEvent| open.set((*open != Some(tool)).then_some(tool)))
    };
    let follow = {
        let (on_follow, follows) = (props.on_follow.clone(), props.follows);
        Callback::from(move |_: MouseEvent| on_follow.emit(!follows))
    };
    let onkeydown = {
        let open = open.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" && open.is_some() {
                event.stop_propagation();
                open.set(None);
            }
        })
    };
    html! {
        <div class="diagram-tools" {onkeydown}>
            <Button class="switch" name={shared.text(key!("diagram-follow"))} pressed={props.follows} onclick={follow} />
            { compare(&shared, props) }
            <span class="diagram-space"></span>
            <Button name={shared.text(key!("diagram-symbols"))} pressed={*open == Some(OpenTool::Legend)}
                onclick={toggle(OpenTool::Legend)} />
            <Button name={shared.text(key!("diagram-save"))} pressed={*open == Some(OpenTool::Export)}
                onclick={toggle(OpenTool::Export)} />
            if *open == Some(OpenTool::Legend) {
                <Legend />
            }
            if *open == Some(OpenTool::Export) {
                <Export run={props.shown.clone()} view={props.view.clone()}
                    cache={props.cache.clone()} />
            }
        </div>
    }
}

/// Renders the branch selector and the result of the comparison.
fn compare(shared: &Shared, props: &ToolbarProps) -> Html {
    if props.runs.len() < 2 {
        return html! {};
    }
    let compared_id = props.other.as_ref().map(|run| run.0.id());
    let onchange = {
        let on_compare = props.on_compare.clone();
        Callback::from(move |event: Event| {
            let select = event.target().and_then(|it| it.dyn_into::<HtmlSelectElement>().ok());
            let number = select.and_then(|select| select.value().parse().ok());
            on_compare.emit(number.map(BranchId));
        })
    };
    let others = props.runs.iter().filter(|run| run.0.id() != props.current.0.id());
    let option = |run: &DiagramRun| {
        let id = run.0.id();
        html! {
            <option key={id.0} value={id.0.to_string()} selected={compared_id == Some(id)}>
                { explain::branch_name(&shared.texts, &run.0) }
            </option>
        }
    };
    html! {
        <>
            <label class="diagram-compare">
                <span>{ shared.text(key!("diagram-compare")) }</span>
                <select {onchange}>
                    <option key="none" value="" selected={compared_id.is_none()}>
                        { shared.text(key!("diagram-no-run")) }
                    </option>
                    { for others.map(option) }
                </select>
            </label>
            if props.can_swap {
                <Button name={shared.text(key!("diagram-swap"))}
                    onclick={props.on_swap.reform(|_: MouseEvent| ())} />
            }
            { difference(shared, props) }
        </>
    }
}

fn difference(shared: &Shared, props: &ToolbarProps) -> Html {
    match props.difference {
        None => html! {},
        Some(Difference::At(row)) => html! {
            <Button name={shared.text(key!("diagram-go-to-difference"))}
                onclick={props.on_scroll_to.reform(move |_: MouseEvent| row)} />
        },
        Some(Difference::None) => html! {
            <p class="diagram-verdict" role="status">{ shared.text(key!("diagram-equal")) }</p>
        },
        Some(Difference::NotBefore(row)) => html! {
            <p class="diagram-verdict" role="status">
                { shared.texts.with(key!("diagram-equal-so-far"), &[("count", row.into())]) }
            </p>
        },
    }
}
