//! Large cards for the input at a seat and for the state of its server.

use cluster::{Cluster, Envelope};
use lesson::seat::{Call, Turn};
use raft::{
    AppendEntries, AppendEntriesReply, BackUpHint, Entry, EntryId, InstallSnapshot,
    InstallSnapshotReply, Message, PreVote, PreVoteReply, ReadIndex, ReadIndexReply, RequestVote,
    RequestVoteReply, Role, Server,
};
use text::{Key, key};
use yew::prelude::*;

use super::cells::{MAX_ENTRIES, cell, cells};
use crate::ui::names::term_class;
use crate::ui::shared::Shared;

/// Renders the input: a message with its fields, a timeout, or a client request.
pub(super) fn call(shared: &Shared, turn: &Turn) -> Html {
    let texts = &shared.texts;
    let to = [("server", turn.server().into())];
    match turn.call() {
        Call::Envelope(note) => self::note(shared, note),
        Call::Timeout => paper(
            &texts.get(key!("seat-timeout")),
            &texts.with(key!("seat-timeout-why"), &to),
            Vec::new(),
        ),
        Call::Request(value) => {
            let value = (texts.get(key!("seat-field-value")), html! { { value.to_string() } });
            paper(
                &texts.get(key!("seat-request")),
                &texts.with(key!("seat-client-way"), &to),
                vec![value],
            )
        }
        Call::Read => paper(
            &texts.get(key!("seat-read")),
            &texts.with(key!("seat-client-way"), &to),
            Vec::new(),
        ),
    }
}

/// Renders an input that is not a message and has no term.
fn paper(title: &str, way: &str, fields: Vec<(String, Html)>) -> Html {
    html! {
        <article class="seat-paper" aria-label={title.to_owned()}>
            <h3>{ title }</h3>
            <p>{ way }</p>
            <dl class="holds">{ for fields.into_iter().map(row) }</dl>
        </article>
    }
}

fn note(shared: &Shared, note: &Envelope) -> Html {
    let message = &note.message;
    let args = [("from", note.from.into()), ("to", note.to.into())];
    html! {
        <article class={classes!("seat-paper", term_class(message.term()))}
            aria-label={shared.text(key!("seat-note"))}>
            <h3>{ message.kind().name() }</h3>
            <p>{ shared.texts.with(key!("seat-way"), &args) }</p>
            <dl class="holds">{ for fields(shared, note).into_iter().map(row) }</dl>
        </article>
    }
}

fn row((name, value): (String, Html)) -> Html {
    html! { <><dt>{ name }</dt><dd>{ value }</dd></> }
}

