//! Message labels, short enough to read while the message is in flight.

use cluster::{Envelope, Origin};
use raft::{
    AppendEntries, AppendEntriesReply, BackUpHint, Entry, EntryId, Index, InstallSnapshot,
    InstallSnapshotReply, Message, MessageKind, PreVote, PreVoteReply, ReadIndex, ReadIndexReply,
    RequestVote, RequestVoteReply, StateMachine,
};
use text::{Arg, Key, Texts, key};

use crate::format::{entry_or_none, payloads};
use crate::protocol::rejection;

/// The maximum length of a label's second line, in characters.
const DETAIL_CHARS: usize = 36;

/// The symbol for an AppendEntries without entries. The variation selector prevents emoji
/// rendering.
const HEARTBEAT: &str = "♥\u{fe0e}";

/// The maximum number of characters that a gist spends on entry values.
const GIST_CHARS: usize = 10;

/// The maximum number of characters that a short label spends on entry values.
const SHORT_CHARS: usize = 5;

/// The maximum length of a short label, in characters.
const MAX_SHORT_CHARS: usize = 12;

/// The texts shown on a message.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MessageLabel {
    /// The kind of message.
    pub title: String,
    /// The most important fields, or the reason if the message is a rejection.
    pub detail: String,
    /// The key detail, for when there is little room beside the sender and receiver.
    pub short: String,
    /// Whether a reply is positive, or `None` for a request.
    pub consent: Option<bool>,
    /// The full description, for screen readers.
    pub label: String,
}

/// Returns the texts shown on a message.
#[must_use]
pub fn message_label(texts: &Texts, envelope: &Envelope) -> MessageLabel {
    let writer = LabelWriter { texts, envelope };
    let mut text = match envelope.message {
        Message::RequestVote(RequestVote { last, forced, .. }) => writer.request_vote(last, forced),
        Message::RequestVoteReply(RequestVoteReply { granted: true, .. }) => writer.granted(),
        Message::RequestVoteReply(RequestVoteReply { granted: false, .. }) => {
            writer.rejected(key!("note-vote-refused"), key!("label-vote-refused"))
        }
        Message::AppendEntries(AppendEntries { prev, ref entries, commit, .. }) => {
            writer.append_entries(prev, entries, commit)
        }
        Message::AppendEntriesReply(AppendEntriesReply { accepted: true, match_index, .. }) => {
            writer.accepted(match_index)
        }
        Message::AppendEntriesReply(AppendEntriesReply { accepted: false, hint, .. }) => {
            let rejected = writer.rejected(key!("note-rejected"), key!("label-rejected"));
            match hint {
                Some(hint) => writer.hinted(rejected, hint),
                None => rejected,
            }
        }
        Message::PreVote(PreVote { last, .. }) => writer.pre_vote(last),
        Message::PreVoteReply(PreVoteReply { granted: true, .. }) => writer.pre_vote_granted(),
        Message::PreVoteReply(PreVoteReply { granted: false, .. }) => {
            writer.rejected(key!("note-promise-refused"), key!("label-promise-refused"))
        }
        Message::InstallSnapshot(InstallSnapshot { last, offset, ref chunk, done, .. }) => {
            writer.install_snapshot(last, offset, chunk, done)
        }
        Message::InstallSnapshotReply(InstallSnapshotReply { last, received, done, .. }) => {
            writer.chunk_stored(last, received, done)
        }
        Message::TimeoutNow(_) => writer.plain(
            None,
            [key!("note-timeout-now"), key!("note-timeout-now-detail"), key!("label-timeout-now")],
        ),
        Message::ReadIndex(ReadIndex { follower: true, .. }) => writer.plain(
            None,
            [key!("note-read-index"), key!("note-index-asked-detail"), key!("label-index-asked")],
        ),
        Message::ReadIndex(_) => writer.plain(
            None,
            [key!("note-read-index"), key!("note-read-index-detail"), key!("label-read-index")],
        ),
        // A server with a newer term rejects the request.
        Message::ReadIndexReply(_) if envelope.reason.is_some() => {
            writer.rejected(key!("note-rejected"), key!("label-rejected"))
        }
        Message::ReadIndexReply(ReadIndexReply { commit: Some(index), .. }) => {
            writer.read_index_granted(index)
        }
        Message::ReadIndexReply(_) => {
            let keys =
                [key!("note-confirmed"), key!("note-confirmed-detail"), key!("label-confirmed")];
            writer.plain(Some(true), keys)
        }
    };
    text.label = writer.with_origin(text.label);
    text.short = writer.short(text.consent);
    text
}

/// Returns a two-letter abbreviation for a request, or a check mark or cross for a reply.
#[must_use]
pub fn short_name(kind: MessageKind, consent: Option<bool>) -> &'static str {
    match (kind, consent) {
        (_, Some(true)) => "✓",
        (_, Some(false)) => "✗",
        (MessageKind::RequestVote, None) => "RV",
        (MessageKind::PreVote, None) => "PV",
        (MessageKind::InstallSnapshot, None) => "IS",
        (MessageKind::TimeoutNow, None) => "TN",
        (MessageKind::ReadIndex, None) => "RI",
        _ => "AE",
    }
}

