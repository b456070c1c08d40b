//! The section of the server inspector that shows the server's most recent state change: the old
//! and new values, and the reason.

use cluster::Node;
use cluster::history::RecordedStep;
use explain::{Explanation, VariableChange};
use text::{Texts, key};
use yew::prelude::*;

use super::server_props::ServerProps;
use crate::ui::shared::{Shared, use_shared};

/// Renders the most recent change to the server.
#[component]
pub(super) fn LastChange(props: &ServerProps) -> Html {
    let shared = use_shared();
    let found = last_change(&shared.texts, props);
    let remark = match found {
        Some((0, ..)) => None,
        Some((steps_ago, ..)) => Some(
            shared.texts.with(key!("inspector-changed-before"), &[("count", steps_ago.into())]),
        ),
        None => Some(shared.texts.get(key!("inspector-changed-nothing"))),
    };
    html! {
        <section class="inspector-changes" aria-labelledby="inspector-changes">
            <h3 id="inspector-changes">{ shared.text(key!("inspector-changes")) }</h3>
            if let Some(remark) = remark {
                <p class="panel-reason">{ remark }</p>
            }
            if let Some((_, step, after)) = found {
                { render_change(&shared, step, after) }
            }
        </section>
    }
}

/// Finds the last step that changed the server. Returns the number of steps since then, the step
/// itself, and the server's resulting state.
fn last_change<'a>(
    texts: &Texts,
    ServerProps { cluster, past, server }: &'a ServerProps,
) -> Option<(usize, &'a RecordedStep, &'a Node)> {
    let mut after = cluster.node(*server)?;
    for (steps_ago, step) in past.iter().rev().enumerate() {
        let before = step.before.node(*server);
        // A new setting changes the server, but none of its variables.
        if before != Some(after) && !explain::state_changes(texts, before, after).is_empty() {
            return Some((steps_ago, step, after));
        }
        after = before?;
    }
    None
}

fn render_change(shared: &Shared, step: &RecordedStep, after: &Node) -> Html {
    let texts = &shared.texts;
    let before = step.before.node(after.id());
    let lines = explain::explain_step_with_state(texts, &step.before, &step.events);
    let server_lines = lines.iter().filter(|line| line.server == Some(after.id()));
    html! {
        <>
            { for server_lines.map(|line| explanation(texts, line)) }
            <dl class="changed-list">
                { for explain::state_changes(texts, before, after).iter().map(|it| row(shared, it)) }
            </dl>
        </>
    }
}

fn explanation(texts: &Texts, line: &Explanation) -> Html {
    html! {
        <p class="changed-why">
            <small>{ explain::time(texts, line.at) }{ if line.section.is_empty() { "" } else { " · " } }
                { line.section }</small>
            { &line.text }
        </p>
    }
}

fn row(shared: &Shared, change: &VariableChange) -> Html {
    let or_missing = |value: &Option<String>| {
        value.clone().unwrap_or_else(|| shared.texts.get(key!("inspector-no-such")))
    };
    html! {
        <>
            <dt>{ &change.name }</dt>
            <dd>
                <del>{ or_missing(&change.before) }</del>
                <span aria-hidden="true">{ " → " }</span>
                <ins>{ or_missing(&change.after) }</ins>
            </dd>
        </>
    }
}
