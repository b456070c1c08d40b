//! Helpers that inspect the host's replies.

use room::{FromHost, HostError, RoomAction, RoomRejection, ToHost};

use crate::simulation::{Connection, Simulation};

/// Drains a page's queue and returns the first message that `pick` matches.
pub fn received<T>(
    sim: &mut Simulation,
    page: &Connection,
    pick: impl Fn(&FromHost) -> Option<T>,
) -> T {
    let messages = sim.take_messages(page);
    messages.iter().find_map(pick).unwrap_or_else(|| panic!("no match in {messages:?}"))
}

pub fn host_error(message: &FromHost) -> Option<HostError> {
    if let FromHost::Error(error) = message { Some(*error) } else { None }
}

pub fn accepted(message: &FromHost) -> Option<u64> {
    if let FromHost::Accepted { number, .. } = message { Some(*number) } else { None }
}

/// Submits an action and returns its entry number, or the reason it was rejected.
pub fn submit(
    sim: &mut Simulation,
    page: &Connection,
    id: u64,
    action: RoomAction,
) -> Result<u64, RoomRejection> {
    sim.take_messages(page);
    sim.send(page, ToHost::Do { id, action });
    received(sim, page, |message| match message {
        FromHost::Accepted { number, .. } => Some(Ok(*number)),
        FromHost::Rejected { reason, .. } => Some(Err(*reason)),
        _ => None,
    })
}
