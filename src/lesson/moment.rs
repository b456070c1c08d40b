//! Renders a cluster's state as a static table for the printed handout, with each server's role,
//! term and vote next to its log.

use cluster::{Cluster, Node};
use raft::{Index, Payload};
use text::{Texts, key};
use yew::prelude::*;

use super::focus::Concept;

/// The maximum number of log indices in a table. If the logs are longer, only the last indices are
/// shown.
const MAX_INDICES: Index = 12;

/// Renders a cluster as a table with one row per server and one column per log index. The table
/// leaves out the `hidden` concepts, but always says that a server is crashed or paused.
pub(super) fn moment_table(texts: &Texts, cluster: &Cluster, hidden: &[Concept]) -> Html {
    let nodes = cluster.nodes();
    let [shows_role, shows_term, shows_vote, shows_log] =
        [Concept::Role, Concept::Term, Concept::Vote, Concept::Log]
            .map(|concept| !hidden.contains(&concept));
    let has_state = |node: &Node| shows_role || node.is_crashed() || node.is_paused();
    let shows_state = nodes.iter().any(has_state);
    let last = nodes.iter().map(|node| node.persistent().log.last_index()).max();
    let last = last.filter(|_| shows_log).unwrap_or(0);
    let indices = last.saturating_sub(MAX_INDICES) + 1..=last;
    let row = |node: &Node| {
        let persistent = node.persistent();
        html! {
            <tr class={classes!(node.is_leader().then_some("leads"), node.is_crashed().then_some("down"))}>
                <th scope="row">{ node.id().to_string() }</th>
                if shows_state { <td class="moment-state">{ has_state(node).then(|| state(texts, node)) }</td> }
                if shows_term { <td>{ persistent.current_term.to_string() }</td> }
                if shows_vote { <td>{ persistent.voted_for.map_or_else(|| "–".to_owned(), |id| id.to_string()) }</td> }
                { for indices.clone().map(|index| html! { <td>{ entry(texts, node, index, shows_term) }</td> }) }
            </tr>
        }
    };
    let headings = [
        Some(key!("handout-server")),
        shows_state.then_some(key!("handout-state")),
        shows_term.then_some(key!("handout-term")),
        shows_vote.then_some(key!("handout-vote")),
    ];
    html! {
        <figure class="moment">
            <table>
                <thead><tr>
                    { for headings.into_iter().flatten().map(|key| html! { <th scope="col">{ texts.get(key) }</th> }) }
                    { for indices.clone().map(|index| html! { <th scope="col">{ index.to_string() }</th> }) }
                </tr></thead>
                <tbody>{ for nodes.iter().map(row) }</tbody>
            </table>
            if let Some(violation) = cluster.violation() {
                <figcaption>{ explain::violation(texts, violation) }</figcaption>
            }
        </figure>
    }
}

fn state(texts: &Texts, node: &Node) -> String {
    texts.get(match node.server() {
        None => key!("state-crashed"),
        Some(_) if node.is_paused() => key!("state-paused"),
        Some(server) => explain::role_key(server.role().kind()),
    })
}

/// Renders the entry at `index` in a server's log, if there is one.
fn entry(texts: &Texts, node: &Node, index: Index, shows_term: bool) -> Html {
    let log = &node.persistent().log;
    if index <= log.start().index {
        return html! { <span class="moment-entry committed">{ texts.get(key!("handout-snapshot")) }</span> };
    }
    let Some(entry) = log.get(index) else {
        return html! {};
    };
    let value = match &entry.payload {
        Payload::NoOp => texts.get(key!("handout-no-op")),
        Payload::Members(_) => texts.get(key!("handout-configuration")),
        Payload::Value(value) | Payload::Command(_, value) => value.to_string(),
    };
    let is_committed = node.server().is_some_and(|server| index <= server.volatile().commit_index);
    html! {
        <span class={classes!("moment-entry", is_committed.then_some("committed"))}>
            { value }
            if shows_term { <sub>{ entry.term.to_string() }</sub> }
        </span>
    }
}
