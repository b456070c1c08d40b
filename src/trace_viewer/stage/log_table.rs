//! The trace viewer's table of all servers' logs, aligned by index.

use std::ops::RangeInclusive;
use std::rc::Rc;

use layout::Column;
use text::{Texts, key};
use trace_check::{ObservedLog, ObservedState, ObservedStep, short_names};
use yew::prelude::*;

use crate::logs::table::{cell, gap, table};
use crate::stage::entry::entry;
use crate::ui::button::Button;
use crate::ui::space::use_space;

/// The total width of the columns that do not hold entries, in rem.
const FIXED_REM: f64 = 13.0;

/// The width of one entry's column, in rem.
const CELL_REM: f64 = 2.6;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct TraceLogsProps {
    pub(crate) texts: Rc<Texts>,
    pub(crate) names: Rc<Vec<String>>,
    pub(crate) step: Rc<ObservedStep>,
    /// The index of the entry that the current violation is about, if any.
    pub(crate) entry: Option<u64>,
}

/// Shows the logs, with as many index columns as will fit. By default, the table is centered on
/// `entry`. If `entry` is `None`, it shows the end of the longest log.
#[component]
pub(crate) fn TraceLogs(props: &TraceLogsProps) -> Html {
    let TraceLogsProps { texts, names, step, entry } = props;
    let node = use_node_ref();
    let space = use_space(&node);
    let chosen = use_state_eq(|| None::<(Option<u64>, u64)>);
    let capacity = ((space.width / space.rem - FIXED_REM) / CELL_REM).max(3.0) as u64;
    let logs = names.iter().filter_map(|name| step.state(name)?.log.as_deref());
    let count = logs.map(ObservedLog::last_index).max().unwrap_or_default();
    let count = count.max(entry.unwrap_or_default().min(count + capacity));
    // If the user has paged through the table, keep that position until another entry is
    // highlighted.
    let paged = chosen.filter(|(for_entry, _)| for_entry == entry).map(|(_, last)| last);
    let last = paged.or(entry.map(|entry| entry.saturating_add(capacity / 2))).unwrap_or(count);
    let last = last.min(count).max(capacity);
    let labels = short_names(names);
    let indexes: Vec<u64> = (last - capacity + 1..=last).collect();
    let page_button = |key, hidden: u64, to: u64| {
        let (chosen, entry) = (chosen.setter(), *entry);
        let onclick =
            move |_: MouseEvent| chosen.set(Some((entry, if to < count { to } else { u64::MAX })));
        html! { if hidden > 0 { <Button name={texts.with(key, &[("count", hidden.into())])} {onclick} /> } }
    };
    let columns = indexes.iter().map(|&index| Column { index, conflict: false });
    let rows = names.iter().zip(&labels).map(|(name, label)| row(props, name, label, &indexes));
    html! {
        <div class="trace-logs" ref={node} tabindex="0" role="group" aria-label={texts.get(key!("logs-title"))}>
            { table(texts, &columns.collect::<Vec<_>>(), &[], 0, &[(key!("logs-commit"), 4.0)], rows.collect()) }
            { page_button(key!("logs-earlier"), last - capacity, last - capacity) }
            { page_button(key!("logs-later"), count.saturating_sub(last), last + capacity) }
        </div>
    }
}

/// Renders one server's row, which shows the term of each entry and the commit index.
fn row(props: &TraceLogsProps, name: &str, label: &str, indexes: &[u64]) -> Html {
    let TraceLogsProps { step, entry, .. } = props;
    let unknown = ObservedState::default();
    let state = step.state(name).unwrap_or(&unknown);
    let appended = (step.server == name).then(|| step.change().written).flatten();
    let render = |&index: &u64| {
        let term = state.log.as_ref().and_then(|log| log.term_at(index));
        let content = log_entry(state, index, appended.as_ref());
        let class = (Some(index) == *entry).then_some("trace-at-issue");
        cell(index, term.map(|term| term.to_string()), html! { <div {class}>{ content }</div> })
    };
    html! {
        <tr data-log-row={name.to_owned()} class={step.is_crashed(name).then_some("crashed")}>
            <th scope="row" class="log-name" title={name.to_owned()}><b>{ label }</b></th>
            { indexes.iter().map(render).collect::<Html>() }
            <td class="log-extra">{ state.commit.map_or_else(|| "?".to_owned(), |it| it.to_string()) }</td>
        </tr>
    }
}

/// Renders the entry at `index` in a server's log. A trace reports only the entry's term. An
/// unknown term is shown as a question mark.
pub(super) fn log_entry(
    state: &ObservedState,
    index: u64,
    appended: Option<&RangeInclusive<u64>>,
) -> Html {
    if state.log.as_ref().is_some_and(|log| index > log.last_index()) {
        return gap();
    }
    let term = state.log.as_ref().and_then(|log| log.term_at(index));
    let is_new = appended.is_some_and(|appended| appended.contains(&index));
    let is_committed = term.is_some() && state.commit >= Some(index);
    entry("", term, classes!(is_committed.then_some("committed"), is_new.then_some("new")))
}
