//! Helpers that pick out the host's messages to pages.

use room::{FromHost, HostTrouble, RoomAct, RoomRefusal, ToHost};

use crate::line::{Hall, Seated};

/// The first thing that a page is told that this picks.
pub fn received<T>(hall: &mut Hall, seated: &Seated, pick: impl Fn(&FromHost) -> Option<T>) -> T {
    let messages = hall.take_messages(seated);
    messages.iter().find_map(pick).unwrap_or_else(|| panic!("it is not among {messages:?}"))
}

pub fn trouble(message: &FromHost) -> Option<HostTrouble> {
    if let FromHost::Trouble(trouble) = message { Some(*trouble) } else { None }
}

pub fn accepted(message: &FromHost) -> Option<u64> {
    if let FromHost::Accepted { number, .. } = message { Some(*number) } else { None }
}

/// Does an act, and gives its number in the log, or why there is none.
pub fn act(hall: &mut Hall, page: &Seated, id: u64, act: RoomAct) -> Result<u64, RoomRefusal> {
    hall.take_messages(page);
    hall.say(page, ToHost::Do { id, act });
    received(hall, page, |message| match message {
        FromHost::Accepted { number, .. } => Some(Ok(*number)),
        FromHost::Refused { why, .. } => Some(Err(*why)),
        _ => None,
    })
}
