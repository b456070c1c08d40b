//! An action that waits until a tab on standby takes over the room.

use std::fmt;
use std::rc::Rc;

/// A deferred change to the state `S`. An action can contain a whole state, so the state queues the
/// function that applies an action and does not depend on the action's type.
#[derive(Clone)]
pub(crate) struct QueuedAction<S> {
    /// Whether the action is a press of the forward key.
    pub(crate) is_forward: bool,
    /// The function that returns the state after the action.
    pub(crate) apply: Rc<dyn Fn(S) -> S>,
}

impl<S> fmt::Debug for QueuedAction<S> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("QueuedAction").field("is_forward", &self.is_forward).finish_non_exhaustive()
    }
}
