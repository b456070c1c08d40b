//! The two large cards that a user sees when playing a server. One shows the input that the server
//! must handle, and the other shows the server's state.

use std::fmt::Display;

use cluster::{Cluster, Envelope};
use lesson::seat::{SeatInput, Turn};
use raft::{
    AppendEntries, AppendEntriesReply, BackUpHint, Entry, EntryId, InstallSnapshot,
    InstallSnapshotReply, Message, PreVote, PreVoteReply, ReadIndex, ReadIndexReply, RequestVote,
    RequestVoteReply, Role, Server,
};
use text::{Key, key};
use yew::prelude::*;

use super::cells::{MAX_ENTRIES, cell, cells, entry_id};
use crate::ui::names::term_class;
use crate::ui::shared::Shared;

/// Renders the input: a message with its fields, a timeout, or a client request.
pub(super) fn render_input(shared: &Shared, turn: &Turn) -> Html {
    let texts = &shared.texts;
    let to = [("server", turn.server().into())];
    match turn.input() {
        SeatInput::Envelope(envelope) => message_card(shared, envelope),
        SeatInput::Timeout => input_card(
            &texts.get(key!("seat-timeout")),
            &texts.with(key!("seat-timeout-why"), &to),
            Vec::new(),
        ),
        SeatInput::Request(value) => {
            let value = (texts.get(key!("seat-field-value")), html! { { value.to_string() } });
            input_card(
                &texts.get(key!("seat-request")),
                &texts.with(key!("seat-client-route"), &to),
                vec![value],
            )
        }
        SeatInput::Read => input_card(
            &texts.get(key!("seat-read")),
            &texts.with(key!("seat-client-route"), &to),
            Vec::new(),
        ),
    }
}

/// Renders a timeout or a client request. Unlike a message, it has no term.
fn input_card(title: &str, subtitle: &str, fields: Vec<(String, Html)>) -> Html {
    html! {
        <article class="seat-paper" aria-label={title.to_owned()}>
            <h3>{ title }</h3>
            <p>{ subtitle }</p>
            <dl class="holds">{ for fields.into_iter().map(row) }</dl>
        </article>
    }
}

/// Renders a message with its fields.
pub fn message_card(shared: &Shared, envelope: &Envelope) -> Html {
    let message = &envelope.message;
    let args = [("from", envelope.from.into()), ("to", envelope.to.into())];
    html! {
        <article class={classes!("seat-paper", term_class(message.term()))}
            aria-label={shared.text(key!("seat-message"))}>
            <h3>{ message.kind().name() }</h3>
            <p>{ shared.texts.with(key!("seat-route"), &args) }</p>
            <dl class="holds">{ for fields(shared, message).into_iter().map(row) }</dl>
        </article>
    }
}

fn row((name, value): (String, Html)) -> Html {
    html! { <><dt>{ name }</dt><dd>{ value }</dd></> }
}

/// Returns the labels and values of a message's fields. The labels follow Figures 2 and 13 of the
/// Raft paper.
fn fields(shared: &Shared, message: &Message) -> Vec<(String, Html)> {
    let named =
        |name: &str, value: &dyn Display| (name.to_owned(), html! { { value.to_string() } });
    let labeled = |key: Key, value: &dyn Display| named(&shared.texts.get(key), value);
    let position = |prefix: &str, id: EntryId| {
        vec![named(&format!("{prefix}Index"), &id.index), named(&format!("{prefix}Term"), &id.term)]
    };
    let specific = match message {
        Message::RequestVote(RequestVote { last, .. }) | Message::PreVote(PreVote { last, .. }) => {
            position("lastLog", *last)
        }
        Message::RequestVoteReply(RequestVoteReply { granted, .. })
        | Message::PreVoteReply(PreVoteReply { granted, .. }) => {
            vec![named("voteGranted", granted)]
        }
        Message::AppendEntries(AppendEntries { prev, entries, commit, .. }) => {
            let entries = ("entries[]".to_owned(), entry_row(shared, entries));
            [position("prevLog", *prev), vec![entries, named("leaderCommit", commit)]].concat()
        }
        Message::AppendEntriesReply(AppendEntriesReply { accepted: true, match_index, .. }) => {
            vec![named("success", &true), labeled(key!("seat-field-match"), match_index)]
        }
        Message::AppendEntriesReply(AppendEntriesReply { accepted: false, hint, .. }) => {
            let hint = hint.map(|hint| match hint {
                BackUpHint::Conflict(first) => {
                    labeled(key!("seat-field-conflict"), &entry_id(shared, first))
                }
                BackUpHint::End(last) => labeled(key!("seat-field-end"), &last),
            });
            [named("success", &false)].into_iter().chain(hint).collect()
        }
        Message::InstallSnapshot(InstallSnapshot { last, chunk, done, .. }) => {
            let values: Vec<String> = chunk.values().map(ToString::to_string).collect();
            let chunk = vec![named("data[]", &values.join(" ")), named("done", done)];
            [position("lastIncluded", *last), chunk].concat()
        }
        Message::InstallSnapshotReply(InstallSnapshotReply { last, received, done, .. }) => {
            let progress =
                vec![labeled(key!("seat-field-received"), received), named("done", done)];
            [position("lastIncluded", *last), progress].concat()
        }
        Message::TimeoutNow(_) => Vec::new(),
        Message::ReadIndex(ReadIndex { round, .. })
        | Message::ReadIndexReply(ReadIndexReply { round, commit: None, .. }) => {
            vec![labeled(key!("seat-field-round"), round)]
        }
        Message::ReadIndexReply(ReadIndexReply { round, commit: Some(index), .. }) => {
            vec![labeled(key!("seat-field-round"), round), named("leaderCommit", index)]
        }
    };
    [named("term", &message.term())].into_iter().chain(specific).collect()
}

