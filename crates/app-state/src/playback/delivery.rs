//! Finds the messages that fly during a step's animation, by running the step on a copy of the
//! cluster. A new step and its replay therefore look alike.

use cluster::{Cluster, Command, EnvelopeId, Event, EventKind, Loss, NetworkEvent, Next};

use crate::history::Timeline;

/// Returns the message that a command delivers or loses, if any.
pub(crate) fn message_of(before: &Cluster, command: &Command) -> Option<EnvelopeId> {
    match (command, before.next()) {
        (&Command::Deliver(message), _) | (Command::Step, Some((_, Next::Envelope(message)))) => {
            Some(message)
        }
        _ => None,
    }
}

/// A message that a step takes out of the network.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct StepDelivery {
    /// The message.
    pub message: EnvelopeId,
    /// Whether random loss stops it halfway.
    pub is_lost: bool,
}

impl StepDelivery {
    /// Returns the manual deliveries of these messages, each as soon as the cluster accepts it.
    pub(crate) fn manual(cluster: &Cluster, messages: &[EnvelopeId]) -> Vec<Self> {
        let (mut cluster, mut waiting, mut events) =
            (cluster.clone(), messages.to_vec(), Vec::new());
        let mut deliver =
            |id: &EnvelopeId| cluster.apply(&Command::Deliver(*id), &mut events).is_ok();
        while let Some(delivered) = waiting.iter().position(&mut deliver) {
            waiting.remove(delivered);
        }
        Self::among(&events)
    }

    /// Returns the deliveries of a timeline's next `count` steps, whether or not they are recorded.
    pub(crate) fn upcoming(timeline: &Timeline, count: u64) -> Vec<Self> {
        let (mut cluster, mut events) = (Cluster::clone(timeline.cluster()), Vec::new());
        for position in timeline.position()..timeline.position() + count {
            let recorded = timeline.history().branch().follow(position, &cluster);
            let (before, command) = recorded.unwrap_or((cluster, Command::Step));
            cluster = before;
            if cluster.apply(&command, &mut events).is_err() {
                break;
            }
        }
        Self::among(&events)
    }

    fn among(events: &[Event]) -> Vec<Self> {
        events.iter().filter_map(Self::of).collect()
    }

    fn of(event: &Event) -> Option<Self> {
        let (envelope, is_lost) = match &event.kind {
            EventKind::Network(NetworkEvent::Delivered(envelope)) => (envelope, false),
            EventKind::Network(NetworkEvent::Lost(envelope, loss)) if *loss != Loss::Dropped => {
                (envelope, *loss == Loss::Random)
            }
            _ => return None,
        };
        Some(Self { message: envelope.id, is_lost })
    }
}
