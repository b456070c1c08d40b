//! The localized text for participants' names, "Waiting for" notices and room errors.

use app_state::sync::RoomError;
use room::{Client, HostError, ParticipantId, Room, RoomRejection, RoomSeat};
use text::{Key, key};

use crate::ui::shared::Shared;

/// Returns the name of a participant, who may have left the room. A participant without a name gets
/// a numbered placeholder.
pub(super) fn name_by_id(shared: &Shared, room: &Room, id: ParticipantId) -> String {
    let name = room.participants.get(&id).map(|participant| participant.name.clone());
    let placeholder =
        || shared.texts.with(key!("room-guest"), &[("number", u64::from(id.0).into())]);
    name.filter(|name| !name.is_empty()).unwrap_or_else(placeholder)
}

/// Returns a participant's name. In the presenter's browser tabs, the name is marked as offline if
/// the participant is disconnected.
pub(super) fn name_with_presence(shared: &Shared, client: &Client, id: ParticipantId) -> String {
    let name = name_by_id(shared, client.room(), id);
    if client.is_presenter() && !client.connected().contains(&id) {
        return format!("{name} ({})", shared.texts.get(key!("room-offline")));
    }
    name
}

/// Returns the name of the group with this zero-based index.
pub(super) fn group_name(shared: &Shared, index: usize) -> String {
    shared.texts.with(key!("room-group"), &[("number", (index + 1).into())])
}

/// Returns the "Waiting for" text for these names. A long list is truncated.
pub(super) fn waiting_for(shared: &Shared, names: &[String]) -> String {
    const MAX_NAMES: usize = 6;
    let (listed, others) = names.split_at(names.len().min(MAX_NAMES));
    let mut names = listed.join(", ");
    if !others.is_empty() {
        let args = [("names", names.into()), ("count", others.len().into())];
        names = shared.texts.with(key!("room-and-more"), &args);
    }
    shared.texts.with(key!("room-waiting-for"), &[("names", names.into())])
}

/// Returns the "Waiting for" text for a group in a lesson, or `None` if the group is not waiting
/// for anyone's answer.
pub(super) fn group_waiting_text(shared: &Shared, client: &Client, group: u8) -> Option<String> {
    let room = client.room();
    let (server, _) =
        room.groups.get(usize::from(group))?.shown.pending_question.split_once(' ')?;
    let is_prompted = |seat: RoomSeat| seat.group == group && format!("S{}", seat.server) == server;
    let players = room.participants.iter().filter(|(_, it)| it.seat.is_some_and(is_prompted));
    let name = |(id, _): (&ParticipantId, _)| {
        format!("{} ({server})", name_with_presence(shared, client, *id))
    };
    let names: Vec<String> = players.map(name).collect();
    (!names.is_empty()).then(|| waiting_for(shared, &names))
}

/// Returns the notice that says when the room expires.
pub(super) fn retention_notice(shared: &Shared, client: &Client) -> String {
    shared.texts.with(key!("room-kept"), &[("hours", u64::from(client.retention_hours()).into())])
}

/// Returns the key of the message that explains why an action was rejected.
pub(super) fn rejection_text(reason: RoomRejection) -> Key {
    match reason {
        RoomRejection::OnlyPresenter => key!("room-only-presenter"),
        RoomRejection::NotConducting => key!("room-not-conducting"),
        RoomRejection::NotInvited => key!("room-not-invited"),
        RoomRejection::OnlyParticipant => key!("room-only-participant"),
        RoomRejection::NoSeat => key!("room-no-seat"),
        RoomRejection::SeatTaken => key!("room-seat-taken"),
        RoomRejection::Locked => key!("room-locked"),
        RoomRejection::Removed => key!("room-sent-out"),
        RoomRejection::Ended => key!("room-over"),
        RoomRejection::NoSuchMember => key!("room-gone"),
        RoomRejection::Name => key!("room-bad-name"),
        RoomRejection::TooLate => key!("room-too-late"),
        RoomRejection::NoSuchChoice => key!("room-no-choice"),
        RoomRejection::Full => key!("room-full"),
        RoomRejection::TooLong => key!("room-too-long"),
        RoomRejection::TooFast => key!("room-too-fast"),
        RoomRejection::QuotaExceeded => key!("room-too-much"),
    }
}

/// Returns the key of the message that explains why this browser tab is not in a room.
pub(super) fn error_text(error: RoomError) -> Key {
    let RoomError::Host(error) = error else {
        return key!("room-no-host");
    };
    match error {
        HostError::Version => key!("room-version"),
        HostError::NoSuchRoom => key!("room-no-room"),
        HostError::Replaced => key!("room-elsewhere"),
        HostError::Rejected(reason) => rejection_text(reason),
        HostError::TooManyRooms => key!("room-too-many"),
        HostError::TooManyTries => key!("room-too-many-tries"),
        HostError::Unreadable => key!("room-version"),
    }
}
