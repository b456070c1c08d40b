//! The legend, which explains every symbol in the drawing of the cluster and in the log table, and
//! the main marks on the timeline.

use diagnosis::{Count, VoterSet};
use layout::{Copies, CopiesState, HEARTBEAT, Tally, stack_symbol};
use raft::{Entry, Payload, ServerSet};
use text::{Key, key};
use yew::prelude::*;

use crate::stage::entry::entry;
use crate::stage::tally;
use crate::stage::timer::ring;
use crate::ui::icon::Icon;
use crate::ui::shared::Shared;

pub(super) fn legend(shared: &Shared) -> Html {
    let section = |title: Key, rows: Vec<(Html, Key)>| {
        let row = |(sample, text): (Html, Key)| {
            html! { <li><span class="legend-sample" aria-hidden="true">{ sample }</span>{ shared.text(text) }</li> }
        };
        html! { <div><h3>{ shared.text(title) }</h3><ul>{ for rows.into_iter().map(row) }</ul></div> }
    };
    let mut servers = servers();
    servers.splice(4..4, tallies(shared));
    html! {
        <section class="legend term-1" aria-label={shared.text(key!("legend-title"))}>
            { section(key!("legend-servers"), servers) }
            { section(key!("legend-messages"), messages(shared)) }
            { section(key!("logs-title"), entries()) }
            { section(key!("timeline-title"), timeline()) }
            <p>{ shared.text(key!("legend-sections")) }</p>
        </section>
    }
}

fn servers() -> Vec<(Html, Key)> {
    let card = |class: &'static str| html! { <span class={classes!("legend-card", class)}>{ "S1" }</span> };
    let timer = |class: &'static str| {
        html! { <span class={classes!("card-timer", "legend-timer", class)}>{ ring(true) }</span> }
    };
    vec![
        (timer(""), key!("legend-timer")),
        (timer("next"), key!("legend-timer-next")),
        (card("leader"), key!("legend-leader")),
        (card("candidate"), key!("legend-candidate")),
        (card("crashed"), key!("legend-crashed")),
        (card("focused"), key!("legend-focused")),
        (html! { <b class="unwritten">{ "3" }</b> }, key!("legend-unwritten")),
        (Icon::FastForward.draw(), key!("legend-fast-forward")),
    ]
}

fn tallies(shared: &Shared) -> [(Html, Key); 4] {
    let count = Count { set: VoterSet::Only, have: 2, needed: 2, all: 3 };
    let full = Tally { count, agreed: ServerSet::first(2), denied: 0 };
    let short = Tally { count: Count { have: 1, ..count }, agreed: ServerSet::first(1), denied: 0 };
    let copies = |state, tally| {
        let entry = Entry { term: 1, payload: Payload::NoOp };
        tally::copies(&shared.texts, &Copies { index: 1, entry, state, tallies: vec![tally] })
    };
    [
        (tally::votes(&shared.texts, &[Tally { denied: 1, ..short }], None), key!("legend-votes")),
        (copies(CopiesState::Pending, short), key!("legend-copies")),
        (copies(CopiesState::EarlierThan(2), full), key!("legend-copies-earlier-term")),
        (
            html! { <>{ entry("a", Some(1), classes!()) }<span class="entry gap">{ "#2" }</span></> },
            key!("legend-card-log"),
        ),
    ]
}

fn messages(shared: &Shared) -> Vec<(Html, Key)> {
    let dot = |class: &'static str, text: &str| {
        html! { <span class={classes!("message", "as-dot", class)}>{ text.to_owned() }</span> }
    };
    vec![
        (dot("", &shared.text(key!("dot-vote"))), key!("legend-vote-request")),
        (entry("a", Some(1), classes!()), key!("legend-carried-entry")),
        (dot("", HEARTBEAT), key!("legend-heartbeat")),
        (dot("reply positive", "✓"), key!("legend-positive")),
        (dot("reply negative", "✕"), key!("legend-negative")),
        (dot("receding", &stack_symbol(3)), key!("legend-stack")),
        (html! { <b>{ "IS" }</b> }, key!("legend-request")),
        (html! { <b class="lost">{ "✕" }</b> }, key!("legend-lost")),
        (html! { <b>{ "↑ ↓" }</b> }, key!("legend-next")),
    ]
}

fn entries() -> Vec<(Html, Key)> {
    let cell = |value, class: &'static str| entry(value, Some(1), classes!(class));
    vec![
        (cell("a", ""), key!("legend-uncommitted")),
        (html! { <b class="sample-committed">{ "2✓" }</b> }, key!("legend-band")),
        (cell("a", "committed"), key!("legend-committed")),
        (cell("a", "new"), key!("legend-appended")),
        (html! { <b class="sample-advanced">{ "2" }</b> }, key!("legend-advanced")),
        (cell("a", "unwritten"), key!("legend-unwritten")),
        (cell("a", "doomed"), key!("legend-doomed")),
        (cell("a", "skipped"), key!("legend-skipped")),
        (cell("a", "removed"), key!("legend-removed")),
        (html! { <b class="conflict">{ "2≠" }</b> }, key!("legend-conflict")),
        (cell("∅", ""), key!("legend-no-op")),
        (cell("C", "configuration"), key!("legend-configuration")),
        (html! { <span class="entry compacted"></span> }, key!("legend-snapshot")),
    ]
}

fn timeline() -> Vec<(Html, Key)> {
    let band = |class: &'static str| html! { <span class={classes!("legend-term", class)}></span> };
    vec![
        (band("timeline-election"), key!("legend-election")),
        (band("timeline-led"), key!("legend-led")),
        (band("timeline-vacant"), key!("legend-vacant")),
        (Icon::Crash.draw(), key!("legend-crash")),
        (Icon::Split.draw(), key!("legend-split")),
    ]
}
