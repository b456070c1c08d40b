//! The moves in the role-play games. Each move is appended to the room's journal, so that every
//! member of the room applies the same moves in the same order.

use room::{ParticipantId, RoomAction};
use serde::{Deserialize, Serialize};

use crate::game::Game;
use crate::rules::Rules;

/// A move by the presenter or a player. Rounds and groups are numbered from 0.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Move {
    /// The presenter starts a new round, which ends the current one.
    Start {
        /// The game to play.
        game: Game,
        /// The random seed that determines who gets which server and how long the election timeouts
        /// are.
        seed: u32,
        /// The participants who will be assigned to servers.
        players: Vec<ParticipantId>,
        /// Whether a player's wrong RPC reply is actually sent, rather than replaced with the
        /// correct one.
        uncorrected: bool,
        /// The version of the rules. A new round uses [`Rules::LATEST`].
        #[serde(default)]
        rules: Rules,
    },
    /// The presenter pauses or resumes the round.
    Pause(bool),
    /// The presenter ends the round.
    Stop,
    /// The presenter reopens the latest round, which continues from where it was ended.
    Resume,
    /// The presenter injects or repairs a fault.
    Fault {
        /// The affected group.
        group: usize,
        /// The fault to inject or repair.
        fault: Fault,
    },
    /// The presenter lets the simulator take over from a player until that player rejoins.
    Away(ParticipantId),
    /// A player lets their group continue without another player, whose task is holding it up. The
    /// effect is that of [`Move::Away`], but the presenter does not have to be connected.
    Skip {
        /// The round that the task belongs to.
        round: usize,
        /// The task's [id](crate::Task::id). The move is ignored if that task has been performed
        /// in the meantime.
        task: u32,
    },
    /// A participant joins the current round and is assigned to a server. A returning player gets
    /// their old server back, unless their group has finished without asking them anything.
    Join,
    /// A player's election timer has expired, which stops the timers that compete with it.
    Expire {
        /// The round that the task belongs to.
        round: usize,
        /// The [id](crate::Task::id) of the task whose timer has expired.
        task: u32,
    },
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
    /// Isolates the leader from the other servers. If there is no leader, isolates S1.
    Partition,
    /// Removes the partition.
    Heal,
}

impl From<Move> for RoomAction {
    fn from(game_move: Move) -> Self {
        // Serialization fails only for maps with non-string keys, and a move has none.
        Self::Post(serde_json::to_string(&game_move).unwrap_or_default())
    }
}
