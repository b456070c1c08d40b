//! The inspector tab that shows the details of the last simulation step or of the selected message.

use std::rc::Rc;

use app_state::AppState;
use cluster::{Cluster, Envelope};
use diagnosis::{Durability, Report};
use explain::{Check, Condition, Field, Inspection, Verdict};
use text::key;
use yew::prelude::*;

use crate::ui::shared::{Shared, use_shared};

/// The step, message or entry that the tab shows.
#[derive(Clone, PartialEq)]
enum Subject {
    Nothing,
    InFlight(Rc<Envelope>, Rc<Cluster>),
    Entry(Durability),
    Step(Rc<Report>),
}

impl Subject {
    fn of(state: &AppState) -> Self {
        let (selected, cluster) = (state.ui().selected_message(), state.cluster());
        match selected.and_then(|id| cluster.network().envelope(id)) {
            _ if let Some(entry) = state.durability() => Self::Entry(entry),
            Some(envelope) => Self::InFlight(envelope.clone(), cluster.clone()),
            None => state.inspected().map_or(Self::Nothing, Self::Step),
        }
    }
}

/// Renders the selected entry or message or, if there is none, the step in the spotlight.
pub fn step(state: &AppState) -> Html {
    html! { <Step subject={Subject::of(state)} /> }
}

#[derive(PartialEq, Properties)]
struct StepProps {
    subject: Subject,
}

#[component]
fn Step(StepProps { subject }: &StepProps) -> Html {
    let shared = use_shared();
    let step = match subject {
        Subject::InFlight(envelope, cluster) => {
            let inspection = explain::inspect_message(&shared.texts, cluster, envelope);
            let caption = html! { <small class="step-in-flight">{ shared.text(key!("step-in-flight")) }</small> };
            return report(&shared, &inspection, caption, None);
        }
        Subject::Entry(entry) => {
            let inspection = explain::inspect_entry(&shared.texts, entry);
            return report(
                &shared,
                &inspection,
                html! { <small>{ inspection.section }</small> },
                None,
            );
        }
        Subject::Step(step) => step,
        Subject::Nothing => {
            return html! { <p class="step-remark">{ shared.text(key!("step-empty")) }</p> };
        }
    };
    let inspection = explain::inspect_report(&shared.texts, step);
    let time = step.step.events.first().map(|event| explain::time(&shared.texts, event.at));
    let separator = if inspection.section.is_empty() { "" } else { " · " };
    let caption =
        html! { <small>{ time.unwrap_or_default() }{ separator }{ inspection.section }</small> };
    report(&shared, &inspection, caption, Some("narrated"))
}

fn report(
    shared: &Shared,
    inspection: &Inspection,
    caption: Html,
    class: Option<&'static str>,
) -> Html {
    let Inspection { title, fields, checks, result, timer, changes, remark, .. } = inspection;
    html! {
        <div class={classes!("step-report", class)}>
            <div class="step-title"><h2>{ title }</h2>{ caption }</div>
            { field_list("step-fields", fields) }
            if !checks.is_empty() {
                <ol class="step-checks">{ for checks.iter().map(|it| check(shared, it)) }</ol>
            }
            if !result.is_empty() { <p class="step-result">{ result }</p> }
            if !timer.is_empty() { <p class="step-timer">{ timer }</p> }
            { field_list("step-fields step-changes", changes) }
            if !remark.is_empty() { <p class="step-remark">{ remark }</p> }
        </div>
    }
}

fn field_list(class: &'static str, fields: &[Field]) -> Html {
    let field = |it: &Field| html! { <div><dt>{ &it.name }</dt><dd>{ &it.value }</dd></div> };
    html! { if !fields.is_empty() { <dl {class}>{ for fields.iter().map(field) }</dl> } }
}

fn check(shared: &Shared, check: &Check) -> Html {
    let (class, symbol) = match check.verdict {
        Verdict::Passed => ("passed", "✓"),
        Verdict::Failed => ("failed", "✕"),
        Verdict::Unmet if check.condition == Condition::NoConflict => ("failed", "≠"),
        Verdict::Unmet => ("unmet", "–"),
        Verdict::Bypassed => ("bypassed", "!"),
    };
    let verdict = shared.text(check.verdict.key());
    html! {
        <li class={classes!("step-check", class, check.is_deciding.then_some("deciding"))}
            aria-current={check.is_deciding.then_some("step")}>
            <span class="step-sign" role="img" title={&verdict} aria-label={&verdict}>{ symbol }</span>
            <span>{ &check.finding }</span>
            <span class="step-values">{ &check.values }</span>
        </li>
    }
}
