//! What a room knows about one participant.

use serde::{Deserialize, Serialize};

use super::action::{RoomAction, RoomSeat};

/// A participant in a room.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Participant {
    /// The display name, which may be empty.
    pub name: String,
    /// The participant's seat, if any.
    pub seat: Option<RoomSeat>,
    /// The number of correct answers, whether given in a poll or on behalf of a server.
    #[serde(rename = "right")]
    pub correct: u32,
    /// The number of scored answers.
    pub answered: u32,
    /// The number of actions by this participant, including joining.
    #[serde(rename = "acts", default)]
    pub action_count: u64,
    /// Whether this participant's simulation has ever diverged from the conductor's.
    #[serde(rename = "has_differed", default)]
    pub has_diverged: bool,
    /// The room time at which the participant joined.
    #[serde(default)]
    pub joined_ms: u64,
    /// The number of the log entry with which they joined.
    #[serde(default)]
    pub joined_entry: u64,
    /// Whether the participant has had a seat or has played a game. The others then get their name.
    #[serde(default)]
    pub is_player: bool,
}

impl Participant {
    /// Adds an answer to the totals or, if `sign` is -1, takes it out.
    pub(crate) fn count(&mut self, is_correct: bool, sign: i32) {
        self.answered = self.answered.saturating_add_signed(sign);
        self.correct = self.correct.saturating_add_signed(sign * i32::from(is_correct));
    }

    /// Applies one of the participant's own actions.
    pub(super) fn apply(&mut self, action: &RoomAction) {
        self.action_count += 1;
        match action {
            RoomAction::Rename { name } => self.name.clone_from(name),
            RoomAction::Sit(seat) => self.seat = Some(*seat),
            RoomAction::ReportDivergence => self.has_diverged = true,
            _ => {}
        }
    }
}
