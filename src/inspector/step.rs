//! The inspector tab that shows the details of the last simulation step or of the selected message.

use std::rc::Rc;

use app_state::AppState;
use cluster::Envelope;
use cluster::history::{Branch, Moment};
use explain::{Check, Field, Inspection, Verdict};
use text::key;
use yew::prelude::*;

use crate::ui::shared::{Shared, use_shared};

/// The step or message that the tab shows.
#[derive(Clone)]
enum Subject {
    Nothing,
    InFlight(Rc<Envelope>),
    Step(Rc<Moment>),
    /// A step that is no longer in memory, so we have to replay it. The fields are the branch that
    /// contains the step and the position just after the step.
    Earlier(Rc<Branch>, u64),
}

impl PartialEq for Subject {
    fn eq(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Nothing, Self::Nothing) => true,
            (Self::InFlight(a), Self::InFlight(b)) => a == b,
            (Self::Step(a), Self::Step(b)) => Rc::ptr_eq(a, b),
            (Self::Earlier(a, at), Self::Earlier(b, other_at)) => {
                (a.id(), at) == (b.id(), other_at) && Rc::ptr_eq(a.start(), b.start())
            }
            _ => false,
        }
    }
}

impl Subject {
    fn of(state: &AppState) -> Self {
        let selected = state.ui().selected_message();
        if let Some(envelope) = selected.and_then(|id| state.cluster().network().envelope(id)) {
            return Self::InFlight(envelope.clone());
        }
        // While the clock is running, skip routine steps such as heartbeats. They go by too quickly
        // to read.
        let is_running = state.is_playing() && !state.timeline().is_scrubbing();
        let is_shown = |moment: &&Rc<Moment>| !is_running || !explain::is_routine(&moment.events);
        if let Some(moment) = state.past().iter().rev().find(is_shown) {
            return Self::Step(moment.clone());
        }
        let branch = state.history().branch();
        let mark = branch.marks_before(state.position() + 1).next_back();
        mark.map_or(Self::Nothing, |mark| Self::Earlier(branch.clone(), mark.place))
    }
}

/// Renders the selected message or, if there is none, the last step.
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
    let moment = match subject {
        Subject::InFlight(envelope) => {
            let inspection = explain::inspect_message(&shared.texts, envelope);
            let caption = html! { <small class="step-in-flight">{ shared.text(key!("step-in-flight")) }</small> };
            return report(&shared, &inspection, caption);
        }
        Subject::Step(moment) => Some(moment.clone()),
        Subject::Earlier(branch, position) => {
            branch.moments(position.saturating_sub(1)..*position).pop()
        }
        Subject::Nothing => None,
    };
    let Some(moment) = moment else {
        return html! { <p class="step-remark">{ shared.text(key!("step-empty")) }</p> };
    };
    let inspection = explain::inspect_step(&shared.texts, &moment.before, &moment.events);
    let time = moment.events.first().map(|event| explain::time(&shared.texts, event.at));
    let separator = if inspection.section.is_empty() { "" } else { " · " };
    let caption =
        html! { <small>{ time.unwrap_or_default() }{ separator }{ inspection.section }</small> };
    report(&shared, &inspection, caption)
}

fn report(shared: &Shared, inspection: &Inspection, caption: Html) -> Html {
    let Inspection { title, fields, checks, result, changes, remark, .. } = inspection;
    html! {
        <div class="step-report">
            <div class="step-title"><h2>{ title }</h2>{ caption }</div>
            { field_list("step-fields", fields) }
            if !checks.is_empty() {
                <ol class="step-checks">{ for checks.iter().map(|it| check(shared, it)) }</ol>
            }
            if !result.is_empty() { <p class="step-result">{ result }</p> }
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
        Verdict::Unmet => ("unmet", "✕"),
        Verdict::Bypassed => ("bypassed", "!"),
    };
    let verdict = shared.text(check.verdict.key());
    html! {
        <li class={classes!("step-check", class, check.is_deciding.then_some("deciding"))}
            aria-current={check.is_deciding.then_some("step")}>
            <span class="step-sign" role="img" title={&verdict} aria-label={&verdict}>{ symbol }</span>
            <span>{ shared.text(check.condition.key()) }</span>
            <span class="step-values">{ &check.values }</span>
        </li>
    }
}
