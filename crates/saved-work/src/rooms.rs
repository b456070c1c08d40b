//! The rooms that this browser has presented or joined, each with its latest results.
//!
//! The host deletes a room soon after it is over, so this copy may be the only one. Nothing but the user
//! removes it.

use app_state::sync::Session;
use base64::prelude::{BASE64_STANDARD_NO_PAD, Engine};
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec;
use room::{Client, FromHost, ParticipantId, Room, RoomToken};
use serde::{Deserialize, Serialize};

use crate::area::StorageArea;
use crate::runs::set_displacing;

/// The start of each room's key, which continues with the user's role and the room's code.
const PREFIX: &str = "raft-workshop-room-results-";

/// The shortest time between two saves of an open room, in milliseconds.
const SAVE_INTERVAL_MS: u64 = 1_000;

/// The DEFLATE level. Results are saved while the page is in use, so it is a fast one.
const COMPRESSION_LEVEL: u8 = 2;

/// What a browser keeps of one room. It is stored as JSON.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct SavedRoom {
    /// The room's code.
    pub code: String,
    /// Whether the user presented the room.
    pub is_presenter: bool,
    /// Whether the room has ended.
    pub has_ended: bool,
    /// Whether anyone has voted, answered or played.
    pub has_answers: bool,
    /// The number of participants.
    pub participant_count: usize,
    /// The Unix time in milliseconds of the last change, or 0 if it is unknown.
    pub saved_at_ms: u64,
    /// Whether the user has declined the offer to resume the room.
    pub is_dismissed: bool,
    /// A presenter's key to the room, until the room ends.
    token: Option<RoomToken>,
    you: Option<ParticipantId>,
    /// The number of the last log entry that the results include.
    number: u64,
    /// The JSON of the results, compressed with DEFLATE and encoded in base64.
    results: String,
}

fn key(code: &str, is_presenter: bool) -> String {
    let role = if is_presenter { "presenter" } else { "participant" };
    format!("{PREFIX}{role}-{}", code.to_ascii_uppercase())
}

fn read(area: &impl StorageArea, key: &str) -> Option<SavedRoom> {
    serde_json::from_str(&area.get(key)?).ok()
}

/// Returns a saved room, as its presenter or a participant saw it.
pub fn find(area: &impl StorageArea, code: &str, is_presenter: bool) -> Option<SavedRoom> {
    read(area, &key(code, is_presenter))
}

/// Returns the saved rooms, the latest first.
pub fn list(area: &impl StorageArea) -> Vec<SavedRoom> {
    let keys = area.keys().into_iter().filter(|key| key.starts_with(PREFIX));
    let mut rooms: Vec<_> = keys.filter_map(|key| read(area, &key)).collect();
    cluster::sort_by_key(&mut rooms, |room| u64::MAX - room.saved_at_ms);
    rooms
}

/// Deletes a saved room.
pub fn discard(area: &impl StorageArea, code: &str, is_presenter: bool) {
    area.remove(&key(code, is_presenter));
}

/// Deletes the presenter's key to a room, and keeps its results.
pub fn forget_key(area: &impl StorageArea, code: &str) {
    find(area, code, true).map(|room| SavedRoom { token: None, ..room }.overwrite(area));
}

/// Records that the presenter has declined the offer to resume a room.
pub fn dismiss(area: &impl StorageArea, code: &str) {
    find(area, code, true).map(|room| SavedRoom { is_dismissed: true, ..room }.overwrite(area));
}

impl SavedRoom {
    /// Describes a member's room with these [results](Session::results).
    pub fn new(client: &Client, results: &Room, now_ms: u64) -> Self {
        // Serializing fails only for a map whose keys are not strings or numbers.
        let json = serde_json::to_string(results).unwrap_or_default();
        let journal = &results.journal;
        Self {
            code: client.code().to_owned(),
            is_presenter: client.is_presenter(),
            has_ended: results.has_ended,
            has_answers: journal.questions.len() + journal.seat_answers.len() + journal.moves.len()
                > 0,
            participant_count: results.participants.len(),
            saved_at_ms: now_ms,
            is_dismissed: false,
            token: (client.is_presenter() && !results.has_ended).then_some(client.token()),
            you: client.participant_id(),
            number: client.room().number,
            results: BASE64_STANDARD_NO_PAD
                .encode(compress_to_vec(json.as_bytes(), COMPRESSION_LEVEL)),
        }
    }

