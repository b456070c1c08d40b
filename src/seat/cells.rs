//! Renders a log as a row of cells, for the panel in which a user plays a server.

use lesson::seat::{Answer, Question};
use raft::{Entry, EntryId, Log};
use text::key;
use yew::prelude::*;

use crate::ui::names::term_class;
use crate::ui::shared::Shared;

/// The number of common entries to show when a question's choices are logs. These entries come just
/// before the first index at which the logs differ.
const COMMON_ENTRIES: u64 = 2;

/// The maximum number of entries shown for a log or message. If there are more, only the last ones
/// are shown.
pub(super) const MAX_ENTRIES: usize = 8;

/// Returns the first log index to show for a question whose choices are logs. It is slightly before
/// the first index at which those logs differ.
pub(super) fn first_shown_index(question: &Question) -> u64 {
    let logs: Vec<&Log> = question
        .choices
        .iter()
        .filter_map(|choice| match choice {
            Answer::Log(log) => Some(log),
            _ => None,
        })
        .collect();
    let Some((first, others)) = logs.split_first() else {
        return 1;
    };
    let is_common = |index: &u64| {
        first.get(*index).is_some() && others.iter().all(|log| log.get(*index) == first.get(*index))
    };
    let diverges_at = (first.start().index + 1..).find(|index| !is_common(index)).unwrap_or(1);
    diverges_at.saturating_sub(COMMON_ENTRIES).max(1)
}

/// Renders a log, starting at index `from`.
pub fn cells(shared: &Shared, log: &Log, from: u64) -> Html {
    let start = log.start();
    let shown: Vec<&Entry> =
        log.iter().filter(|(id, _)| id.index >= from).map(|(_, entry)| entry).collect();
    let (hidden, last) = shown.split_at(shown.len().saturating_sub(MAX_ENTRIES));
    let more = !hidden.is_empty() || from > start.index + 1;
    html! {
        <span class="seat-cells">
            if start.index > 0 {
                <span class={classes!("seat-cell", "seat-snapshot", term_class(start.term))}>
                    { snapshot_text(shared, start) }
                </span>
            }
            if more { <span>{ "…" }</span> }
            if start.index == 0 && log.last_index() == 0 {
                <span class="seat-empty">{ shared.text(key!("seat-log-empty")) }</span>
            }
            { for last.iter().copied().map(cell) }
        </span>
    }
}

pub(super) fn cell(entry: &Entry) -> Html {
    html! { <span class={classes!("seat-cell", term_class(entry.term))}>{ entry_text(entry) }</span> }
}

/// Formats an entry as its value with the term as a subscript, such as `a₁`.
pub fn entry_text(entry: &Entry) -> String {
    let value = match entry.payload.members() {
        Some(members) if members.is_joint() => "C-old,new".to_owned(),
        Some(_) => "C-new".to_owned(),
        None => entry.payload.to_string(),
    };
    let subscript = |digit: char| char::from_u32(u32::from('₀') + digit.to_digit(10)?);
    value.chars().chain(entry.term.to_string().chars().filter_map(subscript)).collect()
}

/// Describes a position in a log by its index and term.
pub(super) fn entry_id(shared: &Shared, id: EntryId) -> String {
    shared
        .texts
        .with(key!("seat-entry-id"), &[("index", id.index.into()), ("term", id.term.into())])
}

/// Describes a snapshot by its last index.
pub(super) fn snapshot_text(shared: &Shared, last: EntryId) -> String {
    format!("{} {}", shared.texts.get(key!("seat-field-snapshot")), last.index)
}
