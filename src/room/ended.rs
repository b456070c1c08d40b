//! Stores the results of rooms that have ended, because the host deletes such rooms.
//!
//! The results stay in local storage until the user discards them. Session storage has those that
//! this tab shows, so that a reload returns to them. A phone may sleep through the end, so it also
//! stores its results so far whenever its page is hidden.

use std::cell::RefCell;
use std::rc::Rc;

use lesson::LessonErrorKind;
use role_play::RolePlay;
use role_play::results::ranks;
use room::{Client, FromHost, RoomToken, upgrade_room};
use saved_work::StorageArea;
use saved_work::runs::set_displacing;
use serde_json::Value;

use super::membership::{Membership, requested_code};
use crate::lesson::custom;
use crate::ui::storage::Area;

/// The key in session storage, and the prefix of the keys in local storage.
const KEY: &str = "raft-workshop-room-ended";

/// The local storage key for a participant's results in a room that was still open.
const INTERIM_KEY: &str = "raft-workshop-room-interim";

/// The local storage key under which an earlier release kept the latest participant's token and wrong votes.
const MISSED_KEY: &str = "raft-workshop-room-missed";

fn local_key(code: &str, is_presenter: bool) -> String {
    let role = if is_presenter { "presenter" } else { "participant" };
    format!("{KEY}-{role}-{}", code.to_ascii_uppercase())
}

fn parse(text: &str) -> Option<Client> {
    let ((code, token, you, is_presenter, _), snapshot): (Membership, String) =
        serde_json::from_str(text).ok()?;
    let mut client = Client::returning(token, &code, you, is_presenter);
    client.receive(&snapshot, 0);
    client.room().has_ended.then_some(client)
}

fn serialize(client: &Client) -> Option<String> {
    let (code, you) = (client.code().to_owned(), client.participant_id());
    let membership: Membership = (code, client.token(), you, client.is_presenter(), None);
    let snapshot = serde_json::to_string(&FromHost::Snapshot(client.room().clone().into())).ok()?;
    serde_json::to_string(&(membership, snapshot)).ok()
}

/// Rewrites the results that an earlier release has stored. One that fails stays as it is.
pub(super) async fn upgrade() {
    for area in [Area::Tab, Area::Shared] {
        for key in area.keys().into_iter().filter(|key| key.starts_with(KEY) || key == INTERIM_KEY)
        {
            let outdated = area.get(&key).filter(|text| parse(text).is_none());
            if let Some(text) = outdated
                && let Some(text) = upgraded(&text).await
            {
                set_displacing(&area, &key, &text);
            }
        }
    }
}

async fn upgraded(text: &str) -> Option<String> {
    let ((code, token, you, is_presenter, _), snapshot): (Membership, String) =
        serde_json::from_str(text).ok()?;
    let snapshot: Value = serde_json::from_str(&snapshot).ok()?;
    let missed = Area::Shared
        .get(MISSED_KEY)
        .and_then(|text| serde_json::from_str::<(RoomToken, _)>(&text).ok());
    let missed = you.zip(missed.filter(|(owner, _)| *owner == token).map(|(_, votes)| votes));
    // The parser is asynchronous, so a first pass only collects the sources of the custom lessons.
    let sources = RefCell::new(Vec::<Rc<str>>::new());
    let collect = |source: &str, _, _| {
        let is_new = !sources.borrow().iter().any(|known| **known == *source);
        sources.borrow_mut().extend(is_new.then(|| source.into()));
        None
    };
    upgrade_room(snapshot.clone(), missed.clone(), &collect).ok()?;
    let mut lessons = Vec::new();
    for source in sources.into_inner() {
        match custom::read(source).await {
            Err(error) if error.kind == LessonErrorKind::NoReader => return None,
            lesson => lessons.extend(lesson),
        }
    }
    let read_page = |source: &str, index, is_answered| {
        lessons
            .iter()
            .find(|lesson| lesson.source.as_deref() == Some(source))?
            .page_with_ids(index, is_answered)
    };
    let has_all_scores = snapshot["journal"]["partial"] != true;
    let mut room = upgrade_room(snapshot, missed, &read_page).ok()?;
    if has_all_scores {
        let mut play = RolePlay::default();
        play.catch_up(&room.journal);
        room.ranks = ranks(&room, &play);
    }
    let mut client = Client::returning(token, &code, you, is_presenter);
    client.handle(FromHost::Snapshot(room.into()));
    serialize(&client)
}

/// Saves the results that this tab shows. Returns `None` if they will not outlast the tab.
pub(super) fn save(client: &Client) -> Option<()> {
    let text = serialize(client)?;
    discard_interim(client);
    // If this fails, the user has to reopen the results after a reload.
    Area::Tab.set(KEY, &text);
    set_displacing(&Area::Shared, &local_key(client.code(), client.is_presenter()), &text)
        .then_some(())
}

/// Saves a participant's results so far, replacing those of any earlier room.
pub(super) fn save_interim(client: &Client) {
    if let Some(text) = serialize(client) {
        // If this fails, the results last only as long as the tab.
        set_displacing(&Area::Shared, INTERIM_KEY, &text);
    }
}

/// Returns the results so far that a participant's browser has saved for this client's room.
pub(super) fn interim(client: &Client) -> Option<Client> {
    let saved = parse(&Area::Shared.get(INTERIM_KEY)?)?;
    (!client.is_presenter() && saved.code().eq_ignore_ascii_case(client.code())).then_some(saved)
}

fn discard_interim(client: &Client) {
    if interim(client).is_some() {
        Area::Shared.remove(INTERIM_KEY);
    }
}

/// Returns the results that this tab showed before a reload, unless the URL names another room.
pub(super) fn shown() -> Option<Client> {
    let client = parse(&Area::Tab.get(KEY)?)?;
    requested_code().is_none_or(|code| code.eq_ignore_ascii_case(client.code())).then_some(client)
}

/// Returns the stored results of a room, as its presenter or a participant saw them.
pub(super) fn stored(code: &str, is_presenter: bool) -> Option<Client> {
    parse(&Area::Shared.get(&local_key(code, is_presenter))?)
}

/// Returns the codes of the stored rooms that this browser has presented.
pub(super) fn presented() -> Vec<String> {
    let keys = Area::Shared.keys().into_iter();
    keys.filter_map(|key| Some(key.strip_prefix(&local_key("", true))?.to_owned())).collect()
}

/// Records that this tab no longer shows any results.
pub(super) fn close() {
    Area::Tab.remove(KEY);
}

/// Deletes a room's results.
pub(super) fn discard(client: &Client) {
    close();
    discard_interim(client);
    Area::Shared.remove(&local_key(client.code(), client.is_presenter()));
}