/// Returns a message's key detail besides its kind and term: an entry, an index or values. Returns
/// an empty string if there is none.
#[must_use]
pub fn gist(envelope: &Envelope) -> String {
    gist_in(envelope, GIST_CHARS)
}

fn gist_in(envelope: &Envelope, max_chars: usize) -> String {
    match envelope.message {
        Message::RequestVote(RequestVote { last, .. }) | Message::PreVote(PreVote { last, .. })
            if last.index > 0 =>
        {
            last.to_string()
        }
        Message::AppendEntries(AppendEntries { ref entries, .. }) if !entries.is_empty() => {
            payloads(entries.iter().map(|entry| &entry.payload), max_chars)
        }
        Message::AppendEntriesReply(AppendEntriesReply { accepted: true, match_index, .. })
            if match_index > 0 =>
        {
            match_index.to_string()
        }
        Message::InstallSnapshot(InstallSnapshot { last, .. }) => last.to_string(),
        Message::InstallSnapshotReply(InstallSnapshotReply { received, .. }) => {
            received.to_string()
        }
        Message::ReadIndexReply(ReadIndexReply { commit: Some(index), .. }) => index.to_string(),
        _ => String::new(),
    }
}

struct LabelWriter<'a> {
    texts: &'a Texts,
    envelope: &'a Envelope,
}

