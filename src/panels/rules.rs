//! The Rules panel. One tab lists the Raft rules that the user can disable, and the other runs the
//! model checker's search for safety violations.

use app_state::ClusterAction;
use cluster::Property;
use raft::{BreakableRule, BrokenRules};
use search::LeaseClocks;
use text::{Key, key};
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::search::panel::SearchPanel;
use crate::search::rules::{describe, rules_protecting, show_button};
use crate::ui::button::Button;
use crate::ui::shared::{Shared, use_shared};
use crate::ui::toggle::Toggle;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct RulesProps {
    pub(super) disabled: BrokenRules,
    /// The clock drift, or `None` if lease reads are off.
    pub(super) leases: Option<LeaseClocks>,
    /// The rule that the lesson asks for.
    pub(super) wanted: Option<BreakableRule>,
}

/// The element id and the label of each tab.
const TABS: [(&str, Key); 2] =
    [("rules-tab", key!("rules-title")), ("search-tab", key!("search-title"))];

/// Renders both tabs. The hidden one stays mounted, so that a running search continues.
#[component]
pub(super) fn RuleList(props: &RulesProps) -> Html {
    let shared = use_shared();
    let selected = use_state_eq(|| 0);
    let nodes = [use_node_ref(), use_node_ref()];
    // The tabs share the panel's scroll position, so start each one at the top.
    let first_tab = nodes[0].clone();
    use_effect_with(*selected, move |_| {
        let panel = first_tab.cast::<HtmlElement>().and_then(|tab| tab.closest(".panel").ok()?);
        if let Some(panel) = panel {
            panel.set_scroll_top(0);
        }
    });
    use_scroll_to_rule(nodes[0].clone(), props.wanted);
    let tab = |(nth, (id, label)): (usize, (&'static str, Key))| {
        let onclick = {
            let selected = selected.setter();
            move |_| selected.set(nth)
        };
        let onkeydown = {
            let (selected, other) = (selected.setter(), nodes[1 - nth].clone());
            move |event: KeyboardEvent| {
                if matches!(event.key().as_str(), "ArrowLeft" | "ArrowRight") {
                    event.prevent_default();
                    selected.set(1 - nth);
                    // It does no harm if the tab cannot be focused.
                    let _ = other.cast::<HtmlElement>().map(|other| other.focus());
                }
            }
        };
        let is_selected = *selected == nth;
        html! {
            <button type="button" role="tab" {id} ref={nodes[nth].clone()} {onclick} {onkeydown}
                aria-selected={is_selected.to_string()} tabindex={if is_selected { "0" } else { "-1" }}>
                { shared.text(label) }
            </button>
        }
    };
    let reason = props.disabled.is_empty().then(|| shared.text(key!("rules-none-disabled")));
    html! {
        <>
            <div class="rules-tabs" role="tablist" aria-labelledby="panel-title">
                { for TABS.into_iter().enumerate().map(tab) }
            </div>
            <div class="rules" role="tabpanel" aria-labelledby={TABS[0].0} hidden={*selected != 0}>
                <p class="panel-reason">{ shared.text(key!("rules-help")) }</p>
                { for Property::ALL.map(Some).into_iter().chain([None]).map(|property| group(&shared, property, props.disabled)) }
                <div class="panel-row">
                    <Button name={shared.text(key!("banner-restore"))} {reason}
                        onclick={shared.callback(ClusterAction::RestoreAllRules)} />
                </div>
            </div>
            <div role="tabpanel" aria-labelledby={TABS[1].0} hidden={*selected != 1}>
                <SearchPanel disabled={props.disabled} leases={props.leases} />
            </div>
        </>
    }
}

/// Scrolls the panel that contains `tab` to the switch of `rule`.
#[hook]
fn use_scroll_to_rule(tab: NodeRef, rule: Option<BreakableRule>) {
    use_effect_with(rule, move |rule| {
        let row = rule.and_then(|rule| {
            let panel = tab.cast::<HtmlElement>()?.closest(".panel").ok()??;
            panel.query_selector(&format!("[data-rule=\"{}\"]", rule.name())).ok()?
        });
        if let Some(row) = row {
            row.scroll_into_view_with_bool(false);
        }
    });
}

/// Renders the rules that protect a property, or liveness, under its name.
fn group(shared: &Shared, property: Option<Property>, disabled: BrokenRules) -> Html {
    let rules = rules_protecting(property);
    let (name, _) = describe(&shared.texts, property);
    html! {
        if !rules.is_empty() {
            <h3>{ name }</h3>
            { for rules.iter().map(|rule| row(shared, rule, disabled.contains(rule))) }
        }
    }
}

/// Renders a rule's switch and a description of what the rule requires. For a disabled rule, also
/// describes what happens instead.
fn row(shared: &Shared, rule: BreakableRule, is_disabled: bool) -> Html {
    let (requirement, consequence) = explain::rule_sentences(&shared.texts, rule);
    let id = format!("rule-{}", rule.name());
    html! {
        <div class={classes!("rule", is_disabled.then_some("broken"))} data-rule={rule.name()}>
            <Toggle name={explain::rule_name(&shared.texts, rule)} on={!is_disabled}
                state={is_disabled.then(|| shared.text(key!("rule-is-disabled")))} described_by={id.clone()}
                onclick={shared.callback(ClusterAction::ToggleRule(rule))} />
            <p {id}>
                { requirement }{ " " }<span class="rule-section">{ rule.section() }</span>
                if is_disabled {
                    { " " }<span class="instead">{ consequence }</span>
                }
            </p>
            { show_button(shared, rule, None) }
        </div>
    }
}
