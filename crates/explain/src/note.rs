//! The text on a note, short enough to be read in flight.

use cluster::{Envelope, Origin};
use raft::{
    AppendEntries, AppendEntriesReply, BackUpHint, Entry, EntryId, Index, InstallSnapshot,
    InstallSnapshotReply, Message, MessageKind, PreVote, PreVoteReply, ReadIndex, ReadIndexReply,
    RequestVote, RequestVoteReply, StateMachine,
};
use text::{Arg, Key, Texts, key};

use super::reason;
use super::words::{entry_or_none, payloads};

/// How many characters there is room for in the second line of a note.
const DETAIL_CHARS: usize = 36;

/// The sign of an AppendEntries without entries, as text and not as a picture.
const HEARTBEAT: &str = "♥\u{fe0e}";

/// How many characters of values a note's gist names.
const GIST_CHARS: usize = 10;

/// How many of them a short note names.
const SHORT_CHARS: usize = 5;

/// How many characters there is room for in a short note.
const MOST_SHORT_CHARS: usize = 12;

/// The texts of a note on the table.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct NoteText {
    /// The kind of message.
    pub title: String,
    /// The fields that matter; in a refusal, why.
    pub detail: String,
    /// The key detail, for notes with room for little more than the address.
    pub short: String,
    /// In a reply, whether it consents.
    pub consent: Option<bool>,
    /// All of it in words, for those who hear the page.
    pub label: String,
}

