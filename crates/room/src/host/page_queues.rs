//! The interface through which a host sends messages to the pages in its rooms.

use std::sync::Arc;

/// The id of one connection to a host. Ids are never reused.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct PageId(pub u64);

/// The outgoing message queues of all connected pages.
pub trait PageQueues {
    /// Returns the number of free slots in a page's queue, or 0 if the page has disconnected.
    fn space(&self, page: PageId) -> usize;
    /// Appends a message to a page's queue.
    fn push(&mut self, page: PageId, text: Arc<str>);
    /// Disconnects a page once its queue has drained.
    fn close(&mut self, page: PageId);
}
