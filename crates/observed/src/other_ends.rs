//! Which line receives or loses what another one sends. Messages are told apart by their ids, or else by what is in
//! them.

use std::collections::{HashMap, VecDeque};

use crate::observation::ObservedEvent;

/// For so many lines a message is waited for at least.
const WAITED_LINES: usize = 20_000;

/// Where each message was sent that has come to no end yet, by its digest.
#[derive(Debug, Default)]
pub(crate) struct MessagesUnderWay(HashMap<u64, VecDeque<usize>>);

impl MessagesUnderWay {
    /// Takes in what happened at this place; where its message was sent, if it comes to an end here. Of equal ones the
    /// first in is the first out.
    pub(crate) fn sender(&mut self, place: usize, event: &ObservedEvent) -> Option<usize> {
        if place.is_multiple_of(WAITED_LINES) {
            self.0.retain(|_, places| {
                places.retain(|sent| sent + WAITED_LINES >= place);
                !places.is_empty()
            });
        }
        let digest = event.message()?.digest();
        if matches!(event, ObservedEvent::Sent(_)) {
            self.0.entry(digest).or_default().push_back(place);
            return None;
        }
        self.0.get_mut(&digest)?.pop_front()
    }
}
