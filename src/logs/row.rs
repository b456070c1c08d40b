//! One server's row in the log table.

use std::rc::Rc;

use app_state::UiAction;
use cluster::NodeState;
use explain::Values;
use layout::{CellStatus, LogRow, ServerView, short_value};
use raft::{EntryId, Index, Payload, RoleKind, Term};
use text::{Texts, key};
use yew::prelude::*;

use super::columns::Columns;
use super::detail::STATE_MACHINE;
use super::measure::state_width;
use super::table::{cell, clickable_cell, gap};
use crate::stage::card::{label, status};
use crate::stage::entry::{entry_state, stored_entry};
use crate::ui::names::term_class;
use crate::ui::shared::{Shared, use_shared};

#[derive(Clone, PartialEq, Properties)]
pub(super) struct ServerLogProps {
    pub(super) row: Rc<LogRow>,
    pub(super) columns: Columns,
    /// Whether the row also shows the server's role and term. The Logs view needs this because it
    /// hides the server cards.
    pub(super) has_status: bool,
    pub(super) explains_entries: bool,
    pub(super) selected: Option<EntryId>,
}

/// Renders one server's log.
#[component]
pub(super) fn ServerLog(props: &ServerLogProps) -> Html {
    let shared = use_shared();
    let texts = &*shared.texts;
    let LogRow { server, applied, machine, progress, has_committed, cells } = &*props.row;
    let number = |it: Option<Index>| it.map_or_else(|| "–".to_owned(), |it| it.to_string());
    let has_crashed = server.state == NodeState::Crashed;
    let fits = |text: &str| state_width(text, props.columns.has_words) <= props.columns.state_width;
    let values = [
        number(server.commit),
        if has_crashed { status(texts, server) } else { ending(machine, fits) },
        number(*applied),
        number(progress.map(|it| it.0)),
        number(progress.map(|it| it.1)),
    ];
    let value = |&nth: &usize| {
        let changed = (nth == 0 && *has_committed).then_some("changed");
        let words = (nth == STATE_MACHINE && props.columns.has_words).then_some("words");
        let overhangs =
            (values[nth].starts_with('…') && !fits(&values[nth])).then_some("overhangs");
        html! { <td class={classes!("log-extra", changed, words, overhangs)}>{ &values[nth] }</td> }
    };
    let last = server.log.last_index();
    let ends_earlier = last > 0 && cells.iter().all(|(_, status)| *status == CellStatus::Empty);
    let is_leader = server.role == RoleKind::Leader;
    html! {
        <tr class={classes!(server.state.name(), is_leader.then_some("leader"), term_class(server.term))}
            data-log-row={server.id.to_string()}>
            <th scope="row" class="log-name" aria-label={label(texts, server)}>
                <b>{ server.id.to_string() }</b>
                if props.has_status { { card_substitute(texts, server) } }
            </th>
            if ends_earlier {
                <td class="log-ended" colspan={cells.len().to_string()}>{ texts.with(key!("logs-ends"), &[("index", last.into())]) }</td>
            } else {
                { cells.iter().map(|(index, status)| render_cell(&shared, props, *index, *status)).collect::<Html>() }
            }
            { props.columns.detail.columns().iter().map(value).collect::<Html>() }
        </tr>
    }
}

/// Returns the latest values of a state machine that fit into its column. If even the last one is too
/// long, it is cut like an entry. The “…” for older values costs it no characters, and may overhang.
fn ending(summary: &Values, fits: impl Fn(&str) -> bool) -> String {
    let text = summary.clone().ending(&fits).plain();
    let (mark, latest) = text.strip_prefix('…').map_or(("", &*text), |latest| ("…", latest));
    let cut_to = |length| layout::shortened(latest.to_owned(), length);
    let length = (1..=layout::text_length(latest)).rfind(|length| fits(&cut_to(*length)));
    format!("{mark}{}", cut_to(length.unwrap_or(1)))
}

/// Renders a server's role and term. The Logs view hides the server cards, so this element also
/// carries the `data-*` attributes that are normally on the card.
fn card_substitute(texts: &Texts, server: &ServerView) -> Html {
    html! {
        <small data-server={server.id.to_string()} data-role={server.role.name()}
            data-alive={server.state.name()} data-term={server.term.to_string()}
            data-voted-for={server.voted_for.map_or_default(|id| id.to_string())}
            data-commit={server.commit.unwrap_or(0).to_string()} data-log={server.log_text()}>
            { status(texts, server) }<br />{ format!("{} {}", texts.get(key!("card-term")), server.term) }
        </small>
    }
}

