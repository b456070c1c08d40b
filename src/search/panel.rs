//! The form for running the model checker, which looks for a schedule of events that violates a
//! safety property or reaches another goal.

use std::rc::Rc;

use app_state::Action;
use raft::BrokenRules;
use search::{DEFAULT_SERVERS, GoalPreset, LeaseClocks, MAX_SEARCH_SERVERS, servers_for};
use text::key;
use web_sys::Element;
use yew::prelude::*;

use super::client::{SearchHandle, use_search};
use super::goal::GoalField;
use super::protocol::{SearchReport, SearchRequest};
use super::report::describe_report;
use super::walkthrough::compose;
use crate::status::notice::quote_code;
use crate::ui::browser;
use crate::ui::button::Button;
use crate::ui::repository::with_program_link;
use crate::ui::shared::{Shared, use_shared};

/// Properties of [`SearchPanel`].
#[derive(Clone, PartialEq, Properties)]
pub struct SearchPanelProps {
    /// The disabled rules.
    pub disabled: BrokenRules,
    /// The clock drift, if leaders serve reads from leases.
    #[prop_or_default]
    pub leases: Option<LeaseClocks>,
}

/// Renders the goal editor, the progress of the search, and a button that replays the schedule if
/// one is found.
#[component]
pub fn SearchPanel(props: &SearchPanelProps) -> Html {
    let shared = use_shared();
    let chosen = use_state(|| DEFAULT_SERVERS);
    let until = use_state(String::new);
    // With fewer servers than this, disabling these rules cannot cause a violation.
    let min_servers = servers_for(props.disabled);
    let servers = (*chosen).max(min_servers);
    let mut request = SearchRequest {
        broken: props.disabled,
        leases: props.leases,
        servers,
        until: (*until).clone(),
        ..SearchRequest::default()
    };
    let shows_editors = use_state_eq(|| false);
    // Invalid conditions must not block the search while they are hidden.
    if !*shows_editors && request.goal().is_err() {
        request.until.clear();
    }
    let error = request
        .goal()
        .err()
        .map(|error| quote_code(&shared.texts, &explain::sentence(&shared.texts, &error)));
    let SearchHandle { report, start, cancel } = use_search(&request);
    let is_searching = matches!(report, Some(SearchReport::Searching(_)));
    let result = use_scroll_to_report(report.is_some(), is_searching);
    let choice = |count: usize| {
        let (chosen, until) = (chosen.clone(), until.clone());
        let onclick = move |_| {
            until.set(adapt_to_cluster_size(&until, servers, count));
            chosen.set(count);
        };
        html! {
            <Button name={shared.texts.with(key!("search-servers"), &[("count", count.into())])}
                pressed={count == request.servers} {onclick} />
        }
    };
    let onchange = {
        let until = until.setter();
        Callback::from(move |conditions| until.set(conditions))
    };
    html! {
        <div class="search">
            <p class="panel-reason">{ shared.text(key!("search-help")) }</p>
            <GoalField servers={request.servers} until={request.until.clone()} error={error.clone()}
                {onchange} ontoggle={move |is_open| shows_editors.set(is_open)} />
            <div class="panel-row search-run">
                { for (min_servers..=MAX_SEARCH_SERVERS).map(choice) }
                if is_searching {
                    <Button name={shared.text(key!("search-cancel"))} onclick={cancel} />
                } else {
                    <Button class="main" name={shared.text(key!("search-start"))} reason={error}
                        onclick={start.reform(|_| ())} />
                }
            </div>
            <div ref={result}>
                <div class="search-report" role="status">
                    { report.as_ref().map(|report| paragraphs(&shared, &request, report)) }
                </div>
                if let Some(SearchReport::Found { script, .. }) = &report {
                    <Found script={Rc::<str>::from(script.as_str())} />
                }
            </div>
        </div>
    }
}

/// Returns the reference for the report's element, which is scrolled into view when a search starts
/// or ends.
#[hook]
fn use_scroll_to_report(has_report: bool, is_searching: bool) -> NodeRef {
    let node = use_node_ref();
    let report = node.clone();
    use_effect_with((has_report, is_searching), move |_| {
        if let Some(report) = report.cast::<Element>().filter(|_| has_report) {
            browser::scroll_into_view(&report);
        }
    });
    node
}

/// Renders the report. If the search found nothing, also lists what it did not cover.
fn paragraphs(shared: &Shared, request: &SearchRequest, report: &SearchReport) -> Html {
    let found_nothing = matches!(report, SearchReport::Nothing(_) | SearchReport::GaveUp(..));
    let max_messages =
        request.goal().ok().and_then(|goal| goal.max_messages()).filter(|_| found_nothing);
    html! {
        <>
            <p>{ with_program_link(&describe_report(shared, request, report)) }</p>
            if found_nothing {
                <p>{ explain::sentence(&shared.texts, &request.model().omissions_sentence()) }</p>
            }
            if let Some(limit) = max_messages {
                <p>{ shared.texts.with(key!("search-most-messages"), &[("most", limit.into())]) }</p>
            }
        </>
    }
}

/// Adapts the conditions to a change in cluster size. A preset's conditions are regenerated for the
/// new size, and custom conditions are left unchanged.
fn adapt_to_cluster_size(until: &str, old_size: usize, new_size: usize) -> String {
    let preset = GoalPreset::ALL.into_iter().find(|preset| preset.conditions(old_size) == until);
    preset.map_or_else(|| until.to_owned(), |preset| preset.conditions(new_size))
}

#[derive(Clone, PartialEq, Properties)]
struct FoundProps {
    script: Rc<str>,
}

/// Renders a button that replays the schedule that the search found. The schedule's script appears
/// below the button.
#[component]
fn Found(props: &FoundProps) -> Html {
    let shared = use_shared();
    let play = {
        let (shared, script) = (shared.clone(), props.script.clone());
        move |_| shared.dispatch(Action::play_script(&compose(&script, None)))
    };
    html! {
        <>
            <div class="panel-row">
                <Button class="main" name={shared.text(key!("search-play"))} onclick={play} />
            </div>
            <details>
                <summary>{ shared.text(key!("search-script")) }</summary>
                <pre class="script" tabindex="0">{ props.script.as_ref() }</pre>
            </details>
        </>
    }
}
