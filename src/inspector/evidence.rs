//! The details that appear when the user selects an explanation in the History tab.
//!
//! We highlight the values that determined the outcome of the step. We also quote the relevant
//! condition from Figure 2 of the paper, with those values filled in. A "what if" button starts a
//! new branch of the run without the Raft rule that caused the outcome. If that rule is already
//! disabled, the new branch restores it instead.

use std::rc::Rc;

use app_state::TravelAction;
use cluster::history::Branch;
use explain::{Evidence as DecidingValues, Explanation};
use raft::BreakableRule;
use text::key;
use yew::prelude::*;

use crate::lesson::highlights::Highlights;
use crate::ui::button::Button;
use crate::ui::shared::{Shared, use_shared};

/// Properties of [`Evidence`].
#[derive(Clone, Properties)]
pub struct EvidenceProps {
    /// The current branch of the simulation's history.
    pub branch: Rc<Branch>,
    /// The number of simulation steps up to and including the one being explained.
    pub position: u64,
    /// The selected explanation.
    pub explanation: Explanation,
}

impl PartialEq for EvidenceProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.branch, &other.branch)
            && self.position == other.position
            && self.explanation == other.explanation
    }
}

/// Renders the values and the condition that determined the outcome of a step.
#[component]
pub fn Evidence(props: &EvidenceProps) -> Html {
    let shared = use_shared();
    let before = props.position.saturating_sub(1);
    let steps = props.branch.steps(before..props.position);
    let [step] = &steps[..] else {
        return html! {};
    };
    let DecidingValues { deciding, condition } =
        explain::evidence(&shared.texts, step, &props.explanation);
    let disabled = step.before.settings().raft.broken;
    let rules = app_state::decisive_rules(&props.branch, step);
    html! {
        <div class="why-evidence">
            <Highlights targets={deciding} />
            if let Some(condition) = condition {
                <p class="why-condition">
                    <small>{ shared.text(key!("explanation-figure")) }</small>
                    { condition }
                </p>
            }
            { for rules.into_iter().map(|rule| {
                what_if(&shared, before, rule, disabled.contains(rule))
            }) }
        </div>
    }
}

/// Renders the button that starts a branch with the rule toggled.
fn what_if(shared: &Shared, position: u64, rule: BreakableRule, is_disabled: bool) -> Html {
    // Most rules forbid an action, but these two require one. The button asks "What if it had?"
    // when toggling the rule would make the server take the action, and "What if it had not?"
    // otherwise.
    let is_requirement =
        matches!(rule, BreakableRule::StepDownOnNewerTerm | BreakableRule::JointConsensus);
    let question =
        if is_requirement == is_disabled { key!("what-if-had") } else { key!("what-if-had-not") };
    let branch = if is_disabled { key!("what-if-with") } else { key!("what-if-without") };
    let name = explain::rule_name(&shared.texts, rule);
    html! {
        <p class="why-what-if">
            <Button name={shared.text(question)} onclick={shared.callback(TravelAction::WhatIf(position, rule))} />
            <small>{ shared.texts.with(branch, &[("rule", name.into())]) }</small>
        </p>
    }
}