impl LabelWriter<'_> {
    /// Formats a text with the message's sender, receiver and term, plus the arguments in `more`.
    fn format(&self, key: Key, more: &[(&str, Arg)]) -> String {
        let common = [
            ("from", Arg::from(self.envelope.from)),
            ("to", self.envelope.to.into()),
            ("term", self.envelope.message.term().into()),
        ];
        let args: Vec<(&str, Arg)> = common.iter().chain(more).cloned().collect();
        self.texts.with(key, &args)
    }

    /// Returns the short label: the kind of request or the outcome of the reply, and the key
    /// detail.
    fn short(&self, consent: Option<bool>) -> String {
        let gist = gist_in(self.envelope, SHORT_CHARS);
        match (&self.envelope.message, consent) {
            (_, Some(false)) => "✗".to_owned(),
            (_, Some(true)) => format!("✓ {gist}").trim_end().to_owned(),
            (Message::RequestVote(_), None) => self.texts.get(key!("note-short-vote")),
            (Message::PreVote(_), None) => self.texts.get(key!("note-short-pre-vote")),
            (Message::TimeoutNow(_), None) => self.texts.get(key!("note-short-timeout-now")),
            (Message::ReadIndex(ReadIndex { follower: true, .. }), None) => {
                self.texts.get(key!("note-short-index-asked"))
            }
            (Message::ReadIndex(_), None) => self.texts.get(key!("note-short-read-index")),
            (Message::AppendEntries(AppendEntries { commit: commit @ 1.., .. }), None)
                if gist.is_empty() =>
            {
                format!("{HEARTBEAT} {commit}")
            }
            (_, None) if gist.is_empty() => HEARTBEAT.to_owned(),
            // Configuration entries have long names.
            (_, None) => match gist.split_once(' ') {
                Some((first, _)) if gist.chars().count() > MAX_SHORT_CHARS => format!("{first} …"),
                _ => gist,
            },
        }
    }

    fn with_origin(&self, label: String) -> String {
        match self.envelope.origin {
            Origin::Sent(_) => label,
            Origin::CopyOf(original) => self.format(
                key!("label-copy"),
                &[("label", label.into()), ("note", text::Arg::of(original))],
            ),
            Origin::Forged => self.format(key!("label-forged"), &[("label", label.into())]),
        }
    }

    fn request_vote(&self, last: EntryId, forced: bool) -> MessageLabel {
        let args = [("last", entry_or_none(last))];
        let mark = |text: String, key| {
            if forced { self.texts.with(key, &[("text", text.into())]) } else { text }
        };
        let detail = self.format(key!("note-request-vote-detail"), &args);
        let label = self.format(key!("label-request-vote"), &args);
        MessageLabel {
            title: self.texts.get(key!("note-request-vote")),
            detail: mark(detail, key!("note-forced")),
            short: String::new(),
            consent: None,
            label: mark(label, key!("label-forced")),
        }
    }

    /// Returns the texts for a message that shows only its kind and term.
    fn plain(&self, consent: Option<bool>, [title, detail, label]: [Key; 3]) -> MessageLabel {
        MessageLabel {
            title: self.texts.get(title),
            detail: self.format(detail, &[]),
            short: String::new(),
            consent,
            label: self.format(label, &[]),
        }
    }

    fn pre_vote(&self, last: EntryId) -> MessageLabel {
        let args = [("last", entry_or_none(last))];
        MessageLabel {
            title: self.texts.get(key!("note-pre-vote")),
            detail: self.format(key!("note-pre-vote-detail"), &args),
            short: String::new(),
            consent: None,
            label: self.format(key!("label-pre-vote"), &args),
        }
    }

    fn pre_vote_granted(&self) -> MessageLabel {
        self.plain(
            Some(true),
            [key!("note-promised"), key!("note-promised-detail"), key!("label-promised")],
        )
    }

    fn install_snapshot(
        &self,
        last: EntryId,
        offset: u64,
        chunk: &StateMachine,
        done: bool,
    ) -> MessageLabel {
        let count = chunk.values().len() as u64;
        let args = [
            ("last", last.into()),
            ("first", (offset + 1).into()),
            ("until", (offset + count).into()),
            ("count", count.into()),
            ("done", if done { "yes" } else { "no" }.into()),
        ];
        MessageLabel {
            title: self.texts.get(key!("note-snapshot")),
            detail: self.format(key!("note-snapshot-detail"), &args),
            short: String::new(),
            consent: None,
            label: self.format(key!("label-snapshot"), &args),
        }
    }

    fn chunk_stored(&self, last: EntryId, received: u64, done: bool) -> MessageLabel {
        let why = self
            .envelope
            .reason
            .as_ref()
            .and_then(|reason| rejection::detail(self.texts, **reason));
        if why.is_some() {
            return self.rejected(key!("note-rejected"), key!("label-rejected"));
        }
        let args = [
            ("last", last.into()),
            ("received", received.into()),
            ("done", if done { "yes" } else { "no" }.into()),
        ];
        MessageLabel {
            title: self.texts.get(key!("note-stored")),
            detail: self.format(key!("note-stored-detail"), &args),
            short: String::new(),
            consent: Some(true),
            label: self.format(key!("label-stored"), &args),
        }
    }

    fn granted(&self) -> MessageLabel {
        MessageLabel {
            title: self.texts.get(key!("note-vote-granted")),
            detail: self.format(key!("note-term"), &[]),
            short: String::new(),
            consent: Some(true),
            label: self.format(key!("label-vote-granted"), &[]),
        }
    }

    fn accepted(&self, match_index: Index) -> MessageLabel {
        let args = [("match", match_index.into())];
        MessageLabel {
            title: self.texts.get(key!("note-accepted")),
            detail: self.format(key!("note-accepted-detail"), &args),
            short: String::new(),
            consent: Some(true),
            label: self.format(key!("label-accepted"), &args),
        }
    }

    fn read_index_granted(&self, index: Index) -> MessageLabel {
        let args = [("index", index.into())];
        MessageLabel {
            title: self.texts.get(key!("note-index-told")),
            detail: self.format(key!("note-index-told-detail"), &args),
            short: String::new(),
            consent: Some(true),
            label: self.format(key!("label-index-told"), &args),
        }
    }

    fn rejected(&self, title: Key, label: Key) -> MessageLabel {
        let why = self
            .envelope
            .reason
            .as_ref()
            .and_then(|reason| rejection::detail(self.texts, **reason));
        let named = why.clone().map_or_else(|| "none".into(), Arg::from);
        MessageLabel {
            title: self.texts.get(title),
            detail: why.unwrap_or_else(|| self.format(key!("note-term"), &[])),
            short: String::new(),
            consent: Some(false),
            label: self.format(label, &[("why", named)]),
        }
    }

    /// Adds the follower's back-up hint to a rejection.
    fn hinted(&self, rejected: MessageLabel, hint: BackUpHint) -> MessageLabel {
        let detail = match hint {
            BackUpHint::Conflict(first) => {
                let args = [("other", first.term.into()), ("first", first.index.into())];
                self.format(key!("note-hint-conflict"), &args)
            }
            BackUpHint::End(last) => self.format(key!("note-hint-end"), &[("last", last.into())]),
        };
        let args = [("label", rejected.label.into()), ("hint", detail.clone().into())];
        MessageLabel { detail, label: self.format(key!("label-hinted"), &args), ..rejected }
    }

    fn append_entries(&self, prev: EntryId, entries: &[Entry], commit: Index) -> MessageLabel {
        let format = |key, max_chars| {
            let values = payloads(entries.iter().map(|entry| &entry.payload), max_chars);
            let args = [
                ("prev", entry_or_none(prev)),
                ("values", values.into()),
                ("count", entries.len().into()),
                ("commit", commit.into()),
            ];
            self.format(key, &args)
        };
        let fits = |detail: &String| text::letters(detail) <= DETAIL_CHARS;
        let detail = if entries.is_empty() {
            format(key!("note-heartbeat-detail"), 0)
        } else {
            // List as many values as fit. If not even the first fits, show their count.
            let room = (1..DETAIL_CHARS).rev();
            let named = room.map(|room| format(key!("note-entries-detail"), room)).find(fits);
            named.unwrap_or_else(|| format(key!("note-entries-count"), 0))
        };
        MessageLabel {
            title: self.texts.get(key!("note-append-entries")),
            detail,
            short: String::new(),
            consent: None,
            label: format(key!("label-append-entries"), usize::MAX),
        }
    }
}
