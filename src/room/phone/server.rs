//! Shows a role-play participant the state of their server and the messages in its outbox.

use cluster::{Cluster, Node};
use raft::{Role, Server, ServerId, ServerSet};
use role_play::{Game, Group, Input};
use text::{Key, key};
use yew::prelude::*;

use crate::room::cluster_table::entry_cell;
use crate::room::game_labels::members;
use crate::ui::names::term_class;
use crate::ui::shared::Shared;

/// Renders the parts of a server's state that its player needs in order to handle `input`.
/// `game` is `None` in a lesson.
pub(super) fn server_state(
    shared: &Shared,
    game: Option<Game>,
    cluster: &Cluster,
    id: ServerId,
    input: Option<&Input>,
) -> Html {
    let texts = &shared.texts;
    let Some(node) = cluster.node(id) else {
        return html! { <p class="phone-state">{ id.to_string() }{ ": " }{ shared.text(key!("game-not-added")) }</p> };
    };
    let persistent = node.persistent();
    let role = node.up().map_or(key!("game-down"), |it| explain::role_key(it.role().kind()));
    let vote =
        persistent.voted_for.map_or_else(|| texts.get(key!("seat-nobody")), |it| it.to_string());
    let commit_index = node.up().map_or(0, |server| server.volatile().commit_index);
    let facts = [
        (texts.get(key!("fact-role")), texts.get(role)),
        ("currentTerm".to_owned(), persistent.current_term.to_string()),
        ("votedFor".to_owned(), vote),
        ("commitIndex".to_owned(), commit_index.to_string()),
    ];
    let mut details = node.up().map_or_default(|it| role_details(shared, cluster, it, input));
    if game == Some(Game::Membership) {
        details.push((texts.get(key!("game-members")), members(shared, node.configuration())));
    }
    let fact =
        |(name, value): (String, String)| html! { <div><dt>{ name }</dt><dd>{ value }</dd></div> };
    html! {
        <section class={classes!("phone-state", term_class(persistent.current_term))}
            aria-label={texts.with(key!("seat-state"), &[("server", id.into())])}>
            <dl class="phone-facts">{ for facts.map(fact) }</dl>
            <dl class="phone-details">
                <div><dt>{ "log[]" }</dt><dd>{ log(shared, node, commit_index) }</dd></div>
                { for details.into_iter().map(fact) }
            </dl>
            { partition(shared, cluster, id) }
        </section>
    }
}

/// Renders a log with the index above each entry.
fn log(shared: &Shared, node: &Node, commit_index: u64) -> Html {
    let log = &node.persistent().log;
    if log.last_index() == 0 {
        return html! { { shared.text(key!("seat-log-empty")) } };
    }
    let entries = log.iter().map(|(id, entry)| {
        html! {
            <li>
                <small>{ id.index }</small>
                { entry_cell(entry, id.index <= commit_index) }
            </li>
        }
    });
    html! { <ol class="phone-log">{ for entries }</ol> }
}

/// Returns the votes that a candidate has received, or a leader's replication progress for each
/// follower.
fn role_details(
    shared: &Shared,
    cluster: &Cluster,
    server: &Server,
    input: Option<&Input>,
) -> Vec<(String, String)> {
    match server.role() {
        Role::Candidate(candidate) => {
            let name = shared.texts.get(key!("game-votes"));
            match server.configuration().tallies(candidate.votes, cluster.settings().raft.broken)[..]
            {
                [only] => vec![(name, count_text(shared, candidate.votes, only.needed))],
                _ => both_majorities(shared, cluster, server, &name, candidate.votes),
            }
        }
        Role::Leader(leader) => {
            let followers = cluster.servers().without(server.id());
            let matched =
                |id: ServerId| format!("{id}: {}", leader.progress[id.slot()].match_index);
            let matched: Vec<String> = followers.iter().map(matched).collect();
            let next = input.and_then(|input| match input {
                Input::Message(envelope) if envelope.message.kind().is_reply() => {
                    let next_index = leader.progress[envelope.from.slot()].next_index;
                    Some((format!("nextIndex[{}]", envelope.from), next_index.to_string()))
                }
                _ => None,
            });
            let last = server.persistent().log.last_index();
            let stores = |id: &ServerId| leader.progress[id.slot()].match_index == last;
            let replicas = followers.iter().filter(stores).chain([server.id()]).collect();
            let name = shared.texts.with(key!("game-replicas"), &[("index", last.into())]);
            let majorities = both_majorities(shared, cluster, server, &name, replicas);
            let matched = ("matchIndex".to_owned(), matched.join(", "));
            [matched].into_iter().chain(next).chain(majorities).collect()
        }
        Role::Follower { .. } | Role::PreCandidate(_) => Vec::new(),
    }
}

