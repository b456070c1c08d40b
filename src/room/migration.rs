//! Converts what earlier releases have stored about rooms to [`SavedRoom`]s.

use std::cell::RefCell;
use std::rc::Rc;

use app_state::sync::Session;
use lesson::LessonErrorKind;
use role_play::RolePlay;
use role_play::results::ranks;
use room::{Client, FromHost, Room, RoomToken, upgrade_room};
use saved_work::StorageArea;
use saved_work::rooms::SavedRoom;
use serde_json::Value;

use super::membership::Membership;
use crate::lesson::custom;
use crate::ui::storage::Area;

/// The start of the keys for the rooms that have ended, each with a membership and a snapshot.
const ENDED_PREFIX: &str = "raft-workshop-room-ended";

/// The key for the same about a participant's room that was still open.
const INTERIM_KEY: &str = "raft-workshop-room-interim";

/// The key for the membership of the latest presenter's tab.
const PRESENTER_KEY: &str = "raft-workshop-room-presenter";

/// The key for the latest participant's token and wrong votes.
const MISSED_KEY: &str = "raft-workshop-room-missed";

/// Converts every item. One that fails stays as it is.
pub(super) async fn migrate() {
    for area in [Area::Tab, Area::Shared] {
        let is_outdated = |key: &String| {
            key.starts_with(ENDED_PREFIX) || key == INTERIM_KEY || key == PRESENTER_KEY
        };
        for key in area.keys().into_iter().filter(is_outdated) {
            if let Some(text) = area.get(&key)
                && let Some(saved) = converted(&key, &text).await
            {
                // There may be no space for both copies.
                area.remove(&key);
                if !saved.store(&area) {
                    area.set(&key, &text);
                }
            }
        }
    }
}

async fn converted(key: &str, text: &str) -> Option<SavedRoom> {
    let ((code, token, you, is_presenter, _), snapshot): (Membership, String) = match key {
        PRESENTER_KEY => (serde_json::from_str(text).ok()?, String::new()),
        _ => serde_json::from_str(text).ok()?,
    };
    let mut client = Client::returning(token, &code, you, is_presenter);
    let mut room = match serde_json::from_str(&snapshot) {
        Ok(FromHost::Snapshot(room)) => *room,
        _ if snapshot.is_empty() => Room::default(),
        _ => upgraded(&snapshot, &client).await?,
    };
    // These results were marked as ended only in order to show them.
    if key == INTERIM_KEY {
        room.has_ended = false;
    }
    client.handle(FromHost::Snapshot(room.into()));
    let session = Session::new(client, None);
    Some(SavedRoom::new(session.client(), &session.results(), 0))
}

/// Reads a member's snapshot from before protocol 2.
async fn upgraded(snapshot: &str, member: &Client) -> Option<Room> {
    let (token, you) = (member.token(), member.participant_id());
    let snapshot: Value = serde_json::from_str(snapshot).ok()?;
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
    Some(room)
}
