//! The interactive chart for the election experiment. It plots the cumulative distribution of
//! downtime for each series. A series is a set of trials that share the same settings. The user
//! picks a trial with the pointer or the arrow keys, and opens it with a click or Enter.

use std::rc::Rc;

use experiment::{Published, Setup};
use text::key;
use yew::prelude::*;

use super::lab::Series;
use super::plot::Plot;
use super::svg::px;
use super::{labels, svg};
use crate::ui::shared::{Shared, use_shared};
use crate::ui::space::use_space;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct ChartProps {
    pub(super) series: Vec<Rc<Series>>,
    /// The series whose trials the arrow keys move through.
    pub(super) selected: Option<Rc<Series>>,
    /// The callback that opens a trial, given the trial's setup and number.
    pub(super) onopen: Callback<(Setup, u32)>,
}

/// Identifies a trial in the chart by its series' [`Series::slot`] and by its rank. The rank is the
/// trial's index when the series is sorted by downtime.
type Cursor = (usize, usize);

/// Renders the chart.
#[component]
pub(super) fn Chart(props: &ChartProps) -> Html {
    let shared = use_shared();
    let node = use_node_ref();
    let space = use_space(&node);
    let cursor = use_state_eq(|| None::<Cursor>);
    let ChartProps { series, selected, onopen } = props;
    let font = space.rem * if space.width < 34.0 * space.rem { 0.95 } else { 1.25 };
    let plot = Plot::new(series, space.width, space.height, font);
    let slot = selected.as_ref().map(|it| it.slot);
    let drawing = use_memo((shared.texts.clone(), plot.clone(), series.clone(), slot), |it| {
        AttrValue::from(svg::chart(&it.0, &it.1, &it.2, it.3))
    });
    let pick = {
        let (plot, series) = (plot.clone(), series.clone());
        move |event: &MouseEvent| {
            let at = (f64::from(event.offset_x()), f64::from(event.offset_y()));
            plot.nearest(&series, at).map(|(series, rank)| (series.clone(), rank))
        }
    };
    let onmousemove = {
        let (pick, cursor) = (pick.clone(), cursor.setter());
        move |event: MouseEvent| cursor.set(pick(&event).map(|(series, rank)| (series.slot, rank)))
    };
    let onclick = {
        let onopen = onopen.clone();
        move |event: MouseEvent| pick(&event).iter().for_each(|it| open(&onopen, &it.0, it.1))
    };
    let hide = {
        let cursor = cursor.setter();
        Callback::from(move |()| cursor.set(None))
    };
    let tip = cursor.and_then(|(slot, rank)| {
        tooltip(&shared, &plot, series.iter().find(|it| it.slot == slot)?, rank)
    });
    let slider = selected.as_ref().and_then(|it| slider(&shared, it, &cursor, onopen));
    html! {
        <figure class="experiment-figure">
            <div class={classes!("experiment-chart", tip.is_some().then_some("pointing"))} ref={node}
                {onmousemove} {onclick} onmouseleave={hide.reform(|_| ())} onfocusout={hide.reform(|_| ())}>
                <div>{ Html::from_html_unchecked((*drawing).clone()) }</div>
                // Use `if let` rather than a bare `Option`. A bare `Option` produces no node while
                // it is `None`, so Yew would recreate the slider when the tooltip appears, and the
                // slider would lose the focus.
                if let Some(slider) = slider { { slider } }
                if let Some(tip) = tip { { tip } }
            </div>
            <figcaption>
                if !series.is_empty() { <span>{ shared.text(key!("experiment-legend-click")) }</span> }
                if series.iter().any(|it| Published::of(&it.setup).is_some()) {
                    <span>{ shared.text(key!("experiment-legend-paper")) }</span>
                }
            </figcaption>
        </figure>
    }
}

fn open(onopen: &Callback<(Setup, u32)>, series: &Series, rank: usize) {
    if let Some(trial) = series.results.trials().get(rank) {
        onopen.emit((series.setup, trial.number));
    }
}

/// Renders a slider that lets keyboard users move through the trials in the selected series. The
/// slider starts at the median trial. Returns `None` until the series has a trial.
fn slider(
    shared: &Shared,
    series: &Rc<Series>,
    cursor: &UseStateHandle<Option<Cursor>>,
    onopen: &Callback<(Setup, u32)>,
) -> Option<Html> {
    let (slot, last) = (series.slot, series.results.trials().len().checked_sub(1)?);
    let rank = cursor.filter(|it| it.0 == slot).map_or(last / 2, |it| it.1.min(last));
    let value = labels::trial(&shared.texts, &series.setup, &series.results.trials()[rank]);
    let onkeydown = {
        let (cursor, onopen, series) = (cursor.setter(), onopen.clone(), series.clone());
        let step = (last + 1).div_ceil(100);
        move |event: KeyboardEvent| {
            let next = match event.key().as_str() {
                "ArrowRight" | "ArrowUp" => rank + step,
                "ArrowLeft" | "ArrowDown" => rank.saturating_sub(step),
                "PageUp" => rank + 10 * step,
                "PageDown" => rank.saturating_sub(10 * step),
                "Home" => 0,
                "End" => last,
                "Enter" => return open(&onopen, &series, rank),
                _ => return,
            };
            event.prevent_default();
            cursor.set(Some((slot, next.min(last))));
        }
    };
    let cursor = cursor.setter();
    let name = [("timeout", labels::name(&shared.texts, &series.setup).into())];
    Some(html! {
        <div role="slider" tabindex="0" aria-label={shared.texts.with(key!("experiment-chart"), &name)}
            aria-valuemin="1" aria-valuemax={(last + 1).to_string()} aria-valuenow={(rank + 1).to_string()}
            aria-valuetext={value} {onkeydown} onfocus={move |_| cursor.set(Some((slot, rank)))} />
    })
}

/// Marks a trial on its curve and describes it.
fn tooltip(shared: &Shared, plot: &Plot, series: &Series, rank: usize) -> Option<Html> {
    let trial = series.results.trials().get(rank)?;
    let (x, y) = plot.point(series, rank);
    // The further right the point is, the further left the label is shifted, so that the label
    // never leaves the chart.
    let style =
        format!("--x: {}px; --y: {}px; --shift: {}%", px(x), px(y), px(-100.0 * x / plot.width));
    Some(html! {
        <div class={classes!("experiment-tip", svg::color_class(series), (y < plot.height / 2.0).then_some("below"))}
            {style} aria-hidden="true">
            <span>{ labels::trial(&shared.texts, &series.setup, trial) }</span>
        </div>
    })
}