/// Counts the `agreed` servers in C-old and in C-new separately, because joint consensus needs a
/// majority of each (§6). Returns nothing if the server's configuration is not joint.
fn both_majorities(
    shared: &Shared,
    cluster: &Cluster,
    server: &Server,
    name: &str,
    agreed: ServerSet,
) -> Vec<(String, String)> {
    let configuration = server.configuration();
    let Some(new) = configuration.new_members() else {
        return Vec::new();
    };
    let tallies = configuration.tallies(agreed, cluster.settings().raft.broken);
    let row = |(nth, set, voters): (usize, &str, ServerSet)| {
        let count = count_text(shared, agreed.intersection(voters), tallies[nth].needed);
        (format!("{set}: {name}"), count)
    };
    [(0, "C-old", configuration.old()), (1, "C-new", new)].map(row).into()
}

fn count_text(shared: &Shared, servers: ServerSet, needed: usize) -> String {
    let servers = if servers.is_empty() {
        shared.texts.get(key!("seat-nobody"))
    } else {
        servers.to_string()
    };
    shared
        .texts
        .with(key!("game-votes-needed"), &[("servers", servers.into()), ("count", needed.into())])
}

/// Renders the list of servers that `server` cannot reach because of a partition, if any.
fn partition(shared: &Shared, cluster: &Cluster, server: ServerId) -> Option<Html> {
    let cut: ServerSet =
        cluster.servers().iter().filter(|it| cluster.network().is_cut(server, *it)).collect();
    let servers = (!cut.is_empty()).then(|| explain::servers(&shared.texts, cut))?;
    Some(
        html! { <p class="phone-cut">{ shared.texts.with(key!("game-cut-off"), &[("servers", servers.into())]) }</p> },
    )
}

/// Renders a glossary of the variables in a server's state and in its messages. It is collapsed
/// until the player opens it.
pub(super) fn variables(shared: &Shared) -> Html {
    const VARIABLES: [(&str, Key); 6] = [
        ("currentTerm, votedFor", key!("game-term-persistent")),
        ("log[]", key!("game-term-log")),
        ("commitIndex", key!("game-term-commit")),
        ("matchIndex, nextIndex", key!("game-term-match")),
        ("prevLogIndex, prevLogTerm", key!("game-term-prev")),
        ("lastLogIndex, lastLogTerm", key!("game-term-last")),
    ];
    let item = |(name, key)| html! { <><dt>{ name }</dt><dd>{ shared.text(key) }</dd></> };
    html! {
        <details class="phone-variables">
            <summary>{ shared.text(key!("game-terms")) }</summary>
            <dl>{ for VARIABLES.map(item) }</dl>
        </details>
    }
}

/// Renders the server's outgoing messages that their receivers have not handled yet.
pub(super) fn outbox(shared: &Shared, group: &Group, server: ServerId) -> Option<Html> {
    let mut kinds: Vec<(&str, ServerSet)> = Vec::new();
    for envelope in group.outbox(server) {
        let kind = envelope.message.kind().name();
        match kinds.iter_mut().find(|(other, _)| *other == kind) {
            Some((_, receivers)) => receivers.insert(envelope.to),
            None => kinds.push((kind, ServerSet::default().with(envelope.to))),
        }
    }
    let messages: Vec<String> = kinds.iter().map(|(kind, to)| format!("{kind} → {to}")).collect();
    let messages = (!messages.is_empty()).then(|| messages.join("; "))?;
    Some(
        html! { <p class="phone-label">{ shared.texts.with(key!("game-outbox"), &[("messages", messages.into())]) }</p> },
    )
}
