//! The narration line under the drawing of the cluster. It describes the event in the spotlight, or
//! summarizes the cluster if there is none.

pub(crate) mod waiting;

use std::rc::Rc;

use app_state::{AppState, UndoLabel};
use cluster::{Command, Rejection};
use diagnosis::{Durability, Milestone, Report, Summary};
use explain::Narration;
use text::{Texts, key};
use yew::prelude::*;

use crate::status::undo_label::undo_label;
use crate::ui::prose::prose;
use crate::ui::shared::use_shared;

/// Renders the narration line.
pub fn narration(state: &AppState) -> Html {
    html! { <Line subject={Subject::of(state)} /> }
}

/// Returns the real time that it takes to read the narration line, in milliseconds.
pub(crate) fn reading_ms(texts: &Texts, state: &AppState) -> u32 {
    Subject::of(state).narrate(texts).reading_ms()
}

/// The entry, the step or the cluster that the line describes.
enum Subject {
    Entry(Durability),
    Rejected(Box<(Command, Rejection)>),
    Step(Rc<Report>),
    Cluster(Summary, Rc<cluster::Cluster>),
}

impl Subject {
    fn of(state: &AppState) -> Self {
        match state.report() {
            _ if let Some(entry) = state.durability() => Self::Entry(entry),
            _ if let Some(rejected) = state.timeline().rejected_command() => {
                Self::Rejected(rejected.into())
            }
            Some(report) => Self::Step(report),
            None => {
                let summary = match state.lessons().is_open() && !state.has_diverged() {
                    true => Summary::in_lesson(state.cluster()),
                    false => Summary::of(state.cluster()),
                };
                Self::Cluster(summary, state.cluster().clone())
            }
        }
    }

    fn narrate(&self, texts: &Texts) -> Narration {
        match self {
            Self::Entry(entry) => explain::narrate_entry(texts, entry),
            Self::Rejected(rejected) => {
                let (command, rejection) = &**rejected;
                let step = undo_label(texts, &UndoLabel::Command(command.clone().into()));
                let headline = texts.with(key!("walkthrough-rejects"), &[("step", step.into())]);
                Narration {
                    headline,
                    reason: explain::rejection(texts, rejection),
                    milestone: None,
                }
            }
            Self::Step(report) => explain::narrate_step(texts, report),
            Self::Cluster(summary, cluster) => explain::narrate_summary(texts, cluster, summary),
        }
    }

    fn name(&self) -> &'static str {
        match self {
            Self::Entry(_) => "entry",
            Self::Rejected(_) | Self::Step(_) => "step",
            Self::Cluster(..) => "state",
        }
    }
}

impl PartialEq for Subject {
    /// Treats clusters with the same summary as equal, so that heartbeats do not redraw the line.
    fn eq(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Entry(a), Self::Entry(b)) => a == b,
            (Self::Rejected(a), Self::Rejected(b)) => a == b,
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
    let Narration { headline, reason, milestone } = subject.narrate(&shared.texts);
    let kind = milestone.map_or(subject.name(), Milestone::name);
    // Chinese punctuation includes its own spacing.
    let space = if reason.is_empty() || headline.ends_with(['：', '。']) { "" } else { " " };
    let (headline, reason) = (with_bound_numbers(&headline), with_bound_numbers(&reason));
    html! {
        <p class="narration" data-narration={kind} aria-live="polite" aria-atomic="true">
            { prose(html! { <><b>{ headline }</b>{ space }<span>{ reason }</span></> }) }
        </p>
    }
}

/// Puts a no-break space before each number, so that "index 2" and "term 3" stay on one line.
fn with_bound_numbers(text: &str) -> String {
    let mut bound = String::new();
    for character in text.chars() {
        if character.is_ascii_digit() && bound.ends_with(' ') {
            bound.pop();
            bound.push('\u{a0}');
        }
        bound.push(character);
    }
    bound
}
