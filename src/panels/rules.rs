//! The Rules panel: the rules that can be disabled, by section of the paper.

use app_state::ClusterAction;
use raft::{BreakableRule, BrokenRules};
use search::LeaseClocks;
use text::key;
use yew::prelude::*;

use crate::search::panel::SearchPanel;
use crate::ui::button::Button;
use crate::ui::shared::{Shared, use_shared};
use crate::ui::toggle::Toggle;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct RulesProps {
    pub(super) broken: BrokenRules,
    /// The clock drift, if leaders serve reads from leases.
    pub(super) leases: Option<LeaseClocks>,
}

/// Renders a switch for each rule, with what the paper requires and what happens without it.
#[component]
pub(super) fn RuleList(props: &RulesProps) -> Html {
    let shared = use_shared();
    let sections = BreakableRule::ALL.chunk_by(|a, b| a.section() == b.section());
    let reason = props.broken.is_empty().then(|| shared.text(key!("rules-none-broken")));
    html! {
        <>
            <p>{ shared.text(key!("rules-help")) }</p>
            <SearchPanel broken={props.broken} leases={props.leases} />
            { for sections.map(|rules| section(&shared, rules, props.broken)) }
            <div class="panel-row">
                <Button name={shared.text(key!("banner-mend"))} {reason}
                    onclick={shared.callback(ClusterAction::RestoreAllRules)} />
            </div>
        </>
    }
}

fn section(shared: &Shared, rules: &[BreakableRule], broken: BrokenRules) -> Html {
    let name = rules.first().map_or("", |rule| rule.section());
    html! {
        <section class="rules" aria-label={name}>
            <h3>{ name }</h3>
            { for rules.iter().map(|&rule| row(shared, rule, broken.contains(rule))) }
        </section>
    }
}

fn row(shared: &Shared, rule: BreakableRule, is_broken: bool) -> Html {
    let (demand, instead) = explain::rule_sentences(&shared.texts, rule);
    let id = format!("rule-{}", rule.name());
    html! {
        <div class={classes!("rule", is_broken.then_some("broken"))} data-rule={rule.name()}>
            <Toggle name={explain::rule_name(&shared.texts, rule)} on={!is_broken}
                words={(key!("rule-holds"), key!("rule-broken"))} described_by={id.clone()}
                onclick={shared.callback(ClusterAction::ToggleRule(rule))} />
            <p {id}>{ demand }{ " " }<span class="instead">{ instead }</span></p>
        </div>
    }
}
