//! Reads the wrong votes that an earlier release stored on a phone. The results that it stored there
//! may lack them.

use app_state::sync::review::MissedVote;
use room::{Client, RoomToken};

use crate::ui::browser::local_storage;

/// The local storage key for the latest participant's token and missed votes.
const KEY: &str = "raft-workshop-room-missed";

/// Returns the participant's stored votes, oldest first.
pub(super) fn stored(client: &Client) -> Option<Vec<MissedVote>> {
    let text = local_storage()?.get_item(KEY).ok()??;
    let (token, missed): (RoomToken, _) = serde_json::from_str(&text).ok()?;
    (token == client.token()).then_some(missed)
}
