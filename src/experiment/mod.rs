//! The view for the paper's election experiment (Figure 16), which measures how long a cluster has
//! no leader after the leader crashes. The view has a form, a chart of this downtime and a table of
//! results.
//!
//! The `lab` module defines the view's state, and a web worker runs the trials. The `session`
//! module keeps both of them alive while the view is closed.

mod chart;
mod export;
mod form;
mod lab;
mod labels;
mod link;
mod plot;
mod session;
mod svg;
mod table;

use std::rc::Rc;

use app_state::{RunAction, UiAction};
use cluster::Mode;
use experiment::{Parameter, Setup};
use share::{Saved, Shown, View};
use text::key;
use yew::prelude::*;

use self::chart::Chart;
use self::export::Exports;
use self::form::Form;
pub use self::link::{ExperimentLink, ExperimentLinkProps};
use self::table::ResultTable;
use crate::ui::browser;
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::shared::{Shared, use_shared};

/// Renders the experiment's view, which covers the drawing of the cluster.
#[component]
pub fn ExperimentView() -> Html {
    let shared = use_shared();
    let lab = session::use_lab();
    let node = use_node_ref();
    {
        let node = node.clone();
        use_effect_with((), move |()| {
            // Move the focus here, because the view now covers the button that opened it.
            let _ = node.cast::<web_sys::HtmlElement>().map(|view| view.focus());
            if let Some(query) = link::take_request().or_else(query_in_url) {
                session::update(|lab| lab.run_link(&query));
            }
            clear_url
        });
    }
    let onopen = use_callback(shared.clone(), |(setup, number), shared| {
        open_trial(shared, &setup, number);
    });
    let (series, selected) = (lab.series().to_vec(), lab.selected().cloned());
    html! {
        <section class="lessons experiment" aria-labelledby="experiment-title" tabindex="-1" ref={node}>
            <div class="panel-top">
                <h2 id="experiment-title">{ shared.text(key!("experiment-title")) }</h2>
                <Button name={shared.text(key!("button-close"))} icon={Icon::Cross} compact=true
                    onclick={shared.callback(UiAction::Close)} />
            </div>
            <Form lab={lab.clone()} />
            <div class="experiment-results">
                <Chart series={series.clone()} selected={selected.clone()} onopen={onopen.clone()} />
                <div class="experiment-side">
                    if let Some(selected) = selected {
                        <ResultTable series={series.clone()} selected={selected.clone()} {onopen} />
                        <Exports {series} setup={selected.setup} />
                    } else {
                        <p class="experiment-intro">{ shared.text(key!("experiment-intro")) }</p>
                    }
                </div>
            </div>
        </section>
    }
}

/// Returns the names of the URL parameters that only the experiment reads. `servers` and `seed` are
/// left out because they also configure the page's main cluster.
fn experiment_only_parameters() -> impl Iterator<Item = &'static str> {
    let is_experiment_only = |it: &Parameter| !matches!(it, Parameter::Servers | Parameter::Seed);
    Parameter::ALL.into_iter().filter(is_experiment_only).map(Parameter::name)
}

/// Returns the experiment settings in the page's URL as a query string, if there are any.
fn query_in_url() -> Option<String> {
    let has_param = |name| browser::query_param(name).is_some();
    let pair = |it: Parameter| Some(format!("{}={}&", it.name(), browser::query_param(it.name())?));
    let is_requested =
        has_param(export::URL_PARAMETER) && experiment_only_parameters().any(has_param);
    is_requested.then(|| Parameter::ALL.into_iter().filter_map(pair).collect())
}

fn clear_url() {
    for name in experiment_only_parameters().chain([export::URL_PARAMETER]) {
        browser::set_query_param(name, None);
    }
}

/// Closes the experiment and loads a trial into the simulator, paused just after the leader
/// crashes.
fn open_trial(shared: &Shared, setup: &Setup, number: u32) {
    // The worker has already run this trial, so replaying it cannot fail.
    let Ok(replay) = setup.replay(number) else { return };
    let (position, at) = (replay.crash_position, replay.trial.crash_us);
    let shown = Shown { position, at, mode: Mode::Flow, view: View::Cluster.into() };
    let name = Some(labels::trial(&shared.texts, setup, &replay.trial).into());
    shared.dispatch(UiAction::Close);
    shared.dispatch(RunAction::Open(Rc::new(Saved { name, ..Saved::new(replay.run, shown) })));
}
