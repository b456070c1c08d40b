//! Stores the votes and reveals that wait for the host, so that they survive a reload and a closed tab.

use room::{Client, Outbox};
use saved_work::StorageArea;
use saved_work::runs::set_displacing;

use super::connection::now_ms;
use crate::ui::storage::Area;

/// Returns the local storage key for a member's outbox. The page that opened the room has the number 0.
fn key(client: &Client) -> String {
    let member = client.participant_id().map_or(0, |id| id.0);
    format!("raft-workshop-room-outbox-{}-{member}", client.code())
}

pub(super) fn store(client: &Client, outbox: Outbox) {
    let outbox = outbox.for_next_page(now_ms(), js_sys::Date::now() as u64);
    match serde_json::to_string(&outbox).ok().filter(|_| outbox != Outbox::default()) {
        // If this fails, the outbox lasts only as long as the tab.
        Some(text) => _ = set_displacing(&Area::Shared, &key(client), &text),
        None => discard(client),
    }
}

/// Gives a returning member what their previous tab could not send.
pub(super) fn restore(client: &mut Client) {
    let stored = Area::Shared.get(&key(client)).filter(|_| client.is_member());
    stored
        .and_then(|text| serde_json::from_str(&text).ok())
        .into_iter()
        .for_each(|outbox| client.restore(outbox, now_ms()));
}

pub(super) fn discard(client: &Client) {
    if client.is_member() {
        Area::Shared.remove(&key(client));
    }
}
