//! One server's row in the Logs view, and the legend.

use std::rc::Rc;

use app_state::{Action, Panel, UiAction};
use layout::{CellStatus, ConflictFate, LogEntry, LogRow};
use raft::{EntryId, Index, Term};
use text::{Key, key};
use yew::prelude::*;

use crate::stage::sheet::{short, short_members, sign, state};
use crate::ui::button::Button;
use crate::ui::icon::Icon;
use crate::ui::names::term_class;
use crate::ui::shared::{Shared, use_shared};

/// The number of characters of a value that fit into a cell.
const CELL_CHARS: usize = 4;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct ServerLogProps {
    pub(super) row: Rc<LogRow>,
}

/// Renders one server's log.
#[component]
pub(super) fn ServerLog(props: &ServerLogProps) -> Html {
    let shared = use_shared();
    let LogRow { sheet, applied, .. } = &*props.row;
    let more = Action::Ui(UiAction::TogglePanel(Panel::Server(sheet.id)));
    let state = state(&shared, sheet);
    let args = [
        ("server", sheet.id.into()),
        ("state", state.as_str().into()),
        ("term", sheet.term.into()),
    ];
    let label = shared.texts.with(key!("sheet-label"), &args);
    html! {
        <tr class={classes!("logs-row", sheet.role.name(), sheet.state.name(), term_class(sheet.term))}
            data-server={sheet.id.to_string()} data-role={sheet.role.name()} data-alive={sheet.state.name()}
            data-term={sheet.term.to_string()}
            data-voted-for={sheet.voted_for.map_or_else(String::new, |id| id.to_string())}
            data-commit={sheet.commit.unwrap_or(0).to_string()} data-log={sheet.log_text()}>
            <th scope="row" key={0} aria-label={label}>
                <span class="logs-name">
                    <span aria-hidden="true">{ sign(sheet) }</span>
                    <b>{ sheet.id.to_string() }</b>
                    <span class="logs-state">{ state }</span>
                </span>
                <span class="logs-numbers">
                    { marks(&shared, sheet) }
                    <span class="logs-term">{ shared.text(key!("sheet-term")) }{ " " }<b>{ sheet.term }</b></span>
                    <span class="logs-known">{ known(&shared, sheet, *applied) }</span>
                </span>
                <Button class="icon-button" compact=true sign={Icon::More} name={shared.text(key!("server-more"))}
                    onclick={shared.callback(more)} />
            </th>
            { for props.row.numbered().map(|(index, place)| {
                html! { <td key={index}>{ cell(&shared, place, index) }{ signs(sheet, index) }</td> }
            }) }
        </tr>
    }
}

/// Describes the server's `commitIndex` and `lastApplied`.
fn known(shared: &Shared, sheet: &layout::Sheet, applied: Option<Index>) -> AttrValue {
    match (sheet.commit, applied) {
        (Some(commit), Some(applied)) => {
            let args = [("commit", commit.into()), ("applied", applied.into())];
            shared.texts.with(key!("logs-known"), &args).into()
        }
        _ => shared.text(key!("sheet-forgotten")),
    }
}

/// Renders the leader's `matchIndex` and `nextIndex` for this log as numbers.
fn marks(shared: &Shared, sheet: &layout::Sheet) -> Html {
    let Some((next_index, match_index, term)) = sheet.marks else {
        return html! {};
    };
    let label = shared
        .texts
        .with(key!("sheet-marks"), &[("next", next_index.into()), ("match", match_index.into())]);
    html! {
        <span class={classes!("logs-marks", term_class(term))} role="img" aria-label={label.clone()}
            title={label}>{ format!("▲ {match_index} △ {next_index}") }</span>
    }
}

/// Renders the markers for the leader's `matchIndex` and `nextIndex`, if they point at `index`.
fn signs(sheet: &layout::Sheet, index: Index) -> Html {
    let (next_index, match_index, term) = sheet.marks.unwrap_or_default();
    let is_match = sheet.marks.is_some() && match_index == index;
    let is_next = sheet.marks.is_some() && next_index == index;
    html! {
        <span class={classes!("logs-places", term_class(term))} aria-hidden="true">
            { is_match.then_some("▲") }{ is_next.then_some("△") }
        </span>
    }
}

