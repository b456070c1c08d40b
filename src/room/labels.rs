//! The user-facing texts for participants and room errors.

use room::{Client, HostTrouble, Participant, ParticipantId, RoomRefusal};
use text::{Key, key};

use super::controller::RoomError;
use crate::ui::shared::Shared;

/// Returns a participant's name, or a numbered placeholder if they gave none.
pub(super) fn name_of(shared: &Shared, id: ParticipantId, participant: &Participant) -> String {
    if participant.name.is_empty() {
        return shared.texts.with(key!("room-guest"), &[("number", u64::from(id.0).into())]);
    }
    participant.name.clone()
}

/// Returns the notice that says when the room expires.
pub(super) fn kept(shared: &Shared, client: &Client) -> String {
    shared.texts.with(key!("room-kept"), &[("hours", u64::from(client.kept_hours()).into())])
}

/// Returns the text that explains why an action was rejected.
pub(super) fn refusal(why: RoomRefusal) -> Key {
    match why {
        RoomRefusal::OnlyPresenter => key!("room-only-presenter"),
        RoomRefusal::NotConducting => key!("room-not-conducting"),
        RoomRefusal::NotInvited => key!("room-not-invited"),
        RoomRefusal::OnlyParticipant => key!("room-only-participant"),
        RoomRefusal::NoSeat => key!("room-no-seat"),
        RoomRefusal::SeatTaken => key!("room-seat-taken"),
        RoomRefusal::Locked => key!("room-locked"),
        RoomRefusal::SentOut => key!("room-sent-out"),
        RoomRefusal::Over => key!("room-over"),
        RoomRefusal::Nobody => key!("room-gone"),
        RoomRefusal::Name => key!("room-bad-name"),
        RoomRefusal::TooLate => key!("room-too-late"),
        RoomRefusal::NoSuchChoice => key!("room-no-choice"),
        RoomRefusal::Revealed => key!("room-revealed"),
        RoomRefusal::Full => key!("room-full"),
        RoomRefusal::TooLong => key!("room-too-long"),
        RoomRefusal::TooFast => key!("room-too-fast"),
        RoomRefusal::TooMuch => key!("room-too-much"),
    }
}

/// Returns the text that explains why the page is not in a room.
pub(super) fn trouble(trouble: RoomError) -> Key {
    let RoomError::Host(trouble) = trouble else {
        return key!("room-no-host");
    };
    match trouble {
        HostTrouble::Version => key!("room-version"),
        HostTrouble::NoRoom => key!("room-no-room"),
        HostTrouble::Elsewhere => key!("room-elsewhere"),
        HostTrouble::Refused(why) => refusal(why),
        HostTrouble::TooManyRooms => key!("room-too-many"),
        HostTrouble::TooManyTries => key!("room-too-many-tries"),
        HostTrouble::Unreadable => key!("room-version"),
    }
}
