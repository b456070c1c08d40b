//! The saved talks. Like homework they cannot be recreated, so they displace saved runs, and nothing
//! displaces them.
//!
//! Each talk is a run file under a key that is derived from its text. Opening a talk twice therefore lists
//! it once, and two tabs that edit one talk each keep their own version. A link to a listed talk has
//! no notes, so it is listed after that talk.

use std::hash::{DefaultHasher, Hash, Hasher};

use share::file::{self, FileError};
use share::store::{self, Stored};
use share::{Opened, Saved, Talk};

use crate::area::StorageArea;
use crate::runs::{PREVIOUS_KEY, SESSION_KEY, set_displacing};

/// The start of each talk's key.
const KEY_PREFIX: &str = "raft-workshop-talk:";

/// The key that is set once the talks in the sessions of earlier releases have been listed.
const IMPORTED_KEY: &str = "raft-workshop-talks-imported";

/// A talk in the list.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ListedTalk {
    /// The storage key.
    pub key: String,
    /// The time at which it was last opened or edited, in milliseconds since 1970.
    pub saved_at_ms: u64,
    /// The number of scenes.
    pub scene_count: usize,
    /// The number of scenes that have a note.
    pub note_count: usize,
    /// The name of the first scene.
    pub title: String,
    /// The run file.
    json: String,
}

impl ListedTalk {
    /// Reads a line with the time, the numbers of scenes and notes and the title, and then the run file.
    fn read(key: String, text: &str) -> Option<Self> {
        let (header, json) = text.split_once('\n')?;
        let mut fields = header.splitn(4, ' ');
        let saved_at_ms = fields.next()?.parse().ok()?;
        let (scene_count, note_count) =
            (fields.next()?.parse().ok()?, fields.next()?.parse().ok()?);
        let (title, json) = (fields.next()?.to_owned(), json.to_owned());
        Some(Self { key, saved_at_ms, scene_count, note_count, title, json })
    }

    /// Returns the entry for a talk, or `None` if it has no scenes or does not fit in a run file.
    fn of(talk: &Talk, area: &impl StorageArea, now_ms: u64) -> Option<Self> {
        let title = talk.scenes.first()?.name.replace('\n', " ");
        let json = file::to_json(&Saved::of_talk(&Talk { current: None, ..talk.clone() })).ok()?;
        // The hash function may change between releases, so the texts decide what is the same talk.
        let key =
            list(area).into_iter().find(|listed| listed.json == json).map(|listed| listed.key);
        let key = key.unwrap_or_else(|| {
            let mut hasher = DefaultHasher::new();
            json.hash(&mut hasher);
            format!("{KEY_PREFIX}{:016x}", hasher.finish())
        });
        let note_count = talk.scenes.iter().filter(|scene| !scene.note.is_empty()).count();
        let scene_count = talk.scenes.len();
        Some(Self { key, saved_at_ms: now_ms, scene_count, note_count, title, json })
    }

    /// Returns whether this is `linked` with the notes that a link leaves out.
    fn adds_notes_to(&self, linked: &Talk) -> bool {
        let is_same = |opened: Opened| opened.saved.talk().without_notes().scenes == linked.scenes;
        self.note_count > 0
            && linked.scenes.iter().all(|scene| scene.note.is_empty())
            && self.scene_count == linked.scenes.len()
            && self.open().is_ok_and(is_same)
    }

    /// Replays the talk.
    ///
    /// # Errors
    /// Fails if the stored text is damaged or from a newer release.
    pub fn open(&self) -> Result<Opened, FileError> {
        file::open(self.json.as_bytes())
    }

    /// Stores the talk, and returns whether there was room.
    pub fn store(&self, area: &impl StorageArea) -> bool {
        let Self { key, saved_at_ms, scene_count, note_count, title, json } = self;
        let text = format!("{saved_at_ms} {scene_count} {note_count} {title}\n{json}");
        set_displacing(area, key, &text)
    }
}

/// Returns whether a storage key holds a talk.
#[must_use]
pub fn is_talk(key: &str) -> bool {
    key.starts_with(KEY_PREFIX)
}

