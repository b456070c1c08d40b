//! Keeps a group from waiting for a player whose phone is asleep or who does not answer.
//!
//! Only the presenter knows who is connected, so the conductor replaces disconnected players. The
//! waiting phones skip a player who is merely silent, which works without the presenter. A player
//! keeps their question for as long as nobody is waiting for them, and nobody waits before they have
//! left the game's opening screen.

use std::collections::BTreeMap;

use role_play::{Move, Round, Seat, Task};
use room::{Client, ParticipantId};

/// How long a group waits for a disconnected player during their turn, in milliseconds. This is enough
/// for a reload.
const MAX_OFFLINE_MS: u64 = 5_000;

/// Returns how long a group waits for a connected player's task, in milliseconds.
fn patience_ms(task: &Task) -> u64 {
    30_000 + 15_000 * task.questions.len().max(1) as u64
}

/// The times at which this tab began to wait, in milliseconds.
#[derive(Default)]
pub(super) struct Absences {
    /// The keys are the disconnected players whose turn it is.
    offline: BTreeMap<ParticipantId, u64>,
    /// The keys are the indexes of a round and a group, and the ID of a task.
    awaited: BTreeMap<(usize, usize, u32), u64>,
    /// The index of the round whose opening screen this tab's player has left.
    pub(super) begun_round: Option<usize>,
}

/// Makes `keys` the keys of `since`. A new key gets the time `now_ms`.
fn track<K: Ord + Copy>(since: &mut BTreeMap<K, u64>, keys: impl Iterator<Item = K>, now_ms: u64) {
    *since = keys.map(|key| (key, *since.get(&key).unwrap_or(&now_ms))).collect();
}

impl Absences {
    /// Returns whether this tab's player has left a round's opening screen.
    pub(super) fn has_begun(&self, you: ParticipantId, round: &Round) -> bool {
        let has_played = |(nth, _): (usize, _)| round.groups[nth].feedback(you).is_some();
        self.begun_round == Some(round.index) || round.find_seat(you).is_some_and(has_played)
    }

    /// Returns the move that lets a group of the current round continue, if one is due.
    pub(super) fn next_move(
        &mut self,
        client: &Client,
        round: Option<&Round>,
        now_ms: u64,
    ) -> Option<Move> {
        match round.filter(|round| !round.is_paused && client.is_caught_up()) {
            Some(round) if client.is_conductor() => self.replace_offline(client, round, now_ms),
            Some(round) if !client.is_presenter() => {
                self.skip_silent(client.participant_id()?, round, now_ms)
            }
            _ => {
                *self = Self { begun_round: self.begun_round, ..Self::default() };
                None
            }
        }
    }

    fn replace_offline(&mut self, client: &Client, round: &Round, now_ms: u64) -> Option<Move> {
        let groups = || round.unfinished().map(|nth| &round.groups[nth]);
        let players = groups().flat_map(|group| group.tasks()).map(|task| task.player);
        track(&mut self.offline, players.filter(|id| !client.connected().contains(id)), now_ms);
        groups().find_map(|group| {
            let mut present = group.seats().iter().flat_map(Seat::present);
            let is_awaited = present.any(|id| client.connected().contains(&id));
            let is_gone = |id: &ParticipantId| {
                let is_overdue =
                    self.offline.get(id).is_some_and(|since| now_ms >= since + MAX_OFFLINE_MS);
                (is_awaited && is_overdue) || !client.room().participants.contains_key(id)
            };
            group.tasks().map(|task| task.player).find(is_gone).map(Move::Away)
        })
    }

    fn skip_silent(&mut self, you: ParticipantId, round: &Round, now_ms: u64) -> Option<Move> {
        let (nth, seat) = round.find_seat(you)?;
        let group = &round.groups[nth];
        let is_waiting = self.has_begun(you, round)
            && !seat.away.contains(&you)
            && group.tasks().all(|task| task.player != you);
        let key = |task: &Task| (round.index, nth, task.id);
        track(&mut self.awaited, group.tasks().filter(|_| is_waiting).map(|it| key(it)), now_ms);
        let overdue = group.tasks().find(|task| {
            self.awaited.get(&key(task)).is_some_and(|since| now_ms >= since + patience_ms(task))
        })?;
        Some(Move::Skip { round: round.index, task: overdue.id })
    }
}
