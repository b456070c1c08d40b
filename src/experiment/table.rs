//! The election experiment's table of results, with the buttons for the selected series. Each row
//! is one series (the trials of one setup), so the table doubles as the chart's legend.

use std::rc::Rc;

use experiment::{Published, Setup};
use text::{Key, key};
use yew::prelude::*;

use super::lab::Series;
use super::{labels, session, svg};
use crate::ui::button::Button;
use crate::ui::shared::{Shared, use_shared};

/// The percentiles that screen reader users get in place of each curve.
const PERCENTILES: [usize; 7] = [10, 25, 50, 75, 90, 95, 99];

#[derive(Clone, PartialEq, Properties)]
pub(super) struct ResultTableProps {
    pub(super) series: Vec<Rc<Series>>,
    pub(super) selected: Rc<Series>,
    /// The callback that opens a trial, given its setup and its number.
    pub(super) onopen: Callback<(Setup, u32)>,
}

/// Renders the table and the buttons.
#[component]
pub(super) fn ResultTable(props: &ResultTableProps) -> Html {
    let shared = use_shared();
    let ResultTableProps { series, selected, onopen } = props;
    let setup = selected.setup;
    let column = |key| html! { <th scope="col">{ shared.text(key) }</th> };
    let show = |key: Key, percent| {
        let number = selected.results.percentile(percent).map(|trial| trial.number);
        let reason = number.is_none().then(|| shared.text(key!("experiment-no-trials")));
        let onclick = onopen.reform(move |_| (setup, number.unwrap_or(1)));
        html! { <Button name={shared.text(key)} {reason} {onclick} /> }
    };
    let has_paper = series.iter().any(|it| Published::of(&it.setup).is_some());
    let caption = if has_paper { key!("experiment-table-paper") } else { key!("experiment-table") };
    html! {
        <>
            <div class={classes!("experiment-table", (series.len() > 6).then_some("dense"))}>
                <table>
                    <caption>{ shared.text(caption) }</caption>
                    <thead><tr>
                        { column(key!("experiment-column-timeout")) }
                        { column(key!("experiment-column-median")) }
                        { column(key!("experiment-column-p95")) }
                        { column(key!("experiment-column-max")) }
                        { column(key!("experiment-column-split")) }
                    </tr></thead>
                    { for series.iter().map(|it| rows(&shared, it, it.slot == selected.slot)) }
                </table>
            </div>
            { distribution(&shared, series) }
            <div class="experiment-row">
                { show(key!("experiment-show-typical"), 50) }
                { show(key!("experiment-show-worst"), 100) }
                <Button name={shared.text(key!("experiment-remove"))}
                    onclick={session::callback(move |lab| lab.remove(setup))} />
            </div>
        </>
    }
}

/// Renders a row with a series' results, followed by a row with its [`remarks`], if it has any.
fn rows(shared: &Shared, series: &Series, is_selected: bool) -> Html {
    let (texts, setup) = (&shared.texts, series.setup);
    let paper = Published::of(&setup);
    let cell = |percent, published: Option<u64>| {
        html! {
            <td>
                <b>{ labels::percentile(texts, series, percent) }</b>
                if let Some(ms) = published { { " " }<small>{ format!("({ms})") }</small> }
            </td>
        }
    };
    let state = match (series.is_pending, series.is_complete()) {
        (true, _) => "pending",
        (false, true) => "finished",
        (false, false) => "cancelled",
    };
    let remarks = remarks(shared, series);
    html! {
        <tbody key={series.slot} data-series={state} class={classes!(svg::color_class(series), is_selected.then_some("selected"))}
            onclick={session::callback(move |lab| lab.select(setup))}>
            <tr>
                <th scope="row">
                    <button type="button" aria-pressed={is_selected.to_string()}>
                        <i aria-hidden="true">{ series.letter() }</i>{ labels::name(texts, &setup) }
                    </button>
                </th>
                { cell(50, paper.map(|it| it.median_ms)) }
                { cell(95, paper.map(|it| it.p95_ms)) }
                { cell(100, paper.map(|it| it.max_ms)) }
                <td><b>{ labels::split_vote_rate(texts, series) }</b></td>
            </tr>
            if !remarks.is_empty() { <tr><td colspan="5" class="experiment-remarks">{ remarks }</td></tr> }
        </tbody>
    }
}

/// Returns the remarks about a series: which settings differ from those in the paper, whether the
/// series was cancelled, and how many trials hit the time limit.
fn remarks(shared: &Shared, series: &Series) -> String {
    let (texts, results) = (&shared.texts, &series.results);
    let args = [
        ("unfinished", results.unfinished().into()),
        ("trials", results.trials().len().into()),
        ("limit", labels::duration(texts, series.setup.limit_us()).into()),
    ];
    let is_cancelled = !series.is_pending && !series.is_complete();
    let remarks = [
        Some(labels::differences(texts, &series.setup)).filter(|text| !text.is_empty()),
        is_cancelled.then(|| texts.with(key!("experiment-cancelled"), &args)),
        (results.unfinished() > 0).then(|| texts.with(key!("experiment-unfinished"), &args)),
    ];
    remarks.into_iter().flatten().collect::<Vec<_>>().join(" · ")
}

/// Renders the chart's curves as a table for screen readers.
fn distribution(shared: &Shared, series: &[Rc<Series>]) -> Html {
    let texts = &shared.texts;
    let row = |series: &Rc<Series>| {
        let cell = |percent| html! { <td>{ labels::percentile(texts, series, percent) }</td> };
        let (name, differences) =
            (labels::name(texts, &series.setup), labels::differences(texts, &series.setup));
        html! { <tr><th scope="row">{ format!("{name} {differences}") }</th>{ for PERCENTILES.map(cell) }</tr> }
    };
    html! {
        <div class="visually-hidden">
            <table>
                <caption>{ shared.text(key!("experiment-distribution")) }</caption>
                <thead><tr>
                    <th scope="col">{ shared.text(key!("experiment-column-timeout")) }</th>
                    { for PERCENTILES.map(|it| html! { <th scope="col">{ format!("{it}%") }</th> }) }
                </tr></thead>
                <tbody>{ for series.iter().filter(|it| !it.is_pending).map(row) }</tbody>
            </table>
        </div>
    }
}