    /// Returns the results, or `None` if they are damaged.
    pub fn results(&self) -> Option<Room> {
        let json = decompress_to_vec(&BASE64_STANDARD_NO_PAD.decode(&self.results).ok()?).ok()?;
        serde_json::from_str(str::from_utf8(&json).ok()?).ok()
    }

    /// Returns a client that shows the results like those of a room that has ended, and cannot enter the room.
    pub fn viewer(&self) -> Option<Client> {
        let results = Room { has_ended: true, ..self.results()? };
        let mut client = self.client(RoomToken::new([0; 16]));
        client.handle(FromHost::Snapshot(results.into()));
        Some(client)
    }

    /// Returns a client with which the presenter can resume the room.
    pub fn presenter(&self) -> Option<Client> {
        Some(self.client(self.token?))
    }

    fn client(&self, token: RoomToken) -> Client {
        Client::returning(token, &self.code, self.you, self.is_presenter)
    }

    /// Returns whether these results were set aside, because the host had lost some of their answers.
    pub fn is_set_aside(&self) -> bool {
        self.code.contains('-')
    }

    /// Stores the room, unless another tab has stored the same or later results. Returns `false` if there was no
    /// space, in which case the earlier results stay.
    pub fn store(&self, area: &impl StorageArea) -> bool {
        let stored = find(area, &self.code, self.is_presenter);
        let is_stored = match stored {
            Some(stored) => self.replace(area, stored),
            None => self.overwrite(area),
        };
        if !is_stored && self.has_ended {
            forget_key(area, &self.code);
        }
        is_stored
    }

    /// Replaces a stored room without losing a presenter's answers. If this room lacks some, as after the restore
    /// of a backup, the stored one stays under a code of its own.
    fn replace(&self, area: &impl StorageArea, stored: Self) -> bool {
        let [old, new] = [&stored, self].map(|room| room.results().unwrap_or_default());
        let progress = |room: &Self| (room.has_ended, room.number);
        if progress(&stored) >= progress(self) && old.has_answers_of(&new) {
            return true;
        }
        let code = format!("{}-{}", stored.code, stored.number);
        let set_aside = Self { code, has_ended: true, token: None, ..stored };
        (!self.is_presenter || new.has_answers_of(&old) || set_aside.overwrite(area))
            && self.overwrite(area)
    }

    fn overwrite(&self, area: &impl StorageArea) -> bool {
        let key = key(&self.code, self.is_presenter);
        serde_json::to_string(self).is_ok_and(|text| set_displacing(area, &key, &text))
    }
}

/// Keeps the saved copy of one tab's room up to date.
#[derive(Default)]
pub struct RoomWriter {
    written: Option<Room>,
    next_save_ms: u64,
    is_unsaved: bool,
}

impl RoomWriter {
    /// Saves the results if the tab presents the room, but at most once a second. A phone saves its battery, and
    /// calls only [`Self::save`].
    pub fn update(&mut self, area: &impl StorageArea, session: &Session, now_ms: u64) {
        if session.client().is_presenter() && now_ms >= self.next_save_ms {
            self.save(area, session, now_ms);
        }
    }

    /// Saves the results that the tab has received from the host, if they have changed.
    pub fn save(&mut self, area: &impl StorageArea, session: &Session, now_ms: u64) {
        let client = session.client();
        if !client.is_caught_up() && client.room().number == 0 {
            return;
        }
        self.next_save_ms = now_ms + SAVE_INTERVAL_MS;
        let results = session.results();
        if self.written.as_ref() != Some(&results) {
            self.written =
                self.store(area, &SavedRoom::new(client, &results, now_ms)).then_some(results);
        }
    }

    /// Stores the tab's room, and returns whether there was space.
    pub fn store(&mut self, area: &impl StorageArea, room: &SavedRoom) -> bool {
        let is_stored = room.store(area);
        self.is_unsaved = !is_stored && room.has_answers;
        is_stored
    }

    /// Returns whether closing the tab would lose any answers.
    pub fn is_unsaved(&self) -> bool {
        self.is_unsaved
    }
}
