//! The trace viewer's three views of the cluster (ring, log table and diagram) and the cards that
//! they use.

pub(super) mod diagram;
pub(super) mod log_table;
pub(super) mod message_card;
pub(super) mod ring;
pub(super) mod server_card;
