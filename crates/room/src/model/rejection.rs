//! The reasons why a room's host rejects an action.

use serde::{Deserialize, Serialize};

/// The reason why an action was rejected. A rejected action has no effect.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RoomRefusal {
    /// The action requires a presenter page.
    OnlyPresenter,
    /// The action requires the conductor, the one presenter page that runs the simulation.
    NotConducting,
    /// The invitation has been used or revoked.
    NotInvited,
    /// The action requires a participant.
    OnlyParticipant,
    /// The action requires a seat, and the participant is not playing a server.
    NoSeat,
    /// The seat is not available.
    SeatTaken,
    /// The room is locked.
    Locked,
    /// The presenter removed this member.
    SentOut,
    /// The room has ended.
    Over,
    /// No member has this id.
    Nobody,
    /// The name is too long or contains invisible characters.
    Name,
    /// The question is no longer current.
    TooLate,
    /// There is no poll, or it has no such choice.
    NoSuchChoice,
    /// The poll's results have already been revealed.
    Revealed,
    /// The limit on participants, clusters, actions or seat requests has been reached.
    Full,
    /// The run, an answer or a message is too long.
    TooLong,
    /// The sender exceeded the action rate limit.
    TooFast,
    /// The participant has reached their total action limit.
    TooMuch,
}
