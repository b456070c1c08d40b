//! The printed *notes* of the pen-and-paper role-play. A note is a message: a form with blanks for
//! the sender, the receiver and the RPC's fields from Figure 2.

use raft::{MessageKind, RoleKind};
use text::{Key, Texts, key};
use yew::prelude::*;

use super::field::{boxes, field, server, yes_no};

/// The number of log entries that fit on an AppendEntries note.
const ENTRIES: usize = 4;

pub(super) fn request_vote(texts: &Texts) -> Html {
    let fields = html! {
        <div class="props-fields">
            { field(texts, key!("props-note-term"), "term") }
            { field(texts, key!("props-note-last-index"), "lastLogIndex") }
            { field(texts, key!("props-note-last-term"), "lastLogTerm") }
        </div>
    };
    note(
        texts,
        MessageKind::RequestVote,
        RoleKind::Candidate,
        key!("props-request-vote-says"),
        fields,
    )
}

pub(super) fn request_vote_reply(texts: &Texts) -> Html {
    let fields = html! {
        <div class="props-fields">
            { field(texts, key!("props-note-term"), "term") }
            { yes_no(texts, key!("props-note-granted"), "voteGranted") }
        </div>
    };
    let kind = MessageKind::RequestVoteReply;
    note(texts, kind, RoleKind::Candidate, key!("props-request-vote-reply-says"), fields)
}

pub(super) fn append_entries(texts: &Texts) -> Html {
    let fields = html! {
        <>
            <div class="props-fields">
                { field(texts, key!("props-note-term"), "term") }
                { field(texts, key!("props-note-prev-index"), "prevLogIndex") }
                { field(texts, key!("props-note-prev-term"), "prevLogTerm") }
                { field(texts, key!("props-note-commit"), "leaderCommit") }
            </div>
            <div class="props-entries">
                <span class="props-label">
                    { texts.get(key!("props-note-entries")) }<code>{ "entries[]" }</code>
                </span>
                <span class="props-cells">{ boxes(ENTRIES) }</span>
                <span class="props-label props-cell-term">{ texts.get(key!("props-note-term")) }</span>
                <span class="props-cells props-cell-terms">{ boxes(ENTRIES) }</span>
            </div>
        </>
    };
    note(
        texts,
        MessageKind::AppendEntries,
        RoleKind::Leader,
        key!("props-append-entries-says"),
        fields,
    )
}

pub(super) fn append_entries_reply(texts: &Texts) -> Html {
    let fields = html! {
        <div class="props-fields">
            { field(texts, key!("props-note-term"), "term") }
            { yes_no(texts, key!("props-note-success"), "success") }
            { field(texts, key!("props-note-match"), "matchIndex") }
        </div>
    };
    let kind = MessageKind::AppendEntriesReply;
    note(texts, kind, RoleKind::Leader, key!("props-append-entries-reply-says"), fields)
}

/// Renders the note for a request or a reply. `role` determines the note's style. It is the role of
/// the server that sends the request, even if the note is the reply.
fn note(texts: &Texts, kind: MessageKind, role: RoleKind, description: Key, fields: Html) -> Html {
    let reply = kind.is_reply().then_some("reply");
    let sender = match kind {
        MessageKind::RequestVote => Some("candidateId"),
        MessageKind::AppendEntries => Some("leaderId"),
        _ => None,
    };
    html! {
        <div class={classes!("props-card", "props-note", role.name(), reply)}>
            <div class="props-note-top">
                <span class="props-note-title">
                    <b>{ kind.name() }</b>
                    <span>{ texts.get(description) }</span>
                </span>
                { server(texts, key!("props-note-from"), sender) }
                <span class="props-way" aria-hidden="true">{ "→" }</span>
                { server(texts, key!("props-note-to"), None) }
            </div>
            { fields }
        </div>
    }
}
