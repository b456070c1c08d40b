//! The moves in the role-play games. Each move is appended to the room's journal, so that every
//! member of the room applies the same moves in the same order. The host does not know the rules.

use serde::{Deserialize, Serialize};

use super::member::ParticipantId;

/// A move by the presenter or a player. Rounds and groups are numbered from 0.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Move {
    /// The presenter starts a new round, which ends the current one.
    Start {
        /// The name of the game to play, such as `split-vote`.
        game: String,
        /// The random seed that determines who gets which server and how long the election timeouts
        /// are.
        seed: u32,
        /// The participants who will be assigned to servers.
        players: Vec<ParticipantId>,
        /// Whether a player's wrong RPC reply is actually sent, rather than replaced with the
        /// correct one.
        uncorrected: bool,
        /// The version of the rules, such as `v6`. It defaults to the first.
        #[serde(default)]
        rules: Option<String>,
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
        /// The task's id. The move is ignored if that task has been performed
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
        /// The id of the task whose timer has expired.
        task: u32,
    },
    /// A player performs their server's task.
    Play {
        /// The round that the task belongs to.
        round: usize,
        /// The task's id.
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
