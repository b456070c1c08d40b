//! The stage: server cards, the messages between them, clients, cut links and configuration rings.

pub(crate) mod client;
pub(crate) mod cuts;
pub(crate) mod layout;
pub(crate) mod note_view;
pub(crate) mod notes;
pub(crate) mod passing;
pub(crate) mod rings;
pub(crate) mod sheet;
pub(crate) mod spot;
pub(crate) mod spread;
