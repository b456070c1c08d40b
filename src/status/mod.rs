//! Status displays: the notice, the warning banner and the safety properties.

pub mod banner;
pub mod notice;
pub mod safety;
pub(crate) mod undo_label;
