//! The trace viewer's card for one server. Values that the trace does not report are shown as
//! question marks.

use std::ops::RangeInclusive;

use cluster::NodeState;
use raft::RoleKind;
use text::{Texts, key};
use trace_check::{ObservedLog, ObservedRole, ObservedState, StateChange, describe_vote, role_key};
use yew::prelude::*;

use super::log_table::log_entry;
use crate::stage::card::CardContent;
use crate::stage::card_log::{place, tray};
use crate::ui::names::term_class;

/// The number of log entries on a card.
const SHOWN_ENTRIES: u64 = 5;

/// The contents of a server's card.
pub(crate) struct ServerCard<'a> {
    pub(crate) name: &'a str,
    /// The name as displayed, which may be shortened.
    pub(crate) label: &'a str,
    pub(crate) state: &'a ObservedState,
    pub(crate) is_crashed: bool,
}

impl ServerCard<'_> {
    /// Renders the card. `style` positions it.
    pub(crate) fn render(
        &self,
        texts: &Texts,
        style: Option<String>,
        is_focused: bool,
        log: Html,
    ) -> Html {
        let Self { name, label, state, is_crashed } = *self;
        let alive = if is_crashed { NodeState::Crashed } else { NodeState::Up };
        let content = CardContent {
            name: label,
            status: role_label(texts, state, is_crashed),
            term: state.term,
            is_term_unwritten: false,
            timer: None,
            detail: html! { <span class="card-vote">{ describe_vote(state, texts) }</span> },
            log,
        };
        html! {
            <div role="group" key={name.to_owned()} {style} title={name.to_owned()}
                class={classes!("card", term_class(state.term.unwrap_or(0)), is_focused.then_some("focused"))}
                aria-label={name.to_owned()} data-trace-server={name.to_owned()}
                data-term={number(state.term)} data-commit={number(state.commit)} data-alive={alive.name()}
                data-role={state.role.map_or("?", |role| role_kind(role).name())}>
                { content.render(texts) }
            </div>
        }
    }

    /// Renders the server's log up to the index `end`, if the trace reports it, and marks the `written` entries.
    pub(crate) fn log(&self, end: u64, written: Option<&RangeInclusive<u64>>) -> Html {
        let first = end.saturating_sub(SHOWN_ENTRIES) + 1;
        let cell = |index| place(index, first, None, "", log_entry(self.state, index, written));
        let cells = (first..=end.max(SHOWN_ENTRIES)).map(cell);
        html! { if self.state.log.is_some() { { tray(SHOWN_ENTRIES, first > 1, cells.collect()) } } }
    }

    /// Renders the card together with the server's `commitIndex`, and highlights the values that have
    /// changed.
    pub(crate) fn render_compared(&self, texts: &Texts, change: &StateChange) -> Html {
        let marks = [
            change.role.then_some("role-changed"),
            change.term.then_some("term-changed"),
            change.vote.then_some("vote-changed"),
        ];
        let last = self.state.log.as_deref().map_or(0, ObservedLog::last_index);
        html! {
            <div class={classes!("trace-server", marks.into_iter().flatten().collect::<Classes>())}>
                { self.render(texts, None, false, self.log(last, change.written.as_ref())) }
                <p class={classes!(change.commit.then_some("changed"))}>
                    { format!("{} {}", texts.get(key!("logs-commit")), number(self.state.commit)) }
                </p>
            </div>
        }
    }
}

/// Formats a number, or a question mark if it is unknown.
fn number(known: Option<u64>) -> String {
    known.map_or_else(|| "?".to_owned(), |it| it.to_string())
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