fn entry_row(shared: &Shared, entries: &[Entry]) -> Html {
    if entries.is_empty() {
        return html! { { shared.text(key!("seat-no-entries")) } };
    }
    let (hidden, last) = entries.split_at(entries.len().saturating_sub(MAX_ENTRIES));
    html! {
        <span class="seat-cells">
            if !hidden.is_empty() { <span>{ "…" }</span> }
            { for last.iter().map(cell) }
        </span>
    }
}

/// Renders the relevant state of the user's server.
pub(super) fn state_card(shared: &Shared, turn: &Turn) -> Html {
    let Some(server) = turn.state_before() else {
        return html! {};
    };
    let label = shared.texts.with(key!("seat-state"), &[("server", turn.server().into())]);
    html! {
        <article class={classes!("seat-paper", term_class(server.current_term()))}
            aria-label={label.clone()}>
            <h3>{ label }</h3>
            <dl class="holds">{ for facts(shared, turn, server).into_iter().map(row) }</dl>
        </article>
    }
}

fn facts(shared: &Shared, turn: &Turn, server: &Server) -> Vec<(String, Html)> {
    let texts = &shared.texts;
    let log = &server.persistent().log;
    let from = (log.last_index() + 1).saturating_sub(MAX_ENTRIES as u64);
    let voted = server.persistent().voted_for;
    let voted = voted.map_or_else(|| texts.get(key!("seat-nobody")), |server| server.to_string());
    let mut facts = vec![
        (
            texts.get(key!("fact-role")),
            html! { { texts.get(explain::role_key(server.role().kind())) } },
        ),
        (texts.get(key!("fact-term")), html! { { server.current_term() } }),
        (texts.get(key!("fact-voted")), html! { { voted } }),
        (texts.get(key!("fact-log")), cells(shared, log, from)),
        (texts.get(key!("fact-commit")), html! { { server.volatile().commit_index } }),
    ];
    match server.role() {
        Role::Leader(leader) => {
            let peer = turn.message().map(|envelope| envelope.from);
            let progress = peer.and_then(|peer| Some((peer, leader.progress.get(peer.slot())?)));
            if let Some((peer, progress)) = progress {
                let name = |key: Key| texts.with(key, &[("server", peer.into())]);
                facts.push((name(key!("fact-next")), html! { { progress.next_index } }));
                facts.push((name(key!("fact-match")), html! { { progress.match_index } }));
            }
        }
        Role::PreCandidate(candidate) | Role::Candidate(candidate) => {
            facts.push((texts.get(key!("fact-votes")), html! { { candidate.votes.to_string() } }));
        }
        Role::Follower { .. } => {}
    }
    match turn.input() {
        // Only the answer to a pre-vote request depends on how long ago the server heard from the
        // leader, so show that time only here.
        SeatInput::Envelope(envelope) if matches!(envelope.message, Message::PreVote(_)) => {
            facts.extend(leader_contact(shared, turn.before(), server));
        }
        SeatInput::Request(_) | SeatInput::Read => {
            let leader = server
                .known_leader()
                .map_or_else(|| texts.get(key!("seat-nobody-known")), |leader| leader.to_string());
            facts.push((texts.get(key!("fact-leader")), html! { { leader } }));
        }
        SeatInput::Envelope(_) | SeatInput::Timeout => {}
    }
    facts
}

fn leader_contact(shared: &Shared, cluster: &Cluster, server: &Server) -> Option<(String, Html)> {
    let (leader, at) = (server.known_leader()?, server.volatile().leader_contact_at?);
    let ms = cluster.now().saturating_sub(at) / 1_000;
    let text = shared
        .texts
        .with(key!("seat-leader-contact-ago"), &[("leader", leader.into()), ("ms", ms.into())]);
    Some((shared.texts.get(key!("seat-leader-contact")), html! { { text } }))
}
