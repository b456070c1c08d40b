//! The moves of the role-play games. Each is appended to the room's journal, so that every member
//! applies the same moves in the same order.

use room::{ParticipantId, RoomAct};
use serde::{Deserialize, Serialize};

use crate::game::Game;

/// A move by the presenter or a player. Rounds and groups are numbered from 0.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Move {
    /// The presenter starts a new round, which ends the current one.
    Start {
        /// The game to play.
        game: Game,
        /// The seed for the seating and the election timeouts.
        seed: u32,
        /// The participants to seat.
        players: Vec<ParticipantId>,
        /// Whether wrong replies are sent instead of being corrected.
        uncorrected: bool,
    },
    /// The presenter pauses or resumes the round.
    Pause(bool),
    /// The presenter ends the round.
    Stop,
    /// The presenter injects or repairs a fault.
    Fault {
        /// The affected group.
        group: usize,
        /// The fault to inject or repair.
        fault: Fault,
    },
    /// The presenter lets the simulator take over from a player until that player rejoins.
    Away(ParticipantId),
    /// A participant takes a seat in the current round, or returns to the seat that they had.
    Join,
    /// A player performs their server's task.
    Play {
        /// The round that the task belongs to.
        round: usize,
        /// The task's [id](crate::Task::id).
        task: u32,
        /// The index of the selected choice for each question.
        answers: Vec<u8>,
    },
}

/// A fault that the presenter injects or repairs.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Fault {
    /// Crashes the server with this number.
    Crash(usize),
    /// Restarts the server with this number.
    Restart(usize),
    /// Partitions the leader from the other servers. If there is no leader, partitions S1.
    Partition,
    /// Removes the partition.
    Heal,
}

impl From<Move> for RoomAct {
    fn from(it: Move) -> Self {
        // Serialization fails only for maps with non-string keys, and a move has none.
        Self::post(serde_json::to_string(&it).unwrap_or_default())
    }
}
