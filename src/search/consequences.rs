//! The panel that shows what can go wrong after a deviation. A *deviation* happens when the user
//! plays a server and sends a reply that Raft does not allow. The panel runs the model checker from
//! the resulting state and looks for a safety violation.

use app_state::{Action, DeviatingReply, UiAction};
use search::Model;
use text::{Arg, key};
use yew::prelude::*;

use super::client::{SearchHandle, use_search};
use super::protocol::{SearchLimit, SearchReport, SearchRequest};
use super::walkthrough::compose;
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::repository::with_program_link;
use crate::ui::shared::{Shared, use_shared};

/// Properties of [`Consequences`].
#[derive(Clone, PartialEq, Properties)]
pub struct ConsequencesProps {
    /// The deviation to start from.
    pub deviated: DeviatingReply,
}

/// Renders the result of the search and a button that replays the counterexample.
#[component]
pub fn Consequences(props: &ConsequencesProps) -> Html {
    let shared = use_shared();
    let DeviatingReply { server, position, after } = &props.deviated;
    let request = use_memo(*position, |_| SearchRequest::from_cluster(after));
    let SearchHandle { report, start, .. } = use_search(&(*request).clone().unwrap_or_default());
    use_effect_with(request.clone(), move |request| {
        if request.is_some() {
            start.emit(());
        }
    });
    let play_button = |script: &str| {
        let name = shared.text(key!("lookahead-show"));
        // The search assumed that all pending disk writes had completed, so begin the script with
        // the lines that complete those writes.
        let script = search::flush_disks(after).1 + script;
        let (shared, position, after) = (shared.clone(), position.1, after.clone());
        let onclick = move |_| {
            let script = compose(&script, Some(&after));
            shared.dispatch(Action::continue_with_script(position, &script));
        };
        html! { <Button class="main" {name} {onclick} /> }
    };
    let [_, model] = Model::from_cluster(after);
    html! {
        <section class="panel outlook" aria-labelledby="outlook-title">
            <div class="panel-top">
                <h2 id="outlook-title">
                    { shared.texts.with(key!("lookahead-title"), &[("server", (*server).into())]) }
                </h2>
                <Button name={shared.text(key!("button-close"))} icon={Icon::Cross} compact=true
                    onclick={shared.callback(UiAction::Close)} />
            </div>
            <p class="outlook-answer" role="status">
                { match (&report, request.is_some()) {
                    (_, false) => shared.text(key!("lookahead-unsearched")).into(),
                    (Some(report), true) => with_program_link(&describe_report(&shared, report)),
                    (None, true) => html! {},
                } }
            </p>
            if let Some(SearchReport::Found { script, .. }) = &report { { play_button(script) } }
            if request.is_some() { <p class="panel-reason">{ bounds(&shared, &model) }</p> }
        </section>
    }
}

/// Describes the search's progress or result.
fn describe_report(shared: &Shared, report: &SearchReport) -> AttrValue {
    let texts = &shared.texts;
    let nothing_within =
        |depth: usize| texts.with(key!("lookahead-nothing"), &[("depth", depth.into())]).into();
    match report {
        SearchReport::Searching(stats) => {
            texts.with(key!("lookahead-goes-on"), &[("states", stats.states.into())]).into()
        }
        SearchReport::Found { property, events, .. } => {
            let name = property.map(|property| explain::property(texts, property).0);
            let args =
                [("property", Arg::from(name.unwrap_or_default())), ("events", (*events).into())];
            texts.with(key!("lookahead-harm"), &args).into()
        }
        SearchReport::Nothing(stats) => nothing_within(stats.depth),
        SearchReport::GaveUp(SearchLimit::States(_) | SearchLimit::Megabytes(_), stats) => {
            // The search stopped partway through its deepest level, so do not count that level.
            nothing_within(stats.depth.saturating_sub(1))
        }
        SearchReport::Failed => shared.text(key!("search-failed")),
    }
}

/// Describes the search's limits on new terms, client requests and states.
fn bounds(shared: &Shared, model: &Model) -> String {
    let args = [
        ("terms", u64::from(model.bounds.terms).into()),
        ("requests", u64::from(model.bounds.requests).into()),
        ("most", model.max_states.into()),
    ];
    shared.texts.with(key!("lookahead-bounds"), &args)
}
