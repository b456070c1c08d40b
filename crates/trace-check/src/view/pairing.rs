//! Pairs the trace line where a message is sent with the line where it is received or lost.
//! Messages are matched by ID, or by content if they have no ID.

use std::collections::{HashMap, VecDeque};

use crate::model::observation::ObservedEvent;

/// The minimum number of trace lines for which we remember a sent message that is still unmatched.
const PAIRING_WINDOW: usize = 20_000;

/// The positions at which the unmatched messages were sent, keyed by message digest.
#[derive(Debug, Default)]
pub(crate) struct MessagesInFlight(HashMap<u64, VecDeque<usize>>);

impl MessagesInFlight {
    /// Records the event at `position`. If the event is the receipt or loss of a message, returns
    /// the position at which that message was sent. Identical messages are matched in the order in
    /// which they were sent.
    pub(crate) fn sender(
        &mut self,
        position: usize,
        run: usize,
        event: &ObservedEvent,
    ) -> Option<usize> {
        if position.is_multiple_of(PAIRING_WINDOW) {
            self.0.retain(|_, positions| {
                positions.retain(|sent| sent + PAIRING_WINDOW >= position);
                !positions.is_empty()
            });
        }
        let digest = event.message()?.digest() ^ run as u64;
        if matches!(event, ObservedEvent::Sent(_)) {
            self.0.entry(digest).or_default().push_back(position);
            return None;
        }
        self.0.get_mut(&digest)?.pop_front()
    }
}
