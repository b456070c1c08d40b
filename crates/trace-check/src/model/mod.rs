//! The types that the parsers, the checker and the viewer share.

pub(crate) mod digest;
pub(crate) mod location;
pub(crate) mod observation;
pub(crate) mod options;
pub(crate) mod reason;
