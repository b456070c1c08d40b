//! A server's card. Unknown values are question marks, and values changed by the current line are
//! highlighted.

use cluster::NodeState;
use observed::{ObservedLog, ObservedRole, ObservedState, StateChange, role_key, voted};
use raft::RoleKind;
use text::{Texts, key};
use yew::prelude::*;

use crate::ui::names::{role_sign, term_class};

/// The number of log entries that fit on a card.
const CELLS: usize = 6;

/// The maximum number of truncated entries shown after the log.
const TRUNCATED_CELLS: usize = 2;

/// The contents of a server's card.
pub(crate) struct ServerCard<'a> {
    pub(crate) name: &'a str,
    /// The name as displayed, which may be shortened.
    pub(crate) label: &'a str,
    pub(crate) state: &'a ObservedState,
    /// The line's changes, and the log before them; only for the server that acted.
    pub(crate) change: Option<(&'a StateChange, Option<&'a ObservedLog>)>,
    /// The inline style that positions the card.
    pub(crate) style: Option<String>,
    /// Whether to show the compact form.
    pub(crate) chip: bool,
    pub(crate) is_crashed: bool,
}

/// A log entry on a card.
struct TraceCell {
    index: u64,
    term: u64,
    class: Classes,
}

impl ServerCard<'_> {
    pub(crate) fn draw(&self, texts: &Texts) -> Html {
        let Self { name, state, .. } = self;
        let change = self.change.map(|(change, _)| change.clone()).unwrap_or_default();
        let role = state.role.map(role_kind);
        let label = role_label(texts, state, self.is_crashed);
        let alive = if self.is_crashed { NodeState::Crashed } else { NodeState::Up }.name();
        let number = |known: Option<u64>| known.map_or_else(|| "?".to_owned(), |it| it.to_string());
        let lit = |is_new: bool| is_new.then_some("changed");
        html! {
            <div role="group" key={(*name).to_owned()} class={classes!("sheet", alive, role.map(RoleKind::name), term_class(state.term.unwrap_or(0)),
                    self.change.map(|_| "acted"), self.chip.then_some("chip"))}
                style={self.style.clone()} aria-label={(*name).to_owned()} data-trace-server={(*name).to_owned()}
                data-term={number(state.term)} data-commit={number(state.commit)} data-alive={alive}
                data-role={role.map_or("?", RoleKind::name)}>
                <div class="sheet-top">
                    <b class={classes!("trace-name", (self.label.len() > 3).then_some("long"))} title={(*name).to_owned()}>{ self.label }</b>
                    <b class={classes!("sheet-role", lit(change.role))}>
                        <span aria-hidden="true">{ role.map(role_sign) }{ " " }</span>{ label }
                    </b>
                    <span class={classes!("sheet-term", lit(change.term))}>
                        <small>{ texts.get(key!("sheet-term")) }</small>{ " " }<b>{ number(state.term) }</b>
                    </span>
                </div>
                <div class="log"><div class="log-cells">{ self.cells() }</div></div>
                <p class="sheet-line">
                    <span class={classes!(lit(change.vote))}>{ voted(state, texts) }</span>
                </p>
                <div class="sheet-head">
                    <span class={classes!(lit(change.commit))}>
                        { texts.get(key!("sheet-commit")) }{ " " }<b>{ number(state.commit) }</b>
                    </span>
                </div>
            </div>
        }
    }

    /// Renders the last entries, followed by any that were just truncated.
    fn cells(&self) -> Html {
        let Some(log) = &self.state.log else {
            return html! { <span class="log-hidden">{ "?" }</span> };
        };
        if log.terms.is_empty() && log.first > 1 {
            return html! { <span class="trace-log-end">{ format!("… {}@?", log.last_index()) }</span> };
        }
        let last = log.entries_from(log.last_index().saturating_sub(CELLS as u64));
        let mut cells: Vec<TraceCell> = last.map(|(index, term)| self.cell(index, term)).collect();
        if let Some((StateChange { torn: Some(torn), .. }, Some(before))) = self.change {
            let torn = before.entries().filter(|(index, _)| torn.contains(index));
            let torn = torn.take(TRUNCATED_CELLS).map(|(index, term)| TraceCell {
                index,
                term,
                class: classes!("torn"),
            });
            cells.extend(torn);
        }
        let is_complete = cells.len() <= CELLS && log.first == 1;
        let shown = if is_complete { CELLS } else { CELLS - 1 };
        let (hidden, free) = (cells.len().saturating_sub(shown), shown.saturating_sub(cells.len()));
        html! {
            <>
                if !is_complete { <span class="log-hidden">{ "…" }</span> }
                { for cells.into_iter().skip(hidden).map(|TraceCell { index, term, class }| html! {
                    <span class={classes!("cell", term_class(term), class)} title={index.to_string()}><b>{ term }</b></span>
                }) }
                { for (0..free).map(|_| html! { <i class="cell gap"></i> }) }
            </>
        }
    }

    fn cell(&self, index: u64, term: u64) -> TraceCell {
        let is_committed = self.state.commit.is_some_and(|commit| index <= commit);
        let written = self.change.and_then(|(change, _)| change.written.as_ref());
        let is_new = written.is_some_and(|written| written.contains(&index));
        let class = classes!((!is_committed).then_some("uncommitted"), is_new.then_some("changed"));
        TraceCell { index, term, class }
    }
}

/// Returns the label of a server's role, or "crashed".
pub(crate) fn role_label(texts: &Texts, state: &ObservedState, is_crashed: bool) -> String {
    let key = is_crashed.then_some(key!("state-crashed")).or(state.role.map(role_key));
    key.map_or_else(|| "?".to_owned(), |key| texts.get(key))
}

/// Converts an observed role to the simulator's [`RoleKind`].
pub(crate) fn role_kind(role: ObservedRole) -> RoleKind {
    match role {
        ObservedRole::Follower => RoleKind::Follower,
        ObservedRole::Candidate => RoleKind::Candidate,
        ObservedRole::Leader => RoleKind::Leader,
    }
}
