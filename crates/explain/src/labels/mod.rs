//! Short labels for messages, the sequence diagram, the timeline and lesson tasks.

pub(crate) mod branch;
pub(crate) mod caption;
mod caption_details;
pub(crate) mod mark;
pub(crate) mod message;
pub mod task;
