//! Texts about a room and its participants.

use room::{Client, HostTrouble, Participant, ParticipantId, RoomRefusal};
use text::{Key, key};

use super::desk::RoomTrouble;
use crate::ui::shared::Shared;

/// The name that somebody gave, or their number.
pub(super) fn name_of(shared: &Shared, id: ParticipantId, it: &Participant) -> String {
    if it.name.is_empty() {
        return shared.texts.with(key!("room-guest"), &[("number", u64::from(id.0).into())]);
    }
    it.name.clone()
}

/// When the room ends by itself: everybody in it is told beforehand.
pub(super) fn kept(shared: &Shared, client: &Client) -> String {
    shared.texts.with(key!("room-kept"), &[("hours", u64::from(client.kept_hours()).into())])
}

/// Why something has not been done.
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

/// Why the page is in no room.
pub(super) fn trouble(trouble: RoomTrouble) -> Key {
    let RoomTrouble::Host(trouble) = trouble else {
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
