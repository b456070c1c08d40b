//! The three views of the cluster (circle, log table and diagram) and the cards that they use.

pub(super) mod circle;
pub(super) mod diagram;
pub(super) mod log_table;
pub(super) mod message_card;
pub(super) mod server_card;
