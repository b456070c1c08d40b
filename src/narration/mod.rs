//! The narration line under the drawing of the cluster. It describes the event in the spotlight, or
//! summarizes the cluster if there is none.

use std::rc::Rc;

use app_state::{AppState, UndoLabel};
use cluster::{Command, Refusal};
use diagnosis::{Durability, Milestone, Report, Summary};
use explain::Narration;
use text::key;
use yew::prelude::*;

use crate::status::undo_label::undo_label;
use crate::ui::prose::prose;
use crate::ui::shared::use_shared;

/// The length, in characters, above which the narration uses a smaller font to fit on two lines.
const LONG_LINE: usize = 125;

/// Renders the narration line.
pub fn narration(state: &AppState) -> Html {
    let subject = match state.report() {
        _ if let Some(entry) = state.durability() => Subject::Entry(entry),
        _ if let Some(refused) = state.timeline().refused_command() => {
            Subject::Refused(refused.into())
        }
        Some(report) => Subject::Step(report),
        None => {
            let summary = match state.lessons().is_open() && !state.has_diverged() {
                true => Summary::in_lesson(state.cluster()),
                false => Summary::of(state.cluster()),
            };
            Subject::Cluster(summary, state.cluster().clone())
        }
    };
    html! { <Line {subject} /> }
}

/// The entry, the step or the cluster that the line describes.
enum Subject {
    Entry(Durability),
    Refused(Box<(Command, Refusal)>),
    Step(Rc<Report>),
    Cluster(Summary, Rc<cluster::Cluster>),
}

impl PartialEq for Subject {
    /// Treats clusters with the same summary as equal, so that heartbeats do not redraw the line.
    fn eq(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Entry(a), Self::Entry(b)) => a == b,
            (Self::Refused(a), Self::Refused(b)) => a == b,
            (Self::Step(a), Self::Step(b)) => a == b,
            (Self::Cluster(a, one), Self::Cluster(b, other)) => {
                a == b && one.violation() == other.violation()
            }
            _ => false,
        }
    }
}

#[derive(PartialEq, Properties)]
struct LineProps {
    subject: Subject,
}

#[component]
fn Line(LineProps { subject }: &LineProps) -> Html {
    let shared = use_shared();
    let (Narration { headline, reason, milestone }, kind) = match subject {
        Subject::Entry(entry) => (explain::narrate_entry(&shared.texts, entry), "entry"),
        Subject::Refused(refused) => {
            let (command, refusal) = &**refused;
            let step = undo_label(&shared.texts, &UndoLabel::Command(command.clone().into()));
            let headline = shared.texts.with(key!("walkthrough-refuses"), &[("step", step.into())]);
            let reason = explain::rejection(&shared.texts, refusal);
            (Narration { headline, reason, milestone: None }, "step")
        }
        Subject::Step(report) => (explain::narrate_step(&shared.texts, report), "step"),
        Subject::Cluster(summary, cluster) => {
            (explain::narrate_summary(&shared.texts, cluster, summary), "state")
        }
    };
    let kind = milestone.map_or(kind, Milestone::name);
    // Chinese punctuation includes its own spacing.
    let space = if reason.is_empty() || headline.ends_with(['：', '。']) { "" } else { " " };
    let is_long = text::display_width(&headline) + text::display_width(&reason) > LONG_LINE;
    html! {
        <p class={classes!("narration", is_long.then_some("long"))} data-narration={kind}
            aria-live="polite" aria-atomic="true">
            { prose(html! { <><b>{ headline }</b>{ space }{ reason }</> }) }
        </p>
    }
}
