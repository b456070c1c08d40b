//! The arrows of the space-time diagram. Each arrow shows one message, from the row in which it was
//! sent to the row in which it was delivered or lost.

use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

use cluster::{Envelope, EnvelopeId, EventKind, Loss, NetworkEvent};

use super::{REACH, Row};

/// The length of a stub, in rows. If an arrow spans more than [`REACH`] rows, we draw only a short
/// stub at each end.
pub(super) const STUB_ROWS: u64 = 2;

/// The arrow for one message.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Arrow {
    /// The message.
    pub envelope: Rc<Envelope>,
    /// The row in which the message was sent, or `None` if the arrow starts more than [`REACH`]
    /// rows before it ends.
    pub start: Option<u64>,
    /// What happened to the message.
    pub end: End,
}

/// The way that a message's arrow ends.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum End {
    /// The message was delivered in this row.
    Received(u64),
    /// The message was lost in this row.
    Lost(u64, Loss),
    /// The message is still in flight at the end of the run.
    InFlight,
    /// The arrow ends more than [`REACH`] rows after its start.
    Far,
}

impl End {
    /// Returns the row in which the arrow ends, if known.
    pub(super) fn row(self) -> Option<u64> {
        match self {
            Self::Received(row) | Self::Lost(row, _) => Some(row),
            Self::InFlight | Self::Far => None,
        }
    }
}

impl Arrow {
    fn from_row(envelope: &Rc<Envelope>, row: u64) -> Self {
        Self { envelope: envelope.clone(), start: Some(row), end: End::Far }
    }

    /// Returns the first and last rows in which the arrow is drawn. `len` is the number of rows in
    /// the run.
    fn span(&self, len: u64) -> (u64, u64) {
        match (self.start, self.end, self.end.row()) {
            (Some(start), _, Some(end)) => (start, end),
            (Some(start), End::InFlight, None) => (start, len),
            (Some(start), _, None) => (start, start + STUB_ROWS),
            (None, _, end) => {
                let end = end.unwrap_or(0);
                (end.saturating_sub(STUB_ROWS), end)
            }
        }
    }
}

/// Returns the arrows that cross `range`, ordered by message ID. `len` is the total number of rows
/// in the run. `rows` must cover `range` plus [`REACH`] rows on each side, or fewer near the start
/// or end of the run.
#[must_use]
pub fn arrows(rows: &[Row], range: Range<u64>, len: u64) -> Vec<Arrow> {
    let mut started: BTreeMap<EnvelopeId, Arrow> = BTreeMap::new();
    let mut without_start: Vec<Arrow> = Vec::new();
    for row in rows {
        let position = row.position();
        for event in row.step.events.iter() {
            let (envelope, end) = match &event.kind {
                EventKind::Network(NetworkEvent::Sent(envelope)) => {
                    started.insert(envelope.id, Arrow::from_row(envelope, position));
                    continue;
                }
                EventKind::Network(NetworkEvent::Duplicated(_, copy)) => {
                    let copy = row.after.network().envelope(*copy);
                    started.extend(copy.map(|copy| (copy.id, Arrow::from_row(copy, position))));
                    continue;
                }
                EventKind::Network(NetworkEvent::Delivered(envelope)) => {
                    (envelope, End::Received(position))
                }
                EventKind::Network(NetworkEvent::Lost(envelope, loss)) => {
                    (envelope, End::Lost(position, *loss))
                }
                _ => continue,
            };
            let is_near = |start: u64| position - start <= REACH;
            match started.get_mut(&envelope.id).filter(|arrow| arrow.start.is_some_and(is_near)) {
                Some(arrow) => arrow.end = end,
                None => without_start.push(Arrow { envelope: envelope.clone(), start: None, end }),
            }
        }
    }
    for arrow in started.values_mut().filter(|arrow| arrow.end == End::Far) {
        if arrow.start.is_some_and(|start| start + REACH >= len) {
            arrow.end = End::InFlight;
        }
    }
    let mut arrows: Vec<Arrow> = started.into_values().chain(without_start).collect();
    arrows.retain(|arrow| {
        let (first, last) = arrow.span(len);
        first < range.end && last >= range.start
    });
    arrows.sort_unstable_by_key(|arrow| (arrow.envelope.id, arrow.start));
    arrows
}
