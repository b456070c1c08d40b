//! Remembers the votes that a participant got wrong. A phone that reloads or sleeps for long gets a
//! snapshot of the room, which lacks the scored votes.

use app_state::sync::review::MissedVote;
use room::{Client, RoomToken};

use crate::ui::browser::local_storage;

/// The local storage key for the latest participant's token and missed votes.
const KEY: &str = "raft-workshop-room-missed";

fn stored(client: &Client) -> Option<Vec<MissedVote>> {
    let text = local_storage()?.get_item(KEY).ok()??;
    let (token, missed): (RoomToken, _) = serde_json::from_str(&text).ok()?;
    (token == client.token()).then_some(missed)
}

/// Returns the participant's missed votes, oldest first.
pub(super) fn all(client: &Client) -> Vec<MissedVote> {
    let mut missed = stored(client).unwrap_or_default();
    for scored in client.journal().scored() {
        let own = scored.answers.iter().find(|(id, ..)| Some(*id) == client.participant_id());
        if let (Some(question), Some((.., false))) = (&scored.question, own)
            && missed.iter().all(|(other, _)| other != question)
        {
            missed.push((question.clone(), scored.correct.clone()));
        }
    }
    missed
}

/// Adds the missed votes in the client's journal to the stored ones.
pub(super) fn save(client: &Client) {
    let missed = all(client);
    if let (Some(storage), Ok(text)) =
        (local_storage(), serde_json::to_string(&(client.token(), &missed)))
        && !missed.is_empty()
    {
        // If this fails, the list holds only the votes since the last snapshot.
        let _ = storage.set_item(KEY, &text);
    }
}