/// The text of the note for this envelope.
#[must_use]
pub fn note(texts: &Texts, note: &Envelope) -> NoteText {
    let writer = NoteWriter { texts, note };
    let mut text = match note.message {
        Message::RequestVote(RequestVote { last, forced, .. }) => writer.request_vote(last, forced),
        Message::RequestVoteReply(RequestVoteReply { granted: true, .. }) => writer.granted(),
        Message::RequestVoteReply(RequestVoteReply { granted: false, .. }) => {
            writer.refused(key!("note-vote-refused"), key!("label-vote-refused"))
        }
        Message::AppendEntries(AppendEntries { prev, ref entries, commit, .. }) => {
            writer.append_entries(prev, entries, commit)
        }
        Message::AppendEntriesReply(AppendEntriesReply { accepted: true, match_index, .. }) => {
            writer.accepted(match_index)
        }
        Message::AppendEntriesReply(AppendEntriesReply { accepted: false, hint, .. }) => {
            let refused = writer.refused(key!("note-rejected"), key!("label-rejected"));
            match hint {
                Some(hint) => writer.hinted(refused, hint),
                None => refused,
            }
        }
        Message::PreVote(PreVote { last, .. }) => writer.pre_vote(last),
        Message::PreVoteReply(PreVoteReply { granted: true, .. }) => writer.promised(),
        Message::PreVoteReply(PreVoteReply { granted: false, .. }) => {
            writer.refused(key!("note-promise-refused"), key!("label-promise-refused"))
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
        // A server that has a newer term does not confirm anything.
        Message::ReadIndexReply(_) if note.reason.is_some() => {
            writer.refused(key!("note-rejected"), key!("label-rejected"))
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

/// The name of a note where there is room for no more than two letters; of an answer, whether it
/// consents.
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

/// A message's key detail besides its kind and term: an entry, an index, or values; empty if there
/// is none.
#[must_use]
pub fn gist(note: &Envelope) -> String {
    gist_in(note, GIST_CHARS)
}

fn gist_in(note: &Envelope, most_chars: usize) -> String {
    match note.message {
        Message::RequestVote(RequestVote { last, .. }) | Message::PreVote(PreVote { last, .. })
            if last.index > 0 =>
        {
            last.to_string()
        }
        Message::AppendEntries(AppendEntries { ref entries, .. }) if !entries.is_empty() => {
            payloads(entries.iter().map(|entry| &entry.payload), most_chars)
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

struct NoteWriter<'a> {
    texts: &'a Texts,
    note: &'a Envelope,
}

impl NoteWriter<'_> {
    /// A text that is given the note's outside, its term and more.
    fn say(&self, key: Key, more: &[(&str, Arg)]) -> String {
        let outside = [
            ("from", Arg::from(self.note.from)),
            ("to", self.note.to.into()),
            ("term", self.note.message.term().into()),
        ];
        let args: Vec<(&str, Arg)> = outside.iter().chain(more).cloned().collect();
        self.texts.with(key, &args)
    }

    /// The note's short form: the request, or whether it consents, and the key detail.
    fn short(&self, consent: Option<bool>) -> String {
        let gist = gist_in(self.note, SHORT_CHARS);
        match (&self.note.message, consent) {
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
            // New members have a long name.
            (_, None) => match gist.split_once(' ') {
                Some((first, _)) if gist.chars().count() > MOST_SHORT_CHARS => format!("{first} …"),
                _ => gist,
            },
        }
    }

    fn with_origin(&self, label: String) -> String {
        match self.note.origin {
            Origin::Sent(_) => label,
            Origin::CopyOf(original) => self.say(
                key!("label-copy"),
                &[("label", label.into()), ("note", text::Arg::of(original))],
            ),
            Origin::Forged => self.say(key!("label-forged"), &[("label", label.into())]),
        }
    }

    fn request_vote(&self, last: EntryId, forced: bool) -> NoteText {
        let args = [("last", entry_or_none(last))];
        let mark = |text: String, key| {
            if forced { self.texts.with(key, &[("text", text.into())]) } else { text }
        };
        let detail = self.say(key!("note-request-vote-detail"), &args);
        let label = self.say(key!("label-request-vote"), &args);
        NoteText {
            title: self.texts.get(key!("note-request-vote")),
            detail: mark(detail, key!("note-forced")),
            short: String::new(),
            consent: None,
            label: mark(label, key!("label-forced")),
        }
    }

    /// A note that says nothing but what it is and its term.
    fn plain(&self, consent: Option<bool>, [title, detail, label]: [Key; 3]) -> NoteText {
        NoteText {
            title: self.texts.get(title),
            detail: self.say(detail, &[]),
            short: String::new(),
            consent,
            label: self.say(label, &[]),
        }
    }

    fn pre_vote(&self, last: EntryId) -> NoteText {
        let args = [("last", entry_or_none(last))];
        NoteText {
            title: self.texts.get(key!("note-pre-vote")),
            detail: self.say(key!("note-pre-vote-detail"), &args),
            short: String::new(),
            consent: None,
            label: self.say(key!("label-pre-vote"), &args),
        }
    }

    fn promised(&self) -> NoteText {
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
    ) -> NoteText {
        let count = chunk.values().len() as u64;
        let args = [
            ("last", last.into()),
            ("first", (offset + 1).into()),
            ("until", (offset + count).into()),
            ("count", count.into()),
            ("done", if done { "yes" } else { "no" }.into()),
        ];
        NoteText {
            title: self.texts.get(key!("note-snapshot")),
            detail: self.say(key!("note-snapshot-detail"), &args),
            short: String::new(),
            consent: None,
            label: self.say(key!("label-snapshot"), &args),
        }
    }

    fn chunk_stored(&self, last: EntryId, received: u64, done: bool) -> NoteText {
        let why = self.note.reason.as_ref().and_then(|reason| reason::detail(self.texts, **reason));
        if why.is_some() {
            return self.refused(key!("note-rejected"), key!("label-rejected"));
        }
        let args = [
            ("last", last.into()),
            ("received", received.into()),
            ("done", if done { "yes" } else { "no" }.into()),
        ];
        NoteText {
            title: self.texts.get(key!("note-stored")),
            detail: self.say(key!("note-stored-detail"), &args),
            short: String::new(),
            consent: Some(true),
            label: self.say(key!("label-stored"), &args),
        }
    }

    fn granted(&self) -> NoteText {
        NoteText {
            title: self.texts.get(key!("note-vote-granted")),
            detail: self.say(key!("note-term"), &[]),
            short: String::new(),
            consent: Some(true),
            label: self.say(key!("label-vote-granted"), &[]),
        }
    }

    fn accepted(&self, match_index: Index) -> NoteText {
        let args = [("match", match_index.into())];
        NoteText {
            title: self.texts.get(key!("note-accepted")),
            detail: self.say(key!("note-accepted-detail"), &args),
            short: String::new(),
            consent: Some(true),
            label: self.say(key!("label-accepted"), &args),
        }
    }

    fn read_index_granted(&self, index: Index) -> NoteText {
        let args = [("index", index.into())];
        NoteText {
            title: self.texts.get(key!("note-index-told")),
            detail: self.say(key!("note-index-told-detail"), &args),
            short: String::new(),
            consent: Some(true),
            label: self.say(key!("label-index-told"), &args),
        }
    }

    fn refused(&self, title: Key, label: Key) -> NoteText {
        let why = self.note.reason.as_ref().and_then(|reason| reason::detail(self.texts, **reason));
        let named = why.clone().map_or_else(|| "none".into(), Arg::from);
        NoteText {
            title: self.texts.get(title),
            detail: why.unwrap_or_else(|| self.say(key!("note-term"), &[])),
            short: String::new(),
            consent: Some(false),
            label: self.say(label, &[("why", named)]),
        }
    }

    /// A refusal that says what the follower has instead.
    fn hinted(&self, refused: NoteText, hint: BackUpHint) -> NoteText {
        let detail = match hint {
            BackUpHint::Conflict(first) => {
                let args = [("other", first.term.into()), ("first", first.index.into())];
                self.say(key!("note-hint-conflict"), &args)
            }
            BackUpHint::End(last) => self.say(key!("note-hint-end"), &[("last", last.into())]),
        };
        let args = [("label", refused.label.into()), ("hint", detail.clone().into())];
        NoteText { detail, label: self.say(key!("label-hinted"), &args), ..refused }
    }

    fn append_entries(&self, prev: EntryId, entries: &[Entry], commit: Index) -> NoteText {
        let say = |key, most_chars| {
            let values = payloads(entries.iter().map(|entry| &entry.payload), most_chars);
            let args = [
                ("prev", entry_or_none(prev)),
                ("values", values.into()),
                ("count", entries.len().into()),
                ("commit", commit.into()),
            ];
            self.say(key, &args)
        };
        let fits = |detail: &String| text::letters(detail) <= DETAIL_CHARS;
        let detail = if entries.is_empty() {
            say(key!("note-heartbeat-detail"), 0)
        } else {
            // As many values as there is room for; where there is none for the first, their count.
            let room = (1..DETAIL_CHARS).rev();
            let named = room.map(|room| say(key!("note-entries-detail"), room)).find(fits);
            named.unwrap_or_else(|| say(key!("note-entries-count"), 0))
        };
        NoteText {
            title: self.texts.get(key!("note-append-entries")),
            detail,
            short: String::new(),
            consent: None,
            label: say(key!("label-append-entries"), usize::MAX),
        }
    }
}