/// Returns the saved talks, latest first.
pub fn list(area: &impl StorageArea) -> Vec<ListedTalk> {
    let mut talks: Vec<ListedTalk> = Vec::new();
    for key in area.keys().into_iter().filter(|key| is_talk(key)) {
        if let Some(talk) = area.get(&key).and_then(|text| ListedTalk::read(key, &text)) {
            talks.insert(talks.partition_point(|other| other.saved_at_ms > talk.saved_at_ms), talk);
        }
    }
    talks
}

/// Lists the talks that earlier releases kept only in their sessions, before another run takes their place.
pub fn import_from_sessions(area: &impl StorageArea, now_ms: u64) {
    let sessions: Vec<_> =
        [PREVIOUS_KEY, SESSION_KEY].iter().filter_map(|key| area.get(key)).collect();
    if sessions.is_empty() || area.get(IMPORTED_KEY).is_some() {
        return;
    }
    let lacks_own_talk = |session: &&String| {
        Stored::from_text(session).is_ok_and(|stored| stored.talk.talk.scenes.is_empty())
    };
    let opened =
        sessions.iter().filter(lacks_own_talk).filter_map(|session| store::open(session).ok());
    let mut talks =
        opened.filter_map(|opened| ListedTalk::of(&opened.stored.talk.talk, area, now_ms));
    if talks.all(|talk| talk.store(area)) {
        area.set(IMPORTED_KEY, "1");
    }
}

/// One tab's use of the list: it keeps the open talk listed as it is edited.
#[derive(Default)]
pub struct TalkWriter {
    /// The number of the talk that was open at the last call.
    number: Option<u32>,
    /// The entry that the next edit of that talk supersedes.
    superseded: Option<ListedTalk>,
    /// The key under which that talk is listed as it is now.
    key: Option<String>,
    /// The key under which this tab had listed its talk before a reload, until it has one again.
    reloaded_key: Option<String>,
}

impl TalkWriter {
    /// Returns the writer of a tab whose talk was listed under `key` before the page was loaded.
    #[must_use]
    pub fn after_reload(key: Option<String>) -> Self {
        Self { reloaded_key: key, ..Self::default() }
    }

    /// Returns the key under which the open talk is listed.
    #[must_use]
    pub fn key(&self) -> Option<&str> {
        self.key.as_deref()
    }

    /// Saves the open talk. It is an edit of the previous one if it has the same `number`, and otherwise
    /// both stay listed. Returns `false` if there was no room, in which case the last saved version stays.
    pub fn save(&mut self, area: &impl StorageArea, talk: &Talk, number: u32, now_ms: u64) -> bool {
        let is_edit = self.number.replace(number) == Some(number);
        self.superseded.take_if(|_| !is_edit);
        let with_notes =
            (!is_edit).then(|| list(area).into_iter().find(|listed| listed.adds_notes_to(talk)));
        let saved_at_ms =
            with_notes.flatten().map_or(now_ms, |listed| listed.saved_at_ms.saturating_sub(1));
        let listed = ListedTalk::of(talk, area, saved_at_ms);
        let reloaded_key = self.reloaded_key.take_if(|_| listed.is_some());
        // Another tab may have edited or deleted the talk since, which a reload must not reverse.
        if let Some(key) = reloaded_key.filter(|key| listed.iter().any(|listed| listed.key == *key))
        {
            self.superseded = list(area).into_iter().find(|listed| listed.key == key);
            self.key = Some(key);
            return true;
        }
        // The old version goes first, because there may be no room for both.
        if let Some(old) = &self.superseded {
            area.remove(&old.key);
        }
        let was_listed = listed.as_ref().is_some_and(|listed| area.get(&listed.key).is_some());
        let stored = listed.filter(|listed| listed.store(area) || was_listed);
        self.key = stored.as_ref().map(|listed| listed.key.clone());
        if stored.is_none() && !talk.scenes.is_empty() {
            self.superseded.take_if(|old| !old.store(area));
            return false;
        }
        // An edit may happen to yield another listed talk, which the next edit must not remove.
        self.superseded = stored.filter(|_| !(is_edit && was_listed));
        true
    }
}
