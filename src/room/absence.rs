//! Detects players who have left a role-play game, so that their groups do not wait for them
//! forever.

use std::collections::BTreeMap;

use role_play::Round;
use room::{Client, ParticipantId};

/// How long a group waits for a disconnected player, in milliseconds. This is long enough for the
/// player to reload their page.
const MAX_ABSENCE_MS: u64 = 30_000;

/// A map from each disconnected player to the time when we first noticed that they were gone.
#[derive(Default)]
pub(super) struct Absences(BTreeMap<ParticipantId, u64>);

impl Absences {
    /// Returns a player who has left the room or has been disconnected for too long, if any.
    pub(super) fn overdue(
        &mut self,
        client: &Client,
        round: &Round,
        now_ms: u64,
    ) -> Option<ParticipantId> {
        let seats = round.unfinished().flat_map(|nth| round.groups[nth].seats());
        let playing =
            seats.flat_map(|seat| seat.players.iter().filter(|id| !seat.away.contains(id)));
        let missing = playing.filter(|id| !round.is_paused && !client.connected().contains(id));
        self.0 = missing.map(|id| (*id, *self.0.get(id).unwrap_or(&now_ms))).collect();
        let is_overdue = |(id, since_ms): &(&ParticipantId, &u64)| {
            now_ms >= *since_ms + MAX_ABSENCE_MS || !client.room().participants.contains_key(id)
        };
        self.0.iter().find(is_overdue).map(|(id, _)| *id)
    }
}
