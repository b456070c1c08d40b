//! Pairs the line that sends a message with the line that receives or drops it. Messages are
//! matched by ID, or else by content.

use std::collections::{HashMap, VecDeque};

use crate::model::observation::ObservedEvent;

/// A sent message is remembered for at least this many lines.
const PAIRING_WINDOW: usize = 20_000;

/// The positions at which the unmatched messages were sent, by digest.
#[derive(Debug, Default)]
pub(crate) struct MessagesInFlight(HashMap<u64, VecDeque<usize>>);

impl MessagesInFlight {
    /// Records the event at `position`. If it receives or drops a message, returns the position of
    /// the send. Equal messages are matched first in, first out.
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
