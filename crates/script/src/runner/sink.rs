//! Collects the events that a script line produces, and defines the reasons why a line can end
//! early.

use std::ops::ControlFlow;

use cluster::{Cluster, Event};

use crate::sentence::Sentence;

/// The number of events per batch: enough to amortize the cost of calling the listener, but few
/// enough to use little memory.
const BATCH_EVENTS: usize = 1_000;

/// A callback that receives each batch of events, along with the state of the cluster after that
/// batch. It can return `Break` to stop executing the current script line.
pub type Listener<'a> = dyn FnMut(&Cluster, &[Event]) -> ControlFlow<()> + 'a;

/// A buffer for the events that a script line produces. If there is a listener, the buffer holds
/// one batch at a time. Otherwise it keeps all the events.
pub(crate) struct EventSink<'a> {
    /// The events that the listener has not received yet.
    pub(crate) events: &'a mut Vec<Event>,
    pub(crate) listener: Option<&'a mut Listener<'a>>,
}

impl EventSink<'_> {
    /// Passes the buffered events to the listener if they fill a batch.
    pub(crate) fn flush_if_full(&mut self, cluster: &Cluster) -> Result<(), EarlyExit> {
        if self.events.len() < BATCH_EVENTS { Ok(()) } else { self.flush(cluster) }
    }

    /// Passes the buffered events to the listener, if there is one.
    pub(crate) fn flush(&mut self, cluster: &Cluster) -> Result<(), EarlyExit> {
        let Some(listener) = &mut self.listener else { return Ok(()) };
        if self.events.is_empty() {
            return Ok(());
        }
        let flow = listener(cluster, self.events);
        self.events.clear();
        if flow.is_break() { Err(EarlyExit::Stopped) } else { Ok(()) }
    }
}

/// The reason why a line ended early.
pub(crate) enum EarlyExit {
    /// The line cannot be executed, or an expectation does not hold.
    Failed(Sentence),
    /// The listener wants no more events.
    Stopped,
}

impl<T: Into<Sentence>> From<T> for EarlyExit {
    fn from(reason: T) -> Self {
        Self::Failed(reason.into())
    }
}

impl EarlyExit {
    /// Converts a line's result to the type that the runner returns. If the listener asked to stop,
    /// the result is `Ok(Break)` rather than an error.
    pub(crate) fn into_flow(result: Result<(), Self>) -> Result<ControlFlow<()>, Sentence> {
        match result {
            Ok(()) => Ok(ControlFlow::Continue(())),
            Err(Self::Stopped) => Ok(ControlFlow::Break(())),
            Err(Self::Failed(sentence)) => Err(sentence),
        }
    }
}
