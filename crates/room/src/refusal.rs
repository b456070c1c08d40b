//! Why something is refused in a room.

use serde::{Deserialize, Serialize};

/// Why an act is refused. A refused act has changed nothing.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RoomRefusal {
    /// Only the presenter can do this.
    OnlyPresenter,
    /// Another page of the presenter conducts: what was done here last has not happened.
    NotConducting,
    /// The link for another page of the presenter has been used, or taken back.
    NotInvited,
    /// Only a participant can do this.
    OnlyParticipant,
    /// This act requires a seat.
    NoSeat,
    /// This seat can't be taken: somebody else was first, say.
    SeatTaken,
    /// The room is locked.
    Locked,
    /// They were sent out of the room.
    SentOut,
    /// The room is over.
    Over,
    /// There is nobody of this number.
    Nobody,
    /// A name is too long, or has characters that can't be seen.
    Name,
    /// The table has gone on since.
    TooLate,
    /// The room is not asked anything, or there is no such answer.
    NoSuchChoice,
    /// The answers have been shown.
    Revealed,
    /// There are as many people, tables, acts or wishes as there can be.
    Full,
    /// The run, an answer or a message is too long.
    TooLong,
    /// More acts a second than one person can do.
    TooFast,
    /// More acts in all than one person may do.
    TooMuch,
}