/// Returns the labels and values of a message's fields.
fn fields(shared: &Shared, note: &Envelope) -> Vec<(String, Html)> {
    let texts = &shared.texts;
    let number = |key: Key, number: u64| (texts.get(key), html! { { number } });
    let yes_no = |key: Key, yes: bool| {
        (
            texts.get(key),
            html! { { texts.get(if yes { key!("seat-is-so") } else { key!("seat-is-not-so") }) } },
        )
    };
    let place = |key: Key, none: Key, id: EntryId| {
        let text = if id.index == 0 { texts.get(none) } else { id.to_string() };
        (texts.get(key), html! { { text } })
    };
    let more = match &note.message {
        Message::RequestVote(RequestVote { last, forced, .. }) => {
            let last = place(key!("seat-field-last"), key!("seat-no-entry"), *last);
            let forced = forced.then(|| yes_no(key!("seat-field-forced"), true));
            [last].into_iter().chain(forced).collect()
        }
        Message::PreVote(PreVote { last, .. }) => {
            vec![place(key!("seat-field-last"), key!("seat-no-entry"), *last)]
        }
        Message::RequestVoteReply(RequestVoteReply { granted, .. })
        | Message::PreVoteReply(PreVoteReply { granted, .. }) => {
            vec![yes_no(key!("seat-field-granted"), *granted)]
        }
        Message::AppendEntries(AppendEntries { prev, entries, commit, .. }) => vec![
            place(key!("seat-field-prev"), key!("seat-start"), *prev),
            (texts.get(key!("seat-field-entries")), entry_row(shared, entries)),
            number(key!("seat-field-commit"), *commit),
        ],
        Message::AppendEntriesReply(AppendEntriesReply { accepted: true, match_index, .. }) => {
            vec![
                yes_no(key!("seat-field-accepted"), true),
                number(key!("seat-field-match"), *match_index),
            ]
        }
        Message::AppendEntriesReply(AppendEntriesReply { accepted: false, hint, .. }) => {
            let hint = hint.map(|hint| hint_field(shared, hint));
            [yes_no(key!("seat-field-accepted"), false)].into_iter().chain(hint).collect()
        }
        Message::InstallSnapshot(InstallSnapshot { last, chunk, done, .. }) => {
            let values: Vec<String> = chunk.values().map(ToString::to_string).collect();
            vec![
                place(key!("seat-field-snapshot"), key!("seat-start"), *last),
                (texts.get(key!("seat-field-values")), html! { { values.join(" ") } }),
                yes_no(key!("seat-field-done"), *done),
            ]
        }
        Message::InstallSnapshotReply(InstallSnapshotReply { last, received, done, .. }) => vec![
            place(key!("seat-field-snapshot"), key!("seat-start"), *last),
            number(key!("seat-field-received"), *received),
            yes_no(key!("seat-field-complete"), *done),
        ],
        Message::TimeoutNow(_) => Vec::new(),
        Message::ReadIndex(ReadIndex { round, .. })
        | Message::ReadIndexReply(ReadIndexReply { round, commit: None, .. }) => {
            vec![number(key!("seat-field-round"), *round)]
        }
        Message::ReadIndexReply(ReadIndexReply { round, commit: Some(index), .. }) => {
            vec![
                number(key!("seat-field-round"), *round),
                number(key!("seat-field-commit"), *index),
            ]
        }
    };
    let term = number(key!("seat-field-term"), note.message.term());
    [term].into_iter().chain(more).collect()
}

/// Returns the field for a rejection's hint: the follower's conflicting entry, or the end of its
/// log.
fn hint_field(shared: &Shared, hint: BackUpHint) -> (String, Html) {
    match hint {
        BackUpHint::Conflict(first) => {
            (shared.texts.get(key!("seat-field-conflict")), html! { { first.to_string() } })
        }
        BackUpHint::End(last) => (shared.texts.get(key!("seat-field-end")), html! { { last } }),
    }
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
pub(super) fn sheet(shared: &Shared, turn: &Turn) -> Html {
    let Some(server) = turn.sheet() else {
        return html! {};
    };
    let label = shared.texts.with(key!("seat-sheet"), &[("server", turn.server().into())]);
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
            let of = turn.note().map(|note| note.from);
            let progress = of.and_then(|of| Some((of, leader.progress.get(of.slot())?)));
            if let Some((of, progress)) = progress {
                let name = |key: Key| texts.with(key, &[("server", of.into())]);
                facts.push((name(key!("fact-next")), html! { { progress.next_index } }));
                facts.push((name(key!("fact-match")), html! { { progress.match_index } }));
            }
        }
        Role::PreCandidate(candidate) | Role::Candidate(candidate) => {
            facts.push((texts.get(key!("fact-votes")), html! { { candidate.votes.to_string() } }));
        }
        Role::Follower { .. } => {}
    }
    match turn.call() {
        // The time since the last contact with the leader matters only for a pre-vote.
        Call::Envelope(note) if matches!(note.message, Message::PreVote(_)) => {
            facts.extend(leader_contact(shared, turn.before(), server));
        }
        Call::Request(_) | Call::Read => {
            let leader = server
                .known_leader()
                .map_or_else(|| texts.get(key!("seat-nobody-known")), |leader| leader.to_string());
            facts.push((texts.get(key!("fact-leader")), html! { { leader } }));
        }
        Call::Envelope(_) | Call::Timeout => {}
    }
    facts
}

fn leader_contact(shared: &Shared, cluster: &Cluster, server: &Server) -> Option<(String, Html)> {
    let (leader, at) = (server.known_leader()?, server.volatile().leader_contact_at?);
    let ms = cluster.now().saturating_sub(at) / 1_000;
    let text =
        shared.texts.with(key!("seat-heard-ago"), &[("leader", leader.into()), ("ms", ms.into())]);
    Some((shared.texts.get(key!("seat-heard")), html! { { text } }))
}
