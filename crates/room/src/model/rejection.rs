//! The reasons why a room's host rejects an action.

use serde::{Deserialize, Serialize};

/// The reason why an action was rejected. A rejected action has no effect.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RoomRejection {
    /// Only a presenter page (one of the presenter's browser tabs) may perform the action.
    OnlyPresenter,
    /// Only the conductor may perform the action. The conductor is the presenter page that runs the
    /// simulation.
    NotConducting,
    /// The invitation has been used or revoked.
    NotInvited,
    /// Only a participant may perform the action.
    OnlyParticipant,
    /// The participant must have a seat (play the role of a server) to perform the action.
    NoSeat,
    /// The seat is not available.
    SeatTaken,
    /// The room is locked.
    Locked,
    /// The presenter removed this member.
    #[serde(rename = "sent-out")]
    Removed,
    /// The room has ended.
    #[serde(rename = "over")]
    Ended,
    /// No member has this id.
    #[serde(rename = "nobody")]
    NoSuchMember,
    /// The name is too long or contains invisible characters.
    Name,
    /// The question was never asked, or the prompt or the game is over.
    TooLate,
    /// The question has no such choice.
    NoSuchChoice,
    /// The room has reached a limit, such as the maximum number of participants, clusters, actions
    /// or pending requests.
    Full,
    /// A message, an answer or a cluster's recorded run is too long.
    TooLong,
    /// The sender exceeded the action rate limit.
    TooFast,
    /// The participant has reached their total action limit.
    #[serde(rename = "too-much")]
    QuotaExceeded,
}
