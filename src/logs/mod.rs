//! The log table, which shows all servers' logs aligned by index. A small version is always next to
//! the stage (the drawing of the cluster). The Logs view replaces the stage with a larger version
//! that has more columns.

mod columns;
mod detail;
mod legend;
mod measure;
mod row;
pub mod table;
mod window;

use std::collections::VecDeque;
use std::rc::Rc;

use app_state::{AppState, Reading};
use cluster::Cluster;
use cluster::history::RecordedStep;
use layout::LogRow;
use raft::{EntryId, Index};
use text::key;
use yew::prelude::*;

use self::columns::{Placement, Table};
pub use self::measure::LogSize;
use self::row::ServerLog;
use self::window::{Bar, Scroller, paging};
use crate::ui::presenter::PresenterState;
use crate::ui::shared::use_shared;
use crate::ui::space::use_space;

/// Properties of [`Logs`].
#[derive(Clone, PartialEq, Properties)]
pub struct LogsProps {
    /// The cluster.
    pub cluster: Rc<Cluster>,
    /// The most recent simulation steps, oldest first.
    #[prop_or_default]
    pub past: Rc<VecDeque<Rc<RecordedStep>>>,
    /// The number of latest steps whose changes are marked, or `None` if the clock is running.
    #[prop_or(Some(1))]
    pub stopped: Option<usize>,
    /// Whether a click on an entry asks if it is safe.
    #[prop_or_default]
    pub explains_entries: bool,
    /// The index up to which the table shows the cluster's log as committed.
    #[prop_or_default]
    pub committed: Index,
    /// The entry whose copies are marked.
    #[prop_or_default]
    pub selected: Option<EntryId>,
    /// Whether this is the Logs view rather than the table next to the stage.
    #[prop_or_default]
    pub is_large: bool,
    /// The size of the logs when the lesson page appeared, if it is about `matchIndex` or `nextIndex`.
    #[prop_or_default]
    pub opening_size: Option<LogSize>,
}

impl LogsProps {
    /// Collects the properties from the app state.
    #[must_use]
    pub(crate) fn of(state: &AppState, is_large: bool) -> Self {
        let (cluster, past) = (state.cluster().clone(), state.past().clone());
        let reading = state.lessons().open_reading();
        let about_progress = reading.filter(|reading| reading.is_about_follower_progress());
        let opening = about_progress.and_then(Reading::opening_cluster);
        let opening_size = opening.map(LogSize::at_opening);
        let selected = state.durability().map(|it| it.entry);
        // The copies of a selected entry are the only marks.
        let stopped = selected.map(|_| 0).or((!state.is_playing()).then(|| state.marked_steps()));
        Self {
            cluster,
            past,
            stopped,
            selected,
            explains_entries: state.explains_entries(),
            committed: state.committed_index().unwrap_or(0),
            is_large,
            opening_size,
        }
    }
}

/// Renders the log table.
#[component]
pub fn Logs(props: &LogsProps) -> Html {
    let shared = use_shared();
    let LogsProps {
        ref cluster,
        ref past,
        stopped,
        selected,
        explains_entries,
        committed,
        is_large,
        ref opening_size,
    } = *props;
    let node = use_node_ref();
    let space = use_space(&node);
    let first_index = use_state_eq(|| None::<Index>);
    let scroll_to =
        use_callback(first_index.setter(), |first: Option<Index>, setter| setter.set(first));
    // Rounding keeps the same columns on screens that differ only in their resolution.
    let width = (space.width / space.rem.max(1.0) * 4.0).round() / 4.0;
    let presenter = use_context::<Option<PresenterState>>().flatten();
    let placement = match presenter {
        _ if is_large => Placement::LogsView,
        Some(presenter) if presenter.is_projected => Placement::ProjectedSide,
        _ => Placement::Side,
    };
    let before = layout::Logs::before_changes(cluster, past, stopped).unwrap_or(cluster).clone();
    let opening = opening_size.clone();
    let table = Rc::new(Table { cluster: cluster.clone(), before, opening, width, placement });
    let (window, columns) = table.view(*first_index);
    let [page_before, page_around] = [Table::page_before, Table::page_around].map(|find_page| {
        let table = table.clone();
        Callback::from(move |index| find_page(&table, index))
    });
    let style = format!("--logs--font: {:.2}rem", columns.font);
    let logs = layout::Logs::new(cluster, window, past, stopped);
    let row = |row: &Rc<LogRow>| {
        html! { <ServerLog key={row.server.id.number()} row={row.clone()} columns={columns.clone()} has_status={is_large}
        {selected} {explains_entries} /> }
    };
    let rows = logs.rows.iter().map(row).collect();
    let headers = columns.detail.headers(columns.state_width);
    let table =
        table::table(&shared.texts, &logs.columns, &columns.widths, committed, &headers, rows);
    let next_entry = logs.entry_before(selected);
    let table = html! { <Scroller {window} scroll_to={scroll_to.clone()} page_before={page_before.clone()} {next_entry}>{ table }</Scroller> };
    let legend = legend::legend(&shared.texts, &logs, committed);
    let label = shared.text(key!("logs-title"));
    if is_large {
        return html! {
            <main class="logs large" ref={node} aria-label={label} {style}>
                <Bar {window} {legend} cluster={cluster.clone()} {scroll_to} {page_before} {page_around} />
                { table }
            </main>
        };
    }
    let [to_earlier, to_later] = paging(window, &page_before, &scroll_to);
    let page = |count: Index, key, onclick: Callback<MouseEvent>| {
        let text = shared.texts.with(key, &[("count", count.into())]);
        html! { if count > 0 { <button type="button" {onclick}>{ text }</button> } }
    };
    html! {
        <section class={classes!("logs", (window.longest == 0).then_some("empty"))} {style} ref={node} aria-label={label.clone()}>
            <div class="logs-top">
                <h2>{ label }</h2>
                { page(window.earlier(), key!("logs-earlier"), to_earlier) }
                { page(window.later(), key!("logs-later"), to_later) }
                { legend }
            </div>
            { table }
        </section>
    }
}