fn render_cell(shared: &Shared, props: &ServerLogProps, index: Index, status: CellStatus) -> Html {
    let (texts, server) = (&*shared.texts, &props.row.server);
    let entry = |class| stored_entry(server, index, status, props.columns.max_length, class);
    match status {
        CellStatus::Empty => cell(index, None, gap()),
        CellStatus::Truncated(term, payload) => {
            cell(index, Some(describe(texts, term, &payload, "removed")), entry(None))
        }
        CellStatus::Snapshot(_) => {
            let is_first = props.row.cells.first().is_some_and(|(first, _)| *first == index);
            let content = if is_first { snapshot_bar(texts, props) } else { Html::default() };
            cell(index, Some(texts.get(key!("logs-in-snapshot"))), content)
        }
        CellStatus::Entry(stored) => {
            let id = Some(EntryId { index, term: stored.term });
            let is_selected = props.selected == id;
            let onclick = props
                .explains_entries
                .then(|| shared.callback(UiAction::SelectEntry(id.filter(|_| !is_selected))));
            let state = entry_state(server, index, &stored);
            let description = describe(texts, stored.term, &stored.payload, state);
            clickable_cell(index, Some(description), entry(is_selected.then_some("asked")), onclick)
        }
    }
}

/// Renders one labeled bar that reaches across all visible indexes in a server's snapshot.
fn snapshot_bar(texts: &Texts, props: &ServerLogProps) -> Html {
    let (row, widths) = (&props.row, &props.columns.widths);
    let last = row.server.log.start();
    let count = row.cells.iter().filter(|(index, _)| *index <= last.index).count();
    let span: f64 = widths.iter().take(count).map(|width| width / widths[0]).sum();
    html! {
        <span class="entry compacted" aria-hidden="true" style={format!("--logs--span: {span}")}>
            <b>{ texts.get(key!("logs-snapshot")) }</b>
            <small>{ texts.with(key!("logs-last-term"), &[("term", last.term.into())]) }</small>
        </span>
    }
}

/// Describes an entry in words: its full value, its term and its state, such as "committed".
fn describe(texts: &Texts, term: Term, payload: &Payload, state: &str) -> String {
    let value = payload.members().map_or_else(|| short_value(payload), |it| it.to_string());
    let args = [("value", value.into()), ("term", term.into()), ("known", state.into())];
    texts.with(key!("logs-entry"), &args)
}

#[cfg(test)]
mod tests {
    use cluster::Command;
    use raft::Value;
    use test_support::cases::seeds;
    use test_support::harness::TestCluster;
    use test_support::{typed_value, value};

    use super::*;
    use crate::logs::detail::STATE_MACHINE_REM;
    use crate::ui::number::tests::random;

    fn state_after(writes: &[Value]) -> Values {
        let mut sim = TestCluster::in_hold_mode(1);
        sim.elect_manually(1);
        for write in writes {
            sim.apply(Command::Request(None, *write));
        }
        let leader = sim.cluster.leaders().next().expect("the server leads");
        Values::of_state(&leader.volatile().state_machine)
    }

    #[test]
    fn omitted_values_are_marked_at_no_cost_to_the_last_one() {
        for seed in seeds(0..600_u64) {
            let pick = |nth: u8| typed_value(random((seed, nth), 9) as usize);
            let writes: Vec<Value> = (0..=(seed % 4) as u8).map(pick).collect();
            let (state, last) = (state_after(&writes), writes[writes.len() - 1]);
            let width = STATE_MACHINE_REM + (seed % 23) as f64 * 0.25;
            let fits = |text: &str| state_width(text, true) <= width;
            let (shown, alone) = (ending(&state, fits), ending(&state_after(&[last]), fits));
            let context = format!("seed {seed}: {shown} for {state:?} in {width} rem");
            let has_all = shown == state.plain() || state.plain() == last.as_str();
            assert_eq!(shown.starts_with('…'), !has_all, "{context}");
            assert!(fits(&shown) || shown == format!("…{alone}"), "{context}");
            assert!(fits(&alone) && shown.contains(&alone), "{context}");
            assert_eq!(alone == last.as_str(), fits(last.as_str()), "{context}");
        }
    }

    #[test]
    fn a_variable_that_was_assigned_long_ago_is_shown_or_marked() {
        for count in 1..150 {
            let writes = [vec![value("x=1")], vec![value("y=2"); count]].concat();
            let shown = ending(&state_after(&writes), |_| true);
            assert!(shown == "x=1 y=2" || shown == "…y=2", "{shown} after {count} writes");
        }
    }
}
