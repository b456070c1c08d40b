//! Reads the wrong votes that an earlier release stored on a phone. The results that it stored there
//! may lack them.

use app_state::sync::review::MissedVote;
use room::{Client, RoomToken};
use saved_work::StorageArea;

use crate::ui::storage::Area;

/// The local storage key for the latest participant's token and missed votes.
const KEY: &str = "raft-workshop-room-missed";

/// Returns the participant's stored votes, oldest first.
pub(super) fn stored(client: &Client) -> Option<Vec<MissedVote>> {
    let text = Area::Shared.get(KEY)?;
    let (token, missed): (RoomToken, _) = serde_json::from_str(&text).ok()?;
    (token == client.token()).then_some(missed)
}
