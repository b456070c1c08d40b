//! A seat in a role-play game: one server, the people who play it, and their current task.

use std::rc::Rc;

use cluster::{Cluster, Event};
use raft::ServerId;
use room::ParticipantId;

use crate::inputs::Input;
use crate::question::{Decision, Question, Situation};

/// One server of a group and the people who play it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Seat {
    /// The server.
    pub server: ServerId,
    /// The server's players, who take turns.
    pub players: Vec<ParticipantId>,
    /// The players who are absent. Another of the server's players takes their turns, or the
    /// simulator does if none is left.
    pub away: Vec<ParticipantId>,
    /// The task that is waiting for a player.
    pub task: Option<Rc<Task>>,
    /// The number of turns taken so far. Only a task with questions counts as a turn.
    pub(super) turns: usize,
}

impl Seat {
    pub(super) fn new(server: ServerId) -> Self {
        Self { server, players: Vec::new(), away: Vec::new(), task: None, turns: 0 }
    }

    /// Returns the player whose turn it is, or `None` if the simulator plays the server.
    #[must_use]
    pub fn player(&self) -> Option<ParticipantId> {
        let present: Vec<_> = self.players.iter().filter(|id| !self.away.contains(id)).collect();
        Some(*present[self.turns.checked_rem(present.len())?])
    }
}

/// A server's next input, which one of its players must handle.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Task {
    /// A number that is unique within the group, so that a late or repeated move is ignored.
    pub id: u32,
    /// The player whose turn it is.
    pub player: ParticipantId,
    /// The input to handle.
    pub input: Input,
    /// The questions to answer. There are none if the task is routine, such as a situation that the
    /// player has already mastered. Performing a routine task also handles any routine messages
    /// that are next in the inbox.
    pub questions: Vec<Question>,
    /// For a timeout, the randomized time for which the player has to wait, in milliseconds.
    pub delay_ms: u32,
    pub(super) situation: Situation,
}

/// The result of a player's latest task.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Feedback {
    /// The task's id.
    pub task: u32,
    /// The task's input.
    pub input: Input,
    /// The graded answers.
    pub decisions: Vec<Decision>,
    /// Whether a wrong reply was sent instead of being corrected.
    pub took_effect: bool,
    /// The cluster before the task.
    pub before: Cluster,
    /// The events that the task caused.
    pub events: Vec<Event>,
}
