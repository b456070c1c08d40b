//! The message names and field names that the step inspector shows. They follow the names in the
//! paper.

use cluster::Envelope;
use raft::{BackUpHint, EntryId, Message};
use text::{Texts, key};

use super::report::Field;
use crate::values::Values;

/// The maximum number of characters that a list of entry values can take up in a message field or a
/// check.
pub(super) const MAX_VALUE_CHARS: usize = 16;

/// Returns the RPC's name, such as `RequestVote` or `RequestVote reply`.
pub(super) fn name(texts: &Texts, message: &Message) -> String {
    let name = message.kind().name();
    match name.strip_suffix("Reply") {
        Some(request) => texts.with(key!("step-reply-name"), &[("name", request.into())]),
        None => name.to_owned(),
    }
}

/// Returns the message's sender, receiver and name.
pub(super) fn title(texts: &Texts, envelope: &Envelope) -> String {
    format!("{} → {} {}", envelope.from, envelope.to, name(texts, &envelope.message))
}

/// Returns the message's fields, except for the sender's ID, which is in the title.
pub(super) fn fields(message: &Message) -> Vec<Field> {
    let pair =
        |index, term, id: EntryId| vec![Field::new(index, id.index), Field::new(term, id.term)];
    let mut fields = match message {
        Message::RequestVote(it) => pair("lastLogIndex", "lastLogTerm", it.last),
        Message::PreVote(it) => pair("lastLogIndex", "lastLogTerm", it.last),
        Message::RequestVoteReply(it) => vec![Field::new("voteGranted", it.granted)],
        Message::PreVoteReply(it) => vec![Field::new("voteGranted", it.granted)],
        Message::AppendEntries(it) => {
            let payloads = it.entries.iter().map(|entry| &entry.payload);
            let values = Values::of_entries(payloads, MAX_VALUE_CHARS).plain();
            let mut fields = pair("prevLogIndex", "prevLogTerm", it.prev);
            fields.push(Field::new("entries", format!("[{values}]")));
            fields.push(Field::new("leaderCommit", it.commit));
            fields
        }
        Message::AppendEntriesReply(it) => {
            // In a rejection, `match_index` holds the `prevLogIndex` of the rejected request.
            let index = if it.accepted { "matchIndex" } else { "prevLogIndex" };
            let hint = match it.hint {
                Some(BackUpHint::Conflict(first)) => pair("conflictIndex", "conflictTerm", first),
                Some(BackUpHint::End(last)) => vec![Field::new("lastLogIndex", last)],
                None => Vec::new(),
            };
            [vec![Field::new("success", it.accepted), Field::new(index, it.match_index)], hint]
                .concat()
        }
        Message::InstallSnapshot(it) => {
            let mut fields = pair("lastIncludedIndex", "lastIncludedTerm", it.last);
            fields.extend([Field::new("offset", it.offset), Field::new("done", it.done)]);
            fields
        }
        Message::InstallSnapshotReply(it) => {
            vec![Field::new("done", it.done), Field::new("offset", it.received)]
        }
        Message::TimeoutNow(_) => Vec::new(),
        Message::ReadIndex(it) => vec![Field::new("round", it.round)],
        Message::ReadIndexReply(it) => {
            let index = it.commit.map(|index| Field::new("readIndex", index));
            index.into_iter().chain([Field::new("round", it.round)]).collect()
        }
    };
    fields.insert(0, Field::new("term", message.term()));
    fields
}
