//! A table of logs that shows only each entry's term, like the figures in the Raft paper.

use raft::{ServerId, ServerSet, Term};
use text::key;
use yew::prelude::*;

use crate::ui::names::term_class;
use crate::ui::shared::use_shared;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct LogTableProps {
    /// The terms of the entries in each log.
    pub(super) logs: Vec<Vec<Term>>,
}

/// Renders one row per server and one column per index.
#[component]
pub(super) fn LogTable(props: &LogTableProps) -> Html {
    let shared = use_shared();
    let longest = props.logs.iter().map(Vec::len).max().unwrap_or(0);
    let cell = |term: Option<&Term>| match term {
        Some(term) => html! { <td class={term_class(*term)}>{ term }</td> },
        None => html! { <td class="none"></td> },
    };
    let row = |(server, log): (ServerId, &Vec<Term>)| {
        html! {
            <tr>
                <th scope="row">{ server.to_string() }</th>
                { for (0..longest).map(|index| cell(log.get(index))) }
            </tr>
        }
    };
    html! {
        <table class="exam-logs">
            <caption>{ shared.text(key!("exam-logs")) }</caption>
            <thead>
                <tr><td></td>{ for (1..=longest).map(|index| html! { <th scope="col">{ index }</th> }) }</tr>
            </thead>
            <tbody>{ for ServerSet::first(props.logs.len()).iter().zip(&props.logs).map(row) }</tbody>
        </table>
    }
}
