//! The printed sheet on which a role-play participant records their server's state. Persistent
//! state is above the dashed line, and volatile state is below it.

use layout::props::Cast;
use text::{Key, Texts, key};
use yew::prelude::*;

use super::field::boxes;

/// The number of terms that fit on the sheet, starting with term 0.
const TERMS: usize = 10;

/// The number of log entries that fit on the sheet.
const ENTRIES: usize = 12;

/// The number of boxes in which the player can record successive values of the commit index.
const COMMITS: usize = 10;

pub(super) fn state_sheet(texts: &Texts, cast: Cast) -> Html {
    html! {
        <div class="props-card props-sheet">
            <div class="props-sheet-top">
                <small>{ texts.get(key!("props-lot-name")) }</small>
                <b class="props-ring">{ "S" }</b>
                <b>{ texts.get(key!("props-sheet-written")) }</b>
            </div>
            <table>
                { row(texts, key!("props-sheet-term"), "currentTerm", term_cells("0")) }
                { row(texts, key!("props-sheet-vote"), "votedFor", term_cells("–")) }
            </table>
            <p>{ texts.get(key!("props-sheet-terms-help")) }</p>
            <table class="props-log">
                { row(texts, key!("props-sheet-index"), "", {
                    (1..=ENTRIES).map(|index| html! { <th scope="col">{ index }</th> }).collect()
                }) }
                { row(texts, key!("props-sheet-log"), "log[]", cells(ENTRIES)) }
                { row(texts, key!("props-sheet-entry-term"), "", cells(ENTRIES)) }
            </table>
            <p>{ texts.get(key!("props-sheet-log-help")) }</p>
            { volatile_state(texts, cast) }
        </div>
    }
}

/// Renders the volatile state: the commit index, a candidate's votes and a leader's `matchIndex`.
fn volatile_state(texts: &Texts, cast: Cast) -> Html {
    let servers = || cast.all().iter();
    let rings = servers().map(|_| html! { <td><i class="props-round"></i></td> }).collect();
    html! {
        <div class="props-head">
            <b>{ texts.get(key!("props-sheet-head")) }</b>
            <div class="props-commit">
                <span>{ texts.get(key!("props-sheet-commit")) }<code>{ "commitIndex" }</code></span>
                { boxes(COMMITS) }
            </div>
            <table>
                { row(texts, key!("props-sheet-of"), "", {
                    servers().map(|server| html! { <th scope="col">{ server.to_string() }</th> }).collect()
                }) }
                { row(texts, key!("props-sheet-votes"), "", rings) }
                { row(texts, key!("props-sheet-match"), "matchIndex[]", cells(cast.players)) }
            </table>
        </div>
    }
}

fn row(texts: &Texts, label: Key, name: &str, cells: Html) -> Html {
    html! {
        <tr>
            <th scope="row">{ texts.get(label) }<code>{ name }</code></th>
            { cells }
        </tr>
    }
}

fn cells(count: usize) -> Html {
    (0..count).map(|_| html! { <td></td> }).collect()
}

/// Renders a row with one cell per term. The first cell is prefilled with `initial`, because a
/// server starts in term 0 without a vote.
fn term_cells(initial: &'static str) -> Html {
    html! { <><td>{ initial }</td>{ cells(TERMS - 1) }</> }
}
