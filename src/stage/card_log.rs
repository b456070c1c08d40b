//! Renders the end of a server's log on its card, in the notation of the log table.

use layout::{CardLog, CellStatus, Point, ServerView, short_value, text_length};
use raft::Index;
use text::{Texts, key};
use yew::prelude::*;

use super::entry::{payload_entry, stored_entry};

/// The length of the longest overwritten value that a card has room to name.
const MAX_OVERWRITTEN_LENGTH: usize = 3;

/// A card's log, with what the stage knows beyond its server.
#[derive(Clone, PartialEq)]
pub struct ShownLog {
    /// The server's entries.
    pub log: CardLog,
    /// The last visible index that the cluster has committed.
    pub committed: Index,
    /// For each entry that a message has just brought, the offset from which it moves into its place.
    pub arrivals: Vec<(Index, Point)>,
}

impl ShownLog {
    /// Names the entry that the server has just overwritten, or counts the entries that have no room.
    pub(super) fn overwritten(&self, texts: &Texts) -> Option<Html> {
        let content = match self.log.overwritten[..] {
            [] => return None,
            [entry] if text_length(&short_value(&entry.payload)) <= MAX_OVERWRITTEN_LENGTH => {
                html! {
                    <>
                        <b>{ texts.get(key!("card-overwrote")) }</b>
                        { payload_entry(&entry.payload, entry.term, usize::MAX, classes!("removed")) }
                    </>
                }
            }
            ref all => {
                html! { <b>{ texts.with(key!("card-overwrote-many"), &[("count", all.len().into())]) }</b> }
            }
        };
        Some(html! { <span class="card-overwritten">{ content }</span> })
    }

    pub(super) fn render(&self, texts: &Texts, server: &ServerView) -> Html {
        let CardLog { columns, cells, .. } = &self.log;
        let (window, last) = (columns.window, server.log.last_index());
        let compacted = server.log.start().index.min(window.end).saturating_sub(window.earlier());
        let ends_earlier = last > 0 && cells.iter().all(|(_, status)| *status == CellStatus::Empty);
        let cell = |&(index, status): &(Index, CellStatus)| {
            let content = match status {
                CellStatus::Empty => columns.gap_label(index).into_iter().collect(),
                _ => stored_entry(server, index, status, columns.max_length, None),
            };
            let is_committed = index <= self.committed
                && matches!(status, CellStatus::Entry(entry) if !entry.is_doomed);
            let arrival = self.arrivals.iter().find(|(arrived, _)| *arrived == index);
            let style = arrival
                .map_or_default(|(_, Point { x, y })| format!("--card--from: {x:.0}px {y:.0}px"));
            place(index, window.first, is_committed.then_some("cluster-committed"), &style, content)
        };
        let content = if ends_earlier {
            html! { <span class="card-ended">{ texts.with(key!("logs-ends"), &[("index", last.into())]) }</span> }
        } else {
            html! {
                <>
                    if compacted > 0 {
                        <span class="entry compacted" style={format!("--card--span: {compacted}")}>
                            <b>{ texts.get(key!("logs-snapshot")) }</b>
                        </span>
                    }
                    { cells.iter().skip(compacted as usize).map(cell).collect::<Html>() }
                </>
            }
        };
        tray(window.columns, window.first > 1 && !ends_earlier, content)
    }
}

/// Renders the strip that holds the places of a log. The log table has the same for screen readers.
pub(crate) fn tray(columns: Index, has_earlier: bool, content: Html) -> Html {
    html! {
        <div class={classes!("card-log", has_earlier.then_some("has-earlier"))} aria-hidden="true"
            style={format!("--card--columns: {columns}")}>
            <div>{ content }</div>
        </div>
    }
}

/// Renders the place of one index in a log that is shown from `first` on.
pub(crate) fn place(
    index: Index,
    first: Index,
    class: Option<&'static str>,
    style: &str,
    content: Html,
) -> Html {
    html! {
        <span key={index} class={classes!("card-place", class)} data-card-index={index.to_string()}
            style={format!("--card--place: {}; {style}", index - first)}>{ content }</span>
    }
}