fn cell(shared: &Shared, place: CellStatus, index: Index) -> Html {
    match place {
        CellStatus::Empty => html! { <span class="logs-cell gap"></span> },
        CellStatus::Snapshot(term) => snapshot(shared, index, term),
        CellStatus::Entry(entry) => entry_cell(shared, entry),
    }
}

/// Renders an index that the snapshot covers. The last one shows the snapshot's term.
fn snapshot(shared: &Shared, index: Index, term: Option<Term>) -> Html {
    let text = match term {
        Some(term) => {
            let last = EntryId { index, term };
            shared.texts.with(key!("sheet-snapshot"), &[("last", last.into())])
        }
        None => shared.texts.get(key!("logs-in-snapshot")),
    };
    html! {
        <span class={classes!("logs-cell", "in-snapshot", term.map(term_class))} title={text.clone()}>
            <span class="only-heard">{ text }</span>
            if let Some(term) = term {
                <small aria-hidden="true">{ format!("@{term}") }</small>
            }
        </span>
    }
}

fn entry_cell(shared: &Shared, entry: LogEntry) -> Html {
    let LogEntry { cell, applied, changed, fate } = entry;
    let members = cell.payload.members();
    let value = cell.payload.value().map(ToString::to_string);
    let text = match (members, value) {
        (Some(members), _) => members.to_string(),
        (None, value) => value.unwrap_or_else(|| "∅".to_owned()),
    };
    let known = match (applied, cell.committed) {
        (true, _) => "applied",
        (false, true) => "committed",
        (false, false) => "written",
    };
    let args =
        [("value", text.as_str().into()), ("term", cell.term.into()), ("known", known.into())];
    let label = shared.texts.with(key!("logs-entry"), &args);
    let fate_key = fate.map(|fate| match fate {
        ConflictFate::Stays => key!("logs-stays"),
        ConflictFate::Overwritten => key!("logs-gives-way"),
        ConflictFate::Open => key!("logs-open"),
    });
    let label = match fate_key {
        Some(key) => format!("{label}. {}", shared.texts.get(key)),
        None => label,
    };
    let loses = fate == Some(ConflictFate::Overwritten);
    let shown = members.map_or_else(|| short(&text, CELL_CHARS), short_members);
    let long = shown.chars().count() > 3;
    html! {
        <span class={classes!("logs-cell", term_class(cell.term), members.map(|_| "members"),
                (!cell.committed).then_some("uncommitted"), changed.then_some("changed"),
                long.then_some("long"), fate.map(|_| "conflict"), loses.then_some("loses"))} title={label.clone()}>
            <span class="only-heard">{ label }</span>
            <b aria-hidden="true">{ shown }</b>
            <small aria-hidden="true">
                { format!("@{}", cell.term) }{ applied.then_some(" ✓") }{ loses.then_some(" ✗") }
            </small>
        </span>
    }
}

/// Renders the legend.
#[component]
pub(super) fn CellSigns() -> Html {
    let shared = use_shared();
    let item = |(class, sign, key): (&'static str, &str, Key)| {
        html! {
            <li><span class={classes!("logs-sample", class)}>{ sign }</span>{ shared.text(key) }</li>
        }
    };
    let items = [
        ("logs-cell term-1", "x", key!("logs-key-committed")),
        ("logs-cell term-1 uncommitted", "x", key!("logs-key-uncommitted")),
        ("", "@2", key!("logs-key-term")),
        ("", "✓", key!("logs-key-applied")),
        ("logs-cell in-snapshot", "", key!("logs-key-snapshot")),
        ("", "▲", key!("logs-key-match")),
        ("", "△", key!("logs-key-next")),
        ("conflict", "≠", key!("logs-key-conflict")),
        ("conflict", "✗", key!("logs-key-loses")),
    ];
    html! { <ul class="logs-key" aria-hidden="true">{ for items.into_iter().map(item) }</ul> }
}
