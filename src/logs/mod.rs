//! The Logs view: a scrollable table of all logs, aligned by index.

mod row;
mod window;

use std::rc::Rc;

use cluster::Cluster;
use cluster::history::Moment;
use layout::{Column, LogRow, Space};
use raft::Index;
use text::key;
use yew::prelude::*;

use self::row::{CellSigns, ServerLog};
use self::window::{Bar, Scroller};
use crate::ui::shared::use_shared;
use crate::ui::space::use_space;

/// The minimum column width, in rem.
const COLUMN_REM: f64 = 3.2;

/// The width of the column of server names, in rem. It must match `logs.css`.
const NAMES_REM: f64 = 13.8;

/// The width of that column on a narrow page, and the width below which a page is narrow.
const NARROW_NAMES_REM: f64 = 5.6;
const NARROW_REM: f64 = 45.0;

/// The minimum number of columns.
const MIN_COLUMNS: usize = 3;

/// The number of servers above which the rows are more compact.
const MANY_SERVERS: usize = 5;

/// Properties of [`Logs`].
#[derive(Clone, PartialEq, Properties)]
pub struct LogsProps {
    /// The cluster.
    pub cluster: Rc<Cluster>,
    /// The latest step.
    #[prop_or_default]
    pub latest: Option<Rc<Moment>>,
}

/// Renders the Logs view.
#[component]
pub fn Logs(props: &LogsProps) -> Html {
    let shared = use_shared();
    let node = use_node_ref();
    let space = use_space(&node);
    let first_index = use_state_eq(|| None::<Index>);
    let events = props.latest.as_ref().map_or(&[][..], |moment| &moment.events);
    let logs = layout::Logs::new(&props.cluster, *first_index, columns_in(space), events);
    let go = {
        let first_index = first_index.setter();
        Callback::from(move |first: Option<Index>| first_index.set(first))
    };
    let column = |column: &Column| {
        html! {
            <th key={column.index} scope="col" class={classes!(column.conflict.then_some("conflict"))}>
                { column.index }
                if column.conflict {
                    { " " }<span class="only-heard">{ shared.text(key!("logs-conflict")) }</span>
                    <span class="logs-sign" aria-hidden="true">{ "≠ " }{ shared.text(key!("logs-conflict")) }</span>
                }
            </th>
        }
    };
    let many = logs.rows.len() > MANY_SERVERS;
    let row =
        |row: &Rc<LogRow>| html! { <ServerLog key={row.sheet.id.number()} row={row.clone()} /> };
    html! {
        <main class="logs" ref={node} aria-label={shared.text(key!("logs-title"))}>
            <Bar window={logs.window} conflicts={logs.conflicts} go={go.clone()} />
            <Scroller window={logs.window} {go}>
                <table class={classes!("logs-table", many.then_some("many"))}>
                    <caption class="only-heard">{ shared.text(key!("logs-title")) }</caption>
                    <thead>
                        <tr key={0}>
                            <th key={0} scope="col">{ shared.text(key!("logs-index")) }</th>
                            { for logs.columns.iter().map(column) }
                        </tr>
                    </thead>
                    <tbody>{ for logs.rows.iter().map(row) }</tbody>
                </table>
                <CellSigns />
            </Scroller>
        </main>
    }
}

/// Returns the number of columns that fit.
fn columns_in(space: Space) -> usize {
    let width = space.width / space.rem.max(1.0);
    let names = if width < NARROW_REM { NARROW_NAMES_REM } else { NAMES_REM };
    (((width - names) / COLUMN_REM) as usize).max(MIN_COLUMNS)
}
