//! The part of the search form in which the user chooses what the model checker looks for: any
//! safety violation, a preset such as a split vote, or custom conditions.

use search::GoalPreset;
use text::{Key, key};
use web_sys::{Element, HtmlTextAreaElement};
use yew::prelude::*;

use super::log_editor::LogEditor;
use crate::ui::button::Button;
use crate::ui::shared::use_shared;

/// Properties of [`GoalField`].
#[derive(Clone, PartialEq, Properties)]
pub struct GoalFieldProps {
    /// The number of servers.
    pub servers: usize,
    /// The goal's conditions as the user typed them. An empty string means that the goal is any
    /// safety violation.
    pub until: String,
    /// The error in the conditions, if any.
    #[prop_or_default]
    pub error: Option<String>,
    /// The callback that receives the edited conditions.
    pub onchange: Callback<String>,
    /// The callback that receives whether the editors are shown.
    #[prop_or_default]
    pub ontoggle: Callback<bool>,
}

/// Renders a button for each preset, and a collapsible section with the editors for a custom goal.
#[component]
pub fn GoalField(props: &GoalFieldProps) -> Html {
    let shared = use_shared();
    let choice = |name: Key, until: String| {
        let pressed = props.until == until;
        let onclick = props.onchange.reform(move |_| until.clone());
        html! { <Button name={shared.text(name)} {pressed} {onclick} /> }
    };
    let preset = |preset: GoalPreset| choice(name_of(preset), preset.conditions(props.servers));
    let oninput = props.onchange.reform(|event: InputEvent| {
        let field: HtmlTextAreaElement = event.target_unchecked_into();
        field.value()
    });
    let ontoggle = props
        .ontoggle
        .reform(|event: Event| event.target_unchecked_into::<Element>().has_attribute("open"));
    html! {
        <>
            <div class="panel-row" role="group" aria-label={shared.text(key!("search-goals"))}>
                { choice(key!("search-any-violation"), String::new()) }
                { for GoalPreset::ALL.into_iter().map(preset) }
            </div>
            <details class="search-custom" {ontoggle}>
                <summary>{ shared.text(key!("search-custom")) }</summary>
                <label>
                    { shared.text(key!("search-until")) }
                    <textarea class="script" rows="2" spellcheck="false" value={props.until.clone()} {oninput}
                        aria-invalid={props.error.as_ref().map(|_| "true")}
                        placeholder="S1 terms 1 3 and S2 leader" />
                </label>
                <p class="mistake" role="status">{ props.error.clone() }</p>
                <LogEditor servers={props.servers} until={props.until.clone()}
                    onchange={props.onchange.clone()} />
            </details>
        </>
    }
}

fn name_of(preset: GoalPreset) -> Key {
    match preset {
        GoalPreset::SplitVote => key!("search-split-vote"),
        GoalPreset::TwoLeaders => key!("search-two-leaders"),
        GoalPreset::OverwrittenEntry => key!("search-overwritten-entry"),
        GoalPreset::Rollback => key!("search-rollback"),
        GoalPreset::LostEntry => key!("search-lost-entry"),
    }
}
