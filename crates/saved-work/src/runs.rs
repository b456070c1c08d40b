//! The saved runs, which give way to work that cannot be recreated.

use crate::area::StorageArea;
use crate::custom_lessons;

/// The key of the latest session. `index.html` uses it and [`BACKUP_KEY`] after a panic.
pub const SESSION_KEY: &str = "raft-workshop-session";

/// The key of the session that preceded the current visit.
pub const PREVIOUS_KEY: &str = "raft-workshop-session-before";

/// The key of a session that could not be restored exactly.
pub const BACKUP_KEY: &str = "raft-workshop-session-aside";

/// The keys of all saved runs and custom lessons, in the order in which they give way.
const KEYS: [&str; 4] = [BACKUP_KEY, PREVIOUS_KEY, SESSION_KEY, custom_lessons::KEY];

/// Stores a text, and returns whether there was room. Deletes saved runs to make room, but only
/// those that are in the way, and none if that does not help.
pub fn set_displacing(area: &impl StorageArea, key: &str, text: &str) -> bool {
    let mut displaced = Vec::new();
    let mut is_stored = area.set(key, text);
    for run_key in KEYS {
        if !is_stored && let Some(run) = area.get(run_key) {
            area.remove(run_key);
            displaced.push((run_key, run));
            is_stored = area.set(key, text);
        }
    }
    for (run_key, run) in displaced.iter().rev() {
        area.set(run_key, run);
    }
    is_stored
}

/// Makes the latest session the previous one, before a new session takes its key. The session is
/// moved, because there may be no room for a copy.
pub fn retire_session(shared: &impl StorageArea, tab: &impl StorageArea) {
    let Some(session) = shared.get(SESSION_KEY).filter(|text| !text.is_empty()) else { return };
    shared.remove(SESSION_KEY);
    tab.remove(PREVIOUS_KEY);
    // The new key is longer, so even a move can fail.
    if !shared.set(PREVIOUS_KEY, &session) {
        shared.set(SESSION_KEY, &session);
        tab.set(PREVIOUS_KEY, &session);
    }
}

/// Returns the session that [`retire_session`] has set aside.
pub fn previous_session(shared: &impl StorageArea, tab: &impl StorageArea) -> Option<String> {
    tab.get(PREVIOUS_KEY).or_else(|| shared.get(PREVIOUS_KEY)).filter(|text| !text.is_empty())
}

/// One tab's use of the shared [`SESSION_KEY`], which belongs to the tab that the user has worked
/// in last. A tab that merely keeps playing does not take it back.
#[derive(Default)]
pub struct SessionWriter {
    /// Whether the user has worked in this tab since `written`.
    has_new_work: bool,
    written: Option<String>,
}

impl SessionWriter {
    /// Records that the user has worked in this tab.
    pub fn record_work(&mut self) {
        self.has_new_work = true;
    }

    /// Saves the tab's session if it is the latest. Returns `false` if there was no room.
    pub fn save(&mut self, shared: &impl StorageArea, session: &str) -> bool {
        let is_ours = |written: &String| shared.get(SESSION_KEY).is_none_or(|now| now == *written);
        if !self.has_new_work && !self.written.as_ref().is_some_and(is_ours) {
            return true;
        }
        let is_stored = shared.set(SESSION_KEY, session);
        if is_stored {
            *self = Self { has_new_work: false, written: Some(session.to_owned()) };
        }
        is_stored
    }
}
