//! The Branches panel, which shows the history as a tree. A branch is created when the user goes
//! back in time and does something different. Branches can be selected, renamed and deleted.

use std::rc::Rc;

use app_state::{BranchAction, MAX_NAME_CHARS, TravelAction};
use cluster::history::{Branch, BranchId, History};
use text::{Key, key};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::storage::autosave;
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::{Shared, use_shared};

#[derive(Clone, PartialEq, Properties)]
pub(super) struct BranchesProps {
    pub(super) history: Rc<History>,
    /// Whether undo and redo are available.
    pub(super) undo_redo: (bool, bool),
}

/// Renders the undo and redo buttons and the tree of branches.
#[component]
pub(super) fn Branches(props: &BranchesProps) -> Html {
    let shared = use_shared();
    let renaming = use_state_eq(|| None::<BranchId>);
    let has_previous = use_state_eq(|| false);
    {
        let has_previous = has_previous.setter();
        use_effect_with((), move |()| has_previous.set(autosave::has_previous()));
    }
    let restore = {
        let shared = shared.clone();
        Callback::from(move |_| autosave::restore_previous(&shared))
    };
    let (can_undo, can_redo) = props.undo_redo;
    let disabled_unless = |can: bool, key: Key| (!can).then(|| shared.text(key));
    html! {
        <>
            <p>{ shared.text(key!("branches-help")) }</p>
            <div class="panel-row">
                <Button name={shared.text(key!("button-undo"))} icon={Icon::Undo} action="undo"
                    reason={disabled_unless(can_undo, key!("notice-nothing-to-undo"))}
                    onclick={shared.callback(TravelAction::Undo)} />
                <Button name={shared.text(key!("button-redo"))} icon={Icon::Redo}
                    reason={disabled_unless(can_redo, key!("notice-nothing-to-redo"))}
                    onclick={shared.callback(TravelAction::Redo)} />
            </div>
            { tree(&shared, &props.history, &renaming, None) }
            if *has_previous {
                <div class="panel-row">
                    <Button name={shared.text(key!("branches-last"))} onclick={restore} />
                </div>
            }
        </>
    }
}

/// Renders the branches that fork from `parent`, with their descendants. If `parent` is `None`,
/// renders the whole tree, starting from the root branches.
fn tree(
    shared: &Shared,
    history: &History,
    renaming: &UseStateHandle<Option<BranchId>>,
    parent: Option<BranchId>,
) -> Html {
    // The Talk panel lists the takes.
    let is_listed = |branch: &Branch| !branch.is_copy() || branch.id() == history.branch().id();
    // A branch whose parent is not listed becomes a root.
    let origin = |branch: &Branch| {
        let parent = history.get(branch.fork()?.branch)?;
        is_listed(parent).then(|| parent.id())
    };
    let mut branches = history.branches();
    branches.retain(|branch| is_listed(branch) && origin(branch) == parent);
    if branches.is_empty() {
        return html! {};
    }
    let item = |branch: &Rc<Branch>| {
        html! {
            <li key={branch.id().0}>
                { row(shared, history, renaming, branch) }
                { tree(shared, history, renaming, Some(branch.id())) }
            </li>
        }
    };
    let label = parent.is_none().then(|| shared.text(key!("branches-title")));
    html! { <ul class="branch-tree" aria-label={label}>{ for branches.into_iter().map(item) }</ul> }
}

fn row(
    shared: &Shared,
    history: &History,
    renaming: &UseStateHandle<Option<BranchId>>,
    branch: &Rc<Branch>,
) -> Html {
    let id = branch.id();
    let is_current = history.branch().id() == id;
    let name = AttrValue::from(explain::branch_name(&shared.texts, branch));
    let with_name = |key: Key| shared.texts.with(key, &[("name", name.to_string().into())]);
    let delete_disabled_reason = is_current.then(|| shared.text(key!("branches-here")));
    let onrename = {
        let renaming = renaming.clone();
        Callback::from(move |_| renaming.set(Some(id)))
    };
    html! {
        <div class="branch">
            if **renaming == Some(id) {
                <NameField {id} name={branch.name().unwrap_or_default().to_owned()}
                    label={with_name(key!("branches-name"))} ondone={stop_renaming(renaming)} />
            } else {
                <Button class="branch-name" name={name.clone()} pressed={is_current}
                    onclick={shared.callback(BranchAction::SwitchTo(id))} />
                <Button name={with_name(key!("branches-rename"))} icon={Icon::Pencil} compact=true
                    onclick={onrename} />
                <Button name={with_name(key!("branches-delete"))} icon={Icon::Cross} compact=true
                    reason={delete_disabled_reason} onclick={shared.callback(BranchAction::Delete(id))} />
            }
            <p>{ describe(shared, history, branch) }</p>
        </div>
    }
}

