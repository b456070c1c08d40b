//! The evidence for a sentence in the Why column: the deciding values are highlighted on the table,
//! the condition of Figure 2 is filled in with that moment's values, and one press opens the future
//! in which a rule is toggled.

use std::rc::Rc;

use app_state::TravelAction;
use cluster::history::Branch;
use explain::{Evidence as Found, Explanation};
use raft::BreakableRule;
use text::key;
use yew::prelude::*;

use crate::lesson::points::Points;
use crate::ui::button::Button;
use crate::ui::shared::{Shared, use_shared};

/// The sentence whose reasons are looked at.
#[derive(Clone, Properties)]
pub struct EvidenceProps {
    /// The run.
    pub branch: Rc<Branch>,
    /// The place just after the moment that the sentence is about, which is shown.
    pub place: u64,
    /// The sentence.
    pub explanation: Explanation,
}

impl PartialEq for EvidenceProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.branch, &other.branch)
            && self.place == other.place
            && self.explanation == other.explanation
    }
}

/// The evidence for a sentence: the values and the condition that decided it.
#[component]
pub fn Evidence(props: &EvidenceProps) -> Html {
    let shared = use_shared();
    let before = props.place.saturating_sub(1);
    let moments = props.branch.moments(before..props.place);
    let [moment] = &moments[..] else {
        return html! {};
    };
    let Found { deciding, condition } =
        explain::evidence(&shared.texts, moment, &props.explanation);
    let broken = moment.before.settings().raft.broken;
    let rules = app_state::decisive_rules(&props.branch, moment);
    html! {
        <div class="why-evidence">
            <Points targets={deciding} />
            if let Some(condition) = condition {
                <p class="why-condition">
                    <small>{ shared.text(key!("why-figure")) }</small>
                    { condition }
                </p>
            }
            { for rules.into_iter().map(|rule| {
                what_if(&shared, before, rule, broken.contains(rule))
            }) }
        </div>
    }
}

/// The way to the future in which the rule is the other way round.
fn what_if(shared: &Shared, place: u64, rule: BreakableRule, is_broken: bool) -> Html {
    // Most rules forbid something, and two demand it.
    let demands =
        matches!(rule, BreakableRule::StepDownOnNewerTerm | BreakableRule::JointConsensus);
    let question = if demands == is_broken { key!("what-if-had") } else { key!("what-if-had-not") };
    let future = if is_broken { key!("what-if-with") } else { key!("what-if-without") };
    let name = explain::rule_name(&shared.texts, rule);
    html! {
        <p class="why-what-if">
            <Button name={shared.text(question)} onclick={shared.acting(TravelAction::WhatIf(place, rule))} />
            <small>{ shared.texts.with(future, &[("rule", name.into())]) }</small>
        </p>
    }
}
