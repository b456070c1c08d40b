//! The banner that warns of disabled rules, unsafe settings and safety violations.

use std::rc::Rc;

use app_state::{AppState, ClusterAction, Panel, UiAction};
use cluster::Cluster;
use diagnosis::BrokenAssumptions;
use raft::Config;
use text::{Texts, key};
use yew::prelude::*;

use crate::ui::button::Button;
use crate::ui::shared::use_shared;

/// Properties of [`Banner`].
#[derive(Clone, PartialEq, Properties)]
pub struct BannerProps {
    /// The cluster.
    pub cluster: Rc<Cluster>,
    /// Whether a lesson is open. The lesson then says how to go on after a violation.
    pub in_lesson: bool,
    /// The result of [`broken_assumptions`].
    pub assumptions: Option<String>,
}

/// Says which of Raft's assumptions the run has broken, if a violation has stopped it. This leaves
/// out the disabled rules and unsafe leases of `shown`, which the caller already warns of.
pub fn broken_assumptions(texts: &Texts, state: &AppState, shown: &Config) -> Option<String> {
    let property = state.cluster().violation()?.property();
    let mut broken = BrokenAssumptions::of(state.history().branch(), state.position(), property);
    broken.rules = broken.rules.iter().filter(|rule| !shown.broken.contains(*rule)).collect();
    broken.has_unsafe_leases &= !shown.has_unsafe_leases();
    explain::broken_assumptions(texts, &broken)
}

/// Renders the [`broken_assumptions`] alone, for a view that has no [`Banner`].
pub(crate) fn assumptions_banner(texts: &Texts, state: &AppState, shown: &Config) -> Option<Html> {
    let text = broken_assumptions(texts, state, shown)?;
    Some(html! { <p class="banner-violation assumptions" role="alert">{ text }</p> })
}

/// Renders the banner if there is anything to warn about.
#[component]
pub fn Banner(props: &BannerProps) -> Html {
    let shared = use_shared();
    let disabled = props.cluster.settings().raft.broken;
    let violation = props.cluster.violation();
    let has_unsafe_leases = props.cluster.settings().raft.has_unsafe_leases();
    if disabled.is_empty() && violation.is_none() && !has_unsafe_leases {
        return html! {};
    }
    let names: Vec<String> =
        disabled.iter().map(|rule| explain::rule_name(&shared.texts, rule)).collect();
    // The banner has room to explain the consequence of only one rule. If several rules are
    // disabled, the banner only lists their names.
    let consequence =
        disabled.iter().next().map(|rule| explain::rule_sentences(&shared.texts, rule).1);
    let consequence = consequence.unwrap_or_default();
    let rules = [
        ("rules", names.join("; ").into()),
        ("count", names.len().into()),
        ("instead", consequence.as_str().into()),
    ];
    let sentence = shared.texts.with(key!("banner-disabled"), &rules);
    let (summary, consequence) =
        sentence.split_at(sentence.find(&consequence).unwrap_or(sentence.len()));
    let is_brief = props.in_lesson || props.assumptions.is_some();
    let stopped = if is_brief { key!("lesson-run-stopped") } else { key!("banner-stopped") };
    html! {
        <div class="banner">
            if let Some(violation) = violation {
                <div class="banner-violation">
                    <p role="alert">
                        <b aria-hidden="true">{ "✗ " }</b>
                        <b>{ explain::property(&shared.texts, violation.property()).0 }{ ": " }</b>
                        <span class="banner-detail">{ explain::violation(&shared.texts, violation) }{ " " }</span>
                        { shared.text(stopped) }
                        if let Some(text) = &props.assumptions { { " " }<b class="assumptions">{ text }</b> }
                    </p>
                    <Button name={shared.text(key!("button-new"))}
                        onclick={shared.callback(UiAction::Open(Panel::NewCluster))} />
                </div>
            }
            if has_unsafe_leases {
                <div class="banner-rules" role="status">
                    <p>{ shared.text(key!("banner-unsafe-lease")) }</p>
                </div>
            }
            if !disabled.is_empty() {
                <div class="banner-rules" role="status">
                    <p>{ summary }<span class="banner-consequence">{ consequence }</span></p>
                    <Button class="show-breaks" name={shared.text(key!("banner-show-breaks"))}
                        onclick={shared.callback(UiAction::ShowWhatBreaks(disabled))} />
                    <Button name={shared.text(key!("banner-show"))}
                        onclick={shared.callback(UiAction::TogglePanel(Panel::Rules))} />
                    <Button class="banner-restore" name={shared.text(key!("banner-restore"))}
                        onclick={shared.callback(ClusterAction::RestoreAllRules)} />
                </div>
            }
        </div>
    }
}