fn stop_renaming(renaming: &UseStateHandle<Option<BranchId>>) -> Callback<()> {
    let renaming = renaming.clone();
    Callback::from(move |()| renaming.set(None))
}

/// Describes the first event on `branch` after `position`.
fn first_event(shared: &Shared, branch: &Branch, position: u64) -> Option<String> {
    let step = branch.steps(position..position + 1).pop()?;
    let lines = explain::explain_step_with_state(&shared.texts, &step.before, &step.events);
    lines.into_iter().next().map(|line| line.text)
}

/// Describes a branch's fork point, its first event and its length.
fn describe(shared: &Shared, history: &History, branch: &Branch) -> String {
    let events = ("events", branch.len().into());
    if !branch.is_replayed() {
        return shared.texts.with(key!("branches-not-replayed"), &[events]);
    }
    let until = ("until", explain::time(&shared.texts, branch.tip().now()).into());
    let Some(fork) = branch.fork() else {
        let prefix =
            branch.is_continuation().then(|| shared.texts.get(key!("branches-goes-on")) + " ");
        return prefix.unwrap_or_default()
            + &shared.texts.with(key!("branches-run"), &[events, until]);
    };
    let from = match history.get(fork.branch) {
        Some(origin) => explain::branch_name(&shared.texts, origin),
        None => shared.texts.get(key!("branches-gone")),
    };
    let first = first_event(shared, branch, fork.position);
    let first = first.unwrap_or_else(|| shared.texts.get(key!("branches-nothing-done")));
    let at = ("at", explain::time(&shared.texts, fork.at).into());
    let args = [("from", from.into()), at, ("first", first.into()), events, until];
    shared.texts.with(key!("branches-branch"), &args)
}

#[derive(Clone, PartialEq, Properties)]
struct NameFieldProps {
    id: BranchId,
    name: String,
    label: String,
    ondone: Callback<()>,
}

/// Renders the field for a branch's name. Enter saves the name, and Escape cancels the edit.
#[component]
fn NameField(props: &NameFieldProps) -> Html {
    let shared = use_shared();
    let node = use_node_ref();
    {
        // Set the value only once. If we passed it as an attribute, every render would overwrite
        // what the user has typed.
        let (node, name) = (node.clone(), props.name.clone());
        use_effect_with((), move |()| {
            if let Some(field) = node.cast::<HtmlInputElement>() {
                field.set_value(&name);
                // It does no harm if the field cannot be focused.
                let _ = field.focus();
                field.select();
            }
        });
    }
    let save = {
        let (node, id, ondone) = (node.clone(), props.id, props.ondone.clone());
        move || {
            if let Some(field) = node.cast::<HtmlInputElement>() {
                shared.dispatch(BranchAction::Rename(id, field.value()));
            }
            ondone.emit(());
        }
    };
    let onkeydown = {
        let (save, ondone) = (save.clone(), props.ondone.clone());
        Callback::from(move |event: KeyboardEvent| match event.key().as_str() {
            "Enter" => save(),
            "Escape" => {
                event.stop_propagation();
                ondone.emit(());
            }
            _ => {}
        })
    };
    html! {
        <input ref={node} class="branch-field" type="text" autocomplete="off" spellcheck="false"
            aria-label={props.label.clone()}
            maxlength={MAX_NAME_CHARS.to_string()} {onkeydown}
            onblur={Callback::from(move |_| save())} />
    }
}
