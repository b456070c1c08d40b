//! A table of all servers' logs, aligned by index.

use std::rc::Rc;

use observed::{ObservedLog, ObservedMoment, ObservedState, short_names};
use text::{Texts, key};
use yew::prelude::*;

use super::server_card::role_label;
use crate::ui::button::Button;
use crate::ui::names::term_class;
use crate::ui::space::use_space;

/// The widths of the name column and of an entry, in rem.
const NAME_REM: f64 = 8.0;
const CELL_REM: f64 = 3.2;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct TraceLogsProps {
    pub(crate) texts: Rc<Texts>,
    pub(crate) names: Rc<Vec<String>>,
    pub(crate) moment: Rc<ObservedMoment>,
    /// The index of the entry that the current violation is about, if any.
    pub(crate) entry: Option<u64>,
}

/// Shows as many indexes as fit: by default those around `entry`, or else the end of the longest
/// log.
#[component]
pub(crate) fn TraceLogs(props: &TraceLogsProps) -> Html {
    let TraceLogsProps { texts, names, moment, entry } = props;
    let node = use_node_ref();
    let space = use_space(&node);
    let chosen = use_state_eq(|| None::<(Option<u64>, u64)>);
    let room = ((space.width / space.rem - NAME_REM) / CELL_REM).max(1.0) as u64;
    let logs = names.iter().filter_map(|name| moment.state(name)?.log.as_deref());
    let count = logs.map(ObservedLog::last_index).max().unwrap_or_default();
    let count = count.max(entry.unwrap_or_default().min(count + room));
    // The user's paging lasts until another entry is in question.
    let paged = chosen.filter(|(of, _)| of == entry).map(|(_, last)| last);
    let last = paged.or(entry.map(|entry| entry.saturating_add(room / 2))).unwrap_or(count);
    let last = last.min(count).max(room);
    let labels = short_names(names);
    let indexes: Vec<u64> = (last - room + 1..=last).collect();
    let turn = |key, hidden: u64, to: u64| {
        let (chosen, entry) = (chosen.setter(), *entry);
        let onclick =
            move |_: MouseEvent| chosen.set(Some((entry, if to < count { to } else { u64::MAX })));
        html! { if hidden > 0 { <Button name={texts.with(key, &[("count", hidden.into())])} {onclick} /> } }
    };
    html! {
        <div class="trace-logs" ref={node} tabindex="0" role="group" aria-label={texts.get(key!("logs-title"))}>
            <table>
                <tr>
                    <th scope="col">{ texts.get(key!("logs-index")) }</th>
                    { for indexes.iter().map(|index| html! { <th scope="col" class={at_issue(*index, *entry)}>{ *index }</th> }) }
                </tr>
                { for names.iter().zip(&labels).map(|(name, label)| row(props, name, label, &indexes)) }
            </table>
            { turn(key!("logs-earlier"), last - room, last - room) }
            { turn(key!("logs-later"), count.saturating_sub(last), last + room) }
        </div>
    }
}

fn at_issue(index: u64, entry: Option<u64>) -> Classes {
    classes!((Some(index) == entry).then_some("trace-at-issue"))
}

/// Renders the terms of a server's entries, with a question mark for each unknown term.
fn row(props: &TraceLogsProps, name: &str, label: &str, indexes: &[u64]) -> Html {
    let TraceLogsProps { texts, moment, entry, .. } = props;
    let unknown = ObservedState::default();
    let state = moment.state(name).unwrap_or(&unknown);
    let written = (moment.server == name).then(|| moment.change().written).flatten();
    let cell = |index: &u64| {
        let term = state.log.as_ref().and_then(|log| log.term_at(*index));
        let class = classes!(
            term_class(term.unwrap_or_default()),
            (state.commit < Some(*index)).then_some("uncommitted"),
            written.as_ref().filter(|written| written.contains(index)).map(|_| "changed")
        );
        let (class, term) = match &state.log {
            None => ("gap".into(), "?".to_owned()),
            Some(log) if *index > log.last_index() => ("gap".into(), String::new()),
            Some(_) => (class, term.map_or_else(|| "?".to_owned(), |term| term.to_string())),
        };
        html! { <td class={at_issue(*index, *entry)}><span class={classes!("cell", class)}><b>{ term }</b></span></td> }
    };
    html! {
        <tr>
            <th scope="row" title={name.to_owned()}>{ label }<small>{ role_label(texts, state, moment.is_crashed(name)) }</small></th>
            { for indexes.iter().map(cell) }
        </tr>
    }
}
